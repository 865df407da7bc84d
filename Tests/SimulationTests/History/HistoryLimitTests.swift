import PBFT
import Testing

@testable import Simulation

/// Checks what a simulation's history stores, and the limit on its size.
@Suite struct `Memory use of a history` {
  private func history(steps: Int, limit: Int = History.defaultLimit) throws -> History {
    var history = History(Configuration(scheme: .ideal), limit: limit)
    try history.perform(.load(every: .milliseconds(300)))
    try history.perform(.forward(steps - 1))
    return history
  }

  @Test func `a simulation runs identically whether or not its history stores past steps`() throws {
    let fullHistory = try history(steps: 12_000)
    let recordingOptions: [World.Records] = [.everything, .everything.subtracting(.fullHistory)]
    for records in recordingOptions {
      var history = History(withoutPast: fullHistory.world.configuration, observing: records)
      var eventCount = 0
      try history.perform(.load(every: .milliseconds(300))) { eventCount += $0.count }
      for _ in 1..<12_000 { try history.perform(.step) { eventCount += $0.count } }
      #expect(history.step == fullHistory.step && history.world.now == fullHistory.world.now)
      var expectedEventCount = 0
      fullHistory.visit(1...fullHistory.end) { expectedEventCount += $0.count }
      #expect(eventCount == expectedEventCount)
      #expect(history.recentEvents.isEmpty && history.branches.map(\.actions.count) == [0])
      guard !records.contains(.fullHistory) else {
        #expect(history.world == fullHistory.world)
        continue
      }
      let world = history.world
      #expect(world.requestLabels.isEmpty)
      #expect(world.runRecord.requests.allSatisfy { $0.isEmpty })
      #expect(world.runRecord.acceptedResults.allSatisfy { $0.isEmpty })
      #expect(
        world.invariantChecker.serviceChecker.requestLogs.allSatisfy { $0.entries.count < 200 })
      #expect(world.invariantChecker.phaseRecords.sequenceNumbers(above: 0).count < 200)
      #expect(fullHistory.world.invariantChecker.phaseRecords.sequenceNumbers(above: 0).count > 300)
    }
  }

  @Test func `a simulation that does not record its past steps cannot be rewound`() throws {
    var history = History(withoutPast: Configuration(scheme: .ideal))
    try history.perform(.request(alice, .get(key: "x")))
    try history.perform(.forward(20))
    let world = history.world
    for command: TimeCommand in [
      .back(1), .backFor(.seconds(1)), .backUntil(.idle), .previous(.event), .next(.event),
      .goTo(step: 3, branch: nil), .forget("main"),
    ] {
      #expect(throws: CommandError("earlier steps are not recorded in this run")) {
        try history.perform(command)
      }
    }
    history.seek(3)
    history.go(to: 0, step: 0)
    let hasGoneBack = history.back()
    #expect(!hasGoneBack && history.world == world && history.world(at: 3) == world)
    #expect(history.traceEvents(of: 3).isEmpty && history.traceEvents(in: 1...20).isEmpty)
  }

  @Test func `the load generator keeps updating one entry, so the key-value store does not grow`()
    throws
  {
    let store = try history(steps: 12_000).world.replicas[0].state.store
    #expect(store.entries.map(\.key) == ["count"])
    #expect(store["count"].flatMap(Int.init) ?? 0 > 300)
  }

  @Test func `forking a run into many short branches eventually reaches the history's size limit`()
    throws
  {
    // The branches fork just before a step at which a snapshot is taken.
    let forkStep = 2 * History.snapshotInterval - 2
    var history = try history(steps: 2_500, limit: 4_000)
    let snapshotCount = history.branches[0].snapshots.count
    var branchCount = 0
    let remainingSteps = history.limit - history.stepCount
    while true {
      history.go(to: 0, step: forkStep)
      do throws(CommandError) {
        try history.perform(
          .delay(LinkPattern(from: nil, to: nil), by: .milliseconds(branchCount + 1)))
        branchCount += 1
        if branchCount % 50 == 0 { try history.perform(.forward(3)) }
      } catch {
        #expect(error.reason.contains("the history has reached its limit"))
        break
      }
    }
    #expect(branchCount > 100 && branchCount <= remainingSteps / Branch.overheadInSteps)
    // Branches this short store no snapshots of their own.
    #expect(history.branches.map(\.snapshots.count).reduce(0, +) == snapshotCount)
    // Branches get unique names. Repeating a command at the same step reuses the existing branch.
    #expect(
      history.branches[1...].map(\.name) == ["delay"] + (2...branchCount).map { "delay-\($0)" })
    #expect(history.index(named: "DELAY-77") == 77)
    history.go(to: 0, step: forkStep)
    try history.perform(.delay(LinkPattern(from: nil, to: nil), by: .milliseconds(77)))
    #expect(history.branch == 77)
    // Deleting a branch frees its name, and its steps no longer count towards the history limit.
    try history.perform(.goTo(step: nil, branch: "main"))
    for name in ["delay-5", "delay-9"] { try history.perform(.forget(name)) }
    history.seek(forkStep)
    try history.perform(.crash(r1))
    history.go(to: 0, step: forkStep)
    try history.perform(.delay(LinkPattern(from: nil, to: nil), by: .seconds(100)))
    #expect(history.branches[history.branch].name == "delay-5")
  }

  @Test func `past states are restored exactly on a history branch with thousands of steps`()
    throws
  {
    var history = try history(steps: 2_000)
    for forkStep in [1_000, 1_500, 1_600] {
      history.go(to: 0, step: forkStep)
      try history.perform(.crash(r1))
      let newBranch = history.branch
      var sampledStates: [World] = []
      while history.step < forkStep + 2_200 {
        try history.perform(.step)
        if history.step % 128 < 2 { sampledStates.append(history.world) }
      }
      history.go(to: 0)
      for world in sampledStates {
        #expect(history.world(at: Moment(branch: newBranch, step: world.step)) == world)
      }
      let expectedSnapshotCount =
        (forkStep + 2_200) / History.snapshotInterval - (forkStep + 511) / History.snapshotInterval
      #expect(history.branches[newBranch].snapshots.count == expectedSnapshotCount)
    }
  }
}
