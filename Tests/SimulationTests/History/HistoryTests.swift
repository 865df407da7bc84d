import PBFT
import Simulation
import Testing

@Suite struct `History branches, limits, notes and breakpoints` {
  private func makeHistory(limit: Int = History.defaultLimit) throws -> History {
    var history = History(Configuration(seed: 7, scheme: .ideal), limit: limit)
    try history.perform(.request(alice, .append(key: "x", value: "a")))
    try history.perform(.run(.seconds(1)))
    return history
  }

  private func branchNames(in history: History) -> [String] { history.branches.map(\.name) }

  // MARK: Branches

  @Test func `each branch gets a unique name derived from its first command`() throws {
    var history = try makeHistory()
    try history.perform(.goTo(step: 3, branch: nil))
    try history.perform(.crash(r2))
    try history.perform(.goTo(step: 5, branch: "main"))
    try history.perform(.crash(r2))
    try history.perform(.goTo(step: 5, branch: "main"))
    try history.perform(.misbehave(r0, FaultSpecification(.skipNumber)))
    try history.perform(.goTo(step: 5, branch: "main"))
    try history.perform(.drop(.number(9)))
    #expect(
      branchNames(in: history) == ["main", "crash-R2", "crash-R2-2", "skip-number-R0", "drop-9"])
    try history.perform(.name("lost"))
    #expect(branchNames(in: history).last == "lost" && history.branch == 4)
    #expect(throws: CommandError("another branch is already called Crash-R2")) {
      try history.perform(.name("Crash-R2"))
    }
    #expect(
      throws: CommandError(
        "there is no branch drop-9",
        help: "the branches include " + branchNames(in: history).joined(separator: ", "))
    ) { try history.perform(.goTo(step: nil, branch: "drop-9")) }
  }

  @Test func `rewinding and repeating the same command does not create a duplicate branch`()
    throws
  {
    var history = try makeHistory()
    history.seek(4)
    try history.perform(.crash(r0))
    try history.perform(.run(.seconds(3)))
    let end = history.end
    history.go(to: 0, step: 4)
    try history.perform(.crash(r1))
    #expect(branchNames(in: history) == ["main", "crash-R0", "crash-R1"])
    // Crash R0 at step 4 again, first on `main` and then on `crash-R1`. Both times, the history
    // must reuse the branch `crash-R0`.
    for branch in [0, 2] {
      history.go(to: branch, step: 4)
      try history.perform(.crash(r0))
      #expect(history.branch == 1 && history.step == 5 && history.end == end)
    }
    // The branch `crash-R1` still matches `main` at step 2, so a new command at that step forks
    // from `main`.
    history.go(to: 2, step: 2)
    try history.perform(.crash(r3))
    #expect(history.branches[3].parent == 0 && history.branches[3].forkStep == 2)
    history.go(to: 2, step: 2)
    try history.perform(.step)
    #expect(history.branch == 2 && history.branches.count == 4)
  }

  @Test func `two branches have equal states at their last common step, and differ one step later`()
    throws
  {
    var history = try makeHistory()
    history.seek(6)
    try history.perform(.crash(r0))
    try history.perform(.run(.seconds(1)))
    history.seek(9)
    try history.perform(.restart(r0))
    history.go(to: 0, step: 2)
    try history.perform(.crash(r1))
    #expect(history.lastCommonStep(0, 1) == 6)
    #expect(history.lastCommonStep(1, 2) == 9)
    #expect(history.lastCommonStep(2, 0) == 6)
    #expect(history.lastCommonStep(3, 2) == 2)
    #expect(history.lastCommonStep(2, 2) == history.branches[2].end)
    for (first, second) in [(0, 1), (1, 2), (2, 0), (3, 2)] {
      let step = history.lastCommonStep(first, second)
      let worlds = [first, second].map { branch in
        (0...1).map { history.world(at: Moment(branch: branch, step: step + $0)) }
      }
      #expect(worlds[0][0] == worlds[1][0] && worlds[0][1] != worlds[1][1])
    }
  }

  @Test
  func `a branch's summary shows its view, last executed sequence number and violation count`()
    throws
  {
    var history = try makeHistory()
    #expect(history.summary(of: 0).view == View(0) && history.summary(of: 0).lastExecuted == n1)
    history.seek(1)
    try history.perform(.crash(r0))
    try history.perform(.runUntil(.executed(n1, nil, .anyCorrect), within: .seconds(30)))
    history.go(to: 0)
    let summary = history.summary(of: 1)
    #expect(summary.view == View(1) && summary.lastExecuted == n1 && summary.violationCount == 0)
    #expect(summary.time > history.summary(of: 0).time)
  }

  @Test func `deleting a branch deletes its descendants and no other branch`()
    throws
  {
    var history = try makeHistory()
    let originalStepCount = history.stepCount
    history.seek(4)
    try history.perform(.crash(r0))
    try history.perform(.run(.seconds(1)))
    history.seek(7)
    try history.perform(.restart(r0))
    #expect(
      throws: CommandError(
        "the current step depends on branch crash-R0", help: "go to another branch first")
    ) {
      try history.perform(.forget("crash-R0"))
    }
    history.go(to: 0, step: 6)
    try history.perform(.crash(r3))
    try history.perform(.run(.seconds(1)))
    let worldBefore = history.world
    try history.perform(.forget("crash-R0"))
    #expect(branchNames(in: history) == ["main", "crash-R3"] && history.branch == 1)
    #expect(history.world == worldBefore && history.world(at: history.end) == worldBefore)
    #expect(history.stepCount == originalStepCount + history.end - 6)
    #expect(
      throws: CommandError(
        "the first branch cannot be deleted because it contains the start of the run")
    ) {
      try history.perform(.forget("main"))
    }
  }

  // MARK: Limits

  @Test func `a history at its step limit rejects new steps until a branch is deleted`() throws {
    var history = try makeHistory(limit: 40)
    let mainBranchLength = history.end
    try #require(mainBranchLength < 40)
    history.seek(4)
    try history.perform(.crash(r0))
    let limitError = CommandError(
      "the history has reached its limit of 40 steps",
      help:
        "delete a branch with `forget`, or save the session and reopen it with a larger --history-limit"
    )
    #expect(throws: limitError) { try history.perform(.run(.seconds(30))) }
    #expect(history.stepCount == 40 - Branch.overheadInSteps)
    let worldAtLimit = history.world
    #expect(throws: limitError) { try history.perform(.crash(r1)) }
    #expect(history.world == worldAtLimit)
    // Steps that are already recorded can still be visited.
    history.go(to: 0, step: 2)
    try history.perform(.step)
    #expect(history.step == 3 && history.branch == 0)
    try history.perform(.forget("crash-R0"))
    try history.perform(.crash(r1))
    #expect(history.stepCount == mainBranchLength + 1)
  }

  @Test func `waiting for a condition that never becomes true fails after 100,000 events`() throws {
    var history = try makeHistory()
    try history.perform(.load(every: .milliseconds(40)))
    let step = history.step
    let eventLimitError = CommandError(
      "the condition did not become true within 100000 events",
      help: "use `within` to allow more time")
    #expect(throws: eventLimitError) { try history.perform(.runUntil(.violated(nil), within: nil)) }
    #expect(history.step == step + World.defaultRunEventLimit)
  }

  @Test
  func `waiting 500 ms for a condition that stays false gives an error that states the limit`()
    throws
  {
    var history = try makeHistory()
    try history.perform(.load(every: .milliseconds(40)))
    let timeLimitError = CommandError(
      "the condition did not become true within 500 ms of simulated time",
      help: "use `within` to allow more time")
    #expect(throws: timeLimitError) {
      try history.perform(.runUntil(.violated(nil), within: .milliseconds(500)))
    }
  }

  // MARK: Notes

  @Test func `a note is visible on every branch that contains its step`() throws {
    var history = try makeHistory()
    history.seek(5)
    try history.perform(.note("here it begins"))
    try history.perform(.goTo(step: 8, branch: nil))
    try history.perform(.crash(r0))
    try history.perform(.note("and here it ends"))
    #expect(history.note(at: 5) == "here it begins" && history.note(at: 9) == "and here it ends")
    try history.perform(.previous(.note))
    #expect(history.step == 5 && history.branch == 1)
    try history.perform(.goTo(step: nil, branch: "main"))
    #expect(history.note(at: 5) == "here it begins" && history.note(at: 9) == nil)
    try history.perform(.goTo(step: 0, branch: nil))
    try history.perform(.next(.note))
    #expect(history.step == 5)
    try history.perform(.note("here it really begins"))
    #expect(history.branches[0].notes.map(\.text) == ["here it really begins"])
    try history.perform(.note(""))
    #expect(history.note(at: 5) == nil)
    #expect(throws: CommandError("there is no note before step 5")) {
      try history.perform(.previous(.note))
    }
  }

  @Test func `a branch knows its longest note after each edit`() throws {
    var history = try makeHistory()
    let edits: [(step: Int, text: String, longest: String?)] = [
      (3, "short", "short"), (5, "the longest", "the longest"), (7, "a middle", "the longest"),
      (5, "cut", "a middle"), (7, "", "short"), (3, "", "cut"), (5, "", nil),
    ]
    for edit in edits {
      history.seek(edit.step)
      try history.perform(.note(edit.text))
      #expect(history.branches[0].longestNote == edit.longest)
    }
  }

  // MARK: Breakpoints

  @Test
  func `a breakpoint triggers at the same step whether the simulation runs forwards or backwards`()
    throws
  {
    var history = try makeHistory()
    let preparedCondition = Condition.phase(.prepared, n1, nil, .replica(r1))
    let executedCondition = Condition.executed(n1, nil, .anyCorrect)
    let steps = [preparedCondition, executedCondition].map { condition in
      (0...history.end).first { history.world(at: $0).holds(condition) }
    }
    let (preparedStep, executedStep) = (try #require(steps[0]), try #require(steps[1]))
    try #require(0 < preparedStep && preparedStep < executedStep)
    try history.perform(.breakAt(preparedCondition))
    try history.perform(.breakAt(executedCondition))
    try history.perform(.breakAt(preparedCondition))
    #expect(history.breakpoints == [preparedCondition, executedCondition])
    history.seek(1)
    for step in [preparedStep, executedStep] {
      try history.perform(.run(.seconds(1)))
      #expect(history.step == step && history.stoppedAt != nil)
    }
    try history.perform(.goTo(step: nil, branch: nil))
    #expect(history.stoppedAt == nil)
    for (step, condition) in [(executedStep, executedCondition), (preparedStep, preparedCondition)]
    {
      try history.perform(.backFor(.seconds(9)))
      #expect(history.step == step && history.stoppedAt == condition)
    }
    try history.perform(.backFor(.seconds(9)))
    // Rewinding to time zero stops at step 1, not step 0, because the request in step 1 was also
    // made at time zero.
    #expect(history.step == 1 && history.stoppedAt == nil)
    // Moving by a fixed number of steps ignores breakpoints.
    try history.perform(.forward(executedStep))
    #expect(history.step == executedStep + 1 && history.stoppedAt == nil)
    try history.perform(.breakOff(executedCondition))
    try history.perform(.backFor(.seconds(9)))
    #expect(history.step == preparedStep)
    #expect(
      throws: CommandError(
        "there is no such breakpoint", help: "`break off` removes all breakpoints")
    ) {
      try history.perform(.breakOff(executedCondition))
    }
    try history.perform(.breakOff(nil))
    #expect(history.breakpoints.isEmpty)
  }

  @Test func `running forward from a past step creates no new branch`()
    throws
  {
    var history = try makeHistory()
    history.seek(2)
    try history.perform(.run(.milliseconds(1)))
    #expect(history.branches.count == 1)
    try history.perform(.run(.milliseconds(500)))
    #expect(history.branches.count == 1 && history.world.now <= Instant(microseconds: 1_000_000))
  }

  @Test func `navigating past either end of the history fails with an error that says why`() throws
  {
    var history = try makeHistory()
    let end = history.end
    #expect(
      throws: CommandError(
        "cannot go back \(end + 1) steps from step \(end)", help: "use `goto 0` to go to the start")
    ) {
      try history.perform(.back(end + 1))
    }
    #expect(
      throws: CommandError("main ends at step \(end)", help: "use `step` to continue from there")
    ) {
      try history.perform(.goTo(step: end + 1, branch: nil))
    }
    #expect(throws: CommandError("the condition did not become true before step \(end)")) {
      try history.perform(.backUntil(.violated(nil)))
    }
    #expect(history.step == end)
    history.seek(0)
    for command: TimeCommand in [
      .back(1), .backFor(.seconds(1)), .backUntil(.idle), .previous(.phase), .previous(.at(r0)),
    ] {
      #expect(throws: CommandError("already at the first step")) {
        try history.perform(command)
      }
    }
    #expect(throws: CommandError.self) { try history.perform(.next(.at(ReplicaID(9)))) }
  }

  @Test
  func `the user can jump to the next or previous message delivery or timeout at a given replica`()
    throws
  {
    var history = try makeHistory()
    var stepsFound: [Int] = []
    history.seek(0)
    while (try? history.perform(.next(.at(r3)))) != nil, history.step <= history.end {
      stepsFound.append(history.step)
      if stepsFound.count > 200 { break }
    }
    let expectedSteps = (1...history.end).filter { step in
      history.traceEvents(of: step).contains { traceEvent in
        if case .receive(_, _, _, .replica(r3), _) = traceEvent.kind { return true }
        if case .timerFired(.replica(r3), _) = traceEvent.kind { return true }
        return false
      }
    }
    #expect(stepsFound == expectedSteps && !expectedSteps.isEmpty)
    history.seek(history.end)
    if stepsFound.last == history.end { stepsFound.removeLast() }
    for step in stepsFound.reversed() {
      try history.perform(.previous(.at(r3)))
      #expect(history.step == step)
    }
  }
}
