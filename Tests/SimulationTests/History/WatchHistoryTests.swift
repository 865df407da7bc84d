import PBFT
import SeedSupport
import Simulation
import Testing

/// Tests watched values, such as a replica's view, by comparing their recorded changes with a scan
/// of every step.
@Suite struct `The history of a watched value` {
  private static let watchExpressions: [WatchExpression] = (0..<4).flatMap { index in
    let quantities: [WatchExpression.Quantity] = [
      .view, .low, .high, .executed, .status, .phase(SequenceNumber(2)), .value(key: "x"),
    ]
    return quantities.map { WatchExpression(ReplicaID(index), $0) }
  }

  /// Returns a history with a primary crash, a view change and checkpoints, plus a branch that
  /// forks before the crash.
  private func makeHistory(_ seed: UInt64) throws -> History {
    var settings = Settings()
    settings.checkpointInterval = 2
    settings.logSize = 4
    settings.assignAhead = 4
    var history = History(Configuration(settings: settings, seed: seed, scheme: .ideal))
    try history.perform(.load(every: .milliseconds(200)))
    try history.perform(.run(.seconds(1)))
    let stepBeforeCrash = history.step
    try history.perform(.crash(r0))
    try history.perform(.run(.seconds(5)))
    try history.perform(.restart(r0))
    try history.perform(.run(.seconds(2)))
    history.seek(stepBeforeCrash)
    try history.perform(.crash(r2))
    try history.perform(.run(.seconds(2)))
    return history
  }

  /// Evaluates each watch expression at every step, and returns its successive values, newest
  /// first.
  private func expectedChanges(_ history: History) -> [[String]] {
    var changes = [[String]](repeating: [], count: Self.watchExpressions.count)
    var previousValues = [WatchExpression.Value?](
      repeating: nil, count: Self.watchExpressions.count)
    // Visit the steps in order. Jumping between them would be slow, because a jump replays earlier
    // steps.
    var historyCopy = history
    for step in 0...history.step {
      historyCopy.seek(step)
      let world = historyCopy.world
      for (index, watchExpression) in Self.watchExpressions.enumerated() {
        let value = world.value(of: watchExpression)
        if value != previousValues[index] {
          changes[index].append("\(step) \(world.now.microseconds) \(value)")
        }
        previousValues[index] = value
      }
    }
    return changes.map { $0.reversed() }
  }

  @Test(arguments: [1, 2, 3] as [UInt64])
  func `the watch history records each change of a value, such as a replica's view`(seed: UInt64)
    throws
  {
    var history = try makeHistory(seed)
    var watchHistory = WatchHistory(Self.watchExpressions)
    var changeCount = 0
    for (branch, divisor) in [(1, 1), (1, 2), (0, 1), (0, 3), (1, 1)] {
      history.go(to: branch, step: history.branches[branch].end / divisor)
      watchHistory.follow(history)
      #expect(watchHistory.lastVisitedStep(in: history) >= history.step)
      let expected = expectedChanges(history)
      for (index, watchExpression) in Self.watchExpressions.enumerated() {
        let recordedChanges = watchHistory.pastValues(of: index, in: history).map {
          "\($0.step) \($0.time.microseconds) \($0.value)"
        }
        #expect(recordedChanges == expected[index], "\(watchExpression) on branch \(branch)")
        changeCount += recordedChanges.count - 1
      }
    }
    #expect(changeCount > 100)
  }

  @Test func `the user can jump to the next or previous change of a watched value`()
    throws
  {
    var history = try makeHistory(4)
    history.go(to: 0)
    history.seek(history.end)
    var comparisonCount = 0
    for (watchExpression, expected) in zip(Self.watchExpressions, expectedChanges(history)) {
      history.seek(history.end)
      let changeSteps = expected.dropLast().compactMap {
        $0.split(separator: " ").first.flatMap { Int($0) }
      }
      for step in changeSteps where step < history.end {
        try history.perform(.previous(.change(watchExpression)))
        #expect(history.step == step, "back to the change of \(watchExpression)")
        comparisonCount += 1
      }
      let earliestChangeStep = history.step
      #expect(throws: CommandError.self) {
        try history.perform(.previous(.change(watchExpression)))
      }
      #expect(history.step == earliestChangeStep)
      for step in changeSteps.reversed().dropFirst() {
        try history.perform(.next(.change(watchExpression)))
        #expect(history.step == step, "on to the change of \(watchExpression)")
      }
    }
    #expect(comparisonCount > 20)
  }
}
