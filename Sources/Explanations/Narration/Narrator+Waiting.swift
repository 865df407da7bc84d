package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Describes what the cluster is waiting for.
extension Narrator {
  /// A condition that the cluster is waiting for, with alternative descriptions of it from longest
  /// to shortest.
  package struct WaitExplanation {
    package let condition: AwaitedCondition
    let alternativeTexts: [String]
    /// The chain of reasons why the condition is not met yet.
    let reason: Reason?
  }

  /// Alternative texts for the screen's "Waiting for" line, from longest to shortest; empty if
  /// nothing is awaited.
  package var waitingLineTexts: [String] {
    guard world.supports(.inspection) else {
      return world.clients.compactMap(\.outstandingRequest).prefix(1).map {
        "a reply to \($0.client)"
      }
    }
    let textsByRequest: [[String]] = world.firstWaitingRequests(2).map(descriptionVariants)
    guard let firstRequestTexts = textsByRequest.first else { return replicaWaitDescriptions }
    return textsByRequest.dropFirst().filter { $0 != firstRequestTexts }.map {
      "\(firstRequestTexts[0]). Also for \($0[0])"
    } + firstRequestTexts
  }

  private func descriptionVariants(_ waiting: WaitingRequest) -> [String] {
    // A Byzantine replica may run a second copy of itself, its twin. Mention the twin if it has got
    // further with the request than the original.
    if let twinReplicaProgress = world.twinProgress(with: waiting.request).first {
      return [
        "a reply to \(waiting.request.client); \(formatter.sentence(twinReplicaProgress))",
        "a reply to \(waiting.request.client)",
      ]
    }
    return descriptionVariants(waitExplanation(for: waiting))
  }

  private func descriptionVariants(_ wait: WaitExplanation) -> [String] {
    let phraseSuffixes: [String] = waitExplanationSuffixes(for: wait)
    return wait.alternativeTexts.flatMap { phrase in phraseSuffixes.map { phrase + $0 } }
      + wait.alternativeTexts
  }

  /// A text that explains in full why each unanswered request is waiting, and then lists the
  /// network faults.
  ///
  /// If the protocol does not support such explanations, the text only names the first waiting
  /// client.
  package var reasonsForWaiting: String {
    guard world.supports(.inspection) else {
      return waitingLineTexts.first ?? "no client is waiting for a result"
    }
    let requestExplanations: [String] = world.waitingRequests().map { waiting in
      let twinReplicaSentences: [String] = world.twinProgress(with: waiting.request).map(
        formatter.sentence)
      return "\(waiting.request): "
        + EventFormatter.joinedAsSentences(
          twinReplicaSentences + [formatter.sentence(waiting.reason)])
    }
    let explanations: [String] =
      requestExplanations.isEmpty ? ["no client is waiting for a result"] : requestExplanations
    return EventFormatter.joinedAsSentences(
      (suggestsCommands ? explanations : explanations.withoutSuggestedCommands)
        + NetworkSummary(world).faultDescriptions)
  }

  /// Describes the replicas' unfinished work, such as a view change; used when no client is
  /// waiting.
  private var replicaWaitDescriptions: [String] {
    let replicas: [ReplicaID] = world.correctReplicas
    let replicasChangingView: [ReplicaID] = replicas.filter {
      world.viewStatus(of: $0)?.isActive == false
    }
    if let view = replicasChangingView.compactMap({ world.viewStatus(of: $0)?.view }).max() {
      let viewLabel: String = "\(formatter.terms.view) \(view.name)"
      guard world.summaries.contains(where: { $0.view == view && $0.isActive }) else {
        return ["the change to \(viewLabel)"]
      }
      return [
        "\(EventFormatter.list(replicasChangingView)) to enter \(viewLabel)",
        "more replicas to enter \(viewLabel)",
      ]
    }
    let highestExecuted: SequenceNumber = replicas.map(world.lastExecuted).max() ?? .zero
    if let id = replicas.first(where: { world.lastExecuted(of: $0) < highestExecuted }) {
      let n: SequenceNumber = world.lastExecuted(of: id).next
      let reason: Reason? = world.whyNot(.executed, n, at: id)
      let phrases: [String] =
        reason.flatMap { awaitedStateTransfer($0.fact) }?.phrases ?? [
          "\(id) to execute seq \(n.number)"
        ]
      return descriptionVariants(
        WaitExplanation(
          condition: .stageReached(.executed, n, at: id), alternativeTexts: phrases, reason: reason)
      )
    }
    for id in replicas {
      guard let nextCheckpoint = world.pbftReplica(id).flatMap(world.nextCheckpointTally),
        !nextCheckpoint.tally.isReached
      else {
        continue
      }
      return [
        "\(missingCountPhrase(.checkpoint, nextCheckpoint.tally.have, nextCheckpoint.tally.need)) for seq \(nextCheckpoint.sequence.number) "
          + "at \(id)"
      ]
    }
    return []
  }

