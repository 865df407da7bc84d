internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The page for a short run: a wide cell for each sequence number in use, and a narrow slot for
/// each free one.
extension LogPager {
  /// More free sequence numbers than this are folded.
  private static let maxSlotCount: Int = 12

  /// Nil under traffic, or if too many sequence numbers are in use.
  ///
  /// A lesson counts those of all its stops, so that the columns are the same at each of its own.
  var pageOfWideCells: LogPage? {
    let preview = scene.isFollowingScript ? scene.lessonPreview : nil
    guard world.loadInterval == nil, preview?.hasTraffic != true else { return nil }
    let count = max(scene.logGrid.lastUsed.number, followed, preview?.lastSequence.number ?? 1)
    guard count < width / 4 else { return nil }
    let last =
      scene.shownParts.roomForWatermarks ? max(end, preview?.highestWatermark.number ?? 0) : count
    let candidates = candidates(cellCount: count, last: last)
    let nameWidth = nameWidth(upTo: count)
    // Words matter most, and then the room for a note.
    let noteRoom = size.isTall || isNarrow ? 0 : Self.noteWidth + 1
    var choices = [
      (least: nameWidth + 1 + LogCellDrawing.wordWidth, spare: noteRoom),
      (least: nameWidth + 1 + LogCellDrawing.shortWordWidth, spare: noteRoom),
    ]
    if scene.followsScript {
      choices += [(choices[1].least, 0), (nameWidth + 4, noteRoom)]
    }
    for (least, spare) in choices {
      for var page in candidates {
        let cellCount = page.parts.count { $0.foldWidth == nil && $0.slotWidth == nil }
        page.cellWidth = min((width - spare - page.width) / cellCount, widestCell(nameWidth))
        if page.cellWidth >= least { return page }
      }
    }
    return nil
  }

  /// The highest sequence number that the screen follows or a lesson points at.
  ///
  /// A selected slot stays narrow, so that the selection moves no column.
  private var followed: Int {
    // A forged proposal can lie far above every watermark, or get no entry at any of the stops.
    let preview = scene.followsScript ? scene.lessonPreview : nil
    let limit = preview?.lastSequence ?? scene.logGrid.end
    let isFollowed = scene.cursor.sequence == nil && scene.focusedSequence <= limit
    let focus = isFollowed ? scene.focusedSequence.number : 1
    return scene.pointedItems.sequences.map(\.number).reduce(focus, max)
  }

  /// Has room for the longest phase, and for a mark or a second name.
  private func widestCell(_ nameWidth: Int) -> Int {
    nameWidth + LogCellDrawing.wordWidth + (width >= 90 ? 7 : scene.followsScript ? 5 : 3)
  }

  /// Returns the ways to draw the free sequence numbers, the widest first, with cells of no width.
  private func candidates(cellCount count: Int, last: Int) -> [LogPage] {
    let lastPinned = pinned.reduce(count, max)
    var pages: [LogPage] = []
    if last - count <= Self.maxSlotCount, lastPinned <= last {
      for slotWidth in width >= 90 ? [3, 2, 1] : last > 10 ? [2, 1] : [1] {
        let slots = (count..<last).map { part($0 + 1...$0 + 1, slotWidth: slotWidth) }
        pages.append(page(cellCount: count, followedBy: slots))
      }
    }
    // A fold cannot show a selection.
    guard lastPinned < width / 4 else { return pages }
    guard lastPinned < last else { return pages + [page(cellCount: lastPinned, followedBy: [])] }
    let foldWidth = min(max(last - lastPinned, 4), isNarrow ? 5 : Self.maxSlotCount)
    let fold = part(lastPinned + 1...last, foldWidth: foldWidth)
    return pages + [page(cellCount: lastPinned, followedBy: [fold])]
  }

  private func part(_ range: ClosedRange<Int>, foldWidth: Int? = nil, slotWidth: Int? = nil)
    -> LogPage.Part
  {
    LogPage.Part(
      sequences: SequenceNumber(range.lowerBound)...SequenceNumber(range.upperBound),
      foldWidth: foldWidth, slotWidth: slotWidth)
  }

  private func page(cellCount: Int, followedBy free: [LogPage.Part]) -> LogPage {
    let last = free.last?.sequences.upperBound.number ?? cellCount
    let hasLabels = scene.shownParts.roomForWatermarks && world.supports(.checkpoints)
    return LogPage(
      parts: (1...cellCount).map { part($0...$0) } + free, cellWidth: 0,
      nameWidth: nameWidth(upTo: cellCount),
      leftMargin: hasLabels && size.isTall ? "h=0 ".utf8.count : 0,
      rightMargin: hasLabels ? watermarkWidth(upTo: last, true, isNarrow) : 0,
      abbreviatesWatermarks: isNarrow, holdsWindow: true)
  }

  /// Without watermarks, a stop has only the sequence numbers that it has reached.
  func withoutHiddenParts(_ wholePage: LogPage) -> LogPage {
    guard !scene.shownParts.watermarks else { return wholePage }
    var page = wholePage
    let last = max(world.lastHonestSequence.number, pinned.reduce(followed, max))
    page.parts.removeAll { $0.sequences.lowerBound.number > last }
    return page.parts.isEmpty ? wholePage : page
  }
}
