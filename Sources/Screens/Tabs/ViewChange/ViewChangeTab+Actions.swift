internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// A selectable item of the view-change table: a message delivery or a sequence number.
enum ViewChangeItem: Hashable, Sendable {
  case delivery(ViewChangeTable.RowID, ViewChangeTable.Column)
  case sequence(SequenceNumber)
}

extension ViewChangeTable {
  /// The items that the user can select.
  var items: [ViewChangeItem] { items(from: members[0]) }

  /// Returns the items in navigation order: undelivered messages, sequence numbers, other messages.
  func items(from replica: ReplicaID) -> [ViewChangeItem] {
    let all: [(item: ViewChangeItem, isPending: Bool)] = messages(from: replica)
    return all.filter(\.isPending).map(\.item) + sequences.map(ViewChangeItem.sequence)
      + all.filter { !$0.isPending }.map(\.item)
  }

  /// Returns the cells of the NEW-VIEW, and then those of the VIEW-CHANGEs column by column.
  ///
  /// The NEW-VIEW's row starts at the copy for `replica`, and each column at the message from it.
  fileprivate func messages(from replica: ReplicaID) -> [(item: ViewChangeItem, isPending: Bool)] {
    let groups: [(rows: [Row], columns: [Column])] = [
      (newViewRows, deliveryColumns.rotated { $0.recipient == replica }),
      (viewChangeRows.rotated { $0.sender == replica }, deliveryColumns),
    ]
    return groups.flatMap { rows, columns in
      columns.flatMap { column in
        rows.filter { $0.hasSentMessage(in: column) }.map { row in
          let isPending: Bool? = row.deliveries[column].map {
            $0.record.status.isPending || $0.needsAcknowledgement
          }
          return (.delivery(row.id, column), isPending == true)
        }
      }
    }
  }
}

extension Array {
  fileprivate func rotated(toStartAt isFirst: (Element) -> Bool) -> [Element] {
    let index: Int = firstIndex(where: isFirst) ?? 0
    return Array(self[index...] + self[..<index])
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
    let history: History = scene.history
    let cached: RequestFates? = cachedFates.flatMap {
      $0.branchID == history.branches[history.branch].id && $0.steps.contains(history.step)
        && $0.value.view == table.view ? $0.value : nil
    }
    if let fates = cached ?? RequestFates(for: table, in: history) { table.add(fates) }
    let hidesProposals: Bool =
      scene.activeQuiz.map { !$0.isRevealed && $0.question.answerKind == .proposals } ?? false
    return hidesProposals ? table.withoutProposals : table
  }

  /// The selected item, if the table still has it.
  func selectedItem(in table: ViewChangeTable) -> ViewChangeItem? {
    tableSelection.flatMap {
      selectedItemViewNumber == table.view && table.items.contains($0) ? $0 : nil
    }
  }

  mutating func choose(_ item: ViewChangeItem?, in table: ViewChangeTable) {
    (self.tableSelection, selectedItemViewNumber) = (item, table.view)
    movesOn = table.messages(from: table.members[0]).contains { $0.item == item && $0.isPending }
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

  /// Moves on from a message that has been dealt with, to a NEW-VIEW or else within the same column.
  mutating func selectNextUndelivered(in table: ViewChangeTable, from replica: ReplicaID) {
    let all: [(item: ViewChangeItem, isPending: Bool)] = table.messages(from: replica)
    let pending: [ViewChangeItem] = all.rotated { $0.item == tableSelection }.filter(\.isPending)
      .map(\.item)
    movesOn = !pending.isEmpty
    guard movesOn, pending[0] != tableSelection else { return }
    func urgency(_ item: ViewChangeItem) -> Int {
      switch (item, tableSelection) {
      case (.delivery(.newView, _), _): 0
      case (.delivery(_, let column), .delivery(_, let previous)) where column == previous: 1
      default: 2
      }
    }
    choose(pending.min { urgency($0) < urgency($1) }, in: table)
  }

  /// With MACs, delivering a VIEW-CHANGE that the new primary already has brings it the ACKs.
  func acknowledgementActions(in scene: Scene) -> [OfferedAction] {
    guard scene.settings.usesMACs, !scene.isInGradedExercise,
      case .delivery(let id, let column)? = tableSelection, case let table = table(in: scene),
      let row = table.rows.first(where: { $0.id == id }),
      row.deliveries[column]?.needsAcknowledgement == true,
      let commands = scene.world.commandsToAcknowledge(viewChangeOf: row.sender, for: table.view)
    else { return [] }
    return [
      OfferedAction(
        action: .deliver, title: "Deliver its ACKs", hint: "deliver ACKs", commands: commands)
    ]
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
