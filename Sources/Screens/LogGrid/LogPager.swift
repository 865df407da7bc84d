internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// One way to divide the axis of sequence numbers into cells and folds.
struct LogPage {
  struct Part {
    let sequences: ClosedRange<SequenceNumber>
    /// The columns of a fold; nil for a cell.
    var foldWidth: Int?
    /// The columns of an unused sequence number beside wide cells; nil for any other part.
    var slotWidth: Int?
  }

  var parts: [Part]
  var cellWidth: Int
  let nameWidth: Int
  /// The blank columns before the first cell, for a note or the low watermark.
  let leftMargin: Int
  /// The columns after the last part, for the watermarks or a note.
  let rightMargin: Int
  let abbreviatesWatermarks: Bool
  let holdsWindow: Bool

  var width: Int {
    parts.reduce(1 + leftMargin + rightMargin) {
      $0 + ($1.foldWidth ?? $1.slotWidth ?? cellWidth) + 1
    }
  }
}

/// Chooses the page of sequence numbers that gets full cells, and the widths of all columns.
struct LogPager: Drawing {
  let scene: Scene
  let width: Int
  let size: LogRowSize
  /// The watermarks of the replica that is furthest ahead; nil in a protocol without them.
  private let newestWindow: ClosedRange<Int>?
  /// The last sequence number that needs a column.
  let end: Int
  /// The sequence numbers that get a cell even outside the page.
  let pinned: [Int]

  /// The room for a note such as `7 behind`.
  static let noteWidth: Int = 8
  /// The least number of cells that is worth showing if the window is short.
  private static let usualCellCount: Int = 10
  /// The most columns that the fold before the page takes from those left over.
  private static let maxFoldWidth: Int = 32

  init(_ scene: Scene, width: Int, size: LogRowSize) {
    self.scene = scene
    self.width = width
    self.size = size
    let grid: LogGrid = scene.logGrid
    let window: ClosedRange<SequenceNumber>? = grid.logs.compactMap(\.watermarks).max {
      $0.upperBound < $1.upperBound
    }
    newestWindow = window.map { $0.lowerBound.number...$0.upperBound.number }
    end = window == nil ? grid.end.number - 1 : grid.end.number
    var pinned: [SequenceNumber] = scene.pointedItems.sequences
    pinned += [scene.cursor.sequence, grid.firstFork].compactMap(\.self)
    if grid.column(scene.focusedSequence).disagreement != nil {
      pinned.append(scene.focusedSequence)
    }
    // Only a disabled rule lets an entry lie above every high watermark.
    if let window, grid.end > window.upperBound { pinned.append(grid.end) }
    self.pinned = pinned.map(\.number)
  }

  var page: LogPage {
    withoutHiddenParts(pageOfWideCells ?? widened(pageWithWindow ?? pageWithCurrentWork))
  }

  var isNarrow: Bool { width < 46 }

  // MARK: Pages that hold a window

  /// The longest page that fits, and over which the window slides in whole checkpoint intervals.
  private var pageWithWindow: LogPage? {
    guard let window = newestWindow else { return nil }
    let length: Int = window.upperBound - window.lowerBound
    guard length <= width / 4 else { return nil }
    let interval: Int = settings.checkpointInterval
    let slidesForUsualCount: Int = (Self.usualCellCount - length + interval - 1) / interval
    let slidesForWidth: Int = (width / (LogCellDrawing.wordWidth + 3) - length) / interval
    let mostSlides: Int = min(max(1, slidesForUsualCount, slidesForWidth), width / 4 / interval)
    for slideCount in (0...mostSlides).reversed() {
      let count: Int = length + slideCount * interval
      // The page moves no further than it must, so that it also holds a window that lags a little.
      let offset: Int = max(window.upperBound - count, 0)
      // Before the window is given up, the cells and then the watermarks are shortened.
      let isLastResort: Bool = slideCount == 0
      for abbreviates in isLastResort ? [false, true] : [false] {
        let page: LogPage = page(
          offset + 1...offset + count, holdsWindow: true, isCramped: isLastResort,
          abbreviatesWatermarks: abbreviates)
        if page.width <= width { return page }
      }
    }
    return nil
  }

