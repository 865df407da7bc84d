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
    guard
      let (replica, slot) = randomSlot(&randomSource, where: { _, slot in slot.prePrepare != nil })
    else {
      return nil
    }
    func milestone(_ candidate: Replica) -> Milestone? {
      Milestone.allCases.last { $0.isReached(slot.sequence, at: candidate) }
    }
    // After a tentative execution, both "prepared" and "executed" would be fair answers.
    guard let reachedPhase = milestone(replica), reachedPhase != .executed,
      replica.tentative?.sequence != slot.sequence
    else { return nil }
    var draft = QuestionDraft(
      subject: QuizSubject(replica: replica.id, sequence: slot.sequence),
      premise: slotDescription(replica, slot),
      text: "Which phase has \(slot.sequence.label) reached at \(replica.id)?",
      correctAnswer: reachedPhase.name,
      reasons: formatter.reasons(.milestone(replica.id, reachedPhase, slot.sequence), in: world))
    if let other = differingReplica(than: replica, milestone) {
      draft.add(other.value.name, "that is the answer for \(other.id), not for \(replica.id)")
    }
    switch reachedPhase {
    case .prePrepared:
      draft.add(
        Milestone.prepared.name,
        "prepared requires 2f = \(cluster.prepares) matching PREPAREs (section 4.2)")
      draft.add(Milestone.committed.name, .phasesAddUp)
    case .prepared:
      draft.add(Milestone.committed.name, .preparedIsDecided)
      draft.add(Milestone.prePrepared.name, .onePrepareMore)
    default:
      draft.add(
        Milestone.executed.name,
        "a request executes only after all lower sequence numbers have executed (section 4.2)")
      draft.add(
        Milestone.prepared.name, "\(replica.id) also has enough COMMITs to commit (section 4.2)")
    }
    return draft
  }

  /// Asks how many more votes a replica needs to reach 2f PREPAREs or 2f + 1 COMMITs.
  func missingVotes(_ kind: VoteKind, _ randomSource: inout RandomSource) -> QuestionDraft? {
    func tally(_ slot: SlotSummary) -> QuorumTally {
      kind == .prepare ? slot.prepares : slot.commits
    }
    func votesNeeded(_ slot: SlotSummary) -> Int { tally(slot).need - tally(slot).have }
    /// Whether the replica is still collecting votes for the slot: it is in the current view and
    /// not yet executed (§4.2).
    func isOpen(_ replica: Replica, _ slot: SlotSummary) -> Bool {
      replica.isActive && slot.prePrepare?.view == replica.view
        && slot.sequence > replica.lastExecuted
    }
    guard
      let (replica, slot) = randomSlot(
        &randomSource, where: { replica, slot in isOpen(replica, slot) && votesNeeded(slot) > 0 })
    else { return nil }
    let (have, need, missingCount) = (tally(slot).have, tally(slot).need, votesNeeded(slot))
    let messageName = kind.message.rawValue
    var draft = QuestionDraft(
      subject: QuizSubject(replica: replica.id, sequence: slot.sequence),
      premise: slotDescription(replica, slot),
      text: "How many more \(messageName)s does \(replica.id) need?",
      correctAnswer: "\(missingCount)",
      reasons: [
        kind == .prepare
          ? "\(replica.id) needs 2f = \(need) matching PREPAREs and has \(have) (section 4.2)"
          : "\(replica.id) needs 2f + 1 = \(need) matching COMMITs and has \(have) (section 4.2)"
      ])
    if kind == .prepare {
      draft.add("\(missingCount + 1)", .onePrepareMore)
    } else {
      if cluster.weakQuorum > have {
        draft.add("\(cluster.weakQuorum - have)", .clientsQuorumInside)
      }
      draft.add("\(max(missingCount - slot.prepares.have, 0))", .phasesAddUp)
    }
    draft.add(
      "\(need)", "\(replica.id) needs \(need) in total and already has \(have)")
    if missingCount > 1 {
      draft.add(
        "\(missingCount - 1)",
        "that makes \(need - 1) in total, but \(need) are needed (section 4.2)")
    }
    draft.add(
      "\(cluster.replicaCount)",
      "a replica cannot wait for all votes, because f replicas may never vote (section 3)")
    return draft
  }

  /// Asks which message in flight would let a replica execute its next request.
  ///
  /// The answer is found by delivering each message in a copy of the simulation.
  func executionTrigger(_ randomSource: inout RandomSource) -> QuestionDraft? {
    // With tentative execution a PREPARE, not a COMMIT, triggers the execution (§5.1).
    guard !settings.executesTentatively else { return nil }
    let inFlight = world.inFlight
    var (correctChoices, wrongChoices): ([(Envelope, Replica)], [(Envelope, Replica)]) = ([], [])
    for replica in correctReplicas {
      for envelope in inFlight.filter({ $0.to == .replica(replica.id) }).prefix(12) {
        var trialWorld = world
        guard let events = try? trialWorld.perform(.deliver(.number(envelope.id))),
          !settings.usesMACs || !events.contains(where: isRejectionOfMAC)
        else { continue }
        let didExecute = trialWorld.lastExecuted(of: replica.id) > replica.lastExecuted
        if !didExecute {
          wrongChoices.append((envelope, replica))
        } else if envelope.message.kind == .commit {
          correctChoices.append((envelope, replica))
        }
      }
    }
    guard !correctChoices.isEmpty else { return nil }
    let (envelope, replica) = randomSource.element(of: correctChoices)
    // If several messages have the same description, offer only one of them as a choice.
    var others: [Envelope] = []
    for (other, _) in wrongChoices
    where other.to == envelope.to && choiceText(other) != choiceText(envelope)
      && !others.contains(where: { choiceText($0) == choiceText(other) })
    {
      others.append(other)
    }
    guard others.count >= 2 else { return nil }
    let next = replica.lastExecuted.next
    var draft = QuestionDraft(
      subject: QuizSubject(replica: replica.id, messages: [envelope.id] + others.map(\.id)),
      premise: slotDescription(replica, world.slotSummary(of: next, at: replica)),
      text: "Which message lets \(replica.id) execute if it arrives next?",
      correctAnswer: choiceText(envelope),
      reasons: [
        "this message gives \(replica.id) 2f + 1 = \(cluster.quorum) matching COMMITs (section 4.2)"
      ])
    for other in others {
      draft.add(
        choiceText(other), "after this message, \(replica.id) still cannot execute \(next.label)")
    }
    return draft
  }

  /// Returns whether the event rejects a message because of its MAC.
  ///
  /// Such a message would be an unfair choice, because the question does not show MACs.
  private func isRejectionOfMAC(_ event: TraceEvent) -> Bool {
    guard case .receive(_, _, _, _, let result) = event.kind else { return false }
    return result.rejectsMAC
  }

  private func choiceText(_ envelope: Envelope) -> String {
    "\(formatter.short(envelope.message)) from \(envelope.from)"
  }

  /// Asks which sequence numbers a replica accepts: h < n <= H (§4.2, §4.3).
  func window(_ randomSource: inout RandomSource) -> QuestionDraft? {
    guard !correctReplicas.isEmpty else { return nil }
    let replica = randomSource.element(of: correctReplicas)
    guard replica.startOfView == replica.low else { return nil }
    func acceptedRange(_ candidate: Replica) -> String {
      "\(candidate.low.number + 1) to \(candidate.high.number)"
    }
    var draft = QuestionDraft(
      subject: QuizSubject(replica: replica.id),
      premise:
        "\(replica.id)'s last stable checkpoint is at \(replica.low.label), its last executed sequence number is "
        + "\(replica.lastExecuted.number), and the log size (L) is \(settings.logSize).",
      text: "For which sequence numbers does \(replica.id) accept a PRE-PREPARE?",
      correctAnswer: acceptedRange(replica),
      reasons: [
        "the sequence number must be above the low watermark (h = \(replica.low.number)) and at most "
          + "the high watermark (H = \(replica.high.number)); see sections 4.2 and 4.3"
      ])
    if let other = differingReplica(than: replica, acceptedRange) {
      draft.add(other.value, "that is the answer for \(other.id), not for \(replica.id)")
    }
    draft.add(
      "\(replica.lastExecuted.number + 1) to \(replica.high.number)",
      "executed sequence numbers above the low watermark are also accepted (section 4.2)")
    draft.add(
      "\(replica.low.number) to \(replica.high.number)",
      "the sequence number must be strictly above the low watermark (section 4.2)")
    draft.add(
      "\(replica.low.number + 1) and all above", "the high watermark limits the log (section 4.3)")
    return draft
  }
}
