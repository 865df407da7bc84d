internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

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
      [.tab, .backTab], "Tab", MessageAction.pane, "details",
      "switch the arrow keys between scrolling the details and selecting a copy",
      rank: 2),
  ]

  static func selection(in model: Model) -> SelectedItem {
    guard let sent = model.messageTab.sending, let copy = model.messageTab.copy else {
      return .other(
        name: model.messageTab.id.map { "#\($0), which has not been sent yet," } ?? "nothing")
    }
    return .copy(MessageCopy(id: copy.id, kind: copy.message.kind, from: sent.from, to: copy.to))
  }

  static func actions(in model: Model) -> [OfferedAction] {
    let isLater: Bool = model.messageTab.sending == nil && model.messageTab.later != nil
    guard isLater || !model.selectedEnvelopes.isEmpty else { return [] }
    return [
      OfferedAction(
        action: .onTab(MessageAction.alter),
        title: isLater ? "Go to the step that sends it" : "Alter")
    ]
  }

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [.wholeTab(scene, bodyLayout.above, draw: Scene.drawMessageTab, click: Scene.messageTarget)]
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

/// What the linear mode tells of messages.
extension MessageTab {
  static let queries: [TabQuery] = [
    TabQuery("messages", "list the messages in flight") { model, _ in
      Scene(model.plain).messageLines
    },
    TabQuery("message", as: "message #31", "show the fields and the history of a message") {
      model, words in words.firstNumber.map { model.journeyLines($0) }
    },
  ]
}

extension Model {
  /// Every field of a message, and its journey up to now.
  fileprivate func journeyLines(_ id: Int) -> [String] {
    guard let sending = history.sentMessage(of: id), let copy = sending.copy(id) else {
      return ["#\(id) has not been sent yet"]
    }
    let formatter = plainFormatter
    var lines = formatter.fields(copy.message).map { "\($0.name): \($0.value)" }
    let delivery: DeliveryFormatter = DeliveryFormatter(
      copy, of: sending, to: Scene(plain).recipient(copy), in: world, formatter)
    for text in (delivery.hasMACs ? [delivery.authenticator] : []) + delivery.embeddedAuthenticators
    {
      lines.append((text.heading.claim + text.heading.rest).trimmed)
      lines += text.entries.map {
        "  MAC for \($0.receiver): key \($0.keyNumber), \($0.status.rawValue)"
          + ($0.tag.isEmpty ? "" : ", \($0.tag)")
      }
    }
    lines += copy.traceEvents.map { formatter.plain($0) }
    if let envelope = world.inFlight.first(where: { $0.id == id }) {
      lines.append("in flight from \(envelope.from) to \(envelope.to)")
      lines += alterations(of: envelope).filter { $0.obstacle == nil }
        .map { "possible alteration: \($0.command.text)" }
    }
    return lines
  }
}

extension Scene {
  /// Each message on its way in a line, the next to arrive first.
  fileprivate var messageLines: [String] {
    guard !inFlight.isEmpty else { return ["no message is in flight"] }
    return inFlight.map { envelope in
      let due = envelope.due.map { "arrives at \(time($0)) s" } ?? "held back until released"
      return
        formatter.numbered(envelope.id, envelope.message, envelope.from)
        + " from \(envelope.link.ends.from) to \(envelope.link.ends.to), \(due)"
    }
  }
}
