internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The columns of the log grid that fit into a width.
///
/// It starts with every run of like columns folded, and unfolds the most important ones as far as
/// the width allows. If even the folded columns are too wide, it omits idle ones, and then scrolls.
struct LogAxis {
  private(set) var columns: [DrawnLogColumn]
  /// Whether some columns are left out.
  private(set) var isCut: Bool = false
  private let end: SequenceNumber
  private var freeWidth: Int
  private let drawing: LogColumnDrawing

  var hasMoreBefore: Bool { columns[0].column.sequences.lowerBound.number > 1 }

  /// Returns whether the sequence number that follows a column is left out.
  func isCut(after index: Int) -> Bool {
    let n: SequenceNumber = columns[index].column.sequences.upperBound
    return index + 1 < columns.count
      ? columns[index + 1].column.sequences.lowerBound > n.next : n < end
  }

  /// Lays out the axis, with the narrowest cells if `isCompact` is true.
  init(_ scene: Scene, width: Int, isCompact: Bool) {
    // Two windows one checkpoint apart are 15 sequence numbers with the default settings.
    let settings: Settings = scene.settings
    let usualCount: Int = min(2 * settings.logWindow + settings.checkpointInterval, 15)
    let labelWidth: Int = DigestShortNames.name(of: scene.world.requestLabels.count - 1).columns
    drawing = LogColumnDrawing(
      scene: scene,
      minimumCellWidth: isCompact ? 2 : max(min((width - 10) / usualCount - 1, 9), labelWidth + 1),
      abbreviatesNull: isCompact)
    // Without watermarks, the axis grows by five columns at a time, so that it seldom moves.
    let roundedEnd: Int =
      scene.world.supports(.checkpoints) ? 0 : (scene.logGrid.end + 4).number / 5 * 5
    columns = scene.logGrid.runs(
      through: SequenceNumber(isCompact ? 0 : max(usualCount, roundedEnd)),
      singles: [scene.focusedSequence] + scene.pointedItems.sequences
    ).map(drawing.drawn)
    end = columns[columns.count - 1].column.sequences.upperBound
    freeWidth = columns.reduce(width) { $0 - $1.width }
    guard freeWidth >= 0 else {
      cut(around: scene.focusedSequence)
      return
    }
    for content in Content.allCases {
      // Unfold outwards from the present: the past from its end, and the future from its start.
      let isPast: Bool = content == .executed || content == .checkpointed
      let runs: [LogGrid.Column] = columns.map(\.column).filter {
        $0.isRun && Content($0) == content
      }
      for run in isPast ? runs.reversed() : runs { unfold(run, fromStart: !isPast) }
    }
  }

  /// What a run holds, in the order in which runs are unfolded.
  private enum Content: CaseIterable {
    case inProgress, executed, unused, checkpointed, aboveHighWatermark

    init(_ column: LogGrid.Column) {
      let states: [LogCell.State] = column.cells.map(\.state)
      self =
        if column.isInProgress {
          .inProgress
        } else if states.contains(.checkpointed) || states.contains(.fetched) {
          .checkpointed
        } else if states.contains(.reached(.executed)) {
          .executed
        } else {
          states.allSatisfy { $0 == .aboveHighWatermark } ? .aboveHighWatermark : .unused
        }
    }
  }

  /// Takes single columns off one end of a run until the width is used up.
  private mutating func unfold(_ run: LogGrid.Column, fromStart: Bool) {
    let grid: LogGrid = drawing.scene.logGrid
    guard var index = columns.firstIndex(where: { $0.column.sequences == run.sequences }) else {
      return
    }
    while columns[index].column.isRun {
      let range: ClosedRange<SequenceNumber> = columns[index].column.sequences
      let split: SequenceNumber = fromStart ? range.lowerBound : range.upperBound + -1
      let halves: [DrawnLogColumn] = [range.lowerBound...split, split.next...range.upperBound].map {
        let last: LogGrid.Column = grid.column($0.upperBound)
        return drawing.drawn($0.lowerBound == $0.upperBound ? last : last.repeated(over: $0))
      }
      let extraWidth: Int = halves[0].width + halves[1].width - columns[index].width
      guard extraWidth <= freeWidth else { return }
      freeWidth -= extraWidth
      columns.replaceSubrange(index...index, with: halves)
      if fromStart { index += 1 }
    }
  }

  /// Removes idle columns, and then others, each time the one that is furthest from `n`.
  private mutating func cut(around n: SequenceNumber) {
    let pointed: [SequenceNumber] = drawing.scene.pointedItems.sequences
    let focus: Int = columns.firstIndex { $0.column.sequences.contains(n) } ?? 0
    let ranks: [(Int, Int)] = columns.map(\.column).enumerated().map { index, column in
      (
        pointed.contains(column.sequences.upperBound) ? 2 : column.isInProgress ? 1 : 0,
        -abs(index - focus)
      )
    }
    var removed: Set<Int> = []
    for index in ranks.indices.sorted(by: { ranks[$0] < ranks[$1] })
    where freeWidth < 0 && index != focus {
      removed.insert(index)
      freeWidth += columns[index].width
    }
    columns = columns.indices.filter { !removed.contains($0) }.map { columns[$0] }
    isCut = true
  }
}
