internal import Cells

/// Controls zooming and big mode, the enlarged layout for projectors.
extension Model {
  /// Toggles between showing only the focused pane and showing all panes.
  mutating func toggleZoom() throws(InputRefusal) {
    guard tabTakesKeys else {
      throw InputRefusal(
        "a window is open; press Esc to close it, then \(keys.name(of: .togglePaneZoom)) to zoom")
    }
    guard tab != .start else { throw InputRefusal("the Start tab cannot be zoomed") }
    guard !display.isZoomed else { return zoomOut() }
    display.isZoomed = true
    let paneDescription =
      tab != .cluster
      ? "the \(tab.title) tab"
      : cursor.focus == .messages ? "the messages" : "\(replica)"
    notice = Notice(
      "zoomed in on \(paneDescription); press \(keys.name(of: .togglePaneZoom)) or Esc to go back")
  }

  mutating func zoomOut() {
    display.isZoomed = false
    // Some tabs look the same either way.
    if tab != .cluster { notice = Notice("zoomed out") }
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
