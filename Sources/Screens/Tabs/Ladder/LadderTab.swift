internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// The Ladder tab: a sequence diagram of the messages from sender to recipient, with time running
/// downwards.
struct LadderTab: TabDefinition {
  var rowLoader: LadderRowLoader = LadderRowLoader()

  var isScanningHistory: Bool { rowLoader.isScanningHistory }

  static let title = "Ladder"
  static let shortDescription = "a sequence diagram of all messages, with time running down"

  static let keys: [KeyBinding] = [
    keyBinding([.up], "↑", LadderAction.move(-1), "row", "select the previous row"),
    keyBinding(
      [.down, .character("j")], "↓ j", LadderAction.move(1), "row",
      "select the next row; after the last, follow new events", rank: 4),
    keyBinding(
      [.character("/")], "/", LadderAction.openFilter, "filter",
      "filter by message type, replica or client, sequence number or view", rank: 2),
  ]

  /// The commands that print this tab's contents in `--plain` mode.
  ///
  /// There are none, because the `log` command already lists a replica's messages.
  static let plainModeCommands: [TabQuery] = []

  static let listsMessages: Bool = true
  static func messageSelectionHint(_ keys: KeyMap) -> String { "press ↑ to select one" }

  func selection(in scene: Scene) -> SelectedItem {
    guard scene.selectedInFlightMessage == nil, let row = rowLoader.selectedRow else {
      return scene.selectedReplicaOrMessage
    }
    guard let kind = row.message?.kind, let from = row.from, !row.recipientCopies.isEmpty else {
      return .other(name: "an event")
    }
    return .message(
      row.recipientCopies.map { MessageCopy(id: $0.id, kind: kind, from: from, to: $0.to) })
  }

  mutating func clearSelection() { rowLoader.selectedPosition = nil }

  func actions(in scene: Scene) -> [OfferedAction] {
    guard scene.selectedInFlightMessage == nil, let row = rowLoader.selectedRow else { return [] }
    if case .collapsedStatusExchange = row.content {
      return [OfferedAction(action: .toggleStatusCollapsing, title: "Unfold the STATUS messages")]
    }
    let inFlightIDs: [Int] = scene.world.inFlight.map(\.id)
    let pendingDeliveries: [SequenceDiagramRow.RecipientCopy] = row.recipientCopies.filter {
      inFlightIDs.contains($0.id)
    }
    guard pendingDeliveries.count > 1 else { return [] }
    return [.inspectMessageAction]
      + pendingDeliveries.map {
        OfferedAction(
          action: .onTab(LadderAction.selectMessage($0.id)), title: "Select the copy to \($0.to)")
      }
  }

  /// Returns the parts of the screen that this tab draws: the diagram and the list of messages in
  /// flight.
  func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [LadderDrawing(scene: scene, tab: self).screenPart(bodyLayout.tabContent)]
      + InFlightListDrawing(scene: scene).parts(bodyLayout)
  }

  static func legend(_ scene: Scene) -> [LegendSection] {
    LadderDrawing(scene: scene, tab: Self()).legend
  }

  mutating func handleWheel(by distance: Int, at position: Position, _ context: inout ActionContext)
    -> Bool
  {
    guard context.layout.inFlightList.contains(position) else { return false }
    context.request(.action(distance < 0 ? .up : .down))
    return true
  }

  mutating func refresh(_ context: inout ActionContext) {
    guard context.cursor.tab == .ladder else { return }
    let inFlight = Dictionary(context.scene.inFlight.map { ($0.id, $0) }) { first, _ in first }
    rowLoader.update(
      context.history, inFlight: inFlight, foldsStatus: context.display.collapsesStatusMessages)
  }
}

/// The legend for the message symbols.
extension LadderDrawing {
  var legend: [LegendSection] {
    [LegendSection(title: "Message symbols (all tabs)", lines: messageSymbolLegend)]
  }

  /// The message symbols and their meanings, which are the same on every tab.
  private var messageSymbolLegend: [(mark: Span, meaning: String)] {
    let deliveryGlyphs = glyphs.delivery
    let arrowheadEntries = deliverySymbols.map { mark in
      let leftGlyphText = mark.left == mark.right ? "" : text(mark.left)
      return (mark: Span.symbol(word: text(mark.right) + leftGlyphText), meaning: mark.meaning)
    }
    let inFlightSymbol =
      deliveryGlyphs.inFlightMarker == glyphs.bullet ? "" : text(deliveryGlyphs.inFlightMarker)
    return arrowheadEntries + [
      (Span.symbol(deliveryGlyphs.unknown), "outcome still loading"),
      (Span.symbol(glyphs.received), "the sender"),
      (
        Span.symbol(word: text(glyphs.bullet) + inFlightSymbol),
        "a local event; on an arrow during a run, the current position of the message"
      ),
      (
        Span.symbol(
          word: text(deliveryGlyphs.duplicateArrowShaft) + text(deliveryGlyphs.duplicateArrowShaft)),
        "the arrow of a duplicated message"
      ),
      (
        Span.symbol(word: text(glyphs.dashedHorizontal) + text(glyphs.dashedHorizontal)),
        "an injected fault or a violation, drawn across all replicas"
      ),
      (
        Span.symbol(glyphs.dashedVertical),
        "a replica or client with a faulty link; the top row of the screen names the link"
      ),
    ]
  }
}
