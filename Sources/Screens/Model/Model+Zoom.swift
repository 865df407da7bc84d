internal import Cells

/// Controls zooming and big mode, the enlarged layout for projectors.
extension Model {
  /// Gives the current tab the rows of the list and the text below it, or takes them back.
  mutating func toggleZoom() throws(InputRefusal) {
    guard tabTakesKeys else {
      throw InputRefusal(
        "a window is open; press Esc to close it, then \(keys.name(of: .togglePaneZoom)) to zoom")
    }
    guard tab != .start else { throw InputRefusal("the Start tab cannot be zoomed") }
    guard !display.isZoomed else { return zoomOut() }
    display.isZoomed = true
    notice = Notice(
      "zoomed in on the \(tab.title) tab; press \(keys.name(of: .togglePaneZoom)) or Esc to go back"
    )
  }

  mutating func zoomOut() {
    display.isZoomed = false
    // Some tabs look the same either way.
    notice = Notice("zoomed out")
  }

  /// Switches big mode, the enlarged layout for projectors, on or off.
  mutating func setBigMode(_ isBigMode: Bool) throws(InputRefusal) {
    guard display.wantsBigMode != isBigMode else {
      throw InputRefusal(
        isBigMode
          ? "the display is already large; press \(keys.name(of: .leaveBigMode)) for the normal display"
          : display.isBigModeForced
            ? "the normal display needs a terminal of at least \(Screens.minimumScreenSize.columns)x\(Screens.minimumScreenSize.rows)"
            : "the display is already at normal size; press \(keys.name(of: .enterBigMode)) for the large display"
      )
    }
    display.wantsBigMode = isBigMode
    notice = Notice(
      display.wantsBigMode
        ? "large display; press \(keys.name(of: .leaveBigMode)) to go back" : "normal display")
  }
}
