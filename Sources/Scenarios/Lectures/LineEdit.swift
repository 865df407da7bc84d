internal import Language

/// A change that puts other lines in the place of some consecutive lines of a scenario.
struct LineEdit: Sendable {
  let range: Range<Int>
  let lines: [Scenario.Line]

  init(replacing range: Range<Int>, with lines: [Scenario.Line]) {
    self.range = range
    self.lines = lines
  }

  /// Inserts the lines that a note has become.
  init(inserting statements: [Scenario.Statement], of note: NoteIdentity, at index: Int) {
    self.init(replacing: index..<index, with: statements.map { Scenario.Line(0, $0, note: note) })
  }

  /// The new lines take the number of a line that was there, so that the comments keep their places.
  func apply(to scenario: inout Scenario) {
    let neighbour: Scenario.Line? =
      scenario.lines[range].first ?? scenario.lines[..<range.lowerBound].last
    let number: Int = neighbour?.number ?? 1
    scenario.lines.replaceSubrange(
      range, with: lines.map { Scenario.Line(number, $0.statement, note: $0.note) })
  }
}
