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
  private var lineStart: Moment = Moment(branch: 0, step: 0)
  /// The total number of steps in all branches before the session file's current line was replayed.
  private var stepCountAtLineStart: Int = 0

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
    recordLineStart(in: history)
    guard case .run = command, history.endOfIdleRun(command) == nil else {
      return ResumableOperation(again: command)
    }
    // In the saved session, this `run` forked the history. Here it would only repeat steps that
    // already exist, so add no step. `finish` then throws, and the command is reported as skipped.
    if history.step < history.end { return ResumableOperation(.forward(0)) }
    return ResumableOperation(command, ignoring: history.breakpoints)
  }

  mutating func start(_ command: TimeCommand, in history: History) -> ResumableOperation {
    recordLineStart(in: history)
    guard case .goTo(let savedStep?, let name) = command, savedStep <= history.stepCount else {
      return ResumableOperation(command)
    }
    let branch: Int = name.flatMap(history.index(named:)) ?? history.branch
    return ResumableOperation(
      .goTo(step: stepMap(of: branch, in: history)[savedStep], branch: name))
  }

  private mutating func recordLineStart(in history: History) {
    lineStart = Moment(branch: history.branch, step: history.step)
    stepCountAtLineStart = history.stepCount
  }

  /// Finishes replaying a command, which is expected to add one step, and records any extra steps.
  ///
  /// Throws if the command added no step at all.
  mutating func finish(_ line: Session.Line, in history: inout History) throws(CommandError) {
    guard case .command = line.entry else { return }
    let addedStepCount: Int = history.stepCount - stepCountAtLineStart
    if addedStepCount == 0 {
      history.go(to: lineStart.branch, step: lineStart.step)
      throw CommandError("it no longer starts a separate branch")
    }
    if addedStepCount > 1 {
      extraSteps[history.branches[history.branch].id, default: []].append(
        (lineStart.step + 1)..<history.step)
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
    case .time(.forward(let count)) where count <= SessionWriter.checkInterval:
      reason = "the replay has only \(history.step - lineStart.step) of these events"
      while history.step < lineStart.step + count { try history.skip(.step) }
    case .time(.breakAt), .time(.breakOff), .time(.watch), .time(.watchOff): break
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
