internal import PBFT
internal import Scenarios

/// What undo and redo restore besides the step.
struct UndoableScreen: Sendable {
  let cursor: ScreenSelection
  /// The state of the current tab, if it holds a selection that commands act on.
  let tabState: (any TabDefinition)?
  let isZoomed: Bool
  /// The replica that was selected before the user chose the action's target.
  let replicaBeforeSelecting: ReplicaID
}

/// Records what each input has done, for undo.
extension Model {
  var undoableState: ActionLog<UndoableScreen>.State {
    // These tabs hold indices of branches or large caches, and keep their selection themselves.
    let keepsOwnState: Bool = [.timeline, .compare, .ladder].contains(tab)
    let screen: UndoableScreen = UndoableScreen(
      cursor: cursor, tabState: keepsOwnState ? nil : tabs[tab], isZoomed: display.isZoomed,
      replicaBeforeSelecting: replicaBeforeSelecting)
    return ActionLog.State(history.position, screen: screen)
  }

  /// Notes that the current input has changed the simulation.
  mutating func noteUserAction(named name: String? = nil) {
    actionLog.activity = .action(name: name)
    playback.hasOwnWork = true
  }

  /// Records the action or the undo that has just finished, and offers to reverse an undo.
  mutating func refreshActionLog() {
    guard !isWorking else { return }
    if actionLog.activity != nil { replicaBeforeSelecting = replica }
    if actionLog.recordActivity(in: history) {
      notice = notice.map { Notice("\($0.text); \(hint(.redo))", $0.kind) }
    }
    actionLog.endInput(in: history)
  }
}
