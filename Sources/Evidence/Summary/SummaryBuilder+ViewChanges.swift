internal import PBFT
internal import Simulation

/// Finds the step to a result that comes only in a later view.
extension SummaryBuilder {
  func stepThroughViewChange(of subject: RequestCourse) -> Step {
    if let step = stepOfAttackOnViewChange { return step }
    guard let last = lastViewNeeded(by: subject) else { return Step() }
    let earlier: View =
      outcome.progress.viewStarts.last { $0.event.step < subject.sendStep }?.view
      ?? outcome.progress.firstView
    let ended: [View] = endedViews(in: outcome.report.startStep...last.event.step).filter {
      $0 >= earlier && $0 < last.view
    }
    let first: FailedView? = ended.first.flatMap { failedView($0, before: last.event.step) }
    let blocking: [FaultID] = first.map { faults(behind: $0.obstacle, at: $0.step) } ?? []
    let rescue: Rescue? = causes.rescue.flatMap { $0.endsWait ? $0 : nil }
    let repair: Command? =
      faults[blocking].compactMap(\.repair).last { $0.step < last.event.step }?.command
      ?? rescue.flatMap { $0.event.step < last.event.step ? $0.repair : nil }
    let quorum: [ReplicaID] =
      outcome.votes.viewStarts.last { $0.quorum.view == last.view }?.quorum.members ?? []
    let takeover: [OutcomeClaim] =
      quorum.isEmpty ? [] : [.takeover(last.view, voteCount: quorum.count, after: repair)]
    let reason: OutcomeClaim? = reason(for: first, isOneOfSeveral: ended.count > 1 && repair == nil)

    var claims: [OutcomeClaim]
    if let rescue, rescue.event.step > last.event.step, rescue.repair != nil {
      claims = [.rescue(rescue)]
    } else if repair != nil {
      claims = [reason].compactMap(\.self) + takeover
    } else if ended.count > 1 {
      claims = [reason, .failedViews(ended), grownTimeout].compactMap(\.self) + takeover
    } else {
      claims = timeouts(in: first, because: reason, leadingTo: last.view, quorum) + takeover
    }
    return Step(claims: claims, faults: blocking)
  }

  /// A further view can start while the replies are already on their way.
  private func lastViewNeeded(by subject: RequestCourse) -> (view: View, event: TraceEvent)? {
    let executions: [QuorumOverlap.Quorum] = subject.sequence.map(outcome.votes.executions) ?? []
    let steps: [Int] = (subject.answer?.repliers ?? []).compactMap { replier in
      executions.first { if case .execution(_, replier) = $0.kind { true } else { false } }?.step
    }
    return subject.awaitedViews.last { $0.event.step <= steps.max() ?? .max }
      ?? subject.awaitedViews.last
  }

  /// What the view change does with the subject, if the question is about that.
  ///
  /// It is if the user changes the view by hand or attacks the view change, or if the subject is half executed.
  var stepOfAttackOnViewChange: Step? {
    let lies: [FaultID] = causes.actingFaults.filter { faults[$0].falsifiesViewChange }
    if let rejection = rejection(of: lies) { return Step(claims: [rejection], faults: lies) }
    guard let (fate, all) = fateOfSubject else { return nil }
    let isArranged: Bool =
      causes.isViewChangeByHand || faults.contains(where: \.command.deliversByHand)
    let isHalfExecuted: Bool =
      !fate.executedBy.isEmpty && !fate.isRoutine && causes.result.viewChangeCount == 1
      && !faults.contains(where: \.losesAtRandom) && isSubjectAffected
    guard isArranged || !lies.isEmpty || isHalfExecuted else { return nil }
    let proposal: OutcomeClaim? = fate.newSequence.map { .newProposal(fate.digest, $0) }
    return Step(claims: [.fate(fate, all), proposal].compactMap(\.self), faults: lies)
  }

