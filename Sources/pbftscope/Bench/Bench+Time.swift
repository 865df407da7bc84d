internal import Evidence
internal import PBFT
internal import Simulation

/// Benchmarks for searching the history.
extension Bench {
  /// Measures how many milliseconds each of several queries takes on a long history.
  ///
  /// The queries are:
  /// - searching backwards for a condition, once with no match and once with a match 1,000 steps
  ///   ago;
  /// - searching for the previous invariant violation;
  /// - looking up one message;
  /// - reading which kinds of event occurred at each step.
  func measureHistoryQueries(_ name: String) throws {
    guard begins(name) else { return }
    var history = try Self.makeHistoryUnderLoad(.ideal, steps).history
    func measure(_ query: String, _ work: () -> Void) {
      let start = ContinuousClock.now
      work()
      Self.print(
        "\(name)-\(query)", Self.seconds(since: start) * 1_000, "ms",
        extraFields: "\"steps\":\(steps)")
    }
    let end = history.end
    measure("nothing") { _ = history.latestMoment(becoming: [.violated(nil)], before: end) }
    let recentlyMetCondition = Condition.time(history.world(at: max(0, end - 1_000)).now)
    measure("near") {
      precondition(history.latestMoment(becoming: [recentlyMetCondition], before: end) != nil)
    }
    measure("landmark") {
      let isFound = (try? history.perform(TimeCommand.previous(.violation))) != nil
      precondition(!isFound)
    }
    // With the history at its last step, look up about 200 evenly spaced messages, and report the
    // slowest look-up.
    var slowestMilliseconds = 0.0
    let sentCount = history.world.copiesSent
    for id in stride(from: 1, through: sentCount, by: max(sentCount / 200, 1)) {
      let start = ContinuousClock.now
      precondition(history.sentMessage(of: id) != nil)
      slowestMilliseconds = max(slowestMilliseconds, Self.seconds(since: start) * 1_000)
    }
    Self.print("\(name)-message", slowestMilliseconds, "ms", extraFields: "\"steps\":\(steps)")
    measure("marks") {
      var eventKindsSeen: StepMarks = []
      for step in 1...end { eventKindsSeen.formUnion(history.eventFlags(of: step)) }
      precondition(!eventKindsSeen.isEmpty)
    }
  }
}
