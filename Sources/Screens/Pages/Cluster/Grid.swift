internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The phases of each sequence number at one replica, with their tallies.
extension Scene {
  /// How many rows of numbers a pane shows when it has `rows` rows for them, their heading and the log.
  func gridRows(_ replica: Replica, of rows: Int) -> Int {
    // The same for every replica, so that the panes can be compared.
    let most = world.pbftReplicas.map { activeNumbers($0).count }.max() ?? 0
    let log = min(5, rows / 2)
    return max(0, min(max(most, 1), rows - 1 - log))
  }

  /// The numbers in use, from the first to the last.
  private func activeNumbers(_ replica: Replica) -> ClosedRange<Int> {
    let first = replica.low.next.number
    let last = world.numbersInUse(at: replica).last?.sequence.number ?? first
    return first...max(first, last)
  }

  func drawGrid(_ buffer: inout CellBuffer, _ region: Region, _ replica: Replica) {
    let layout = Columns(width: region.columns)
    buffer.put(layout.heading, at: region.origin, style: .label, maxWidth: region.columns)
    let was = before.pbft(replica.id) ?? replica
    for (row, number) in gridNumbers(replica, rows: region.rows - 1).enumerated() {
      let spans = gridRow(replica, was, SequenceNumber(number), layout)
      buffer.put(
        spans, at: Position(x: region.x, y: region.y + 1 + row), maxWidth: region.columns)
    }
  }

  /// The numbers that `rows` rows show: the last of those in use.
  func gridNumbers(_ replica: Replica, rows: Int) -> [Int] {
    let active = activeNumbers(replica)
    let first = max(active.lowerBound, active.upperBound - rows + 1)
    return rows > 0 ? Array((first...active.upperBound).prefix(rows)) : []
  }

  private func gridRow(
    _ replica: Replica, _ was: Replica, _ n: SequenceNumber, _ layout: Columns
  ) -> [Span] {
    let (now, then) = (world.facts(of: n, at: replica), before.facts(of: n, at: was))
    // The one that was chosen is the one that Quorums shows.
    let style: Style =
      n == model.quorums.sequence ? Style(.focus, .underline) : now.isKnown ? .plain : .quiet
    let number = Span(String(n.number).right(layout.number), style)
    let executed = executed(now, replica, was, layout)
    guard let prePrepare = now.prePrepare else {
      return [number] + unproposed(now, then, layout) + [Span(layout.end), executed]
    }
    return [number] + proposal(prePrepare, now, then, layout)
      + tally(now.prepares, then.prepares, .prepare, layout)
      + tally(now.commits, then.commits, .commit, layout)
      + [Span(layout.end), executed]
  }

  /// Whether it has executed the number, and what, where that is not what it accepts there now.
  private func executed(
    _ number: NumberFacts, _ replica: Replica, _ was: Replica, _ layout: Columns
  ) -> Span {
    let n = number.sequence
    let isNew = (n <= replica.lastExecuted) != (n <= was.lastExecuted)
    guard n <= replica.lastExecuted else {
      return Span(text(glyphs.empty), .quiet.changed(if: isNew))
    }
    if let other = world.executed(insteadOf: number.digest, at: n, by: replica.id) {
      let name = layout.hasWords ? " \(letter(other))" : ""
      return Span(text(glyphs.differs) + name, Style(.fault).changed(if: isNew))
    }
    let word = layout.hasWords ? " executed" : ""
    return Span(text(glyphs.done) + word, Style(.done, .bold).changed(if: isNew))
  }

  /// The digest, and whether its requests are known.
  private func proposal(
    _ prePrepare: PrePrepare, _ now: NumberFacts, _ then: NumberFacts, _ layout: Columns
  ) -> [Span] {
    let name = sign(prePrepare.digest)
    let width = max(layout.digest - 1, 1)
    // Digits, of a digest that has been told to nobody, are cut where they end.
    let index = world.letters.firstIndex(of: prePrepare.digest)
    let isLetter = index != nil
    let letters = String(
      (" " + (isLetter ? name.suffix(width) : name.prefix(width))).suffix(layout.digest))
    let hasBatch = now.batch != nil
    let isNew =
      then.prePrepare?.view != prePrepare.view || hasBatch != (then.batch != nil)
    let isRenamed =
      then.digest != prePrepare.digest
      || before.letters.firstIndex(of: prePrepare.digest) != index
    let requests = now.batch?.requests.map { "\($0) \($0.operation.text)" } ?? []
    let told = fitting(
      max(layout.requests - 2, 0), [requests.joined(separator: ", "), requests.first ?? "", ""])
    return padded(letters, layout.digest, Style(.plain, .bold).changed(if: isRenamed))
      + [
        Span(
          ("  " + told).prefix(columns: layout.requests).left(layout.requests), Style(.client))
      ]
      + [Span(layout.gap)]
      + padded(
        text(hasBatch ? glyphs.received : glyphs.kept), layout.proposal,
        Style(.prePrepare, .bold).changed(if: isNew))
  }

