public import PBFT

/// What was done on a branch, in the words of a session.
public enum Deed: Hashable, Sendable {
  /// So many events happened, one after the other.
  case steps(Int)
  /// Time passed without an event: how a run ends.
  case wait(Duration)
  case command(Command)
  /// A command of a saved session that no longer applied when it was replayed.
  case skipped(Command)
}

/// A history as a list of deeds, so that it can be played again.
extension History {
  /// What was done on a branch after one step and up to another, both its own.
  public func deeds(of branch: Int, after first: Int, upTo last: Int) -> [Deed] {
    let branch = branches[branch]
    var deeds: [Deed] = []
    for action in branch.actions[(first - branch.fork)..<(last - branch.fork)] {
      if action == .step, case .steps(let count)? = deeds.last {
        deeds[deeds.count - 1] = .steps(count + 1)
      } else {
        deeds.append(Deed(action))
      }
    }
    return deeds
  }

  /// What was done next on this line; nil at its end.
  public var nextDeed: Deed? { deed(after: step) }

  /// The command that a replay skipped at a step because it no longer applied; nil at any other step.
  package func skippedCommand(at step: Int) -> Command? {
    guard step > 0, step <= end, case .skipped(let command) = action(after: step - 1) else {
      return nil
    }
    return command
  }

  /// What was done after a step of this line; nil at its end.
  public func deed(after step: Int) -> Deed? {
    (0..<end).contains(step) ? Deed(action(after: step)) : nil
  }
}

extension Deed {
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
