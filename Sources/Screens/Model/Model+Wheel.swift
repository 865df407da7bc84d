internal import Cells
internal import PBFT
internal import Simulation

/// The wheel of the mouse scrolls what is under the pointer.
extension Model {
  mutating func handleWheel(_ key: Key, at position: Position) {
    notice = nil
    if overlay != nil {
      var key = key
      // Where the arrows choose something else, the wheel still scrolls.
      if case .compare = overlay { key = key == .up ? .pageUp : .pageDown }
      _ = handleWindowKey(key)
      return
    }
    guard hasRoom(in: size) else { return }
    let distance = key == .up ? -1 : 1
    let layout = ScreenLayout(size)
    let bodyLayout = Scene(self).bodyLayout(layout.body)
    if layout.timeline.contains(position) {
      moveOnBar(by: distance)
    } else if bodyLayout.above.contains(position),
      !tab.definition.handleWheel(&self, by: distance, at: position, bodyLayout),
      let action = keys.action(for: key, on: tab)
    {
      _ = perform(action)
    }
  }
}
