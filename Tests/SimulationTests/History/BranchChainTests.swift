import PBFT
import Testing

@testable import Simulation

/// Tests histories in which each branch forks from the previous one after a few hundred steps.
@Suite struct `A chain of branches` {
  /// Returns a history with `branchCount` nested branches, each forking about `stepsPerBranch`
  /// steps after the previous one.
  private func chain(_ count: Int, every steps: Int) throws -> History {
    var history = History(Configuration(seed: 1, scheme: .ideal))
    try history.perform(.run(.seconds(5)))
    try history.perform(.load(every: .milliseconds(300)))
    for number in 0..<count {
      try history.perform(.forward(steps))
      try history.perform(.back(2))
      try history.perform(.request(ClientID(0), .put(key: "x", value: "\(number)")))
    }
    try history.perform(.forward(steps))
    return history
  }

  @Test(arguments: [(1, 600), (2, 1_023), (30, 300), (20, 700)])
  func `every step in a chain of branches has a nearby snapshot`(count: Int, steps: Int) throws {
    let history = try chain(count, every: steps)
    #expect(history.branches.count == count + 1)
    for step in stride(from: 0, through: history.end, by: 50) {
      #expect(step - history.snapshot(atOrBefore: step).step < 3 * History.snapshotInterval)
    }
  }

  @Test(arguments: [(1, 600), (2, 1_023), (12, 300)])
  func `going back by a duration finds the right step across a chain of branches`(
    count: Int, steps: Int
  ) throws {
    let history = try chain(count, every: steps)
    var walker = history
    walker.seek(0)
    var times = [walker.world.now]
    while walker.step < walker.end {
      try walker.advance()
      times.append(walker.world.now)
    }
    let now = history.world.now.microseconds
    for time in [0, 1, 4_999_999, 5_000_000] + stride(from: 0, to: now, by: now / 12) {
      var history = history
      try history.perform(.backFor(Duration(microseconds: now - time)))
      let last = try #require(times.lastIndex { $0.microseconds <= time })
      #expect(history.step == min(last, history.end - 1), "back to \(time) µs")
    }
  }

  @Test func `searching across branches for a kind of event matches a step-by-step scan`()
    throws
  {
    var history = try chain(12, every: 150)
    for target: NavigationTarget in [.fault, .checkpoint, .timeout, .view] {
      let marked = (1...history.end).filter { history.marks(of: $0).matches(target) }
      for step in stride(from: 1, through: history.end, by: 67) {
        history.seek(step)
        let found = history.find(target, in: 1..<step, isLast: true)
        #expect(found == marked.last { $0 < step }, "\(target) before step \(step)")
        let next = history.find(target, in: (step + 1)..<(history.end + 1), isLast: false)
        #expect(next == marked.first { $0 > step }, "\(target) after step \(step)")
      }
    }
  }
}
