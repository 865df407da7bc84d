public import PBFT

/// Phase 1: a replica that has waited in vain takes a higher ballot, and with the promises of q replicas it leads (PMS 2.2,
/// 2.4).
extension PaxosReplica {
  mutating func startElection(_ effects: inout [Effect]) {
    // An owner uses a round once, also after a restart: it has promised its own ballot (PMS 2.5).
    round += 1
    promised = View(id.index, in: round)
    electionsInVain += 1
    role = .candidate
    (votes, question) = ([], nil)
    write(.view(promised, isNormal: true, lastNormal: promised), &effects)
    reportRule(
      .accepted(.ballotOwner, Values(.replica, id.index, .need, id.index, .view, promised.number)),
      &effects)
    effects.append(.observed(.view(promised, active: false, nil)))
    promises = [Promise(replica: id, accepted: Array(open))]
    ask(&effects)
    lead(&effects)
  }

  func ask(_ effects: inout [Effect]) {
    effects.append(.broadcast(makeMessage(.ask(from: executed.next))))
  }

  /// A PROMISE, phase 1b.
  mutating func count(
    _ held: [AcceptedEntry], _ message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard message.view == promised, settings.primary(of: promised) == id else {
      return .refused(.majorityPromises, values(message))
    }
    guard role == .candidate else { return .nothingNew(.majorityPromises, values(message)) }
    promises.removeAll { $0.replica == message.replica }
    promises.append(
      Promise(replica: message.replica, accepted: held.filter { reaches($0.sequence) }))
    let tally = tally
    lead(&effects)
    return tally
  }

  private var tally: RuleResult {
    .tally(.majorityPromises, have: promises.count, need: settings.needs.newView, in: promised)
  }

  /// It leads with q promises, its own among them: it proposes again what may have been chosen, then what waits.
  private mutating func lead(_ effects: inout [Effect]) {
    guard tally.verdict == .accepted else { return }
    role = .leader
    reportRule(tally, &effects)
    effects.append(.observed(.view(promised, active: true, nil)))
    // What is known to be chosen needs no choice.
    for entry in promises.flatMap(\.accepted) where entry.isChosen && entry.sequence > executed {
      adopt(entry, &effects)
    }
    let highest = promises.flatMap(\.accepted).map(\.sequence).max() ?? executed
    next = max(highest, end, executed).next
    execute(&effects)
    // What is chosen already it proposes no more: who lacks it is told soon.
    announced = .zero
    var n = executed
    while n.next < next {
      n = n.next
      repropose(n, &effects)
    }
    proposeWaiting(&effects)
  }

  /// The value of the highest ballot that its promises report, whoever proposed it (PMS 2.2); where nobody has accepted
  /// anything, the no-op (PMS 3).
  private mutating func repropose(_ n: SequenceNumber, _ effects: inout [Effect]) {
    if let choice = choice(at: n) {
      reportRule(
        .accepted(.highestBallotValue, Values(.n, n.number, .view, choice.ballot.number)), &effects)
      reportRule(.notYet(.noOpFills, Values(.n, n.number)), &effects)
      propose(choice.batch, at: n, &effects)
    } else if !isOff(.noOpFills) {
      reportRule(.notYet(.highestBallotValue, Values(.n, n.number)), &effects)
      reportRule(.accepted(.noOpFills, Values(.n, n.number)), &effects)
      propose(.null, at: n, &effects)
    }
  }

  /// What it proposes at a number: what it knows to be chosen, else what its promises report.
  func choice(at n: SequenceNumber) -> AcceptedEntry? {
    self[n].flatMap { $0.isChosen ? $0 : nil } ?? report(at: n)
  }

  /// Which of the values that its promises report for a number counts.
  public func report(at n: SequenceNumber) -> AcceptedEntry? {
    let held = promises.flatMap(\.accepted).filter { $0.sequence == n }
    if let chosen = held.first(where: \.isChosen) { return chosen }
    // Without the rule any value will do: that of the lowest ballot.
    return isOff(.highestBallotValue)
      ? held.min { $0.ballot < $1.ballot } : held.max { $0.ballot < $1.ballot }
  }

  /// A NACK: a higher ballot stands in the way.
  mutating func stepDown(
    for message: CrashTolerantMessage, _ effects: inout [Effect]
  ) -> RuleResult {
    guard message.view > promised else { return .nothingNew(.nackTells, values(message)) }
    hear(of: message.view, &effects)
    return .accepted(.nackTells, values(message))
  }

  /// Who hears of a higher ballot leads no more (PMS 2.2); it has not promised it.
  mutating func hear(of ballot: View, _ effects: inout [Effect]) {
    round = max(round, ballot.epoch)
    stepDown(before: ballot, &effects)
  }

  mutating func stepDown(before ballot: View, _ effects: inout [Effect]) {
    let values = Values(.view, ballot.number, .ownView, promised.number)
    guard role != .follower else { return reportRule(.nothingNew(.stepDown, values), &effects) }
    reportRule(.accepted(.stepDown, values), &effects)
    resign()
  }

  mutating func resign() {
    role = .follower
    (promises, votes) = ([], [])
  }
}
