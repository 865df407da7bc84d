import PBFT
import Testing

@testable import Simulation

/// Tests histories in which each branch forks from the previous one.
@Suite struct `Deeply nested history branches` {
  /// Returns a history with `branchCount` nested branches, each forking about `stepsPerBranch`
  /// steps after the previous one.
  private func branchChain(_ branchCount: Int, every stepsPerBranch: Int) throws -> History {
    var history = History(Configuration(seed: 1, scheme: .ideal))
    try history.perform(.run(.seconds(5)))
    try history.perform(.load(every: .milliseconds(300)))
    for branchIndex in 0..<branchCount {
      try history.perform(.forward(stepsPerBranch))
      try history.perform(.back(2))
      try history.perform(.request(ClientID(0), .put(key: "x", value: "\(branchIndex)")))
    }
    try history.perform(.forward(stepsPerBranch))
    return history
  }

  @Test(arguments: [(1, 600), (2, 1_023), (30, 300), (20, 700)])
  func `state snapshots are still taken regularly when branches are deeply nested`(
    branchCount: Int, stepsPerBranch: Int
  ) throws {
    let history = try branchChain(branchCount, every: stepsPerBranch)
    #expect(history.branches.count == branchCount + 1)
    for step in stride(from: 0, through: history.end, by: 50) {
      #expect(step - history.snapshot(atOrBefore: step).step < 3 * History.snapshotInterval)
    }
  }

  @Test(arguments: [(1, 600), (2, 1_023), (12, 300)])
  func `rewinding by a duration finds the right step across nested history branches`(
    branchCount: Int, stepsPerBranch: Int
  ) throws {
    let history = try branchChain(branchCount, every: stepsPerBranch)
    var replayedHistory = history
    replayedHistory.seek(0)
    var times = [replayedHistory.world.now]
    while replayedHistory.step < replayedHistory.end {
      try replayedHistory.advance()
      times.append(replayedHistory.world.now)
    }
    let now = history.world.now.microseconds
    for time in [0, 1, 4_999_999, 5_000_000] + stride(from: 0, to: now, by: now / 12) {
      var history = history
      try history.perform(.backFor(Duration(microseconds: now - time)))
      let lastStepByThatTime = try #require(times.lastIndex { $0.microseconds <= time })
      #expect(history.step == min(lastStepByThatTime, history.end - 1), "back to \(time) µs")
    }
  }

  @Test func `searching history branches for an event finds the same step as a linear scan`()
    throws
  {
    var history = try branchChain(12, every: 150)
    for target: NavigationTarget in [.fault, .checkpoint, .timeout, .view] {
      let matchingSteps = (1...history.end).filter { history.eventFlags(of: $0).matches(target) }
      for step in stride(from: 1, through: history.end, by: 67) {
        history.seek(step)
        let previousMatch = history.findStep(matching: target, in: 1..<step, isLast: true)
        #expect(previousMatch == matchingSteps.last { $0 < step }, "\(target) before step \(step)")
        let nextMatch = history.findStep(
          matching: target, in: (step + 1)..<(history.end + 1), isLast: false)
        #expect(nextMatch == matchingSteps.first { $0 > step }, "\(target) after step \(step)")
      }
    }
  }
}