  // MARK: Pages that follow the work

  /// The longest page that fits, and that has the chosen sequence number or the cluster's work.
  private var pageWithCurrentWork: LogPage {
    let isSingledOut =
      scene.chosenSequence != nil || scene.isAtOutcome && world.loadInterval != nil
    let anchor: Int = (isSingledOut ? scene.focusedSequence : scene.logGrid.front).number
    func page(count: Int) -> LogPage {
      // Long pages overlap by one, so that the latest executed entry stays in sight.
      let overlap: Int = count > 5 ? 1 : 0
      let step: Int = count - overlap
      let offset: Int = max(anchor - 1 - overlap, 0) / step * step
      return self.page(
        offset + 1...offset + count, holdsWindow: false, isCramped: false,
        abbreviatesWatermarks: isNarrow)
    }
    // No more cells than this can fit, so the search is short.
    let room: Int = width - (outerFoldWidth + 1) - watermarkWidth(upTo: end, false, isNarrow)
    let fittingCount: Int = room / (comfortableCellWidth(nameWidth: nameWidth(upTo: anchor)) + 1)
    let usefulCount: Int = max(15, width / (LogCellDrawing.wordWidth + 3))
    for count in stride(from: min(fittingCount, usefulCount), to: 1, by: -1) {
      let candidate: LogPage = page(count: count)
      if candidate.width <= width { return candidate }
    }
    return page(count: 1)
  }

  // MARK: Widths

  /// Returns a page with the least widths of all its parts.
  private func page(
    _ range: ClosedRange<Int>, holdsWindow: Bool, isCramped: Bool, abbreviatesWatermarks: Bool
  ) -> LogPage {
    let nameWidth: Int = nameWidth(upTo: range.upperBound)
    let cellWidth: Int = isCramped ? nameWidth + 2 : comfortableCellWidth(nameWidth: nameWidth)
    let outside: [Int] = pinned.filter { !range.contains($0) }.uniqued()
    var parts: [LogPage.Part] = []
    var next: Int = 1
    func addFold(upTo last: Int, width: Int) {
      guard next <= last else { return }
      parts.append(
        LogPage.Part(sequences: SequenceNumber(next)...SequenceNumber(last), foldWidth: width))
    }
    for number in (range + outside).sorted() {
      addFold(upTo: number - 1, width: parts.isEmpty ? outerFoldWidth : 4)
      parts.append(LogPage.Part(sequences: SequenceNumber(number)...SequenceNumber(number)))
      next = number + 1
    }
    let last: Int = holdsWindow ? range.upperBound : highestWatermark(whileOn: range)
    var rightMargin: Int = watermarkWidth(upTo: last, holdsWindow, abbreviatesWatermarks)
    // The room for the last fold is kept in any case, so that no cell moves when it appears.
    if next <= end {
      addFold(upTo: end, width: outerFoldWidth)
    } else if !holdsWindow {
      rightMargin += outerFoldWidth + 1
    }
    return LogPage(
      parts: parts, cellWidth: cellWidth, nameWidth: nameWidth,
      leftMargin: leftMargin(before: parts[0], of: range, holdsWindow, cellWidth: cellWidth),
      rightMargin: rightMargin, abbreviatesWatermarks: abbreviatesWatermarks,
      holdsWindow: holdsWindow)
  }

  /// Returns how far the high watermark can get before the cluster's work leaves a page.
  ///
  /// Its digits are reserved from the start, so that no cell moves when it gains one.
  private func highestWatermark(whileOn range: ClosedRange<Int>) -> Int {
    let lastCheckpoint: Int = range.upperBound - range.upperBound % settings.checkpointInterval
    return max(lastCheckpoint + settings.logSize, end)
  }

