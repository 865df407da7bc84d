internal import Cells
package import Language
internal import PBFT
internal import Simulation

extension SavedScreen {
  /// The screen of a session without a `screen` line.
  package static let initial: SavedScreen = SavedScreen(
    tab: Tab.cluster.stableName, replica: ReplicaID(0))
}

/// Saves what is on the screen with a session, and shows it again.
extension Model {
  package var savedScreen: SavedScreen {
    var screen: SavedScreen = SavedScreen(tab: tab.stableName, replica: replica)
    screen.details[.client] = cursor.client.map { Int($0.number) }
    screen.details[.message] = cursor.focus == .messages ? cursor.selectedMessageID : nil
    screen.details[.sequence] = cursor.sequence?.number
    screen.details[.zoom] =
      (tab == .cluster ? cursor.showsReplicaFacts : display.isZoomed) ? 1 : nil
    (tabs[tab] as? any SelectionSaving)?.save(to: &screen, in: self)
    screen.details[.stop] = latestStopIndex.map { $0 + 1 }
    screen.details[.page] = presentation.page > 0 ? presentation.page : nil
    screen.details[.roundOfStop] = currentLessonAnswer?.index
    if !presentation.isPlayingLessonAnswer,
      let outcome = presentation.answer?.outcome ?? shownOutcome
    {
      screen.details[.asked] = outcome.steps.lowerBound
      screen.details[.outcome] = outcome.steps.upperBound
      screen.details[.round] = presentation.answer?.index
      screen.details[.closed] = (shownOutcome?.isDismissed ?? false) ? 1 : nil
    }
    return screen
  }

  /// Shows a saved screen at the current step, and leaves the history and the list of parts as they are.
  package mutating func restore(_ screen: SavedScreen) {
    change { $0.restoreSharedState(screen) }
    guard var state = tabs[tab] as? any SelectionSaving else { return }
    // The tab finds its selection in what the scans collect, and each update continues them.
    while historyCache.scannedUpToStep != nil { _ = update(.resize(display.size)) }
    state.restore(screen, in: self)
    change { $0.tabs[$0.tab] = state }
  }

  private mutating func restoreSharedState(_ screen: SavedScreen) {
    restoreStop(screen.details)
    restoreOutcome(screen.details)
    if screen.details[.closed] != nil {
      returnToTab()
      presentation.dismissOutcome()
    }
    playback.stepAnimation = nil
    presentation.turn(toPage: screen.details[.page] ?? 0)
    if let saved = Tab(stableName: screen.tab), world.isAvailable(saved) { cursor.tab = saved }
    if world.machines.contains(screen.replica) { cursor.select(screen.replica) }
    cursor.client = world.clients.map(\.id).first { Int($0.number) == screen.details[.client] }
    if let id = screen.details[.message] { cursor.select(messageID: id) }
    cursor.sequence = screen.details[.sequence].flatMap {
      (1...TabQuery.maxNumericArgument).contains($0) ? SequenceNumber($0) : nil
    }
    // On the Cluster tab, the closer look is at the selected replica.
    let isZoomed: Bool = screen.details[.zoom] != nil
    cursor.showsReplicaFacts = isZoomed && tab == .cluster
    display.isZoomed = isZoomed && tab != .cluster
  }

  private mutating func restoreStop(_ details: [SavedScreen.Detail: Int]) {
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

  private mutating func restoreOutcome(_ details: [SavedScreen.Detail: Int]) {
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
