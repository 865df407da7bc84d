internal import Cells

/// The marks of the Cluster tab.
extension Scene {
  var clusterLegend: [LegendChapter] {
    [
      LegendChapter(
        title: "Marks of phases",
        lines: [
          (mark(glyphs.received), "a vote that the replica has"),
          (mark(glyphs.kept), "a vote that it still needs for the quorum"),
          (mark(glyphs.empty), "nothing yet"),
          (mark(glyphs.done, .done), "done: executed, accepted, or true"),
          (
            Span("text", .plain.underline),
            "underlined, or coloured in a log: changed by the last step"
          ),
        ]),
      LegendChapter(
        title: "Marks of replicas",
        lines: [
          (mark(glyphs.primary, Style(.leader)), "the primary of its view"),
          (
            mark(glyphs.crashed, .fault),
            "crashed: it sends and receives nothing, and only its disk remains"
          ),
          (mark(glyphs.faulty, .fault), "misbehaves, or has misbehaved"),
          (word("R3'"), "the second of two copies of a replica"),
        ]),
      LegendChapter(
        title: "Marks in the log of a replica",
        lines: [
          (word(text(glyphs.sent) + text(glyphs.got)), "sent, received"),
          (mark(glyphs.differs), "a vote for another request"),
          (mark(glyphs.ladder.refused, .fault), "rejected, by the rule below it"),
          (mark(glyphs.ladder.counts, .done), "zoomed: accepted"),
          (mark(glyphs.ladder.kept), "zoomed: kept for later, or for another request"),
          (mark(glyphs.ladder.late), "zoomed: not needed"),
        ]),
    ]
  }
}
