internal import PBFT
internal import Simulation

/// Explains why no view has a quorum of active replicas, or why one replica is in a different view
/// from the rest (§4.4).
extension WaitAnalyser {
  /// Explains why no quorum of replicas is working in the same view.
  mutating func whyNoActiveView() -> Reason {
    let firstViewOfEpoch: View = View(0, in: world.members.epoch)
    let clusterView: ClusterView = world.clusterView
    // If the cluster's view has lost its quorum for good, the next requested view is the one needed.
    let canHaveQuorum: Bool =
      members.count { $0.view <= clusterView.view } >= world.settings.voteThresholds.quorum
    let nextView: View? = members.map(\.view).filter {
      $0 > clusterView.view && $0.epoch == firstViewOfEpoch.epoch
    }.min()
    let view: View =
      clusterView.isChanging || canHaveQuorum ? clusterView.view : nextView ?? clusterView.view
    // The first view after a membership change starts without a view change.
    return view == firstViewOfEpoch
      ? whyTooFewActiveReplicas(in: view) : whyViewChangeIsIncomplete(to: view)
  }

  /// Explains why the change to `view` has not completed.
  mutating func whyViewChangeIsIncomplete(to view: View, seenFrom backup: Replica? = nil) -> Reason
  {
    let primary = pbftReplica(world.settings(of: view).primary(of: view))
    let obstacle: NewViewObstacle? = primary.view == view ? primary.newViewObstacle : nil
    guard answeredInquiries.insert(.whyViewNotStarted(view)).inserted else {
      return obstacle.map { Reason(.newViewWaits(primary.id, view, $0)) }
        ?? tooFewViewChangesReason(at: primary, view, [])
    }
    if primary.view == view, primary.isActive { return whyTooFewActiveReplicas(in: view) }
    if let problem = primaryProblem(of: primary, in: view),
      problem == .crashed || primary.view > view
    {
      return Reason(
        .primary(primary.id, view, problem),
        remedy: problem == .crashed ? .restart(primary.id) : nil,
        [whyBackupsHaveNotTimedOut(for: view, backup)])
    }
    if let reason = whyInEarlierEpoch(primary) {
      return Reason(reason.fact, reason.causes + [whyBackupsHaveNotTimedOut(for: view, backup)])
    }
    if let obstacle { return whyNoNewView(obstacle, at: primary) }
    let unusable: [Reason] =
      world.settings.usesMACs && primary.view == view ? whyUnacknowledged(at: primary) : []
    return tooFewViewChangesReason(
      at: primary, view,
      whyNoViewChanges(view, at: primary) + unusable.filter { !hasMessageInFlight($0) })
  }

  private func tooFewViewChangesReason(at replica: Replica, _ view: View, _ causes: [Reason])
    -> Reason
  {
    // The primary needs VIEW-CHANGEs for exactly this view; backups also count those for higher
    // views (§4.5.2).
    let isPrimary = replica.id == world.settings(of: view).primary(of: view)
    let viewChangeCount = replica.viewChanges.count {
      isPrimary ? $0.view == view : $0.view >= view
    }
    let quorumSizes = world.settings(of: view).voteThresholds
    return Reason(
      .viewChanges(
        replica.id, view, isPrimary: isPrimary, have: viewChangeCount,
        need: isPrimary ? quorumSizes.newView : quorumSizes.quorum), causes)
  }

  /// Explains why a replica lacks a quorum of VIEW-CHANGEs, without which it cannot time out
  /// waiting for the NEW-VIEW.
  ///
  /// The result is empty if this has already been explained.
  mutating func whyTooFewViewChanges(_ replica: Replica) -> [Reason] {
    guard answeredInquiries.insert(.whyTooFewViewChanges(replica.id)).inserted else { return [] }
    return [
      tooFewViewChangesReason(
        at: replica, replica.view, whyNoViewChanges(replica.view, at: replica))
    ]
  }

  /// Returns one reason for each VIEW-CHANGE for `view` that the replica lacks.
  mutating func whyNoViewChanges(_ view: View, at replica: Replica) -> [Reason] {
    missingViewChanges(view, at: replica).map(\.reason)
  }

  mutating func missingViewChanges(_ view: View, at replica: Replica) -> [(
    sender: ReplicaID, reason: Reason
  )] {
    let isPrimary = replica.id == world.settings(of: view).primary(of: view)
    var causes: [(sender: ReplicaID, reason: Reason)] = []
    for sender in members {
      let viewRequestedBySender =
        replica.viewChanges.first { $0.replica == sender.id }?.view ?? View(-1)
      if isPrimary ? viewRequestedBySender == view : viewRequestedBySender >= view { continue }
      if viewRequestedBySender > max(view, sender.view) {
        causes.append(
          (
            sender.id,
            Reason(.laterViewChange(from: sender.id, at: replica.id, viewRequestedBySender))
          ))
        continue
      }
      if sender.id == replica.id || viewRequestedBySender > view {
        causes.append((sender.id, whyViewChangeNotSent(sender, view, at: replica)))
        continue
      }
      let sentViewChange = sender.viewChanges.first { $0.replica == sender.id && $0.view >= view }
      let reason: Reason = whyMissing(
        .viewChange, from: .replica(sender.id), to: .replica(replica.id),
        isSent: sentViewChange != nil,
        sentViewChange.map { .viewChange($0) }, where: { $0.view ?? View(0) >= view },
        unsent: { $0.whyViewChangeNotSent(sender, view, at: replica) })
      causes.append((sender.id, reason))
    }
    return causes
  }

