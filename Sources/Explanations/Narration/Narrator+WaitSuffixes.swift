internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Builds the clause that follows "Waiting for ..." on the screen, such as ", blocked by the
/// partition".
///
/// The clause names the next event that brings progress, says what blocks progress, or suggests a
/// command.
extension Narrator {
  /// Returns alternative clauses to append to the "Waiting for" line, most informative first, so
  /// that the caller can pick one that fits.
  func waitExplanationSuffixes(for wait: WaitExplanation) -> [String] {
    let forecast: WaitForecast = WaitForecast(of: wait.condition, in: world)
    if forecast.willConditionBeMet, let event = forecast.firstProgressEvent {
      return waitExplanationSuffixes(naming: event)
    }
    let suggestedCommand: Command? = wait.reason?.remedies.first {
      if case .run = $0 { false } else { true }
    }
    let commandHints: [String] =
      suggestsCommands ? suggestedCommand.map { ["; type :\($0.text)"] } ?? [] : []
    if case .heal? = suggestedCommand {
      let cause: String =
        NetworkSummary(world).partitionSides.isEmpty
        ? ", blocked by a link" : ", blocked by the partition"
      return commandHints.map { cause + $0 } + [cause] + commandHints
    }
    if case .votes(_, world.sequenceInConflict, _, _) = wait.condition {
      return [", but too few correct replicas agree", ", but too few agree"]
    }
    if let event = forecast.firstProgressEvent { return waitExplanationSuffixes(naming: event) }
    guard let viewChangeTime = forecast.viewExitEvent?.due, let node = wait.condition.node else {
      return commandHints
    }
    let leavesViewText: String =
      "\(node) leaves the \(formatter.terms.view) at \(formatter.secondsText(viewChangeTime))"
    return [", but \(leavesViewText)", "; \(leavesViewText)"]
  }

  private func waitExplanationSuffixes(naming event: PendingEvent) -> [String] {
    guard let time = event.due.map(formatter.secondsText) else { return [] }
    switch event {
    case .delivery(let envelope):
      let kind: String = envelope.message.kind.rawValue
      return [
        "; \(kind) from \(envelope.from) reaches \(envelope.to) at \(time)",
        "; \(kind) reaches \(envelope.to) at \(time)",
      ]
    case .alarm(let timer):
      let verb: String =
        switch timer.name {
        case .viewChange: "times out"
        case .retry, .resend: "retries"
        case .idle: "is idle"
        case .keyRefresh: "replaces its keys"
        }
      return ["; \(timer.owner) \(verb) at \(time)"]
    case .load: return ["; the next request is sent at \(time)"]
    }
  }
}
