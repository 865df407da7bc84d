import PBFT
import Simulation

extension SyntaxGenerator {
  /// The number of command variants that `historyCommand(form:)` can generate.
  static let historyCommandVariantCount = 16

  /// Returns a command that navigates or annotates the history, with random arguments; `form`
  /// selects the command.
  mutating func historyCommand(form: Int) -> TimeCommand {
    switch form {
    case 0: .forward(1 + integer(below: 2_000))
    case 1: .back(1 + integer(below: 3))
    case 2: .backFor(duration())
    case 3: .backUntil(condition(depth: 3))
    case 4: .next(navigationTarget())
    case 5: .previous(navigationTarget())
    case 6:
      .goTo(step: valueOrNil { $0.integer(below: 100_000) }, branch: valueOrNil { $0.branchName() })
    case 7: .name(branchName())
    case 8: .note(text())
    case 9: .breakAt(condition(depth: 3))
    case 10: .breakOff(valueOrNil { $0.condition(depth: 2) })
    case 11: .goTo(step: 0, branch: nil)
    case 12: .watch(watchExpression())
    case 13: .watchOff(valueOrNil { $0.watchExpression() })
    case 14: .goToTime(Instant(microseconds: duration().microseconds))
    default: .forget(branchName())
    }
  }

  mutating func navigationTarget() -> NavigationTarget {
    switch integer(below: 4) {
    case 0: .at(replica())
    case 1: .change(watchExpression())
    default: pick(NavigationTarget.withoutArguments)
    }
  }

  mutating func watchExpression() -> WatchExpression {
    WatchExpression(
      replica(),
      pick([
        .view, .low, .high, .executed, .status, .phase(SequenceNumber(1 + integer(below: 30))),
        .value(key: text()),
      ]))
  }

  mutating func branchName() -> String {
    while true {
      let alphabet = Array("aZ09-_endstrofCR2")
      let name = String(
        (0..<(1 + integer(below: Branch.maxNameLength))).map { _ in pick(alphabet) })
      if Branch.isValidName(name) { return name }
    }
  }
}
