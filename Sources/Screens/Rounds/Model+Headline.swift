internal import Simulation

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
}
