internal import Evidence
internal import PBFT
internal import Simulation

/// An action on the Message tab.
enum MessageAction: TabAction {
  /// Moves the selection by this many copies or, while the details have the focus, scrolls them by
  /// this many lines.
  case move(Int)
  /// Selects the message copy with this ID.
  case choose(Int)
  /// Switches the focus between the list of copies and the details.
  case pane
  /// Opens the window for altering the selected copy.
  case alter

  func perform(on tab: inout MessageTab, _ context: inout ActionContext) {
    switch self {
    case .move(let distance) where tab.isReading: tab.scrollDetails(by: distance, &context)
    case .move(let distance): tab.choose(by: distance, &context)
    case .choose(let id): tab.choose(id, &context)
    case .pane: tab.turnToReading(&context)
    case .alter: tab.beginAltering(&context)
    }
  }
}

extension MessageTab {
  /// Opens the tab on the message copy with the given ID, or on the selected message if `copy` is
  /// nil.
  mutating func show(_ copy: Int?, from selection: SelectedItem, _ context: inout ActionContext) {
    let selected: Int? =
      context.scene.envelopes(of: selection).first?.id ?? selection.copies.compactMap(\.id).first
    let origin: Tab = context.cursor.tab == .message ? previousTab : context.cursor.tab
    self = MessageTab(
      previousTab: origin, id: copy ?? selected ?? defaultMessage(in: context.scene))
    context.cursor.tab = .message
    context.request(.closeWindow)
    selectInspected(&context)
  }

  /// Returns the ID of the next message to arrive or, if none is in flight, of the last one
  /// received or sent.
  private func defaultMessage(in scene: Scene) -> Int? {
    if let next = scene.world.inFlight.first { return next.id }
    for traceEvent in scene.history.recent.reversed().joined() {
      if case .receive(let id, _, _, _, _) = traceEvent.kind.ofEither { return id }
    }
    return scene.world.copiesSent > 0 ? scene.world.copiesSent : nil
  }

  fileprivate mutating func choose(_ id: Int, _ context: inout ActionContext) {
    (self.id, scroll) = (id, 0)
    selectInspected(&context)
  }

  /// Scrolls the details of the copy by a number of lines.
  mutating func scrollDetails(by distance: Int, _ context: inout ActionContext) {
    let most = MessageDrawing(scene: context.scene, tab: self).mostMessageScroll
    let target = min(scroll, most) + distance
    guard (0...most).contains(target) else {
      let back = isReading ? "; Tab returns to the list" : ""
      let end = target < 0 ? "the first" : "the last"
      return context.refuse(
        (most == 0
          ? "all details are already on the screen" : "this is \(end) line") + back)
    }
    scroll = target
  }

  fileprivate mutating func turnToReading(_ context: inout ActionContext) {
    if isReading {
      isReading = false
    } else if copy == nil {
      context.refuse("there is no message to show yet; \(context.scene.hint(.request))")
    } else if MessageDrawing(scene: context.scene, tab: self).mostMessageScroll == 0 {
      context.refuse("all details are already on the screen")
    } else {
      isReading = true
    }
  }

  /// Selects the next or previous copy; past either end of the list, moves to the next or previous
  /// message sent.
  fileprivate mutating func choose(by distance: Int, _ context: inout ActionContext) {
    guard let sending,
      let here = sending.copies.firstIndex(where: { $0.id == id })
    else {
      // The selected message has not been sent yet, so moving up selects the last message that has.
      if distance < 0, context.world.copiesSent > 0 {
        return choose(context.world.copiesSent, &context)
      }
      return context.refuse(
        distance < 0
          ? "no message has been sent yet; \(context.scene.hint(.request))"
          : "no later message has been sent yet; \(context.scene.hint(.goOn))")
    }
    if sending.copies.indices.contains(here + distance) {
      return choose(sending.copies[here + distance].id, &context)
    }
    let own = sending.copies.filter { $0.original == nil }.map(\.id)
    guard let first = own.first, let last = own.last else { return }
    // Skip network duplicates, which are listed with their original message.
    let others =
      distance > 0
      ? Array((last + 1)..<max(min(last + 17, context.world.copiesSent + 1), last + 1))
      : Array(max(first - 16, 1)..<max(first, 1)).reversed()
    for id in others {
      if let other = context.history.sentMessage(of: id), other.copy(id)?.original == nil,
        other.copies.first?.id != first
      {
        return choose(id, &context)
      }
    }
    context.refuse(
      distance > 0
        ? "no message has been sent after this one; \(context.scene.hint(.goOn))"
        : "no message was sent before this one")
  }

  /// Selects the displayed copy in the shared list of in-flight messages too.
  fileprivate mutating func selectInspected(_ context: inout ActionContext) {
    guard let id, context.world.inFlight.contains(where: { $0.id == id }) else { return }
    context.cursor.message = id
  }

  /// Looks up what the tab shows; called after every input.
  mutating func refresh(_ context: inout ActionContext) {
    guard context.cursor.tab == .message else { return }
    if id == nil { id = defaultMessage(in: context.scene) }
    guard let id else { return }
    let known = CacheKey(
      id: id, branch: context.history.branches[context.history.branch].id,
      step: context.history.step, end: context.history.end)
    if moment != known {
      moment = known
      sending = context.history.sentMessage(of: id)
      later = sending == nil ? context.history.stepOfSending(id) : nil
      consequences = findConsequences(in: context.scene)
    }
    if copy?.status.isPending == true { context.cursor.message = id }
  }

  /// Returns the events caused by the selected copy's arrival, such as phase changes, executions
  /// and sends.
  private func findConsequences(in scene: Scene) -> [TraceEvent] {
    guard let copy,
      let arrival = copy.traceEvents.first(where: {
        if case .receive = $0.kind.ofEither { true } else { false }
      })
    else { return [] }
    let those = scene.history.traceEvents(of: arrival.step)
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

  /// Opens the alteration window for the displayed copy or, if it has not been sent yet, jumps to
  /// the step that sends it.
  mutating func beginAltering(_ context: inout ActionContext) {
    if sending == nil, let later {
      return context.request(.time(.goTo(step: later, branch: nil)))
    }
    guard let id, let envelope = context.world.inFlight.first(where: { $0.id == id }) else {
      return context.refuse(
        selection(in: context.scene).copies.first.map(context.scene.whyNotInFlight)
          ?? "no message has been sent; \(context.scene.hint(.request))")
    }
    // Preselect the first available alteration; for a correct sender that is corruption, the last
    // in the list.
    let first = context.world.alterations(of: envelope).firstIndex { $0.obstacle == nil } ?? 0
    context.request(.open(AlterationWindow(id: id, choice: first)), .pause)
  }
}
