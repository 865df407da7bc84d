internal import Cells

/// The marks that the page Ladder has brought in.
extension Scene {
  var ladderLegend: [LegendChapter] {
    [LegendChapter(title: "Message symbols (all tabs)", lines: diagramRowMarks)]
  }

  /// Those of messages stand for the same on every page.
  private var diagramRowMarks: [(mark: Span, meaning: String)] {
    let ladder = glyphs.delivery
    let heads = ladderMarks.map { mark in
      let left = mark.left == mark.right ? "" : text(mark.left)
      return (mark: word(text(mark.right) + left), meaning: mark.meaning)
    }
    let travelling = ladder.travelling == glyphs.mark ? "" : text(ladder.travelling)
    return heads + [
      (mark(ladder.unknown), "outcome still loading"),
      (mark(glyphs.received), "the sender"),
      (
        word(text(glyphs.mark) + travelling),
        "a local event; on an arrow during a run, the current position of the message"
      ),
      (
        word(text(ladder.copiedPath) + text(ladder.copiedPath)), "the arrow of a duplicated message"
      ),
      (
        word(text(glyphs.dashed) + text(glyphs.dashed)),
        "an injected fault or a violation, drawn across all replicas"
      ),
      (
        mark(glyphs.dashedDown),
        "a replica or client with a faulty link; the top row of the screen names the link"
      ),
    ]
  }
}
