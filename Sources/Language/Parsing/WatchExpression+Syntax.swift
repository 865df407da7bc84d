internal import PBFT
package import Simulation

/// The keywords that name the replica properties available to the `watch` command.
private let watchExpressionWords = ["view", "status", "executed", "h", "H", "phase", "holds"]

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
  /// Parses a replica and one of its values, as in `R1 view`.
  mutating func watchExpression() throws(LanguageError) -> WatchExpression {
    try watchExpression(of: try replica())
  }

  /// Parses the value to watch, such as `view`, after the replica's name.
  mutating func watchExpression(of replica: ReplicaID) throws(LanguageError) -> WatchExpression {
    let expectedText =
      watchExpressionWords.dropLast(2).joined(separator: ", ") + ", phase 3 or holds x"
    let token = try expectWord(expectedText, among: watchExpressionWords)
    let quantity: WatchExpression.Quantity
    switch token.text {
    case "h": quantity = .low
    case "H": quantity = .high
    default:
      switch token.text.lowercased() {
      case "view": quantity = .view
      case "status": quantity = .status
      case "executed": quantity = .executed
      case "phase": quantity = .phase(try sequence())
      case "holds":
        quantity = .value(key: try text("a key, such as x", maxBytes: Operation.maxTextLength))
      default:
        throw parseError(
          "\(token.quotedExcerpt) cannot be watched", at: token, expectedText,
          among: watchExpressionWords)
      }
    }
    return WatchExpression(replica, quantity)
  }
}

extension Completer {
  /// Returns the completions for a partly typed watch expression.
  func watchExpression(_ typedWords: [String]) -> [Completion] {
    switch (typedWords.count, typedWords.last?.lowercased()) {
    case (0, _): replicaCompletions
    case (1, _):
      watchExpressionWords.map { Completion($0, Self.explanation(ofWatchExpression: $0)) }
    case (2, "phase"): [Completion("1", "a sequence number")]
    case (2, "holds"): [Completion("x", "a key")]
    default: []
    }
  }

  private static func explanation(ofWatchExpression word: String) -> String {
    switch word {
    case "view": "its current view, or the view it is changing to"
    case "status": "primary, backup, view change, catches up or crashed"
    case "executed": "its last executed sequence number"
    case "h": "its low watermark"
    case "H": "its high watermark"
    case "phase": "the phase of a sequence number at this replica"
    default: "the value of a key in its state"
    }
  }
}
