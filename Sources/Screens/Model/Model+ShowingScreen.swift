internal import Cells
internal import Language
internal import PBFT
internal import Scenarios
package import Simulation

/// Shows a stored screen again: that of a session, of a note or of a lesson's stop.
extension Model {
  /// Shows a session's screen at the current step, and leaves the history and the list of parts as they are.
  package mutating func restore(_ screen: ShownScreen) {
    change { $0.restorePresentation(screen) }
    // The tab finds its selection in what the scans collect, and each update continues them.
    while restoredScreen?.awaitsSelection ?? false { _ = update(.resize(display.size)) }
  }

  /// Shows the tab, the selection, the followed request and the picture at the current step.
  mutating func show(_ screen: ShownScreen) {
    cursor = ScreenSelection()
    if let saved = Tab(stableName: screen.tab), world.isAvailable(saved) { cursor.tab = saved }
    if world.machines.contains(screen.replica) { cursor.select(screen.replica) }
    cursor.client = screen.client
    if tab != .message, let id = screen.messageID(in: world) { cursor.select(messageID: id) }
    cursor.sequence = screen.sequenceNumber(.sequence)
    // On the Cluster tab, the closer look is at the selected replica.
    cursor.showsReplicaFacts = screen.flags.contains(.zoom) && tab == .cluster
    display.isZoomed = screen.flags.contains(.zoom) && tab != .cluster
    display.pictureFlags = screen.flags
    presentation.restoredScreen = RestoredScreen(screen, in: history)
  }

  /// Gives the tab the selection of a restored screen; returns false if there is none to give yet.
  mutating func restoreSelectionOfTab() -> Bool {
    guard let restored = restoredScreen, restored.awaitsSelection,
      historyCache.scannedUpToStep == nil
    else { return false }
    presentation.restoredScreen?.awaitsSelection = false
    // The user may have gone to another tab during the scans.
    guard Tab(stableName: restored.screen.tab) == tab, var state = tabs[tab] as? any SelectionSaving
    else { return false }
    state.restore(restored.screen, in: self)
    tabs[tab] = state
    return true
  }

  private mutating func restorePresentation(_ screen: ShownScreen) {
    restoreStop(screen.details)
    restoreOutcome(screen.details)
    if screen.flags.contains(.closed) {
      returnToTab()
      presentation.dismissOutcome()
    }
    if screen.flags.contains(.leftScript) { presentation.leaveScript() }
    playback.stepAnimation = nil
    presentation.turn(toPage: screen.details[.page] ?? 0)
    show(screen)
  }

  private mutating func restoreStop(_ details: [ShownScreen.Detail: Int]) {
    guard let number = details[.stop], let stops = lesson?.reachedStops,
      stops.indices.contains(number - 1)
    else { return }
    presentation.visitStop(number - 1)
    guard let round = details[.roundOfStop] else { return }
    replayWithoutChange { model throws(InputRefusal) in
      try model.revisitStop(number - 1, round: round)
      try model.finishJob()
      return true
    }
  }

  private mutating func restoreOutcome(_ details: [ShownScreen.Detail: Int]) {
    guard let asked = details[.asked], asked <= history.end else { return }
    // `play-answer` ignores the commands after a question, and `outcome` does not.
    for ignoresLaterCommands in [false, true] {
      let isRestored: Bool = replayWithoutChange { model throws(InputRefusal) in
        model.leaveAnswer()
        model.history.seek(asked)
        try model.beginOutcome(ignoresLaterCommands: ignoresLaterCommands)
        try model.finishJob()
        guard model.shownOutcome?.steps.upperBound == details[.outcome] else { return false }
        guard let round = details[.round] else { return true }
        model.playShownOutcome()
        if let answer = model.presentation.answer { model.play(answer, from: round) }
        return true
      }
      if isRestored { return }
    }
  }

  /// Keeps what `body` shows, if it succeeds on the recorded steps alone; returns whether it did.
  @discardableResult
  private mutating func replayWithoutChange(_ body: (inout Model) throws(InputRefusal) -> Bool)
    -> Bool
  {
    var copy: Model = self
    let isShown = (try? body(&copy)) ?? false
    guard isShown, copy.history.stepCount == history.stepCount else { return false }
    copy.history = history
    copy.scenarioLibrary = scenarioLibrary
    copy.notice = notice
    self = copy
    return true
  }
}

extension ShownScreen {
  /// Returns nil if the message is described, and no such message is in flight.
  func messageID(in world: World) -> Int? {
    if case .number(let id) = message { return id }
    return message.flatMap { try? world.envelope($0).id }
  }
}
