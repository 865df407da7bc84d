internal import Evidence
internal import Simulation

/// An action on the Ladder tab, which shows messages as a sequence diagram.
enum LadderAction: TabAction {
  /// Moves the selection down by this many rows, or up if the number is negative.
  case move(Int)
  /// Selects the in-flight message with this ID.
  case selectMessage(Int)
  /// Selects the diagram row at this position or, if there is none, the nearest earlier row.
  case selectRow(SequenceDiagramIndex)
  /// Opens the filter window.
  case openFilter
  case setFilter(LadderFilter)

  func perform(on tab: inout LadderTab, _ context: inout ActionContext) {
    switch self {
    case .move(let distance): tab.moveRowSelection(by: distance, &context)
    case .selectMessage(let id): context.cursor.select(messageID: id)
    case .selectRow(let position): tab.select(position, &context)
    case .openFilter: context.request(.open(LadderFilterWindow()))
    case .setFilter(let filter): tab.rowLoader.filter = filter
    }
  }
}

extension LadderTab {
  fileprivate mutating func moveRowSelection(by distance: Int, _ context: inout ActionContext) {
    let (loadedRows, index) = (rowLoader.loadedRows, rowLoader.selectedIndex)
    guard !loadedRows.isEmpty else {
      return context.showError(
        rowLoader.isScanningHistory
          ? "still loading rows"
          : rowLoader.filter.isActive
            ? "no row matches; \(context.scene.keys.name(of: .onTab(LadderAction.openFilter))) changes the filter"
            : "nothing has happened yet; press \(context.scene.keys.name(of: .sendRequest)) to send a request"
      )
    }
    // If no row is selected, pressing ↑ selects the newest row.
    let targetIndex: Int =
      index + (rowLoader.selectedPosition == nil && distance < 0 ? 0 : distance)
    context.cursor.focus = .replicas
    if targetIndex < 0 {
      context.showError("this is the first row")
    } else if targetIndex >= loadedRows.count {
      if rowLoader.selectedPosition == nil {
        context.showError("this is the newest row; \(context.scene.hint(.continueStepping))")
      }
      rowLoader.selectedPosition = nil
    } else {
      select(loadedRows[targetIndex].position, &context)
    }
  }

  fileprivate mutating func select(_ position: SequenceDiagramIndex, _ context: inout ActionContext)
  {
    (rowLoader.selectedPosition, context.cursor.focus) = (
      position.step > context.history.step ? nil : position, .replicas
    )
    refresh(&context)
  }

  /// Handles Esc by clearing the first of these that is set: the message selection, the row
  /// selection, the filter.
  ///
  /// Returns false if none is set.
  mutating func handleEscape(_ context: inout ActionContext) -> Bool {
    if context.scene.selectedInFlightMessage != nil {
      context.cursor.focus = .replicas
    } else if rowLoader.selectedPosition != nil {
      rowLoader.selectedPosition = nil
      context.notice = Notice("following the newest row")
    } else if rowLoader.filter.isActive {
      rowLoader.filter = LadderFilter()
      context.notice = Notice("filter cleared")
    } else {
      return false
    }
    return true
  }
}
