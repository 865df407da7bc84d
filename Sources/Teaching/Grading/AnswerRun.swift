internal import Language
internal import PBFT
internal import Questions
internal import Scenarios
internal import Simulation

/// Plays the lines of a written answer as the program would, and grades the session that results.
struct AnswerRun {
  /// The steps that the lines may add, and separately those that may be simulated for their jumps.
  static let maxSteps: Int = 100_000

  let exercise: Exercise
  var history: History
  var actionLog: ActionLog<Void> = ActionLog()
  var jumpStepsLeft: Int = maxSteps
  /// The problem that stopped the run; later lines are ignored.
  private(set) var problem: Grade.SubmissionError?
  /// Whether `problem` is an impossible command, after which the prompt would accept others.
  private(set) var isRefused: Bool = false
  private var stepsLeft: Int = maxSteps
  private var commandsLeft: Int = Submission.maxCommands
  /// The number of the line that began with each step.
  private var linesByStep: [HistoryPosition: Int] = [:]

  init(_ exercise: Exercise) {
    self.exercise = exercise
    history = exercise.history
  }

  var startStep: Int { exercise.history.step }
  var simulatedStepCount: Int { 2 * Self.maxSteps - stepsLeft - jumpStepsLeft }

  /// Runs the actions of a line, or of a part of it, unless the answer has already ended.
  mutating func play(_ actions: [Submission.Action], ofLine line: Int) {
    // As at the prompt, commands that take no time are given, refused and undone together.
    let actsAtOnce: Bool = actions.allSatisfy {
      if case .command(let command) = $0 { command.countsTowardsCommandLimit } else { false }
    }
    let groups: [[Submission.Action]] = actsAtOnce ? [actions] : actions.map { [$0] }
    for group in groups where problem == nil && !group.isEmpty {
      actionLog.beginNextInput(from: ActionLog.State(history.position, screen: ()), in: history)
      let historyBeforeGroup: History? = group.count > 1 ? history : nil
      for action in group where problem == nil { play(action, ofLine: line) }
      if isRefused, let historyBeforeGroup { history = historyBeforeGroup }
    }
  }

  private mutating func play(_ action: Submission.Action, ofLine line: Int) {
    let start: Int = history.step
    if case .command(let command) = action, command.countsTowardsCommandLimit {
      guard commandsLeft > 0 else { return stop(at: line, because: Submission.tooLongMessage) }
      commandsLeft -= 1
    }
    do throws(CommandError) { try play(action) } catch {
      isRefused = !isOutOfSteps
      stop(at: line, because: "`\(action.text)`: \(error.description)")
    }
    guard history.step > start else { return }
    let first: HistoryPosition = history.storedPosition(ofStep: start + 1)
    linesByStep[first] = linesByStep[first] ?? line
  }

  /// Ends the answer at a line, unless it has already ended.
  mutating func stop(at line: Int, because reason: String) {
    problem = problem ?? Grade.SubmissionError(line: line, text: reason)
  }

  /// Goes on after a command that was impossible, and returns its error.
  mutating func resumeAfterRefusal() -> Grade.SubmissionError? {
    defer { isRefused = false }
    return isRefused ? problem.take() : nil
  }

  private var isOutOfSteps: Bool { stepsLeft <= 0 || jumpStepsLeft < 0 }

  private mutating func play(_ action: Submission.Action) throws(CommandError) {
    switch action {
    case .steps(let count): try run(ResumableOperation(.forward(count)))
    case .jump(let jump): try perform(jump)
    case .command(let command) where !command.countsTowardsCommandLimit:
      try run(ResumableOperation(command))
    case .command(let command): try give(history.world.withExplicitGroups(command))
    }
  }

  /// Gives a command even if the task forbids it, since the student may undo it.
  private mutating func give(_ command: Command) throws(CommandError) {
    let start: Int = history.step
    if let reason = exercise.assignment.rejectionReason(for: command, in: history.world) {
      guard command.isPlanned || history.world.validationError(for: command) == nil else {
        throw CommandError(reason)
      }
      // It only needs a step to be undone or reported, and running it could take any time or memory.
      let isUnbounded: Bool =
        command.isPlanned || command.keyword == "rule" || command.highestForgedSequence != nil
      if isUnbounded { try history.skip(command) } else { try run(ResumableOperation(command)) }
    } else {
      try run(ResumableOperation(command))
    }
    guard
      let question = AskedQuestion(
        giving: command, after: start, upTo: history.step, at: ReplicaID(0))
    else { return }
    history.ask(question, isRequestOrRepair: !command.isFault, since: startStep)
    actionLog.activity = .action(name: nil)
  }

  mutating func run(_ operation: ResumableOperation) throws(CommandError) {
    var operation: ResumableOperation = operation
    guard try operation.proceed(in: &history, for: &stepsLeft) else {
      stepsLeft = 0
      throw CommandError("the answer exceeds the limit of \(Self.maxSteps) steps")
    }
  }

  // MARK: Grading

  /// Returns the grade that a saved session with the same lines would get.
  func grade(named name: String) -> Grade {
    let others: [Int] = history.branches.indices.reversed().filter { $0 != history.branch }
    let branches: [SubmittedSession.Branch] =
      branch(at: history.branch).withBeginning(upTo: history.step)
      + others.filter { history.lastCommonStep($0, history.branch) >= startStep }.map(branch(at:))
    var grade: Grade = exercise.grade(bestOf: branches, named: name)
    if history.branches.count == exercise.history.branches.count { grade.branch = nil }
    grade.submissionError = grade.submissionError ?? problem
    if let problem, isOutOfSteps, !grade.hasFullMarks {
      grade.markForReview(line: problem.line, reason: "the answer runs too long to be followed")
    }
    return grade
  }

  private func branch(at index: Int) -> SubmittedSession.Branch {
    var onBranch: History = history
    if index != history.branch { onBranch.go(to: index, step: 0) }
    var step: Int = startStep
    var line: Int = 1
    let moves = onBranch.recordedActions(after: startStep, upTo: onBranch.end).map { recorded in
      line = linesByStep[onBranch.storedPosition(ofStep: step + 1)] ?? line
      var action: RecordedAction = recorded
      if case .skipped(let forbidden) = recorded { action = .command(forbidden) }
      if case .steps(let count) = recorded { step += count } else { step += 1 }
      return SubmittedSession.StudentMove(line: line, action: action, endStep: step)
    }
    return SubmittedSession.Branch(name: history.branches[index].name, moves: moves)
  }
}
