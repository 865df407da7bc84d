internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The Message tab: one message with its fields, its path through the network, and whether each
/// recipient accepted it.
struct MessageTab: TabDefinition {
  /// The tab from which this one was opened; Esc returns to it.
  var previousTab: Tab = .cluster
  /// The ID of the shown message, or nil if there is none.
  ///
  /// A multicast has a separate ID for each recipient.
  var messageID: Int?
  /// Whether the user or a lesson has selected the message; if not, the tab follows the bold line.
  var isMessageChosen: Bool = false
  /// Whether the details pane has the keyboard focus, so that the arrow keys scroll it.
  var isDetailsFocused = false
  /// The number of lines by which the details pane is scrolled down.
  var scrollOffset = 0
  /// The selected message and its delivery status at each recipient; nil if the message has not
  /// been sent by the current step.
  var sentMessage: SentMessage?
  /// The step at which the selected message is sent, if that is after the current step.
  var futureSendStep: Int?
  /// The events that the selected message caused in the step in which it arrived.
  var causedEvents: [TraceEvent] = []
  /// The conditions for accepting the selected copy; nil if its kind of message has no such list.
  @CopyOnWrite var acceptance: Acceptance? = nil
  /// The message and history position for which the four values above were computed.
  var cacheKey: CacheKey?

  /// The message and the position in the history for which the details were computed.
  struct CacheKey: Hashable {
    let id: Int
    let branch: Int
    let step: Int
    let branchEndStep: Int
  }

  /// The selected message as sent to one recipient; a multicast has one such copy per recipient.
  var selectedMessageCopy: SentCopy? { messageID.flatMap { sentMessage?.copy($0) } }

  static let title = "Message"
  static let shortDescription =
    "one message as the paper writes it, with the conditions for accepting it; you can also alter it"

  static let keys: [KeyBinding] = [
    keyBinding(
      [.up], "↑", MessageAction.moveSelection(-1), "copy",
      "select the previous recipient's copy, then the previous message"),
    keyBinding(
      [.down, .character("j")], "↓ j", MessageAction.moveSelection(1), "copy",
      "select the next recipient's copy, then the next message", rank: 2),
    keyBinding(
      [.tab, .backTab], "Tab", MessageAction.switchPane, "details",
      "switch the arrow keys between the details and the copies",
      rank: 2),
  ]

  static func legend(_ scene: Scene) -> [LegendSection] {
    guard scene.settings.protocol == .pbft else { return [] }
    let symbols: MessageTuple.Symbols = scene.tupleSymbols
    return [
      LegendSection(
        title: "Symbols on the Message tab",
        lines: [
          (
            Span.symbol(word: "\(symbols.open) \(symbols.close)"),
            "a message as the paper writes it"
          ),
          (Span.symbol(word: "D(A)"), "the digest of request A"),
          (Span.symbol(scene.glyphs.empty, .muted), "a condition that was not checked"),
        ])
    ]
  }

  func selection(in scene: Scene) -> SelectedItem {
    guard let shownMessage = sentMessage, let selectedMessageCopy else {
      return .other(name: messageID.map { "#\($0), which has not been sent yet," } ?? "nothing")
    }
    return .messageCopy(
      MessageCopy(
        id: selectedMessageCopy.id, kind: selectedMessageCopy.message.kind, from: shownMessage.from,
        to: selectedMessageCopy.to))
  }

  func actions(in scene: Scene) -> [OfferedAction] {
    let isSentLater: Bool = sentMessage == nil && futureSendStep != nil
    guard isSentLater || !scene.envelopes(of: selection(in: scene)).isEmpty else { return [] }
    return [
      OfferedAction(
        action: .onTab(MessageAction.alterMessage),
        title: isSentLater ? "Go to the step that sends it" : "Alter")
    ]
  }

  func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [MessageDrawing(scene: scene, tab: self).screenPart(bodyLayout.tabArea)]
  }

  mutating func open(from selection: SelectedItem, _ context: inout ActionContext) {
    show(nil, from: selection, &context)
  }

  mutating func handleEscape(_ context: inout ActionContext) -> Bool {
    context.cursor.tab = previousTab
    return true
  }

  mutating func handleWheel(by distance: Int, at position: Position, _ context: inout ActionContext)
    -> Bool
  {
    let drawing: MessageDrawing = MessageDrawing(scene: context.scene, tab: self)
    guard drawing.isInDetails(at: position, context.layout.tabArea) else { return false }
    scrollDetails(by: distance, &context)
    return true
  }

  static let plainModeCommands: [TabQuery] = [
    query("messages", "list the messages in flight") { tab, context, _ in
      MessageDrawing(scene: context.scene, tab: tab).messageLines
    },
    query("message", as: "message #31", "show the fields and the history of a message") {
      tab, context, words in
      words.firstWordAsNumber.map {
        MessageDrawing(scene: context.scene, tab: tab).messageDetailLines($0)
      }
    },
  ]
}

extension MessageDrawing {
  /// Returns a message's fields and its delivery history up to the current step, for the line-based
  /// `--plain` mode.
  fileprivate func messageDetailLines(_ id: Int) -> [String] {
    guard let sentMessage = history.sentMessage(of: id), let copy = sentMessage.copy(id) else {
      return ["#\(id) has not been sent yet"]
    }
    let formatter = scene.exactTimeFormatter
    let deliveryFormatter: DeliveryFormatter = DeliveryFormatter(
      copy, of: sentMessage, to: recipient(copy), in: world, formatter)
    var lines: [String] = []
    if let tuple = tuple(of: copy.message) { lines.append(tuple.text) }
    if let acceptance = history.acceptance(of: copy) {
      lines += conditionsSection(acceptance, deliveryFormatter).unwrappedLines.map(\.text)
    }
    lines += formatter.fields(copy.message).map { "\($0.name): \($0.value)" }
    for text in (deliveryFormatter.hasMACs ? [deliveryFormatter.authenticatorText] : [])
      + deliveryFormatter.embeddedAuthenticators
    {
      lines.append((text.heading.headline + text.heading.detail).trimmed)
      lines += text.entries.map {
        "  MAC for \($0.receiver): key \($0.keyNumber), \($0.status.rawValue)"
          + ($0.hexadecimalMAC.isEmpty ? "" : ", \($0.hexadecimalMAC)")
      }
    }
    lines += copy.traceEvents.map { formatter.traceLine($0) }
    if let envelope = world.inFlight.first(where: { $0.id == id }) {
      lines.append("in flight from \(envelope.from) to \(envelope.to)")
      lines += world.alterations(of: envelope).filter { $0.unavailableReason == nil }
        .map { "possible alteration: \($0.command.text)" }
    }
    return lines
  }

  /// One line per message in flight, in order of arrival, for the line-based `--plain` mode.
  fileprivate var messageLines: [String] {
    guard !scene.inFlight.isEmpty else { return ["no message is in flight"] }
    return scene.inFlight.map { envelope in
      let arrivalText =
        envelope.due.map { "arrives at \($0.roundedSecondsText) s" } ?? "held back until released"
      return
        formatter.labelWithID(envelope.id, envelope.message, envelope.from)
        + " from \(envelope.link.ends.from) to \(envelope.link.ends.to), \(arrivalText)"
    }
  }
}
