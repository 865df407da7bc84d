internal import Evidence
internal import PBFT
internal import Simulation

/// An action on the Message tab.
enum MessageAction: TabAction {
  /// Moves the selection by this many rows in the list of recipients.
  ///
  /// If the details pane has the focus, scrolls that instead.
  case moveSelection(Int)
  /// Selects one recipient's copy of the message, by its ID.
  case selectRecipientCopy(Int)
  /// Switches the focus between the list of recipients and the details pane.
  case switchPane
  /// Opens the window for altering the selected recipient's copy of the message.
  case alterMessage

  func perform(on tab: inout MessageTab, _ context: inout ActionContext) {
    switch self {
    case .moveSelection(let distance) where tab.isDetailsFocused:
      tab.scrollDetails(by: distance, &context)
    case .moveSelection(let distance): tab.moveSelection(by: distance, &context)
    case .selectRecipientCopy(let id): tab.selectMessage(id, &context)
    case .switchPane: tab.toggleDetailsFocus(&context)
    case .alterMessage: tab.openAlterationWindow(&context)
    }
  }
}

extension MessageTab {
  /// Opens the Message tab and shows the message with the given ID.
  ///
  /// Without an ID, the tab shows the message in `selection`, or else follows the bold line.
  mutating func show(
    _ messageID: Int?, from selection: SelectedItem, _ context: inout ActionContext
  ) {
    let selectedID: Int? =
      context.scene.envelopes(of: selection).first?.id ?? selection.copies.compactMap(\.id).first
    let tabToReturnTo: Tab = context.cursor.tab == .message ? previousTab : context.cursor.tab
    let chosenID: Int? = messageID ?? selectedID
    self = MessageTab(
      previousTab: tabToReturnTo, messageID: chosenID, isMessageChosen: chosenID != nil)
    context.cursor.tab = .message
    context.request(.closeWindow)
    syncInFlightSelection(&context)
  }

  /// Returns the ID of the message that the bold line describes.
  ///
  /// For an event without a message, the order of preference is: the next message to arrive, a
  /// recently received message, the last message sent.
  private func defaultMessageID(in scene: Scene) -> Int? {
    let events: [TraceEvent] =
      CommentaryDrawing(scene: scene).earlierHeadlineEvents ?? scene.history.recentEvents.last ?? []
    if let described = events.lazy.compactMap(\.kind.messageWithID).first { return described.id }
    if let next = scene.world.inFlight.first { return next.id }
    for traceEvent in scene.history.recentEvents.reversed().joined() {
      if case .receive(let id, _, _, _, _) = traceEvent.kind.unwrappingTwin { return id }
    }
    return scene.world.copiesSent > 0 ? scene.world.copiesSent : nil
  }

  fileprivate mutating func selectMessage(_ id: Int, _ context: inout ActionContext) {
    messageID = id
    isMessageChosen = true
    scrollOffset = 0
    syncInFlightSelection(&context)
  }

  /// Scrolls the details pane by `distance` lines, or shows an error if that would pass either end.
  mutating func scrollDetails(by distance: Int, _ context: inout ActionContext) {
    let maxScroll = MessageDrawing(scene: context.scene, tab: self).maxDetailsScroll
    let newOffset = min(scrollOffset, maxScroll) + distance
    guard (0...maxScroll).contains(newOffset) else {
      let tabKeyHint = isDetailsFocused ? "; Tab returns to the list" : ""
      let firstOrLast = newOffset < 0 ? "the first" : "the last"
      return context.showError(
        (maxScroll == 0
          ? "all details are already on the screen" : "this is \(firstOrLast) line") + tabKeyHint)
    }
    scrollOffset = newOffset
  }

  fileprivate mutating func toggleDetailsFocus(_ context: inout ActionContext) {
    if isDetailsFocused {
      isDetailsFocused = false
    } else if selectedMessageCopy == nil {
      context.showError("there is no message to show yet; \(context.scene.hint(.request))")
    } else if MessageDrawing(scene: context.scene, tab: self).maxDetailsScroll == 0 {
      context.showError("all details are already on the screen")
    } else {
      isDetailsFocused = true
    }
  }

