internal import Language
internal import Scenarios
internal import Simulation

/// What the screen may show without giving away the answer to a lesson's question or task.
struct Disclosure {
  /// Facts that could answer the open question, such as a count of votes or the next event.
  let answers: Bool
  /// What will happen next, which a question at this stop or directly after it may ask.
  let forecasts: Bool
  /// Hints that name a command or a missing quorum.
  let suggestions: Bool
  /// The remedy for a wait, which could be the solution even on the way to a task.
  let remedies: Bool
}

extension SharedState {
  var mayShow: Disclosure {
    Disclosure(
      answers: !hasOpenQuestion, forecasts: !hasOpenQuestion && !isJustBeforeQuestion,
      suggestions: !hasUnsolvedExercise, remedies: lesson?.taskStopIndex == nil || hasSolvedTask)
  }

  /// Whether the next lesson stop asks a question about the step that is on the screen now.
  private var isJustBeforeQuestion: Bool {
    guard let lesson, let stop = latestStopIndex,
      lesson.reachedStops[stop].step == history.step,
      let start = lesson.lineIndex(ofStop: stop), let end = lesson.lineIndex(ofStop: stop + 1),
      case .lesson(.ask) = lesson.scenario.lines[end].statement
    else { return false }
    return !(start..<end).contains(where: lesson.scenario.isCommand)
  }
}
