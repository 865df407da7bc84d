package import Cells

/// A part of the screen with its region, its drawing code and its click targets.
///
/// It draws only inside its region, and no other part draws there, except a window. The screen is
/// drawn part by part, so that tests can check this for each part alone.
package struct ScreenPart {
  package let name: String
  package let region: Region
  /// Whether the part covers parts drawn earlier, as a window does.
  package let isOverlay: Bool
  private let click: (Position) -> ClickTarget?
  private let paint: (inout CellBuffer) -> Void

  init(
    _ name: String, _ region: Region, isOverlay: Bool = false,
    click: @escaping (Position) -> ClickTarget? = { _ in nil },
    paint: @escaping (inout CellBuffer) -> Void
  ) {
    self.name = name
    self.region = region
    self.isOverlay = isOverlay
    self.click = click
    self.paint = paint
  }

  /// A copy of this part that ignores clicks.
  var withoutClicks: ScreenPart { ScreenPart(name, region, isOverlay: isOverlay, paint: paint) }

  /// Draws the part into its region of the buffer.
  package func draw(_ buffer: inout CellBuffer) { paint(&buffer) }

  /// Returns the click target at a position, if there is one.
  func target(at position: Position) -> ClickTarget? { click(position) }
}
