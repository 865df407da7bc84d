internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The text of the Why window for one cell of its grid.
struct ProgressExplanation {
  let question: String
  let answer: String
  /// The chain of reasons, with each cause indented below its effect.
  var details: [String] = []
  var ruleLines: [String] = []
  var wait: Wait?
}

/// Computes the explanations shown in the Why window.
extension WhyWindowDrawing {
  /// Returns the wait that a cell stands for; nil if the replica has reached its phase.
  ///
  /// The start of the next unused sequence number stands for whatever the cluster waits for.
  func diagnosisSubject(of cell: PhaseGridCell) -> Diagnosis.Subject? {
    let (id, n): (ReplicaID, SequenceNumber) = (scene.replica, cell.sequence)
    guard n > world.lastExecuted(of: id), !world.hasReached(cell.milestone, n, at: id) else {
      return nil
    }
    let isUpToDate: Bool =
      n > world.lastSequence && n == world.lastExecuted(of: id).next && !world.isCrashed(id)
      && cell.milestone == Milestone.all(in: settings.protocol)[0]
    let clusterGoal: WaitGoal? =
      isUpToDate || cell.defersToCluster ? Diagnosis(of: world).waits.first?.goal : nil
    return .goals([clusterGoal ?? .phase(cell.milestone, n, at: id)])
  }

  /// Explains why a sequence number has or has not reached a phase at the selected replica.
  func explainProgress(_ cell: PhaseGridCell) -> ProgressExplanation {
    if let explanation = explainCheckpointed(cell.sequence) { return explanation }
    if let diagnosis = diagnosisSubject(of: cell).map(scene.diagnosis),
      let wait = diagnosis.waits.first
    {
      let words: DiagnosisFormatter = DiagnosisFormatter(diagnosis, in: world, formatter)
      return ProgressExplanation(
        question: "Why \(words.subject(of: wait))", answer: words.answer(for: wait),
        details: formatter.lines(wait.reason),
        ruleLines: words.ruleLine(for: wait).map { [$0] } ?? [], wait: wait)
    }
    guard world.hasReached(cell.milestone, cell.sequence, at: scene.replica) else {
      return ProgressExplanation(
        question: "Why \(scene.replica) has not \(cell.milestone.name) \(cell.sequence.label)",
        answer: cell.sequence <= world.lastExecuted(of: scene.replica)
          ? "\(scene.replica) has already executed \(cell.sequence.label)."
          : "\(scene.replica) is fetching a state that includes \(cell.sequence.label).")
    }
    let lines: [String] = explainReachedPhase(cell)
    return ProgressExplanation(
      question: "Why \(scene.replica) has \(cell.milestone.name) \(cell.sequence.label)",
      answer: lines[0],
      ruleLines: Array(lines.dropFirst()))
  }

  /// Explains a sequence number that has left the selected replica's log; nil for any other.
  private func explainCheckpointed(_ n: SequenceNumber) -> ProgressExplanation? {
    let id: ReplicaID = scene.replica
    let progress: SequenceProgress = world.progress(of: n, at: id)
    guard progress.detail == .discarded, let low = world.summary(of: id).watermarks?.lowerBound
    else { return nil }
    return ProgressExplanation(
      question: "Why \(n.label) is not in the log of \(id)",
      answer: progress.digest.map { "\(id) executed \(scene.requestLabel($0)) at \(n.label)." }
        ?? "\(id) did not execute \(n.label), but fetched a state that includes it.",
      ruleLines: [
        "Checkpoint \(low.number) is stable, so \(id) keeps no messages up to \(low.label) (section 4.3)."
      ])
  }

  /// Explains how a sequence number reached a phase at the selected replica.
  func explainReachedPhase(_ cell: PhaseGridCell) -> [String] {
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
      return lines + formatter.ruleExplanationLines(behind: traceEvent)
    }
    // The event is no longer among the recent events, so explain from the current state.
    return formatter.answer(.replicaPhase(scene.replica, cell.milestone, cell.sequence), in: world)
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

  /// Descriptions of the rules that applied in the last step, without duplicates.
  var lastStepRuleDescriptions: [String] {
    formatter.ruleExplanationLines(behindLastOf: history.recentEvents[...], in: world)
  }
}
