internal import Cells

/// The marks of the Cluster tab.
extension Scene {
  var clusterLegend: [LegendChapter] {
    [
      LegendChapter(
        title: "Phase symbols",
        lines: [
          (mark(glyphs.received), "a vote received, such as a PREPARE or COMMIT"),
          (mark(glyphs.kept), "a vote still needed for the quorum"),
          (mark(glyphs.empty), "nothing yet"),
          (mark(glyphs.done, .done), "done: executed, accepted, or true"),
          (
            Span("text", .plain.underline),
            "underlined, or coloured in a log: changed by the last step"
          ),
        ]),
      LegendChapter(
        title: "Replica symbols",
        lines: [
          (mark(glyphs.primary, Style(.leader)), "the primary of its view"),
          (
            mark(glyphs.crashed, .fault),
            "crashed: sends and receives nothing, and keeps only its disk"
          ),
          (mark(glyphs.faulty, .fault), "is or was Byzantine, or has lost its disk"),
          (word("R3'"), "a second copy of R3 with the same key, started by :twin"),
        ]),
      LegendChapter(
        title: "Symbols in a replica's log",
        lines: [
          (word(text(glyphs.sent) + text(glyphs.got)), "sent, received"),
          (mark(glyphs.differs), "a vote for another request"),
          (mark(glyphs.delivery.refused, .fault), "rejected; the next line gives the reason"),
          (mark(glyphs.delivery.counts, .done), "accepted (shown when zoomed)"),
          (
            mark(glyphs.delivery.kept),
            "buffered, or a vote for another request (shown when zoomed)"
          ),
          (mark(glyphs.delivery.late), "not needed (shown when zoomed)"),
        ]),
    ]
  }
}
