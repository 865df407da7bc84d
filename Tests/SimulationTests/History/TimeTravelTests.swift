import PBFT
import Search
import SeedSupport
import Simulation
import Testing

/// Compares the time-travel commands with a naive reference history, which stores the state of
/// every step and searches linearly.
@Suite struct `Time travel matches a reference history` {
  private static let parts = 4
  private static let runs = 24

  @Test(arguments: 0..<parts)
  func `random moves forwards, backwards and across branches match the reference`(part: Int) throws
  {
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.runs) {
      var walk = RandomHistoryWalk(seed)
      walk.walk(commandCount: 50)
      walk.checkEverything()
    }
  }

  @Test func `time travel matches the reference in a history that spans several snapshots`() throws
  {
    for seed in Seeds.part(0, of: 1, outOf: 2) {
      var walk = RandomHistoryWalk(seed)
      walk.attempt(.load(every: .milliseconds(60)))
      walk.attempt(.run(.seconds(25)))
      try #require(walk.history.end > 2 * History.snapshotInterval)
      walk.walk(commandCount: 25)
      walk.checkEverything()
    }
  }
}

@Suite struct `Searching backwards through a history with several snapshots` {
  /// Returns a history of 2,300 steps with a second branch that forks at `forkStep`.
  private func history(forkingAt fork: Int) throws -> History {
    var history = History(Configuration(seed: 3, scheme: .ideal))
    try history.perform(.load(every: .milliseconds(50)))
    try history.perform(.forward(2_300 - history.end))
    history.seek(fork)
    try history.perform(.crash(r1))
    try history.perform(.forward(1_200))
    return history
  }

  @Test(arguments: [1_023, 1_024, 1_025, 2_048])
  func `a backward search by time finds the right step near snapshots and forks`(fork: Int) throws {
    var history = try history(forkingAt: fork)
    let stride = History.snapshotInterval
    let steps = [1, stride - 1, stride, stride + 1, 2 * stride - 1, 2 * stride, 2 * stride + 1]
    for branch in [1, 0] {
      history.go(to: branch)
      for step in steps + [fork, fork + 1] {
        let time = history.world(at: step).now
        // Find the first step that has this simulated time.
        var first = step
        while first > 0, history.world(at: first - 1).now == time { first -= 1 }
        let condition = Condition.time(time)
        #expect(
          history.latestMoment(becoming: [condition], before: history.end)?.step == first,
          "step \(step) of branch \(branch)")
        #expect(history.latestMoment(becoming: [condition], before: first)?.step == nil)
        #expect(
          history.latestMoment(becoming: [condition], before: first + 1)?.step == first)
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
    let interval = randomSource.element(of: [2, 3])
    let configuration = Configuration(
      settings: Settings(
        checkpointInterval: interval, logSize: 2 * interval, assignAhead: interval,
        viewChangeTimeout: .milliseconds(500), clientTimeout: .milliseconds(400)),
      seed: seed, clientCount: 2, scheme: seed % 10 == 0 ? .ed25519 : .ideal)
    history = History(configuration)
    reference = ReferenceHistory(configuration)
  }

  mutating func walk(commandCount count: Int) {
    for _ in 0..<count {
      // Move back in time often, because only a command issued in the past creates a branch.
      switch randomSource.below(15) {
      case 0...4: attempt(randomCommand)
      case 5: attempt(.step)
      case 6: attempt(.run(.milliseconds(randomSource.element(of: [40, 130, 700]))))
      case 7: attempt(.runUntil(randomCondition, within: .seconds(3)))
      case 8: goToRandomStep()
      case 9: attempt(time: .back(1 + randomSource.below(max(1, history.step / 2 + 1))))
      case 10: attempt(time: .backUntil(randomCondition))
      case 11: attempt(time: .backFor(.milliseconds(randomSource.element(of: [30, 200, 900]))))
      case 12:
        attempt(time: randomSource.chance(60) ? .previous(randomTarget) : .next(randomTarget))
      case 13 where randomSource.chance(30): deleteRandomBranch()
      default: changeBreakpoints()
      }
    }
  }

  // MARK: Random commands

  private var randomCommand: Command {
    mutating get {
      let replica = ReplicaID(randomSource.below(4))
      let inFlight = history.world.inFlight
      let message = MessageReference.number(
        inFlight.isEmpty ? 1 : inFlight[randomSource.below(inFlight.count)].id)
      let link = LinkPattern(
        from: .replica(replica), to: .replica(ReplicaID(randomSource.below(4))))
      switch randomSource.below(14) {
      case 0...2: return .request(ClientID(randomSource.below(2)), .append(key: "x", value: "a"))
      case 3: return .crash(replica)
      case 4: return .restart(replica)
      case 5: return .drop(message)
      case 6: return .deliver(message)
      case 7: return .duplicate(message)
      case 8: return .delay(link, by: .milliseconds(300))
      case 9: return randomSource.chance(50) ? .cut(link) : .heal(nil)
      case 10: return .equivocate(replica, Equivocation(votes: randomSource.chance(50)))
      case 11: return .silence(replica)
      case 12: return .fire(.replica(replica), .viewChange)
      default:
        return .rule(
          randomSource.element(of: [.oneVote, .committed, .join]), isOn: randomSource.chance(40))
      }
    }
  }

