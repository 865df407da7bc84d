internal import Cells
internal import PBFT
internal import Simulation

/// Highlights for selections and changes.
///
/// Changes made by the last step are marked by underlining, which needs no colour and does not
/// shift the layout.
extension Scene {
  /// Returns whether the last step changed the value that the closure reads from the simulation.
  ///
  /// The result is false if the previous state is not available, as at step 0.
  func hasChanged<Value: Equatable>(_ value: (World) -> Value) -> Bool {
    value(previousWorld) != value(world)
  }

  /// Whether the event happened in the most recent step.
  func isNew(_ traceEvent: TraceEvent) -> Bool { traceEvent.step == world.step }

  /// Highlights a selected row in reverse video, with an arrow to its left.
  func highlightSelectedRow(_ buffer: inout CellBuffer, _ row: Region) {
    buffer.restyle(row) { $0.reverse }
    buffer[row.x - 1, row.y] = Cell(glyphs.arrowRight, Style(.focus))
  }
}

extension Style {
  /// Returns this style, marked as recently changed (underlined) if `isChanged` is true.
  func markedAsChanged(if isChanged: Bool) -> Style { isChanged ? adding(.recentlyChanged) : self }

  var isRecentlyChanged: Bool { emphasis.contains(.recentlyChanged) }
}
