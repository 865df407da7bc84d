internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

extension Scene {
  /// The status takes a round's place under traffic, in a stall, and if the round is about another request.
  var currentRunStatus: RunStatusFormatter? {
    guard playback.direction == .forwards else { return nil }
    let words = statusWords
    if let headline = playback.headline {
      let isStalled = words.status.obstacle != nil && world.hasResentRequest
      let isAboutFocus = [nil, focusedSequence].contains(headline.sequence)
      if isAboutFocus, !isStalled { return nil }
    }
    return words
  }

  var statusWords: RunStatusFormatter {
    let status = RunStatus(of: world, messageLog, wait: overview.waits.first)
    return RunStatusFormatter(
      status, focus: focus, DiagnosisFormatter(overview, in: world, formatter))
  }
}
