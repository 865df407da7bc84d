internal import Questions
internal import Simulation

extension Model {
  /// Nil if the user has given no command.
  var undoTarget: UndoTarget? {
    if let removal = actionLog.latestNoteRemoval(in: history) { return .notes(removal) }
    let lastAction: ActionLog.Entry? = actionLog.lastEntry(upTo: history.step, in: history)
    let hasJustActed: Bool = lastAction?.lastStep == history.step
    if upcomingCommand != nil, !hasJustActed { return .nextCommand }
    let lastGivenStep: Int = lastStepOfSetUp
    if let question = latestQuestion(after: lastGivenStep), question.isAnswered {
      return .answeredQuestion(question)
    }
    if let command = lastUserCommand(after: lastGivenStep) { return command }
    return playback.hasEarlierSession ? .session : nil
  }

  /// Starting over can be undone too, but it does not count, so that it gives the first screen.
  var hasSomethingToUndo: Bool {
    guard case .session? = undoTarget else { return undoTarget != nil }
    return history.branches[0].questions.first?.opensSession == true
  }

  /// Returns the latest question, if it starts after `step` and no other command has followed it.
  private func latestQuestion(after step: Int) -> AskedQuestion? {
    guard let question = history.latestQuestion, question.followUpStart >= step,
      history.stepOfLastCommand(upTo: history.step) ?? 0 <= question.end
    else { return nil }
    return question
  }

  /// Looks backwards, past the requests that only served to run the cluster.
  private func lastUserCommand(after firstStep: Int) -> UndoTarget? {
    var step: Int = history.step
    while step > firstStep {
      let entry: ActionLog.Entry? = actionLog.lastEntry(upTo: step, in: history)
      if let command = history.stepOfLastCommand(upTo: step),
        command > max(firstStep, entry?.lastStep ?? 0)
      {
        let question: AskedQuestion? = latestQuestion(after: firstStep)
        return .commands(after: min(question?.followUpStart ?? command, command - 1))
      }
      guard let entry, entry.lastStep > firstStep else { return nil }
      guard entry.activity == .automaticRequest else { return .action(entry) }
      step = entry.firstStep.step - 1
    }
    return nil
  }

  /// The last step that a lesson, the start of the program or the session's question has given.
  private var lastStepOfSetUp: Int {
    let opening: AskedQuestion? = history.branches[0].questions.first(where: \.opensSession)
    let endOfOpening: Int = min(opening?.end ?? 0, history.lastCommonStep(0, history.branch))
    guard let lesson else {
      let hasFirstRequest: Bool =
        history.recordedAction(after: 0) == .command(NewSession.firstRequest)
      return max(endOfOpening, hasFirstRequest ? 1 : 0)
    }
    return lesson.reachedStops.reduce(endOfOpening) { last, stop in
      guard let branch = stop.branch, history.branches.indices.contains(branch) else { return last }
      return max(last, min(stop.step, history.lastCommonStep(branch, history.branch)))
    }
  }
}
