internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

enum ViewChangeAction: TabAction {
  /// Selects the next or previous item.
  case move(Int)
  /// Moves the selection left or right in the table.
  ///
  /// If nothing is selected, the focus moves to the previous or next pane of the screen instead.
  case moveHorizontally(Int)
  case choose(ViewChangeItem)
  /// Shows the next view change, wrapping around after the last.
  case showNextViewChange
  case show(View)
  /// Opens a window that describes a view change of VR or Multi-Paxos.
  case showDetails
  /// Gives the commands with which a replica lies in a message, and says what they do.
  case alter([Command], words: String)
  /// Starts the view with other VIEW-CHANGEs, which give a request the other fate.
  case playOtherChoice

  func perform(on tab: inout ViewChangeTab, _ context: inout ActionContext) {
    let table: ViewChangeTable = tab.table(in: context.scene)
    switch self {
    case .move(let distance): tab.move(by: distance, in: table, &context)
    case .moveHorizontally(let distance): tab.moveHorizontally(by: distance, in: table, &context)
    case .choose(let item): tab.choose(item, in: table)
    case .showNextViewChange: tab.showNextViewChange(after: table, &context)
    case .show(let view): tab.show(view, in: context.scene)
    case .playOtherChoice: tab.playOtherChoice(in: table, &context)
    case .showDetails: tab.showDetails(of: table, &context)
    case .alter(let commands, let words):
      context.request(.applyAndClose(commands), .showNotice(words))
    }
  }
}

extension ViewChangeTab {
  /// The selected item, if the table still has it.
  func selectedItem(in table: ViewChangeTable) -> ViewChangeItem? {
    tableSelection.flatMap {
      selectedItemViewNumber == table.view && table.items.contains($0) ? $0 : nil
    }
  }

  /// Returns the row of the message that the selection stands for.
  ///
  /// A replica stands for its latest message, and anything without a message for the NEW-VIEW.
  func selectedRow(in table: ViewChangeTable, _ scene: Scene) -> ViewChangeTable.Row? {
    let newView: ViewChangeTable.Row? = table.newViewRows.first { $0.message != nil }
    switch selectedItem(in: table) {
    case .delivery(let id, _): return table.rows.first { $0.id == id }
    case .sequence, .resumption: return newView
    case nil where newView?.sender == scene.replica: return newView
    case nil:
      return table.viewChangeRows.last { $0.sender == scene.replica && $0.message != nil }
        ?? newView
    }
  }

  mutating func choose(_ item: ViewChangeItem?, in table: ViewChangeTable) {
    (self.tableSelection, selectedItemViewNumber) = (item, table.view)
    movesOn = table.steps(from: table.members[0]).contains { $0.item == item && $0.isPending }
  }

  fileprivate mutating func move(
    by distance: Int, in table: ViewChangeTable, _ context: inout ActionContext
  ) {
    let items: [ViewChangeItem] = table.items(from: context.cursor.replica)
    guard !items.isEmpty else {
      return context.showError(
        table.hasBegun
          ? "this view change has no message to select"
          : "no view change has started; press \(context.scene.keys.name(of: .fireTimer)) to expire a timer and start one"
      )
    }
    guard let currentIndex = selectedItem(in: table).flatMap(items.firstIndex) else {
      return choose(
        distance > 0 ? items[0] : table.sequences.last.map { .sequence($0) } ?? items.last,
        in: table)
    }
    if items.count == 1 { context.showError("there is nothing else to select") }
    choose(items[(currentIndex + distance + items.count) % items.count], in: table)
  }

  /// Moves on from a message that has been dealt with, to the next one that the view change needs.
  ///
  /// That is a NEW-VIEW, then the resumed requests, and then a VIEW-CHANGE within the same column.
  mutating func selectNextUndelivered(in table: ViewChangeTable, from replica: ReplicaID) {
    let pending: [ViewChangeItem] = table.steps(from: replica).rotated { $0.item == tableSelection }
      .filter(\.isPending).map(\.item)
    if let tableSelection, pending.first == tableSelection { return }
    func urgency(_ item: ViewChangeItem) -> Int {
      switch (item, tableSelection) {
      case (.delivery(.newView, _), _): 0
      case (.resumption, _): 1
      case (.delivery(_, let column), .delivery(_, let previous)) where column == previous: 2
      default: 3
      }
    }
    let next: ViewChangeItem? = pending.min { urgency($0) < urgency($1) }
    choose(next ?? (table.showsResumption ? .resumption : tableSelection), in: table)
  }

  fileprivate mutating func moveHorizontally(
    by distance: Int, in table: ViewChangeTable, _ context: inout ActionContext
  ) {
    guard let item = selectedItem(in: table) else {
      return context.request(.action(distance < 0 ? .previousPane : .nextPane))
    }
    let rowID: ViewChangeTable.RowID? = if case .delivery(let id, _) = item { id } else { nil }
    let row: ViewChangeTable.Row? =
      table.rows.first { $0.id == rowID }
      ?? table.rows.last { row in table.deliveryColumns.contains(where: row.hasSentMessage) }
    let rowItems: [ViewChangeItem] =
      table.sequences.map(ViewChangeItem.sequence)
      + (row.map { row in
        table.deliveryColumns.filter(row.hasSentMessage).map { .delivery(row.id, $0) }
      } ?? [])
    if rowItems.count == 1 { context.showError("this row has no other column to select") }
    choose(
      rowItems[((rowItems.firstIndex(of: item) ?? 0) + distance + rowItems.count) % rowItems.count],
      in: table)
  }

  fileprivate mutating func showNextViewChange(
    after table: ViewChangeTable, _ context: inout ActionContext
  ) {
    guard table.views.count > 1, let currentIndex = table.views.firstIndex(of: table.view) else {
      return context.showError(
        table.hasBegun
          ? "the change to view \(table.view.name) is the only view change so far"
          : "no view change has started yet")
    }
    show(table.views[(currentIndex + 1) % table.views.count], in: context.scene)
  }

  /// Shows the view change that leads to `view`.
  ///
  /// Choosing the most recent view change makes the tab follow new view changes as they begin.
  fileprivate mutating func show(_ view: View, in scene: Scene) {
    let latestView: View = ViewChangeTable(
      of: nil, viewChangeEvents.pastEvents(of: scene.history), in: scene.world
    )
    .view
    self.view = view == latestView ? nil : view
  }

  fileprivate mutating func showDetails(of table: ViewChangeTable, _ context: inout ActionContext) {
    let captions: ViewChangeCaptions = ViewChangeDrawing(scene: context.scene, tab: self).captions(
      of: table)
    let lines: [String] =
      if case .delivery(let row, _)? = selectedItem(in: table) { captions.details(of: row) } else {
        []
      }
    // The tab has room for only some of its notes.
    let notes: [String] = captions.notes(selecting: nil).map { $0.wordings[0] }
    let remainingLines: [String] = (notes + captions.lines.filter { !notes.contains($0) }).filter {
      !lines.contains($0)
    }
    let heading: [String] = lines.isEmpty ? [] : ["", "The rest of the view change:"]
    let title: String = "Details of \(selection(in: context.scene).name)"
    context.request(.open(TextWindow(title: title, lines: lines + heading + remainingLines)))
  }
}
