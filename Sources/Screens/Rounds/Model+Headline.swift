internal import Simulation

extension Model {
  mutating func advanceHeadline() {
    // At the highest speed a round lasts less than a frame.
    let byRounds: Bool = world.loadInterval == nil && preferences.speed != .fastest
    playback.headline?.advance(in: history, byRounds: byRounds)
  }

  /// Starts the headline with the run, and again after each of the user's commands.
  mutating func refreshHeadline() {
    let isCurrent: Bool = playback.headline?.position == history.moment
    guard playback.direction != .forwards || !isCurrent else { return }
    playback.headline = nil
    guard playback.direction == .forwards else { return }
    playback.headline = RunHeadline(commentary.headlineTexts, in: history)
  }
}