  private var randomCondition: Condition {
    mutating get {
      let n = SequenceNumber(1 + randomSource.below(3))
      let replica = ReplicaID(randomSource.below(4))
      switch randomSource.below(9) {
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

  private var randomTarget: NavigationTarget {
    mutating get {
      randomSource.element(of: [.phase, .view, .refusal, .violation, .checkpoint, .fault, .timeout])
    }
  }

  // MARK: Applying a command to both histories

  mutating func attempt(_ command: Command) {
    commandLog.append("\(command)")
    reference.isStopped = false
    let actual = Result { () throws(CommandError) in try history.perform(command) }
    let expected = Result { () throws(CommandError) in
      switch command {
      case .run(let duration): try reference.run(duration)
      case .runUntil(let condition, let limit):
        try reference.run(until: condition, within: limit ?? .seconds(60))
      case .step: try reference.act(.step)
      default: try reference.act(.command(command))
      }
    }
    compare(actual.isSuccess, expected.isSuccess)
    compareStops()
  }

  private mutating func attempt(time command: TimeCommand) {
    commandLog.append("\(command)")
    reference.isStopped = false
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
        reference.back(duration)
      case .backUntil(let condition): try reference.back(until: condition)
      case .next(let target): try reference.next(target, farthest: TimeCommand.forwardSearchLimit)
      case .previous(let target): try reference.previous(target)
      default: Issue.record("\(command) is not among the verbs")
      }
    }
    compare(actual.isSuccess, expected.isSuccess)
    compareStops()
  }

  private mutating func deleteRandomBranch() {
    let branch = randomSource.below(history.branches.count)
    commandLog.append("forget \(branch)")
    let name = history.branches[branch].name
    let actual = Result { () throws(CommandError) in try history.perform(.forget(name)) }
    let expected = Result { () throws(CommandError) in try reference.forget(branch) }
    compare(actual.isSuccess, expected.isSuccess)
  }

  private mutating func goToRandomStep() {
    let branch = randomSource.below(history.branches.count)
    let step = randomSource.below(history.branches[branch].end + 1)
    commandLog.append("go to \(branch) \(step)")
    history.go(to: branch, step: step)
    reference.go(to: branch, step: step)
    compare(true, true)
  }

  private mutating func changeBreakpoints() {
    let condition = randomCondition
    commandLog.append("breakpoint \(condition)")
    let command: TimeCommand = randomSource.chance(60) ? .breakAt(condition) : .breakOff(nil)
    do { try history.perform(command) } catch { fail("\(error)", seed) }
    reference.breakpoints = history.breakpoints
  }

  // MARK: Comparing

  /// Checks that the history and the reference agree on the command's success, their position and
  /// the simulation state.
  private func compare(_ succeeded: Bool, _ referenceSucceeded: Bool) {
    let position = (history.branch, history.step, history.end, history.branches.count)
    if succeeded != referenceSucceeded
      || position != (reference.branch, reference.step, reference.end, reference.paths.count)
    {
      let referencePosition = (
        reference.branch, reference.step, reference.end, reference.paths.count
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
  private func compareStops() {
    if (history.stoppedAt != nil) != reference.isStopped {
      fail(
        "\(history.stoppedAt as Any) at step \(history.step) after \(commandLog.suffix(6))", seed)
    }
  }

  /// Checks which branch owns each step, and the last common step of each pair of branches.
  private func checkTree() {
    for branch in reference.paths.indices {
      for (step, node) in reference.paths[branch].enumerated()
      where history.owner(of: Moment(branch: branch, step: step)) != reference.nodes[node].owner {
        fail("another owner of step \(step) of branch \(branch)", seed)
      }
      for other in reference.paths.indices
      where history.lastCommonStep(branch, other) != reference.lastCommonStep(branch, other) {
        fail("branches \(branch) and \(other) part elsewhere", seed)
      }
    }
    if history.stepCount != Set(reference.paths.joined()).count - 1 {
      fail("\(history.stepCount) steps are counted", seed)
    }
  }

  /// Compares the tree structure, and the state and events at sampled steps of every branch, with
  /// the reference.
  mutating func checkEverything() {
    checkTree()
    for branch in reference.paths.indices {
      history.go(to: branch)
      reference.go(to: branch, step: reference.paths[branch].count - 1)
      compare(true, true)
      guard history.end == reference.end else { continue }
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
