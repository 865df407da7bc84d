internal import Language
internal import Simulation

/// Adapts the replay of a saved session to a simulation engine that has changed since the save.
///
/// The aim is to keep the session's branches and notes, which refer to step numbers:
///
/// - If a saved command is rejected, or a saved event does not happen, an empty step takes its
///   place.
/// - If a command such as `run 1s` triggers new events, later step numbers are shifted to match.
struct ReplayAdapter: Sendable {
  private(set) var skippedCommands: [ReplayReport.SkippedCommand] = []
  /// For each branch ID, the ranges of steps that exist in the replay but not in the saved run, in
  /// ascending order.
  private var extraStepsByBranchID: [Int: [Range<Int>]] = [:]
  /// The branch and step just before the current command was replayed.
  private var positionBeforeCommand: Moment = Moment(branch: 0, step: 0)
  /// The total number of steps in all branches just before the current command was replayed.
  private var stepCountBeforeCommand: Int = 0

  func stepMap(of branch: Int, in history: History) -> StepMap {
    if extraStepsByBranchID.isEmpty { return StepMap(extraSteps: []) }
    return StepMap(
      extraSteps: history.path(of: branch).flatMap { segment in
        extraStepsByBranchID[history.branches[segment.branch].id, default: []].filter {
          $0.lowerBound <= segment.lastStep
        }
      })
  }

  mutating func start(_ command: Command, in history: inout History) -> ResumableOperation {
    savePositionBeforeCommand(in: history)
    guard case .run = command, history.endTimeIfNoEvents(command) == nil else {
      return ResumableOperation(again: command)
    }
    // In the saved session, this `run` started a new branch. In this replay it would follow the
    // existing branch instead. Add no steps, so that the command is reported as skipped.
    if history.step < history.end { return ResumableOperation(.forward(0)) }
    return ResumableOperation(command, ignoring: history.breakpoints)
  }

  mutating func start(_ command: TimeCommand, in history: History) -> ResumableOperation {
    savePositionBeforeCommand(in: history)
    guard case .goTo(let savedStep?, let branchName) = command, savedStep <= history.stepCount
    else {
      return ResumableOperation(command)
    }
    let branch: Int = branchName.flatMap(history.index(named:)) ?? history.branch
    return ResumableOperation(
      .goTo(step: stepMap(of: branch, in: history)[savedStep], branch: branchName))
  }

  private mutating func savePositionBeforeCommand(in history: History) {
    positionBeforeCommand = Moment(branch: history.branch, step: history.step)
    stepCountBeforeCommand = history.stepCount
  }

  /// Checks how many steps a replayed simulation command added to the history.
  ///
  /// One step is expected. Further steps are recorded in `extraStepsByBranchID`. Throws if the
  /// command added none.
  mutating func finish(_ line: Session.Line, in history: inout History) throws(CommandError) {
    guard case .command = line.entry else { return }
    let addedStepCount: Int = history.stepCount - stepCountBeforeCommand
    if addedStepCount == 0 {
      history.go(to: positionBeforeCommand.branch, step: positionBeforeCommand.step)
      throw CommandError("it no longer starts a separate branch")
    }
    if addedStepCount > 1 {
      extraStepsByBranchID[history.branches[history.branch].id, default: []].append(
        (positionBeforeCommand.step + 1)..<history.step)
    }
  }

  /// Skips a saved command that the simulation rejected, and adds it to `skippedCommands`.
  ///
  /// A newer simulation engine may reject a command that an older one accepted. If an engine change
  /// cannot explain the rejection, as for a `goto`, the error is rethrown.
  mutating func skipCommand(
    rejectedWith rejection: CommandError, _ line: Session.Line, in history: inout History
  ) throws(CommandError) {
    var reason: String = rejection.reason
    switch line.entry {
    case .command(let command): try history.skip(command)
    case .historyCommand(.forward(let count)) where count <= SessionWriter.stepsBetweenHashChecks:
      reason = "the replay has only \(history.step - positionBeforeCommand.step) of these events"
      while history.step < positionBeforeCommand.step + count { try history.skip(.step) }
    case .historyCommand(.breakAt), .historyCommand(.breakOff), .historyCommand(.watch),
      .historyCommand(.watchOff):
      break
    default: throw rejection
    }
    skippedCommands.append(ReplayReport.SkippedCommand(line: line, reason: reason))
  }
}

/// Translates the saved step numbers of one branch into those of the replay.
struct StepMap {
  /// The ranges of steps that exist in the replay but not in the saved run, in ascending order.
  let extraSteps: [Range<Int>]

  subscript(savedStep: Int) -> Int {
    extraSteps.reduce(savedStep) { step, range in
      range.lowerBound <= step ? step + range.count : step
    }
  }
}
