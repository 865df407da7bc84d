internal import Cells
internal import Language
internal import PBFT
internal import Search
package import Simulation

/// The session that a question needs if the current cluster cannot answer it.
package enum NewSession: Hashable, Sendable {
  case cluster(Configuration, then: [Command])
  /// The demo at this path, played to its last stop.
  case endOfDemo(String)
}

/// Enters and leaves the session of such a question.
extension Model {
  /// Sets the question up in the session that has just been opened for it.
  ///
  /// `remark` is added to the notice.
  package mutating func setUp(_ session: NewSession, remark: String) {
    let hints: String = "\(hint(.outcome)); \(hint(.earlierSession))\(remark)"
    switch session {
    case .cluster(_, let commands):
      let before: (moment: Moment, world: World) = stateSnapshot
      showNotice("this is a new cluster; \(hints)")
      if !commands.isEmpty { performCommands(commands, explaining: notice?.text) }
      refreshDerivedState(before)
    case .endOfDemo:
      skipToLastStop()
      showNotice("this is the end of the rule's demo; \(hints)")
    }
    playback.sessionSetUp = (history.step, history.faults)
  }

  /// Whether the latest question is the one for which this session was started.
  var isAnsweringSessionsQuestion: Bool {
    guard let setUp = playback.sessionSetUp, history.faults.allSatisfy(setUp.faults.contains)
    else { return false }
    return currentQuestion.map { $0.steps.upperBound <= setUp.lastStep } ?? true
  }

  /// Replaces this session with an earlier one, and keeps the display preferences.
  package mutating func returnToSession(_ earlier: Model, remark: String) {
    replace(with: earlier)
    (scenarioLibrary.openFilePath, overlay) = (earlier.openFilePath, nil)
    _ = update(.resize(display.size))
    showNotice("this is the earlier cluster again; \(hint(.question))\(remark)")
  }
}
