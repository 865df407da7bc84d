import PBFT
import Simulation
import Testing

@Suite struct `Comparing two points in a history` {
  /// Returns a history under steady load with two branches.
  ///
  /// R2 crashes after step 20 on the second branch only.
  private static func history() throws -> History {
    var history = History(Configuration(scheme: .ideal))
    try history.perform(.load(every: .milliseconds(100)))
    try history.perform(.run(.seconds(1)))
    history.seek(20)
    try history.perform(.crash(r2))
    try history.perform(.run(.seconds(2)))
    return history
  }

  @Test func `a step compares equal to itself, and two branches compare equal at their fork`()
    throws
  {
    let history = try Self.history()
    for step in [0, 7, 20, history.end] {
      let moment = Moment(branch: 1, step: step)
      #expect(Comparison(history, moment, moment).isEqual)
    }
    let moments = Comparison.moments(history, branches: 0, 1, after: 0)
    #expect(moments.left.step == 20 && moments.right.step == 20)
    let atFork = Comparison(history, moments.left, moments.right)
    #expect(atFork.lastCommonStep == 20 && atFork.isEqual)
  }

  @Test func `comparing two branches just after they fork shows the crash that separates them`()
    throws
  {
    let history = try Self.history()
    let moments = Comparison.moments(history, branches: 0, 1, after: 1)
    let comparison = Comparison(history, moments.left, moments.right)
    #expect(!comparison.isEqual)
    let crashed = comparison.replicas[r2.index]
    #expect(!crashed.left.isCrashed && crashed.right.isCrashed && crashed.differs(\.isCrashed))
    for pair in comparison.replicas {
      #expect(!pair.differs(\.view) && !pair.differs(\.values) && !pair.differs(\.low))
    }
  }

  @Test(arguments: [nil, 5, 40, 10_000])
  func `each side of a comparison matches the simulation at that step`(_ steps: Int?) throws {
    let history = try Self.history()
    let moments = Comparison.moments(history, branches: 1, 0, after: steps)
    let comparison = Comparison(history, moments.left, moments.right)
    for (moment, isLeft) in [(moments.left, true), (moments.right, false)] {
      #expect(moment.step <= history.branches[moment.branch].end)
      let world = history.world(at: moment)
      for (pair, replica) in zip(comparison.replicas, world.replicas) {
        let facts = isLeft ? pair.left : pair.right
        #expect(facts.id == replica.id && facts.view == replica.view)
        #expect(facts.executed == replica.lastExecuted && facts.isActive == replica.isActive)
        #expect(facts.low == replica.low && facts.high == replica.high)
        #expect(facts.isCrashed == world.isCrashed(replica.id))
        #expect(facts.values.map(\.value) == replica.state.store.entries.map(\.value))
        #expect(facts.state == replica.state.digest)
        for slotFacts in facts.slots {
          let slot = try #require(replica.log[slotFacts.sequence])
          #expect(slotFacts.phase == slot.phase(in: world.settings))
          #expect(slotFacts.digest == slot.prePrepare?.digest)
          #expect(slotFacts.isExecuted == (slotFacts.sequence <= replica.lastExecuted))
        }
      }
      for (pair, client) in zip(comparison.clients, world.clients) {
        let facts = isLeft ? pair.left : pair.right
        #expect(facts.outstanding == client.outstanding && facts.retries == client.retries)
        #expect(facts.result == client.accepted?.result)
      }
      let summary = isLeft ? comparison.summaries.left : comparison.summaries.right
      #expect(summary.time == world.now && summary.violations == world.violations.count)
    }
  }

  @Test func `swapping the two sides mirrors the comparison`() throws {
    let history = try Self.history()
    let moments = Comparison.moments(history, branches: 0, 1, after: nil)
    let original = Comparison(history, moments.left, moments.right)
    let swapped = Comparison(history, moments.right, moments.left)
    #expect(
      original.lastCommonStep == swapped.lastCommonStep
        && original.summaries.left == swapped.summaries.right)
    #expect(original.replicas.map(\.left) == swapped.replicas.map(\.right))
  }

  @Test func `the event flags of a range of steps are the union of the flags of its steps`()
    throws
  {
    let history = try Self.history()
    for branch in history.branches.indices {
      let line = history.path(of: branch)
      var onBranch = history
      onBranch.go(to: branch)
      let end = onBranch.end
      for (first, last) in [(0, end), (1, 1), (15, 25), (60, 130), (63, 64), (end, end)] {
        let range = first...min(max(last, first), end)
        let expected = range.reduce(into: StepMarks()) { $0.formUnion(onBranch.marks(of: $1)) }
        #expect(history.marks(in: range, along: line) == expected, "\(range) of branch \(branch)")
      }
    }
    #expect(history.forks(along: history.path(of: 0)) == [20])
    #expect(history.forks(along: history.path(of: 1)) == [20])
  }
}
