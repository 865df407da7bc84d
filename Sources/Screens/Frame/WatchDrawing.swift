internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// Draws the values that the user is watching, each with its recent changes and their times.
struct WatchDrawing: Drawing {
  let scene: Scene

  /// Draws one row per watch expression; if not all fit, the last row shows how many are hidden.
  func drawWatchExpressions(_ buffer: inout CellBuffer, _ region: Region) {
    let watchHistory = scene.historyCache.watchedExpressionHistory
    let width = watchHistory.watchExpressions.map(\.text.columns).max() ?? 0
    for row in 0..<min(region.rows, watchHistory.watchExpressions.count) {
      let hiddenCount =
        row == region.rows - 1 ? watchHistory.watchExpressions.count - region.rows : 0
      let changes = watchHistory.pastValues(of: row, in: history)
      let rowRegions = region.row(row).split(right: hiddenCount > 0 ? 9 : 0)
      scene.drawLabelledText(
        &buffer, rowRegions.rest, row == 0 ? "watch" : "",
        [Span(watchHistory.watchExpressions[row].text.leftAligned(width) + "  ", .label)]
          + formattedChanges(changes))
      if hiddenCount > 0 {
        buffer.put(
          [Span("+\(hiddenCount) more", .muted)], endingAt: region.endX, y: rowRegions.rest.y)
      }
    }
  }

  /// Formats up to 12 changes of a watched value, newest first.
  ///
  /// For example, a value that changed from 0 to 1 after 13.67 seconds gives `1 since 13.67, 0
  /// since 0.00`.
  func formattedChanges(_ changes: [WatchHistory.Change]) -> [Span] {
    changes.prefix(12).enumerated().flatMap { index, change in
      let hasJustChanged = index == 0 && change.step == world.step && world.step > 0
      return [
        Span(index == 0 ? "" : ", ", .muted),
        Span(
          change.value.text,
          index == 0 ? Style(.plain, .bold).markedAsChanged(if: hasJustChanged) : .muted),
        Span(" since \(change.time.roundedSecondsText)", .muted),
      ]
    }
  }

  /// The watch expressions and their changes as plain text, suitable for screen readers.
  var watchExpressionLines: [String] {
    scene.historyCache.watchedExpressionHistory.watchExpressions.enumerated().map {
      index, watchExpression in
      "\(watchExpression.text): \(formattedChanges(scene.historyCache.watchedExpressionHistory.pastValues(of: index, in: history)).text)"
    }
  }
}
