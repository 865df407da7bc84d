internal import Evidence
internal import Language
internal import PBFT
internal import Questions
internal import Scenarios
internal import Search
internal import Simulation

/// Decides what an outcome is about.
extension Model {
  /// Sends a request if the question would otherwise show nothing, and returns a remark on it.
  mutating func prepareOutcome() throws(InputRefusal) -> String? {
    var remark: String?
    if needsRequest {
      let client: ClientID? = clientInQuestion
      try sendAutomaticRequest(from: client)
      remark =
        client.map { "\($0) had no request waiting, and has sent one" }
        ?? "no request was waiting, so a client has sent one"
    }
    if let currentQuestion { history.markAsAnswered(currentQuestion) }
    return remark
  }

  /// The attempt at the open exercise; nil if none is open, or it has no goal.
  var gradedAttempt: Attempt? {
    guard isInGradedExercise, let attempt = lesson?.assignmentProgress?.attempt else { return nil }
    return attempt.assignment.goals.isEmpty ? nil : attempt
  }

  /// The client that an unanswered question concerns, unless it is waiting for a result.
  var clientInQuestion: ClientID? {
    guard let question = currentQuestion, !question.isAnswered, let id = question.client else {
      return nil
    }
    return world.hasWaitingRequest(of: id) ? nil : id
  }

  private var needsRequest: Bool {
    let question: AskedQuestion? = currentQuestion
    guard history.step == history.end, world.loadInterval == nil, question?.isAnswered != true,
      lesson == nil || question?.opensSession == false && lesson?.taskStopIndex == nil
    else { return false }
    if world.isAtRest,
      history.step == 0 || history.hasCommand(after: history.step - 1)
    {
      return true
    }
    guard let question else { return false }
    // A lasting fault needs a request that was waiting when it began, or was sent later.
    for (step, command) in history.recordedCommands(
      after: question.followUpStart, upTo: history.step
    ).reversed() {
      if case .request(let id, _) = command, question.client ?? id == id { return false }
      if command.isLastingFault {
        return !history.world(at: step).hasWaitingRequest(of: question.client)
      }
    }
    return false
  }

  /// The cluster to compare with, if the question is about settings or only they make this run special.
  var defaultsToCompare: Configuration? {
    let configuration: Configuration = world.configuration
    if let question = currentQuestion, !question.parts.isEmpty {
      return configuration.resetting(question.settings.compactMap(Setting.init(rawValue:)))
    }
    guard lesson?.hasText != true, history.faults.isEmpty else { return nil }
    return configuration.resetting(
      configuration.settingsInQuestion)
  }

  /// Returns the current step, unless a question's set-up or its outcome has just let time pass.
  func stepOfQuestion(answeredAt step: Int) -> Int {
    guard let question = currentQuestion else { return history.step }
    guard question.end == history.step || step == history.step || isInGradedExercise else {
      return history.step
    }
    return history.firstPause(in: question)
  }
}
