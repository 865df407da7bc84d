internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// Draws the watch expressions, each with its recent values and the times at which they changed.
struct WatchDrawing: Drawing {
  let scene: Scene

  /// Draws one row per watch expression; if not all fit, the last row shows how many are hidden.
  func drawWatched(_ buffer: inout CellBuffer, _ region: Region) {
    let course = scene.lookups.watched
    let width = course.watchExpressions.map(\.text.columns).max() ?? 0
    for row in 0..<min(region.rows, course.watchExpressions.count) {
      let more = row == region.rows - 1 ? course.watchExpressions.count - region.rows : 0
      let changes = course.past(of: row, in: history)
      let line = region.row(row).split(right: more > 0 ? 9 : 0)
      scene.drawNamed(
        &buffer, line.rest, row == 0 ? "watch" : "",
        [Span(course.watchExpressions[row].text.left(width) + "  ", .label)] + changeSpans(changes))
      if more > 0 {
        buffer.put([Span("+\(more) more", .quiet)], endingAt: region.endX, y: line.rest.y)
      }
    }
  }

  /// Formats a value's changes, newest first, as in `1 since 13.67, 0 since 0.00`.
  func changeSpans(_ changes: [WatchHistory.Change]) -> [Span] {
    changes.prefix(12).enumerated().flatMap { place, change in
      let isNew = place == 0 && change.step == world.step && world.step > 0
      return [
        Span(place == 0 ? "" : ", ", .quiet),
        Span(change.value.text, place == 0 ? Style(.plain, .bold).changed(if: isNew) : .quiet),
        Span(" since \(change.time.rounded)", .quiet),
      ]
    }
  }

  /// The watch expressions and their changes as plain text, suitable for screen readers.
  var watchedLines: [String] {
    scene.lookups.watched.watchExpressions.enumerated().map { place, watchExpression in
      "\(watchExpression.text): \(changeSpans(scene.lookups.watched.past(of: place, in: history)).text)"
    }
  }
}
