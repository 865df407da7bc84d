internal import PBFT
package import Simulation

extension WatchExpression {
  /// The expression in command syntax, such as `R1 view`, `R1 phase 3` or `R1 holds x`.
  package var text: String { "\(replica) \(quantity.text)" }
}

extension WatchExpression.Quantity {
  /// The quantity in command syntax, such as `view` or `phase 3`.
  package var text: String {
    switch self {
    case .view: "view"
    case .low: "h"
    case .high: "H"
    case .executed: "executed"
    case .status: "status"
    case .phase(let n): "phase \(n.number)"
    case .value(let key): "holds \(quotedIfNeeded(key))"
    }
  }
}

extension WatchExpression.Value {
  /// The value as displayed, such as `3`, `view change`, `prepared` or `"a b"`.
  package var text: String {
    switch self {
    // `View.name` prints a two-part view or Paxos ballot in the form `1.2`, and any other number as
    // a plain integer.
    case .number(let number): View(number).name
    case .status(let status): status.rawValue
    case .milestone(let phase): phase?.name ?? "not proposed"
    case .text(let text): text.map(quotedIfNeeded) ?? "nothing"
    }
  }
}

extension NavigationTarget {
  /// The destination of a jump in the history, as written in a command, such as `view`, `at R2` or
  /// `change R1 view`.
  package var text: String {
    if case .change(let watchExpression) = self {
      "\(keyword) \(watchExpression.text)"
    } else {
      keyword
    }
  }
}

extension Parser {
  /// Parses the value to watch, such as `view`, after the replica's name.
  mutating func watchExpression(of replica: ReplicaID) throws(LanguageError) -> WatchExpression {
    WatchExpression(replica, try parse(WatchExpression.Quantity.table, as: "a value to watch"))
  }
}
