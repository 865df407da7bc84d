internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// Questions about one sequence number at one replica (§4.2).
extension QuestionGenerator {
  /// Asks which phase a sequence number has reached at a replica.
  func phase(_ randomSource: inout RandomSource) -> QuestionDraft? {
    guard let (own, facts) = place(&randomSource, where: { _, facts in facts.prePrepare != nil })
    else {
      return nil
    }
    func milestone(_ replica: Replica) -> Milestone? {
      Milestone.allCases.last { $0.isReached(facts.sequence, at: replica) }
    }
    // After a tentative execution, both "prepared" and "executed" would be fair answers.
    guard let right = milestone(own), right != .executed, own.tentative?.sequence != facts.sequence
    else { return nil }
    var draft = QuestionDraft(
      subject: QuizSubject(replica: own.id, sequence: facts.sequence), given: evidence(own, facts),
      text: "Which phase has \(facts.sequence.label) reached at \(own.id)?", right: right.word,
      reasons: formatter.reasons(.cell(own.id, right, facts.sequence), in: world))
    if let other = other(than: own, milestone) {
      draft.add(other.value.word, "that is the answer for \(other.id), not for \(own.id)")
    }
    switch right {
    case .prePrepared:
      draft.add(
        Milestone.prepared.word,
        "prepared requires 2f = \(cluster.prepares) matching PREPAREs (section 4.2)")
      draft.add(Milestone.committed.word, .phasesAddUp)
    case .prepared:
      draft.add(Milestone.committed.word, .preparedIsDecided)
      draft.add(Milestone.prePrepared.word, .onePrepareMore)
    default:
      draft.add(
        Milestone.executed.word,
        "a request executes only after all lower sequence numbers have executed (section 4.2)")
      draft.add(
        Milestone.prepared.word, "\(own.id) also has enough COMMITs to commit (section 4.2)")
    }
    return draft
  }

  /// Asks how many more votes a replica needs to reach 2f PREPAREs or 2f + 1 COMMITs.
  func missing(_ kind: VoteKind, _ randomSource: inout RandomSource) -> QuestionDraft? {
    func tally(_ facts: SlotSummary) -> QuorumTally {
      kind == .prepare ? facts.prepares : facts.commits
    }
    func missing(_ facts: SlotSummary) -> Int { tally(facts).need - tally(facts).have }
    /// Whether the replica is still collecting votes for the slot: it is in the current view and
    /// not yet executed (§4.2).
    func isOpen(_ own: Replica, _ facts: SlotSummary) -> Bool {
      own.isActive && facts.prePrepare?.view == own.view && facts.sequence > own.lastExecuted
    }
    guard
      let (own, facts) = place(
        &randomSource, where: { own, facts in isOpen(own, facts) && missing(facts) > 0 })
    else { return nil }
    let (have, need, left) = (tally(facts).have, tally(facts).need, missing(facts))
    let word = kind.message.rawValue
    var draft = QuestionDraft(
      subject: QuizSubject(replica: own.id, sequence: facts.sequence), given: evidence(own, facts),
      text: "How many more \(word)s does \(own.id) need?", right: "\(left)",
      reasons: [
        kind == .prepare
          ? "\(own.id) needs 2f = \(need) matching PREPAREs and has \(have) (section 4.2)"
          : "\(own.id) needs 2f + 1 = \(need) matching COMMITs and has \(have) (section 4.2)"
      ])
    if kind == .prepare {
      draft.add("\(left + 1)", .onePrepareMore)
    } else {
      if cluster.weak > have { draft.add("\(cluster.weak - have)", .clientsQuorumInside) }
      draft.add("\(max(left - facts.prepares.have, 0))", .phasesAddUp)
    }
    draft.add(
      "\(need)", "\(own.id) needs \(need) in total and already has \(have)")
    if left > 1 {
      draft.add(
        "\(left - 1)", "that makes \(need - 1) in total, but \(need) are needed (section 4.2)")
    }
    draft.add(
      "\(cluster.replicaCount)",
      "a replica cannot wait for all votes, because f replicas may never vote (section 3)")
    return draft
  }

