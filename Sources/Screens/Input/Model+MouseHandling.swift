internal import Cells
internal import Simulation

/// Handles mouse input.
extension Model {
  mutating func handle(_ mouseEvent: MouseEvent) throws(InputRefusal) -> UpdateEffect {
    if mouseEvent.action == .press { playback.skippedEventCount = 0 }
    // The terminal might not report that the left button was released, so a new press also ends the
    // previous drag.
    if mouseEvent.button == .left, mouseEvent.action != .drag { playback.isScrubbing = false }
    guard !isPromptOpen else { return .none }
    switch (mouseEvent.button, mouseEvent.action) {
    case (.left, .press): return try click(mouseEvent.position)
    case (.right, .press): try openActionsMenu(at: mouseEvent.position)
    case (.left, .drag) where playback.isScrubbing: try dragTimeline(to: mouseEvent.position)
    case (.wheelUp, .press): try handleWheel(by: -1, at: mouseEvent.position)
    case (.wheelDown, .press): try handleWheel(by: 1, at: mouseEvent.position)
    default: break
    }
    return .none
  }

  /// Handles a left click at a screen position.
  private mutating func click(_ position: Position) throws(InputRefusal) -> UpdateEffect {
    notice = nil
    lesson?.restartConfirmation = nil
    teachingAids.hasAskedToQuit = false
    switch target(at: position) {
    case .replica(let id): try selectOrOpenMenu { $0.inspectReplica(id) }
    case .client(let id): try selectOrOpenMenu { $0.selectClient(id) }
    case .message(let id): try selectOrOpenMenu { $0.cursor.select(messageID: id) }
    case .selectableItem(let action):
      try selectOrOpenMenu { model throws(InputRefusal) in _ = try model.perform(action) }
    case .timelineStep(let step):
      playback.isScrubbing = true
      try performHistoryCommand(.goTo(step: step, branch: nil))
    case .window: return try updateWindow { $0.click(at: position, &$1) }
    case .sequence(cursor.sequence, replica) where cursor.focus == .replicas:
      return try perform(selectedCell == nil ? .explainProgress : .actionsMenu)
    case .sequence(let n, let id):
      tabs[.quorums].clearSelection()
      try withContext { $1.selectCell(n, at: id) }
    case .phaseCell(let id, let cell):
      cursor.select(id)
      (cursor.sequence, window) = (cell.sequence, WhyWindow(cell: cell))
    case .action(let action): return try performClosingWindow(action)
    case nil: break
    }
    return .none
  }

  private func target(at position: Position) -> ClickTarget? {
    Screens.parts(of: self, display.size).last { $0.region.contains(position) }?.target(
      at: position)
  }

  /// Selects the item under the pointer, and opens its actions menu.
  private mutating func openActionsMenu(at position: Position) throws(InputRefusal) {
    notice = nil
    switch target(at: position) {
    case .replica(let id), .sequence(_, let id), .phaseCell(let id, _): selectReplica(id)
    case .client(let id): selectClient(id)
    case .message(let id): cursor.select(messageID: id)
    case .selectableItem(let action): _ = try perform(action)
    case .action, .timelineStep, .window, nil: return
    }
    _ = try performClosingWindow(.actionsMenu)
  }

  /// Selects the clicked item, or opens its actions menu if it was already selected.
  private mutating func selectOrOpenMenu(_ select: (inout Model) throws(InputRefusal) -> Void)
    throws(InputRefusal)
  {
    let (previousSelection, previousTab): (SelectedItem, Tab) = (selection, tab)
    try select(&self)
    if selection == previousSelection, tab == previousTab { _ = try perform(.actionsMenu) }
  }
}

/// The mouse wheel scrolls the open window, if there is one, and otherwise the timeline or tab
/// under the pointer.
extension Model {
  private mutating func handleWheel(by distance: Int, at position: Position) throws(InputRefusal) {
    notice = nil
    if isTabCovered {
      _ = try updateWindow { $0.handleWheel(by: distance, &$1) }
      return
    }
    guard display.meetsMinimumSize else { return }
    if openOutcome != nil { leaveAnswer() }
    if ScreenLayout(Scene(self)).timeline.contains(position) {
      return try moveOnTimelineBar(by: distance)
    }
    guard BodyLayout(Scene(self)).tabArea.contains(position) else { return }
    var isHandled: Bool = false
    try withContext { isHandled = $0.tabs[$0.tab].handleWheel(by: distance, at: position, &$1) }
    // The arrows cannot be rebound, so the key table gives the action that moves in this tab.
    let action = KeyMap.standard.action(for: distance < 0 ? .up : .down, on: tab)
    if !isHandled, let action { _ = try perform(action) }
  }
}
