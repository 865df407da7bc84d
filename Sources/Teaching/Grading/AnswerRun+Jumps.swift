internal import Evidence
internal import Language
internal import PBFT
internal import Scenarios
internal import Search
internal import Simulation

/// Performs the lines of a written answer that move in time or between branches.
extension AnswerRun {
  private static let stepsPerCheck: Int = 100

  mutating func perform(_ jump: Submission.Jump) throws(CommandError) {
    // A jump can replay the run so far.
    try spend(history.step)
    switch jump {
    case .undo: try undo()
    case .redo:
      let undo: ActionLog<Void>.Undo = try actionLog.takeLatestUndo(in: history)
      if let deletion = try undo.reverse(in: &history) { try history.perform(deletion) }
    case .retract(let step):
      try replayWithoutCommand(at: step)
      actionLog.activity = .action(name: nil)
    case .outcome: try runToOutcome()
    case .navigation(let command):
      var operation: ResumableOperation = ResumableOperation(command)
      var moved: History = history
      var steps: Int
      repeat {
        steps = Self.stepsPerCheck
        try spend(steps)
      } while try !operation.proceed(in: &moved, for: &steps)
      guard moved.step >= startStep else { throw CommandError("this is before the task") }
      history = moved
    case .significantEvent:
      let start: (step: Int, time: Instant) = (history.step, history.world.now)
      var moved: History = history
      repeat {
        try spend(1)
        try moved.advance()
      } while moved.skipsCurrentStep(startingAt: start)
      history = moved
    }
  }

  private mutating func undo() throws(CommandError) {
    guard
      let target = actionLog.target(
        in: history, after: startStep, isBeforeCommand: history.upcomingCommand != nil)
    else { throw CommandError("there is nothing to undo") }
    actionLog.beginUndo(from: ActionLog.State(history.position, screen: ()), in: history)
    guard case .steps(let steps) = target else { return try replayWithoutCommand(at: nil) }
    try actionLog.undo(steps, in: &history)
  }

  /// Without a step, this leaves out the next command if there is one, and otherwise the latest fault.
  private mutating func replayWithoutCommand(at step: Int?) throws(CommandError) {
    var replay: ReplayWithoutFault = try ReplayWithoutFault(of: step, in: history)
    guard replay.forkStep >= startStep else { throw CommandError("this is before the task") }
    repeat { try spend(Self.stepsPerCheck) } while !replay.continueReplay(for: Self.stepsPerCheck)
    var builder: BranchBuilder = replay.branchBuilder(for: history)
    repeat { try spend(Self.stepsPerCheck) } while try !builder.build(maxSteps: Self.stepsPerCheck)
    history.go(toReplay: builder.history, forkedAt: replay.forkStep)
  }

  private mutating func runToOutcome() throws(CommandError) {
    if let question = history.currentQuestion { history.markAsAnswered(question) }
    history.runToSolution(of: Attempt(exercise.assignment, from: exercise.history))
    var trial: OutcomeTrial = OutcomeTrial(
      history, answering: history.currentQuestion, findsRemedies: false)
    while true {
      try spend(Self.stepsPerCheck)
      guard let outcome = trial.advance(events: Self.stepsPerCheck) else { continue }
      try run(ResumableOperation(.forward(max(outcome.world.step - history.step, 0))))
      if let wait = outcome.remainingTime { try run(ResumableOperation(.run(wait))) }
      return
    }
  }

  private mutating func spend(_ steps: Int) throws(CommandError) {
    jumpStepsLeft -= steps
    if jumpStepsLeft < 0 { throw CommandError("the jumps of this submission take too many steps") }
  }
}
