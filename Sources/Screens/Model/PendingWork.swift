internal import Simulation

/// A possibly long operation, such as a `run` command, that is executed a few simulation steps at a
/// time.
///
/// The struct also records the position in the history at which the operation began.
struct PendingWork: Sendable {
  /// The command, breakpoint search or lesson line that started the work.
  enum Origin: Sendable {
    case command(Command, StartedCommand)
    case historyNavigation(TimeCommand)
    /// The simulation runs forwards until a breakpoint's condition becomes true.
    case runToBreakpoint
    /// One line of a lesson's script is running.
    case lesson(LessonSegment)
    /// The steps that a lesson has just run are replayed, to check whether they hit one of the
    /// user's breakpoints.
    case lessonBreakpointCheck
  }

  let origin: Origin
  var resumableOperation: ResumableOperation
  /// Whether the command was typed at the `:` prompt, where any error is then shown.
  var wasTypedAtPrompt = false
  let start: WorkStart
  /// The branches before a `forget` command, from which undo can restore notes.
  private(set) var earlierBranches: [Branch] = []

  /// Whether the work moves through time; a fault, a repair or a request leaves a run running.
  var pausesRun: Bool {
    guard case .command(let command, _) = origin else { return true }
    return command.role == .neither && !command.isWorkload
  }

  init(_ origin: Origin, _ resumableOperation: ResumableOperation, in history: History) {
    self.origin = origin
    self.resumableOperation = resumableOperation
    start = WorkStart(history)
  }

  init(_ started: StartedCommand, in history: History) {
    let command = started.input.commands[0]
    self.init(.command(command, started), ResumableOperation(command), in: history)
  }

  init(_ command: TimeCommand, in history: History) {
    self.init(.historyNavigation(command), ResumableOperation(command), in: history)
    if case .forget = command { earlierBranches = history.branches }
  }
}

/// The state of the history when a command or other work began.
struct WorkStart: Sendable {
  let step: Int
  /// The number of steps on all branches.
  let stepCount: Int
  /// Whether the user had gone back to an earlier step.
  let isInPast: Bool
  let branchNames: [String]

  init(_ history: History) {
    step = history.step
    stepCount = history.stepCount
    isInPast = history.step < history.end
    branchNames = history.branches.map(\.name)
  }

  var branchCount: Int { branchNames.count }
}
