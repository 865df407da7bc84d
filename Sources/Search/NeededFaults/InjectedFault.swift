internal import PBFT
package import Simulation

/// A fault that was injected earlier in a run, with the commands that caused it.
///
/// Most faults consist of one command. Some need several, which must be undone together. For
/// example, to block COMMITs, a `cut` command stops future ones and a `drop each` command removes
/// those in flight.
package struct InjectedFault: Hashable, Sendable {
  /// The step at which the fault's first command was performed.
  package let step: Int
  package private(set) var commands: [Command]

  /// Groups the commands into faults.
  ///
  /// Normally each command is a separate fault. Consecutive commands that block the same kind of
  /// message, such as COMMIT, form one fault if the first of them is a `cut`.
  static func all(in commands: [(step: Int, command: Command)]) -> [InjectedFault] {
    commands.reduce(into: []) { faults, next in
      if faults.last?.shouldInclude(next.command, at: next.step) == true {
        faults[faults.count - 1].commands.append(next.command)
      } else {
        faults.append(InjectedFault(step: next.step, commands: [next.command]))
      }
    }
  }

  private func shouldInclude(_ command: Command, at commandStep: Int) -> Bool {
    guard commandStep == step + commands.count, case .cut(let blockedLinks) = commands[0],
      let kind = blockedLinks.filter.kind
    else { return false }
    return switch command {
    case .cut(let pattern), .each(.drop, let pattern): pattern.filter.kind == kind
    default: false
    }
  }
}

extension History {
  /// The faults injected on the current branch up to the current step.
  package var faults: [InjectedFault] {
    InjectedFault.all(in: recordedCommands(upTo: step).filter(\.command.isFault))
  }
}
