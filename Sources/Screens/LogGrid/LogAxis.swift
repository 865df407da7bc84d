internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The columns of the log grid.
///
/// While few sequence numbers are in use, they get wide cells and the free ones narrow slots.
/// Otherwise one page of sequence numbers gets full cells, and the stretches before and after it are folded.
/// The page holds the newest window or, if that is too long, the cluster's current work. It depends
/// on nothing else in the logs, so the columns stay in place until that would leave the page.
struct LogAxis {
  struct Column {
    let sequences: ClosedRange<SequenceNumber>
    let isFolded: Bool
    /// The distance from the start of the axis.
    ///
    /// A gap for brackets precedes and follows the column.
    let x: Int
    let width: Int

    var endX: Int { x + width }
  }

  let columns: [Column]
  let cellWidth: Int
  /// The columns of the longest request name on the page.
  let nameWidth: Int
  /// Whether the watermarks are written as `5-15` instead of `h=5 H=15`.
  let abbreviatesWatermarks: Bool
  /// Whether the page holds a whole window.
  let holdsWindow: Bool

  init(_ scene: Scene, width: Int, size: LogRowSize) {
    let page: LogPage = LogPager(scene, width: width, size: size).page
    cellWidth = page.cellWidth
    nameWidth = page.nameWidth
    abbreviatesWatermarks = page.abbreviatesWatermarks
    holdsWindow = page.holdsWindow
    var columns: [Column] = []
    var x: Int = 1 + page.leftMargin
    for part in page.parts {
      let columnWidth: Int = part.foldWidth ?? part.slotWidth ?? cellWidth
      columns.append(
        Column(sequences: part.sequences, isFolded: part.foldWidth != nil, x: x, width: columnWidth)
      )
      x += columnWidth + 1
    }
    self.columns = columns
  }
}
