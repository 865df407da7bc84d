internal import Cells
package import Language
internal import PBFT
internal import Scenarios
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
    screen.details[.zoom] = display.isZoomed ? 1 : nil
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
    display.isZoomed = screen.details[.zoom] != nil
    refreshDerivedState(stateSnapshot)
    if var state = tabs[tab] as? any SelectionSaving {
      while historyCache.scannedUpToStep != nil { refreshDerivedState(stateSnapshot) }
      state.restore(screen, in: self)
      tabs[tab] = state
      refreshDerivedState(stateSnapshot)
    }
  }

  private mutating func restoreStop(_ details: [SavedScreen.Detail: Int]) {
    guard let number = details[.stop], let stops = lesson?.reachedStops,
      stops.indices.contains(number - 1)
    else { return }
    presentation.visitStop(number - 1)
    guard let round = details[.roundOfStop] else { return }
    replayWithoutChange {
      $0.revisitStop(number - 1, round: round)
      $0.finishJob(clock: { .seconds(0) })
      return true
    }
  }

  private mutating func restoreOutcome(_ details: [SavedScreen.Detail: Int]) {
    guard let asked = details[.asked], asked <= history.end else { return }
    // `play-answer` ignores the commands after a question, and `outcome` does not.
    for ignoresLaterCommands in [false, true] {
      let isRestored: Bool = replayWithoutChange {
        $0.leaveAnswer()
        $0.history.seek(asked)
        $0.beginOutcome(ignoresLaterCommands: ignoresLaterCommands)
        $0.finishJob(clock: { .seconds(0) })
        guard $0.shownOutcome?.steps.upperBound == details[.outcome] else { return false }
        guard let round = details[.round] else { return true }
        $0.playShownOutcome()
        if let answer = $0.presentation.answer { $0.play(answer, from: round) }
        return true
      }
      if isRestored { return }
    }
  }

  /// Keeps what `body` shows, if it succeeds on the recorded steps alone; returns whether it did.
  @discardableResult
  private mutating func replayWithoutChange(_ body: (inout Model) -> Bool) -> Bool {
    var copy: Model = self
    guard body(&copy), copy.history.stepCount == history.stepCount else { return false }
    copy.history = history
    copy.scenarioLibrary = scenarioLibrary
    copy.notice = notice
    self = copy
    return true
  }
}
