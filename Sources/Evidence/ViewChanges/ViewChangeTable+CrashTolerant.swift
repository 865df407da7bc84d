internal import CrashTolerant
internal import PBFT
internal import Simulation

/// Builds the table rows for a view change in Viewstamped Replication (VR Revisited, §4.2) or an
/// election in Multi-Paxos (Paxos Made Simple, §2.2).
///
/// The new primary sends no DO-VIEW-CHANGE or PROMISE to itself, so its row is filled from its
/// current state. That row's entries are unavailable once the primary has moved to a later view.
extension ViewChangeTable {
  mutating func fillRowsForVROrPaxos(in world: World) {
    let replicationProtocol: ReplicationProtocol = world.settings.protocol
    let (announcementKind, voteKind): (Message.Kind, Message.Kind) = (
      replicationProtocol.viewChangeKinds[0], replicationProtocol.viewChangeVoteKind
    )
    let announcementRecipients: [ReplicaID] = recipients(in: world).filter {
      !replicationProtocol.hasBallots || $0 != primary
    }
    deliveryColumns =
      (primary.map { [Column(kind: voteKind, recipient: $0)] } ?? [])
      + announcementRecipients.map { Column(kind: announcementKind, recipient: $0) }
    viewChangeRows = members.map { id in
      var row: Row = Row(
        id: .viewChange(id, version: 0), sender: id, status: status(of: id, in: world))
      for kind in [announcementKind, voteKind] {
        guard let message = record.crashTolerantViewChange.message(kind, from: id) else { continue }
        row.deliveries.merge(deliveries(of: message, kind, under: kind)) { $1 }
        row.step = message.step
        row.fill(from: message.content.content)
      }
      return row
    }
    var newViewRow: Row = Row(id: .newView(0), sender: primary ?? members[0], status: .provisional)
    if let primary {
      if replicationProtocol.hasBallots {
        fillElection(&newViewRow, by: primary, in: world)
      } else {
        fillViewChange(&newViewRow, by: primary, in: world)
      }
    }
    newViewRows = [newViewRow]
    let hasVoteFromBackup: Bool = viewChangeRows.contains { $0.hasEntries && $0.sender != primary }
    completedStageCount = newViewRow.status == .sent ? 3 : hasVoteFromBackup ? 2 : hasBegun ? 1 : 0
  }

  private mutating func fillViewChange(
    _ newViewRow: inout Row, by primary: ReplicaID, in world: World
  ) {
    if let replica = world.viewstampedReplica(primary), replica.view == view {
      for doViewChange in replica.doViewChanges {
        updateRow(of: doViewChange.replica) {
          $0.fill(from: .doViewChange(doViewChange.log, lastNormal: doViewChange.lastNormalView))
        }
      }
      if let chosenDoViewChange = replica.bestDoViewChange {
        newViewRow.fill(from: .startView(chosenDoViewChange.log))
      }
    }
    guard let message = record.crashTolerantViewChange.message(.startView, from: primary) else {
      return
    }
    newViewRow.fill(from: message.content.content)
    (newViewRow.status, newViewRow.step) = (.sent, message.step)
    newViewRow.deliveries = deliveries(of: message, .startView, under: .startViewChange)
    markUnusedVotes(before: message.step)
  }

  private mutating func fillElection(
    _ newViewRow: inout Row, by candidate: ReplicaID, in world: World
  ) {
    if let replica = world.paxosReplica(candidate), replica.promisedBallot == view,
      !replica.promises.isEmpty
    {
      for promise in replica.promises where promise.replica == candidate {
        updateRow(of: candidate) { $0.fill(from: .promise(promise.acceptedEntries)) }
      }
      newViewRow.hasEntries = true
      for n in replica.promises.flatMap(\.acceptedEntries).map(\.sequence) {
        newViewRow.entries[n] = replica.entryFromPromises(at: n).map { .proposed($0.batch.digest) }
      }
    }
    guard let election = record.viewChangeCompletions[candidate.index] else { return }
    (newViewRow.status, newViewRow.step, newViewRow.hasEntries) = (.sent, election.step, true)
    newViewRow.entries.merge(record.crashTolerantViewChange.reproposals.mapValues(Entry.proposed)) {
      $1
    }
    markUnusedVotes(before: election.step)
  }

  private mutating func updateRow(of id: ReplicaID, _ change: (inout Row) -> Void) {
    if let index = viewChangeRows.firstIndex(where: { $0.sender == id }) {
      change(&viewChangeRows[index])
    }
  }

  private mutating func markUnusedVotes(before step: Int) {
    for index in viewChangeRows.indices
    where viewChangeRows[index].hasEntries && viewChangeRows[index].sender != primary {
      let deliveryRecord: DeliveryRecord? = viewChangeRows[index].deliveries[deliveryColumns[0]]?
        .record
      viewChangeRows[index].isUnusedByPrimary =
        deliveryRecord.map { !$0.isReceivedAndAccepted || $0.step > step } ?? true
    }
  }
}

extension ViewChangeTable.Row {
  /// Fills the row with the log entries in a DO-VIEW-CHANGE, START-VIEW or PROMISE message.
  ///
  /// A VR log is cut to its last `NewViewDerivation.maxRows` entries.
  fileprivate mutating func fill(from content: CrashTolerantMessage.Content) {
    func setEntries(from log: ViewLog, as entry: (Digest) -> ViewChangeTable.Entry) {
      entries = [:]
      for (offset, batch) in log.batches.enumerated().suffix(NewViewDerivation.maxRows) {
        entries[log.start + (offset + 1)] = entry(batch.digest)
      }
    }
    switch content {
    case .doViewChange(let log, let view):
      lastNormalView = view
      setEntries(from: log) { .preparedOrAccepted($0, nil) }
    case .startView(let log): setEntries(from: log) { .proposed($0) }
    case .promise(let acceptedEntries):
      for entry in acceptedEntries {
        entries[entry.sequence] = .preparedOrAccepted(entry.batch.digest, entry.ballot)
      }
    default: return
    }
    hasEntries = true
  }
}
