internal import Evidence
internal import Simulation

/// An action on the Ladder tab.
enum LadderAction: TabAction {
  /// Moves the selection down or up by this many rows.
  case move(Int)
  /// Selects the in-flight message with this ID.
  case chooseCopy(Int)
  /// Selects this row, or the nearest one before it.
  case choose(SequenceDiagramIndex)
  /// Opens the filter window.
  case filter
  case setFilter(LadderFilter)

  func perform(on tab: inout LadderTab, _ context: inout ActionContext) {
    switch self {
    case .move(let distance): tab.moveDiagramRow(by: distance, &context)
    case .chooseCopy(let id): context.cursor.select(copy: id)
    case .choose(let position): tab.select(position, &context)
    case .filter: context.request(.open(LadderFilterWindow()))
    case .setFilter(let filter): tab.rows.filter = filter
    }
  }
}

extension LadderTab {
  fileprivate mutating func moveDiagramRow(by distance: Int, _ context: inout ActionContext) {
    let (loadedRows, index) = (rows.loadedRows, rows.selectedIndex)
    guard !loadedRows.isEmpty else {
      return context.refuse(
        rows.isLookingUp
          ? "still loading rows"
          : rows.filter.isActive
            ? "no row matches; / changes the filter"
            : "nothing has happened yet; press n to send a request")
    }
    // Without a selected row, the first press of ↑ selects the newest.
    let target: Int = index + (rows.selected == nil && distance < 0 ? 0 : distance)
    context.cursor.focus = .replicas
    if target < 0 {
      context.refuse("this is the first row")
    } else if target >= loadedRows.count {
      if rows.selected == nil {
        context.refuse("this is the newest row; \(context.scene.hint(.continueStepping))")
      }
      rows.selected = nil
    } else {
      select(loadedRows[target].position, &context)
    }
  }

  fileprivate mutating func select(_ position: SequenceDiagramIndex, _ context: inout ActionContext)
  {
    (rows.selected, context.cursor.focus) = (
      position.step > context.history.step ? nil : position, .replicas
    )
    refresh(&context)
  }

  /// Handles Esc by clearing the message selection, the row selection or the filter, in that order;
  /// false if none is set.
  mutating func handleEscape(_ context: inout ActionContext) -> Bool {
    if context.scene.selectedInFlightMessage != nil {
      context.cursor.focus = .replicas
    } else if rows.selected != nil {
      rows.selected = nil
      context.notice = Notice("following the newest row")
    } else if rows.filter.isActive {
      rows.filter = LadderFilter()
      context.notice = Notice("filter cleared")
    } else {
      return false
    }
    return true
  }
}
