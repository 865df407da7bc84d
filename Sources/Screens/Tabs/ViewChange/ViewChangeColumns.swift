internal import Evidence
internal import PBFT

/// The layout of the table of VIEW-CHANGE messages: which columns fit in a given width, and where
/// they go.
///
/// The sequence numbers share the room to the left of a divider, and the deliveries that to its
/// right. Each side first narrows its columns, and then hides those far from the selection.
struct ViewChangeColumns {
  /// The horizontal ranges of the sender column and the checkpoint column.
  ///
  /// In VR, the checkpoint column shows the last view in which the sender operated normally.
  let senderColumnRange, checkpointColumnRange: Range<Int>
  private(set) var sequenceColumns: [(n: SequenceNumber, span: Range<Int>)] = []
  /// The horizontal range that shows what each VIEW-CHANGE contains: the checkpoint column and the
  /// sequence-number columns.
  let contentColumnsRange: Range<Int>
  /// The horizontal range to the right of the divider.
  let deliveryRange: Range<Int>
  /// One column for each visible recipient, showing whether the messages have reached it.
  private(set) var recipientColumns: [(column: ViewChangeTable.Column, span: Range<Int>)] = []
  /// Whether there is space to show each delivery status as a word rather than a symbol.
  let showsDeliveryStatusAsText: Bool
  /// The numbers of sequence numbers that are hidden to the left and to the right.
  let hiddenSequenceCounts: (before: Int, after: Int)

  var dividerX: Int { contentColumnsRange.upperBound }
  var narrowestCellWidth: Int { sequenceColumns.map(\.span.count).min() ?? .max }

  /// The widths of the parts of the table, excluding the gap after each.
  struct Widths {
    let sender, checkpoint: Int
    let cell: ClosedRange<Int>
    let statusSymbol: Int
    /// The room for deliveries, however many columns they have; nil gives them what they need.
    let deliveries: Int?
    /// The most columns that the sequence numbers may take, however wide the table is.
    let maxSequenceArea: Int
  }

  static let statusTextWidth: Int = 9
  /// The room for a timer or another text that spans the contents of a row.
  private static let minContentWidth: Int = 26

  init(
    _ table: ViewChangeTable, recipients: [ViewChangeTable.Column], _ widths: Widths, width: Int,
    sequence: SequenceNumber?, column: ViewChangeTable.Column?
  ) {
    senderColumnRange = 0..<widths.sender
    let contentsX: Int = widths.sender + 1
    checkpointColumnRange = contentsX..<contentsX + widths.checkpoint
    let sequencesX: Int = widths.checkpoint == 0 ? contentsX : checkpointColumnRange.upperBound + 1
    let count: Int = table.sequences.count
    let minPitch: Int = widths.cell.lowerBound + 1
    // The divider takes two columns.
    let room: Int = width - sequencesX - 2
    let wordsWidth: Int = recipients.count * (Self.statusTextWidth + 1) - 1
    let symbolsWidth: Int = recipients.count * (widths.statusSymbol + 1) - 1
    let neededWidth: Int =
      wordsWidth + max(min(count, 4) * (minPitch + 1), 8) <= room
      ? wordsWidth : min(symbolsWidth, room - max(min(count, 3) * minPitch, 8))
    let wantedArea: Int = max(
      count * (widths.cell.upperBound + 1), Self.minContentWidth - (sequencesX - contentsX))
    let area: Int = max(
      min(room - (widths.deliveries ?? neededWidth), wantedArea, widths.maxSequenceArea), minPitch)
    contentColumnsRange = contentsX..<sequencesX + area
    deliveryRange = sequencesX + area + 2..<max(width, sequencesX + area + 2)
    showsDeliveryStatusAsText = wordsWidth <= deliveryRange.count

    let visibleCount: Int = min(count, area / minPitch)
    let first: Int = ListViewport.startIndex(
      centring: table.sequences.firstIndex { $0 == sequence } ?? count - 1, of: count,
      in: visibleCount)
    hiddenSequenceCounts = (first, count - visibleCount - first)
    place(
      table.sequences[first..<first + visibleCount], in: sequencesX..<dividerX, widths.cell,
      narrowUpTo: table.requestFates?.latestCheckpoint ?? .zero)
    place(
      recipients, around: column,
      width: showsDeliveryStatusAsText ? Self.statusTextWidth : widths.statusSymbol)
  }

  /// The columns that a checkpoint covers get only the room that the others leave.
  private mutating func place(
    _ sequences: ArraySlice<SequenceNumber>, in area: Range<Int>, _ limits: ClosedRange<Int>,
    narrowUpTo checkpoint: SequenceNumber
  ) {
    func width(sharing room: Int, among count: Int) -> Int {
      min(max(room / max(count, 1) - 1, limits.lowerBound), limits.upperBound)
    }
    let coveredCount: Int = sequences.count { $0 <= checkpoint }
    let openCount: Int = sequences.count - coveredCount
    let openWidth: Int = width(
      sharing: area.count - coveredCount * (limits.lowerBound + 1), among: openCount)
    let coveredWidth: Int = width(
      sharing: area.count - openCount * (openWidth + 1), among: coveredCount)
    var x: Int = area.lowerBound
    for n in sequences {
      let end: Int = x + (n <= checkpoint ? coveredWidth : openWidth)
      sequenceColumns.append((n, x..<end))
      x = end + 1
    }
  }

  /// The first recipient, which is the new primary, is always shown.
  private mutating func place(
    _ recipients: [ViewChangeTable.Column], around selected: ViewChangeTable.Column?, width: Int
  ) {
    let others: [ViewChangeTable.Column] = Array(recipients.dropFirst())
    // The last column of symbols needs only the two columns of a replica's name.
    let lastWidth: Int = showsDeliveryStatusAsText ? width : 2
    let count: Int = min(others.count, max((deliveryRange.count - lastWidth) / (width + 1), 1))
    let first: Int = ListViewport.startIndex(
      centring: others.firstIndex { $0 == selected } ?? 0, of: others.count, in: count)
    for (index, column) in (recipients.prefix(1) + others[first..<first + count]).enumerated() {
      let x: Int = deliveryRange.lowerBound + index * (width + 1)
      recipientColumns.append((column, x..<x + width))
    }
  }
}
