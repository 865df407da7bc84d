internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws two quorums, one above the other, with a column for each replica.
struct OverlapDrawing: Drawing {
  private struct Row {
    let label: Span
    let cells: [Span]
    /// The empty places of an incomplete quorum.
    var suffix: [Span] = []
  }

  let scene: Scene
  let overlap: QuorumOverlap

  private var words: OverlapFormatter { OverlapFormatter(overlap, formatter) }

  /// The introductory lesson has not explained letters, views or quorums yet.
  private var isIntroductory: Bool {
    scene.omits(.details) && overlap.subject == .conflictingProposals
  }

  private var conclusion: [Span] {
    isIntroductory ? [] : [Span(words.conclusion, overlap.isFailure ? Style(.notice) : .plain)]
  }

  private func rows(cellWidth: Int) -> [Row] {
    let names: [Span] = overlap.replicas.map { id in
      let isByzantine: Bool = overlap.byzantine.contains(id)
      let mark: String = isByzantine ? text(glyphs.faulty) : ""
      return Span(
        firstFitting(cellWidth - 1, ["\(id)\(mark)", "\(id.index)\(mark)"]),
        isByzantine ? .fault : .label)
    }
    let arrows: [Span] = overlap.replicas.map {
      overlap.shared.contains($0)
        ? Span(" " + text(glyphs.arrowUp), overlap.byzantine.contains($0) ? .fault : .success) : ""
    }
    let title: Span = Span(
      isIntroductory ? "Each version needs \(overlap.cluster.quorum) replicas" : words.title,
      .plain.bold)
    return [
      Row(
        label: title.highlighted(if: scene.highlights.includes(.cluster(.overlap))), cells: names),
      row(overlap.first, "for one version"), row(overlap.second, "for the other version"),
      Row(label: Span(overlap.shared.isEmpty ? "in both: none" : "in both", .label), cells: arrows),
    ]
  }

  private func row(_ quorum: QuorumOverlap.Quorum, _ introductoryLabel: String) -> Row {
    let style: Style = Style(quorum.digest.map { scene.requestColour(of: $0) } ?? .viewChange)
    let block: String = text(glyphs.barFilled)
    let cells: [Span] = overlap.replicas.map { id in
      let count: Int = quorum.members.count { $0 == id }
      if quorum.impersonated.contains(id) {
        return Span(block + text(glyphs.faulty) + block, .fault)
      }
      return count == 0
        ? Span(" " + text(glyphs.empty), .muted)
        : Span(block + (count > 1 ? "\(min(count, 9))" : block) + block, style)
    }
    let missing: Int = overlap.emptyPlaces(in: quorum)
    return Row(
      label: Span(isIntroductory ? introductoryLabel : words.label(of: quorum)), cells: cells,
      suffix: missing == 0
        ? []
        : [
          Span(
            String(repeating: text(glyphs.incomplete), count: missing) + " missing", Style(.notice))
        ])
  }

  /// Returns the picture with labels beside the rows if they fit, and else with numbered rows.
  func lines(width: Int, hasConclusion: Bool = true) -> [[Span]] {
    let conclusion: [Span] = hasConclusion ? conclusion : []
    func padded(_ span: Span, _ width: Int) -> [Span] {
      [span, Span("".leftAligned(width - span.columns))]
    }
    let count: Int = overlap.replicas.count
    for cellWidth in [6, 5, 4] {
      let rows: [Row] = rows(cellWidth: cellWidth)
      let available: Int = width - count * cellWidth - (rows.map(\.suffix.columns).max() ?? 0)
      let needed: Int = (rows.dropFirst().map(\.label.columns).max() ?? 0) + 2
      let isTitleBeside: Bool = rows[0].label.columns + 2 <= available
      guard needed <= available, isTitleBeside || cellWidth == 4 else { continue }
      let labelWidth: Int = isTitleBeside ? max(needed, rows[0].label.columns + 2) : needed
      let table: [[Span]] = rows.enumerated().map { index, row in
        padded(index > 0 || isTitleBeside ? row.label : "", labelWidth)
          + row.cells.flatMap { padded($0, cellWidth) } + row.suffix
      }
      return (isTitleBeside ? [] : [rows[0].label].wrapped(width: width)) + table
        + conclusion.wrapped(width: width)
    }
    let (rows, perLine): ([Row], Int) = (rows(cellWidth: 4), max((width - 5) / 4, 1))
    let table: [[Span]] = stride(from: 0, to: count, by: perLine).flatMap { first in
      zip(["", "(1)", "(2)", "both"], rows).map { name, row in
        padded(Span(name, .label), 5)
          + row.cells.dropFirst(first).prefix(perLine).flatMap { padded($0, 4) }
      }
    }
    let key: [[Span]] = [1, 2].map {
      [Span("(\($0)) ", .label), rows[$0].label] + rows[$0].suffix.flatMap { [" ", $0] }
    }
    return [rows[0].label].wrapped(width: width) + table
      + (key + [conclusion]).flatMap { $0.wrapped(width: width) }
  }

  /// The picture in words.
  var plainModeText: String {
    guard isIntroductory else { return words.paragraph }
    let first: String = overlap.first.members.sorted().joinedAsList()
    let second: String = overlap.second.members.sorted().joinedAsList()
    return
      "Each version needs \(overlap.cluster.quorum) replicas. One has \(first); the other has \(second)."
  }

  /// The picture as a table for a web page.
  var summary: TabSummary {
    let rows: [Row] = rows(cellWidth: 6)
    let grid: TabSummary.Grid = TabSummary.Grid(
      heading: [""] + rows[0].cells + [""],
      rows: rows.dropFirst().map { [[$0.label]] + $0.cells.map { [$0] } + [$0.suffix] })
    return TabSummary(
      titleLines: [[rows[0].label]], grids: [grid], notes: conclusion.isEmpty ? [] : [conclusion])
  }
}

extension Scene {
  /// Returns the pictures for a sequence number; none while the history is still being scanned.
  func overlapDrawings(at n: SequenceNumber) -> [OverlapDrawing] {
    guard historyCache.votes.isUpToDate(with: history) else { return [] }
    return historyCache.votes.overlaps(at: n, in: world).map {
      OverlapDrawing(scene: self, overlap: $0)
    }
  }

  /// The picture that a lesson points at.
  var pointedOverlap: OverlapDrawing? {
    pointedItems.includes(.cluster(.overlap)) ? overlapDrawings(at: focusedSequence).first : nil
  }
}
