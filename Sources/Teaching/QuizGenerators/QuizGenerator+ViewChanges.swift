internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Questions about checkpoints and view changes (§4.3, §4.4).
extension QuizGenerator {
  /// Asks how many more CHECKPOINTs a replica needs for the 2f + 1 that make a checkpoint stable
  /// (§4.3).
  func checkpointQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    let candidates = correctReplicas.compactMap { replica in
      world.nextCheckpointTally(at: replica).flatMap { tally in
        tally.hasOwnCheckpoint && tally.conflictingCount == 0 && !tally.tally.isReached
          ? (replica, tally) : nil
      }
    }
    guard !candidates.isEmpty else { return nil }
    let (replica, checkpoint) = randomSource.randomElement(of: candidates)
    let (checkpointCount, requiredCount) = (checkpoint.tally.have, checkpoint.tally.need)
    var draft = QuizDraft(
      subject: QuizSubject(replica: replica.id, sequence: checkpoint.sequence),
      premise:
        "There are \(cluster.replicaCount) replicas. \(replica.id) has executed up to \(replica.lastExecuted.label) and has "
        + "\(pluralised(checkpointCount, "matching CHECKPOINT")) for \(checkpoint.sequence.label), including its own.",
      text: "How many more does \(replica.id) need before it can discard its log up to that point?",
      correctAnswer: "\(requiredCount - checkpointCount)",
      answerExplanations: [
        "a stable checkpoint needs 2f + 1 = \(requiredCount) matching CHECKPOINTs, "
          + "so that at least f + 1 correct replicas have the state (section 4.3)"
      ])
    draft.addWrongAnswer(
      cluster.weakQuorum > checkpointCount ? "\(cluster.weakQuorum - checkpointCount)" : "0",
      .weakQuorumMakesCheckpointStable)
    draft.addWrongAnswer(
      "\(requiredCount - checkpointCount + 1)",
      "\(replica.id)'s own CHECKPOINT also counts (section 4.3)")
    draft.addWrongAnswer(
      "\(cluster.replicaCount - checkpointCount)",
      "a replica cannot wait for all CHECKPOINTs, because f may never arrive (section 3)")
    return draft
  }

  /// Fires a replica's view-change timer and returns the VIEW-CHANGE that it sends, if any.
  private func viewChangeOnTimeout(of id: ReplicaID, in world: inout World) -> ViewChange? {
    guard let traceEvents = try? world.perform(.fire(.replica(id), .viewChange)) else { return nil }
    for traceEvent in traceEvents {
      switch traceEvent.kind {
      case .send(_, .viewChange(let change), .replica(id), _, _),
        .drop(_, .viewChange(let change), .replica(id), _, _),
        .hold(_, .viewChange(let change), .replica(id), _):
        return change
      default: break
      }
    }
    return nil
  }

  private func choiceText(_ sequences: [SequenceNumber]) -> String {
    sequences.isEmpty ? "nothing" : sequences.map(\.label).joined(separator: ", ")
  }

  /// Asks which sequence numbers a replica would report as prepared (the set P) in its VIEW-CHANGE.
  ///
  /// The answer is found by firing the replica's timer in a copy of the simulation.
  func preparedSetQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    // The question is about certificates, but with MACs a VIEW-CHANGE only states what was
    // prepared, without proof.
    guard !settings.usesMACs else { return nil }
    let candidates = correctReplicas.filter { replica in
      replica.isActive && world.slotsInUse(at: replica).contains { $0.prePrepare != nil }
    }
    guard !candidates.isEmpty else { return nil }
    let replica = randomSource.randomElement(of: candidates)
    var worldCopy = world
    guard let viewChange = viewChangeOnTimeout(of: replica.id, in: &worldCopy) else { return nil }
    let slots = world.slotsInUse(at: replica).filter { $0.sequence > replica.lowWatermark }
    guard slots.count <= 10 else { return nil }
    let preparedSequences = viewChange.prepared.map(\.sequence)
    let slotDescriptions = slots.map { slot in
      let latestPhase = Milestone.allCases.last { $0.isReached(slot.sequence, at: replica) }
      let certificateNote =
        slot.certificate.map {
          $0.view == replica.view ? "" : " (certificate from view \($0.view.name))"
        } ?? ""
      return "\(slot.sequence.label) is \(latestPhase?.name ?? "not proposed")\(certificateNote)"
    }
    var draft = QuizDraft(
      subject: QuizSubject(replica: replica.id),
      premise:
        "\(replica.id)'s low watermark is \(replica.lowWatermark.number). In its log, \(slotDescriptions.joined(separator: ", ")).",
      text:
        "\(replica.id) now sends VIEW-CHANGE. What does P, its set of prepared certificates, cover?",
      correctAnswer: choiceText(preparedSequences),
      answerExplanations: [
        "P has a certificate for every sequence number above the low watermark "
          + "that \(replica.id) has prepared (section 4.4)"
      ])
    let prePreparedSequences = slots.filter { $0.prePrepare != nil }.map(\.sequence)
    draft.addWrongAnswer(
      choiceText(prePreparedSequences),
      "a PRE-PREPARE alone is not a certificate; it may have reached no other replica (section 4.4)"
    )
    let committedSlots = slots.filter { Milestone.committed.isReached($0.sequence, at: replica) }
    draft.addWrongAnswer(choiceText(committedSlots.map(\.sequence)), .uncommittedIsDropped)
    draft.addWrongAnswer(
      choiceText(preparedSequences.filter { $0 > replica.lastExecuted }),
      "P includes executed requests above the low watermark, "
        + "because other replicas may lack them (section 4.4)")
    if !preparedSequences.isEmpty { draft.addWrongAnswer(choiceText([]), .uncommittedIsDropped) }
    return draft
  }

  /// Asks which PRE-PREPAREs (the set O) a NEW-VIEW contains.
  ///
  /// The answer is found by making a quorum of replicas time out in a copy of the simulation.
  func newViewPrePreparesQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    // Skip this question with MACs. The NEW-VIEW is then computed differently, because one
    // replica's unproven claim to have prepared is not enough.
    guard !settings.usesMACs else { return nil }
    var candidates = correctReplicas.filter(\.isActive).map(\.id)
    while candidates.count > cluster.quorum {
      candidates.remove(at: randomSource.integerBelow(candidates.count))
    }
    guard candidates.count == cluster.quorum, cluster.replicaCount == 4 else { return nil }
    var worldCopy = world
    let viewChanges = candidates.compactMap { viewChangeOnTimeout(of: $0, in: &worldCopy) }
    guard viewChanges.count == cluster.quorum, Set(viewChanges.map(\.view)).count == 1 else {
      return nil
    }
    let newViewSelection = Selection(from: viewChanges, rulesOff: [])
    guard !newViewSelection.rows.isEmpty, newViewSelection.rows.count <= 4 else { return nil }
    let digestFormatter = worldCopy.formatter
    func proposalsText(_ rows: [(SequenceNumber, Digest)]) -> String {
      AnswerValue.proposals(rows.map { AnswerValue.Proposal($0.0, digestFormatter.name(of: $0.1)) })
        .text
    }
    // Show each certificate's view if two certificates conflict, because the answer then depends on
    // which view is higher.
    let certificates = viewChanges.flatMap(\.prepared)
    let hasConflictingCertificates = certificates.contains { certificate in
      certificates.contains {
        $0.sequence == certificate.sequence && $0.digest != certificate.digest
      }
    }
    let viewChangeDescriptions = viewChanges.map { change in
      let proofs = change.prepared.map {
        "\($0.sequence.number):\(digestFormatter.name(of: $0.digest))\(hasConflictingCertificates ? " (view \($0.view.name))" : "")"
      }
      return
        "\(change.replica) has stable checkpoint \(change.stableProof.sequence.number) and P = "
        + (proofs.isEmpty ? "empty" : proofs.joined(separator: " "))
    }
    let rows = newViewSelection.rows.map { ($0.sequence, $0.digest) }
    var draft = QuizDraft(
      subject: QuizSubject(otherReplicas: candidates),
      premise:
        "Three of four replicas send VIEW-CHANGE (P lists prepared seq:request pairs). \(viewChangeDescriptions.joined(separator: ". ")).",
      text: "What is O, the set of PRE-PREPAREs in the NEW-VIEW?",
      correctAnswer: proposalsText(rows),
      answerExplanations: [
        "O starts after the latest stable checkpoint (min-s = \(newViewSelection.minS.number)) and ends at "
          + "the highest prepared sequence number (max-s = \(newViewSelection.maxS.number)). "
          + "One certificate is enough, and gaps get null requests (section 4.4)"
      ])
    let rowsWithMoreThanFCertificates = newViewSelection.rows.filter { row in
      if case .proof(_, let certificateSenders) = row.reason {
        certificateSenders.count > cluster.faultsTolerated
      } else {
        false
      }
    }
    draft.addWrongAnswer(
      proposalsText(rowsWithMoreThanFCertificates.map { ($0.sequence, $0.digest) }),
      .uncommittedIsDropped)
    draft.addWrongAnswer(
      proposalsText(rows.filter { $0.1 != Batch.null.digest }),
      "a gap would block execution forever, so it gets a null request (section 4.4)")
    let lowestCheckpoint = viewChanges.map(\.stableProof.sequence).min() ?? newViewSelection.minS
    var allPreparedEntries: [(SequenceNumber, Digest)] = []
    for proof in certificates.filter({ $0.sequence > lowestCheckpoint }).sorted(by: {
      $0.sequence < $1.sequence
    })
    where !allPreparedEntries.contains(where: { $0.0 == proof.sequence }) {
      allPreparedEntries.append((proof.sequence, proof.digest))
    }
    draft.addWrongAnswer(
      proposalsText(allPreparedEntries),
      "O starts after the latest stable checkpoint in the VIEW-CHANGEs (section 4.4)")
    if let last = rows.last, last.1 != Batch.null.digest {
      draft.addWrongAnswer(
        proposalsText(rows.dropLast() + [(last.0, Batch.null.digest)]), .uncommittedIsDropped)
    }
    draft.addWrongAnswer(
      proposalsText(rows + [(newViewSelection.maxS.next, Batch.null.digest)]),
      "O ends at max-s = \(newViewSelection.maxS.number), the highest prepared sequence number (section 4.4)"
    )
    draft.addWrongAnswer("empty", .uncommittedIsDropped)
    return draft
  }

  /// Asks which replica sends the NEW-VIEW (§4.4).
  func newViewSenderQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    let currentView = correctReplicas.map(\.view).max() ?? View(0)
    let view = View(currentView.number + 1 + randomSource.integerBelow(cluster.replicaCount))
    let newPrimary = settings.primary(of: view)
    let backups = correctReplicas.filter { $0.id != newPrimary }
    guard !backups.isEmpty else { return nil }
    let replica = randomSource.randomElement(of: backups)
    var draft = QuizDraft(
      subject: QuizSubject(replica: replica.id, view: view),
      premise: "There are \(cluster.replicaCount) replicas.",
      text:
        "\(replica.id) has sent VIEW-CHANGE for view \(view.name). Where must the NEW-VIEW come from?",
      correctAnswer: "from \(newPrimary) alone",
      answerExplanations: [
        "the primary of view v, replica v mod n, sends the NEW-VIEW, "
          + "and \(replica.id) checks its contents (section 4.4)"
      ])
    draft.addWrongAnswer("from 2f + 1 replicas", .newViewIsVotedOn)
    draft.addWrongAnswer("from f + 1 replicas", .newViewIsVotedOn)
    let previousPrimary = settings.primary(of: View(view.number - 1))
    draft.addWrongAnswer(
      "from \(previousPrimary) alone", "\(previousPrimary) is the primary of the previous view")
    return draft
  }

  /// Asks whether a replica joins a view change (§4.5.2).
  ///
  /// The answer is found by delivering VIEW-CHANGEs in a copy of the simulation.
  func joinViewChangeQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    let activeReplicas = correctReplicas.filter {
      $0.isActive && $0.transfer == nil && $0.viewChanges.isEmpty
    }
    guard let view = activeReplicas.first?.view, activeReplicas.allSatisfy({ $0.view == view }),
      activeReplicas.count > cluster.weakQuorum, world.pbftReplicas.allSatisfy({ $0.view <= view })
    else { return nil }
    var remainingReplicas = activeReplicas.map(\.id)
    let recipient = remainingReplicas.remove(at: randomSource.integerBelow(remainingReplicas.count))
    // Do not ask about the next view's primary, because it might also send the NEW-VIEW.
    guard settings.primary(of: View(view.number + 1)) != recipient else { return nil }
    let senderCount = randomSource.integer(in: 1...min(cluster.weakQuorum, remainingReplicas.count))
    var worldCopy = world
    var senders: [ReplicaID] = []
    for _ in 0..<senderCount {
      let sender = remainingReplicas.remove(at: randomSource.integerBelow(remainingReplicas.count))
      let previousMessageCount = worldCopy.copiesSent
      guard viewChangeOnTimeout(of: sender, in: &worldCopy) != nil else { return nil }
      let envelope = worldCopy.inFlight.first {
        $0.id > previousMessageCount && $0.to == .replica(recipient)
          && $0.message.kind == .viewChange
      }
      guard let envelope, (try? worldCopy.perform(.deliver(.number(envelope.id)))) != nil else {
        return nil
      }
      // Drop the question if the recipient rejected the VIEW-CHANGE, as it does when the MAC uses
      // an outdated key.
      guard
        !settings.usesMACs
          || worldCopy.pbftReplica(recipient)?.viewChanges.contains(where: { $0.replica == sender })
            == true
      else { return nil }
      senders.append(sender)
    }
    let hasJoined = worldCopy.summary(of: recipient).view > view
    let nextViewNumber = view.number + 1
    let choiceTexts = [
      "it stays in view \(view.name)", "it also sends VIEW-CHANGE for view \(nextViewNumber)",
    ]
    var draft = QuizDraft(
      subject: QuizSubject(
        replica: recipient, view: View(nextViewNumber), otherReplicas: senders.sorted()),
      premise:
        "All \(cluster.replicaCount) replicas are in view \(view.name), and no timer has expired at \(recipient).",
      text:
        "\(recipient) receives VIEW-CHANGE for view \(nextViewNumber) from \(replicaListText(senders)). What does \(recipient) do?",
      correctAnswer: choiceTexts[hasJoined ? 1 : 0],
      answerExplanations: [
        hasJoined
          ? "f + 1 = \(cluster.weakQuorum) senders include a correct replica, so \(recipient) joins the view change (section 4.5.2)"
          : "up to f = \(cluster.faultsTolerated) may be faulty, so \(recipient) waits for f + 1 VIEW-CHANGEs (section 4.5.2)"
      ])
    if hasJoined {
      draft.addWrongAnswer(
        choiceTexts[0],
        "f + 1 = \(cluster.weakQuorum) VIEW-CHANGEs show that a correct replica's timer expired (section 4.5.2)"
      )
    } else {
      draft.addWrongAnswer(choiceTexts[1], .oneViewChangeIsEnough)
    }
    draft.addWrongAnswer(
      "it enters view \(nextViewNumber)",
      "a backup enters a view only when it accepts the NEW-VIEW (section 4.4)")
    return draft
  }
}
