internal import Cells
internal import PBFT
internal import Simulation

/// What the mouse does.
extension Model {
  mutating func handle(_ mouse: Mouse) -> UpdateEffect {
    if mouse.action == .press { skipped = 0 }
    // The terminal may never report a release; whatever was held before counts as released.
    if mouse.button == .left, mouse.action != .drag { isScrubbing = false }
    guard overlay != .palette else { return .none }
    switch (mouse.button, mouse.action) {
    case (.left, .press): return click(mouse.position)
    case (.left, .drag) where isScrubbing: scrub(to: mouse.position)
    case (.wheelUp, .press): handleWheel(.up, at: mouse.position)
    case (.wheelDown, .press): handleWheel(.down, at: mouse.position)
    default: break
    }
    return .none
  }

  /// A press of the left button somewhere.
  mutating func click(_ position: Position) -> UpdateEffect {
    notice = nil
    let part = parts(of: self, size).last { $0.region.contains(position) }
    switch part?.target(at: position, Scene(self)) {
    case .replica(let id): selectOrOpenActions { $0.selectReplica(id) }
    case .message(let id): selectOrOpenActions { $0.selectCopy(id) }
    case .item(let action): selectOrOpenActions { _ = $0.perform(action) }
    case .moment(let step):
      isScrubbing = true
      performTimeCommand(.goTo(step: step, branch: nil))
    case .line(let window): overlay = window
    case .menuLine(let window):
      let isChosen: Bool = overlay == window
      overlay = window
      if isChosen { _ = handleWindowKey(.enter) }
    case .menuAction(let action): return performTyped(action)
    case .why(let id, let cell): ask(cell, at: id)
    case .action(.quit) where overlay != nil: overlay = nil
    case .action(let action): return perform(action)
    case nil: break
    }
    return .none
  }

  /// A click selects; a click on what is selected already opens its actions.
  private mutating func selectOrOpenActions(_ select: (inout Model) -> Void) {
    let (before, shown): (SelectedItem, Tab) = (selection, tab)
    select(&self)
    if selection == before, tab == shown { _ = perform(.actions) }
  }
}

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
