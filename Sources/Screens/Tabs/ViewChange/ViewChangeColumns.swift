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
  let messageContentsRange: Range<Int>
  /// One column for each visible recipient, showing whether the messages have reached it.
  let deliveryColumns: [(column: ViewChangeTable.Column, span: Range<Int>)]
  /// Whether the sequence-number columns have space for long labels, such as `seq 5` instead of
  /// `5`.
  let usesLongLabels: Bool
  /// Whether there is space to show each delivery status as a word rather than a symbol.
  let showsStatusWords: Bool
  let hiddenSequenceCount, hiddenDeliveryCount: Int

  var dividerX: Int { messageContentsRange.upperBound }

  /// The preferred width of each part of the table, excluding the gap after it.
  struct PreferredWidths {
    let sender, checkpoint: Int
    let wideSequenceColumn, narrowSequenceColumn: Int
    /// The preferred total width of the checkpoint and sequence-number columns, which leaves room
    /// for text that spans them.
    let messageContents: Int
    let deliverySymbolColumn: Int
  }

  private static let deliveryWordWidth: Int = 9

  init(
    _ table: ViewChangeTable, _ preferred: PreferredWidths, width: Int, sequence: SequenceNumber?,
    column: ViewChangeTable.Column?
  ) {
    senderRange = 0..<preferred.sender
    let contentsStartX: Int = preferred.sender + 1
    checkpointRange = contentsStartX..<contentsStartX + preferred.checkpoint
    let sequenceColumnsX: Int =
      preferred.checkpoint == 0 ? contentsStartX : checkpointRange.upperBound + 1
    let availableWidth: Int = width - sequenceColumnsX - 2
    let (sequenceCount, recipientCount): (Int, Int) = (
      table.sequences.count, table.deliveryColumns.count
    )
    func columnsFit(_ entry: Int, _ cell: Int, sequences: Int = table.sequences.count) -> Bool {
      max(sequences * (entry + 1), 7) + recipientCount * (cell + 1) <= availableWidth
    }
    showsStatusWords = columnsFit(
      preferred.narrowSequenceColumn, Self.deliveryWordWidth, sequences: min(sequenceCount, 4))
    let deliveryColumnWidth: Int =
      showsStatusWords ? Self.deliveryWordWidth : preferred.deliverySymbolColumn
    usesLongLabels = columnsFit(preferred.wideSequenceColumn, deliveryColumnWidth)
    let sequenceColumnWidth: Int =
      usesLongLabels ? preferred.wideSequenceColumn : preferred.narrowSequenceColumn
    let reservedWidth: Int = max(min(sequenceCount, 3) * (sequenceColumnWidth + 1), 7)
    let visibleDeliveryCount: Int = min(
      recipientCount, max((availableWidth - reservedWidth) / (deliveryColumnWidth + 1), 2))
    let remainingWidth: Int = max(
      availableWidth - visibleDeliveryCount * (deliveryColumnWidth + 1), 0)
    let visibleSequenceCount: Int = min(
      sequenceCount, max(remainingWidth / (sequenceColumnWidth + 1), 1))
    // Use wider gaps between columns if there is space.
    let gap: Int =
      usesLongLabels && showsStatusWords
        && columnsFit(sequenceColumnWidth + 2, deliveryColumnWidth + 2) ? 3 : 1
    let firstSequenceIndex: Int = ListViewport.startIndex(
      centring: table.sequences.firstIndex { $0 == sequence } ?? sequenceCount - 1,
      of: sequenceCount,
      in: visibleSequenceCount)
    sequenceColumns = table.sequences[
      firstSequenceIndex..<firstSequenceIndex + visibleSequenceCount
    ]
    .enumerated().map { index, n in
      let x: Int = sequenceColumnsX + index * (sequenceColumnWidth + gap)
      return (n, x..<x + sequenceColumnWidth)
    }
    let sequenceAreaWidth: Int = max(
      visibleSequenceCount * (sequenceColumnWidth + gap),
      min(
        preferred.messageContents - (sequenceColumnsX - contentsStartX),
        remainingWidth - visibleDeliveryCount * (gap - 1)))
    messageContentsRange = contentsStartX..<sequenceColumnsX + sequenceAreaWidth
    let otherColumns: [ViewChangeTable.Column] = Array(table.deliveryColumns.dropFirst())
    let skippedColumnCount: Int = ListViewport.startIndex(
      centring: otherColumns.firstIndex { $0 == column } ?? 0, of: otherColumns.count,
      in: max(visibleDeliveryCount - 1, 0))
    deliveryColumns =
      (table.deliveryColumns.prefix(1)
      + otherColumns.dropFirst(skippedColumnCount).prefix(max(visibleDeliveryCount - 1, 0)))
      .enumerated().map { index, column in
        let x: Int = sequenceColumnsX + sequenceAreaWidth + 2 + index * (deliveryColumnWidth + gap)
        return (column, x..<x + deliveryColumnWidth)
      }
    (hiddenSequenceCount, hiddenDeliveryCount) = (
      sequenceCount - visibleSequenceCount, recipientCount - visibleDeliveryCount
    )
  }
}