  /// Asks which in-flight message lets a replica execute, found by delivering each in a copy of the
  /// simulation.
  func executes(_ randomSource: inout RandomSource) -> QuestionDraft? {
    // With tentative execution a PREPARE, not a COMMIT, triggers the execution (§5.1).
    guard !settings.executesTentatively else { return nil }
    let inFlight = world.inFlight
    var (right, wrong): ([(Envelope, Replica)], [(Envelope, Replica)]) = ([], [])
    for own in correct {
      for envelope in inFlight.filter({ $0.to == .replica(own.id) }).prefix(12) {
        var after = world
        guard let events = try? after.perform(.deliver(.number(envelope.id))),
          !settings.usesMACs || !events.contains(where: isRejectionOfMAC)
        else { continue }
        let isDone = after.lastExecuted(of: own.id) > own.lastExecuted
        if !isDone {
          wrong.append((envelope, own))
        } else if envelope.message.kind == .commit {
          right.append((envelope, own))
        }
      }
    }
    guard !right.isEmpty else { return nil }
    let (envelope, own) = randomSource.one(of: right)
    // Keep only one of several messages that would appear as the same choice.
    var others: [Envelope] = []
    for (other, _) in wrong
    where other.to == envelope.to && told(other) != told(envelope)
      && !others.contains(where: { told($0) == told(other) })
    {
      others.append(other)
    }
    guard others.count >= 2 else { return nil }
    let next = own.lastExecuted.next
    var draft = QuestionDraft(
      subject: QuizSubject(replica: own.id, messages: [envelope.id] + others.map(\.id)),
      given: evidence(own, world.slotSummary(of: next, at: own)),
      text: "Which message lets \(own.id) execute if it arrives next?", right: told(envelope),
      reasons: [
        "this message gives \(own.id) 2f + 1 = \(cluster.quorum) matching COMMITs (section 4.2)"
      ])
    for other in others {
      draft.add(told(other), "after this message, \(own.id) still cannot execute \(next.label)")
    }
    return draft
  }

  /// Whether the event rejects a message because of its MAC, which the question does not show.
  private func isRejectionOfMAC(_ event: TraceEvent) -> Bool {
    guard case .receive(_, _, _, _, let result) = event.kind else { return false }
    return result.rejectsMAC
  }

  private func told(_ envelope: Envelope) -> String {
    "\(formatter.short(envelope.message)) from \(envelope.from)"
  }

  /// Asks which sequence numbers a replica accepts: h < n <= H (§4.2, §4.3).
  func window(_ randomSource: inout RandomSource) -> QuestionDraft? {
    guard !correct.isEmpty else { return nil }
    let own = randomSource.one(of: correct)
    guard own.startOfView == own.low else { return nil }
    func window(_ replica: Replica) -> String {
      "\(replica.low.number + 1) to \(replica.high.number)"
    }
    var draft = QuestionDraft(
      subject: QuizSubject(replica: own.id),
      given:
        "\(own.id)'s last stable checkpoint is at \(own.low.label), its last executed sequence number is "
        + "\(own.lastExecuted.number), and the log size (L) is \(settings.logSize).",
      text: "For which sequence numbers does \(own.id) accept a PRE-PREPARE?", right: window(own),
      reasons: [
        "the sequence number must be above the low watermark (h = \(own.low.number)) and at most "
          + "the high watermark (H = \(own.high.number)); see sections 4.2 and 4.3"
      ])
    if let other = other(than: own, window) {
      draft.add(other.value, "that is the answer for \(other.id), not for \(own.id)")
    }
    draft.add(
      "\(own.lastExecuted.number + 1) to \(own.high.number)",
      "executed sequence numbers above the low watermark are also accepted (section 4.2)")
    draft.add(
      "\(own.low.number) to \(own.high.number)",
      "the sequence number must be strictly above the low watermark (section 4.2)")
    draft.add(
      "\(own.low.number + 1) and all above", "the high watermark limits the log (section 4.3)")
    return draft
  }
}
