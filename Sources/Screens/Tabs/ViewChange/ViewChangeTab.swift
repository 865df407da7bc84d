internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

extension Tab {
  package static var viewChange: Tab { Tab(ViewChangeTab.self) }
}

/// The View change tab: a table of what each replica reports, what the new view re-proposes, and every delivery.
enum ViewChangeTab: TabDefinition {
  static let title: String = "View change"
  static let purpose: String = "timers, VIEW-CHANGE messages, and what the new primary re-proposes"
  static let requiresPBFT: Bool = true
  static let messageHint: String = "press ↓ to select one"

  static let keys: [KeyBinding] = [
    key(
      [.up], "↑", ViewChangeAction.move(-1), "select",
      "select the previous delivery or sequence number"),
    key(
      [.down, .character("j")], "↓ j", ViewChangeAction.move(1), "select",
      "select the next delivery or sequence number; from a replica, select its message in flight",
      rank: 1),
    key(
      [.tab], "Tab", ViewChangeAction.moveAcross(1), "column",
      "select the next column, or the next replica if one is selected"),
    key(
      [.backTab], "S-Tab", ViewChangeAction.moveAcross(-1), "column back",
      "select the previous column or replica"),
    key(
      [.character("/")], "/", ViewChangeAction.nextView, "view",
      "show the next view change; after the last, return to the first", rank: 22),
  ]

  static func selection(in model: Model) -> SelectedItem {
    guard model.viewChange.item != nil else { return .replica(model.replica) }
    let table: ViewChangeTable = model.viewChangeTable
    switch model.viewChangeItem(in: table) {
    case nil: return .replica(model.replica)
    case .sequence(let n): return .other(name: n.label)
    case .delivery(let id, let column):
      guard let row = table.rows.first(where: { $0.id == id }),
        let delivery = row.deliveries[column]
      else {
        return .replica(model.replica)
      }
      // Another replica may be passing the message on.
      let sender: Principal =
        model.world.inFlight.first { $0.id == delivery.record.id }?.from ?? .replica(row.sender)
      return .copy(
        MessageCopy(
          id: delivery.record.id, kind: delivery.kind, from: sender, to: .replica(column.recipient))
      )
    }
  }

  static func clearSelection(_ model: inout Model) { model.viewChange.item = nil }

  static func actions(in model: Model) -> [OfferedAction] {
    [OfferedAction(action: .onTab(ViewChangeAction.details), title: "Show details")]
  }

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    scene.viewChangeParts(bodyLayout.above)
  }

  static func refresh(_ model: inout Model) {
    guard model.tab == .viewChange else { return }
    model.viewChange.memory.follow(model.history, atMost: Model.partsAtOnce)
    model.wait(for: model.viewChange.memory.known(of: model.history))
    if model.viewChange.item != nil {
      model.viewChange.item = model.viewChangeItem(in: model.viewChangeTable)
    }
  }

  static let queries: [TabQuery] = [
    TabQuery(
      "view-change", as: "view-change [1]", ofPBFT: true,
      "show the VIEW-CHANGEs for a view, what each replica waits for, and the NEW-VIEW"
    ) { model, words in model.viewChangeLines(for: words) }
  ]
}

extension Model {
  /// The View change tab's content for one view, as plain lines.
  func viewChangeLines(for words: [String]) -> [String]? {
    let number: Int? = words.firstNumber
    guard
      words.isEmpty || number.map({ (0...TabQuery.most).contains($0) }) == true
        || !world.supports(.certificates)
    else {
      return nil
    }
    var model: Model = plain
    model.viewChange = ViewChangeTabState()
    model.viewChange.memory.follow(history)
    model.viewChange.view = number.flatMap {
      world.settings.protocol.hasBallots || !(0...TabQuery.most).contains($0) ? nil : View($0)
    }
    let table: ViewChangeTable = model.viewChangeTable
    if let view = model.viewChange.view, !table.views.contains(view) {
      let known: String = table.views.map(\.name).joined(separator: ", ")
      return [
        "no replica has requested view \(view.name)"
          + (known.isEmpty ? "" : "; views requested so far: \(known)")
      ]
    }
    let scene: Scene = Scene(model)
    let pending: [String] = scene.inFlight.filter { envelope in
      table.rows.contains { $0.deliveries.values.contains { $0.record.id == envelope.id } }
    }.map(scene.description)
    return scene.captions(of: table).lines + pending
  }
}
