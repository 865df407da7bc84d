internal import Cells
internal import PBFT
internal import Simulation

/// What the last step has changed is underlined: that needs no colour, and moves nothing.
extension Scene {
  /// Whether something is not what it was one step before; at the beginning nothing is new.
  func hasChanged<Value: Equatable>(_ look: (World) -> Value) -> Bool {
    look(before) != look(world)
  }

  /// Whether it happened at the last step.
  func isNew(_ traceEvent: TraceEvent) -> Bool { traceEvent.step == world.step }

  /// A chosen row: in reverse, with an arrow before it, on every page and in every window.
  func markChosen(_ buffer: inout CellBuffer, _ row: Region) {
    buffer.restyle(row) { $0.reverse }
    buffer[row.x - 1, row.y] = Cell(glyphs.arrowRight, Style(.focus))
  }
}

extension Style {
  /// The same emphasis as something that the last step has changed, if it has.
  func changed(if isChanged: Bool) -> Style { isChanged ? adding(.fresh) : self }

  var isFresh: Bool { emphasis.contains(.fresh) }
}
