internal import Cells
internal import Explanations
internal import PBFT
internal import Simulation

/// A type that draws one part of the screen.
///
/// It reads the app's shared state from `scene`.
protocol Drawing {
  var scene: Scene { get }
}

extension Drawing {
  var world: World { _read { yield scene.world } }
  var history: History { _read { yield scene.history } }
  var glyphs: Glyphs { _read { yield scene.glyphs } }
  var settings: Settings { scene.world.settings }
  var formatter: EventFormatter { scene.formatter }
  var display: Display { scene.display }
}

/// A drawing that fills one region and reports which item a mouse click hits.
protocol ClickableDrawing: Drawing {
  func draw(_ buffer: inout CellBuffer, _ region: Region)
  func target(at position: Position, _ region: Region) -> ClickTarget?
}

extension ClickableDrawing {
  func screenPart(_ region: Region, named name: String = "page") -> ScreenPart {
    ScreenPart(name, region, hitTest: { target(at: $0, region) }) { draw(&$0, region) }
  }
}
