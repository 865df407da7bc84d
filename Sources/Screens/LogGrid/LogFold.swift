internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// One replica's part of a folded column: a line for what it has discarded, and a strip of narrow
/// cells for its window.
///
/// A strip never has more cells than entries. If it has fewer, those in progress get theirs first.
struct LogFold {
  /// A piece of the strip, with the sequence number that a click on it selects.
  private struct Slot {
    let n: SequenceNumber
    let cell: LogCell
    var width: Int = 1
  }

  /// The columns of the thin line, including its checkpoint.
  let lineWidth: Int
  /// The positions of the brackets within the fold, if they lie in it.
  private(set) var lowBracketX: Int?
  private(set) var highBracketX: Int?
  private var slots: [Slot]
  private let range: ClosedRange<SequenceNumber>
  private let log: ReplicaLog
  private let scene: Scene

  init(_ column: LogAxis.Column, of log: ReplicaLog, _ scene: Scene) {
    self.log = log
    self.scene = scene
    let range: ClosedRange<SequenceNumber> = column.sequences
    self.range = range
    let low: SequenceNumber = log.watermarks?.lowerBound ?? .zero
    let high: SequenceNumber = log.watermarks?.upperBound ?? range.upperBound
    let first: SequenceNumber = max(range.lowerBound, low.next)
    let last: SequenceNumber = min(range.upperBound, high)
    let hasLine: Bool = low >= range.lowerBound
    guard first <= last else {
      slots = []
      lineWidth = hasLine ? column.width : 0
      return
    }
    let hasBlankEnd: Bool = high < range.upperBound
    let room: Int = max(column.width - (hasLine ? 2 : 0) - (hasBlankEnd ? 1 : 0), 1)
    slots = Self.slots(for: first...last, of: log, scene.logGrid, room: room)
    // Where the whole fold has room, every replica uses the same scale.
    let scale: Int = min(column.width / Self.count(of: range), room / slots.count)
    let usedWidth: Int = hasLine || hasBlankEnd ? slots.count * max(scale, 1) : room
    for index in slots.indices {
      slots[index].width = (index + 1) * usedWidth / slots.count - index * usedWidth / slots.count
    }
    let spareWidth: Int = room - usedWidth
    lineWidth = hasLine ? 1 + (hasBlankEnd ? spareWidth / 2 : spareWidth) : 0
    if hasLine { lowBracketX = lineWidth }
    if hasBlankEnd { highBracketX = stripX + usedWidth }
  }

  private var stripX: Int { lowBracketX.map { $0 + 1 } ?? lineWidth }

  private static func count(of range: ClosedRange<SequenceNumber>) -> Int {
    range.upperBound.number - range.lowerBound.number + 1
  }

  private static func slots(
    for range: ClosedRange<SequenceNumber>, of log: ReplicaLog, _ grid: LogGrid, room: Int
  ) -> [Slot] {
    var stretches: [LogStretch] = grid.stretches(of: log, in: range)
    guard stretches.count > 1 else {
      return slots(for: stretches[0], count: min(count(of: range), room))
    }
    while stretches.count > room {
      let idleIndex: Int? = stretches.lastIndex { !$0.lastCell.isInProgress }
      stretches.remove(at: idleIndex ?? stretches.count - 1)
    }
    var shares: [Int] = Array(repeating: 1, count: stretches.count)
    var spareCount: Int = room - stretches.count
    for isInProgress in [true, false] {
      let indices: [Int] = stretches.indices.filter {
        stretches[$0].lastCell.isInProgress == isInProgress
      }
      // The stretch with the most entries for each of its cells gets the next one.
      func load(_ index: Int) -> Double {
        Double(count(of: stretches[index].sequences)) / Double(shares[index])
      }
      while spareCount > 0, let index = indices.max(by: { load($0) < load($1) }), load(index) > 1 {
        shares[index] += 1
        spareCount -= 1
      }
    }
    return zip(stretches, shares).flatMap { slots(for: $0, count: $1) }
  }

  /// Spreads slots over a stretch; the last one stands for its end, where a checkpoint may be.
  private static func slots(for stretch: LogStretch, count slotCount: Int)
    -> [Slot]
  {
    let range: ClosedRange<SequenceNumber> = stretch.sequences
    let earlier: [SequenceNumber] = (0..<slotCount - 1).map {
      range.lowerBound + $0 * count(of: range) / slotCount
    }
    return (earlier + [range.upperBound]).map { Slot(n: $0, cell: stretch.lastCell) }
  }

  /// Returns the narrow cells; only the first line of a tall row has marks.
  func strip(hasMarks: Bool) -> [Span] {
    let cells: LogCellDrawing = LogCellDrawing(scene: scene, width: 1)
    var spans: [Span] = []
    var start: Int = 0
    // Neighbours that look the same are drawn as one span.
    for end in slots.indices {
      let slot: Slot = slots[end]
      let isCheckpoint: Bool = log.unstableCheckpoints.contains(slot.n)
      if end + 1 < slots.count, !isCheckpoint, looksLikeNext(end) { continue }
      let mark: String =
        isCheckpoint
        ? text(scene.glyphs.log.unstableCheckpoint)
        : String(cells.mark(of: slot.cell.state).prefix(1))
      let isPointedAt: Bool = isCheckpoint && scene.highlights.includes(.checkpoint, of: log.id)
      let fill: Style = LogCellDrawing.fill(of: slot.cell.state)
      let style: Style = isPointedAt ? LogCellDrawing.style(of: .pointer, on: fill) : fill
      spans.append(
        Span.repeating((hasMarks ? mark : "").leftAligned(slot.width), end + 1 - start, style))
      start = end + 1
    }
    return spans
  }

  private func looksLikeNext(_ index: Int) -> Bool {
    let next: Slot = slots[index + 1]
    return next.cell.state == slots[index].cell.state && next.width == slots[index].width
      && !log.unstableCheckpoints.contains(next.n)
  }

  /// Returns the sequence number at a distance from the fold's left edge.
  func sequence(at distance: Int) -> SequenceNumber {
    guard distance >= stripX else {
      return min(log.watermarks?.lowerBound ?? range.upperBound, range.upperBound)
    }
    var x: Int = stripX
    let slot: Slot? = slots.first {
      x += $0.width
      return distance < x
    }
    return slot?.n ?? range.upperBound
  }
}
