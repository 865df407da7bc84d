package import Cells
internal import PBFT

/// The picture of a model at a size.
///
/// Right at every size; nothing traps.
package func draw(_ model: Model, _ size: Size) -> CellBuffer {
  let model = model.shown(at: size)
  var buffer = CellBuffer(size: size)
  guard !size.isEmpty else { return buffer }
  guard model.hasRoom(in: size) else {
    drawTooSmall(&buffer, model)
    return buffer
  }
  let parts = parts(of: model, size)
  for part in parts { part.draw(&buffer) }
  if model.lesson != nil { Scene(model).drawPointers(&buffer, parts) }
  if model.glyphs.isASCII { buffer.keepASCII() }
  return buffer
}

/// The least room for which a page makes sense.
package let leastSize = Size(columns: 60, rows: 18)

/// The same where fewer things are shown, larger: a projector of 1024x768 at 28 points.
package let leastBigSize = Size(columns: 44, rows: 16)

extension Model {
  /// The same on a screen of this size.
  func shown(at size: Size) -> Model {
    var model = self
    model.size = size
    return model
  }

  /// Shows fewer things, larger: because the user wants it, or because nothing else has room.
  package var isBig: Bool { isLarge || hasOnlyLargeRoom }

  /// Only large panes fit on a screen of the size last told.
  var hasOnlyLargeRoom: Bool {
    func fits(_ least: Size) -> Bool { size.columns >= least.columns && size.rows >= least.rows }
    return fits(leastBigSize) && !fits(Screens.leastSize)
  }

  /// The least room that is needed now.
  var leastSize: Size { isBig ? leastBigSize : Screens.leastSize }

  /// Whether a page fits on a screen of this size.
  func hasRoom(in size: Size) -> Bool {
    size.columns >= leastSize.columns && size.rows >= leastSize.rows
  }
}

private func drawTooSmall(_ buffer: inout CellBuffer, _ model: Model) {
  let (size, least) = (buffer.size, leastBigSize)
  let lines = [
    "The terminal is too small.", "PBFTScope needs \(least.columns)x\(least.rows),",
    "but has \(size.columns)x\(size.rows).", "Keys still work; q quits.",
  ]
  let region = buffer.region.centred(Size(columns: 26, rows: lines.count))
  for (row, line) in lines.enumerated() where row < region.rows {
    buffer.put(
      line, at: Position(x: region.x, y: region.y + row), style: row == 0 ? Style(.notice) : .plain)
  }
}
