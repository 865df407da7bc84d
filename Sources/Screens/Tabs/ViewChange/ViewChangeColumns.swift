internal import Evidence
internal import PBFT

/// The layout of the table of VIEW-CHANGE messages: which columns fit in a given width, and where
/// they go.
///
/// To save space, the layout narrows the sequence-number columns, shows delivery statuses as
/// symbols instead of words, and hides the columns far from the selection. The new primary's column
/// is always shown.
struct ViewChangeColumns {
  /// The horizontal ranges of the sender column and the checkpoint column.
  ///
  /// In VR, the checkpoint column shows the last view in which the sender operated normally.
  let senderRange, checkpointRange: Range<Int>
  let sequenceColumns: [(n: SequenceNumber, span: Range<Int>)]
  /// The horizontal range that shows what each VIEW-CHANGE contains: the checkpoint column and the
  /// sequence-number columns.
  let contentsRange: Range<Int>
  let deliveryColumns: [(column: ViewChangeTable.Column, span: Range<Int>)]
  /// Whether the sequence-number columns have space for the long forms: `seq 5` instead of `5`, and
  /// `A (0)` instead of `A(0)`.
  let isWide: Bool
  /// Whether there is space to show each delivery status as a word rather than a symbol.
  let showsStatusWords: Bool
  let hiddenSequenceCount, hiddenDeliveryCount: Int

  var dividerX: Int { contentsRange.upperBound }

  /// The preferred width of each part of the table, excluding the gap after it.
  struct PreferredWidths {
    let sender, checkpoint: Int
    let wideEntry, narrowEntry: Int
    /// The combined width of the checkpoint and sequence-number columns.
    ///
    /// Headings, timers and remarks are written across these columns.
    let contents: Int
    let deliverySymbol: Int
  }

  private static let deliveryWordWidth: Int = 9

  init(
    _ table: ViewChangeTable, _ preferred: PreferredWidths, width: Int, sequence: SequenceNumber?,
    column: ViewChangeTable.Column?
  ) {
    senderRange = 0..<preferred.sender
    let start: Int = preferred.sender + 1
    checkpointRange = start..<start + preferred.checkpoint
    let entriesStart: Int = preferred.checkpoint == 0 ? start : checkpointRange.upperBound + 1
    let availableWidth: Int = width - entriesStart - 2
    let (sequenceCount, recipientCount): (Int, Int) = (
      table.sequences.count, table.deliveryColumns.count
    )
    func fits(_ entry: Int, _ cell: Int, sequences: Int = table.sequences.count) -> Bool {
      max(sequences * (entry + 1), 7) + recipientCount * (cell + 1) <= availableWidth
    }
    showsStatusWords = fits(
      preferred.narrowEntry, Self.deliveryWordWidth, sequences: min(sequenceCount, 4))
    let cellWidth: Int = showsStatusWords ? Self.deliveryWordWidth : preferred.deliverySymbol
    isWide = fits(preferred.wideEntry, cellWidth)
    let entryWidth: Int = isWide ? preferred.wideEntry : preferred.narrowEntry
    let reservedWidth: Int = max(min(sequenceCount, 3) * (entryWidth + 1), 7)
    let visibleDeliveryCount: Int = min(
      recipientCount, max((availableWidth - reservedWidth) / (cellWidth + 1), 2))
    let remainingWidth: Int = max(availableWidth - visibleDeliveryCount * (cellWidth + 1), 0)
    let visibleSequenceCount: Int = min(sequenceCount, max(remainingWidth / (entryWidth + 1), 1))
    // Use wider gaps between columns if there is space.
    let gap: Int = isWide && showsStatusWords && fits(entryWidth + 2, cellWidth + 2) ? 3 : 1
    let firstSequenceIndex: Int = ListViewport.startIndex(
      centring: table.sequences.firstIndex { $0 == sequence } ?? sequenceCount - 1,
      of: sequenceCount,
      in: visibleSequenceCount)
    sequenceColumns = table.sequences[
      firstSequenceIndex..<firstSequenceIndex + visibleSequenceCount
    ]
    .enumerated().map { index, n in
      let x: Int = entriesStart + index * (entryWidth + gap)
      return (n, x..<x + entryWidth)
    }
    let entriesWidth: Int = max(
      visibleSequenceCount * (entryWidth + gap),
      min(
        preferred.contents - (entriesStart - start),
        remainingWidth - visibleDeliveryCount * (gap - 1)))
    contentsRange = start..<entriesStart + entriesWidth
    let otherColumns: [ViewChangeTable.Column] = Array(table.deliveryColumns.dropFirst())
    let skippedColumnCount: Int = ListViewport.startIndex(
      centring: otherColumns.firstIndex { $0 == column } ?? 0, of: otherColumns.count,
      in: max(visibleDeliveryCount - 1, 0))
    deliveryColumns =
      (table.deliveryColumns.prefix(1)
      + otherColumns.dropFirst(skippedColumnCount).prefix(max(visibleDeliveryCount - 1, 0)))
      .enumerated().map { index, column in
        let x: Int = entriesStart + entriesWidth + 2 + index * (cellWidth + gap)
        return (column, x..<x + cellWidth)
      }
    (hiddenSequenceCount, hiddenDeliveryCount) = (
      sequenceCount - visibleSequenceCount, recipientCount - visibleDeliveryCount
    )
  }
}
