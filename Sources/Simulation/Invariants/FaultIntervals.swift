internal import PBFT

/// The intervals of simulated time during which each replica was faulty.
///
/// A crashed replica is faulty until it restarts. A Byzantine replica stays faulty for the rest of
/// the run. Invariant checks ignore a Byzantine replica's messages, even those sent before it
/// became Byzantine.
struct FaultIntervals: Equatable, Sendable {
  struct Interval: Equatable, Sendable {
    let from: Instant
    /// The time at which the replica recovered; nil while it is still down.
    fileprivate(set) var until: Instant?
  }

  /// When each replica first misbehaved.
  private var misbehavingSince: [Instant?]
  /// The periods during which each replica was down.
  private var crashIntervals: [[Interval]]
  /// A bit mask of the replicas that have ever been Byzantine.
  private(set) var byzantineMask: UInt16 = 0

  init(replicas count: Int) {
    misbehavingSince = Array(repeating: nil, count: count)
    crashIntervals = Array(repeating: [], count: count)
  }

  /// Records that a replica has crashed.
  mutating func crash(_ replica: ReplicaID, at now: Instant) {
    crashIntervals[replica.index].append(Interval(from: now))
  }

  /// Records that a replica has restarted, which makes it correct again unless it has been
  /// Byzantine.
  mutating func restart(_ replica: ReplicaID, at now: Instant) {
    guard let lastIndex = crashIntervals[replica.index].indices.last,
      crashIntervals[replica.index][lastIndex].until == nil
    else { return }
    crashIntervals[replica.index][lastIndex].until = now
  }

  /// Returns whether a replica is currently crashed or has ever been Byzantine, and so counts
  /// towards the limit f.
  func isFaulty(_ replica: ReplicaID) -> Bool {
    misbehavingSince[replica.index] != nil
      || crashIntervals[replica.index].last.map { $0.until == nil } ?? false
  }

  /// Records the time at which a replica first becomes Byzantine.
  mutating func markByzantine(_ replica: ReplicaID, at now: Instant) {
    guard misbehavingSince[replica.index] == nil else { return }
    misbehavingSince[replica.index] = now
    byzantineMask |= 1 << UInt16(replica.index)
  }
}