  /// Returns the condition that an unanswered request is currently waiting for.
  package func waitExplanation(for waiting: WaitingRequest) -> WaitExplanation {
    var reason: Reason = waiting.reason
    // Reasons such as "executed tentatively" and "rolled back" do not tell the user which message
    // is missing. Report the underlying cause instead, if there is just one.
    while [.tentative, .rolledBack].contains(reason.fact.topic), reason.causes.count == 1 {
      reason = reason.causes[0]
    }
    let name: RequestName = RequestName(waiting.request)
    let replyPhrase: String = "a reply to \(name.client)"
    let (condition, phrases): ConditionWithPhrases =
      awaitedCondition(reason, for: name)
      ?? (
        .replies(name), ["\(replyPhrase): \(formatter.briefDescription(reason.fact))", replyPhrase]
      )
    return WaitExplanation(condition: condition, alternativeTexts: phrases, reason: reason)
  }

  private typealias ConditionWithPhrases = (subject: AwaitedCondition, phrases: [String])

  /// Returns what a stalled request is waiting for, such as "1 more COMMIT at R2".
  ///
  /// Returns nil if `reason` points to nothing specific.
  private func awaitedCondition(_ reason: Reason, for name: RequestName) -> ConditionWithPhrases? {
    let wordForPrimary: String = formatter.terms.primary
    switch reason.fact {
    case .votes(let kind, let n, let id, let voteCount, let requiredCount):
      let missingVotesText: String = missingCountPhrase(kind, voteCount, requiredCount)
      return (
        .votes(kind, n, world.viewStatus(of: id)?.view ?? View(0), at: id),
        ["\(missingVotesText) for seq \(n.number) at \(id)", "\(missingVotesText) at \(id)"]
      )
    case .replies(let client, let replyCount, let requiredCount):
      return (
        .replies(name), ["\(missingCountPhrase(.reply, replyCount, requiredCount)) at \(client)"]
      )
    case .viewChanges(let id, let view, _, let viewChangeCount, let requiredCount):
      return (
        .viewChanges(view, at: id, need: requiredCount),
        ["\(missingCountPhrase(.viewChange, viewChangeCount, requiredCount)) at \(id)"]
      )
    case .election(let kind, let view, let id, let voteCount, let requiredCount):
      return (
        .viewChanges(view, at: id, need: requiredCount),
        ["\(missingCountPhrase(kind, voteCount, requiredCount)) at \(id)"]
      )
    case .requestMissing(let request, let id, let view):
      return (
        .request(request, view, at: id),
        ["\(request.client)'s request at the \(wordForPrimary) \(id)", "the request at \(id)"]
      )
    case .primary(let id, _, .crashed):
      guard hasPendingEvent(reason) else {
        return reason.causes.first.flatMap { awaitedCondition($0, for: name) }
      }
      return (.timeout, ["a timeout, as the \(wordForPrimary) \(id) has crashed", "a timeout"])
    case .primary(let id, let view, .misbehaves):
      return (
        .timeoutUnderFaultyPrimary(id, view),
        ["the faulty \(wordForPrimary) \(id), or a timeout", "\(id) or a timeout"]
      )
    case .fewActive(let view, _, let requiredCount):
      return (
        .replicasInView(view, need: requiredCount),
        ["more replicas to enter \(formatter.terms.view) \(view.name)"]
      )
    case .awaitsNewView(let id, let view, let sender):
      return (.newView(view, at: id), ["\(sender)'s NEW-VIEW at \(id)"])
    case .notProposed(let id, let view, let n):
      return (.proposal(n, view, at: id), ["\(id) to propose seq \(n.number)"])
    case .notYet(let id, let phase, let n):
      return reason.causes.first.flatMap { awaitedCondition($0, for: name) }
        ?? (.stageReached(phase, n, at: id), ["seq \(n.number) to be \(phase.name) at \(id)"])
    case .tentative, .rolledBack:
      return reason.causes.first { $0.fact != .split }.flatMap { awaitedCondition($0, for: name) }
    case .fullResult(let client, _, _): return (.result(name), ["the full result at \(client)"])
    case .decisions(let id, let n, let decidedMessageCount, let requiredCount):
      return (
        .decidedMessages(n, at: id),
        [
          "\(missingCountPhrase(.decided, decidedMessageCount, requiredCount)) for seq \(n.number) at \(id)"
        ]
      )
    default: return awaitedStateTransfer(reason.fact) ?? macSpecificCondition(reason.fact)
    }
  }

