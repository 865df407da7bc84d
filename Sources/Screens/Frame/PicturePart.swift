package import Cells

/// A piece of a picture with its place, and with what can be clicked there.
///
/// It draws nowhere else, and no other piece draws there. A picture is drawn piece by piece, so that what the pieces
/// promise can be checked on each of them alone.
package struct PicturePart {
  package let name: String
  package let region: Region
  /// It lies over what is drawn before it, as a window does.
  package let isOver: Bool
  private let click: (Scene, Position) -> Target?
  private let paint: (inout CellBuffer) -> Void

  init(
    _ name: String, _ region: Region, isOver: Bool = false,
    click: @escaping (Scene, Position) -> Target? = { _, _ in nil },
    paint: @escaping (inout CellBuffer) -> Void
  ) {
    self.name = name
    self.region = region
    self.isOver = isOver
    self.click = click
    self.paint = paint
  }

  /// The same, to be looked at only.
  var withoutClicks: PicturePart { PicturePart(name, region, isOver: isOver, paint: paint) }

  /// A page that is one piece.
  static func page(
    _ scene: Scene, _ region: Region,
    draw: @escaping (Scene) -> (inout CellBuffer, Region) -> Void,
    click: @escaping (Scene) -> (Position, Region) -> Target?
  ) -> PicturePart {
    PicturePart("page", region, click: { click($0)($1, region) }) { draw(scene)(&$0, region) }
  }

  /// Draws it where it belongs.
  package func draw(_ buffer: inout CellBuffer) { paint(&buffer) }

  /// What lies at a place of it, if that can be clicked.
  func target(at position: Position, _ scene: Scene) -> Target? { click(scene, position) }
}

/// The pieces of the picture of a model at a size, in the order in which they are drawn.
///
/// None where there is too little room for a page.
package func parts(of model: Model, _ size: Size) -> [PicturePart] {
  let model = model.shown(at: size)
  guard model.hasRoom(in: size) else { return [] }
  // The lesson, branches and the line of time are those of the world that all pages show.
  let frame = Scene(model)
  let scene = model.inOpenedWorld.map(Scene.init) ?? frame
  let layout = Layout(size)
  let strip = frame.strip(layout.body)
  let above = strip.above
  let window = PicturePart(
    "window", above, isOver: true, click: { $0.overlayTarget(at: $1, above) }
  ) { frame.drawOverlay(&$0, above) }
  return frame.frameParts(layout, of: scene) + model.page.entry.parts(scene, strip)
    + frame.commentaryParts(strip, of: scene) + (model.overlay == nil ? [] : [window])
}
