internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

extension Scene {
  /// The status takes a round's place under traffic, in a stall, and if the round is about another request.
  func runStatus(after news: RunStatus.NewsPosition) -> RunStatusFormatter? {
    let words = statusWords(after: news)
    if let headline = playback.headline {
      let isStalled = words.status.obstacle != nil && world.hasResentRequest
      let isAboutFocus = [nil, focusedSequence].contains(headline.sequence)
      if isAboutFocus, !isStalled { return nil }
    }
    return words
  }

  func statusWords(after news: RunStatus.NewsPosition) -> RunStatusFormatter {
    let status = RunStatus(of: world, messageLog, overview, focus: focus, after: news)
    return RunStatusFormatter(
      status, focus: focus, DiagnosisFormatter(overview, in: world, formatter))
  }
}
