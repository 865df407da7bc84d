internal import Evidence
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Builds the table of the view change that the tab shows.
extension ViewChangeTab {
  /// Returns the table to display.
  ///
  /// While a lesson asks the user to predict the NEW-VIEW's proposals, the table hides them.
  func table(in scene: Scene) -> ViewChangeTable {
    let cached: ViewChangeTable? = cachedTable.flatMap {
      $0.position == scene.history.position && $0.view == view ? $0.value : nil
    }
    let table: ViewChangeTable = cached ?? wholeTable(in: scene)
    let hidesProposals: Bool =
      scene.activeQuiz.map { !$0.isRevealed && $0.question.answerKind == .proposals } ?? false
    return hidesProposals ? table.withoutProposals : table
  }

  func wholeTable(in scene: Scene) -> ViewChangeTable {
    let events: ArraySlice<TraceEvent> = viewChangeEvents.pastEvents(of: scene.history)
    var table: ViewChangeTable = ViewChangeTable(of: view, events, in: scene.world)
    // With MACs, a rejection starts the next view change, which must not hide the check at once.
    if view == nil, case .delivery(.newView, _)? = tableSelection,
      selectedItemViewNumber != table.view,
      case let selected = ViewChangeTable(of: selectedItemViewNumber, events, in: scene.world),
      selected.isNewViewInFlight
        || selected.newViewRows.contains(where: { $0.check?.step == scene.world.step })
    {
      table = selected
    }
    if !scene.isInLesson { table.moveRepeatedSendersToEnd() }
    let history: History = scene.history
    let cached: RequestFates? = cachedFates.flatMap {
      $0.branchID == history.branches[history.branch].id && $0.steps.contains(history.step)
        && $0.value.view == table.view && $0.newViews == table.newViewRows.map(\.message)
        ? $0.value : nil
    }
    if let fates = cached ?? RequestFates(for: table, in: history) {
      table.add(fates, in: scene.world)
    }
    return table
  }
}
