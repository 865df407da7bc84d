internal import PBFT
internal import Simulation

/// Explains why a view change with MACs is stalled although enough VIEW-CHANGEs have arrived (TOCS
/// 2002, §4.5).
extension WaitAnalyser {
  /// Explains why the new primary has not sent its NEW-VIEW.
  mutating func whyNoNewView(_ obstacle: NewViewObstacle, at primary: Replica) -> Reason {
    let pendingNewView: Reason.Fact = .newViewWaits(primary.id, primary.view, obstacle)
    if case .missingBody(let n, _) = obstacle {
      return Reason(pendingNewView, [whyBatchMissing(n, for: primary)])
    }
    // No batch is missing, so the primary must be waiting for more acknowledged VIEW-CHANGEs.
    var causes: [Reason] = whyUnacknowledged(at: primary)
    if case .undecided = obstacle {
      causes += primary.acknowledgedViewChanges.compactMap(inventedClaim)
    }
    causes += whyNoViewChanges(primary.view, at: primary)
    return Reason(
      pendingNewView, causes.isEmpty ? [whyNoViewChangeTimeout(of: primary.id)] : causes)
  }

  /// Explains each VIEW-CHANGE that the new primary holds but cannot use yet.
  mutating func whyUnacknowledged(at primary: Replica) -> [Reason] {
    let usableViewChanges: [ViewChange] = primary.acknowledgedViewChanges
    var causes: [Reason] = []
    for viewChange in primary.viewChanges
    where viewChange.view == primary.view && !usableViewChanges.contains(viewChange) {
      let missingAcknowledgements: Reason.Fact = .acknowledgements(
        of: viewChange.replica, at: primary.id, have: primary.acknowledgers(of: viewChange).count,
        need: primary.acknowledgementsNeeded)
      causes.append(Reason(missingAcknowledgements, whyNotAcknowledged(viewChange, at: primary)))
    }
    return causes
  }

  /// Names the fault that has put a request into a VIEW-CHANGE although its sender did not prepare it.
  private func inventedClaim(in viewChange: ViewChange) -> Reason? {
    let id: ReplicaID = viewChange.replica
    guard
      !pbftReplica(id).viewChanges.contains(where: {
        $0.replica == id && $0.digest == viewChange.digest
      })
    else { return nil }
    for case .misconduct(let fault) in world.activeFaults(of: id).map(\.behaviour)
    where fault.kind == .inventPrepared {
      return Reason(.misbehaves(id, .misconduct(fault)), remedy: .honest(id))
    }
    return nil
  }

  /// Explains each VIEW-CHANGE-ACK that the new primary is missing for `viewChange`.
  private mutating func whyNotAcknowledged(_ viewChange: ViewChange, at primary: Replica)
    -> [Reason]
  {
    let author: Replica = pbftReplica(viewChange.replica)
    let replicasNotAwaited: [ReplicaID] =
      primary.acknowledgers(of: viewChange) + [author.id, primary.id]
    var causes: [Reason] = []
    for backup in members where !replicasNotAwaited.contains(backup.id) {
      let receivedViewChanges: [ViewChange] = backup.verifiedViewChanges.filter {
        $0.replica == author.id
      }
      let loggedViewChange: ViewChange? =
        receivedViewChanges.first { $0.view == viewChange.view } ?? receivedViewChanges.last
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
                [analyser.whyNoViewChangeTimeout(of: primary.id)])
            }
            return analyser.whyMissing(
              .viewChange, from: .replica(author.id), to: .replica(backup.id), isSent: true,
              .viewChange(viewChange), where: { $0.view == viewChange.view },
              unsent: { $0.blockedByCrash(author.id) })
          }))
    }
    return causes.uniqued()
  }

  private static func acknowledges(_ message: Message, _ viewChange: ViewChange) -> Bool {
    if case .viewChangeAck(let ack) = message { ack.digest == viewChange.digest } else { false }
  }

  /// Explains why a backup cannot yet verify a VIEW-CHANGE inside the NEW-VIEW for `view`; nil if
  /// none awaits verification.
  func whyNewViewUnverified(_ view: View, at replica: Replica) -> Reason? {
    guard let unverifiedViewChange = replica.unconfirmedViewChanges(for: view).first else {
      return nil
    }
    let recipient: Principal = .replica(replica.id)
    let primary: ReplicaID = replica.settings.primary(of: view)
    let acksInFlight: [Envelope] = inFlight.filter {
      $0.to == recipient && Self.acknowledges($0.message, unverifiedViewChange)
    }
    var causes: [Reason] =
      byzantineFaultReasons(unverifiedViewChange.replica, in: .viewChange, to: recipient)
      + byzantineFaultReasons(primary, in: .newView, to: recipient)
    causes +=
      acksInFlight.isEmpty
      ? runningMembers.filter { $0.id != replica.id && $0.id != primary }.map {
        blockedByLinkFault(.viewChangeAck, .replica($0.id), recipient)
          ?? whyNotResent(recipient, .replica($0.id))
      }
      : acksInFlight.map(waitingForDelivery)
    if let timeoutReason = waitingForTimer(recipient, .viewChange), acksInFlight.isEmpty {
      causes.append(timeoutReason)
    }
    return Reason(
      .unconfirmed(
        replica.id, view, author: unverifiedViewChange.replica,
        have: replica.acknowledgers(of: unverifiedViewChange).count,
        need: replica.settings.voteThresholds.weakQuorum - 1), causes.uniqued())
  }
}
