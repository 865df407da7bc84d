internal import Language
internal import Questions
internal import Scenarios
internal import Search
internal import Simulation

/// The one way in for a user's command.
extension Model {
  /// Applies all of a user's commands or none, records them, and sets the notice.
  ///
  /// A long command goes on as pending work, whose completion calls `completeWork`.
  mutating func give(_ input: UserCommand) throws(InputRefusal) {
    if case .question(let plan) = input, let step = plan.joinsQuestionAt { history.seek(step) }
    if let command = input.commandToPlan, try setUpLogs(for: command) { return }
    if case .chosen(let commands, _) = input { try warnOfExceededLimit(by: commands) }
    try apply(input)
  }

  private mutating func apply(_ given: UserCommand) throws(InputRefusal) {
    let isTypedAlone = given.isTyped && given.commands.count == 1
    let input = isTypedAlone ? .typed(given.commands.map(world.withExplicitGroups)) : given
    let started = StartedCommand(
      input: input, start: WorkStart(history), summary: summary(of: input),
      warning: warning(before: input), remark: remark(before: input))
    switch input {
    case .typed(let commands) where commands.count == 1:
      try begin(typed: PendingWork(started, in: history))
    case .chosen(let commands, _) where commands.count == 1:
      try runToCompletion(PendingWork(started, in: history))
    case .typed(let commands), .chosen(let commands, _):
      var copy = self
      for command in commands {
        if try copy.setUpLogs(for: command) { continue }
        try copy.apply(input.isTyped ? .typed([command]) : .chosen([command]))
      }
      self = copy
      // Each of the commands has already added itself to the question.
      finish(started, asking: nil)
    case .question(let plan), .opening(let plan, _):
      finish(started, asking: try perform(plan))
      returnToTab()
    case .setUp(let setUp):
      let question = try perform(setUp.plan)
      isRunning = false
      finish(started, asking: question)
      returnToTab()
      showRound(of: setUp)
    }
  }

  private mutating func perform(_ plan: PlannedQuestion) throws(InputRefusal) -> AskedQuestion {
    do throws(CommandError) { return try history.perform(plan, at: replica) } catch {
      throw InputRefusal(error)
    }
  }

  /// Finishes a single command, which has run as pending work.
  mutating func completeWork(of started: StartedCommand) {
    let question = AskedQuestion(
      giving: started.input.commands[0], after: started.start.step, upTo: history.step, at: replica)
    finish(started, asking: question)
  }

  /// Records a command that has been applied, for undo and for the question, and reports it.
  private mutating func finish(_ started: StartedCommand, asking question: AskedQuestion?) {
    if let question { record(question, of: started.input) }
    notice = notice(after: started)
    pauseIfCommandsStopRun(after: started.start.step)
    for command in started.input.commands { leaveTour(unlessItExpects: command) }
  }

  private mutating func record(_ question: AskedQuestion, of input: UserCommand) {
    var question = question
    var actionName: String?
    switch input {
    case .chosen(let commands, _), .typed(let commands):
      let isFollowUp = !commands[0].isFault || choosesViewChange(commands[0])
      history.ask(question, isRequestOrRepair: isFollowUp, since: stepOfLatestStop)
    case .question(let plan):
      // A single fault can be taken back like any other.
      question.isTakenBackWhole = history.faults.last?.commands != plan.commands
      // An entry that only sends requests is a question of its own.
      let isRepair = !plan.commands.contains { $0.isFault || $0.isWorkload }
      let isFollowUp = isRepair || plan.joinsQuestionAt != nil
      history.ask(question, isRequestOrRepair: isFollowUp, since: stepOfLatestStop)
    case .setUp(let setUp) where setUp.isFollowUp:
      history.ask(question, isRequestOrRepair: true, since: stepOfLatestStop)
    case .setUp(let setUp):
      question.isTakenBackWhole = true
      history.store(question)
      if setUp.isChoice { actionName = setUp.words.map { "\"\($0)\"" } }
    case .opening:
      // It is no action within this session: undo returns to the earlier one.
      return history.store(opening: question)
    }
    noteUserAction(named: actionName)
  }

  /// Choosing the VIEW-CHANGEs belongs to the question that has begun the view change.
  private func choosesViewChange(_ command: Command) -> Bool {
    guard command.reference != nil, tab == .viewChange, let latest = history.latestQuestion else {
      return false
    }
    return latest.isTakenBackWhole && !latest.isAnswered
  }
}
