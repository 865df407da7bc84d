internal import Cells
internal import Evidence
internal import Language
internal import Simulation

/// Draws an outcome below the picture: the verdict, and as much of the reason as fits.
struct OutcomeCaption: Drawing {
  let scene: Scene
  let outcome: ShownOutcome

  private static let indent: Int = 2

  private var verdict: String { outcome.sentencesWithTask[0].escapingControlCharacters }

  private var reason: [Span] {
    if outcome.isSearching { return [Span("Looking for the reason; Esc stops.", .muted)] }
    let text: String = outcome.sentencesWithTask.dropFirst().joined(separator: " ")
    return text.isEmpty ? [] : [Span(text.escapingControlCharacters)]
  }

  private func verdictSpans(isBold: Bool) -> [Span] {
    let boldStyle: Style = outcome.outcome.progress.violation == nil ? .plain.bold : .fault
    return CommentaryDrawing(scene: scene).stopLabel + [Span(verdict, isBold ? boldStyle : .plain)]
  }

  private static func textWidth(_ columns: Int) -> Int { columns - indent - 1 }

  /// Returns the rows that the caption takes on a screen of this width.
  func rowCount(columns: Int) -> Int {
    let width: Int = Self.textWidth(columns)
    let rows: Int = [verdictSpans(isBold: true), reason].reduce(0) {
      $0 + $1.wrapped(width: width).count
    }
    return min(rows, BodyLayout.maxProseRows)
  }

  /// Returns whether the whole text fits into a region.
  func fits(_ region: Region) -> Bool { wholeLines(in: region, isBold: true) != nil }

  /// The verdict has a row of its own if there is room.
  private func wholeLines(in region: Region, isBold: Bool) -> [[Span]]? {
    let width: Int = Self.textWidth(region.columns)
    let verdict: [Span] = verdictSpans(isBold: isBold)
    let apart: [[Span]] = verdict.wrapped(width: width) + reason.wrapped(width: width)
    if apart.count <= region.rows { return apart }
    let together: [[Span]] = (verdict + [" "] + reason).wrapped(width: width)
    return together.count <= region.rows ? together : nil
  }

  /// Returns the whole sentences that fit, and the key for the rest.
  private func shortenedLines(in region: Region, isBold: Bool) -> [[Span]] {
    let width: Int = Self.textWidth(region.columns)
    let verdict: [Span] = verdictSpans(isBold: isBold)
    let hint: [Span] = [" "] + scene.keyHints([(.explainProgress, "more")])
    var sentences: ArraySlice<String> = outcome.sentencesWithTask.dropFirst().dropLast()
    while !sentences.isEmpty {
      let reason: Span = Span(" " + sentences.joined(separator: " ").escapingControlCharacters)
      let lines: [[Span]] = (verdict + [reason] + hint).wrapped(width: width)
      if lines.count <= region.rows { return lines }
      sentences = sentences.dropLast()
    }
    return scene.wrap(verdict + hint, Size(columns: width, rows: region.rows))
  }

  func draw(_ buffer: inout CellBuffer, _ region: Region, isBold: Bool) {
    let lines: [[Span]] =
      wholeLines(in: region, isBold: isBold) ?? shortenedLines(in: region, isBold: isBold)
    buffer.drawVerticalLine(
      at: region.origin, length: lines.count, glyph: glyphs.marginBar, style: Style(.lesson))
    scene.putLines(&buffer, lines, in: region.inset(left: Self.indent, right: 1))
  }
}
