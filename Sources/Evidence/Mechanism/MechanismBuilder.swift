internal import PBFT
internal import Simulation

/// Reads from a run's trace how the faults have acted that the replays have chosen.
///
/// This is a class so that unoptimised closures do not copy the simulation.
final class MechanismBuilder {
  let outcome: Outcome
  let causes: OutcomeCauses
  let history: History
  let world: World
  let timeline: RunTimeline
  let delayedMessageIDs: Set<Int>
  private var entries: [Mechanism.Entry] = []
  /// The faults that an entry has accounted for.
  private(set) var statedFaults: [FaultID] = []

  init(_ outcome: Outcome, _ causes: OutcomeCauses, _ reading: TraceReading, in history: History) {
    self.outcome = outcome
    self.causes = causes
    self.history = history
    world = outcome.world
    timeline = reading.timeline
    delayedMessageIDs = reading.faultLog.delayedMessageIDs
  }

  func build() -> Mechanism {
    assert(entries.isEmpty, "a builder is used once")
    guard !explainRepairsAfterFork() else { return Mechanism(entries: entries) }
    addDisabledRules()
    switch outcome.ending {
    case .violated(let violation): explain(violation)
    case .stalled, .undecided: explainStall()
    case .settled:
      if causes.result.hasViewChanged { explainViewChange() } else { explainResultInOneView() }
      addAftermath()
      addLaterTraffic()
      addStartOfWait()
    }
    return Mechanism(entries: entries)
  }

  /// The verdict counts from the request, whereas the facts give the clock's time.
  private func addStartOfWait() {
    guard causes.isDelayed, let name = outcome.report.requests.slowest?.name,
      let sent = timeline.requests[name],
      sent.time > Instant.start + world.configuration.mostLatency,
      entries.contains(where: { $0.isEssential && $0.fact.givesTimeWithinWait })
    else { return }
    let fact: Mechanism.Fact = .requestSent(by: name.client, at: sent.time)
    entries.insert(Mechanism.Entry(fact: fact, isEssential: true), at: 0)
  }

  var faults: [RunFault] { causes.faults }

  var isEmpty: Bool { entries.isEmpty }

  var isRegularViewChangeStated: Bool {
    entries.contains {
      if case .rescue(let rescue) = $0.fact {
        rescue.kind == .regularViewChange && $0.isEssential
      } else {
        false
      }
    }
  }

