internal import PBFT

/// The tree of everything done to a ``World``, with access to every moment in it.
///
/// It stores commands rather than a state for each step: a moment is restored by replaying from the
/// nearest snapshot. Acting in the past opens a branch and keeps the old future. Repeating an
/// action already taken at that moment follows the existing branch.
public struct History: Sendable {
  /// The present moment.
  public internal(set) var world: World
  /// Which branch the present moment is on; 0 is the first.
  public internal(set) var branch = 0
  public internal(set) var branches: [Branch]
  /// The trace events of the latest steps up to now, oldest first; enough for one screen.
  public internal(set) var recent: [[TraceEvent]] = []
  /// Runs stop where one of these becomes true.
  public internal(set) var breakpoints: [Condition] = []
  /// The breakpoint at which the last run stopped, if one did.
  public internal(set) var stoppedAt: Condition?
  /// The watched values.
  public internal(set) var watched: [WatchExpression] = []
  /// How many values can be watched at most.
  public static let mostWatched = 4
  /// How many steps all branches together may have; each branch counts as ``Branch/weight`` more.
  public let limit: Int
  /// How many they have.
  public internal(set) var stepCount = 0

  /// Whether it knows its past, and can go back there.
  public let keepsPast: Bool

  var branchIndex: BranchIndex
  /// How many branches there have ever been.
  var openedBranches = 1
  /// The step of the first of `recent`.
  package var recentStart = 1
  /// Whether the world signs ideally, because it was reached by a replay.
  var isReplayed = false

  /// What was done at one step.
  enum Action: Hashable, Sendable {
    /// The next event happened.
    case step
    /// Time passed from an instant up to another without an event.
    case wait(from: Instant, to: Instant)
    case command(Command)
    /// A saved command no longer applied; the step is empty.
    case skipped(Command)
  }

  /// The number of steps between two snapshots.
  ///
  /// A snapshot takes 200 kB, including the disks and the invariant checker, and replaying a stride
  /// takes 2 ms.
  public static let stride = 1_024
  /// The number of steps before the current one whose trace events are cached.
  static let kept = 256
  /// How many steps are kept unless something else is asked for: about 145 MB of four replicas.
  public static let ordinaryLimit = 1_000_000

  /// The beginning of a history that keeps at most `limit` steps.
  ///
  /// Its replicas follow PBFT, or the protocol that is named.
  public init(
    _ configuration: Configuration, limit: Int = ordinaryLimit,
    playedBy guest: (any Node.Type)? = nil
  ) {
    world = World(configuration, playedBy: guest)
    branches = [Branch(id: 0, name: "main", parent: nil, fork: 0, snapshots: [world.snapshot])]
    branchIndex = BranchIndex(branches)
    self.limit = limit
    keepsPast = true
  }

  /// A history that knows only its present moment: there is no way back, and no limit to how far it goes.
  ///
  /// Its memory is that of the world, with all that is observed there.
  public init(withoutPast configuration: Configuration, observing: World.Records = .everything) {
    world = World(configuration, observing: observing)
    branches = [Branch(id: 0, name: "main", parent: nil, fork: 0, snapshots: [])]
    branchIndex = BranchIndex(branches)
    limit = .max
    keepsPast = false
  }

  /// Counts events.
  ///
  /// Zero is the beginning.
  public var step: Int { world.step }

  /// The first step that is known.
  public var start: Int { keepsPast ? 0 : step }

  /// The last step of this branch.
  public var end: Int { keepsPast ? branches[branch].end : step }

  /// Whether it has reached its limit of steps.
  package var isFull: Bool { stepCount + (branches.count - 1) * Branch.weight >= limit }

  /// Records a command as an empty step, without carrying it out.
  package mutating func skip(_ command: Command) throws(CommandError) {
    _ = try performAndRecord(.skipped(command))
  }

  /// Carries out a command at the present moment and returns what happened.
  ///
  /// In the past it opens a branch, unless it is what was done there before. A run goes along what is known
  /// to the end of it, and stops at a breakpoint.
  /// - Throws: `CommandError` for whatever ``World/perform(_:)`` refuses, and where the history is full. The present moment
  ///   is then as it was, except after a run: one whose condition did not become true, or that filled the history.
  @discardableResult
  public mutating func perform(_ command: Command) throws(CommandError) -> [TraceEvent] {
    var traceEvents: [TraceEvent] = []
    try perform(command) { traceEvents += $0 }
    return traceEvents
  }

