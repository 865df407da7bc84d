internal import PBFT
internal import Simulation

/// Explains a run that settles in a later view.
extension MechanismBuilder {
  /// The views that start while the slowest request waits, or else all that start.
  private var viewStarts: [(view: View, event: TraceEvent)] {
    let all: [(view: View, event: TraceEvent)] = outcome.progress.viewStartsAfterFailure
    guard let answer = outcome.report.requests.slowest else { return all }
    let awaited: [(view: View, event: TraceEvent)] = all.filter {
      $0.event.step <= answer.acceptance.step
    }
    return awaited.isEmpty ? all : awaited
  }

  private var forcedTimeouts: RunFinding? {
    outcome.report[.timeout(outcome.progress.firstViewThatMayFail.next, isForced: true)]
  }

  func explainViewChange() {
    guard let last = viewStarts.last else { return assertionFailure("a view must have started") }
    let failed: [FailedView] = failedViews(in: outcome.report.startStep...last.event.step)
    let firstView: View = outcome.progress.firstViewThatMayFail
    if firstView > outcome.progress.firstView { add(.regularChange(to: firstView)) }
    let isByHand: Bool = causes.isViewChangeByHand
    if isByHand {
      addFaults(faultsBesidesSettingUpLogs.filter { !faults[$0].falsifiesViewChange })
    } else {
      addEndOfFirstView(failed.first { $0.view <= firstView })
    }
    addFurtherFailures(failed.filter { $0.view > firstView }, before: last.view)
    if !isByHand {
      let slowing: [FaultID] = matteringFaults.filter { !faults[$0].isSetUp }
      addFaultsAndQuorum(
        slowing.filter {
          faults[$0][.delayed] != nil || faults[$0].losesAtRandom || askedFaults.contains($0)
        }, among: matteringFaults)
      addFaults(slowing, isEssential: false)
    }
    let lies: [FaultID] = causes.actingFaults.filter { faults[$0].falsifiesViewChange }
    let fates: [StatedFate] = concernedFates(hasLies: !lies.isEmpty)
    // A fate says who hides a certificate.
    let namesHiders: Bool = fates.contains { fate, _ in !fate.hiddenBy.isEmpty }
    addTolerated(
      (lies + askedFaults).uniqued().filter { !(namesHiders && faults[$0].hidesCertificates) })
    let areLiesRejected: Bool = lies.compactMap(causes.defence).contains(where: \.isRejection)
    let essentialFateCount: Int = if isByHand { 3 } else if areLiesRejected { 0 } else { 1 }
    addTakeover(last.view, at: last.event.step, after: failed.last)
    var rescue: Rescue? = causes.rescue.flatMap {
      $0.endsWait && $0.event.step >= last.event.step ? $0 : nil
    }
    addFates(fates, essentialCount: essentialFateCount, rescue: &rescue)
    if let rescue {
      add(.rescue(rescue), isEssential: causes.result.viewChangeCount == 1 || rescue.repair != nil)
    }
    addWayAroundCut(in: last.view)
  }

  /// Explains why a later view works although a link is still cut.
  private func addWayAroundCut(in view: View) {
    guard let answer = causes.rescue?.answer else { return }
    // A replica that the result does not wait for may catch up in the same way.
    let involved: [Principal] = (causes.rescue?.chain ?? []).compactMap(\.kind.participant)
    let copy: TracedMessage? = timeline.detours.first {
      $0.message.view == view && $0.event.step < answer.acceptance.step && involved.contains($0.to)
    }
    if let copy { add(.passedOn(copy)) }
  }

  /// Messages that were moved by hand before a forced view change only set up the logs.
  private var faultsBesidesSettingUpLogs: [FaultID] {
    let step: Int = forcedTimeouts?.first.step ?? 0
    return causes.actingFaults.filter { id in
      switch faults[id].command {
      case .fire(_, .viewChange): true
      case .holdLink(let links) where links.filter.sequences != nil: false
      case .drop, .hold, .each, .fire: faults[id].firstActStep ?? 0 > step
      default: true
      }
    }
  }

  private func addEndOfFirstView(_ failed: FailedView?) {
    let blocking: [FaultID] = failed.map(faults(blocking:)) ?? []
    let ids: [FaultID] =
      (decisiveFaults + blocking + matteringFaults.filter { faults[$0].losesAtRandom }).uniqued()
      .without(statedFaults)
    if !ids.isEmpty, faults[decisiveFaults].allSatisfy(\.isSetUp) {
      let crashes: [FaultID] = ids.filter { faults[$0].isCrash }
      return add(crashes == ids ? .faults(ids) : .setUpForcesViewChange, stating: ids)
    }
    addFaultsAndQuorum(ids, among: ids)
    let isRejected: Bool = addRejection(of: ids)
    if var failed {
      if isRejected || repeatsQuorumNeed(failed.obstacle) { failed.obstacle = nil }
      if !blocking.isEmpty { failed.resend = nil }
      if failed.groups.count > 1 {
        let between: Range<Int> = failed.groups[0].end.step..<failed.groups[1].end.step
        failed.lateRepair =
          faults[blocking].compactMap(\.repair).first { between.contains($0.step) }?.command
      }
      let isRepairedLater: Bool = !blocking.isEmpty && failed.lateRepair == nil
      if isRepairedLater || forcedTimeouts != nil { failed.joiners = [] }
      let isOnlyReason: Bool = failed.obstacle != nil && !isQuorumNeedStated
      add(.timeout(failed), isEssential: causes.result.viewChangeCount == 1 || isOnlyReason)
    }
    guard let forcedTimeouts, world.supports(.certificates), !world.rulesOff.contains(.join) else {
      return
    }
    let count: Int = forcedTimeouts.nodes.count + (failed?.groups.flatMap(\.replicas).count ?? 0)
    if count == world.settings.voteThresholds.joinViewChange { add(.othersJoin(count)) }
  }