  /// The least width of the folds at both ends of the axis, over which a note may be written.
  ///
  /// A tall row has room for a note below the replica's name.
  private var outerFoldWidth: Int { isNarrow ? 4 : size.isTall ? 6 : Self.noteWidth }

  /// Requests are named in order, so the last sequence number of a page suggests its longest name.
  func nameWidth(upTo number: Int) -> Int {
    let batchWidth: Int = settings.batchSize > 1 ? 1 + String(settings.batchSize).utf8.count : 0
    return DigestShortNames.name(of: number - 1).utf8.count + batchWidth
  }

  private func comfortableCellWidth(nameWidth: Int) -> Int {
    nameWidth + (size.isTall ? 4 : 2)
  }

  private func leftMargin(
    before first: LogPage.Part, of range: ClosedRange<Int>, _ holdsWindow: Bool, cellWidth: Int
  ) -> Int {
    guard let window = newestWindow else { return 0 }
    if size.isTall { return "h=0 ".utf8.count }
    guard holdsWindow, !isNarrow, first.foldWidth == nil else { return 0 }
    // With enough room outside the window, one of its two sides can always take a note.
    let spareCount: Int = range.count - (window.upperBound - window.lowerBound)
    let hasRoomForNote: Bool =
      range.lowerBound == 1 && spareCount * (cellWidth + 1) >= 2 * (Self.noteWidth + 2)
    return hasRoomForNote ? 0 : Self.noteWidth
  }

  /// Returns the columns after the last bracket that the watermarks of a page can need.
  func watermarkWidth(upTo last: Int, _ holdsWindow: Bool, _ isAbbreviated: Bool) -> Int {
    guard let window = newestWindow else { return 0 }
    let highDigits: Int = String(last).utf8.count
    if size.isTall { return " H=".utf8.count + highDigits }
    let highestLow: Int = holdsWindow ? last - (window.upperBound - window.lowerBound) : last
    return (isAbbreviated ? " -" : " h= H=").utf8.count + String(highestLow).utf8.count + highDigits
  }

  /// Shares out the spare columns.
  ///
  /// A lagging replica's window lies in the fold before the page. That fold therefore first gets a
  /// column for each entry of a short window, and in the end whatever the cells leave.
  private func widened(_ narrowPage: LogPage) -> LogPage {
    var page: LogPage = narrowPage
    var spareWidth: Int { max(width - page.width, 0) }
    let lastCellIndex: Int = page.parts.lastIndex { $0.foldWidth == nil } ?? 0
    let foldIndex: Int? = page.parts[..<lastCellIndex].lastIndex { $0.foldWidth != nil }
    func widenFold(to limit: Int) {
      guard let foldIndex, let foldWidth = page.parts[foldIndex].foldWidth else { return }
      let newWidth: Int = min(foldWidth + spareWidth, max(limit, foldWidth))
      page.parts[foldIndex].foldWidth = newWidth
    }
    // A window needs three more columns, for its checkpoint and its brackets.
    if page.holdsWindow { widenFold(to: min(settings.logWindow + 3, Self.maxFoldWidth)) }
    let cellCount: Int = page.parts.count { $0.foldWidth == nil }
    let maxCellWidth: Int = page.nameWidth + LogCellDrawing.wordWidth + (size.isTall ? 3 : 1)
    let cellWidth: Int = min(page.cellWidth + spareWidth / cellCount, maxCellWidth)
    page.cellWidth = max(cellWidth, page.cellWidth)
    widenFold(to: Self.maxFoldWidth)
    // Narrow cells look even only if each has the same whole number of columns.
    if let foldIndex, let foldWidth = page.parts[foldIndex].foldWidth {
      let range: ClosedRange<SequenceNumber> = page.parts[foldIndex].sequences
      let evenWidth: Int =
        foldWidth - foldWidth % (range.upperBound.number - range.lowerBound.number + 1)
      if evenWidth >= outerFoldWidth { page.parts[foldIndex].foldWidth = evenWidth }
    }
    return page
  }
}
