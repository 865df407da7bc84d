import PBFT
import Search
import SeedSupport
import Simulation
import Testing

/// Compares the time commands with a naive reference tree that stores the state of every step and
/// searches linearly.
@Suite struct `Time travel matches a reference history` {
  private static let parts = 4
  private static let runs = 24

  @Test(arguments: 0..<parts)
  func `random moves forwards, backwards and across branches match the reference`(part: Int) throws {
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.runs) {
      var walk = RandomHistoryWalk(seed)
      walk.walk(verbs: 50)
      walk.checkEverything()
    }
  }

  @Test func `time travel matches the reference in a history that spans several snapshots`() throws {
    for seed in Seeds.part(0, of: 1, outOf: 2) {
      var walk = RandomHistoryWalk(seed)
      walk.attempt(.load(every: .milliseconds(60)))
      walk.attempt(.run(.seconds(25)))
      try #require(walk.history.end > 2 * History.stride)
      walk.walk(verbs: 25)
      walk.checkEverything()
    }
  }
}

@Suite struct `Looking back over many snapshots` {
  /// Returns a history of 2,300 steps with a second branch that forks at step `fork`.
  private func history(partingAt fork: Int) throws -> History {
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
    var history = try history(partingAt: fork)
    let stride = History.stride
    let places = [1, stride - 1, stride, stride + 1, 2 * stride - 1, 2 * stride, 2 * stride + 1]
    for branch in [1, 0] {
      history.go(to: branch)
      for place in places + [fork, fork + 1] {
        let time = history.world(at: place).now
        // Find the first step that has this simulated time.
        var first = place
        while first > 0, history.world(at: first - 1).now == time { first -= 1 }
        let condition = Condition.time(time)
        #expect(
          history.latestMoment(becoming: [condition], before: history.end)?.step == first,
          "step \(place) of branch \(branch)")
        #expect(history.latestMoment(becoming: [condition], before: first)?.step == nil)
        #expect(
          history.latestMoment(becoming: [condition], before: first + 1)?.step == first)
      }
    }
  }
}

/// A random sequence of time commands, applied to both a `History` and a `ReferenceHistory`.
struct RandomHistoryWalk {
  let seed: UInt64
  private(set) var history: History
  private(set) var tree: ReferenceHistory
  private var randomSource: RandomSource
  /// The commands performed so far, for failure messages.
  private var said: [String] = []

  init(_ seed: UInt64) {
    self.seed = seed
    randomSource = RandomSource(seed)
    let interval = randomSource.one(of: [2, 3])
    let configuration = Configuration(
      settings: Settings(
        checkpointInterval: interval, logSize: 2 * interval, assignAhead: interval,
        viewChangeTimeout: .milliseconds(500), clientTimeout: .milliseconds(400)),
      seed: seed, clientCount: 2, scheme: seed % 10 == 0 ? .ed25519 : .ideal)
    history = History(configuration)
    tree = ReferenceHistory(configuration)
  }

  mutating func walk(verbs count: Int) {
    for _ in 0..<count {
      // Move back in time often, because only a command issued in the past creates a branch.
      switch randomSource.below(15) {
      case 0...4: attempt(command)
      case 5: attempt(.step)
      case 6: attempt(.run(.milliseconds(randomSource.one(of: [40, 130, 700]))))
      case 7: attempt(.runUntil(condition, within: .seconds(3)))
      case 8: goAnywhere()
      case 9: attempt(time: .back(1 + randomSource.below(max(1, history.step / 2 + 1))))
      case 10: attempt(time: .backUntil(condition))
      case 11: attempt(time: .backFor(.milliseconds(randomSource.one(of: [30, 200, 900]))))
      case 12:
        attempt(time: randomSource.chance(60) ? .previous(landmark) : .next(landmark))
      case 13 where randomSource.chance(30): forgetOne()
      default: changeBreakpoints()
      }
    }
  }

  // MARK: Random commands