  /// A number without a proposal in this view: votes that came early, or a proof of an earlier view.
  private func unproposed(
    _ now: NumberFacts, _ then: NumberFacts, _ layout: Columns
  ) -> [Span] {
    let width =
      layout.digest + layout.requests + layout.gap.columns + layout.proposal + 2 * layout.tally
    if let proof = now.certificate {
      let name = letter(proof.digest)
      let told = fitting(
        width - 1, ["\(name) prepared in \(proof.view)", "\(name) proof \(proof.view)"])
      // While there was a proposal, this row showed the proposal.
      let isNew = then.prePrepare != nil || then.certificate?.view != proof.view
      return padded(" " + told, width, Style(.viewChange).changed(if: isNew))
    }
    let early = Self.early(now)
    if early != [0, 0] {
      let told = fitting(
        width - 1, ["early: P \(early[0]), C \(early[1])", "early \(early[0])P \(early[1])C"])
      return padded(" " + told, width, Style.quiet.changed(if: early != Self.early(then)))
    }
    return [Span((" " + text(glyphs.empty)).left(width), .quiet)]
  }

  /// The PREPAREs and COMMITs that came before what they vote for.
  private static func early(_ number: NumberFacts) -> [Int] {
    [number.preparers.count, number.committers.count]
  }

  private func tally(
    _ now: QuorumTally, _ then: QuorumTally, _ role: Role, _ layout: Columns
  ) -> [Span] {
    let reached = now.have >= now.need
    let mark = reached ? glyphs.received : now.have > 0 ? glyphs.kept : glyphs.empty
    let shown =
      layout.tally >= 10
      ? "\(text(mark)) \(now.have) of \(now.need)"
      : layout.hasMarks
        ? "\(text(mark))\(now.have)/\(now.need)" : "\(min(now.have, 9))/\(now.need)"
    let style = reached ? Style(role, .bold) : now.have > 0 ? Style(role) : .quiet
    return padded(shown.right(layout.tally), layout.tally, style.changed(if: now != then))
  }

  /// A text with the blanks that make it as wide as its column; only the text itself looks so.
  private func padded(_ text: String, _ width: Int, _ style: Style) -> [Span] {
    let blanks = text.prefix { $0 == " " }
    let word = text.dropFirst(blanks.count)
    return [
      Span(String(blanks)), Span(String(word), style),
      Span(String(repeating: " ", count: max(width - text.columns, 0))),
    ]
  }

  /// How wide each column is in a pane of some width.
  struct Columns {
    let end: String
    let number: Int
    let digest: Int
    /// What the digest stands for, where there is room.
    var requests = 0
    let gap: String
    let proposal: Int
    let tally: Int
    let hasMarks: Bool
    /// The last mark has its word.
    var hasWords = false
    let heading: String

    init(width: Int) {
      end = width < 17 ? "" : width < 36 ? " " : "  "
      switch width {
      case ..<17:
        (number, digest, gap, proposal, tally, hasMarks) = (2, width < 14 ? 1 : 2, "", 1, 4, false)
        heading = width < 14 ? " nd  P   C  X" : " n d   P   C X"
      case ..<22:
        (number, digest, gap, proposal, tally, hasMarks) = (2, 3, "", 2, 4, false)
        heading = " n d PP  P   C X"
      case ..<36:
        (number, digest, gap, proposal, tally, hasMarks) = (3, 3, " ", 2, 6, true)
        heading = "  n d  PP   P     C  X"
      default:
        (number, digest, gap, proposal, tally, hasMarks) = (3, 3, "  ", 2, 11, true)
        hasWords = width >= 44
        requests = width >= 64 ? width - 44 : 0
        heading =
          "  n d " + (requests > 0 ? "  requests".left(requests) : "")
          + "  PP   PREPAREs    COMMITs  X"
      }
    }
  }
}
