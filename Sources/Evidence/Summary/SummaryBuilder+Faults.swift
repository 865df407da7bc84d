internal import PBFT
internal import Simulation

/// Chooses the faults of the second sentence.
extension SummaryBuilder {
  /// States the faults that the replays have shown to matter, and those that the third sentence rests on.
  func faultClaims(leadingTo step: Step) -> [OutcomeClaim] {
    let rules: [FaultID] = faults.ids { $0.disabledRule != nil }
    let candidates: [FaultID] = causes.relevantFaults.without(causes.earlierFaults).without(rules)
    var ids: [FaultID] = (matteringFaults + askedFaults + step.faults).uniqued().sorted().without(
      rules)
    if !isSubjectAffected && askedFaults.isEmpty || ids.isEmpty && shownRules.isEmpty {
      ids = (ids + candidates).uniqued().sorted()
    }
    if causes.isViewChangeByHand {
      ids = (ids + candidates).uniqued().sorted().filter(isMoreThanSetUp)
    }
    // A fate says whose VIEW-CHANGE is missing, so the links that a set-up has cut add nothing.
    let isFate: Bool = if case .fate? = step.claims.first { true } else { false }
    let acting: [FaultID] = described(among: ids).filter {
      (faults[$0].hasActed || faults[$0].onlyCountsAsFaulty)
        && !(isFate && faults[$0].isSetUp && faults[$0].node == nil)
    }
    var claims: [OutcomeClaim] = faults[shownRules].compactMap(\.disabledRule).uniqued().map {
      .disabledRule($0)
    }
    if let setUp = setUpClaim(among: ids.without(acting), isOnlyCause: acting.isEmpty) {
      claims.append(setUp)
    }
    if !acting.isEmpty { return claims + [.faults(faults[acting])] }
    let idleCount: Int = described(among: ids).count { !faults[$0].hasActed }
    guard idleCount > 0 else { return claims }
    let isFinal: Bool = outcome.laterTraffic?.isCutShort != true
    return claims + [.idleFaults(count: idleCount, isFinal: isFinal)]
  }

  /// The faults that the main result needs; all that have acted if the replays have decided nothing.
  var decisiveFaults: [FaultID] {
    let needed: [FaultID] = causes.attribution?.decisive.faults ?? causes.actingFaults
    // The numbers that follow count the messages of similar faults too.
    let similar: [FaultID] = causes.actingFaults.filter { id in
      faults[needed].contains { $0.isPartner(of: faults[id]) }
    }
    return (needed + similar).uniqued().sorted().without(causes.earlierFaults)
  }

  /// The decisive faults, and those without which a replay has had shorter waits.
  var matteringFaults: [FaultID] {
    guard outcome.ending == .settled else { return decisiveFaults }
    let isLossy: Bool = faults.contains(where: \.losesAtRandom) && isSubjectAffected
    let slowing: [FaultID] = (causes.attribution?.influences ?? []).filter {
      switch $0.effect {
      case .delay, .furtherViewChange: true
      // Under random loss, the next seed may well show no difference.
      case .unclear:
        causes.result.isSlower(than: $0.resultWithout)
          || isLossy
            && (faults[$0.fault].losesAtRandom || faults[$0.fault].absentReplica(in: world) != nil)
      default: false
      }
    }.map(\.fault).filter(causes.actingFaults.contains)
    return (decisiveFaults + slowing.without(causes.earlierFaults)).uniqued().sorted()
  }

  /// The faults that a question with a set-up is about.
  var askedFaults: [FaultID] {
    guard let question = outcome.question, faults.contains(where: \.isSetUp) else { return [] }
    return faults.ids {
      !$0.isSetUp && ($0.isFromSettings || $0.commandEvents[0].step > question.start)
    }
  }

