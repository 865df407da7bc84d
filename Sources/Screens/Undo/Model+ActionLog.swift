/// Records what each input has done, for undo.
extension Model {
  var undoableState: UndoableState {
    // These tabs hold indices of branches or large caches, and keep their selection themselves.
    let keepsOwnState: Bool = [.timeline, .compare, .ladder].contains(tab)
    return UndoableState(
      position: history.position, cursor: cursor, tabState: keepsOwnState ? nil : tabs[tab],
      isZoomed: display.isZoomed)
  }

  /// Notes that the current input has changed the simulation.
  mutating func noteUserAction(named name: String? = nil) {
    actionLog.activity = .action(name: name)
    playback.hasOwnWork = true
  }

  /// Records the action or the undo that has just finished, and forgets undos that the user has left.
  mutating func refreshActionLog() {
    guard !isWorking else { return }
    recordActivity()
    actionLog.stateBeforeInput = nil
    if let undo = actionLog.undos.last, undo.position != history.position { actionLog.undos = [] }
  }

  mutating func recordActivity() {
    guard let activity = actionLog.activity.take() else { return }
    if activity == .undo { finishUndo() } else { actionLog.addEntry(for: activity, in: history) }
    actionLog.replicaBeforeSelecting = replica
  }
}
