import PBFT
import Simulation
import Testing

@Suite struct `Running forward again after rewinding` {
  private func historyWithOneRequest() throws -> History {
    var history = History(Configuration(seed: 7, scheme: .ideal))
    try history.perform(.request(alice, .append(key: "x", value: "a")))
    return history
  }

  /// Returns a history with one request, followed by two `run` commands of 130 ms each.
  ///
  /// No event occurs at exactly 130 or 260 ms, so the last step of each run only advances the
  /// clock.
  private func historyWithTwoRuns() throws -> History {
    var history = try historyWithOneRequest()
    try history.perform(.run(.milliseconds(130)))
    try history.perform(.run(.milliseconds(130)))
    return history
  }

  @Test func `running forward after a rewind replays the recorded steps without creating a branch`()
    throws
  {
    var history = try historyWithTwoRuns()
    let (end, world) = (history.end, history.world)
    history.seek(1)
    try history.perform(.run(.milliseconds(260)))
    #expect(history.branches.count == 1 && history.step == end && history.world == world)
    history.seek(1)
    let condition = Condition.time(world.now)
    try history.perform(.runUntil(condition, within: .seconds(1)))
    #expect(history.branches.count == 1 && history.step == end && history.world == world)
    // Running past the recorded steps extends the same branch.
    history.seek(1)
    try history.perform(.run(.seconds(1)))
    #expect(history.branches.count == 1 && history.end > end)
  }

  @Test
  func `a time breakpoint that falls between two events stops both forward and backward runs`()
    throws
  {
    var history = try historyWithTwoRuns()
    let breakpoint = Condition.time(Instant(microseconds: 130_000))
    let expectedStep = try #require(
      (0...history.end).first { history.world(at: $0).holds(breakpoint) })
    #expect(history.world(at: expectedStep).now == Instant(microseconds: 130_000))
    try history.perform(.breakAt(breakpoint))
    history.seek(1)
    try history.perform(.run(.milliseconds(260)))
    #expect(history.step == expectedStep && history.stoppedAt == breakpoint)
    try history.perform(.goTo(step: nil, branch: nil))
    try history.perform(.backFor(.milliseconds(260)))
    #expect(history.step == expectedStep && history.stoppedAt == breakpoint)
  }

  @Test func `a breakpoint interrupts the "run until" and "back until" commands`()
    throws
  {
    var history = try historyWithTwoRuns()
    let unreachableCondition = Condition.crashed(r3)
    let prePreparedCondition = Condition.phase(.prePrepared, n1, nil, .replica(r1))
    let expectedStep = try #require(
      (0...history.end).first { history.world(at: $0).holds(prePreparedCondition) })
    try #require(1 < expectedStep && expectedStep < history.end)
    try history.perform(.breakAt(prePreparedCondition))
    history.seek(1)
    try history.perform(.runUntil(unreachableCondition, within: .seconds(1)))
    #expect(history.step == expectedStep && history.stoppedAt == prePreparedCondition)
    history.seek(history.end)
    try history.perform(.backUntil(unreachableCondition))
    #expect(history.step == expectedStep && history.stoppedAt == prePreparedCondition)
    // If the run's condition and a breakpoint become true at the same step, both forward and
    // backward runs must report the breakpoint.
    history.seek(1)
    try history.perform(.runUntil(prePreparedCondition, within: .seconds(1)))
    #expect(history.step == expectedStep && history.stoppedAt == prePreparedCondition)
    history.seek(history.end)
    try history.perform(.backUntil(prePreparedCondition))
    #expect(history.step == expectedStep && history.stoppedAt == prePreparedCondition)
    // Neither the condition nor the breakpoint becomes true at any earlier step.
    #expect(throws: CommandError("the condition did not become true before step \(expectedStep)")) {
      try history.perform(.backUntil(unreachableCondition))
    }
    #expect(history.step == expectedStep && history.stoppedAt == nil)
  }

  @Test func `jumping to the next user note or injected fault searches only the recorded steps`()
    throws
  {
    var history = try historyWithOneRequest()
    try history.perform(.load(every: .milliseconds(100)))
    try history.perform(.note("here"))
    try history.perform(.crash(r3))
    try history.perform(.forward(4))
    let (end, world) = (history.end, history.world)
    for (target, expectedStep, help) in [
      (NavigationTarget.note, 2, "add a note with `note \"here\"`"),
      (.fault, 3, "inject a fault with a command such as `crash R2`"),
    ] {
      history.seek(0)
      try history.perform(.next(target))
      #expect(history.step == expectedStep)
      history.seek(end)
      #expect(
        throws: CommandError(
          "there is no \(target.keyword) between here and step \(end)", help: help)
      ) {
        try history.perform(.next(target))
      }
      #expect(history.end == end && history.world == world)
    }
  }

  @Test func `searching the history backwards ignores matches before a given step`() throws {
    var history = try historyWithOneRequest()
    try history.perform(.load(every: .milliseconds(50)))
    try history.perform(.forward(2 * History.snapshotInterval + 100))
    let end = history.end
    let conditions = [1, 2].map { Condition.executed(SequenceNumber($0), nil, .anyCorrect) }
    let expectedStep = try #require(
      history.latestMoment(becoming: conditions, before: end)?.step)
    for (earliestStep, expected) in [
      (0, expectedStep), (expectedStep, expectedStep), (expectedStep + 1, nil), (end, nil),
    ] {
      let latestMatch = history.latestMoment(becoming: conditions, before: end, from: earliestStep)
      #expect(latestMatch?.step == expected, "from \(earliestStep)")
    }
  }
}
