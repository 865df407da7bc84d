internal import Cells
internal import Simulation

/// What a tab's layout depends on besides its selection.
///
/// A note records it, so that its stop looks like the screen on which it was written.
extension Scene {
  /// Whether a scenario with text is open, whose layout may change from stop to stop.
  var isInLesson: Bool {
    if let screenOfStop { return screenOfStop.flags.contains(.inLesson) }
    if let lesson, lesson.hasText { return true }
    return !pointedItems.isEmpty
  }

  var isAtOutcome: Bool { screenOfStop?.flags.contains(.atOutcome) ?? (openOutcome != nil) }

  /// Whether the tab has room for sentences of its own.
  ///
  /// On the View change tab, a stop or an outcome is the one text. A lecture may not have defined the
  /// predicates of the Quorums tab.
  var showsSentencesOfTab: Bool {
    if let screenOfStop { return !screenOfStop.flags.contains(.noSentences) }
    return switch tab {
    case .quorums: !hasAudience
    case .viewChange: showsEvents
    default: true
    }
  }

  /// Returns the rows that those sentences may take, of the few that all prose on the screen shares.
  func maxSentenceRows(columns: Int) -> Int {
    screenOfStop?.details[.sentenceRows]
      ?? BodyLayout.maxProseRows - CommentaryDrawing(scene: self).leastRowCount(columns: columns)
  }

  func addLayout(to screen: inout ShownScreen) {
    if isInLesson { screen.flags.insert(.inLesson) }
    if followsScript, presentation.answer != nil { screen.flags.insert(.atRound) }
    if isAtOutcome { screen.flags.insert(.atOutcome) }
    if !showsSentencesOfTab { screen.flags.insert(.noSentences) }
    guard tab == .viewChange, !display.isPlainMode else { return }
    let columns: Int = BodyLayout(self).tabContent.inset(horizontally: 1).columns
    screen.details[.sentenceRows] = max(maxSentenceRows(columns: columns), 0)
  }
}
