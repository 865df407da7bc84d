internal import Evidence
internal import PBFT

/// The columns of a view-change table that fit in a given width, and their positions.
///
/// As space shrinks, the sequence numbers lose their padding, then deliveries become symbols, and
/// finally both scroll around the selection. The new primary's column is always shown.
struct ViewChangeColumns {
  /// The spans of the sender's name and of the base column, which shows a checkpoint or VR's last
  /// normal view.
  let label, base: Range<Int>
  let sequences: [(n: SequenceNumber, span: Range<Int>)]
  /// The horizontal span from the start of the base column to the divider.
  let contents: Range<Int>
  let deliveries: [(column: ViewChangeTable.Column, span: Range<Int>)]
  /// Whether the sequence-number columns are wide enough for the long forms `seq 5` and `A (0)`.
  let isWide: Bool
  /// Whether the delivery columns are wide enough for a word rather than a symbol.
  let hasWords: Bool
  let hiddenSequences, hiddenDeliveries: Int

  var divider: Int { contents.upperBound }

  /// The preferred width of each part of the table, excluding the gap after it.
  struct Needs {
    let label, base: Int
    let wideEntry, narrowEntry: Int
    /// The width of the headings, timers and remarks between the labels and the divider.
    let contents: Int
    let symbol: Int
  }

  private static let word: Int = 9

  init(
    _ table: ViewChangeTable, _ needs: Needs, width: Int, sequence: SequenceNumber?,
    column: ViewChangeTable.Column?
  ) {
    label = 0..<needs.label
    let start: Int = needs.label + 1
    base = start..<start + needs.base
    let first: Int = needs.base == 0 ? start : base.upperBound + 1
    let room: Int = width - first - 2
    let (count, recipients): (Int, Int) = (table.sequences.count, table.columns.count)
    func fits(_ entry: Int, _ cell: Int, sequences: Int = table.sequences.count) -> Bool {
      max(sequences * (entry + 1), 7) + recipients * (cell + 1) <= room
    }
    hasWords = fits(needs.narrowEntry, Self.word, sequences: min(count, 4))
    let cell: Int = hasWords ? Self.word : needs.symbol
    isWide = fits(needs.wideEntry, cell)
    let entry: Int = isWide ? needs.wideEntry : needs.narrowEntry
    let reserved: Int = max(min(count, 3) * (entry + 1), 7)
    let shown: Int = min(recipients, max((room - reserved) / (cell + 1), 2))
    let spare: Int = max(room - shown * (cell + 1), 0)
    let visible: Int = min(count, max(spare / (entry + 1), 1))
    // Use wider gaps between columns if there is space.
    let gap: Int = isWide && hasWords && fits(entry + 2, cell + 2) ? 3 : 1
    let from: Int = ListViewport.first(
      centring: table.sequences.firstIndex { $0 == sequence } ?? count - 1, of: count, in: visible)
    sequences = table.sequences[from..<from + visible].enumerated().map { index, n in
      let x: Int = first + index * (entry + gap)
      return (n, x..<x + entry)
    }
    let used: Int = max(
      visible * (entry + gap), min(needs.contents - (first - start), spare - shown * (gap - 1)))
    contents = start..<first + used
    let others: [ViewChangeTable.Column] = Array(table.columns.dropFirst())
    let skipped: Int = ListViewport.first(
      centring: others.firstIndex { $0 == column } ?? 0, of: others.count, in: max(shown - 1, 0))
    deliveries = (table.columns.prefix(1) + others.dropFirst(skipped).prefix(max(shown - 1, 0)))
      .enumerated().map { index, column in
        let x: Int = first + used + 2 + index * (cell + gap)
        return (column, x..<x + cell)
      }
    (hiddenSequences, hiddenDeliveries) = (count - visible, recipients - shown)
  }
}
