/// The one text that stands below the picture.
enum MainText {
  /// The last event, and what the cluster is waiting for.
  case events
  /// A lesson's stop or a question, instead of the events.
  case stop
  /// A task, a question or the tour, which stays while the user acts; the events stand above it.
  case instruction
  case outcome
}

extension Scene {
  var currentMainText: MainText {
    if openOutcome != nil { return .outcome }
    guard let narration else { return .events }
    if let quizSession = teachingAids.quizSession {
      return quizSession.activeQuiz.isRevealed ? .instruction : .stop
    }
    if followsScript, isAtLatestStop || presentation.answer != nil { return .stop }
    if narration.isTour || lesson?.assignmentProgress != nil { return .instruction }
    if isAtLatestStop || omitsDetails { return .stop }
    return hasOpenQuestion ? .instruction : .events
  }

  /// Whether the last event is described, which at a task begins with the user's first step.
  var showsEvents: Bool {
    switch mainText {
    case .events: true
    case .instruction: !isAtLatestStop || teachingAids.quizSession != nil
    case .stop, .outcome: false
    }
  }
}

extension SharedState {
  /// Whether a question is asked and its answer is still hidden.
  var hasOpenQuestion: Bool { activeQuiz.map { !$0.isRevealed } ?? false }
}
