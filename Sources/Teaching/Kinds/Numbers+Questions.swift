internal import Evidence
internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// Questions about one number at one replica (§4.2).
extension QuizMoment {
  func phase(_ dice: inout Dice) -> Draft? {
    guard let (own, facts) = place(&dice, where: { _, facts in facts.prePrepare != nil }) else {
      return nil
    }
    func milestone(_ replica: Replica) -> Milestone? {
      Milestone.allCases.last { $0.isReached(facts.sequence, at: replica) }
    }
    guard let right = milestone(own), right != .executed else { return nil }
    var draft = Draft(
      subject: Subject(replica: own.id, sequence: facts.sequence), given: evidence(own, facts),
      text: "What is \(facts.sequence) there?", right: right.word,
      reasons: speaker.reasons(.cell(own.id, right, facts.sequence), in: world))
    if let other = other(than: own.id, milestone) {
      draft.add(other.value.word, "that is true of \(other.id)")
    }
    switch right {
    case .prePrepared:
      draft.add(
        Milestone.prepared.word, "2f = \(cluster.prepares) matching PREPAREs make it that (4.2)")
      draft.add(Milestone.committed.word, .phasesAddUp)
    case .prepared:
      draft.add(Milestone.committed.word, .preparedIsDecided)
      draft.add(Milestone.prePrepared.word, .onePrepareMore)
    default:
      draft.add(Milestone.executed.word, "it is executed once all lower numbers are (4.2)")
      draft.add(Milestone.prepared.word, "it has the COMMITs for more (4.2)")
    }
    return draft
  }

  /// 2f PREPAREs, 2f + 1 COMMITs.
  func missing(_ kind: VoteKind, _ dice: inout Dice) -> Draft? {
    func tally(_ facts: NumberFacts) -> QuorumTally {
      kind == .prepare ? facts.prepares : facts.commits
    }
    func missing(_ facts: NumberFacts) -> Int { tally(facts).need - tally(facts).have }
    /// Votes count in the view that they are for alone, and nobody waits for those that it has passed (4.2).
    func isOpen(_ own: Replica, _ facts: NumberFacts) -> Bool {
      own.isActive && facts.prePrepare?.view == own.view && facts.sequence > own.lastExecuted
    }
    guard
      let (own, facts) = place(
        &dice, where: { own, facts in isOpen(own, facts) && missing(facts) > 0 })
    else { return nil }
    let (have, need, left) = (tally(facts).have, tally(facts).need, missing(facts))
    let word = kind.message.rawValue
    var draft = Draft(
      subject: Subject(replica: own.id, sequence: facts.sequence), given: evidence(own, facts),
      text: "How many more \(word)s does it need?", right: "\(left)",
      reasons: [
        kind == .prepare
          ? "\(have) of 2f = \(need) are there (4.2)"
          : "\(have) of 2f + 1 = \(need) are there (4.2)"
      ])
    if kind == .prepare {
      draft.add("\(left + 1)", .onePrepareMore)
    } else {
      if cluster.weak > have { draft.add("\(cluster.weak - have)", .clientsQuorumInside) }
      draft.add("\(max(left - facts.prepares.have, 0))", .phasesAddUp)
    }
    draft.add(
      "\(need)", "it takes \(need) in all, and \(have) of them \(have == 1 ? "is" : "are") there")
    if left > 1 {
      draft.add("\(left - 1)", "that makes \(need - 1) in all, and it takes \(need) (4.2)")
    }
    draft.add("\(cluster.replicaCount)", "not all need answer: f may be silent (3)")
    return draft
  }

  /// Lets each message arrive in a copy of the world, and sees what follows.
  func executes(_ dice: inout Dice) -> Draft? {
    let inFlight = world.inFlight
    var (right, wrong): ([(Envelope, Replica)], [(Envelope, Replica)]) = ([], [])
    for own in correct {
      for envelope in inFlight.filter({ $0.to == .replica(own.id) }).prefix(12) {
        var after = world
        guard (try? after.perform(.deliver(.number(envelope.id)))) != nil else { continue }
        let isDone = after.lastExecuted(of: own.id) > own.lastExecuted
        if !isDone {
          wrong.append((envelope, own))
        } else if envelope.message.kind == .commit {
          right.append((envelope, own))
        }
      }
    }
    guard !right.isEmpty else { return nil }
    let (envelope, own) = dice.one(of: right)
    // Of copies that say the same, one is enough.
    var others: [Envelope] = []
    for (other, _) in wrong
    where other.to == envelope.to && told(other) != told(envelope)
      && !others.contains(where: { told($0) == told(other) })
    {
      others.append(other)
    }
    guard others.count >= 2 else { return nil }
    let next = own.lastExecuted.next
    var draft = Draft(
      subject: Subject(replica: own.id, messages: [envelope.id] + others.map(\.id)),
      given: evidence(own, world.facts(of: next, at: own)),
      text: "Which of these, if it arrives next, makes \(own.id) execute?", right: told(envelope),
      reasons: ["with it \(own.id) has 2f + 1 = \(cluster.quorum) matching COMMITs (4.2)"])
    for other in others {
      draft.add(told(other), "with it \(own.id) still lacks something for \(next)")
    }
    return draft
  }

  private func told(_ envelope: Envelope) -> String {
    "\(speaker.short(envelope.message)) of \(envelope.from)"
  }

  /// h < n <= H (§4.2, §4.3).
  func window(_ dice: inout Dice) -> Draft? {
    guard !correct.isEmpty else { return nil }
    let own = dice.one(of: correct)
    func window(_ replica: Replica) -> String {
      "\(replica.low.number + 1) to \(replica.high.number)"
    }
    var draft = Draft(
      subject: Subject(replica: own.id),
      given:
        "The last stable checkpoint of \(own.id) is \(own.low.number), its last executed number "
        + "\(own.lastExecuted.number), and L = \(settings.logSize).",
      text: "For which numbers does it accept a PRE-PREPARE?", right: window(own),
      reasons: ["h = \(own.low.number) < n <= H = \(own.high.number) (4.2, 4.3)"])
    if let other = other(than: own.id, window) {
      draft.add(other.value, "that is true of \(other.id)")
    }
    draft.add(
      "\(own.lastExecuted.number + 1) to \(own.high.number)",
      "what is executed is accepted as well, as long as it lies above h (4.2)")
    draft.add(
      "\(own.low.number) to \(own.high.number)", "h itself is settled: n must be above it (4.2)")
    draft.add("\(own.low.number + 1) and all above", "H bounds the log (4.3)")
    return draft
  }
}
