internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The headings of the view-change table.
extension ViewChangeGrid {
  private var headingStyle: Style { Style(.label, .bold) }

  /// The two lines of column headings at the top of the table.
  var headings: [ViewChangeLine] {
    var lines: [ViewChangeLine] = (0..<2).map { index in
      ViewChangeLine(
        [
          TextSegment(
            columns: columns.senderColumnRange,
            spans: [Span(captions.senderHeading[index], headingStyle)]
          ),
          divider,
        ]
          + captions.checkpointOrViewHeading.dropFirst(index).prefix(1).map {
            TextSegment(columns: columns.checkpointColumnRange, spans: [Span($0, headingStyle)])
          })
    }
    if scene.world.supports(.certificates) {
      lines[0].segments = boundMarks + lines[0].segments.dropFirst()
    } else {
      lines[0].segments.append(sequencesHeading)
    }
    for kind in table.deliveryColumns.map(\.kind).uniqued() {
      let columnRanges: [Range<Int>] = columns.recipientColumns.filter { $0.column.kind == kind }
        .map(
          \.span)
      guard let firstRange = columnRanges.first, let lastRange = columnRanges.last else { continue }
      let isRightmostHeading: Bool = kind == columns.recipientColumns.last?.column.kind
      let headingRange: Range<Int> =
        firstRange
        .lowerBound..<(isRightmostHeading ? max(width, lastRange.upperBound) : lastRange.upperBound)
      let hiddenCount: Int =
        isRightmostHeading ? recipients.count - columns.recipientColumns.count : 0
      let titles: [String] =
        hiddenCount == 0
        ? captions.deliveryHeading(kind)
        : captions.deliveryHeading(kind).map { "\($0) (\(hiddenCount) more)" } + [
          "\(hiddenCount) more", "+\(hiddenCount)",
        ]
      lines[0].segments.append(
        TextSegment(
          columns: headingRange,
          spans: [Span(firstFitting(headingRange.count, titles + [""]), headingStyle)]))
    }
    lines[1].segments += columns.sequenceColumns.map { n, span in
      TextSegment(
        columns: span, spans: centred(heading(of: n, width: span.count), in: span),
        target: clickTarget(.sequence(n)), isSelected: selectedItem == .sequence(n))
    }
    lines[1].segments += columns.recipientColumns.map { column, span in
      let id: ReplicaID = column.recipient
      let statusSymbols: String = drawing.statusSymbols(of: id, in: table).joined()
      let name: String = firstFitting(
        span.count,
        (columns.showsDeliveryStatusAsText ? ["to \(id) \(statusSymbols)"] : []) + [
          "\(id)\(statusSymbols)", "\(id)",
        ])
      return TextSegment(
        columns: span,
        spans: [Span(name, id == table.primary ? Style(.leader, .bold) : headingStyle)])
    }
    return lines
  }

  private var usesLongLabels: Bool {
    columns.narrowestCellWidth >= table.sequences.last?.label.columns ?? 0
  }

  private var sequencesHeading: TextSegment {
    let hiddenCount: Int = table.sequences.count - columns.sequenceColumns.count
    let suffixes: [String] =
      hiddenCount == 0 ? [""] : [", \(hiddenCount) more", " +\(hiddenCount)"]
    let titles: [String] = captions.sequenceColumnsHeading(namesSequences: !usesLongLabels)
      .flatMap { title in suffixes.map { title + $0 } }
    return TextSegment(
      columns: sequenceColumnsRange,
      spans: [Span(firstFitting(sequenceColumnsRange.count - 1, titles + [""]), headingStyle)])
  }

  /// Marks min-s and max-s above their columns; a bound without a column stands at the left.
  private var boundMarks: [TextSegment] {
    let style: Style = Style(.viewChange, .bold)
    let bounds: [(name: String, n: SequenceNumber)] = captions.bounds
    var marks: [TextSegment] = []
    var hidden: [[String]] = []
    for n in bounds.map(\.n).uniqued() {
      let names: [String] = bounds.filter { $0.n == n }.map(\.name)
      let texts: [String] = [" = ", "="].map { (names + ["\(n.number)"]).joined(separator: $0) }
      // A narrow column lends the gap after it.
      guard let span = columns.sequenceColumns.first(where: { $0.n == n })?.span,
        case let text = firstFitting(span.count, texts + [names.joined(separator: "=")]),
        text.columns <= span.count + 1
      else {
        hidden.append(texts)
        continue
      }
      let spans: [Span] = centred(Span(text, style), in: span)
      marks.append(TextSegment(columns: span.lowerBound..<span.upperBound + 1, spans: spans))
    }
    let left: Range<Int> = 0..<columns.senderColumnRange.upperBound + 1
    let texts: [String] = [0, 1].map { length in hidden.map { $0[length] }.joined(separator: " ") }
    return [TextSegment(columns: left, spans: [Span(firstFitting(left.count, texts), style)])]
      + marks
  }

  private func heading(of n: SequenceNumber, width: Int) -> Span {
    let label: String = firstFitting(width, [n.label, "\(n.number)"])
    guard table.requestFates?.oldLogs[n]?.disagreement != nil else {
      return Span(label, headingStyle)
    }
    let marked: String = label + Screens.text(scene.glyphs.notEqualSign)
    return Span(firstFitting(width, [marked, label]), Style(.alert))
  }

  func centred(_ span: Span, in range: Range<Int>) -> [Span] {
    [Span.blank((range.count - span.columns) / 2), span]
  }
}