  /// Moves the selection up or down the list of recipients.
  ///
  /// Moving beyond the top or bottom of the list selects the previous or next message.
  fileprivate mutating func moveSelection(by distance: Int, _ context: inout ActionContext) {
    guard let sentMessage,
      let currentIndex = sentMessage.copies.firstIndex(where: { $0.id == messageID })
    else {
      // This happens, for example, when the user rewinds and the selected message has not been sent
      // yet. Moving up then selects the most recently sent message.
      if distance < 0, context.world.copiesSent > 0 {
        return selectMessage(context.world.copiesSent, &context)
      }
      return context.showError(
        distance < 0
          ? "no message has been sent yet; \(context.scene.hint(.request))"
          : "no later message has been sent yet; \(context.scene.hint(.continueStepping))")
    }
    if sentMessage.copies.indices.contains(currentIndex + distance) {
      return selectMessage(sentMessage.copies[currentIndex + distance].id, &context)
    }
    let originalIDs = sentMessage.copies.filter { $0.originalID == nil }.map(\.id)
    guard let firstID = originalIDs.first, let lastID = originalIDs.last else { return }
    let candidateIDs =
      distance > 0
      ? Array((lastID + 1)..<max(min(lastID + 17, context.world.copiesSent + 1), lastID + 1))
      : Array(max(firstID - 16, 1)..<max(firstID, 1)).reversed()
    // Skip duplicates made by the network, because the tab lists them under the original message.
    for id in candidateIDs {
      if let candidateMessage = context.history.sentMessage(of: id),
        candidateMessage.copy(id)?.originalID == nil,
        candidateMessage.copies.first?.id != firstID
      {
        return selectMessage(id, &context)
      }
    }
    context.showError(
      distance > 0
        ? "no message has been sent after this one; \(context.scene.hint(.continueStepping))"
        : "no message was sent before this one")
  }

  /// Selects the displayed message on the other tabs too, if it is still in flight.
  fileprivate mutating func syncInFlightSelection(_ context: inout ActionContext) {
    guard let messageID, context.world.inFlight.contains(where: { $0.id == messageID }) else {
      return
    }
    context.cursor.selectedMessageID = messageID
  }

  /// Reloads the selected message and its effects from the history if they are out of date.
  ///
  /// Called after every input, but does nothing unless the Message tab is open.
  mutating func refresh(_ context: inout ActionContext) {
    guard context.cursor.tab == .message else { return }
    if !isMessageChosen, case let id = defaultMessageID(in: context.scene), id != messageID {
      self = MessageTab(previousTab: previousTab, messageID: id)
    }
    guard let messageID else { return }
    let currentCacheKey = CacheKey(
      id: messageID, branch: context.history.branches[context.history.branch].id,
      step: context.history.step, branchEndStep: context.history.end)
    if cacheKey != currentCacheKey {
      cacheKey = currentCacheKey
      sentMessage = context.history.sentMessage(of: messageID)
      futureSendStep = sentMessage == nil ? context.history.stepOfSending(messageID) : nil
      causedEvents = findCausedEvents(in: context.scene)
      acceptance = selectedMessageCopy.flatMap(context.history.acceptance)
    }
    if selectedMessageCopy?.status.isPending == true {
      context.cursor.selectedMessageID = messageID
    }
  }

  /// Returns the events that the selected message caused when it arrived, such as phase changes,
  /// executions and sends.
  private func findCausedEvents(in scene: Scene) -> [TraceEvent] {
    guard let selectedMessageCopy,
      let arrival = selectedMessageCopy.traceEvents.first(where: {
        if case .receive = $0.kind.unwrappingTwin { true } else { false }
      })
    else { return [] }
    let stepEvents = scene.history.traceEvents(of: arrival.step)
    return stepEvents.drop { $0 != arrival }.dropFirst().filter { traceEvent in
      switch traceEvent.kind.unwrappingTwin {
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

  /// Opens the window for altering the displayed message, which must be in flight.
  ///
  /// If the user has rewound to before the message was sent, this method instead jumps to the step
  /// that sends it.
  mutating func openAlterationWindow(_ context: inout ActionContext) {
    if sentMessage == nil, let futureSendStep {
      return context.request(.historyCommand(.goTo(step: futureSendStep, branch: nil)))
    }
    guard let messageID, let envelope = context.world.inFlight.first(where: { $0.id == messageID })
    else {
      return context.showError(
        selection(in: context.scene).copies.first.map(context.scene.notInFlightReason)
          ?? "no message has been sent; \(context.scene.hint(.request))")
    }
    // Preselect an available alteration. For a message from a correct sender, the only choice is
    // corruption in transit.
    let firstAvailableIndex =
      context.world.alterations(of: envelope).firstIndex { $0.unavailableReason == nil } ?? 0
    context.request(
      .open(AlterationWindow(messageID: messageID, selectedItemIndex: firstAvailableIndex)),
      .suspendRun)
  }
}
