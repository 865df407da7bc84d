import Cells
import Evidence
import Simulation
import Testing

@testable import Screens

/// Checks that the parts of the screen stay in their regions, and that the essential header, footer
/// and replica information is visible.
///
/// Only pop-up windows may overlap other parts. Nothing is checked below the minimum screen size.
func expectValidLayout(
  _ model: Model, _ size: Size, _ context: String, sourceLocation: SourceLocation = #_sourceLocation
) {
  let screen = draw(model, size)
  let failureContext =
    "\(context) \(size.columns)x\(size.rows) big \(model.display.isBigMode) zoomed \(model.display.isZoomed) step \(model.history.step)"
  let screenParts = parts(of: model, size)
  guard size.columns >= minimumScreenSize.columns, size.rows >= minimumScreenSize.rows else {
    return
  }
  expectDisjoint(screenParts, size, failureContext, sourceLocation: sourceLocation)
  for part in screenParts {
    expectDrawsInsideRegion(part, size, failureContext, sourceLocation: sourceLocation)
  }
  let footer = screen.lines(of: Region(x: 0, y: size.rows - 1, columns: size.columns, rows: 1))[0]
  // While a search is active, typed letters go to the search, so the footer shows no letter
  // shortcuts.
  let isSearching = model.activeFilter != nil
  let isOverlayOpen = !model.tabTakesKeys
  #expect(
    footer.contains(
      isOverlayOpen ? "Esc close" : isSearching ? " help  Ctrl-C quit" : "? help"),
    "\(failureContext): \(footer)", sourceLocation: sourceLocation)
  let hintCount = footer.split(separator: "  ").filter { $0.contains(" ") }.count
  #expect(
    hintCount >= (isOverlayOpen ? 2 : 5), "\(failureContext): \(footer)",
    sourceLocation: sourceLocation)
  let header = screen.lines(of: Region(x: 0, y: 0, columns: size.columns, rows: 1))[0]
  let faultTolerance = model.world.guarantee
  #expect(
    header.contains("\(faultTolerance.faultyReplicaCount)/\(faultTolerance.faultsTolerated ?? 0)"),
    "\(failureContext): \(header)",
    sourceLocation: sourceLocation)
  let motionHint = model.isIdle || size.columns < 100 ? "space " : " step"
  let expectedHints =
    switch model.selection {
    case .replica where !isSearching && model.tab != .viewChange: "b what if"
    case .messageCopy, .message:
      model.selectedEnvelopes.isEmpty || isSearching ? motionHint : "x drop"
    default: motionHint
    }
  // In a search text, the arrows move the cursor, so the footer must not offer them for stepping.
  let hasSearchText = model.activeFilter?.isEmpty == false
  let hasRoomForHints = !isOverlayOpen && size.columns >= 80
  #expect(
    hasSearchText ? !footer.contains("→ step") : !hasRoomForHints || footer.contains(expectedHints),
    "\(failureContext): \(footer)",
    sourceLocation: sourceLocation)
  if model.tab == .cluster, !model.display.isZoomed {
    let visibleParts = screenParts.filter { !$0.region.isEmpty }
    let logRows = visibleParts.filter { $0.name == "logs" }.flatMap { part in
      var buffer = CellBuffer(size: size)
      part.draw(&buffer)
      return buffer.lines(of: part.region)
    }
    #expect(
      model.world.machines.allSatisfy { id in
        visibleParts.contains { $0.name == "\(id)" } || logRows.contains { $0.hasPrefix("\(id) ") }
      }, "\(failureContext)",
      sourceLocation: sourceLocation)
  }
}

/// Checks that every part lies inside the screen, and that no two parts overlap unless one is a
/// pop-up window.
func expectDisjoint(
  _ screenParts: [ScreenPart], _ size: Size, _ failureContext: String,
  sourceLocation: SourceLocation = #_sourceLocation
) {
  let screen = Region(size: size)
  for (index, part) in screenParts.enumerated() where !part.region.isEmpty {
    #expect(
      part.region.intersection(screen) == part.region, "\(failureContext): \(part.name)",
      sourceLocation: sourceLocation)
    for other in screenParts[(index + 1)...] where !other.isOverlay && !part.isOverlay {
      #expect(
        part.region.intersection(other.region).isEmpty,
        "\(failureContext): \(part.name), \(other.name)",
        sourceLocation: sourceLocation)
    }
  }
}

/// Checks that drawing a part changes no cell outside its region.
private func expectDrawsInsideRegion(
  _ part: ScreenPart, _ size: Size, _ failureContext: String, sourceLocation: SourceLocation
) {
  let sentinelCell = Cell(" ", Style(Role(255)))
  var buffer = CellBuffer(size: size, filledWith: sentinelCell)
  part.draw(&buffer)
  let drawnBuffer = buffer
  buffer.fill(part.region, with: sentinelCell)
  guard buffer != CellBuffer(size: size, filledWith: sentinelCell) else { return }
  for y in 0..<size.rows {
    for x in 0..<size.columns where buffer[x, y] != sentinelCell {
      Issue.record(
        "\(failureContext): \(part.name) draws \"\(drawnBuffer[x, y].glyph)\" at \(x),\(y) outside \(part.region)",
        sourceLocation: sourceLocation)
      return
    }
  }
}
