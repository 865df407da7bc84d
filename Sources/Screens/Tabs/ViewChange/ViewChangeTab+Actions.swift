internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios

/// A selectable item of the view-change table: a message delivery or a sequence number.
enum ViewChangeItem: Hashable, Sendable {
  case delivery(ViewChangeTable.RowID, ViewChangeTable.Column)
  case sequence(SequenceNumber)
}

extension ViewChangeTable {
  /// The items that the user can select, in navigation order.
  ///
  /// The cells of sent messages come first, column by column. The sequence numbers follow.
  var items: [ViewChangeItem] {
    let rows: [Row] = rows
    return deliveryColumns.flatMap { column in
      rows.filter { $0.hasSentMessage(in: column) }.map { .delivery($0.id, column) }
    }
      + sequences.map(ViewChangeItem.sequence)
  }
}

extension ViewChangeTable.Row {
  func hasSentMessage(in column: ViewChangeTable.Column) -> Bool {
    deliveries[column].map { ![.unsent, .own].contains($0.record.status) } ?? false
  }
}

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
  /// Opens a window that describes the selected item and then the rest of the view change.
  case showDetails

  func perform(on tab: inout ViewChangeTab, _ context: inout ActionContext) {
    let table: ViewChangeTable = tab.table(in: context.scene)
    switch self {
    case .move(let distance): tab.move(by: distance, in: table, &context)
    case .moveHorizontally(let distance): tab.moveHorizontally(by: distance, in: table, &context)
    case .choose(let item): tab.choose(item, in: table)
    case .showNextViewChange: tab.showNextViewChange(after: table, &context)
    case .show(let view): tab.show(view, in: context.scene)
    case .showDetails: tab.showDetails(of: table, &context)
    }
  }
}

extension ViewChangeTab {
  /// Returns the table to display.
  ///
  /// While a lesson asks the user to predict the NEW-VIEW's proposals, the table hides them.
  func table(in scene: Scene) -> ViewChangeTable {
    var table: ViewChangeTable = ViewChangeTable(
      of: view, viewChangeEvents.pastEvents(of: scene.history), in: scene.world)
    if !scene.isInLesson { table.moveRepeatedSendersToEnd() }
    let hidesProposals: Bool =
      scene.activeQuestion.map { !$0.isRevealed && $0.question.answerKind == .proposals } ?? false
    return hidesProposals ? table.withoutProposals : table
  }

  /// The selected item, if the table still has it.
  func selectedItem(in table: ViewChangeTable) -> ViewChangeItem? {
    tableSelection.flatMap {
      selectedItemViewNumber == table.view && table.items.contains($0) ? $0 : nil
    }
  }

  fileprivate mutating func choose(_ item: ViewChangeItem?, in table: ViewChangeTable) {
    (self.tableSelection, selectedItemViewNumber) = (item, table.view)
  }

  fileprivate mutating func move(
    by distance: Int, in table: ViewChangeTable, _ context: inout ActionContext
  ) {
    let items: [ViewChangeItem] = table.items
    guard !items.isEmpty else {
      return context.showError(
        table.hasBegun
          ? "this view change has no message to select"
          : "no view change has started; press f to expire a timer and start one")
    }
    guard let currentIndex = selectedItem(in: table).flatMap(items.firstIndex) else {
      return choose(
        distance > 0
          ? firstPendingDelivery(in: table, at: context.cursor.replica) ?? items[0] : items.last,
        in: table)
    }
    if items.count == 1 { context.showError("there is nothing else to select") }
    choose(items[(currentIndex + distance + items.count) % items.count], in: table)
  }

  /// Returns the table cell of a message that is in flight or held back, if there is one.
  ///
  /// The search order is: NEW-VIEWs to `replica`, other NEW-VIEWs, VIEW-CHANGEs from `replica`,
  /// other VIEW-CHANGEs.
  private func firstPendingDelivery(in table: ViewChangeTable, at replica: ReplicaID)
    -> ViewChangeItem?
  {
    func firstPendingItem(_ rows: [ViewChangeTable.Row], _ columns: [ViewChangeTable.Column])
      -> ViewChangeItem?
    {
      for column in columns {
        if let row = rows.first(where: { $0.deliveries[column]?.record.status.isPending == true }) {
          return .delivery(row.id, column)
        }
      }
      return nil
    }
    let recipientColumns: [ViewChangeTable.Column] = table.deliveryColumns.filter {
      $0.recipient == replica
    }
    return firstPendingItem(table.newViewRows, recipientColumns) ?? firstPendingItem(
      table.newViewRows, table.deliveryColumns)
      ?? firstPendingItem(
        table.viewChangeRows.filter { $0.sender == replica }, table.deliveryColumns)
      ?? firstPendingItem(table.viewChangeRows, table.deliveryColumns)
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
      switch selectedItem(in: table) {
      case .delivery(let row, _): captions.details(of: row)
      case .sequence(let n): captions.details(of: n)
      case nil: captions.details(of: context.cursor.replica)
      }
    let remainingLines: [String] = captions.lines.filter { !lines.contains($0) }
    let heading: [String] = lines.isEmpty ? [] : ["", "The rest of the view change:"]
    let title: String = "Details of \(selection(in: context.scene).name)"
    context.request(.open(TextWindow(title: title, lines: lines + heading + remainingLines)))
  }
}
