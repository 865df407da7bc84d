import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Questions
@testable import Screens

/// Uses the fields of the What if menu by their keys.
extension ScreenDriver {
  /// The selected line's words, without the marks of its fields.
  var sentence: String? { menu?.editor?.sentence.text }

  var plannedLines: String? { menu?.plan?.lines.joined(separator: "; ") }

  mutating func focus(on field: QuestionField) throws {
    let fields = try #require(menu?.fields)
    try #require(fields.contains(.item(field)), "\(text)")
    // With one field, Tab would leave the menu for the prompt.
    for _ in fields where fields.count > 1 && menu?.chosenField != .item(field) { press(.tab) }
    try #require(menu?.field == .item(field), "\(text)")
  }

  /// Presses the right arrow in a field until it shows a value.
  mutating func choose(_ value: String, in field: QuestionField) throws {
    try focus(on: field)
    for _ in 0..<20 where menu?.editor?.text(of: field) != value { press(.right) }
    try #require(menu?.editor?.text(of: field) == value, "\(text)")
  }

  /// Goes once round a field, and returns its values.
  mutating func values(of field: QuestionField) throws -> [String] {
    try focus(on: field)
    var values: [String] = []
    while let value = menu?.editor?.text(of: field), value != values.first, values.count < 40 {
      values.append(value)
      press(.right)
    }
    return values
  }

  /// Moves down to the first line that has these words.
  mutating func select(_ words: String) throws {
    press(.home)
    for _ in menu?.items ?? [] where sentence?.contains(words) != true { press(.down) }
    try #require(sentence?.contains(words) == true, "\(text)")
  }

  var faultsInForce: [String] { model.world.faultsInForce.map(\.command.text) }
}

extension QuestionField {
  static func field(_ role: Role, clause: Int = 0) -> QuestionField { .value(role, clause: clause) }
}
