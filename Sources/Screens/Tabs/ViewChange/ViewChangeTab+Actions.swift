internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// The state of the View change tab.
package struct ViewChangeTabState: Sendable {
  /// The view that is shown; nil follows the latest view change.
  var view: View?
  /// The selected cell or column, and the view of its table; nil while a replica is selected.
  var item: ViewChangeItem?
  var viewOfItem: View?
  /// The events of all view changes on the present line.
  var memory: EventArchive = EventArchive(of: .viewChanges)
}

/// What can be selected in the table, besides the replica of a row.
enum ViewChangeItem: Hashable, Sendable {
  case delivery(ViewChangeTable.RowID, ViewChangeTable.Column)
  case sequence(SequenceNumber)
}

extension ViewChangeTable {
  /// Everything that can be selected, column by column from the top; the sequence numbers come last.
  var items: [ViewChangeItem] {
    let rows: [Row] = rows
    return columns.flatMap { column in
      rows.filter { $0.hasCopy(in: column) }.map { .delivery($0.id, column) }
    }
      + sequences.map(ViewChangeItem.sequence)
  }
}

extension ViewChangeTable.Row {
  func hasCopy(in column: ViewChangeTable.Column) -> Bool {
    deliveries[column].map { ![.unsent, .own].contains($0.record.fate) } ?? false
  }
}

enum ViewChangeAction: TabAction {
  /// To the next or previous item.
  case move(Int)
  /// To the next or previous column of the same row.
  case moveAcross(Int)
  case choose(ViewChangeItem)
  /// The next view that was asked for; after the last, the first.
  case nextView
  case show(View)
  /// A window with the facts about the selection, and then about the whole view change.
  case details

  func perform(on model: inout Model) -> UpdateEffect {
    let table: ViewChangeTable = model.viewChangeTable
    switch self {
    case .move(let distance): model.move(by: distance, in: table)
    case .moveAcross(let distance): model.moveAcross(by: distance, in: table)
    case .choose(let item): model.choose(item, in: table)
    case .nextView: model.showNextView(after: table)
    case .show(let view): model.show(view)
    case .details: model.showDetails(of: table)
    }
    return .none
  }
}

extension Model {
  /// The table that the tab shows; its results are hidden while a lesson asks for them.
  var viewChangeTable: ViewChangeTable {
    let table: ViewChangeTable = ViewChangeTable(
      of: viewChange.view, viewChange.memory.past(of: history), in: world)
    let isAsked: Bool =
      activeQuestion.map { !$0.isRevealed && $0.question.kind == .proposals } ?? false
    return isAsked ? table.withoutResults : table
  }

  /// The selected item, if the table still has it.
  func viewChangeItem(in table: ViewChangeTable) -> ViewChangeItem? {
    viewChange.item.flatMap {
      viewChange.viewOfItem == table.view && table.items.contains($0) ? $0 : nil
    }
  }

  fileprivate mutating func choose(_ item: ViewChangeItem?, in table: ViewChangeTable) {
    (viewChange.item, viewChange.viewOfItem) = (item, table.view)
  }

  fileprivate mutating func move(by distance: Int, in table: ViewChangeTable) {
    let items: [ViewChangeItem] = table.items
    guard !items.isEmpty else {
      notice = Notice(
        refusal: table.hasBegun
          ? "this view change has no message to select"
          : "no view change has started; press f to expire a timer and start one")
      return
    }
    guard let here = viewChangeItem(in: table).flatMap(items.firstIndex) else {
      return choose(
        distance > 0 ? firstPendingDelivery(in: table) ?? items[0] : items.last, in: table)
    }
    if items.count == 1 { notice = Notice(refusal: "there is nothing else to select") }
    choose(items[(here + distance + items.count) % items.count], in: table)
  }

  /// A copy in flight: of the NEW-VIEW if there is one, and else of a report.
  ///
  /// One from or to the selected replica comes first.
  private func firstPendingDelivery(in table: ViewChangeTable) -> ViewChangeItem? {
    func pending(_ rows: [ViewChangeTable.Row], _ columns: [ViewChangeTable.Column])
      -> ViewChangeItem?
    {
      for column in columns {
        if let row = rows.first(where: { $0.deliveries[column]?.record.fate.isPending == true }) {
          return .delivery(row.id, column)
        }
      }
      return nil
    }
    let own: [ViewChangeTable.Column] = table.columns.filter { $0.recipient == replica }
    return pending(table.results, own) ?? pending(table.results, table.columns)
      ?? pending(table.reports.filter { $0.sender == replica }, table.columns)
      ?? pending(table.reports, table.columns)
  }

  fileprivate mutating func moveAcross(by distance: Int, in table: ViewChangeTable) {
    guard let item = viewChangeItem(in: table) else { return movePane(by: distance) }
    let rowID: ViewChangeTable.RowID? = if case .delivery(let id, _) = item { id } else { nil }
    let row: ViewChangeTable.Row? =
      table.rows.first { $0.id == rowID }
      ?? table.rows.last { row in table.columns.contains(where: row.hasCopy) }
    let line: [ViewChangeItem] =
      table.sequences.map(ViewChangeItem.sequence)
      + (row.map { row in table.columns.filter(row.hasCopy).map { .delivery(row.id, $0) } } ?? [])
    if line.count == 1 { notice = Notice(refusal: "this row has no other column to select") }
    choose(line[((line.firstIndex(of: item) ?? 0) + distance + line.count) % line.count], in: table)
  }

  fileprivate mutating func showNextView(after table: ViewChangeTable) {
    guard table.views.count > 1, let here = table.views.firstIndex(of: table.view) else {
      notice = Notice(
        refusal: table.hasBegun
          ? "the change to view \(table.view.name) is the only view change so far"
          : "no view change has started yet")
      return
    }
    show(table.views[(here + 1) % table.views.count])
  }

  /// Showing the latest view change means following the run again.
  fileprivate mutating func show(_ view: View) {
    let latest: View = ViewChangeTable(of: nil, viewChange.memory.past(of: history), in: world).view
    viewChange.view = view == latest ? nil : view
  }

  fileprivate mutating func showDetails(of table: ViewChangeTable) {
    let captions: ViewChangeCaptions = Scene(self).captions(of: table)
    let lines: [String] =
      switch viewChangeItem(in: table) {
      case .delivery(let row, _): captions.details(of: row)
      case .sequence(let n): captions.details(of: n)
      case nil: captions.details(of: replica)
      }
    let rest: [String] = captions.lines.filter { !lines.contains($0) }
    let heading: [String] = lines.isEmpty ? [] : ["", "The rest of the view change:"]
    overlay = .text(title: "Details of \(selection.name)", lines + heading + rest, scroll: 0)
  }
}
