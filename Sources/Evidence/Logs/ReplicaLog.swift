internal import CrashTolerant
package import PBFT
internal import Simulation

/// One replica's row of a ``LogGrid``, in any protocol.
package final class ReplicaLog: Sendable {
  /// The most important fact about a log as a whole.
  package enum Status: Hashable, Sendable {
    case crashed
    case fetchingState
    /// The cluster has executed this many sequence numbers more than the replica.
    ///
    /// A replica that only waits for punctual messages is not behind, and has no gap.
    case behind(Int)
    /// Later entries cannot be executed, because this one is missing.
    case gap(SequenceNumber)
    /// The log is used up to the high watermark (§4.3).
    case full
  }

  package let id: ReplicaID
  /// The watermarks *h* and *H*; nil in a protocol that has none.
  package let watermarks: ClosedRange<SequenceNumber>?
  package let stableCheckpoint: SequenceNumber?
  /// The checkpoints that the replica has taken, and for which it has no proof yet.
  package let unstableCheckpoints: [SequenceNumber]
  package let lastExecuted: SequenceNumber
  package let status: Status?
  package let view: ReplicaView
  /// The cells that differ from what the watermarks and `lastExecuted` imply.
  let entries: [SequenceNumber: LogCell]
  /// The sequence number up to which a missing proposal is a gap.
  let lastExpected: SequenceNumber
  private let pbftLog: Log?

  init(
    _ id: ReplicaID, in world: World, executedByCluster: SequenceNumber, clusterView: ClusterView
  ) {
    let replica: Replica? = world.pbftReplica(id)
    let stable: SequenceNumber = replica?.lastStableCheckpoint ?? .zero
    let executed: SequenceNumber = world.lastExecuted(of: id)
    (self.id, lastExecuted, pbftLog) = (id, executed, replica?.log)
    watermarks = replica.map { $0.lowWatermark...$0.highWatermark }
    stableCheckpoint = stable > .zero ? stable : nil
    unstableCheckpoints = replica?.ownCheckpoints.map(\.sequence).filter { $0 > stable } ?? []
    view = ReplicaView(of: id, in: world, clusterView: clusterView)
    let entries: [SequenceNumber: LogCell] = Self.entries(of: id, replica, in: world)
    self.entries = entries

    let lastUsed: SequenceNumber = entries.keys.reduce(executed, max)
    func isOnTime(through last: SequenceNumber) -> Bool {
      world.isMerelyLast(id, for: executed.next...last, entries: entries)
    }
    let isMember: Bool = world.members.contains(id)
    lastExpected = max(lastUsed, stable, isMember ? executedByCluster : .zero)
    status =
      if world.isCrashed(id) {
        .crashed
      } else if !isMember {
        nil
      } else if replica?.transfer != nil {
        .fetchingState
      } else if executed < executedByCluster, !isOnTime(through: executedByCluster) {
        .behind(executedByCluster.number - executed.number)
      } else if executed < lastUsed, entries[executed.next] == nil,
        !isOnTime(through: executed.next)
      {
        .gap(executed.next)
      } else {
        lastUsed == replica?.highWatermark ? .full : nil
      }
  }

  /// Returns the cell for any sequence number.
  ///
  /// If `recallsExecution` is true, the cell names what was executed even after a checkpoint.
  func cell(at n: SequenceNumber, in world: World, recallsExecution: Bool) -> LogCell {
    var cell: LogCell = entries[n] ?? impliedCell(at: n, in: world, recallsExecution)
    cell.isHeldBack = world.isHoldingBack(n, from: id)
    if world.settings.batchSize > 1, let digest = cell.digest,
      let count = batch(digest, at: n, in: world)?.requests.count, count > 1
    {
      cell.batchSize = count
    }
    return cell
  }

  /// Divides a range into stretches of one state; a checkpoint that is not stable ends a stretch.
  func stretches(in range: ClosedRange<SequenceNumber>, _ world: World) -> [LogStretch] {
    var ends: [SequenceNumber] = [lastExecuted, lastExpected, range.upperBound]
    ends += unstableCheckpoints + entries.keys.flatMap { [$0 + -1, $0] }
    if let watermarks { ends += [watermarks.lowerBound, watermarks.upperBound] }
    var stretches: [LogStretch] = []
    for last in Set(ends.filter(range.contains)).sorted() {
      let cell: LogCell = cell(at: last, in: world, recallsExecution: false)
      var first: SequenceNumber = stretches.last?.sequences.upperBound.next ?? range.lowerBound
      if stretches.last?.lastCell.state == cell.state, !unstableCheckpoints.contains(first + -1) {
        first = stretches.removeLast().sequences.lowerBound
      }
      stretches.append(LogStretch(sequences: first...last, lastCell: cell))
    }
    return stretches
  }

  private func impliedCell(at n: SequenceNumber, in world: World, _ recallsExecution: Bool)
    -> LogCell
  {
    guard n <= lastExecuted else {
      if let watermarks, n > watermarks.upperBound { return LogCell(state: .aboveHighWatermark) }
      return LogCell(state: n <= lastExpected ? .gap : .unused)
    }
    let digest: Digest? = world.executedDigest(at: n, by: id)
    if digest == nil, pbftLog != nil {
      return LogCell(state: .fetched)
    }
    if let watermarks, n <= watermarks.lowerBound, !recallsExecution {
      return LogCell(state: .checkpointed)
    }
    return LogCell(state: .reached(.executed), digest: digest ?? world.digest(at: n, of: id))
  }

  private func batch(_ digest: Digest, at n: SequenceNumber, in world: World) -> Batch? {
    if let pbftLog { return pbftLog[n]?.batches.first { $0.digest == digest } }
    let batch: Batch? =
      world.paxosReplica(id)?[n]?.batch
      ?? world.viewstampedReplica(id)?.entries.dropFirst(n.number - 1).first
    return batch?.digest == digest ? batch : nil
  }
}

