internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Scenarios
internal import Simulation

/// The View change tab: a table of each replica's VIEW-CHANGE, the requests that the NEW-VIEW
/// re-proposes, and which messages have arrived.
struct ViewChangeTab: TabDefinition {
  /// The target view of the view change to show; nil shows the most recent view change.
  var view: View?
  /// The message delivery or sequence number that is selected in the table; nil if there is none.
  var tableSelection: ViewChangeItem?
  /// The view number of the view change that `tableSelection` belongs to.
  ///
  /// The selection does not apply to the table of any other view change.
  var selectedItemViewNumber: View?
  /// The view-change events found so far on the current branch.
  var viewChangeEvents: EventArchive = EventArchive(of: .viewChanges)
  /// The table after the latest input, which the frame and the footer ask for several times.
  @CopyOnWrite var cachedTable: (position: HistoryPosition, view: View?, value: ViewChangeTable)?
  /// The fates that were last computed, with the steps and the NEW-VIEWs for which they hold.
  var cachedFates:
    (branchID: Int, steps: ClosedRange<Int>, newViews: [Message?], value: RequestFates)?
  /// The choices of VIEW-CHANGEs that were last computed.
  @CopyOnWrite var cachedChoices: ViewChangeChoices?
  /// The choice that the actions menu offers to play.
  var otherChoice: OtherChoice?
  /// Whether the selection moves on to another undelivered message once its own is gone.
  var movesOn: Bool = false

  static let title: String = "View change"
  static let shortDescription: String =
    "timers, VIEW-CHANGE messages, and what the new primary re-proposes"
  static let requiresPBFT: Bool = true
  static func messageSelectionHint(_ keys: KeyMap) -> String { "press ↓ to select one" }

  static let keys: [KeyBinding] = [
    keyBinding(
      [.up], "↑", ViewChangeAction.move(-1), "select",
      "select the previous delivery or sequence number"),
    keyBinding(
      [.down, .character("j")], "↓ j", ViewChangeAction.move(1), "select",
      "select the next delivery or sequence number",
      rank: 1),
    keyBinding(
      [.tab], "Tab", ViewChangeAction.moveHorizontally(1), "column",
      "select the next column, or the next replica if one is selected"),
    keyBinding(
      [.backTab], "S-Tab", ViewChangeAction.moveHorizontally(-1), "column back",
      "select the previous column or replica"),
    keyBinding(
      [.character("/")], "/", ViewChangeAction.showNextViewChange, "view",
      "show the next view change; after the last, return to the first", rank: 22),
  ]

  static func legend(_ scene: Scene) -> [LegendSection] {
    guard scene.world.supports(.certificates) else { return [] }
    let lines: [(Span, String)] = [
      (Span("A v0", Style(.preparedCell)), "the VIEW-CHANGE reports A as prepared in view 0"),
      (Span("faint", ViewChangeCells.faint), "such a report has no say in the NEW-VIEW"),
    ]
    return [LegendSection(title: "Symbols on the View change tab", lines: lines)]
  }

  func selection(in scene: Scene) -> SelectedItem {
    guard tableSelection != nil else { return .replica(scene.replica) }
    let table: ViewChangeTable = table(in: scene)
    switch selectedItem(in: table) {
    case nil: return .replica(scene.replica)
    case .sequence(let n): return .other(name: n.label)
    case .resumption where table.resumption?.isComplete == true:
      return .other(name: "the finished view change")
    case .resumption: return .other(name: "the log in view \(table.view.name)")
    case .delivery(let id, let column):
      guard let row = table.rows.first(where: { $0.id == id }),
        let delivery = row.deliveries[column]
      else {
        return .replica(scene.replica)
      }
      // The message in flight may have been forwarded, so its sender need not be the replica that
      // created it.
      let sender: Principal =
        scene.world.inFlight.first { $0.id == delivery.record.id }?.from ?? .replica(row.sender)
      return .messageCopy(
        MessageCopy(
          id: delivery.record.id, kind: delivery.kind, from: sender, to: .replica(column.recipient))
      )
    }
  }