  /// The disabled rules that have an effect, or that the question is about.
  var shownRules: [FaultID] {
    let rules: [FaultID] = faults.ids { $0.disabledRule != nil }
    let effective: [FaultID] = rules.filter {
      if case .leavesBehind? = causes.attribution?.effect(of: $0) {
        true
      } else {
        matteringFaults.contains($0)
      }
    }
    let isOnlyTopic: Bool = causes.relevantFaults.without(rules).isEmpty
    let asked: [FaultID] = rules.filter {
      isOnlyTopic ? faults[$0].isInForce : askedFaults.contains($0)
    }
    return (effective + asked).uniqued()
  }

  /// Returns the crashes or the partition behind an obstacle, which a caption must name with it.
  func faults(behind obstacle: Obstacle?, at step: Int) -> [FaultID] {
    let current: [FaultID] = faults.ids {
      $0.firstActStep ?? .max <= step && $0.repair?.step ?? .max >= step
    }
    switch obstacle {
    case .tooFewRunning, .tooFewInView: return current.filter { faults[$0].isCrash }
    case .noSideHasQuorum:
      return current.filter { faults[$0].isPartition || faults[$0].isCrash && causes.matters($0) }
    case .fullLog:
      return current.filter {
        faults[$0].affectedKinds(by: [.lost, .held, .delayed]) == [.checkpoint]
      }
    default: return []
    }
  }

  /// Leaves out what a caption does not describe, and single messages that share the fate of a whole link.
  func described(among ids: [FaultID]) -> [FaultID] {
    ids.filter { id in faults[id].isDescribed && !faults[ids].contains { $0.covers(faults[id]) } }
  }

  private func setUpClaim(among ids: [FaultID], isOnlyCause: Bool) -> OutcomeClaim? {
    let setUp: [RunFault] = faults[ids].filter(\.isSetUp)
    guard !setUp.isEmpty else { return nil }
    if outcome.ending == .settled, causes.result.hasViewChanged { return .setUpForcesViewChange }
    let hindered: [MessageGroup<RunFault.Act>] = setUp.flatMap(\.acts).filter {
      [.lost, .held, .delayed].contains($0.label)
    }
    return isOnlyCause && !hindered.isEmpty ? .setUpHinders(hindered) : nil
  }

  /// Messages that were moved by hand before a forced view change only set up the logs.
  private func isMoreThanSetUp(_ id: FaultID) -> Bool {
    let view: View = outcome.progress.firstViewThatMayFail.next
    let step: Int = outcome.report[.timeout(view, isForced: true)]?.first.step ?? 0
    return switch faults[id].command {
    case .fire(_, .viewChange): true
    case .holdLink(let links) where links.filter.sequences != nil: false
    case .drop, .hold, .each, .fire: faults[id].firstActStep ?? 0 > step
    default: true
    }
  }
}

extension RunFault {
  /// Whether a caption describes it; a set-up's messages and timers are only the means to a situation.
  fileprivate var isDescribed: Bool {
    if command.deliversByHand { return false }
    if case .fire = command { return !isSetUp }
    return !isSetUp || node != nil || cutOffNode != nil || isPartition
  }

  /// Returns whether it does to a whole link what the other fault does to one message on it.
  fileprivate func covers(_ other: RunFault) -> Bool {
    guard let links = command.linkPattern, other.command.reference != nil,
      let act = other.acts.first, act.count == 1, self[act.label] != nil,
      let copy = TracedMessage(act.example)
    else { return false }
    return links.matches(Link(copy.from, copy.to)) && links.filter.matches(copy.message)
  }

  /// Returns whether both were given together, and cut one node off or do the same to the same kind of message.
  fileprivate func isPartner(of other: RunFault) -> Bool {
    if separatedNodes.contains(where: other.separatedNodes.contains) {
      return commandEvents[0].time == other.commandEvents[0].time
    }
    guard node == nil, other.node == nil, let own = acts.first, let others = other.acts.first else {
      return false
    }
    return own.label == others.label && own.kinds == others.kinds && own.kinds.count == 1
      && commandEvents[0].time == other.commandEvents[0].time
  }

  var isPartition: Bool { if case .partition = command { true } else { false } }
}