  /// The same, but tells what happens step by step: nobody need hold all that happens in a long run.
  ///
  /// - Throws: `CommandError` for the same; what happened before it has been told.
  public mutating func perform(
    _ command: Command, _ tell: ([TraceEvent]) -> Void
  ) throws(CommandError) {
    switch command {
    case .run, .runUntil:
      var resumableOperation = ResumableOperation(command)
      try resumableOperation.finish(in: &self, tell)
    case .step:
      stoppedAt = nil
      tell(try performAndRecord(.step))
    default:
      stoppedAt = nil
      for single in world.singleDeliveries(of: command) ?? [command] {
        tell(try performAndRecord(.command(single)))
      }
    }
  }

  /// What happens next on a run up to an instant, if anything does.
  ///
  /// In the past that is what is known, commands included: a run goes along it, as single steps do, and does
  /// something new only at its end.
  ///
  /// On a way of its own it passes over commands, which then stay on their branch.
  mutating func next(until end: Instant, onOwnWay: Bool) -> Action? {
    if step < self.end, !onOwnWay {
      switch action(after: step) {
      case .command(let command): return .command(command)
      case .skipped(let command): return .skipped(command)
      case .wait(let start, to: let known):
        return known <= end ? .wait(from: start, to: known) : nil
      case .step: break
      }
    }
    guard let due = world.nextDue, due <= end else { return nil }
    return .step
  }

  /// Performs an action and records it, or replays it if a branch already has it at this step.
  mutating func performAndRecord(_ action: Action) throws(CommandError) -> [TraceEvent] {
    guard keepsPast else { return try Self.apply(action, on: &world) }
    if step < end, self.action(after: step) == action { return replayNextStep() }
    if let known = branch(doing: action) {
      branch = known
      return replayNextStep()
    }
    guard !isFull else {
      throw CommandError(
        "the history has reached its limit of \(limit) steps",
        help: "delete a branch with `forget`, or save the session and reopen it with a "
          + "larger --history-limit")
    }
    if isReplayed {
      world.use(world.configuration.scheme)
      isReplayed = false
    }
    // A command that is refused has changed nothing.
    let before = step
    let traceEvents = try Self.apply(action, on: &world)
    // The past is not rewritten: what is done now begins a branch, the old future stays.
    if before < end { openBranch(after: before, with: action) }
    let marks = StepMarks(traceEvents, in: world)
    branches[branch].append(
      action, marks, entering: marks.contains(.view) ? world.latestView : nil)
    let previous: UInt64 = eventHash(at: Moment(branch: branch, step: before))
    branches[branch].eventHashes.append(EventHash.after(previous, traceEvents))
    stepCount += 1
    if world.step % Self.stride == 0, world.step >= branches[branch].firstSnapshot {
      branches[branch].snapshots.append(world.snapshot)
    }
    appendToRecent(traceEvents)
    return traceEvents
  }

  static func apply(
    _ action: Action, on world: inout World
  ) throws(CommandError) -> [TraceEvent] {
    var traceEvents: [TraceEvent] = []
    switch action {
    case .step: try world.performOne(.step, &traceEvents)
    case .wait(_, to: let instant):
      // A moment of its own, which can be gone back to.
      world.step += 1
      world.wait(until: instant)
    case .skipped: world.step += 1
    case .command(let command): try world.performOne(command, &traceEvents)
    }
    return traceEvents
  }

  /// What was done after a step of this branch.
  func action(after step: Int) -> Action {
    let owner = owner(of: step + 1)
    return branches[owner].actions[step - branches[owner].fork]
  }

  /// Appends the trace events of a step to `recent`, and discards the oldest when it is full.
  mutating func appendToRecent(_ traceEvents: [TraceEvent]) {
    recent.append(traceEvents)
    if recent.count > 3 * Self.kept {
      recent.removeFirst(2 * Self.kept)
      recentStart += 2 * Self.kept
    }
  }
}

/// Detects when one of several conditions becomes true.
struct ConditionMonitor: Sendable {
  private let conditions: [Condition]
  private var held: [Bool]
  private var counts = SentMessageCounts()

  init(_ conditions: [Condition], _ world: World) {
    self.conditions = conditions
    held = []
    held = conditions.map { world.holds($0, &counts) }
  }

  /// The first that is true now and was not when this was asked before.
  mutating func becomesTrue(in world: World) -> Condition? {
    guard !conditions.isEmpty else { return nil }
    let before = held
    held = conditions.map { world.holds($0, &counts) }
    return conditions.indices.first { held[$0] && !before[$0] }.map { conditions[$0] }
  }
}