  mutating func clearSelection() { (tableSelection, movesOn) = (nil, false) }

  mutating func showLatestViewChange() { (view, tableSelection, movesOn) = (nil, nil, true) }

  func actions(in scene: Scene) -> [OfferedAction] {
    let table: ViewChangeTable = table(in: scene)
    return deliveryActions(in: table, scene) + inspectionActions(in: table, scene)
      + alterationActions(in: table, scene) + choiceActions(in: scene)
      + (tableSelection == nil && scene.world.supports(.certificates)
        && scene.world.highestViews.requested == View(0)
        && !scene.isInLesson ? [.endViewAction] : [])
  }

  /// Returns the parts of the screen that this tab draws.
  func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    ViewChangeDrawing(scene: scene, tab: self).parts(bodyLayout.tabArea)
  }

  mutating func refresh(_ context: inout ActionContext) {
    otherChoice = nil
    cachedTable = nil
    guard context.scene.tab == .viewChange else { return }
    viewChangeEvents.follow(context.history, atMost: HistoryLookupCache.historyChunksPerUpdate)
    context.lastScannedStep = viewChangeEvents.lastVisitedStep(of: context.history)
    let history: History = context.history
    cachedTable = (history.position, view, wholeTable(in: context.scene))
    let table: ViewChangeTable = table(in: context.scene)
    if tableSelection != nil, selectedItem(in: table) == nil { clearSelection() }
    guard viewChangeEvents.lastVisitedStep(of: history) >= history.step else { return }
    cachedFates = table.requestFates.map { fates in
      (
        history.branches[history.branch].id,
        fates.finalStep.map { $0...Int.max } ?? history.step...history.step,
        table.newViewRows.map(\.message), fates
      )
    }
    if movesOn { selectNextUndelivered(in: table, from: context.cursor.replica) }
    cachedChoices = choices(for: table, in: context.scene)
    otherChoice = cachedChoices.flatMap { otherChoice(among: $0, in: table) }
  }

  static let plainModeCommands: [TabQuery] = [
    query(
      "view-change", as: "view-change [1]", requiresPBFT: true,
      "show the VIEW-CHANGEs for a view, what each replica waits for, and the NEW-VIEW"
    ) { tab, context, words in tab.viewChangeLines(for: words, in: context.scene) }
  ]

  /// Resets the tab and describes one view change in lines of plain text.
  ///
  /// `arguments` are the words typed after the `view-change` command: nothing, or a view number. A
  /// nil result means that they are invalid.
  mutating func viewChangeLines(for arguments: [String], in scene: Scene) -> [String]? {
    let viewNumber: Int? = arguments.firstWordAsNumber
    guard
      arguments.isEmpty
        || viewNumber.map({ (0...TabQuery.maxNumericArgument).contains($0) }) == true
        || !scene.world.supports(.certificates)
    else {
      return nil
    }
    self = ViewChangeTab()
    viewChangeEvents.follow(scene.history)
    view = viewNumber.flatMap {
      scene.world.settings.protocol.hasBallots || !(0...TabQuery.maxNumericArgument).contains($0)
        ? nil : View($0)
    }
    let table: ViewChangeTable = table(in: scene)
    if let view, !table.views.contains(view) {
      let requestedViews: String = table.views.map(\.name).joined(separator: ", ")
      return [
        "no replica has requested view \(view.name)"
          + (requestedViews.isEmpty ? "" : "; views requested so far: \(requestedViews)")
      ]
    }
    let inFlightLines: [String] = scene.inFlight.filter { envelope in
      table.rows.contains { $0.deliveries.values.contains { $0.record.id == envelope.id } }
    }.map(scene.description)
    let hasOtherChoice: Bool =
      choices(for: table, in: scene).flatMap { otherChoice(among: $0, in: table) } != nil
    let offer: [String] =
      hasOtherChoice && view == nil ? ["play-choice  # play a choice with the other fate"] : []
    return ViewChangeDrawing(scene: scene, tab: self).captions(of: table).lines + inFlightLines
      + offer
  }
}