  private mutating func whyViewChangeNotSent(_ sender: Replica, _ view: View, at replica: Replica)
    -> Reason
  {
    // A sender that is already past this view change will not go back, so `replica` must catch up
    // with that sender (§4.5.2).
    if sender.view > view || (sender.view == view && sender.isActive) {
      return Reason(
        .elsewhere(sender.id, sender.view, isActive: sender.isActive),
        [whyNoViewChangeTimeout(of: replica.id)])
    }
    // The VIEW-CHANGEs that `replica` itself lacks are explained beside this one.
    return Reason(
      .notAsked(sender.id, view), whyNotJoined(sender, view, namesFailures: sender.id != replica.id)
    )
  }

  /// Explains why a replica has neither joined a view change (§4.5.2) nor timed out itself.
  mutating func whyNotJoined(_ replica: Replica, _ view: View, namesFailures: Bool = true)
    -> [Reason]
  {
    var supporters: Set<Principal> = Set(
      replica.viewChanges.filter { $0.view >= view }.map { .replica($0.replica) })
    let requiredCount: Int = replica.settings.voteThresholds.joinViewChange
    if world.rulesOff.contains(.join) {
      return (supporters.count >= requiredCount ? [blockedByDisabledRule(.join)] : []) + [
        whyNoViewChangeTimeout(of: replica.id)
      ]
    }
    var deliveries: [Reason] = []
    for envelope in inFlight
    where envelope.to == .replica(replica.id) && envelope.message.kind == .viewChange
      && envelope.message.view ?? View(0) >= view && envelope.due != nil
      && !world.configuration.isDelayed(envelope)
      && supporters.insert(envelope.message.author).inserted
    {
      deliveries.append(waitingForDelivery(envelope))
      if supporters.count >= requiredCount, !world.isCrashed(replica.id) {
        return deliveries + [waitingForTimer(.replica(replica.id), .viewChange)].compactMap(\.self)
      }
    }
    let failures: [Reason] = members.filter {
      namesFailures && $0.view >= view && !supporters.contains(.replica($0.id))
    }
    .compactMap { whyBlocked(.viewChange, $0.id, replica.id, in: $0.view) }.filter {
      !$0.isPossibleLoss
    }
    return (supporters.count + failures.count >= requiredCount ? failures : []) + [
      whyNoViewChangeTimeout(of: replica.id)
    ]
  }

  /// Explains why too few replicas are active in `view`, with a cause for each inactive member.
  private mutating func whyTooFewActiveReplicas(in view: View) -> Reason {
    let activeCount = runningMembers.count { $0.view == view && $0.isActive }
    var causes: [Reason] = []
    for replica in members
    where !(replica.view == view && replica.isActive) || world.isCrashed(replica.id) {
      causes.append(
        world.isCrashed(replica.id)
          ? blockedByCrash(replica.id) : whyInOtherView(replica, from: view))
    }
    return Reason(
      .fewActive(view, have: activeCount, need: world.settings.voteThresholds.quorum), causes)
  }

  /// Explains why the backups have not yet timed out waiting for the NEW-VIEW.
  ///
  /// The result names the timer that is still running, or says why there is none.
  private mutating func whyBackupsHaveNotTimedOut(for view: View, _ backup: Replica?) -> Reason {
    if let timerReason = earliestViewChangeTimerReason { return timerReason }
    guard let replica = backup ?? runningMembers.first(where: { $0.view == view && !$0.isActive })
    else {
      guard let first = runningMembers.first else {
        return blockedByCrash(world.settings(of: view).primary(of: view))
      }
      return whyNoViewChangeTimeout(of: first.id)
    }
    return tooFewViewChangesReason(at: replica, view, whyNoViewChanges(view, at: replica))
  }

  /// Explains why a replica is not active in the same view as the other replicas.
  ///
  /// The replica has crashed, has left that view or has not entered it yet.
  mutating func whyInOtherView(_ replica: Replica, from expectedView: View? = nil) -> Reason {
    if world.isCrashed(replica.id) { return blockedByCrash(replica.id) }
    if let reason = whyInEarlierEpoch(replica) { return reason }
    let targetView = max(replica.view, expectedView ?? replica.view)
    if let reason = whyNewViewUnverified(targetView, at: replica) { return reason }
    let primary = pbftReplica(world.settings(of: targetView).primary(of: targetView))
    if primary.view == targetView, primary.isActive, primary.id != replica.id,
      replica.view < targetView || !replica.isActive
    {
      let reason = whyMissing(
        .newView, from: .replica(primary.id), to: .replica(replica.id), isSent: true,
        primary.newView.map { .newView($0) }, where: { $0.view == targetView },
        unsent: { $0.blockedByCrash(primary.id) })
      return Reason(.awaitsNewView(replica.id, targetView, of: primary.id), [reason])
    }
    guard answeredInquiries.insert(.whyInDifferentView(replica.id)).inserted else {
      return Reason(.elsewhere(replica.id, replica.view, isActive: replica.isActive))
    }
    let cause =
      replica.isActive
      ? whyNoViewChangeTimeout(of: replica.id)
      : whyViewChangeIsIncomplete(to: replica.view, seenFrom: replica)
    return Reason(.elsewhere(replica.id, replica.view, isActive: replica.isActive), [cause])
  }
}
