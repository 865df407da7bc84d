internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Keeps the text of a run up to date, as fast as it can be read.
extension Model {
  /// At the highest speed a round lasts less than a frame.
  private var runsByRounds: Bool {
    playback.direction == .forwards && world.loadInterval == nil && preferences.speed != .fastest
  }

  mutating func advanceHeadline() {
    let history = history
    if runsByRounds { playback.headline?.advance(in: history) }
  }

  /// Starts the headline with the run, and again after each of the user's commands.
  mutating func refreshHeadline() {
    if runsByRounds, playback.headline?.position == history.moment { return }
    playback.headline =
      runsByRounds ? RunHeadline(commentary.pausedHeadlineTexts, in: history) : nil
  }

  /// A text stays for 1.5 s; a user who speeds the run up wants its texts sooner too.
  private var readingTime: Duration {
    Duration(microseconds: 5 * min(preferences.speed.interval, Speed.normal.interval).microseconds)
  }

  mutating func refreshRunText() {
    guard playback.direction == .forwards else { return playback.text = nil }
    let step: Int = history.step
    var text: RunText =
      playback.text.flatMap { $0.checkedStep <= step ? $0 : nil } ?? RunText(at: step)
    let isUserAction: Bool = !text.hasOnlyAged
    let hasEcho: Bool = notice?.kind == .echo && notice?.inWords != nil
    let isUrgent: Bool =
      isUserAction || historyCache.messages.hasUrgentEvent(after: text.checkedStep)
    let isCovered: Bool = hasEcho && text.isStatus && !isUserAction
    text.checkedStep = step
    text.hasOnlyAged = false
    // Both lines wait for the end of a round, because each further text would slow the run down.
    let isWithinRound: Bool =
      !text.isStatus && playback.headline?.endOfNextRound != nil
      && playback.headline?.sentences == text.headlines
    if !isCovered, isUrgent || !isWithinRound && text.isDue(after: readingTime) {
      // The old text must not choose the request of the new one.
      playback.text = nil
      let commentary: CommentaryDrawing = commentary
      let words: RunStatusFormatter? = commentary.scene.runStatus(after: text.news)
      text.show(
        words?.headlines ?? playback.headline?.sentences ?? commentary.pausedHeadlineTexts,
        words?.details?.map { [$0] } ?? commentary.usualWaitingLineSentences, of: words?.status)
      if hasEcho, text.isStatus { text.hideBehindEcho() }
    }
    playback.text = text
    lengthenAnimationToEndOfRound()
  }

  /// A round must not end before the text has been read, or its sentence would come late or be missed.
  private mutating func lengthenAnimationToEndOfRound() {
    guard let animation = playback.animation, animation.progress == 0, let text = playback.text,
      !text.isStatus, let end = playback.headline?.endOfNextRound,
      end <= animation.firstStep + animation.eventTimes.count
    else { return }
    let remainder: Int = readingTime.microseconds - text.microseconds
    playback.animation?.leastMicroseconds = remainder
  }
}
