internal import PBFT
package import Simulation

/// A fault that was injected on a branch, with the commands that are taken back together.
///
/// Stopping one kind of message takes several commands: `cut` for later copies, and `drop each` for those in flight.
/// Given in a row, they are one fault. Any other fault is one command.
package struct PastFault: Hashable, Sendable {
  /// The step that its first command led to.
  package let step: Int
  package private(set) var commands: [Command]

  /// The faults that these commands of a branch make up.
  static func all(in commands: [(step: Int, command: Command)]) -> [PastFault] {
    commands.reduce(into: []) { faults, next in
      if faults.last?.isContinued(by: next.command, at: next.step) == true {
        faults[faults.count - 1].commands.append(next.command)
      } else {
        faults.append(PastFault(step: next.step, commands: [next.command]))
      }
    }
  }

  private func isContinued(by command: Command, at next: Int) -> Bool {
    guard next == step + commands.count, case .cut(let first) = commands[0],
      let kind = first.only.kind
    else { return false }
    return switch command {
    case .cut(let pattern), .each(.drop, let pattern): pattern.only.kind == kind
    default: false
    }
  }
}

extension History {
  /// The faults that were injected on the present line up to the present step.
  package var faults: [PastFault] {
    PastFault.all(in: recordedCommands(upTo: step).filter(\.command.isFault))
  }
}
