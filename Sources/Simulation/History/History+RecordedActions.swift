public import PBFT

/// An entry in a saved session: a number of simulation steps, a wait, or a command.
public enum RecordedAction: Hashable, Sendable {
  /// The given number of consecutive simulation steps, each of which processed one event.
  case steps(Int)
  /// Time passed without an event, as at the end of a `run` command.
  case wait(Duration)
  case command(Command)
  /// A command from a saved session that was skipped during replay because it was no longer valid.
  case skipped(Command)
}

/// Lists the actions recorded in a history, so that they can be replayed.
extension History {
  /// Returns whether the step after this one is a recorded command.
  package func hasCommand(after step: Int) -> Bool {
    recordedAction(after: step)?.isCommand ?? false
  }

  /// Returns the actions recorded on a branch after step `first`, up to step `last`.
  ///
  /// Both steps must lie between the step at which the branch forked and its end.
  public func recordedActions(of branch: Int, after first: Int, upTo last: Int) -> [RecordedAction]
  {
    let branch = branches[branch]
    var result: [RecordedAction] = []
    let indices = (first - branch.forkStep)..<(last - branch.forkStep)
    var next = indices.lowerBound
    for (index, action) in branch.actions.nonStepActions(in: indices) {
      if index > next { result.append(.steps(index - next)) }
      result.append(RecordedAction(action))
      next = index + 1
    }
    if indices.upperBound > next { result.append(.steps(indices.upperBound - next)) }
    return result
  }

  /// Returns the actions that lead from step `first` to step `last` on the current branch.
  ///
  /// Actions from before the branch forked are read from its ancestors.
  package func recordedActions(after first: Int = 0, upTo last: Int) -> [RecordedAction] {
    path(of: branch).filter { max($0.firstStep, first + 1) <= min($0.lastStep, last) }.flatMap {
      recordedActions(
        of: $0.branch, after: max($0.firstStep - 1, first), upTo: min($0.lastStep, last))
    }
  }

  /// Returns the commands of the current branch and its ancestors between two steps, each with its
  /// step.
  package func recordedCommands(after first: Int = 0, upTo last: Int) -> [(
    step: Int, command: Command
  )] {
    var (step, commands): (Int, [(step: Int, command: Command)]) = (first, [])
    for action in recordedActions(after: first, upTo: last) {
      if case .steps(let count) = action { step += count } else { step += 1 }
      if case .command(let command) = action { commands.append((step, command)) }
    }
    return commands
  }

  /// Returns the step of the current branch's last command at or before `last`.
  package func stepOfLastCommand(upTo last: Int) -> Int? {
    for segment in path(of: branch).reversed() {
      let count: Int = min(segment.lastStep, last) + 1 - segment.firstStep
      if let index = branches[segment.branch].actions.indexOfLastCommand(before: count) {
        return segment.firstStep + index
      }
    }
    return nil
  }

  /// The command recorded right after the current step; nil if the next action is not a command.
  package var nextCommand: Command? {
    if case .command(let command)? = nextRecordedAction { command } else { nil }
  }

  /// The action recorded after the current step; nil at the end of the branch.
  public var nextRecordedAction: RecordedAction? { recordedAction(after: step) }

  /// Takes one step in a copy of the simulation: the recorded one, or else the next event.
  package func advance(_ copy: inout World) -> [TraceEvent] {
    (try? Self.apply(copy.step < end ? action(after: copy.step) : .step, on: &copy)) ?? []
  }

  /// Returns the command that was skipped at `step`, if any.
  ///
  /// Replaying a saved session skips the commands that are no longer valid.
  package func skippedCommand(at step: Int) -> Command? {
    guard step > 0, step <= end, case .skipped(let command) = action(after: step - 1) else {
      return nil
    }
    return command
  }

  /// Returns the action recorded after a step of the current branch; nil at the end of the branch.
  public func recordedAction(after step: Int) -> RecordedAction? {
    (0..<end).contains(step) ? RecordedAction(action(after: step)) : nil
  }
}

extension RecordedAction {
  package var isCommand: Bool { if case .command = self { true } else { false } }

  fileprivate init(_ action: History.Action) {
    self =
      switch action {
      case .step: .steps(1)
      case .wait(let from, let to):
        .wait(Duration(microseconds: to.microseconds - from.microseconds))
      case .command(let command): .command(command)
      case .skipped(let command): .skipped(command)
      }
  }
}
