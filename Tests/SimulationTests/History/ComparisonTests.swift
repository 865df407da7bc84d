import PBFT
import Simulation
import Testing

@Suite struct `Comparing two points in a history` {
  /// Returns a two-branch history of a cluster under steady load.
  ///
  /// The branches split after step 20, where R2 crashes on the second branch.
  private static func makeForkedHistory() throws -> History {
    var history = History(Configuration(scheme: .ideal))
    try history.perform(.load(every: .milliseconds(100)))
    try history.perform(.run(.seconds(1)))
    history.seek(20)
    try history.perform(.crash(r2))
    try history.perform(.run(.seconds(2)))
    return history
  }

  @Test func `a comparison finds no difference between two branches at their last common step`()
    throws
  {
    let history = try Self.makeForkedHistory()
    for step in [0, 7, 20, history.end] {
      let moment = Moment(branch: 1, step: step)
      #expect(Comparison(history, moment, moment).isEqual)
    }
    let moments = Comparison.pointsToCompare(history, branches: 0, 1, after: 0)
    #expect(moments.left.step == 20 && moments.right.step == 20)
    let comparisonAtFork = Comparison(history, moments.left, moments.right)
    #expect(comparisonAtFork.lastCommonStep == 20 && comparisonAtFork.isEqual)
  }

  @Test
  func `a comparison of two branches shows that a replica has crashed on only one of them`()
    throws
  {
    let history = try Self.makeForkedHistory()
    let moments = Comparison.pointsToCompare(history, branches: 0, 1, after: 1)
    let comparison = Comparison(history, moments.left, moments.right)
    #expect(!comparison.isEqual)
    let r2States = comparison.replicas[r2.index]
    #expect(
      !r2States.left.isCrashed && r2States.right.isCrashed
        && r2States.differs(\.isCrashed))
    for pair in comparison.replicas {
      #expect(
        !pair.differs(\.view) && !pair.differs(\.storeEntries) && !pair.differs(\.lowWatermark))
    }
  }

  @Test(arguments: [nil, 5, 40, 10_000])
  func `a comparison's replica and client states match the simulation on each branch`(
    _ stepsAfterFork: Int?
  )
    throws
  {
    let history = try Self.makeForkedHistory()
    let moments = Comparison.pointsToCompare(history, branches: 1, 0, after: stepsAfterFork)
    let comparison = Comparison(history, moments.left, moments.right)
    for (moment, isLeft) in [(moments.left, true), (moments.right, false)] {
      #expect(moment.step <= history.branches[moment.branch].end)
      let world = history.world(at: moment)
      for (pair, replica) in zip(comparison.replicas, world.replicas) {
        let replicaState = isLeft ? pair.left : pair.right
        #expect(replicaState.id == replica.id && replicaState.view == replica.view)
        #expect(
          replicaState.lastExecuted == replica.lastExecuted
            && replicaState.isActive == replica.isActive)
        #expect(
          replicaState.lowWatermark == replica.lowWatermark
            && replicaState.highWatermark == replica.highWatermark
        )
        #expect(replicaState.isCrashed == world.isCrashed(replica.id))
        #expect(replicaState.storeEntries.map(\.value) == replica.state.store.entries.map(\.value))
        #expect(replicaState.stateDigest == replica.state.digest)
        for slotState in replicaState.slots {
          let slot = try #require(replica.log[slotState.sequence])
          #expect(slotState.phase == slot.phase(in: world.settings))
          #expect(slotState.digest == slot.prePrepare?.digest)
          #expect(slotState.isExecuted == (slotState.sequence <= replica.lastExecuted))
        }
      }
      for (pair, client) in zip(comparison.clients, world.clients) {
        let clientState = isLeft ? pair.left : pair.right
        #expect(
          clientState.outstandingRequest == client.outstandingRequest
            && clientState.retryCount == client.retryCount)
        #expect(clientState.acceptedResult == client.lastAcceptedReply?.result)
      }
      let summary = isLeft ? comparison.summaries.left : comparison.summaries.right
      #expect(summary.time == world.now && summary.violationCount == world.violations.count)
    }
  }

  @Test func `comparing B with A gives the mirror image of comparing A with B`() throws {
    let history = try Self.makeForkedHistory()
    let moments = Comparison.pointsToCompare(history, branches: 0, 1, after: nil)
    let original = Comparison(history, moments.left, moments.right)
    let swappedComparison = Comparison(history, moments.right, moments.left)
    #expect(
      original.lastCommonStep == swappedComparison.lastCommonStep
        && original.summaries.left == swappedComparison.summaries.right)
    #expect(original.replicas.map(\.left) == swappedComparison.replicas.map(\.right))
  }

  @Test
  func `the event flags for a range of steps are the union of each step's flags`()
    throws
  {
    let history = try Self.makeForkedHistory()
    for branch in history.branches.indices {
      let branchPath = history.path(of: branch)
      var historyOnBranch = history
      historyOnBranch.go(to: branch)
      let end = historyOnBranch.end
      for (first, last) in [(0, end), (1, 1), (15, 25), (60, 130), (63, 64), (end, end)] {
        let range = first...min(max(last, first), end)
        let expected = range.reduce(into: StepMarks()) {
          $0.formUnion(historyOnBranch.eventFlags(of: $1))
        }
        #expect(
          history.eventFlags(in: range, along: branchPath) == expected,
          "\(range) of branch \(branch)")
      }
    }
    #expect(history.forks(along: history.path(of: 0)) == [20])
    #expect(history.forks(along: history.path(of: 1)) == [20])
  }
}
