internal import Cells

/// A titled section of the legend, listing symbols and their meanings.
struct LegendSection {
  let title: String
  let lines: [(mark: Span, meaning: String)]
}

/// Builds the legend: first the symbols of each tab, then those that all tabs share.
struct LegendDrawing: Drawing {
  let scene: Scene

  var legend: [LegendSection] {
    Tab.allCases.flatMap { $0.definition.legend(scene) } + [
      LegendSection(title: "Symbols in the picture of two quorums", lines: overlapEntries),
      LegendSection(title: "Symbols in lists and bars", lines: listAndBarEntries),
      LegendSection(title: "Symbols on the timeline bar", lines: timelineEntries),
      LegendSection(title: "Letters for message types", lines: messageKindEntries),
      LegendSection(title: "Letters and numbers", lines: notationEntries),
    ]
  }

  private var overlapEntries: [(mark: Span, meaning: String)] {
    [
      (Span.symbol(glyphs.barFilled), "a member; a digit says how often its vote was counted"),
      (Span.symbol(glyphs.arrowUp, .success), "a replica in both quorums"),
      (Span.symbol(glyphs.faulty, .fault), "a Byzantine replica, or a forged vote"),
      (Span.symbol(glyphs.incomplete, Style(.notice)), "an empty place in a quorum"),
    ]
  }

  private var listAndBarEntries: [(mark: Span, meaning: String)] {
    [
      (Span.symbol(glyphs.arrowRight, Style(.focus)), "the selected row"),
      (
        Span.symbol(word: text(glyphs.arrowUp) + text(glyphs.arrowDown)),
        "more rows above or below; before a number, the arrow keys change that number"
      ),
      (
        Span.symbol(glyphs.barFilled, Style(.focus)),
        "the visible part of a list, or the filled part of a bar"
      ),
      (Span.symbol(glyphs.barUnfilled), "the unfilled part of a bar"),
      (Span.symbol(glyphs.marginBar, Style(.lesson)), "a lesson's text or an outcome"),
      (Span.symbol(glyphs.ellipsis), "truncated text"),
    ]
  }

  private var timelineEntries: [(mark: Span, meaning: String)] {
    let symbolMeanings: [(TimelineMark, String)] = [
      (.currentStep, "the current step"), (.fault, "a fault is injected"),
      (.repair, "a fault is repaired"),
      (.note, "a note"),
      (.violation, "an invariant is violated"),
      (.fork, "another branch starts"),
    ]
    return symbolMeanings.map { (TimelineRowDrawing(scene: scene).styledSymbol($0.0), $0.1) }
  }
}

extension Span {
  /// Returns a span that shows a glyph in the legend's symbol column.
  static func symbol(_ glyph: Unicode.Scalar, _ style: Style = Style(.key)) -> Span {
    Span(Screens.text(glyph), style)
  }

  static func symbol(word: String) -> Span { Span(word, Style(.key)) }
}