  var isQuorumNeedStated: Bool {
    entries.contains { if case .quorumNeed = $0.fact { true } else { false } }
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

  /// The decisive faults, and those that lengthen the wait.
  var matteringFaults: [FaultID] {
    let others: [FaultID] =
      outcome.ending == .settled ? faults(withEffect: [.delay, .furtherViewChange]) : []
    // Under random loss, one replay says little about a fault that removes votes.
    let isLossy: Bool = faults.contains(where: \.losesAtRandom) && causes.isDelayed
    let unclear: [FaultID] = (isLossy ? faults(withEffect: [.unclear]) : []).filter {
      faults[$0].losesAtRandom || faults[$0].absentReplica(in: world) != nil
    }
    return (decisiveFaults + others + unclear).uniqued().sorted()
  }

  /// The faults that a question with a set-up is about.
  var askedFaults: [FaultID] {
    guard let question = outcome.question, faults.contains(where: \.isSetUp) else { return [] }
    return faults.ids {
      !$0.isSetUp && ($0.isFromSettings || $0.commandEvents[0].step > question.start)
    }
  }

  func faults(withEffect effects: [FaultEffect]) -> [FaultID] {
    causes.actingFaults.without(causes.earlierFaults).filter { id in
      effects.contains { $0 == causes.attribution?.effect(of: id) }
    }
  }

  func add(_ fact: Mechanism.Fact, isEssential: Bool = true) {
    entries.append(Mechanism.Entry(fact: fact, isEssential: isEssential))
  }

  func add(_ fact: Mechanism.Fact, stating ids: [FaultID], isEssential: Bool = true) {
    add(fact, isEssential: isEssential)
    statedFaults += ids
  }

  private func addDisabledRules() {
    let rules: [FaultID] = faults.ids { $0.disabledRule != nil }
    let others: [FaultID] = causes.relevantFaults.without(rules)
    let effective: [FaultID] = rules.filter {
      if case .leavesBehind? = causes.attribution?.effect(of: $0) {
        true
      } else {
        matteringFaults.contains($0)
      }
    }
    let asked: [FaultID] =
      others.isEmpty ? rules.filter { faults[$0].isInForce } : rules.filter(askedFaults.contains)
    let shown: [FaultID] = (effective + asked).uniqued()
    statedFaults += rules
    guard !shown.isEmpty else { return }
    add(.disabledRules(faults[shown].compactMap(\.disabledRule).uniqued()))
    if outcome.ending == .settled, !shown.contains(where: causes.matters) { add(.ruleIsNotMissed) }
  }

  /// Says what faults do, unless that has been said; of a set-up, only its faulty nodes are described.
  func addFaults(_ ids: [FaultID], isEssential: Bool = true) {
    let new: [FaultID] = ids.uniqued().sorted().without(statedFaults)
    let described: [FaultID] = described(among: new)
    let setUp: [RunFault] = faults[new.without(described)].filter(\.isSetUp)
    let hindered: [MessageGroup<RunFault.Act>] = setUp.flatMap(\.acts).filter {
      [.lost, .held, .delayed].contains($0.label)
    }
    if !described.isEmpty { add(.faults(described), isEssential: isEssential) }
    if !hindered.isEmpty {
      add(.setUpHinders(hindered), isEssential: isEssential && described.isEmpty)
    }
    statedFaults += new
  }

  /// Leaves out what a caption does not describe, and single messages that share the fate of a whole link.
  func described(among ids: [FaultID]) -> [FaultID] {
    ids.filter { id in faults[id].isDescribed && !faults[ids].contains { $0.covers(faults[id]) } }
  }

  /// Says what faults do and, if `context` leaves no spare vote, why no quorum can avoid them.
  @discardableResult
  func addFaultsAndQuorum(_ ids: [FaultID], among context: [FaultID]) -> QuorumNeed? {
    let need: QuorumNeed? =
      isQuorumNeedStated || ids.without(statedFaults).isEmpty
      ? nil : QuorumNeed(faults[context], in: world)
    // The sentence about the quorum says that a backup is down.
    if let need, need.areAbsentDown {
      statedFaults += ids.filter {
        faults[$0].isCrash && faults[$0].isInForce && !faults[$0].isAtPrimary
          && !faults[$0].isAtNextPrimary
      }
    }
    addFaults(ids)
    if let need { add(.quorumNeed(need)) }
    return need
  }

  func repeatsQuorumNeed(_ obstacle: Obstacle?) -> Bool {
    if case .tooFewRunning = obstacle { isQuorumNeedStated } else { false }
  }

  /// Adds the first check that rejects what the faults send, and returns whether there is one.
  func addRejection(of ids: [FaultID]) -> Bool {
    // Which replicas reject these MACs changes with the view.
    let checked: [FaultID] = ids.filter {
      if case .misbehaveClient(_, .badMACToBackups) = faults[$0].command { false } else { true }
    }
    guard let defence = checked.compactMap(causes.defence).first(where: \.isRejection) else {
      return false
    }
    add(.defence(defence))
    return true
  }

  /// Returns the crashes or the partition behind an obstacle, which a caption must name with it.
  func faults(behind obstacle: Obstacle?, at step: Int) -> [FaultID] {
    let current: [FaultID] = faults.ids {
      $0.firstActStep ?? .max <= step && $0.repair?.step ?? .max >= step
    }
    switch obstacle {
    case .tooFewRunning: return current.filter { faults[$0].isCrash }
    case .noSideHasQuorum:
      return current.filter { faults[$0].isPartition || faults[$0].isCrash && causes.matters($0) }
    case .fullLog:
      return current.filter {
        faults[$0].affectedKinds(by: [.lost, .held, .delayed]) == [.checkpoint]
      }
    default: return []
    }
  }
}

extension Mechanism.Fact {
  fileprivate var givesTimeWithinWait: Bool {
    switch self {
    case .rescue, .timerStopped: true
    case .lateMessages(let copies): copies.count == 1
    case .timeout(let failed):
      if case .lateMessage = failed.obstacle { true } else { failed.resend == nil }
    default: false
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
