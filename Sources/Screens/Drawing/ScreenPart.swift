package import Cells

/// A part of the screen with its region, its drawing code and its hit testing.
///
/// A part draws only inside its region, and only an overlay window may draw over it. Keeping the
/// parts separate lets tests check that each one stays within its region.
package struct ScreenPart {
  package let name: String
  package let region: Region
  /// Whether this screen part is drawn on top of others, like a pop-up window.
  package let isOverlay: Bool
  private let hitTest: (Position) -> ClickTarget?
  private let paint: (inout CellBuffer) -> Void

  init(
    _ name: String, _ region: Region, isOverlay: Bool = false,
    hitTest: @escaping (Position) -> ClickTarget? = { _ in nil },
    paint: @escaping (inout CellBuffer) -> Void
  ) {
    self.name = name
    self.region = region
    self.isOverlay = isOverlay
    self.hitTest = hitTest
    self.paint = paint
  }

  /// A copy of this part that ignores clicks.
  var withoutClicks: ScreenPart { ScreenPart(name, region, isOverlay: isOverlay, paint: paint) }

  /// Draws the part into its region of the buffer.
  package func draw(_ buffer: inout CellBuffer) { paint(&buffer) }

  /// Returns the click target at a position, if there is one.
  func target(at position: Position) -> ClickTarget? { hitTest(position) }
}
