internal import Cells

extension Tab {
  package static var message: Tab { Tab(MessageTab.self) }
}

/// The Message tab: one message with its fields, its path through the network, and each recipient's
/// verdict.
enum MessageTab: TabDefinition {
  static let title = "Message"
  static let purpose = "the fields, signature and history of one message, which you can also alter"

  static let keys: [KeyBinding] = [
    key(
      [.up], "↑", MessageAction.move(-1), "copy",
      "select the previous recipient's copy, then the previous message"),
    key(
      [.down, .character("j")], "↓ j", MessageAction.move(1), "copy",
      "select the next recipient's copy, then the next message", rank: 2),
    key(
      [.enter], "Enter", MessageAction.alter, "alter",
      "alter the selected copy while it is in flight; if it has not been sent yet, jump to the step that sends it",
      command: "alter #1 n 2", rank: 1),
    key(
      [.tab, .backTab], "Tab", MessageAction.pane, "details",
      "switch the arrow keys between scrolling the details and selecting a copy",
      rank: 2),
  ]

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [.page(scene, bodyLayout.above, draw: Scene.drawMessageTab, click: Scene.messageTarget)]
  }

  static func open(_ model: inout Model) { model.showMessage(nil) }

  static func handleEscape(_ model: inout Model) -> Bool {
    model.tab = model.previousTab
    return true
  }

  static func handleWheel(
    _ model: inout Model, by distance: Int, at position: Position, _ bodyLayout: BodyLayout
  ) -> Bool {
    guard Scene(model).isInDetails(at: position, bodyLayout.above) else { return false }
    model.scrollDetails(by: distance)
    return true
  }

  static func refresh(_ model: inout Model) { model.refreshMessageTab() }
}
