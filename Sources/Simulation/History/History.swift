internal import PBFT

/// A branching record of all actions performed on a simulation.
///
/// The history can return to any recorded step. It stores commands rather than a state for each
/// step, and restores a state by replaying from the nearest snapshot. Acting at an earlier step
/// opens a branch and keeps the steps already recorded. Repeating an action already taken at that
/// step follows the existing branch.
public struct History: Sendable {
  /// The simulation's state at the current step.
  public internal(set) var world: World
  /// The index of the current branch; 0 is the root branch.
  public internal(set) var branch = 0
  public internal(set) var branches: [Branch]
  /// A cache of the trace events of recent steps, for display.
  ///
  /// It holds one array per step, and ends with the current step.
  public internal(set) var recentEvents: [[TraceEvent]] = []
  /// The conditions that stop a run when they become true.
  public internal(set) var breakpoints: [Condition] = []
  /// The breakpoint or other condition that stopped the last run or search, if any.
  public internal(set) var stoppedAt: Condition?
  /// The expressions that the user is watching.
  public internal(set) var watchExpressions: [WatchExpression] = []
  /// The maximum number of watch expressions.
  public static let maxWatchExpressions = 4
  /// The maximum number of steps over all branches.
  ///
  /// Every branch after the first uses up an extra ``Branch/overheadInSteps`` steps of this limit.
  public let limit: Int
  /// The total number of steps recorded on all branches.
  public internal(set) var stepCount = 0

  /// Whether the history records earlier steps and can return to them.
  public let keepsPast: Bool

  var branchLookup: BranchLookup
  /// The number of branches ever created, including deleted ones.
  var createdBranchCount = 1
  /// The step to which the first element of `recentEvents` belongs.
  package var firstCachedStep = 1
  /// Whether `world` was rebuilt by replaying from a snapshot.
  ///
  /// Replay does not compute real signatures, so the configured signature scheme must be restored
  /// before a new step runs.
  var wasRebuiltFromSnapshot = false

  /// The action taken at one step.
  enum Action: Hashable, Sendable {
    /// The next pending event was processed.
    case step
    /// Simulated time advanced without any event.
    case wait(from: Instant, to: Instant)
    case command(Command)
    /// A command from a saved session was no longer valid when replayed, so the step does nothing.
    case skipped(Command)
  }

  /// The number of steps between two snapshots.
  ///
  /// A snapshot takes 200 kB, including the disks and the invariant checker. Replaying one interval
  /// takes 2 ms.
  public static let snapshotInterval = 1_024
  /// The approximate number of steps that remain in `recentEvents` after trimming.
  ///
  /// The cache is trimmed when it grows beyond three times this number.
  static let cachedStepCount = 256
  /// The default step limit.
  ///
  /// With four replicas, a history of this length takes about 145 MB.
  public static let defaultLimit = 1_000_000

  /// Creates a history that records at most `limit` steps.
  ///
  /// The replicas run `nodeType` if it is given, and otherwise the configured protocol.
  public init(
    _ configuration: Configuration, limit: Int = defaultLimit,
    playedBy nodeType: (any Node.Type)? = nil
  ) {
    world = World(configuration, playedBy: nodeType)
    branches = [Branch(id: 0, name: "main", parent: nil, forkStep: 0, snapshots: [world.snapshot])]
    branchLookup = BranchLookup(branches)
    self.limit = limit
    keepsPast = true
  }

  /// Creates a history that keeps only the current state, so it cannot go back and has no step
  /// limit.
  ///
  /// It needs memory only for the simulation itself. `observing` selects what the simulation
  /// records, such as trace events and past messages.
  public init(withoutPast configuration: Configuration, observing: World.Records = .everything) {
    world = World(configuration, observing: observing)
    branches = [Branch(id: 0, name: "main", parent: nil, forkStep: 0, snapshots: [])]
    branchLookup = BranchLookup(branches)
    limit = .max
    keepsPast = false
  }

  /// The number of the current step; 0 is the initial state.
  public var step: Int { world.step }

  /// The earliest step that the history can return to.
  public var start: Int { keepsPast ? 0 : step }

  /// The last step of the current branch.
  public var end: Int { keepsPast ? branches[branch].end : step }

  /// Whether the history has reached its step limit.
  package var isFull: Bool { stepCount + (branches.count - 1) * Branch.overheadInSteps >= limit }

  /// Adds a step that records `command` as skipped, without running it.
  package mutating func skip(_ command: Command) throws(CommandError) {
    _ = try performAndRecord(.skipped(command))
  }

  /// Performs a command at the current step and returns the resulting trace events.
  ///
  /// If the current step is in the past, this opens a new branch, unless the same command is
  /// already recorded there. A `run` command replays any recorded steps before it adds new ones,
  /// and stops at a breakpoint.
  /// - Throws: `CommandError` if ``World/perform(_:)`` rejects the command or the history is full.
  ///   A command that takes several steps, such as `run`, keeps the steps completed before the
  ///   error.
  @discardableResult
  public mutating func perform(_ command: Command) throws(CommandError) -> [TraceEvent] {
    var traceEvents: [TraceEvent] = []
    try perform(command) { traceEvents += $0 }
    return traceEvents
  }

