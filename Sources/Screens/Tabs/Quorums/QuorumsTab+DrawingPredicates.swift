internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// States the paper's three predicates for the shown sequence number and one replica.
extension QuorumsDrawing {
  /// The rows of the predicates with their arguments, and of those with their definitions too.
  private static let compactRowCount: Int = 2
  private static let fullRowCount: Int = 4
  private static let minColumnsForDefinitions: Int = 110
  /// Outside lessons, a table that keeps this many rows gives up one for the predicates.
  private static let minTableRows: Int = 9

  /// The predicates could give away the answer to a question.
  func showsPredicates(_ content: QuorumsContent) -> Bool {
    content.hasVotes && scene.mayShow.answers && scene.showsSentencesOfTab
  }

  /// Returns the rows that the predicates get of a region that they share with the table.
  func predicateRowCount(_ content: QuorumsContent, in region: Region, tableRows: Int) -> Int {
    guard showsPredicates(content) else { return 0 }
    let spareRows = region.rows - tableRows
    if spareRows >= Self.fullRowCount, region.columns >= Self.minColumnsForDefinitions {
      return Self.fullRowCount
    }
    if spareRows > 0 { return min(spareRows, Self.compactRowCount) }
    return !scene.isInLesson && region.rows > Self.minTableRows ? 1 : 0
  }

  func drawPredicates(_ buffer: inout CellBuffer, _ region: Region) {
    guard region.rows > 0 else { return }
    let area = region.inset(left: Scene.labelColumnWidth + 1, right: 1)
    let words = predicateFormatter(at: tab.replicaOfPredicates(in: scene))
    buffer.put("paper", at: region.origin.moved(right: 1), style: Style(.label, .bold))
    let lines =
      switch region.rows {
      case Self.fullRowCount: fullLines(words)
      case Self.compactRowCount: compactLines(words, width: area.columns)
      default: [singleLine(words, width: area.columns)]
      }
    scene.putLines(&buffer, lines, in: area)
  }

  /// Returns the predicates at a replica as one line, for plain mode and the web page.
  func predicateSentence(at id: ReplicaID) -> String {
    let words = predicateFormatter(at: id)
    return "\(words.arguments): " + words.all.map { "\($0.name) is \($0.value)" }.joinedAsList()
  }

  private func predicateFormatter(at id: ReplicaID) -> PredicateFormatter {
    PredicateFormatter(LogPredicates(shownSequence, at: id, in: world), formatter)
  }

  private func fullLines(_ words: PredicateFormatter) -> [[Span]] {
    let nameWidth = words.committedLocal.name.columns + 2
    return [[Span("Section 4.2, \(words.arguments):", .label)]]
      + words.all.map {
        [Span($0.name.leftAligned(nameWidth))] + padded([value(of: $0)], to: 9)
          + [Span($0.definition, .muted)]
      }
  }

  private func compactLines(_ words: PredicateFormatter, width: Int) -> [[Span]] {
    func lines(separator: String) -> [[Span]] {
      func cell(_ statement: PredicateFormatter.Statement) -> [Span] {
        [Span(statement.name.replacing(", ", with: separator) + ": "), value(of: statement)]
      }
      let firstColumnWidth = cell(words.prepared)[0].columns + 9
      return [
        padded(cell(words.prepared), to: firstColumnWidth) + cell(words.committedLocal),
        padded(cell(words.committed), to: firstColumnWidth) + [Span(words.arguments, .label)],
      ]
    }
    let spaced = lines(separator: ", ")
    return spaced.allSatisfy { $0.columns <= width } ? spaced : lines(separator: ",")
  }

  private func singleLine(_ words: PredicateFormatter, width: Int) -> [Span] {
    func line(_ name: (PredicateFormatter.Statement) -> String) -> [Span] {
      Array(words.all.map { [mark(of: $0), Span(" " + name($0))] }.joined(separator: ["  "]))
    }
    let arguments = [Span("  " + words.arguments, .label)]
    return firstFitting(
      width, [line(\.name) + arguments, line(\.shortName) + arguments, line(\.shortName)])
  }

  private func mark(of statement: PredicateFormatter.Statement) -> Span {
    switch statement.truth {
    case .holds: Span(text(glyphs.done), .success)
    case .fails: Span(text(glyphs.rejected))
    case .unknown: Span("?", .muted)
    }
  }

  private func value(of statement: PredicateFormatter.Statement) -> Span {
    switch statement.truth {
    case .holds: Span(statement.value, .success.bold)
    case .fails: Span(statement.value, .plain.bold)
    case .unknown: Span(statement.value, .muted)
    }
  }

  private func padded(_ spans: [Span], to width: Int) -> [Span] {
    spans + [Span("".leftAligned(width - spans.columns))]
  }
}
