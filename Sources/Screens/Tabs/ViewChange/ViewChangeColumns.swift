internal import Evidence
internal import PBFT

/// How an entry of the view-change table names its phase, from the widest style to the narrowest.
enum EntryStyle: CaseIterable {
  /// `B pre-prepared`
  case words
  /// `B pre-prep.`
  case shortWords
  /// The symbol of the logs, below a heading such as `seq 5`.
  case symbols
  /// The symbol of the logs, below a heading such as `5`.
  case narrowSymbols

  var usesWords: Bool { self == .words || self == .shortWords }
}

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
  let senderColumnRange, checkpointColumnRange: Range<Int>
  let sequenceColumns: [(n: SequenceNumber, span: Range<Int>)]
  /// The horizontal range that shows what each VIEW-CHANGE contains: the checkpoint column and the
  /// sequence-number columns.
  let contentColumnsRange: Range<Int>
  /// One column for each visible recipient, showing whether the messages have reached it.
  let recipientColumns: [(column: ViewChangeTable.Column, span: Range<Int>)]
  /// Whether the sequence-number columns have space for long labels, such as `seq 5` instead of
  /// `5`.
  var usesLongLabels: Bool { entryStyle != .narrowSymbols }
  let entryStyle: EntryStyle
  /// Whether there is space to show each delivery status as a word rather than a symbol.
  let showsDeliveryStatusAsText: Bool
  let hiddenSequenceCount, hiddenRecipientCount: Int

  var dividerX: Int { contentColumnsRange.upperBound }

  /// The preferred width of each part of the table, excluding the gap after it.
  struct PreferredWidths {
    let senderColumnWidth, checkpointColumnWidth: Int
    /// The width of a sequence-number column in each style.
    let entryWidth: (EntryStyle) -> Int
    /// The styles to choose from, widest first.
    let entryStyles: [EntryStyle]
    /// The preferred total width of the checkpoint and sequence-number columns, which leaves room
    /// for text that spans them.
    let contentColumnsWidth: Int
    /// The most columns that the sequence numbers may take, however wide the table is.
    let maxSequenceAreaWidth: Int
    let statusSymbolWidth: Int
  }

  static let statusTextWidth: Int = 9

  init(
    _ table: ViewChangeTable, recipients: [ViewChangeTable.Column], _ preferred: PreferredWidths,
    width: Int, sequence: SequenceNumber?, column: ViewChangeTable.Column?
  ) {
    senderColumnRange = 0..<preferred.senderColumnWidth
    let contentsStartX: Int = preferred.senderColumnWidth + 1
    checkpointColumnRange = contentsStartX..<contentsStartX + preferred.checkpointColumnWidth
    let sequenceColumnsX: Int =
      preferred.checkpointColumnWidth == 0 ? contentsStartX : checkpointColumnRange.upperBound + 1
    // The divider takes two columns, and the last column needs no gap after it.
    let availableWidth: Int = width - sequenceColumnsX - 1
    let (sequenceCount, recipientCount): (Int, Int) = (
      table.sequences.count, recipients.count
    )
    func columnsFit(_ entry: Int, _ cell: Int, sequences: Int = table.sequences.count) -> Bool {
      max(sequences * (entry + 1), 8) + recipientCount * (cell + 1) <= availableWidth
    }
    showsDeliveryStatusAsText = columnsFit(
      preferred.entryWidth(.narrowSymbols), Self.statusTextWidth, sequences: min(sequenceCount, 4))
    let recipientColumnWidth: Int =
      showsDeliveryStatusAsText ? Self.statusTextWidth : preferred.statusSymbolWidth
    entryStyle =
      preferred.entryStyles.first { columnsFit(preferred.entryWidth($0), recipientColumnWidth) }
      ?? .narrowSymbols
    let sequenceColumnWidth: Int = preferred.entryWidth(entryStyle)
    let minSequenceAreaWidth: Int = max(min(sequenceCount, 3) * (sequenceColumnWidth + 1), 8)
    let visibleRecipientCount: Int = min(
      recipientCount, max((availableWidth - minSequenceAreaWidth) / (recipientColumnWidth + 1), 2))
    let remainingWidth: Int = max(
      availableWidth - visibleRecipientCount * (recipientColumnWidth + 1), 0)
    let roomForSequences: Int = min(remainingWidth, preferred.maxSequenceAreaWidth)
    let visibleSequenceCount: Int = min(
      sequenceCount, max(roomForSequences / (sequenceColumnWidth + 1), 1))
    // Use wider gaps between columns if there is space.
    let gap: Int =
      entryStyle == .words && showsDeliveryStatusAsText
        && columnsFit(sequenceColumnWidth + 2, recipientColumnWidth + 2) ? 3 : 1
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
        preferred.contentColumnsWidth - (sequenceColumnsX - contentsStartX),
        remainingWidth - visibleRecipientCount * (gap - 1)))
    contentColumnsRange = contentsStartX..<sequenceColumnsX + sequenceAreaWidth
    let scrollableColumns: [ViewChangeTable.Column] = Array(recipients.dropFirst())
    let skippedColumnCount: Int = ListViewport.startIndex(
      centring: scrollableColumns.firstIndex { $0 == column } ?? 0, of: scrollableColumns.count,
      in: max(visibleRecipientCount - 1, 0))
    recipientColumns =
      (recipients.prefix(1)
      + scrollableColumns.dropFirst(skippedColumnCount).prefix(max(visibleRecipientCount - 1, 0)))
      .enumerated().map { index, column in
        let x: Int = sequenceColumnsX + sequenceAreaWidth + 2 + index * (recipientColumnWidth + gap)
        return (column, x..<x + recipientColumnWidth)
      }
    (hiddenSequenceCount, hiddenRecipientCount) = (
      sequenceCount - visibleSequenceCount, recipientCount - visibleRecipientCount
    )
  }
}
