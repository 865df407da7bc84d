/// One command or line of the menu among those that make up a question.
package struct QuestionPart: Hashable, Sendable {
  /// What a part is, which decides how a sentence can include it.
  package enum Kind: Hashable, Sendable {
    indirect case command(Command)
    /// A text with its own subject, such as "R0 crashes".
    case clause
    /// A text such as "lose every COMMIT".
    case imperative
    /// A text that begins "without the rule".
    case missingRule
    case replicaCount(Int)
    /// Assignments such as `batch=4`, without any explanation that the text adds.
    case settings(String)
  }

  package static let separator: String = "; "

  /// The part as it is listed and saved.
  package let text: String
  package let kind: Kind

  package init(_ text: String, _ kind: Kind) {
    self.text = text
    self.kind = kind
  }

  package var command: Command? { if case .command(let command) = kind { command } else { nil } }
}

extension [QuestionPart] {
  package var text: String { map(\.text).joined(separator: QuestionPart.separator) }

  /// Returns parts whose text has at most this many Unicode scalars, and ends in "..." if it is cut.
  func shortened(to maxScalars: Int) -> [QuestionPart] {
    guard text.unicodeScalars.count > maxScalars else { return self }
    let ellipsis = "..."
    var remainder = text.unicodeScalars.prefix(maxScalars - ellipsis.count)
    var kept: [QuestionPart] = []
    for part in self {
      let length = part.text.unicodeScalars.count + QuestionPart.separator.count
      guard length <= remainder.count else {
        let kind: QuestionPart.Kind = part.command == nil ? part.kind : .clause
        return kept + [QuestionPart(String(remainder) + ellipsis, kind)]
      }
      kept.append(part)
      remainder = remainder.dropFirst(length)
    }
    return kept
  }
}
