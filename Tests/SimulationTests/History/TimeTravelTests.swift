import PBFT
import SeedSupport
import Simulation
import Testing

/// Compares the time-travel commands with a naive reference history, which stores the state of
/// every step and searches linearly.
@Suite struct `Navigating the history, compared with a naive reference implementation` {
  private static let runCount: UInt64 = 24

  @Test
  func `random navigation through the history matches a naive reference implementation`()
    throws
  {
    for seed in Seeds.sweep(1...Self.runCount) {
      var walk = RandomHistoryWalk(seed)
      walk.performRandomCommands(count: 50)
      walk.checkAllBranches()
    }
  }

  @Test func `navigating a long history with several snapshots matches a naive implementation`()
    throws
  {
    for seed in Seeds.sweep(1...2) {
      var walk = RandomHistoryWalk(seed)
      walk.attempt(.load(every: .milliseconds(60)))
      walk.attempt(.run(.seconds(25)))
      try #require(walk.history.end > 2 * History.snapshotInterval)
      walk.performRandomCommands(count: 25)
      walk.checkAllBranches()
    }
  }
}

@Suite struct `Searching backwards through a history with several snapshots` {
  /// Returns a history with a first branch of 2,300 steps, and a second that forks at `forkStep`.
  private func history(forkingAt forkStep: Int) throws -> History {
    var history = History(Configuration(seed: 3, scheme: .ideal))
    try history.perform(.load(every: .milliseconds(50)))
    try history.perform(.forward(2_300 - history.end))
    history.seek(forkStep)
    try history.perform(.crash(r1))
    try history.perform(.forward(1_200))
    return history
  }

  // The history takes a snapshot every 1,024 steps, so each `forkStep` is at or next to a snapshot.
  @Test(arguments: [1_023, 1_024, 1_025, 2_048])
  func `a backward search for a given time finds the earliest step that has that time`(
    forkStep: Int
  )
    throws
  {
    var history = try history(forkingAt: forkStep)
    let snapshotInterval = History.snapshotInterval
    let steps = [
      1, snapshotInterval - 1, snapshotInterval, snapshotInterval + 1, 2 * snapshotInterval - 1,
      2 * snapshotInterval, 2 * snapshotInterval + 1,
    ]
    for branch in [1, 0] {
      history.go(to: branch)
      for step in steps + [forkStep, forkStep + 1] {
        let time = history.world(at: step).now
        var firstStepAtTime = step
        while firstStepAtTime > 0, history.world(at: firstStepAtTime - 1).now == time {
          firstStepAtTime -= 1
        }
        let condition = Condition.time(time)
        #expect(
          history.latestMoment(becoming: [condition], before: history.end)?.step == firstStepAtTime,
          "step \(step) of branch \(branch)")
        #expect(history.latestMoment(becoming: [condition], before: firstStepAtTime)?.step == nil)
        #expect(
          history.latestMoment(becoming: [condition], before: firstStepAtTime + 1)?.step
            == firstStepAtTime)
      }
    }
  }
}

/// A random sequence of simulation and time-travel commands, applied to both a `History` and a
/// `ReferenceHistory`.
struct RandomHistoryWalk {
  let seed: UInt64
  private(set) var history: History
  private(set) var reference: ReferenceHistory
  private var randomSource: RandomSource
  /// The commands performed so far, for failure messages.
  private var commandLog: [String] = []

  init(_ seed: UInt64) {
    self.seed = seed
    randomSource = RandomSource(seed)
    let checkpointInterval = randomSource.randomElement(of: [2, 3])
    let configuration = Configuration(
      settings: Settings(
        checkpointInterval: checkpointInterval, logSize: 2 * checkpointInterval,
        assignAhead: checkpointInterval,
        viewChangeTimeout: .milliseconds(500), clientTimeout: .milliseconds(400)),
      seed: seed, clientCount: 2, scheme: seed % 10 == 0 ? .ed25519 : .ideal)
    history = History(configuration)
    reference = ReferenceHistory(configuration)
  }