  /// The view change in which the subject loses its place, or else the last that has it.
  private var fateOfSubject: (RequestFate, RequestFates)? {
    let own: [(RequestFate, RequestFates)] = causes.fates.flatMap { all in
      all.fates.filter { $0.requests.contains { RequestName($0) == outcome.subject?.name } }
        .map { ($0, all) }
    }
    return own.last { fate, _ in !fate.survives } ?? own.last
  }

  private func reason(for failed: FailedView?, isOneOfSeveral: Bool) -> OutcomeClaim? {
    let need: OutcomeClaim? = QuorumNeed(faults[matteringFaults], in: world).map { .quorumNeed($0) }
    if let rejection = rejection(of: decisiveFaults) { return rejection }
    guard let failed, need == nil || !isOneOfSeveral else { return need }
    let isRegular: Bool = outcome.progress.regularChanges.leadTo(failed.view)
    let hasStarted: Bool = outcome.progress.viewStarts.contains { $0.view == failed.view }
    if isRegular, !hasStarted, need == nil { return .regularChange(to: failed.view) }
    switch failed.obstacle {
    // A diagnosis names the next free sequence number, which says nothing about the subject.
    case nil, .missing(.notProposed, _): return need
    // One late message of the first view may not even be the subject's.
    case .lateMessage where isOneOfSeveral: return need
    case let obstacle?:
      // What has ended the first view says nothing about the later ones.
      let view: View? = isOneOfSeveral ? failed.view : nil
      return conflict(upTo: failed.step) ?? .obstacle(obstacle, step: failed.step, view)
    }
  }

  /// Nil unless the subject and one rival have split the votes.
  private func conflict(upTo step: Int) -> OutcomeClaim? {
    for fault in faults[decisiveFaults] {
      let digests: [Digest] = fault.shares.map(\.digest)
      guard digests.count == 2, digests.contains(where: { $0 == outcome.subject?.digest }),
        let n = fault.proposals.first?.message.sequence,
        !hasCommitted(n, by: step)
      else { continue }
      return .noneCommits(digests, n, step: step)
    }
    return nil
  }

  private func hasCommitted(_ n: SequenceNumber, by step: Int) -> Bool {
    let before: World = history.world(at: step)
    return before.machines.filter { !before.isFaulty($0) }.contains {
      before.lastExecuted(of: $0) >= n || before.hasReached(.committed, n, at: $0)
    }
  }

  private func timeouts(
    in failed: FailedView?, because reason: OutcomeClaim?, leadingTo view: View,
    _ quorum: [ReplicaID]
  ) -> [OutcomeClaim] {
    let joiners: [ReplicaID] = timeline.joins.filter { $0.view == view }.map(\.replica)
      .filter(quorum.contains)
    let joins: [OutcomeClaim] = joiners.isEmpty ? [] : [.joins(joiners.sorted(), view)]
    guard let failed else { return joins }
    // That clause has the timeout in it.
    if case .obstacle(.lateMessage, _, _)? = reason { return [reason].compactMap(\.self) }
    var start: OutcomeClaim? = reason
    var expiry: OutcomeClaim.Expiry = .by(failed.lastExpiry)
    if reason == nil, let resend = failed.resend, resend.client == outcome.subject?.name.client {
      start = .resend(resend.client, after: resend.wait)
      expiry = .afterResend(failed.timeout)
    }
    let timeouts: OutcomeClaim = .timeouts(
      failed.replicas, areAllBackups: failed.areAllBackups, leaving: failed.view, expiry)
    return [start, timeouts].compactMap(\.self) + joins
  }

  /// The timeout that back-off leads to, if delays have made the earlier ones too short (§4.5.2).
  private var grownTimeout: OutcomeClaim? {
    let isSetByHand: Bool = faults.contains {
      if case .timeout = $0.command { true } else { false }
    }
    let isAboutDelays: Bool =
      matteringFaults.isEmpty || faults[matteringFaults].contains { $0[.delayed] != nil }
    guard isAboutDelays, !world.settings.protocol.hasBallots, !isSetByHand,
      let range = outcome.report.timeoutsInForce, range.upperBound > range.lowerBound
    else { return nil }
    return .timeoutGrows(to: range.upperBound)
  }
}
