internal import Cells
internal import Questions
internal import Scenarios
package import Simulation

/// Starts over, and moves between this session and the ones that the program still holds.
extension Model {
  /// Returns whether a key starts over even at the prompt and during long work, as no letter may.
  func startsOverAnywhere(_ key: Key) -> Bool {
    if case .character = key { return false }
    return keys.action(for: key, on: tab) == .startOver
  }

  mutating func startOver() -> UpdateEffect {
    returnToTab()
    isRunning = false
    teachingAids.tour = nil
    return .startOver
  }

  /// Returns whether the session is as it starts with this cluster, so that it is not worth keeping.
  package func isAtFirstStart(of configuration: Configuration) -> Bool {
    lesson == nil && world.configuration == configuration && !playback.hasOwnWork
      && history.stepCount == 1
      && history.recordedAction(after: 0) == .command(NewSession.firstRequest)
  }

  /// Gives the session that has just been opened the screen with which the program starts.
  ///
  /// `remark` is added to the notice.
  package mutating func showFirstScreen(hasEarlierSession: Bool, remark: String) {
    display = Display(
      size: display.size, isPlainMode: display.isPlainMode, wantsBigMode: display.wantsBigMode)
    playback.hasEarlierSession = hasEarlierSession
    _ = update(.resize(display.size))
    showNotice("started over" + (hasEarlierSession ? "; \(hint(.earlierSession))" : "") + remark)
  }

  package mutating func returnToEarlierSession(_ earlier: Model, remark: String) {
    switchToSession(earlier)
    actionLog.undos.append(ActionLog.Undo(to: history.position, from: nil))
    let redo: String = display.isPlainMode ? "`redo`" : keys.typing("redo")
    showNotice("this is the earlier session again; type \(redo) for the later one\(remark)")
  }

  package mutating func returnToLaterSession(_ later: Model) {
    switchToSession(later)
    showNotice("this is the later session again; \(hint(.earlierSession))")
  }

  /// Replaces this session with another as it was left, and keeps the display preferences.
  private mutating func switchToSession(_ other: Model) {
    var ownDisplay: Display = other.display
    ownDisplay.size = display.size
    ownDisplay.wantsBigMode = display.wantsBigMode
    replace(with: other)
    display = ownDisplay
    scenarioLibrary.openFilePath = other.openFilePath
    returnToTab()
    isRunning = false
    _ = update(.resize(display.size))
  }
}
