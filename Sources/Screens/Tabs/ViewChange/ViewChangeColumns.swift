internal import Evidence
internal import PBFT

/// The columns of a view-change table that fit in a given width, and their positions.
///
/// As space shrinks, the sequence-number columns get narrower, then delivery statuses are shown as
/// symbols instead of words. Finally, only the columns near the selection are shown. The new
/// primary's column is always shown.
struct ViewChangeColumns {
  /// The horizontal ranges of the first two columns: the sender's name, and its checkpoint (in VR,
  /// its last normal view).
  let label, base: Range<Int>
  let sequences: [(n: SequenceNumber, span: Range<Int>)]
  /// The horizontal range of a message's contents, from the checkpoint column to the vertical
  /// divider.
  let contents: Range<Int>
  let deliveries: [(column: ViewChangeTable.Column, span: Range<Int>)]
  /// Whether the sequence-number columns have space for the long forms: `seq 5` instead of `5`, and
  /// `A (0)` instead of `A(0)`.
  let isWide: Bool
  /// Whether there is space to show each delivery status as a word rather than a symbol.
  let hasWords: Bool
  let hiddenSequences, hiddenDeliveries: Int

  var divider: Int { contents.upperBound }

  /// The preferred width of each part of the table, excluding the gap after it.
  struct PreferredWidths {
    let label, base: Int
    let wideEntry, narrowEntry: Int
    /// The width for the headings, timers and remarks between the senders' names and the vertical
    /// divider.
    let contents: Int
    let symbol: Int
  }

  private static let deliveryWordWidth: Int = 9

  init(
    _ table: ViewChangeTable, _ preferred: PreferredWidths, width: Int, sequence: SequenceNumber?,
    column: ViewChangeTable.Column?
  ) {
    label = 0..<preferred.label
    let start: Int = preferred.label + 1
    base = start..<start + preferred.base
    let entriesStart: Int = preferred.base == 0 ? start : base.upperBound + 1
    let availableWidth: Int = width - entriesStart - 2
    let (count, recipients): (Int, Int) = (table.sequences.count, table.columns.count)
    func fits(_ entry: Int, _ cell: Int, sequences: Int = table.sequences.count) -> Bool {
      max(sequences * (entry + 1), 7) + recipients * (cell + 1) <= availableWidth
    }
    hasWords = fits(preferred.narrowEntry, Self.deliveryWordWidth, sequences: min(count, 4))
    let cellWidth: Int = hasWords ? Self.deliveryWordWidth : preferred.symbol
    isWide = fits(preferred.wideEntry, cellWidth)
    let entryWidth: Int = isWide ? preferred.wideEntry : preferred.narrowEntry
    let reservedWidth: Int = max(min(count, 3) * (entryWidth + 1), 7)
    let visibleDeliveryCount: Int = min(
      recipients, max((availableWidth - reservedWidth) / (cellWidth + 1), 2))
    let remainingWidth: Int = max(availableWidth - visibleDeliveryCount * (cellWidth + 1), 0)
    let visibleSequenceCount: Int = min(count, max(remainingWidth / (entryWidth + 1), 1))
    // Use wider gaps between columns if there is space.
    let gap: Int = isWide && hasWords && fits(entryWidth + 2, cellWidth + 2) ? 3 : 1
    let firstSequenceIndex: Int = ListViewport.first(
      centring: table.sequences.firstIndex { $0 == sequence } ?? count - 1, of: count,
      in: visibleSequenceCount)
    sequences = table.sequences[firstSequenceIndex..<firstSequenceIndex + visibleSequenceCount]
      .enumerated().map { index, n in
        let x: Int = entriesStart + index * (entryWidth + gap)
        return (n, x..<x + entryWidth)
      }
    let entriesWidth: Int = max(
      visibleSequenceCount * (entryWidth + gap),
      min(
        preferred.contents - (entriesStart - start),
        remainingWidth - visibleDeliveryCount * (gap - 1)))
    contents = start..<entriesStart + entriesWidth
    let otherColumns: [ViewChangeTable.Column] = Array(table.columns.dropFirst())
    let skipped: Int = ListViewport.first(
      centring: otherColumns.firstIndex { $0 == column } ?? 0, of: otherColumns.count,
      in: max(visibleDeliveryCount - 1, 0))
    deliveries =
      (table.columns.prefix(1)
      + otherColumns.dropFirst(skipped).prefix(max(visibleDeliveryCount - 1, 0)))
      .enumerated().map { index, column in
        let x: Int = entriesStart + entriesWidth + 2 + index * (cellWidth + gap)
        return (column, x..<x + cellWidth)
      }
    (hiddenSequences, hiddenDeliveries) = (
      count - visibleSequenceCount, recipients - visibleDeliveryCount
    )
  }
}
