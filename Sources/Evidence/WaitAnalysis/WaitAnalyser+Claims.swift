internal import PBFT
internal import Simulation

/// Explains why a view change with MACs is stalled although enough VIEW-CHANGEs have arrived (TOCS
/// 2002, §4.5).
extension WaitAnalyser {
  /// Explains why the new primary has not sent its NEW-VIEW.
  mutating func whyNoNewView(_ obstacle: NewViewObstacle, at primary: Replica) -> Reason {
    let fact: Reason.Fact = .newViewWaits(primary.id, primary.view, obstacle)
    if case .missingBody(let n, _) = obstacle {
      return Reason(fact, [whyBatchMissing(n, for: primary)])
    }
    // For every other obstacle, the primary is waiting for another acknowledged VIEW-CHANGE.
    let usable: [ViewChange] = primary.acknowledgedViewChanges
    var causes: [Reason] = []
    for viewChange in primary.viewChanges
    where viewChange.view == primary.view && !usable.contains(viewChange) {
      let fact: Reason.Fact = .acknowledgements(
        of: viewChange.replica, at: primary.id, have: primary.acknowledgers(of: viewChange).count,
        need: primary.acknowledgementsNeeded)
      causes.append(Reason(fact, whyNotAcknowledged(viewChange, at: primary)))
    }
    causes += whyNoViewChanges(primary.view, at: primary)
    return Reason(fact, causes.isEmpty ? [viewChangeTimerReason(of: primary.id)] : causes)
  }

  /// Explains each VIEW-CHANGE-ACK that the new primary is missing for `viewChange`.
  private mutating func whyNotAcknowledged(_ viewChange: ViewChange, at primary: Replica)
    -> [Reason]
  {
    let author: Replica = pbftReplica(viewChange.replica)
    let excluded: [ReplicaID] = primary.acknowledgers(of: viewChange) + [author.id, primary.id]
    var causes: [Reason] = []
    for backup in members where !excluded.contains(backup.id) {
      let received: [ViewChange] = backup.verifiedViewChanges.filter { $0.replica == author.id }
      let loggedViewChange: ViewChange? =
        received.first { $0.view == viewChange.view } ?? received.last
      causes.append(
        whyMissing(
          .viewChangeAck, from: .replica(backup.id), to: .replica(primary.id),
          isSent: loggedViewChange?.digest == viewChange.digest,
          where: { Self.acknowledges($0, viewChange) },
          unsent: { analyser in
            guard backup.view <= viewChange.view,
              loggedViewChange?.view ?? View(-1) <= viewChange.view
            else {
              let replicaAhead: Replica = backup.view > viewChange.view ? backup : author
              return Reason(
                .elsewhere(replicaAhead.id, replicaAhead.view, isActive: replicaAhead.isActive),
                [analyser.viewChangeTimerReason(of: primary.id)])
            }
            return analyser.whyMissing(
              .viewChange, from: .replica(author.id), to: .replica(backup.id), isSent: true,
              .viewChange(viewChange), where: { $0.view == viewChange.view },
              unsent: { $0.crashReason(author.id) })
          }))
    }
    return causes.uniqued()
  }

  private static func acknowledges(_ message: Message, _ viewChange: ViewChange) -> Bool {
    if case .viewChangeAck(let ack) = message { ack.digest == viewChange.digest } else { false }
  }

  /// Explains why a backup cannot yet accept its buffered NEW-VIEW for `view`; nil if it has none.
  func whyUnconfirmed(_ view: View, at replica: Replica) -> Reason? {
    guard let unverified = replica.unconfirmedViewChanges(for: view).first else { return nil }
    let to: Principal = .replica(replica.id)
    let primary: ReplicaID = replica.settings.primary(of: view)
    let acksInFlight: [Envelope] = inFlight.filter {
      $0.to == to && Self.acknowledges($0.message, unverified)
    }
    var causes: [Reason] =
      byzantineCauses(unverified.replica, in: .viewChange) + byzantineCauses(primary, in: .newView)
    causes +=
      acksInFlight.isEmpty
      ? running.filter { $0.id != replica.id && $0.id != primary }.map {
        linkFault(.viewChangeAck, .replica($0.id), to) ?? whyNotResent(to, .replica($0.id))
      }
      : acksInFlight.map(inFlightReason)
    if let timer = timer(to, .viewChange), acksInFlight.isEmpty { causes.append(timer) }
    return Reason(
      .unconfirmed(
        replica.id, view, author: unverified.replica,
        have: replica.acknowledgers(of: unverified).count,
        need: replica.settings.needs.weakQuorum - 1), causes.uniqued())
  }
}
