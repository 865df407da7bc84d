internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Stepping by hand: one event, or over housekeeping to the next event that matters.
extension Model {
  /// Housekeeping can go on for ever, so one step passes over no more than this.
  private static let skipLimit: (events: Int, time: Duration) = (600, .seconds(10))

  var skippedText: String { "\(pluralised(skipped, "routine event")) skipped" }

  mutating func forward() {
    isRunning = false
    let animation: StepAnimation = StepAnimation(from: self)
    guard advance() else { return }
    reportBreakpoint()
    animate(animation)
  }

  mutating func skipForward() {
    isRunning = false
    let animation: StepAnimation = StepAnimation(from: self)
    skipped = max(advanceOverHousekeeping().count - 1, 0)
    if notice == nil { reportBreakpoint() }
    animate(animation)
  }

  mutating func skipBack() {
    let animation: StepAnimation = StepAnimation(from: self)
    let last: Int = max(history.step - 1, 0)
    let target: Int = history.lastSignificantStep(
      in: max(last - Self.skipLimit.events, 0)...last, isStop: isMarked)
    guard act(.back(last - target + 1)) else { return }
    skipped = last - target
    animate(animation)
  }

  /// Goes on to the next event that is not housekeeping; returns the time of each event on the way.
  mutating func advanceOverHousekeeping() -> [Instant] {
    let deadline: Instant = world.now + Self.skipLimit.time
    var times: [Instant] = []
    while advance() {
      times.append(world.now)
      guard history.isAfterHousekeeping, history.stoppedAt == nil, !isMarked(history.step),
        times.count <= Self.skipLimit.events, world.now < deadline,
        history.step < history.end || world.next != nil
      else { break }
    }
    return times
  }

  /// A step with a note or a lesson's stop is never passed over.
  private func isMarked(_ step: Int) -> Bool {
    history.note(at: step) != nil
      || lesson?.reached.contains { $0.step == step && $0.isOnLine(of: history) } == true
  }
}
