internal import PBFT
internal import Simulation

/// Finds the step to a result that needs no view change.
extension SummaryBuilder {
  /// Says why the faults have not held the subject up, or else what is special about the run.
  var stepOfUsualResult: Step {
    if let step = stepOfAttackOnViewChange { return step }
    if let claim = loneTimeouts { return Step(claims: [claim]) }
    let candidates: [FaultID] = askedFaults.isEmpty ? causes.actingFaults : askedFaults
    if let (met, defence) = causes.defences.first(where: {
      $0.faults.contains(where: candidates.contains)
    }) {
      return Step(claims: [.defence(defence)], faults: met.filter(candidates.contains))
    }
    if !shownRules.isEmpty, !shownRules.contains(where: causes.matters), outcome.ending == .settled
    {
      return Step(claims: [.ruleIsNotMissed])
    }
    // Settings alone can make a request wait for a timer.
    if let rescue = causes.rescue, rescue.endsWait { return Step(claims: [.rescue(rescue)]) }
    return Step(claims: described(among: causes.actingFaults).isEmpty ? normalCase : [])
  }

  /// The replicas whose own timers have taken them out of a view that goes on.
  private var loneTimeouts: OutcomeClaim? {
    let cluster: ClusterView = world.clusterView
    let ids: [ReplicaID] = cluster.replicasAhead.filter { id in
      timeline.timeouts.contains { $0.replica == id && $0.view == cluster.view }
    }
    return ids.isEmpty || cluster.isChanging ? nil : .leftViewAlone(ids, cluster.view)
  }

  private var normalCase: [OutcomeClaim] {
    let kinds: [RunFinding.Kind] = [.readAnswered, .executedTentatively, .checkpointStable]
    if let finding = kinds.lazy.compactMap({ self.outcome.report[$0] }).first {
      return [.finding(finding)]
    }
    let ordered: [RequestCourse] = outcome.report.courses.filter { $0.sequence != nil }
    if (2...4).contains(ordered.count), Set(ordered.map(\.name.client)).count == ordered.count {
      return [.order(ordered.sorted { $0.sequence ?? .zero < $1.sequence ?? .zero })]
    }
    let isAboutOtherSetting: Bool = outcome.comparison?.withDefaults.world.cluster == world.cluster
    guard !isAboutOtherSetting, causes.relevantFaults.isEmpty else { return [] }
    return world.cluster.hasEnoughReplicas ? [.clusterSize(world.cluster)] : []
  }

  /// Says what the subject waits for, and what ends the wait.
  var stepOfDelay: Step {
    let slowing: [FaultID] =
      matteringFaults.isEmpty
      ? causes.actingFaults.without(causes.earlierFaults).filter(causes.matters) : matteringFaults
    let need: OutcomeClaim? = QuorumNeed(faults[slowing], in: world).map(OutcomeClaim.quorumNeed)
    let falseReplies: OutcomeCauses.Defence? = slowing.compactMap(causes.defence).first {
      if case .replies = $0 { true } else { false }
    }
    let reason: OutcomeClaim? = rejection(of: slowing) ?? need ?? falseReplies.map { .defence($0) }
    guard let rescue = causes.rescue else {
      return Step(claims: [reason].compactMap(\.self), faults: slowing)
    }
    guard rescue.endsWait else {
      return Step(
        claims: [reason ?? lateMessages(before: rescue)].compactMap(\.self), faults: slowing)
    }
    let before: World = history.world(at: rescue.event.step - 1)
    let obstacle: Obstacle? =
      Obstacle(toWholeClusterIn: before) ?? Obstacle(outdatedClientOf: rescue.answer, in: history)
    let cause: OutcomeClaim? = obstacle.map { .obstacle($0, step: before.step, nil) } ?? reason
    return Step(
      claims: [cause, transfer(neededBy: rescue) ?? .rescue(rescue)].compactMap(\.self),
      faults: slowing + faults(behind: obstacle, at: before.step))
  }

  /// A replica on the way to the result may have had to fetch a state, and no resend would have done.
  private func transfer(neededBy rescue: Rescue) -> OutcomeClaim? {
    guard let event = outcome.report[.stateFetched]?.first, event.step > rescue.event.step,
      case .observed(let node, .transferred(let n, _)) = event.kind,
      rescue.deliveries.contains(where: { $0.to == node && $0.event.step >= event.step })
    else { return nil }
    return .stateTransfer(node, checkpoint: n, at: event.time)
  }

  private func lateMessages(before rescue: Rescue) -> OutcomeClaim? {
    let late: [TracedMessage] = rescue.chain.compactMap(TracedMessage.init).filter {
      delayedMessageIDs.contains($0.id)
    }
    if !late.isEmpty { return .lateMessages(late) }
    if rescue.isNeedless { return .rescue(rescue) }
    return rescue.relay.map { .defence(.relay($0)) }
  }

  /// Returns the first check that rejects what the faults send.
  func rejection(of ids: [FaultID]) -> OutcomeClaim? {
    // Which replicas reject these MACs changes with the view.
    let checked: [FaultID] = ids.filter {
      if case .misbehaveClient(_, .badMACToBackups) = faults[$0].command { false } else { true }
    }
    return checked.compactMap(causes.defence).first(where: \.isRejection).map(OutcomeClaim.defence)
  }
}