  /// Describes the state transfer that a lagging replica is waiting for.
  ///
  /// Returns nil if `fact` is about something else, state transfer is disabled, or the replica has
  /// caught up.
  private func awaitedStateTransfer(_ fact: Reason.Fact) -> ConditionWithPhrases? {
    switch fact {
    case .outdated(let id, _, let n, _, _), .transfer(let id, let n, _, _):
      guard !world.rulesOff.contains(.stateTransfer), world.lastExecuted(of: id) < n else {
        return nil
      }
      return (
        .stageReached(.executed, world.lastExecuted(of: id).next, at: id),
        ["\(id) to fetch the state at seq \(n.number)", "\(id) to fetch the state"]
      )
    default: return nil
    }
  }

  /// Describes what a replica is waiting for in the cases that arise only with MAC authentication.
  private func macSpecificCondition(_ fact: Reason.Fact) -> ConditionWithPhrases? {
    switch fact {
    case .unverifiedRequest(let id, let n, _, _):
      return (
        .stageReached(.prePrepared, n, at: id),
        ["a backup to vouch for seq \(n.number), whose request \(id) cannot verify"]
      )
    case .unconfirmed(let id, let view, let author, let ackCount, let requiredCount):
      return (
        .acknowledgements(view, of: author, at: id),
        [
          "\(missingCountPhrase(.viewChangeAck, ackCount, requiredCount)) for \(author)'s VIEW-CHANGE at \(id)"
        ]
      )
    case .newViewWaits(let id, let view, let obstacle):
      let newViewCondition: AwaitedCondition = .newView(view, at: id)
      return switch obstacle {
      case .acknowledgements:
        (.acknowledgements(view, of: nil, at: id), ["VIEW-CHANGE-ACKs at \(id)"])
      case .checkpoint:
        (
          newViewCondition,
          ["a VIEW-CHANGE that lets \(id) choose a checkpoint", "a VIEW-CHANGE at \(id)"]
        )
      case .undecided(let undecidedSlot, _, _):
        (
          newViewCondition,
          [
            "a VIEW-CHANGE that lets \(id) decide \(undecidedSlot.sequence.label)",
            "a VIEW-CHANGE at \(id)",
          ]
        )
      case .missingBody(_, let digest):
        (newViewCondition, ["\(id) to fetch \(formatter.name(of: digest))"])
      }
    default: return nil
    }
  }

  private func missingCountPhrase(_ kind: Message.Kind, _ have: Int, _ need: Int) -> String {
    let count: Int = max(need - have, 1)
    return "\(count) \(have > 0 ? "more " : "")\(count == 1 ? kind.rawValue : kind.pluralName)"
  }

  /// Whether a chain of reasons contains a message in flight or a running timer.
  private func hasPendingEvent(_ reason: Reason) -> Bool {
    reason.fact.dueTime != nil || reason.causes.contains(where: hasPendingEvent)
  }
}
