internal import PBFT
internal import Simulation

/// Explains why no view has an active quorum, or why a replica is not active in that view (§4.4).
extension WaitAnalyser {
  /// Explains why no view has an active quorum, by examining the view that most correct replicas
  /// are in or changing to.
  mutating func whyNoView() -> Reason {
    let first: View = View(0, in: world.members.epoch)
    let running: [Replica] = running.filter { $0.view >= first }
    var best: (view: View, count: Int) = (first, 0)
    for own in running where !world.isFaulty(own.id) {
      let count = running.count { $0.view == own.view && !world.isFaulty($0.id) }
      // On a tie, prefer a view that some replica is still changing to.
      let weight = 2 * count + (own.isActive ? 0 : 1)
      if weight > best.count || (weight == best.count && own.view > best.view) {
        best = (own.view, weight)
      }
    }
    let changing = running.filter { !$0.isActive && !world.isFaulty($0.id) }.map(\.view)
    let view = changing.contains(best.view) ? best.view : changing.max() ?? best.view
    // No view change leads to the first view of an epoch.
    return view == first && first.epoch > 0 ? others(in: view) : change(to: view)
  }

  /// Explains why the change to `view` has not completed.
  mutating func change(to view: View) -> Reason {
    let primary = replica(world.settings(of: view).primary(of: view))
    let obstacle: NewViewObstacle? = primary.view == view ? primary.newViewObstacle : nil
    guard asked.insert(.view(view)).inserted else {
      return obstacle.map { Reason(.newViewWaits(primary.id, view, $0)) }
        ?? viewChanges(at: primary, view, [])
    }
    if primary.view == view, primary.isActive { return others(in: view) }
    if let trouble = trouble(of: primary, in: view) {
      switch trouble {
      case .crashed, .misbehaves:
        let remedy: Command =
          trouble == .crashed ? .restart(primary.id) : .honest(primary.id)
        return Reason(
          .primary(primary.id, view, trouble), remedy: remedy, [impatience(with: view)])
      case .elsewhere, .recovering, .steppedDown:
        if let reason = whyInEarlierEpoch(primary) {
          return Reason(reason.fact, reason.causes + [impatience(with: view)])
        }
      }
    }
    if let obstacle { return whyNoNewView(obstacle, at: primary) }
    return viewChanges(at: primary, view, whyNoViewChanges(view, at: primary))
  }

  private func viewChanges(at own: Replica, _ view: View, _ causes: [Reason]) -> Reason {
    // The primary needs VIEW-CHANGEs for exactly this view; backups also count those for higher
    // views (§4.5.2).
    let isPrimary = own.id == world.settings(of: view).primary(of: view)
    let have = own.viewChanges.count { isPrimary ? $0.view == view : $0.view >= view }
    let needs = world.settings(of: view).needs
    return Reason(
      .viewChanges(
        own.id, view, isPrimary: isPrimary, have: have,
        need: isPrimary ? needs.newView : needs.quorum), causes)
  }

  /// Explains why a replica has too few VIEW-CHANGEs to start its timer for the NEW-VIEW.
  mutating func whyFewViewChanges(_ own: Replica) -> [Reason] {
    guard asked.insert(.viewChanges(own.id)).inserted else { return [] }
    return [viewChanges(at: own, own.view, whyNoViewChanges(own.view, at: own))]
  }

  /// Explains each VIEW-CHANGE for `view` that a replica is missing.
  mutating func whyNoViewChanges(_ view: View, at own: Replica) -> [Reason] {
    let isPrimary = own.id == world.settings(of: view).primary(of: view)
    var causes: [Reason] = []
    for sender in members {
      let held = own.viewChanges.first { $0.replica == sender.id }?.view ?? View(-1)
      if isPrimary ? held == view : held >= view { continue }
      if sender.id == own.id || held > view {
        causes.append(whyNotAsked(sender, view, at: own))
        continue
      }
      let given = sender.viewChanges.first { $0.replica == sender.id && $0.view >= view }
      causes.append(
        missing(
          .viewChange, from: .replica(sender.id), to: .replica(own.id), isSent: given != nil,
          given.map { .viewChange($0) }, where: { $0.view ?? View(0) >= view },
          unsent: { $0.whyNotAsked(sender, view, at: own) }))
    }
    return causes
  }

  private mutating func whyNotAsked(_ sender: Replica, _ view: View, at own: Replica) -> Reason {
    // A sender that is ahead never returns to an earlier view, so the lagging replicas must follow
    // it (§4.5.2).
    if sender.view > view || (sender.view == view && sender.isActive) {
      return Reason(
        .elsewhere(sender.id, sender.view, isActive: sender.isActive), [suspicion(of: own.id)])
    }
    return Reason(.notAsked(sender.id, view), [suspicion(of: sender.id)])
  }

  /// Explains why too few replicas are active in `view`, with a cause for each member that is not.
  private mutating func others(in view: View) -> Reason {
    let have = running.count { $0.view == view && $0.isActive }
    var causes: [Reason] = []
    for own in members where !(own.view == view && own.isActive) || world.isCrashed(own.id) {
      causes.append(world.isCrashed(own.id) ? down(own.id) : whyElsewhere(own, from: view))
    }
    return Reason(.fewActive(view, have: have, need: world.settings.needs.quorum), causes)
  }

  /// Returns the timer that will end the wait for a NEW-VIEW that is not coming, or explains why no
  /// such timer is running.
  private mutating func impatience(with view: View) -> Reason {
    if let timer = earliestSuspicion { return timer }
    guard let own = running.first(where: { $0.view == view && !$0.isActive }) else {
      guard let first = running.first else {
        return down(world.settings(of: view).primary(of: view))
      }
      return suspicion(of: first.id)
    }
    return viewChanges(at: own, view, whyNoViewChanges(view, at: own))
  }

  /// Explains why a replica is not active in the others' view: it has left that view, or has not
  /// entered it yet.
  mutating func whyElsewhere(_ own: Replica, from working: View? = nil) -> Reason {
    if world.isCrashed(own.id) { return down(own.id) }
    if let reason = whyInEarlierEpoch(own) { return reason }
    let wanted = max(own.view, working ?? own.view)
    if let reason = whyUnconfirmed(wanted, at: own) { return reason }
    let primary = replica(world.settings(of: wanted).primary(of: wanted))
    if primary.view == wanted, primary.isActive, primary.id != own.id,
      own.view < wanted || !own.isActive
    {
      let reason = missing(
        .newView, from: .replica(primary.id), to: .replica(own.id), isSent: true,
        primary.newView.map { .newView($0) }, where: { $0.view == wanted },
        unsent: { $0.down(primary.id) })
      return Reason(.awaitsNewView(own.id, wanted, of: primary.id), [reason])
    }
    guard asked.insert(.inactive(own.id)).inserted else {
      return Reason(.elsewhere(own.id, own.view, isActive: own.isActive))
    }
    let cause = own.isActive ? suspicion(of: own.id) : change(to: own.view)
    return Reason(.elsewhere(own.id, own.view, isActive: own.isActive), [cause])
  }
}
