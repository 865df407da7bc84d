internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The Why window's explanation of a replica's progress, with suggested commands that may unblock
/// the replica.
struct ProgressExplanation: Hashable {
  var lines: [String]
  var suggestedCommands: [Command] = []
  /// Whether the first suggested command is enough by itself to unblock progress.
  var isFirstSuggestionSufficient = true
  /// A heading that replaces the window's default heading, if any.
  var heading: String?
}

/// Computes the explanations shown in the Why window.
extension WhyWindowDrawing {
  /// Explains why a sequence number has or has not reached a phase at the selected replica.
  ///
  /// This can be slow, because it tests suggested commands on copies of the simulation.
  func explainProgress(_ cell: PhaseGridCell) -> ProgressExplanation {
    if let explanation = explainCheckpointed(cell.sequence) { return explanation }
    if world.hasReached(cell.milestone, cell.sequence, at: scene.replica) {
      return explainReachedPhase(cell)
    }
    guard let reason = world.whyNot(cell.milestone, cell.sequence, at: scene.replica) else {
      return ProgressExplanation(lines: ["no explanation is available"])
    }
    if let clientExplanation = explainWaitingClients(insteadOf: reason, cell) {
      return clientExplanation
    }
    let remedies = world.remedies(for: reason, cell.milestone, cell.sequence, at: scene.replica)
    return ProgressExplanation(
      lines: formatter.lines(reason, remedies),
      suggestedCommands: Self.removingExtraRunCommands(remedies.commands),
      isFirstSuggestionSufficient: remedies.firstCommandEndsStall)
  }

  /// Explains a sequence number that has left the selected replica's log; nil for any other.
  private func explainCheckpointed(_ n: SequenceNumber) -> ProgressExplanation? {
    let id: ReplicaID = scene.replica
    let progress: SequenceProgress = world.progress(of: n, at: id)
    guard progress.detail == .discarded, let low = world.summary(of: id).watermarks?.lowerBound
    else { return nil }
    return ProgressExplanation(
      lines: [
        progress.digest.map { "\(id) executed \(scene.requestLabel($0)) at \(n.label)." }
          ?? "\(id) did not execute \(n.label), but fetched a state that includes it.",
        "Checkpoint \(low.number) is stable, so \(id) keeps no messages up to \(low.label) (section 4.3).",
      ], heading: "Why \(n.label) is not in the log of \(id)")
  }

  /// Explains why clients are still waiting although the selected replica is up to date.
  ///
  /// This can happen with the optimisations of §5: for example, a read-only request may lack
  /// replies. The result is nil unless the user is asking why the next sequence number has not been
  /// pre-prepared.
  private func explainWaitingClients(insteadOf reason: Reason, _ cell: PhaseGridCell)
    -> ProgressExplanation?
  {
    guard world.settings.hasOptimisations, cell.milestone == .prePrepared,
      !world.isCrashed(scene.replica), cell.sequence == world.lastExecuted(of: scene.replica).next,
      world.summaries.allSatisfy({ $0.lastLoggedSequence < cell.sequence })
    else { return nil }
    func isCausedByLackOfRequests(_ reason: Reason) -> Bool {
      reason.fact == .nothingRequested || reason.causes.contains(where: isCausedByLackOfRequests)
    }
    // If a request is still waiting for a sequence number, `reason` is the better explanation.
    // Read-only requests do not count, because they never get one.
    guard
      isCausedByLackOfRequests(reason)
        || world.clients.allSatisfy({ $0.outstandingRequest == nil || $0.isReading })
    else { return nil }
    let waitingRequests: [WaitingRequest] = world.waitingRequests()
    guard let first = waitingRequests.first else { return nil }
    let remedies: Remedies = world.remedies(
      for: first.reason, until: [.accepted(RequestName(first.request), result: nil)])
    let otherClientLines: [String] = waitingRequests.dropFirst().flatMap {
      formatter.answer(.client($0.request.client), in: world)
    }
    return ProgressExplanation(
      lines: formatter.lines(first.reason, remedies) + otherClientLines,
      suggestedCommands: Self.removingExtraRunCommands(remedies.commands),
      isFirstSuggestionSufficient: remedies.firstCommandEndsStall,
      heading: "\(scene.replica) is up to date. Why \(first.request) is waiting")
  }

  /// Explains how a sequence number reached a phase at the selected replica.
  private func explainReachedPhase(_ cell: PhaseGridCell) -> ProgressExplanation {
    let events = history.recentEvents.joined().filter {
      reachesPhase($0.kind, scene.replica, cell)
    }
    // A replica can reach the same phase in several views, so describe the most recent time. If the
    // replica skipped the phase by state transfer, describe the transfer.
    let latestPhaseEvent = events.last {
      if case .observed(_, .transferred) = $0.kind { false } else { true }
    }
    if let traceEvent = latestPhaseEvent ?? events.first {
      let lines = ["\(traceEvent.time.roundedSecondsText) s  \(formatter.sentence(traceEvent))"]
      return ProgressExplanation(lines: lines + formatter.ruleExplanationLines(behind: traceEvent))
    }
    // The event is no longer among the recent events, so explain from the current state.
    return ProgressExplanation(
      lines: formatter.answer(
        .replicaPhase(scene.replica, cell.milestone, cell.sequence), in: world))
  }

  private func reachesPhase(_ kind: TraceEvent.Kind, _ id: ReplicaID, _ cell: PhaseGridCell)
    -> Bool
  {
    switch (kind, cell.milestone) {
    case (.observed(.replica(id), .phase(.prePrepared, _, cell.sequence, _, _)), .prePrepared),
      (.observed(.replica(id), .phase(.prepared, _, cell.sequence, _, _)), .prepared),
      (.observed(.replica(id), .phase(.committed, _, cell.sequence, _, _)), .committed),
      (.observed(.replica(id), .phase(.logged, _, cell.sequence, _, _)), .logged),
      (.observed(.replica(id), .phase(.accepted, _, cell.sequence, _, _)), .accepted),
      (.observed(.replica(id), .phase(.chosen, _, cell.sequence, _, _)), .chosen),
      (.observed(.replica(id), .executedBatch(cell.sequence, _)), .executed):
      true
    case (.observed(.replica(id), .transferred(let n, _)), _): n >= cell.sequence
    default: false
    }
  }

  /// Keeps the first suggested `run` command and removes those with other durations, so that the
  /// user is told to wait only once.
  private static func removingExtraRunCommands(_ remedies: [Command]) -> [Command] {
    func isRunCommand(_ command: Command) -> Bool {
      if case .run = command { true } else { false }
    }
    let firstRunCommand = remedies.first(where: isRunCommand)
    return remedies.filter { !isRunCommand($0) || $0 == firstRunCommand }
  }

  /// Descriptions of the rules that applied in the last step, without duplicates.
  var lastStepRuleDescriptions: [String] {
    formatter.ruleExplanationLines(behindLastOf: history.recentEvents[...], in: world)
  }
}
