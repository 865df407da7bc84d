internal import CrashTolerant
internal import PBFT
internal import Simulation

/// Builds the rows for a view change in VR (VRR 4.2) or an election in Multi-Paxos (PMS 2.2).
///
/// The new primary sends no DO-VIEW-CHANGE or PROMISE to itself, so its own entries are known only
/// while it is still in the view.
extension ViewChangeTable {
  mutating func fillForCrashTolerant(in world: World) {
    let known: ReplicationProtocol = world.settings.protocol
    let (announcement, report): (Message.Kind, Message.Kind) = (
      known.viewChangeKinds[0], known.viewChangeVoteKind
    )
    let others: [ReplicaID] = recipients(in: world).filter { !known.hasBallots || $0 != primary }
    columns =
      (primary.map { [Column(kind: report, recipient: $0)] } ?? [])
      + others.map { Column(kind: announcement, recipient: $0) }
    reports = members.map { id in
      var row: Row = Row(id: .report(id, version: 0), sender: id, status: status(of: id, in: world))
      for kind in [announcement, report] {
        guard let sent = record.crashTolerant.message(kind, from: id) else { continue }
        row.deliveries.merge(deliveries(of: sent, kind, under: kind)) { $1 }
        row.step = sent.step
        row.take(sent.content.content)
      }
      return row
    }
    var result: Row = Row(id: .result(0), sender: primary ?? members[0], status: .provisional)
    if let primary {
      if known.hasBallots {
        fillElection(&result, by: primary, in: world)
      } else {
        fillViewChange(&result, by: primary, in: world)
      }
    }
    results = [result]
    let hasReport: Bool = reports.contains { $0.hasEntries && $0.sender != primary }
    completeStages = result.status == .sent ? 3 : hasReport ? 2 : hasBegun ? 1 : 0
  }

  private mutating func fillViewChange(_ result: inout Row, by primary: ReplicaID, in world: World)
  {
    if let own = world.viewstamped(primary), own.view == view {
      for offer in own.offers {
        report(of: offer.replica) {
          $0.take(.doViewChange(offer.log, lastNormal: offer.lastNormal))
        }
      }
      if let choice = own.choice { result.take(.startView(choice.log)) }
    }
    guard let sent = record.crashTolerant.message(.startView, from: primary) else { return }
    result.take(sent.content.content)
    (result.status, result.step) = (.sent, sent.step)
    result.deliveries = deliveries(of: sent, .startView, under: .startViewChange)
    markUnusedReports(before: sent.step)
  }

  private mutating func fillElection(_ result: inout Row, by candidate: ReplicaID, in world: World)
  {
    if let own = world.paxos(candidate), own.promised == view, !own.promises.isEmpty {
      for promise in own.promises where promise.replica == candidate {
        report(of: candidate) { $0.take(.promise(promise.accepted)) }
      }
      result.hasEntries = true
      for n in own.promises.flatMap(\.accepted).map(\.sequence) {
        result.entries[n] = own.report(at: n).map { .proposed($0.batch.digest) }
      }
    }
    guard let elected = record.entered[candidate.index] else { return }
    (result.status, result.step, result.hasEntries) = (.sent, elected.step, true)
    result.entries.merge(record.crashTolerant.reproposals.mapValues(Entry.proposed)) { $1 }
    markUnusedReports(before: elected.step)
  }

  private mutating func report(of id: ReplicaID, _ change: (inout Row) -> Void) {
    if let index = reports.firstIndex(where: { $0.sender == id }) { change(&reports[index]) }
  }

  private mutating func markUnusedReports(before step: Int) {
    for index in reports.indices where reports[index].hasEntries && reports[index].sender != primary
    {
      let arrival: DeliveryRecord? = reports[index].deliveries[columns[0]]?.record
      reports[index].isUnused = arrival.map { !$0.counts || $0.step > step } ?? true
    }
  }
}

extension ViewChangeTable.Row {
  /// Fills the row's entries from a message that carries a log or accepted values.
  fileprivate mutating func take(_ content: CrashTolerantMessage.Content) {
    func take(_ log: ViewLog, as entry: (Digest) -> ViewChangeTable.Entry) {
      entries = [:]
      for (offset, batch) in log.batches.enumerated().suffix(NewViewDerivation.mostRows) {
        entries[log.start + (offset + 1)] = entry(batch.digest)
      }
    }
    switch content {
    case .doViewChange(let log, let view):
      lastNormal = view
      take(log) { .reported($0, nil) }
    case .startView(let log): take(log) { .proposed($0) }
    case .promise(let accepted):
      for entry in accepted {
        entries[entry.sequence] = .reported(entry.batch.digest, entry.ballot)
      }
    default: return
    }
    hasEntries = true
  }
}
