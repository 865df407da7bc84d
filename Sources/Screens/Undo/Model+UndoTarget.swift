internal import Questions
internal import Scenarios
internal import Simulation

extension Model {
  /// Nil if the user has given no command.
  var undoTarget: UndoTarget? {
    if let removal = noteRemovals.last,
      !actionLog.hasAction(after: removal.actionCount, in: history)
    {
      return .notes(removal)
    }
    if let target = actionLog.target(
      in: history, after: lastStepOfSetUp, isBeforeCommand: upcomingCommand != nil)
    {
      return .commands(target)
    }
    return playback.hasEarlierSession ? .session : nil
  }

  /// Starting over can be undone too, but it does not count, so that it gives the first screen.
  var hasSomethingToUndo: Bool {
    guard case .session? = undoTarget else { return undoTarget != nil }
    return history.branches[0].questions.first?.opensSession == true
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