  private var command: Command {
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
          randomSource.one(of: [.oneVote, .committed, .join]), isOn: randomSource.chance(40))
      }
    }
  }

  private var condition: Condition {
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

  private var landmark: NavigationTarget {
    mutating get {
      randomSource.one(of: [.phase, .view, .refusal, .violation, .checkpoint, .fault, .timeout])
    }
  }

  // MARK: Applying a command to both histories

  mutating func attempt(_ command: Command) {
    said.append("\(command)")
    tree.isStopped = false
    let mine = Result { () throws(CommandError) in try history.perform(command) }
    let plain = Result { () throws(CommandError) in
      switch command {
      case .run(let duration): try tree.run(duration)
      case .runUntil(let condition, let limit):
        try tree.run(until: condition, within: limit ?? .seconds(60))
      case .step: try tree.act(.step)
      default: try tree.act(.command(command))
      }
    }
    compare(mine.isSuccess, plain.isSuccess)
    compareStops()
  }

  private mutating func attempt(time command: TimeCommand) {
    said.append("\(command)")
    tree.isStopped = false
    let mine = Result { () throws(CommandError) in try history.perform(command) }
    let plain = Result { () throws(CommandError) in
      switch command {
      case .back(let count):
        guard tree.step > 0, count <= tree.step else { throw CommandError("there is no past") }
        tree.go(to: tree.branch, step: tree.step - count)
      case .backFor(let duration):
        guard tree.step > 0 else { throw CommandError("there is no past") }
        tree.back(duration)
      case .backUntil(let condition): try tree.back(until: condition)
      case .next(let landmark): try tree.next(landmark, farthest: TimeCommand.farthest)
      case .previous(let landmark): try tree.previous(landmark)
      default: Issue.record("\(command) is not among the verbs")
      }
    }
    compare(mine.isSuccess, plain.isSuccess)
    compareStops()
  }

  private mutating func forgetOne() {
    let branch = randomSource.below(history.branches.count)
    said.append("forget \(branch)")
    let name = history.branches[branch].name
    let mine = Result { () throws(CommandError) in try history.perform(.forget(name)) }
    let plain = Result { () throws(CommandError) in try tree.forget(branch) }
    compare(mine.isSuccess, plain.isSuccess)
  }

  private mutating func goAnywhere() {
    let branch = randomSource.below(history.branches.count)
    let step = randomSource.below(history.branches[branch].end + 1)
    said.append("go to \(branch) \(step)")
    history.go(to: branch, step: step)
    tree.go(to: branch, step: step)
    compare(true, true)
  }

  private mutating func changeBreakpoints() {
    let condition = condition
    said.append("breakpoint \(condition)")
    let command: TimeCommand = randomSource.chance(60) ? .breakAt(condition) : .breakOff(nil)
    do { try history.perform(command) } catch { fail("\(error)", seed) }
    tree.breakpoints = history.breakpoints
  }

  // MARK: Comparing

  /// Checks that the history and the reference agree on the command's success, their position and
  /// the simulation state.
  private func compare(_ mine: Bool, _ plain: Bool) {
    let here = (history.branch, history.step, history.end, history.branches.count)
    if mine != plain || here != (tree.branch, tree.step, tree.end, tree.lines.count) {
      let there = (tree.branch, tree.step, tree.end, tree.lines.count)
      fail("\(mine) \(here) and \(plain) \(there) after \(said.suffix(6))", seed)
    }
    if history.world != tree.world {
      fail("another world at step \(history.step) after \(said.suffix(6))", seed)
    }
  }

  /// Checks that the history and the reference agree on whether the run ended at a breakpoint.
  private func compareStops() {
    if (history.stoppedAt != nil) != tree.isStopped {
      fail("\(history.stoppedAt as Any) at step \(history.step) after \(said.suffix(6))", seed)
    }
  }

  /// Checks which branch owns each step, and the last common step of each pair of branches.
  private func checkTree() {
    for branch in tree.lines.indices {
      for (step, node) in tree.lines[branch].enumerated()
      where history.owner(of: Moment(branch: branch, step: step)) != tree.nodes[node].owner {
        fail("another owner of step \(step) of branch \(branch)", seed)
      }
      for other in tree.lines.indices
      where history.lastCommonStep(branch, other) != tree.lastCommonStep(branch, other) {
        fail("branches \(branch) and \(other) part elsewhere", seed)
      }
    }
    if history.stepCount != Set(tree.lines.joined()).count - 1 {
      fail("\(history.stepCount) steps are counted", seed)
    }
  }

  /// Compares the tree structure, and the state and events at sampled steps of every branch, with
  /// the reference.
  mutating func checkEverything() {
    checkTree()
    for branch in tree.lines.indices {
      history.go(to: branch)
      tree.go(to: branch, step: tree.lines[branch].count - 1)
      compare(true, true)
      guard history.end == tree.end else { continue }
      for step in stride(from: 0, through: history.end, by: max(1, history.end / 40)) {
        if history.world(at: step) != tree.world(at: step) {
          fail("another world at step \(step) of branch \(branch)", seed)
        }
        if step > 0, history.traceEvents(of: step) != tree.traceEvents(of: step) {
          fail("another trace at step \(step) of branch \(branch)", seed)
        }
      }
    }
  }
}

extension Result {
  var isSuccess: Bool { if case .success = self { true } else { false } }
}
