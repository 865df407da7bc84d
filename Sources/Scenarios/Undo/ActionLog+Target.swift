package import Simulation

/// Finds what `undo` takes back.
extension ActionLog {
  package enum Target: Sendable {
    /// The command that the next step would repeat, after the user has gone back in time.
    case nextCommand
    case steps(Steps)
  }

  /// The steps after `start`, up to `end`.
  package struct Steps: Sendable {
    package let start: Int
    package let end: Int
    /// Nil for commands from before the session was opened, or from a replay.
    package var action: Entry?
    /// The question that they ask or follow up, if the user has seen its outcome.
    package var answeredQuestion: AskedQuestion?
  }

  /// Returns nil if the user has given no command after `lastGivenStep`.
  ///
  /// `isBeforeCommand` says whether the next step would repeat a command of the user's.
  package func target(in history: History, after lastGivenStep: Int, isBeforeCommand: Bool)
    -> Target?
  {
    let hasJustActed: Bool = lastEntry(upTo: history.step, in: history)?.lastStep == history.step
    if isBeforeCommand, !hasJustActed { return .nextCommand }
    guard let question = history.unfollowedQuestion(after: lastGivenStep), question.isAnswered
    else { return lastUserCommand(after: lastGivenStep, in: history).map(Target.steps) }
    return .steps(
      Steps(
        start: question.followUpStart, end: question.end,
        action: entry(startingAfter: question.followUpStart, in: history),
        answeredQuestion: question))
  }

  /// Looks backwards, past the requests that only served to run the cluster.
  private func lastUserCommand(after firstStep: Int, in history: History) -> Steps? {
    var step: Int = history.step
    while step > firstStep {
      let entry: Entry? = lastEntry(upTo: step, in: history)
      if let command = history.stepOfLastCommand(upTo: step),
        command > max(firstStep, entry?.lastStep ?? 0)
      {
        let question: AskedQuestion? = history.unfollowedQuestion(after: firstStep)
        return Steps(start: min(question?.followUpStart ?? command, command - 1), end: history.step)
      }
      guard let entry, entry.lastStep > firstStep else { return nil }
      step = entry.firstStep.step - 1
      guard entry.activity == .automaticRequest else {
        return Steps(start: step, end: entry.lastStep, action: entry)
      }
    }
    return nil
  }

  /// Returns the commands of some steps, apart from a set-up and from automatic requests.
  package func userCommands(of steps: Steps, in history: History)
    -> (own: [Command], hasSetUp: Bool)
  {
    let setUp: [ClosedRange<Int>] = history.latestQuestion?.setUp ?? []
    let all: [(step: Int, command: Command)] = history.recordedCommands(
      after: steps.start, upTo: steps.end)
    let given: [(step: Int, command: Command)] = all.filter {
      entry(startingAfter: $0.step - 1, in: history)?.activity != .automaticRequest
    }
    let own: [Command] = given.filter { entry in !setUp.contains { $0.contains(entry.step) } }.map(
      \.command)
    return own.isEmpty ? (all.map(\.command), false) : (own, own.count < given.count)
  }
}

extension History {
  /// The command that the next step would repeat.
  ///
  /// A request at step 0 does not count, because the program sends one when a simulation starts.
  package var upcomingCommand: Command? {
    if step == 0, case .request? = nextCommand { return nil }
    return nextCommand
  }

  /// Returns the latest question, if it starts after a step and no other command has followed it.
  fileprivate func unfollowedQuestion(after firstStep: Int) -> AskedQuestion? {
    guard let question = latestQuestion, question.followUpStart >= firstStep,
      stepOfLastCommand(upTo: step) ?? 0 <= question.end
    else { return nil }
    return question
  }
}