extension ReplicaLog {
  /// VR and Multi-Paxos never truncate a log, so only its end is searched for replaced entries.
  private static let searchedExecutedCount: Int = 20

  private static func entries(of id: ReplicaID, _ replica: Replica?, in world: World)
    -> [SequenceNumber: LogCell]
  {
    var entries: [SequenceNumber: LogCell] = [:]
    let executed: SequenceNumber = world.lastExecuted(of: id)
    for (n, logged) in replica.map(loggedDigests) ?? loggedDigests(of: id, in: world) {
      if n > executed {
        entries[n] = LogCell(unexecuted: world.progress(of: n, at: id))
      } else if let logged, let digest = world.executedDigest(insteadOf: logged, at: n, by: id) {
        entries[n] = LogCell(state: .reached(.executed), digest: digest, otherDigests: [logged])
      }
    }
    if let sent = world.conflictingProposals(of: id), let own = entries[sent.sequence]?.digest {
      entries[sent.sequence]?.otherDigests = sent.digests.compactMap(\.self).uniqued().filter {
        $0 != own
      }
    }
    return entries
  }

  /// Returns the slots that are not executed, or whose proposal may have changed since.
  private static func loggedDigests(_ replica: Replica) -> [(SequenceNumber, Digest?)] {
    let mayReplace: Bool = replica.enteredView > View(0) || !replica.settings.rulesOff.isEmpty
    let slots: [Slot] = replica.log.slots
    let unlogged: [SequenceNumber?] =
      replica.unverifiedProposals.map(\.prePrepare.sequence)
      + [replica.rolledBack?.sequence, replica.tentativeExecution?.sequence]
    return slots.indices.filter { mayReplace || slots[$0].sequence > replica.lastExecuted }
      .map { (slots[$0].sequence, slots[$0].prePrepare?.digest) }
      + unlogged.compactMap { n in n.map { ($0, nil) } }
  }

  private static func loggedDigests(of id: ReplicaID, in world: World) -> [(
    SequenceNumber, Digest?
  )] {
    let summary: ReplicaSummary = world.summary(of: id)
    let count: Int = max(
      (summary.lastLoggedSequence + searchedExecutedCount).number - summary.lastExecuted.number, 0)
    return world.nonPBFTSummary(of: id, last: count)?.logRows.map { ($0.sequence, $0.digest) } ?? []
  }
}