  private func faults(blocking failed: FailedView) -> [FaultID] {
    faults(behind: failed.obstacle, at: failed.timer.end.step)
  }

  private func addFurtherFailures(_ failed: [FailedView], before last: View) {
    let first: View = outcome.progress.firstViewThatMayFail
    let views: [View] =
      world.settings.protocol.hasBallots || first.epoch != last.epoch
      ? (timeline.timeouts.map(\.view) + viewStarts.map(\.view)).filter { $0 > first && $0 < last }
        .uniqued().sorted()
      : stride(from: first.numberInEpoch + 1, to: last.numberInEpoch, by: 1).map {
        View($0, in: first.epoch)
      }
    let unforced: [View] = views.filter {
      outcome.report[.timeout($0.next, isForced: true)] == nil
        && !outcome.progress.regularChanges.leadTo($0.next)
    }
    guard !unforced.isEmpty else { return }
    let ids: [FaultID] =
      faults(withEffect: [.furtherViewChange])
      + causes.actingFaults.filter { faults[$0].isAtNextPrimary && causes.matters($0) }
    var failures: Mechanism.FurtherFailures = Mechanism.FurtherFailures(views: unforced)
    let new: [FaultID] = ids.uniqued().without(statedFaults)
    let areLeadersAbsent: Bool =
      !new.isEmpty
      && faults[new].allSatisfy { fault in
        unforced.contains { fault.isUnheard(world.settings(of: $0).primary(of: $0), in: world) }
      }
    if areLeadersAbsent, new.count == unforced.count {
      failures.causes = new
      return add(.furtherFailures(failures), stating: new)
    }
    addFaultsAndQuorum(new, among: new + decisiveFaults)
    addNeedOfByzantineVotes()
    let primary: ReplicaID = world.settings(of: unforced[0]).primary(of: unforced[0])
    if unforced.count == 1,
      faults[statedFaults].contains(where: { $0.isUnheard(primary, in: world) })
    {
      failures.absentPrimary = primary
      return add(.furtherFailures(failures))
    }
    if !addRejection(of: new), unforced.count == 1 {
      failures.obstacle = failed.first { $0.view == unforced[0] }?.obstacle
    }
    if case .lateMessage = failures.obstacle, timeoutThatOutgrowsDelays != nil {
      failures.obstacle = nil
    }
    if failures.obstacle == nil { failures.finalTimeout = timeoutThatOutgrowsDelays }
    add(.furtherFailures(failures))
  }

  private var timeoutThatOutgrowsDelays: Duration? {
    let isSetByHand: Bool = faults.contains {
      if case .timeout = $0.command { true } else { false }
    }
    let isAboutDelays: Bool =
      matteringFaults.isEmpty || faults[matteringFaults].contains { $0[.delayed] != nil }
    guard isAboutDelays, !world.settings.protocol.hasBallots, !isSetByHand,
      let range = outcome.report.timeoutsInForce,
      range.upperBound > range.lowerBound
    else { return nil }
    return range.upperBound
  }

  private func addTakeover(_ view: View, at step: Int, after failed: FailedView?) {
    let rescue: Rescue? = causes.rescue.flatMap { $0.endsWait ? $0 : nil }
    let lastTimeout: Int = failed?.groups.last?.end.step ?? 0
    let blocking: [FaultID] = failed.map(faults(blocking:)) ?? []
    let repairs: [TraceEvent] = faults[blocking].compactMap(\.repair).filter {
      $0.step > lastTimeout && $0.step < step
    }
    var repair: Command? = repairs.max { $0.step < $1.step }?.command
    if let rescue, rescue.event.step < step, repair == nil {
      repair = rescue.repair
      if repair == nil { add(.rescue(rescue), isEssential: rescue.kind == .retransmission) }
    }
    if let start = outcome.votes.viewStarts.last(where: { $0.quorum.view == view }) {
      add(
        .takeover(view, voteCount: start.quorum.members.count, after: repair),
        isEssential: repair != nil)
    }
  }
}

extension RunFault {
  /// Returns whether it keeps every message of a replica from the others.
  fileprivate func isUnheard(_ id: ReplicaID, in world: World) -> Bool {
    absentReplica(in: world) == id && self[.altered] == nil
  }

  fileprivate var hidesCertificates: Bool {
    if case .misbehave(_, let fault) = command { fault.kind == .hideProofs } else { false }
  }
}