  /// Performs a command, passing each step's trace events to `onEvents` so that a long run need not
  /// store them all.
  ///
  /// - Throws: `CommandError` if the command fails or the history is full. Events before the error
  ///   have already been reported.
  public mutating func perform(
    _ command: Command, _ onEvents: ([TraceEvent]) -> Void
  ) throws(CommandError) {
    switch command {
    case .run, .runUntil:
      var resumableOperation = ResumableOperation(command)
      try resumableOperation.finish(in: &self, onEvents)
    case .step:
      stoppedAt = nil
      onEvents(try performAndRecord(.step))
    default:
      stoppedAt = nil
      for singleCommand in try world.expand(command) {
        onEvents(try performAndRecord(.command(singleCommand)))
      }
    }
  }

  /// Returns the next action to perform when running until the time `end`, or nil if none is due.
  ///
  /// After a rewind, the recorded actions are repeated, unless `ignoringRecordedCommands` is true.
  mutating func nextAction(until end: Instant, ignoringRecordedCommands: Bool) -> Action? {
    if step < self.end, !ignoringRecordedCommands {
      switch action(after: step) {
      case .command(let command): return .command(command)
      case .skipped(let command): return .skipped(command)
      case .wait(let start, to: let waitEnd):
        return waitEnd <= end ? .wait(from: start, to: waitEnd) : nil
      case .step: break
      }
    }
    guard let nextEventTime = world.nextDueTime, nextEventTime <= end else { return nil }
    return .step
  }

  /// Performs an action and, if `keepsPast` is true, records it.
  ///
  /// If the same action is already recorded at this step, that recording is replayed and nothing is
  /// added.
  mutating func performAndRecord(_ action: Action) throws(CommandError) -> [TraceEvent] {
    guard keepsPast else { return try Self.apply(action, on: &world) }
    if step < end, self.action(after: step) == action { return replayNextStep() }
    if let existingBranch = branch(continuingWith: action) {
      branch = existingBranch
      return replayNextStep()
    }
    guard !isFull else {
      throw CommandError(
        "the history has reached its limit of \(limit) steps",
        help: "delete a branch with `forget`, or save the session and reopen it with a "
          + "larger --history-limit")
    }
    if wasRebuiltFromSnapshot {
      world.useSignatureScheme(world.configuration.scheme)
      wasRebuiltFromSnapshot = false
    }
    let previousStep = step
    // A rejected command throws before changing any state, so no rollback is needed.
    let traceEvents = try Self.apply(action, on: &world)
    // Acting at an earlier step opens a new branch, and keeps the recorded steps intact.
    if previousStep < end { createBranch(after: previousStep, with: action) }
    let eventCategories = StepMarks(traceEvents, in: world)
    branches[branch].append(
      action, eventCategories, entering: eventCategories.contains(.view) ? world.latestView : nil)
    let previousHash: UInt64 = eventHash(at: Moment(branch: branch, step: previousStep))
    branches[branch].eventHashes.append(EventHash.extendedHash(previousHash, with: traceEvents))
    stepCount += 1
    if world.step % Self.snapshotInterval == 0, world.step >= branches[branch].firstSnapshotStep {
      branches[branch].snapshots.append(world.snapshot)
    }
    cacheRecentEvents(traceEvents)
    return traceEvents
  }

  static func apply(
    _ action: Action, on world: inout World
  ) throws(CommandError) -> [TraceEvent] {
    var traceEvents: [TraceEvent] = []
    switch action {
    case .step: try world.performSingleStep(.step, &traceEvents)
    case .wait(_, to: let instant):
      // A wait counts as a step, so that the user can return to it.
      world.step += 1
      world.wait(until: instant)
    case .skipped: world.step += 1
    case .command(let command): try world.performSingleStep(command, &traceEvents)
    }
    return traceEvents
  }

  /// Returns the action recorded after a step of the current branch.
  func action(after step: Int) -> Action {
    let owningBranch = indexOfBranch(storing: step + 1)
    return branches[owningBranch].actions[step - branches[owningBranch].forkStep]
  }

  /// Appends the trace events of a step to `recentEvents`, and discards the oldest when that cache
  /// is full.
  mutating func cacheRecentEvents(_ traceEvents: [TraceEvent]) {
    recentEvents.append(traceEvents)
    if recentEvents.count > 3 * Self.cachedStepCount {
      recentEvents.removeFirst(2 * Self.cachedStepCount)
      firstCachedStep += 2 * Self.cachedStepCount
    }
  }
}

/// Detects when one of several conditions becomes true.
///
/// A condition becomes true at a step where it holds and did not hold one step earlier, so
/// breakpoints stop at the same steps in both directions.
struct ConditionMonitor: Sendable {
  private let conditions: [Condition]
  private var truthValues: [Bool]
  private var sentCounts = SentMessageCounts()

  init(_ conditions: [Condition], _ world: World) {
    self.conditions = conditions
    truthValues = []
    truthValues = conditions.map { world.holds($0, &sentCounts) }
  }

  /// Returns the first condition that has become true since the previous check.
  mutating func newlyTrueCondition(in world: World) -> Condition? {
    guard !conditions.isEmpty else { return nil }
    let previousValues = truthValues
    truthValues = conditions.map { world.holds($0, &sentCounts) }
    return conditions.indices.first { truthValues[$0] && !previousValues[$0] }.map {
      conditions[$0]
    }
  }
}
