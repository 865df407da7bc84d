package import Cells

/// A part of the screen with its region, its drawing code and its click targets.
///
/// It draws only inside its region, and no other part draws there, except a window. The screen is
/// drawn part by part, so that tests can check this for each part alone.
package struct ScreenPart {
  package let name: String
  package let region: Region
  /// It lies over what is drawn before it, as a window does.
  package let isOver: Bool
  private let click: (Scene, Position) -> ClickTarget?
  private let paint: (inout CellBuffer) -> Void

  init(
    _ name: String, _ region: Region, isOver: Bool = false,
    click: @escaping (Scene, Position) -> ClickTarget? = { _, _ in nil },
    paint: @escaping (inout CellBuffer) -> Void
  ) {
    self.name = name
    self.region = region
    self.isOver = isOver
    self.click = click
    self.paint = paint
  }

  /// The same, to be looked at only.
  var withoutClicks: ScreenPart { ScreenPart(name, region, isOver: isOver, paint: paint) }

  /// Makes the single part of a tab that is drawn in one piece.
  static func wholeTab(
    _ scene: Scene, _ region: Region,
    draw: @escaping (Scene) -> (inout CellBuffer, Region) -> Void,
    click: @escaping (Scene) -> (Position, Region) -> ClickTarget?
  ) -> ScreenPart {
    ScreenPart("page", region, click: { click($0)($1, region) }) { draw(scene)(&$0, region) }
  }

  /// Draws it where it belongs.
  package func draw(_ buffer: inout CellBuffer) { paint(&buffer) }

  /// What lies at a place of it, if that can be clicked.
  func target(at position: Position, _ scene: Scene) -> ClickTarget? { click(scene, position) }
}

/// The pieces of the picture of a model at a size, in the order in which they are drawn.
///
/// None where there is too little room for a page.
package func parts(of model: Model, _ size: Size) -> [ScreenPart] {
  let model = model.shown(at: size)
  guard model.hasRoom(in: size) else { return [] }
  // The lesson, branches and the line of time are those of the world that all pages show.
  let frame = Scene(model)
  let scene = model.inOpenedWorld.map { Scene($0) } ?? frame
  let layout = ScreenLayout(size)
  let bodyLayout = frame.bodyLayout(layout.body)
  let above = bodyLayout.above
  let window = ScreenPart(
    "window", above, isOver: true, click: { $0.overlayTarget(at: $1, above) }
  ) { frame.drawOverlay(&$0, above) }
  return frame.frameParts(layout, of: scene) + model.tab.definition.parts(scene, bodyLayout)
    + frame.commentaryParts(bodyLayout, of: scene) + (model.overlay == nil ? [] : [window])
}
