internal import Language
internal import Simulation

/// Replays a saved session without losing branches or notes, even if the simulation engine has
/// changed since the save.
///
/// Every saved step becomes at least one replayed step. If a saved command is rejected, or a saved
/// event does not happen, the replay records an empty step. A command such as `run 1s` may also
/// trigger events that were not in the saved run. Those events add steps and shift later step
/// numbers.
struct ReplayAdapter: Sendable {
  private(set) var skippedCommands: [ReplayReport.SkippedCommand] = []
  /// For each branch ID, the ranges of steps that exist in the replay but not in the saved run, in
  /// ascending order.
  private var extraSteps: [Int: [Range<Int>]] = [:]
  /// The branch and step at which the replay of the session file's current line started.
  private var positionBeforeLine: Moment = Moment(branch: 0, step: 0)
  /// The total number of steps in all branches before the session file's current line was replayed.
  private var stepCountBeforeLine: Int = 0

  func stepMap(of branch: Int, in history: History) -> StepMap {
    if extraSteps.isEmpty { return StepMap(extraSteps: []) }
    return StepMap(
      extraSteps: history.path(of: branch).flatMap { segment in
        extraSteps[history.branches[segment.branch].id, default: []].filter {
          $0.lowerBound <= segment.lastStep
        }
      })
  }

  mutating func start(_ command: Command, in history: inout History) -> ResumableOperation {
    recordPositionBeforeLine(in: history)
    guard case .run = command, history.endTimeIfNoEvents(command) == nil else {
      return ResumableOperation(again: command)
    }
    // In the saved session, this `run` forked the history. Here it would only repeat steps that
    // already exist, so add no step. `finish` then throws, and the command is reported as skipped.
    if history.step < history.end { return ResumableOperation(.forward(0)) }
    return ResumableOperation(command, ignoring: history.breakpoints)
  }

  mutating func start(_ command: TimeCommand, in history: History) -> ResumableOperation {
    recordPositionBeforeLine(in: history)
    guard case .goTo(let savedStep?, let branchName) = command, savedStep <= history.stepCount
    else {
      return ResumableOperation(command)
    }
    let branch: Int = branchName.flatMap(history.index(named:)) ?? history.branch
    return ResumableOperation(
      .goTo(step: stepMap(of: branch, in: history)[savedStep], branch: branchName))
  }

  private mutating func recordPositionBeforeLine(in history: History) {
    positionBeforeLine = Moment(branch: history.branch, step: history.step)
    stepCountBeforeLine = history.stepCount
  }

  /// Finishes replaying a command, which is expected to add one step, and records any extra steps.
  ///
  /// Throws if the command added no step at all.
  mutating func finish(_ line: Session.Line, in history: inout History) throws(CommandError) {
    guard case .command = line.entry else { return }
    let addedStepCount: Int = history.stepCount - stepCountBeforeLine
    if addedStepCount == 0 {
      history.go(to: positionBeforeLine.branch, step: positionBeforeLine.step)
      throw CommandError("it no longer starts a separate branch")
    }
    if addedStepCount > 1 {
      extraSteps[history.branches[history.branch].id, default: []].append(
        (positionBeforeLine.step + 1)..<history.step)
    }
  }

  /// Skips a line of the session file that the simulation rejected.
  ///
  /// Rethrows the rejection unless a change in the simulation engine could have caused it.
  mutating func recover(
    from rejection: CommandError, _ line: Session.Line, in history: inout History
  ) throws(CommandError) {
    var reason: String = rejection.reason
    switch line.entry {
    case .command(let command): try history.skip(command)
    case .historyCommand(.forward(let count)) where count <= SessionWriter.stepsBetweenHashChecks:
      reason = "the replay has only \(history.step - positionBeforeLine.step) of these events"
      while history.step < positionBeforeLine.step + count { try history.skip(.step) }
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