  mutating func performRandomCommands(count: Int) {
    for _ in 0..<count {
      // Move back in time often, because a branch is created only by acting at an earlier step.
      switch randomSource.integerBelow(15) {
      case 0...4: attempt(randomCommand)
      case 5: attempt(.step)
      case 6: attempt(.run(.milliseconds(randomSource.randomElement(of: [40, 130, 700]))))
      case 7: attempt(.runUntil(randomCondition, within: .seconds(3)))
      case 8: goToRandomStep()
      case 9: attempt(time: .back(1 + randomSource.integerBelow(max(1, history.step / 2 + 1))))
      case 10: attempt(time: .backUntil(randomCondition))
      case 11:
        attempt(time: .backFor(.milliseconds(randomSource.randomElement(of: [30, 200, 900]))))
      case 12:
        attempt(
          time: randomSource.chance(percent: 60)
            ? .previous(randomNavigationTarget) : .next(randomNavigationTarget))
      case 13 where randomSource.chance(percent: 30): deleteRandomBranch()
      default: changeBreakpoints()
      }
    }
  }

  // MARK: Random commands

  private var randomCommand: Command {
    mutating get {
      let replica = ReplicaID(randomSource.integerBelow(4))
      let inFlight = history.world.inFlight
      let message = MessageReference.number(
        inFlight.isEmpty ? 1 : inFlight[randomSource.integerBelow(inFlight.count)].id)
      let link = LinkPattern(
        from: .replica(replica), to: .replica(ReplicaID(randomSource.integerBelow(4))))
      switch randomSource.integerBelow(14) {
      case 0...2:
        return .request(ClientID(randomSource.integerBelow(2)), .append(key: "x", value: "a"))
      case 3: return .crash(replica)
      case 4: return .restart(replica)
      case 5: return .drop(message)
      case 6: return .deliver(message)
      case 7: return .duplicate(message)
      case 8: return .delay(link, by: .milliseconds(300))
      case 9: return randomSource.chance(percent: 50) ? .cut(link) : .heal(nil)
      case 10: return .equivocate(replica, Equivocation(votes: randomSource.chance(percent: 50)))
      case 11: return .silence(replica)
      case 12: return .fire(.replica(replica), .viewChange)
      default:
        return .rule(
          randomSource.randomElement(of: [.oneVote, .committed, .join]),
          isOn: randomSource.chance(percent: 40))
      }
    }
  }

  private var randomCondition: Condition {
    mutating get {
      let n = SequenceNumber(1 + randomSource.integerBelow(3))
      let replica = ReplicaID(randomSource.integerBelow(4))
      switch randomSource.integerBelow(9) {
      case 0: return .phase(.prepared, n, nil, .replica(replica))
      case 1: return .executed(n, nil, .anyCorrect)
      case 2: return .view(View(1), .replica(replica))
      case 3: return .changing(View(1), .anyCorrect)
      case 4: return .stable(SequenceNumber(2), .allCorrect)
      case 5: return .crashed(replica)
      case 6: return .idle
      case 7: return .not(.idle)
      default: return .accepted(RequestName(ClientID(0), Timestamp(1)), result: nil)
      }
    }
  }

  private var randomNavigationTarget: NavigationTarget {
    mutating get {
      randomSource.randomElement(of: [
        .phase, .view, .refusal, .violation, .checkpoint, .fault, .timeout,
      ])
    }
  }

  // MARK: Applying a command to both histories

  mutating func attempt(_ command: Command) {
    commandLog.append("\(command)")
    reference.isStoppedAtBreakpoint = false
    let actual = Result { () throws(CommandError) in try history.perform(command) }
    let expected = Result { () throws(CommandError) in
      switch command {
      case .run(let duration): try reference.run(duration)
      case .runUntil(let condition, let limit):
        try reference.run(until: condition, within: limit ?? .seconds(60))
      case .step: try reference.perform(.step)
      default: try reference.perform(.command(command))
      }
    }
    compareWithReference(actual.isSuccess, expected.isSuccess)
    compareBreakpointStops()
  }

  private mutating func attempt(time command: TimeCommand) {
    commandLog.append("\(command)")
    reference.isStoppedAtBreakpoint = false
    let actual = Result { () throws(CommandError) in try history.perform(command) }
    let expected = Result { () throws(CommandError) in
      switch command {
      case .back(let count):
        guard reference.step > 0, count <= reference.step else {
          throw CommandError("there is no past")
        }
        reference.go(to: reference.branch, step: reference.step - count)
      case .backFor(let duration):
        guard reference.step > 0 else { throw CommandError("there is no past") }
        reference.rewind(by: duration)
      case .backUntil(let condition): try reference.rewind(until: condition)
      case .next(let target):
        try reference.goToNext(target, maxSteps: TimeCommand.forwardSearchLimit)
      case .previous(let target): try reference.goToPrevious(target)
      default: Issue.record("\(command) is not among the verbs")
      }
    }
    compareWithReference(actual.isSuccess, expected.isSuccess)
    compareBreakpointStops()
  }

