internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

extension Tab {
  package static var viewChange: Tab { Tab(ViewChangeTab.self) }
}

/// The View change tab: which replicas ask for a view, and which requests the new view re-proposes.
enum ViewChangeTab: TabDefinition {
  static let title = "View change"
  static let purpose = "timers, VIEW-CHANGE messages, and what the new primary re-proposes"
  static let requiresPBFT = true

  static let keys: [KeyBinding] = [
    key(
      [.up], "↑", ViewChangeAction.move(-1), "row", "select the previous row"),
    key(
      [.down, .character("j")], "↓ j", ViewChangeAction.move(1), "row", "select the next row",
      rank: 1),
    key(
      [.enter], "Enter", ViewChangeAction.open, "open",
      "expand the selected VIEW-CHANGE, sequence number or replica; on a message, open the "
        + "Message tab", rank: 0),
    key(
      [.character("/")], "/", ViewChangeAction.nextView, "view",
      "show the next view change; after the last, return to the first",
      rank: 2),
  ]

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [content(for: scene.world).part(scene, bodyLayout.above)]
  }

  static func refresh(_ model: inout Model) { content(for: model.world).refresh(&model) }

  /// The implementation for the protocol of a simulation.
  static func content(for world: World) -> TabContent<ViewChangeAction> {
    world.supports(.certificates) ? certificates : tables
  }

  /// In PBFT, the rows of one view change open to show their certificates.
  private static let certificates: TabContent<ViewChangeAction> = TabContent(
    part: { .wholeTab($0, $1, draw: Scene.drawViewChangeTab, click: Scene.viewChangeTarget) },
    refresh: { $0.refreshViewChangeTab() }, perform: { $0.performOnViewChange($1) },
    lines: { $0.viewChangeLines(for: $1) })

  /// In VR and Multi-Paxos, tables show the present state and can only be scrolled.
  private static let tables: TabContent<ViewChangeAction> = TabContent(
    part: { scene, region in
      ScreenPart("page", region) { scene.drawTabulations(&$0, region, scene.model.succession) }
    },
    perform: { model, action in
      guard case .move(let distance) = action else { return model.refuseRowDetails() }
      model.scrollSuccession(by: distance)
    },
    lines: { model, _ in model.succession.flatMap(\.plainLines) })
}

/// The plain-mode query for a view change.
extension ViewChangeTab {
  static let queries: [TabQuery] = [
    TabQuery(
      "view-change", as: "view-change [1]", ofPBFT: true,
      "show the VIEW-CHANGEs for a view, what each replica waits for, and the NEW-VIEW"
    ) { model, words in content(for: model.world).lines(model, words) }
  ]
}

extension Model {
  /// The View change tab's content for one view, as plain lines.
  func viewChangeLines(for words: [String]) -> [String]? {
    let number: Int? = words.firstNumber
    guard words.isEmpty || number.map({ (0...TabQuery.most).contains($0) }) == true else {
      return nil
    }
    let view: View? = number.map { View($0) }
    var model = plain
    model.viewChange = ViewChangeTabState()
    model.viewChange.memory.follow(history)
    model.viewChange.view = view
    let scene = Scene(model)
    let all = scene.viewsAskedFor.all
    if let view, !all.contains(view) {
      let known = all.map(\.name).joined(separator: ", ")
      return [
        "no replica has requested view \(view.name)"
          + (known.isEmpty ? "" : "; views requested so far: \(known)")
      ]
    }
    return scene.viewChangePresenter.plainModeLines
  }
}

/// The View change tab's content for plain mode, one fact on each line.
extension ViewChangePresenter {
  var plainModeLines: [String] {
    let title =
      "the primary of \(name) is \(primary) (\(formatter.order)), which needs \(need(.newView)) VIEW-CHANGEs"
    let replicas = formatter.members.map { id in
      "\(id) "
        + [formatter.sentence(id), formatter.timer(id)].filter { !$0.isEmpty }.joined(
          separator: "; ")
    }
    guard hasBegun else { return [title, formatter.states()] + formatter.explanation + replicas }
    return [title, formatter.states()]
      + viewChangeRecord.viewChanges.flatMap(plainModeLines) + formatter.refusedAsks.map(\.text)
      + formatter.rollbacks.map { $0.texts[0] }
      + derivations.indices.flatMap { plainModeLines(derivations[$0], $0) } + replicas
  }

  /// A VIEW-CHANGE: why it was sent, its h, C and P, and where it has arrived.
  private func plainModeLines(_ sent: TrackedMessage<ViewChange>) -> [String] {
    let whose = "VIEW-CHANGE from \(formatter.sender(sent))"
    let asked = asking(behind: sent).map { asking in
      let why = asking.byTimer ? "after its timer expired" : "to join a view change in progress"
      return "sent at \(scene.time(asking.time)) s, \(why)"
    }
    let places = formatter.members.map { "\($0) \(formatter.words(sent.arrival(at: $0)))" }
    let content = content(sent, nil, .max).map { $0.words }
    let early: String = "sent at \(scene.time(sent.time)) s" + (isForged(sent) ? ", forged" : "")
    return ["\(whose): \(asked ?? early)"]
      + (content + [places.joined(separator: ", ")]).map { "\(whose): \($0)" }
  }

  /// V, min-s, max-s, where the NEW-VIEW has arrived, and each number of O with the reason of its choice.
  private func plainModeLines(_ derivation: NewViewDerivation, _ index: Int) -> [String] {
    let newView = derivation.newView
    let places = newView.map { sent in
      let others = formatter.members.filter { $0 != sent.sender }
      return "NEW-VIEW: "
        + others.map { "\($0) \(formatter.words(sent.arrival(at: $0)))" }.joined(separator: ", ")
    }
    if let decision = derivation.decision {
      let lead: [String] = title(derivation, index, .max).long.prefix(1).map(\.words)
      let start: [String] =
        derivation.members.isEmpty
        ? [] : formatter.checkpointChoice(decision, of: derivation.members.count).map { $0[0] }
      return lead + start + [places].compactMap { $0 } + formatter.refusals(derivation).map(\.text)
        + plainModeClaims(derivation, decision)
    }
    let rows = derivation.rows.map { row in
      let digest = newView == nil ? row.computed?.digest : row.proposed
      let outcome = digest.map(scene.formatter.name) ?? "nothing"
      let proofs: String =
        row.proofs.isEmpty ? "no certificate" : "certificates \(self.proofs(row, byName: true))"
      return
        "O has \(outcome) at \(row.sequence.label) (\(proofs)): \(formatter.reasons(row, derivation)[0])"
    }
    let empty =
      rows.isEmpty && !derivation.members.isEmpty
      ? ["O is empty: V has no prepared certificate above min-s"] : []
    let title = title(derivation, index, .max).long.prefix(2).map(\.spans.text)
    return title.flatMap { $0.split(separator: "    ") }.map {
      ViewChangeLine([Span(String($0))]).words
    }
      + [places].compactMap { $0 } + formatter.refusals(derivation).map(\.text) + empty + rows
  }
}

extension ViewChangeLine {
  /// Its text, with commas in place of the gaps between columns.
  fileprivate var words: String {
    let parts = spans.map(\.text).joined().split(separator: "  ").map { $0.drop { $0 == " " } }
    return parts.reduce("") { text, part in
      text.isEmpty || part.isEmpty ? text + part : text + (text.hasSuffix(":") ? " " : ", ") + part
    }
  }
}
