internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Questions about the phases, votes and watermarks of sequence numbers at one replica (§4.2).
extension QuizGenerator {
  /// Asks which phase a sequence number has reached at a replica.
  func phaseQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    guard
      let (replica, slot) = randomSlot(&randomSource, where: { _, slot in slot.prePrepare != nil })
    else {
      return nil
    }
    func latestPhase(_ candidate: Replica) -> Milestone? {
      Milestone.allCases.last { $0.isReached(slot.sequence, at: candidate) }
    }
    // Skip a tentatively executed sequence number, because both "prepared" and "executed" would be
    // valid answers.
    guard let reachedPhase = latestPhase(replica), reachedPhase != .executed,
      replica.tentativeExecution?.sequence != slot.sequence
    else { return nil }
    var draft = QuizDraft(
      subject: QuizSubject(replica: replica.id, sequence: slot.sequence),
      premise: slotDescription(replica, slot),
      text: "Which phase has \(slot.sequence.label) reached locally at \(replica.id)?",
      correctAnswer: reachedPhase.name,
      answerExplanations: formatter.reasons(
        .replicaPhase(replica.id, reachedPhase, slot.sequence), in: world))
    if let otherReplica = differingReplica(than: replica, latestPhase) {
      draft.addWrongAnswer(
        otherReplica.value.name, "that is the answer for \(otherReplica.id), not for \(replica.id)")
    }
    switch reachedPhase {
    case .prePrepared:
      draft.addWrongAnswer(
        Milestone.prepared.name,
        "prepared requires 2f = \(cluster.prepareQuorum) matching PREPAREs (section 4.2)")
      draft.addWrongAnswer(Milestone.committed.name, .preparesCountAsCommits)
    case .prepared:
      draft.addWrongAnswer(Milestone.committed.name, .preparedIsDecided)
      draft.addWrongAnswer(Milestone.prePrepared.name, .preparedNeedsExtraPrepare)
    default:
      draft.addWrongAnswer(
        Milestone.executed.name,
        "a request executes only after all lower sequence numbers have executed (section 4.2)")
      draft.addWrongAnswer(
        Milestone.prepared.name, "\(replica.id) also has enough COMMITs to commit (section 4.2)")
    }
    return draft
  }

  /// Asks how many more votes a replica needs to reach 2f PREPAREs or 2f + 1 COMMITs.
  func missingVotesQuestion(_ kind: VoteKind, _ randomSource: inout RandomSource) -> QuizDraft? {
    func tally(_ slot: SlotSummary) -> QuorumTally {
      kind == .prepare ? slot.prepareTally : slot.commitTally
    }
    func votesNeeded(_ slot: SlotSummary) -> Int { tally(slot).need - tally(slot).have }
    guard
      let (replica, slot) = randomSlot(
        &randomSource,
        where: { replica, slot in slot.sequence > replica.lastExecuted && votesNeeded(slot) > 0 })
    else { return nil }
    let (voteCount, requiredCount, missingCount) = (
      tally(slot).have, tally(slot).need, votesNeeded(slot)
    )
    let messageName = kind.messageKind.rawValue
    var draft = QuizDraft(
      subject: QuizSubject(replica: replica.id, sequence: slot.sequence),
      premise: slotDescription(replica, slot),
      text: "How many more \(messageName)s does \(replica.id) need "
        + (kind == .prepare
          ? "to be prepared?"
          : slot.prepareTally.isReached ? "to commit?" : "once it is prepared, counting its own?"),
      correctAnswer: "\(missingCount)",
      answerExplanations: [
        kind == .prepare
          ? "\(replica.id) needs 2f = \(requiredCount) matching PREPAREs and has \(voteCount) (section 4.2)"
          : "\(replica.id) needs 2f + 1 = \(requiredCount) matching COMMITs and has \(voteCount) (section 4.2)"
      ])
    if kind == .prepare {
      draft.addWrongAnswer("\(missingCount + 1)", .preparedNeedsExtraPrepare)
    } else {
      if cluster.weakQuorum > voteCount {
        draft.addWrongAnswer("\(cluster.weakQuorum - voteCount)", .weakQuorumSufficesForReplicas)
      }
      draft.addWrongAnswer(
        "\(max(missingCount - slot.prepareTally.have, 0))", .preparesCountAsCommits)
    }
    draft.addWrongAnswer(
      "\(requiredCount)",
      "\(replica.id) needs \(requiredCount) in total and already has \(voteCount)")
    if missingCount > 1 {
      draft.addWrongAnswer(
        "\(missingCount - 1)",
        "that makes \(requiredCount - 1) in total, but \(requiredCount) are needed (section 4.2)")
    }
    draft.addWrongAnswer(
      "\(cluster.replicaCount)",
      "a replica cannot wait for all votes, because f replicas may never vote (section 3)")
    return draft
  }

  /// Asks which message in flight would let a replica execute its next request.
  ///
  /// The answer is a COMMIT. To find one, the method tries delivering up to 12 messages to each
  /// non-faulty replica, using a fresh copy of the simulation each time.
  func executionTriggerQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    // The question does not apply if tentative execution is enabled, because replicas then execute
    // without waiting for COMMITs (§5.1).
    guard !settings.executesTentatively else { return nil }
    let inFlight = world.inFlight
    var (correctChoices, wrongChoices): ([(Envelope, Replica)], [(Envelope, Replica)]) = ([], [])
    for replica in correctReplicas
    where dependsOnlyOnCurrentView(
      world.slotSummary(of: replica.lastExecuted.next, at: replica), at: replica)
    {
      for envelope in inFlight.filter({ $0.to == .replica(replica.id) }).prefix(12) {
        var trialWorld = world
        guard let events = try? trialWorld.perform(.deliver(.number(envelope.id))),
          !settings.usesMACs || !events.contains(where: isAuthenticationFailure)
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
    let (envelope, replica) = randomSource.randomElement(of: correctChoices)
    // If several messages have the same description, offer only one of them as a choice.
    var distractors: [Envelope] = []
    for (other, _) in wrongChoices
    where other.to == envelope.to && choiceText(other) != choiceText(envelope)
      && !distractors.contains(where: { choiceText($0) == choiceText(other) })
    {
      distractors.append(other)
    }
    guard distractors.count >= 2 else { return nil }
    let nextSequence = replica.lastExecuted.next
    var draft = QuizDraft(
      subject: QuizSubject(replica: replica.id, messageIDs: [envelope.id] + distractors.map(\.id)),
      premise: slotDescription(replica, world.slotSummary(of: nextSequence, at: replica)),
      text: "Which message lets \(replica.id) execute if it arrives next?",
      correctAnswer: choiceText(envelope),
      answerExplanations: [
        "this message gives \(replica.id) 2f + 1 = \(cluster.quorum) matching COMMITs (section 4.2)"
      ])
    for other in distractors {
      draft.addWrongAnswer(
        choiceText(other),
        "after this message, \(replica.id) still cannot execute \(nextSequence.label)")
    }
    return draft
  }

  /// Returns whether the event rejects a message because it failed authentication.
  ///
  /// Offering such a message as a quiz answer would be unfair, because the question does not show
  /// MACs.
  private func isAuthenticationFailure(_ event: TraceEvent) -> Bool {
    guard case .receive(_, _, _, _, let result) = event.kind else { return false }
    return result.isAuthenticationFailure
  }

  private func choiceText(_ envelope: Envelope) -> String {
    "\(formatter.shortLabel(envelope.message)) from \(envelope.from)"
  }

  /// Asks which sequence numbers a replica accepts: h < n <= H (§4.2, §4.3).
  func watermarkQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    guard !correctReplicas.isEmpty else { return nil }
    let replica = randomSource.randomElement(of: correctReplicas)
    guard replica.isActive, replica.effectiveLowWatermark == replica.lowWatermark else {
      return nil
    }
    func acceptedRange(_ candidate: Replica) -> String {
      "\(candidate.lowWatermark.number + 1) to \(candidate.highWatermark.number)"
    }
    var draft = QuizDraft(
      subject: QuizSubject(replica: replica.id),
      premise:
        "\(replica.id)'s last stable checkpoint is at \(replica.lowWatermark.label), its last executed sequence number is "
        + "\(replica.lastExecuted.number), and its watermarks are \(settings.logSize) apart.",
      text: "Which sequence numbers do \(replica.id)'s watermarks allow?",
      correctAnswer: acceptedRange(replica),
      answerExplanations: [
        "the sequence number must be above the low watermark (h = \(replica.lowWatermark.number)) and at most "
          + "the high watermark (H = \(replica.highWatermark.number)); see sections 4.2 and 4.3"
      ])
    if let otherReplica = differingReplica(than: replica, acceptedRange) {
      draft.addWrongAnswer(
        otherReplica.value, "that is the answer for \(otherReplica.id), not for \(replica.id)")
    }
    draft.addWrongAnswer(
      "\(replica.lastExecuted.number + 1) to \(replica.highWatermark.number)",
      "executed sequence numbers above the low watermark are also accepted (section 4.2)")
    draft.addWrongAnswer(
      "only \(replica.lastExecuted.number + 1)",
      "several sequence numbers can be in progress at once (section 4.2)")
    draft.addWrongAnswer(
      "\(replica.lowWatermark.number + 1) and all above",
      "the high watermark limits the log (section 4.3)")
    return draft
  }
}
