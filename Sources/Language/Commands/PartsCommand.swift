/// A command on the list of lessons and questions, whose entries are numbered from 1.
package enum PartsCommand: Hashable, Sendable {
  case list
  case play(Int)
  case rename(Int, String)
  case move(Int, to: Int)
  case delete(ClosedRange<Int>)
  /// Reverses the latest renaming, move or deletion.
  case undo

  private static let number: Operand<Int> = Operand("N") {
    $0.offer("1", "the number of a part")
    return try $0.expectNumber(as: "a part", "a number from the list of `parts`")
  }

  private static let range: Operand<ClosedRange<Int>> = Operand("N [to N]") {
    let first = try number.read(&$0)
    guard $0.consume("to") else { return first...first }
    let last = try $0.expectNumber(as: "a later part", "\(first) or more", in: first...Int.max)
    return first...last
  }

  private static let table: CommandTable<Self> = CommandTable([
    CommandRecord("play", number, help: "play from this part on", as: Self.play),
    CommandRecord("rename", number, .text, help: "change a title", as: Self.rename),
    CommandRecord("move", number, number, help: "move a part to a position", as: Self.move),
    CommandRecord("delete", range, help: "take parts off the list", as: Self.delete),
    CommandRecord("undo", help: "undo the latest change to the list") { .undo },
  ])

  /// Parses what follows the keyword `parts`.
  package init(from parser: inout Parser) throws(LanguageError) {
    self = parser.isAtEnd ? .list : try parser.parse(Self.table, as: "an action")
  }

  package var text: String {
    switch self {
    case .list: "parts"
    case .play(let number): "parts play \(number)"
    case .rename(let number, let title): "parts rename \(number) \(quoted(title))"
    case .move(let number, let position): "parts move \(number) \(position)"
    case .delete(let numbers):
      "parts delete \(numbers.lowerBound)"
        + (numbers.upperBound > numbers.lowerBound ? " to \(numbers.upperBound)" : "")
    case .undo: "parts undo"
    }
  }
}
