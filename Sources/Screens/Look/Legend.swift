internal import Cells
internal import PBFT

/// A part of the legend: marks and letters, each with what it stands for.
struct LegendChapter {
  let title: String
  let lines: [(mark: Span, meaning: String)]
}

/// Every mark and every letter that the pages use: first those that a page has brought in, then those of all.
extension Scene {
  var legend: [LegendChapter] {
    Page.allCases.flatMap { $0.entry.legend(self) } + [
      LegendChapter(title: "Marks of lists and bars", lines: listMarks),
      LegendChapter(title: "Marks on the line of time", lines: timeMarks),
      LegendChapter(title: "Letters of messages", lines: kindLetters),
      LegendChapter(title: "Letters and numbers", lines: letters),
      LegendChapter(title: "Two branches side by side", lines: comparisonLetters),
    ]
  }

  func mark(_ glyph: Unicode.Scalar, _ style: Style = Style(.key)) -> Span {
    Span(text(glyph), style)
  }

  func word(_ text: String) -> Span { Span(text, Style(.key)) }

  private var listMarks: [(mark: Span, meaning: String)] {
    [
      (mark(glyphs.arrowRight, Style(.focus)), "the chosen line"),
      (
        word(text(glyphs.arrowUp) + text(glyphs.arrowDown)),
        "there is more above, below; before a number: the keys that choose another"
      ),
      (mark(glyphs.full, Style(.focus)), "the visible part, or the filled part"),
      (mark(glyphs.shade), "the part that is not filled yet"),
      (mark(glyphs.margin, Style(.lesson)), "the lesson speaks"),
      (mark(glyphs.ellipsis), "something is cut off here"),
    ]
  }

  private var timeMarks: [(mark: Span, meaning: String)] {
    let marks: [(TimelineMark, String)] = [
      (.here, "the present moment"), (.view(1), "view 1 is entered"),
      (.viewChange, "a view change begins or goes on"),
      (.fault, "something is broken or mended by hand"),
      (.checkpoint, "a stable checkpoint"), (.note, "a note"), (.violation, "a violation"),
      (.fork, "another branch begins"),
    ]
    return marks.map { (span($0.0), $0.1) }
  }

  private var kindLetters: [(mark: Span, meaning: String)] {
    let said: [Message.Kind: String] = [
      .request: "a client asks for an operation",
      .prePrepare: "the primary gives a request its sequence number",
      .prepare: "a backup agrees to that, in this view",
      .commit: "a replica has seen that 2f + 1 agree, so that it holds in all later views",
      .reply: "the result for the client, which needs f + 1 that agree",
      .checkpoint: "the digest of the sender's state after a sequence number",
      .viewChange: "asks for the next view, and proves what it has prepared",
      .newView: "the new primary proves that its view may begin, and what it takes over",
      .status: "says what its sender has and lacks, so that others can help",
      .fetch: "asks for a request or a state that is known by its digest only",
      .data: "the answer to a FETCH",
      .epoch: "other members have taken over: who they are, and the proof of it",
    ]
    return Message.Kind.allCases.map { kind in
      (
        Span(kind.short, Style(Role(kind), .bold)),
        "\(kind.rawValue): \(cluster.counted(said[kind] ?? ""))"
      )
    }
  }

  private var letters: [(mark: Span, meaning: String)] {
    [
      (word("v0"), "view 0; its primary is R0, the next view's is R1"),
      (word("n3"), "sequence number 3"),
      (
        word("A B C"),
        "requests, in the order in which they were proposed; null, or - in a narrow place: the null request"
      ),

      (
        word("2/2"),
        "has 2 of the 2 votes that are needed: \(settings.need(.prepares)) PREPAREs, or "
          + "\(settings.need(.quorum)) COMMITs"
      ),
      (word("early"), "votes that arrived before they can count"),
      (
        word("h H"),
        "the watermarks: h is the last stable checkpoint; only numbers above it, up to H, are taken"
      ),
      (
        word(text(glyphs.tick) + text(glyphs.empty)),
        "between h and H: executed, and not yet; when a checkpoint becomes stable, h moves up to it"
      ),
      (word("T=500ms"), "a replica with a view-change timeout of its own"),
      (word("alice/3"), "alice's request with timestamp 3"),
      (word("#31"), "a copy of a message on its way to one recipient"),
      (word("~a41f"), "the state of the world: the same digits, the same state"),
      (word("f"), "how many replicas may be faulty: n is at least 3f + 1"),
    ]
  }

  private var comparisonLetters: [(mark: Span, meaning: String)] {
    [
      (mark(glyphs.differs, Style(.notice, .bold)), "differs from the other side"),
      (word("3c PCX"), "number 3 with digest c is prepared, committed, executed; a dot where not"),
      (word("h0-10"), "the watermarks h = 0 and H = 10"),
      (word("s5 x3"), "the stable checkpoint and the last executed number"),
    ]
  }
}
