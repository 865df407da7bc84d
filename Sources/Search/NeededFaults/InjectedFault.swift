internal import PBFT
package import Simulation

/// A fault that was injected earlier in a run.
///
/// It holds the commands that caused it, so that they can be undone together. Most faults take one
/// command. Blocking one kind of message takes several in a row: `cut` blocks future messages, and
/// `drop each` removes those in flight.
package struct InjectedFault: Hashable, Sendable {
  /// The step at which the fault's first command was performed.
  package let step: Int
  package private(set) var commands: [Command]

  /// Returns the faults that these commands injected; consecutive commands that block the same kind
  /// of message form one fault.
  static func all(in commands: [(step: Int, command: Command)]) -> [InjectedFault] {
    commands.reduce(into: []) { faults, next in
      if faults.last?.isContinued(by: next.command, at: next.step) == true {
        faults[faults.count - 1].commands.append(next.command)
      } else {
        faults.append(InjectedFault(step: next.step, commands: [next.command]))
      }
    }
  }

  private func isContinued(by command: Command, at commandStep: Int) -> Bool {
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
