internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

extension Tab {
  package static var ladder: Tab { Tab(LadderTab.self) }
}

/// The Ladder tab: a sequence diagram of every message from sender to recipient, with time running
/// downwards.
enum LadderTab: TabDefinition {
  static let title = "Ladder"
  static let purpose = "a sequence diagram of all messages, with time running down"

  static let keys: [KeyBinding] = [
    key([.up], "↑", LadderAction.move(-1), "row", "select the previous row"),
    key(
      [.down, .character("j")], "↓ j", LadderAction.move(1), "row",
      "select the next row; after the last, follow new events", rank: 4),
    key(
      [.character("/")], "/", LadderAction.filter, "filter",
      "filter by message type, replica or client, sequence number or view", rank: 2),
  ]

  /// In plain mode, each replica's log replaces this tab.
  static let queries: [TabQuery] = []

  static let listsMessages: Bool = true
  static let messageHint: String = "press ↑ to select one"

  static func selection(in model: Model) -> SelectedItem {
    guard model.listedCopy == nil, let row = model.ladder.selectedRow else {
      return model.replicaOrListedCopy
    }
    guard let kind = row.message?.kind, let from = row.from, !row.copies.isEmpty else {
      return .other(name: "an event")
    }
    return .message(row.copies.map { MessageCopy(id: $0.id, kind: kind, from: from, to: $0.to) })
  }

  static func clearSelection(_ model: inout Model) { model.ladder.selected = nil }

  static func actions(in model: Model) -> [OfferedAction] {
    guard model.listedCopy == nil, let row = model.ladder.selectedRow else { return [] }
    if case .folded = row.content {
      return [OfferedAction(action: .foldStatus, title: "Unfold the STATUS messages")]
    }
    let inFlight: [Int] = model.world.inFlight.map(\.id)
    let pending: [SequenceDiagramRow.Copy] = row.copies.filter { inFlight.contains($0.id) }
    guard pending.count > 1 else { return [] }
    return [.inspection]
      + pending.map {
        OfferedAction(
          action: .onTab(LadderAction.chooseCopy($0.id)), title: "Select the copy to \($0.to)")
      }
  }

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [.wholeTab(scene, bodyLayout.rest, draw: Scene.drawLadderTab, click: Scene.ladderTarget)]
      + scene.inFlightListParts(bodyLayout)
  }

  static func legend(_ scene: Scene) -> [LegendChapter] { scene.ladderLegend }

  static func handleEscape(_ model: inout Model) -> Bool { model.handleEscapeOnLadder() }

  static func handleWheel(
    _ model: inout Model, by distance: Int, at position: Position, _ bodyLayout: BodyLayout
  ) -> Bool {
    guard bodyLayout.inFlight.contains(position) else { return false }
    model.select(by: distance)
    return true
  }

  static func refresh(_ model: inout Model) { model.refreshLadderTab() }
}

/// The marks that the page Ladder has brought in.
extension Scene {
  var ladderLegend: [LegendChapter] {
    [LegendChapter(title: "Message symbols (all tabs)", lines: diagramRowMarks)]
  }

  /// Those of messages stand for the same on every page.
  private var diagramRowMarks: [(mark: Span, meaning: String)] {
    let ladder = glyphs.delivery
    let heads = ladderMarks.map { mark in
      let left = mark.left == mark.right ? "" : text(mark.left)
      return (mark: word(text(mark.right) + left), meaning: mark.meaning)
    }
    let travelling = ladder.travelling == glyphs.mark ? "" : text(ladder.travelling)
    return heads + [
      (mark(ladder.unknown), "outcome still loading"),
      (mark(glyphs.received), "the sender"),
      (
        word(text(glyphs.mark) + travelling),
        "a local event; on an arrow during a run, the current position of the message"
      ),
      (
        word(text(ladder.copiedPath) + text(ladder.copiedPath)), "the arrow of a duplicated message"
      ),
      (
        word(text(glyphs.dashed) + text(glyphs.dashed)),
        "an injected fault or a violation, drawn across all replicas"
      ),
      (
        mark(glyphs.dashedDown),
        "a replica or client with a faulty link; the top row of the screen names the link"
      ),
    ]
  }
}
