internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Questions about single messages, and about clients (§4.1, §4.2).
extension QuizGenerator {
  /// What is wrong with a message that breaks each rule.
  private static let rejectionReasons: [Rule: String] = [
    .withinWatermarks: "its seq is outside the watermarks",
    .fromPrimary: "a backup may not send a PRE-PREPARE",
    .notFromPrimary: "the primary may not send a PREPARE",
    .onePrePrepare: "another request has that seq",
    .sameView: "it is for another view",
  ]

  /// Asks which protocol rule rejects a forged message.
  ///
  /// The answer is found by delivering the message in a copy of the simulation.
  func rejectingRuleQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    let activeReplicas = correctReplicas.filter {
      $0.isActive && $0.transfer == nil && $0.effectiveLowWatermark == $0.lowWatermark
    }
    guard activeReplicas.count > 2 else { return nil }
    let recipient = randomSource.randomElement(of: activeReplicas)
    let possibleSenders = activeReplicas.filter {
      $0.id != recipient.id && $0.view == recipient.view
    }
    guard !possibleSenders.isEmpty else { return nil }
    let sender = randomSource.randomElement(of: possibleSenders)
    let candidateMessages = invalidMessages(from: sender, to: recipient)
    let forgedContent = randomSource.randomElement(of: candidateMessages)
    var trialWorld = world
    let forgery = Forgery(from: sender.id, to: .replica(recipient.id), content: forgedContent)
    guard (try? trialWorld.perform(.forge(forgery))) != nil,
      let traceEvents = try? trialWorld.perform(.deliver(.number(trialWorld.copiesSent)))
    else { return nil }
    var rejection: (rule: Rule, message: Message)?
    for traceEvent in traceEvents {
      if case .receive(_, let message, _, .replica(recipient.id), let result) = traceEvent.kind,
        result.verdict == .refused
      {
        rejection = (result.rule, message)
      }
    }
    // Ask only about the checks of §4.2, because the question states all that they depend on.
    guard let (rule, message) = rejection, let reason = Self.rejectionReasons[rule] else {
      return nil
    }
    let acceptedPrePrepare =
      recipient.lastExecuted.next <= recipient.highWatermark
      ? world.slotSummary(of: message.sequence ?? recipient.lastExecuted.next, at: recipient)
        .prePrepare : nil
    var draft = QuizDraft(
      subject: QuizSubject(
        replica: recipient.id, sequence: message.sequence, view: message.view,
        otherReplicas: [sender.id],
        messageKind: message.kind),
      premise:
        "\(recipient.id) is in view \(recipient.view.name) with primary \(recipient.primary). Its watermarks are h = \(recipient.lowWatermark.number) and "
        + "H = \(recipient.highWatermark.number)."
        + (acceptedPrePrepare.map {
          " It has accepted \(trialWorld.formatter.name(of: $0.digest)) for \($0.sequence.label)."
        }
          ?? ""),
      text:
        "\(sender.id) sends it a \(message.kind.rawValue) for a new request, with view \(recipient.view.name) and \(message.sequence?.label ?? ""). Why is it rejected?",
      correctAnswer: reason, answerExplanations: [rule.sentence])
    // A rule that would also reject the message must not be offered as a wrong answer.
    let senderIsPrimary = sender.id == recipient.primary
    let isOutsideWatermarks =
      message.sequence.map { $0 <= recipient.lowWatermark || $0 > recipient.highWatermark } ?? false
    let isPrePrepare = message.kind == .prePrepare
    let wrongAnswerCandidates: [(rule: Rule, refusesToo: Bool, remark: String)] = [
      (.withinWatermarks, isOutsideWatermarks, "the sequence number is between the watermarks"),
      (
        .fromPrimary, isPrePrepare && !senderIsPrimary,
        isPrePrepare
          ? "\(sender.id) is the primary of view \(recipient.view.name)"
          : "only a PRE-PREPARE is checked for that"
      ),
      (
        .notFromPrimary, message.kind == .prepare && senderIsPrimary,
        message.kind == .prepare
          ? "\(sender.id) is not the primary of view \(recipient.view.name)"
          : "the message is not a PREPARE"
      ),
      (
        .onePrePrepare, isPrePrepare && acceptedPrePrepare != nil,
        isPrePrepare
          ? "\(recipient.id) has accepted no other PRE-PREPARE for this sequence number"
          : "only a PRE-PREPARE is checked for that"
      ),
      (
        .sameView, message.view != recipient.view,
        "the message is for \(recipient.id)'s current view"
      ),
    ]
    for alternative in wrongAnswerCandidates
    where alternative.rule != rule && !alternative.refusesToo {
      guard let wrongReason = Self.rejectionReasons[alternative.rule] else { continue }
      draft.addWrongAnswer(wrongReason, alternative.remark)
    }
    return draft
  }

  /// Returns messages that a Byzantine sender could forge and that the recipient is expected to
  /// reject.
  private func invalidMessages(from sender: Replica, to recipient: Replica) -> [Forgery.Content] {
    let aboveHighWatermark = SequenceNumber(recipient.highWatermark.number + 3)
    var messages: [Forgery.Content] = [
      .prepare(recipient.view, aboveHighWatermark, .bogus),
      .commit(recipient.view, aboveHighWatermark, .bogus),
    ]
    let nextSequence = recipient.lastExecuted.next
    if sender.isPrimary {
      messages += [
        .prepare(recipient.view, nextSequence, .bogus),
        .prePrepare(recipient.view, aboveHighWatermark, .bogus),
      ]
      if world.slotSummary(of: nextSequence, at: recipient).prePrepare != nil {
        messages.append(.prePrepare(recipient.view, nextSequence, .null))
      }
    } else if nextSequence <= recipient.highWatermark {
      messages.append(.prePrepare(recipient.view, nextSequence, .null))
    }
    return messages
  }

  /// Asks how many of the required f + 1 matching replies a client still lacks (§4.1).
  func missingRepliesQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    // Skip the question under the optimisations of §5.1, where f + 1 matching replies are not
    // always enough.
    guard !settings.executesTentatively, !settings.needsReplyQuorum, !settings.usesDigestReplies
    else { return nil }
    let clients = world.clients.filter { $0.outstandingRequest != nil }
    guard !clients.isEmpty else { return nil }
    let client = randomSource.randomElement(of: clients)
    guard let request = client.outstandingRequest else { return nil }
    let receivedReplies = client.replies.filter { $0.timestamp == request.timestamp }
    let results = receivedReplies.map(\.result)
    let matchingCount = results.map { result in results.count { $0 == result } }.max() ?? 0
    let missingCount = cluster.weakQuorum - matchingCount
    guard missingCount > 0 else { return nil }
    let replyList = receivedReplies.map { "\"\($0.result)\" from \($0.replica)" }.joined(
      separator: ", ")
    var draft = QuizDraft(
      subject: QuizSubject(client: client.id),
      premise:
        "With \(cluster.replicaCount) replicas and no optimisations, the client \(client.id) is waiting for a result and has "
        + (receivedReplies.isEmpty ? "no replies yet." : "these replies: \(replyList)."),
      text: "At least how many more matching replies does \(client.id) need?",
      correctAnswer: "\(missingCount)",
      answerExplanations: [
        "f + 1 = \(cluster.weakQuorum) matching replies include one from a correct replica, "
          + "which has executed the request (section 4.1)"
      ])
    draft.addWrongAnswer(
      "\(cluster.quorum - matchingCount)",
      "replicas need quorums of 2f + 1, but a client needs only f + 1 replies (section 4.1)")
    draft.addWrongAnswer(
      "\(missingCount + 1)",
      "f + 1 = \(cluster.weakQuorum) matching replies are enough (section 4.1)")
    if missingCount > 1 {
      draft.addWrongAnswer(
        "\(missingCount - 1)", "f replies could all come from faulty replicas (section 4.1)")
    }
    draft.addWrongAnswer(
      "\(cluster.replicaCount - matchingCount)",
      "a client cannot wait for all replicas, because f may never reply (section 3)")
    return draft
  }

  /// Asks what a client sends on a timeout (§4.1).
  ///
  /// The answer is checked by firing the client's timer in a copy of the simulation.
  func clientRetryQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    let clients = world.clients.filter { $0.outstandingRequest != nil && !$0.isReading }
    guard !clients.isEmpty else { return nil }
    let client = randomSource.randomElement(of: clients)
    var trialWorld = world
    guard let request = client.outstandingRequest,
      let traceEvents = try? trialWorld.perform(.fire(.client(client.id), .retry))
    else { return nil }
    var sentRequests: [(request: Request, to: Principal)] = []
    for traceEvent in traceEvents {
      switch traceEvent.kind {
      case .send(_, .request(let request), .client(client.id), let to, _),
        .drop(_, .request(let request), .client(client.id), let to, _),
        .hold(_, .request(let request), .client(client.id), let to):
        sentRequests.append((request, to))
      default: break
      }
    }
    guard sentRequests.count == cluster.replicaCount,
      sentRequests.allSatisfy({ $0.request.timestamp == request.timestamp })
    else { return nil }
    var draft = QuizDraft(
      subject: QuizSubject(client: client.id),
      premise: "The client \(client.id) is waiting for the result of a request.",
      text: "The retry timer expires. What does the client do?",
      correctAnswer: "it sends the request again, to all replicas",
      answerExplanations: [
        "a replica that has executed the request resends its reply; "
          + "otherwise a backup relays the request to the primary (section 4.1)"
      ])
    draft.addWrongAnswer(
      "it sends the same operation with a new timestamp",
      "the timestamp identifies the request, so the operation could execute twice (section 4.1)")
    draft.addWrongAnswer(
      "it sends the request again, to the primary",
      "the primary may be the faulty replica (section 4.1)")
    draft.addWrongAnswer(
      "it asks the replicas for a view change", "only replicas start view changes (section 4.4)")
    return draft
  }
}
