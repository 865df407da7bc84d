public import PBFT

/// A stage that a sequence number can reach at a replica: a protocol phase, or execution.
public enum Milestone: UInt8, Hashable, Comparable, Sendable, CaseIterable {
  case prePrepared, prepared, committed, executed
  /// The entry is in the replica's log (Viewstamped Replication).
  case logged
  /// The phases of Multi-Paxos.
  case accepted, chosen

  /// Returns the milestones of a protocol, in the order in which they are reached.
  public static func all(in protocol: ReplicationProtocol) -> [Milestone] {
    `protocol`.phases.compactMap(Milestone.init(reaching:)) + [.executed]
  }

  /// Converts a protocol phase to a milestone; nil if no phase has been reached (`.empty`).
  private init?(reaching phase: Phase) {
    switch phase {
    case .empty: return nil
    case .prePrepared: self = .prePrepared
    case .prepared: self = .prepared
    case .committed: self = .committed
    case .logged: self = .logged
    case .accepted: self = .accepted
    case .chosen: self = .chosen
    }
  }

  public var name: String {
    switch self {
    case .logged: "logged"
    case .accepted: "accepted"
    case .chosen: "chosen"
    case .prePrepared: "pre-prepared"
    case .prepared: "prepared"
    case .committed: "committed"
    case .executed: "executed"
    }
  }

  public static func < (lhs: Self, rhs: Self) -> Bool { lhs.rawValue < rhs.rawValue }
}

extension Milestone {
  /// Whether a sequence number has reached this milestone at a PBFT replica.
  public func isReached(_ n: SequenceNumber, at replica: Replica) -> Bool {
    switch self {
    case .prePrepared: replica.phase(of: n) >= .prePrepared
    case .prepared: replica.phase(of: n) >= .prepared
    case .committed: replica.phase(of: n) >= .committed
    case .executed: n <= replica.lastExecuted
    case .logged, .accepted, .chosen: false
    }
  }
}

extension World {
  /// Returns whether sequence number `n` has reached the given phase, or execution, at a replica.
  ///
  /// This works for every protocol, and considers only the replica's current state.
  public func hasReached(
    _ milestone: Milestone, _ n: SequenceNumber, at replica: ReplicaID
  ) -> Bool {
    allReplicas.hasReached(milestone, n, at: replica, in: `protocol`)
  }
}