  private mutating func deleteRandomBranch() {
    let branch = randomSource.integerBelow(history.branches.count)
    commandLog.append("forget \(branch)")
    let name = history.branches[branch].name
    let actual = Result { () throws(CommandError) in try history.perform(.forget(name)) }
    let expected = Result { () throws(CommandError) in try reference.deleteBranch(branch) }
    compareWithReference(actual.isSuccess, expected.isSuccess)
  }

  private mutating func goToRandomStep() {
    let branch = randomSource.integerBelow(history.branches.count)
    let step = randomSource.integerBelow(history.branches[branch].end + 1)
    commandLog.append("go to \(branch) \(step)")
    history.go(to: branch, step: step)
    reference.go(to: branch, step: step)
    compareWithReference(true, true)
  }

  private mutating func changeBreakpoints() {
    let condition = randomCondition
    commandLog.append("breakpoint \(condition)")
    let command: TimeCommand =
      randomSource.chance(percent: 60) ? .breakAt(condition) : .breakOff(nil)
    do { try history.perform(command) } catch { fail("\(error)", seed) }
    reference.breakpoints = history.breakpoints
  }

  // MARK: Comparing

  /// Checks that the history and the reference agree after a command.
  ///
  /// It compares the command's success, the current branch and step, the branch's length, the
  /// number of branches and the simulation state.
  private func compareWithReference(_ succeeded: Bool, _ referenceSucceeded: Bool) {
    let position = (history.branch, history.step, history.end, history.branches.count)
    if succeeded != referenceSucceeded
      || position != (
        reference.branch, reference.step, reference.lastStep, reference.nodeIndicesByBranch.count
      )
    {
      let referencePosition = (
        reference.branch, reference.step, reference.lastStep, reference.nodeIndicesByBranch.count
      )
      fail(
        "\(succeeded) \(position) and \(referenceSucceeded) \(referencePosition) after \(commandLog.suffix(6))",
        seed)
    }
    if history.world != reference.world {
      fail("another world at step \(history.step) after \(commandLog.suffix(6))", seed)
    }
  }

  /// Checks that the history and the reference agree on whether the run ended at a breakpoint.
  private func compareBreakpointStops() {
    if (history.stoppedAt != nil) != reference.isStoppedAtBreakpoint {
      fail(
        "\(history.stoppedAt as Any) at step \(history.step) after \(commandLog.suffix(6))", seed)
    }
  }

  /// Checks that the history and the reference have the same tree of branches.
  ///
  /// It compares the branch that each step belongs to, the fork point of each pair of branches, and
  /// the total number of steps.
  private func checkTree() {
    for branch in reference.nodeIndicesByBranch.indices {
      for (step, node) in reference.nodeIndicesByBranch[branch].enumerated()
      where history.indexOfBranch(storing: Moment(branch: branch, step: step))
        != reference.nodes[node].owningBranchIndex
      {
        fail("another owner of step \(step) of branch \(branch)", seed)
      }
      for other in reference.nodeIndicesByBranch.indices
      where history.lastCommonStep(branch, other) != reference.lastCommonStep(branch, other) {
        fail("branches \(branch) and \(other) part elsewhere", seed)
      }
    }
    if history.stepCount != Set(reference.nodeIndicesByBranch.joined()).count - 1 {
      fail("\(history.stepCount) steps are counted", seed)
    }
  }

  /// Checks the whole branch tree against the reference, including the state and events at a sample
  /// of each branch's steps.
  mutating func checkAllBranches() {
    checkTree()
    for branch in reference.nodeIndicesByBranch.indices {
      history.go(to: branch)
      reference.go(to: branch, step: reference.nodeIndicesByBranch[branch].count - 1)
      compareWithReference(true, true)
      guard history.end == reference.lastStep else { continue }
      for step in stride(from: 0, through: history.end, by: max(1, history.end / 40)) {
        if history.world(at: step) != reference.world(at: step) {
          fail("another world at step \(step) of branch \(branch)", seed)
        }
        if step > 0, history.traceEvents(of: step) != reference.traceEvents(of: step) {
          fail("another trace at step \(step) of branch \(branch)", seed)
        }
      }
    }
  }
}

extension Result {
  var isSuccess: Bool { if case .success = self { true } else { false } }
}
