internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The state of the Message tab: the selected copy, what is known about it, and the scroll
/// position.
package struct MessageTabState: Hashable, Sendable {
  /// The number of the chosen copy; nil while no message has been sent.
  package internal(set) var id: Int?
  /// Whether the arrows scroll the details of the copy; otherwise they choose among the copies.
  package internal(set) var isReading = false
  /// How many lines of the details are scrolled out at the top.
  package internal(set) var scroll = 0
  /// The message with all its copies, as far as they have come; nil where it has not been sent.
  var sending: SentMessage?
  /// The step at which it is sent, where that is after the present moment.
  var later: Int?
  /// What the arrival of the chosen copy led to at once.
  var consequences: [TraceEvent] = []
  /// What these were found out for.
  var moment: CacheKey?

  /// The copy, branch and step for which the details were computed.
  struct CacheKey: Hashable {
    let id: Int
    let branch: Int
    let step: Int
    let end: Int
  }

  /// The chosen copy.
  var copy: SentCopy? { id.flatMap { sending?.copy($0) } }
}

/// What the keys of the page Message do.
enum MessageAction: TabAction {
  /// Moves by some copies down or up; while the user reads, by some lines.
  case move(Int)
  /// To the copy with this number.
  case choose(Int)
  /// From the copies to the details of one of them, and back.
  case pane
  /// The window of all that can be made of the chosen copy.
  case alter
  /// To a line of that window.
  case chooseAlteration(Int)

  func perform(on model: inout Model) -> UpdateEffect {
    model.performOnMessage(self)
    return .none
  }
}

extension Model {
  /// To the page, with this copy, or with the one that is selected.
  mutating func showMessage(_ id: Int?) {
    let id: Int? = id ?? selectedEnvelopes.first?.id ?? selection.copies.compactMap(\.id).first
    if tab != .message { previousTab = tab }
    tab = .message
    overlay = nil
    messageTab = MessageTabState(id: id ?? defaultMessage)
    selectInspected()
  }

  /// The copy that arrives next, or else the one that arrived last.
  private var defaultMessage: Int? {
    if let next = world.inFlight.first { return next.id }
    for traceEvent in history.recent.reversed().joined() {
      if case .receive(let id, _, _, _, _) = traceEvent.kind.ofEither { return id }
    }
    return world.copiesSent > 0 ? world.copiesSent : nil
  }

  mutating func performOnMessage(_ action: MessageAction) {
    switch action {
    case .move(let distance):
      if messageTab.isReading { scrollDetails(by: distance) } else { choose(by: distance) }
    case .choose(let id): choose(id)
    case .pane: turnToReading()
    case .alter: beginAltering()
    case .chooseAlteration(let choice):
      guard case .alterations(let id, let chosen) = overlay else { return }
      if choice == chosen {
        applyAlteration(id, choice)
      } else {
        overlay = .alterations(message: id, choice: choice)
      }
    }
  }

  private mutating func choose(_ id: Int) {
    (messageTab.id, messageTab.scroll) = (id, 0)
    selectInspected()
  }

  /// Scrolls the details of the copy by a number of lines.
  mutating func scrollDetails(by distance: Int) {
    let most = Scene(self).mostMessageScroll
    let target = min(messageTab.scroll, most) + distance
    guard (0...most).contains(target) else {
      let back = messageTab.isReading ? "; Tab returns to the list" : ""
      let end = target < 0 ? "the first" : "the last"
      notice = Notice(
        refusal: (most == 0
          ? "all details are already on the screen" : "this is \(end) line") + back)
      return
    }
    messageTab.scroll = target
  }

  private mutating func turnToReading() {
    if messageTab.isReading {
      messageTab.isReading = false
    } else if messageTab.copy == nil {
      notice = Notice(refusal: "there is no message to show yet; \(hint(.request))")
    } else if Scene(self).mostMessageScroll == 0 {
      notice = Notice(refusal: "all details are already on the screen")
    } else {
      messageTab.isReading = true
    }
  }

  /// The next copy of the message; beyond the last, the message that was sent next.
  private mutating func choose(by distance: Int) {
    guard let sending = messageTab.sending,
      let here = sending.copies.firstIndex(where: { $0.id == messageTab.id })
    else {
      // Before what is sent later, there is what has been sent last by now.
      if distance < 0, world.copiesSent > 0 { return choose(world.copiesSent) }
      notice = Notice(
        refusal: distance < 0
          ? "no message has been sent yet; \(hint(.request))"
          : "no later message has been sent yet; \(hint(.goOn))")
      return
    }
    if sending.copies.indices.contains(here + distance) {
      return choose(sending.copies[here + distance].id)
    }
    let own = sending.copies.filter { $0.original == nil }.map(\.id)
    guard let first = own.first, let last = own.last else { return }
    // Copies of copies are shown with what they are copies of.
    let others =
      distance > 0
      ? Array((last + 1)..<max(min(last + 17, world.copiesSent + 1), last + 1))
      : Array(max(first - 16, 1)..<max(first, 1)).reversed()
    for id in others {
      if let other = history.sentMessage(of: id), other.copy(id)?.original == nil,
        other.copies.first?.id != first
      {
        return choose(id)
      }
    }
    notice = Notice(
      refusal: distance > 0
        ? "no message has been sent after this one; \(hint(.goOn))"
        : "no message was sent before this one")
  }

  /// The list of the messages in flight follows the copy that is shown.
  private mutating func selectInspected() {
    guard let id = messageTab.id, world.inFlight.contains(where: { $0.id == id }) else { return }
    message = id
  }

  /// Looks up what the tab shows; called after every input.
  mutating func refreshMessageTab() {
    guard tab == .message else { return }
    if messageTab.id == nil { messageTab.id = defaultMessage }
    guard let id = messageTab.id else { return }
    let known = MessageTabState.CacheKey(
      id: id, branch: history.branches[history.branch].id, step: history.step, end: history.end)
    if messageTab.moment != known {
      messageTab.moment = known
      messageTab.sending = history.sentMessage(of: id)
      messageTab.later = messageTab.sending == nil ? history.stepOfSending(id) : nil
      messageTab.consequences = consequences
    }
    let isOnItsWay = messageTab.copy?.status.isPending == true
    if isOnItsWay { message = id }
    if case .alterations(id, _) = overlay, isOnItsWay { return }
    if case .alterations = overlay { overlay = nil }
  }

  /// What followed where the chosen copy was received: phases, executions, views, and what was sent.
  private var consequences: [TraceEvent] {
    guard let copy = messageTab.copy,
      let arrival = copy.traceEvents.first(where: {
        if case .receive = $0.kind.ofEither { true } else { false }
      })
    else { return [] }
    let those = history.traceEvents(of: arrival.step)
    return those.drop { $0 != arrival }.dropFirst().filter { traceEvent in
      switch traceEvent.kind.ofEither {
      case .send, .violation: true
      case .observed(_, let observation):
        switch observation {
        case .phase, .executedBatch, .accepted, .stable, .transferred, .view, .epoch: true
        case .judged, .judgedLater, .held, .executed, .requested: false
        case .executedTentatively, .rolledBack, .answeredRead: true
        }
      default: false
      }
    }
  }
}
