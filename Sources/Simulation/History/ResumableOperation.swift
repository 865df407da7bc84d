public import PBFT

/// A long-running command that is performed in increments.
///
/// Between increments the history is consistent, so it can be displayed, described and saved.
/// Stopping early is the same as having asked for a shorter run. `History.perform` runs the same
/// operation to completion.
public struct ResumableOperation: Sendable {
  /// Progress information for an operation: where a run will end, or how far a search has got.
  public enum Goal: Hashable, Sendable {
    /// The operation runs until this instant, unless it finishes earlier.
    case time(Instant)
    /// The operation advances to this step, unless it finishes earlier.
    case step(Int)
    /// A backward search has reached this step.
    ///
    /// The history's current step does not move during the search. A search for a change in a
    /// watched value does not report its progress, and always gives 0.
    case past(Int)
    /// A search of later steps has reached this step.
    ///
    /// The history's current step does not move during the search.
    case future(Int)
  }

  private enum Stage: Sendable {
    case command(Command), savedCommand(Command), timeCommand(TimeCommand)
    case running(RunOperation)
    case stepping(to: Int, ConditionMonitor)
    /// The operation is searching earlier steps.
    ///
    /// If no step matches, the history moves to step `fallback`. If there is no fallback either,
    /// the operation fails.
    case searchingBackward(fallback: Int?)
    /// The operation is searching later steps.
    ///
    /// If no step matches, the history stays unchanged.
    case searchingForward
    /// Searching for the previous change of a watched value.
    case findingPreviousChange
  }

  private var stage: Stage
  private var backwardSearch = BackwardSearch([], before: 0)
  @CopyOnWrite private var forwardSearch: ForwardSearch?
  /// The past values of a watched expression, collected while searching for its previous change.
  private var watchedValueHistory = WatchHistory()

  /// The breakpoints that do not stop this operation.
  private var ignoredBreakpoints: [Condition] = []
  private var ignoresRecordedCommands = false
  /// Whether a forward search has failed because it found no match.
  package private(set) var hasFoundNothing: Bool = false

  /// Creates an operation that performs a command.
  ///
  /// - Parameters:
  ///   - command: The command to perform.
  ///   - breakpoints: The breakpoints that must not stop the operation.
  ///   - onOwnWay: Running forward after a rewind normally replays the commands recorded at later
  ///     steps. Pass true to ignore those commands.
  public init(
    _ command: Command, ignoring breakpoints: [Condition] = [], onOwnWay: Bool = false
  ) {
    stage = .command(command)
    ignoredBreakpoints = breakpoints
    ignoresRecordedCommands = onOwnWay
  }

  public init(_ command: TimeCommand, ignoring breakpoints: [Condition] = []) {
    stage = .timeCommand(command)
    ignoredBreakpoints = breakpoints
  }

  /// Creates an operation that replays a command from a saved session.
  ///
  /// Unlike an ordinary `run`, a replayed `run` adds a step to the history even if time passes
  /// without any event. That step is needed because a saved branch may start there.
  public init(again command: Command) { stage = .savedCommand(command) }

  /// Creates a forward search for a step at which one of the conditions becomes true.
  ///
  /// If the search finds nothing, the history stays unchanged.
  public init(from history: History, toOneOf conditions: [Condition]) {
    stage = .searchingForward
    forwardSearch = ForwardSearch(for: conditions, from: history)
  }

  /// Creates an operation that advances `count` steps, and stops early if one of the conditions
  /// becomes true.
  public init(from history: History, forward count: Int, untilOneOf conditions: [Condition]) {
    let lastStep = history.step + min(count, .max - history.step)
    stage = .stepping(to: lastStep, ConditionMonitor(conditions, history.world))
  }

  /// The information for a progress display: where a run will end, or which step a search has
  /// reached.
  ///
  /// The value is nil until a run or search has started.
  public var goal: Goal? {
    switch stage {
    case .command, .savedCommand, .timeCommand: nil
    case .running(let run): .time(run.endTime)
    case .stepping(let lastStep, _): .step(lastStep)
    case .searchingBackward: .past(backwardSearch.intervalEnd)
    case .searchingForward: .future(forwardSearch?.history.step ?? 0)
    case .findingPreviousChange: .past(0)
    }
  }

  /// Runs the operation to completion.
  public mutating func finish(
    in history: inout History, _ onEvents: ([TraceEvent]) -> Void = { _ in }
  ) throws(CommandError) {
    var stepBudget = Int.max
    while !(try proceed(in: &history, for: &stepBudget, onEvents)) {}
  }

  /// Performs the next part of the operation.
  ///
  /// - Parameters:
  ///   - history: The history to operate on. No other code may change it between calls.
  ///   - steps: Roughly how many steps this call may take. A run or search subtracts the steps that
  ///     it takes.
  ///   - onEvents: Receives the trace events, except during a search or a jump to another step.
  /// - Returns: Whether the operation has finished.
  /// - Throws: `CommandError`, as `History.perform` does.
  public mutating func proceed(
    in history: inout History, for steps: inout Int, _ onEvents: ([TraceEvent]) -> Void = { _ in }
  ) throws(CommandError) -> Bool {
    switch stage {
    case .command(let command):
      if try begin(command, in: &history, onEvents) { return true }
    case .savedCommand(let command):
      if let end = history.endTimeIfNoEvents(command) {
        history.stoppedAt = nil
        onEvents(try history.performAndRecord(.wait(from: history.world.now, to: end)))
        return true
      }
      if try begin(command, in: &history, onEvents) { return true }
    case .timeCommand(let command):
      if try begin(command, in: &history) { return true }
    default: break
    }
    switch stage {
    case .command, .savedCommand, .timeCommand: return true
    case .running(var run):
      let isDone = try run.proceed(in: &history, for: &steps, onEvents)
      stage = .running(run)
      return isDone
    case .stepping(let lastStep, var monitor):
      let isDone = try history.step(to: lastStep, for: &steps, &monitor, onEvents)
      stage = .stepping(to: lastStep, monitor)
      return isDone
    case .searchingBackward(let fallbackStep):
      guard backwardSearch.continueSearch(in: history, for: &steps) else { return false }
      try history.goBack(to: backwardSearch.match, else: fallbackStep)
      return true
    case .searchingForward:
      guard var search = forwardSearch else { return true }
      // Drop the stored reference, so that mutating `search` does not copy its history.
      forwardSearch = nil
      defer { hasFoundNothing = search.isExhausted }
      guard try search.advance(for: &steps) else {
        forwardSearch = search
        return false
      }
      history = search.history
      return true
    case .findingPreviousChange:
      while watchedValueHistory.lastVisitedStep(in: history) < history.step {
        guard steps > 0 else { return false }
        watchedValueHistory.follow(history, atMost: 1)
        steps -= History.snapshotInterval
      }
      // Drop the initial value, which is not a change.
      let changes = watchedValueHistory.pastValues(of: 0, in: history).dropLast()
      guard let previousChange = changes.first(where: { $0.step < history.step }) else {
        throw CommandError("the watched value did not change before step \(history.step)")
      }
      history.seek(previousChange.step)
      return true
    }
  }

  /// Starts a command, and returns whether it has already finished.
  private mutating func begin(
    _ command: Command, in history: inout History, _ onEvents: ([TraceEvent]) -> Void
  ) throws(CommandError) -> Bool {
    let breakpoints = breakpoints(of: history)
    switch command {
    case .run(let duration):
      stage = .running(
        RunOperation(
          history, until: history.world.now + duration, breakpoints,
          ignoringRecordedCommands: ignoresRecordedCommands))
    case .runUntil(let condition, let limit):
      history.stoppedAt = nil
      try history.world.validate(condition)
      stage = .running(
        RunOperation(
          history, until: condition, within: limit, breakpoints,
          ignoringRecordedCommands: ignoresRecordedCommands))
    default:
      onEvents(try history.perform(command))
      return true
    }
    history.stoppedAt = nil
    return false
  }

  /// Returns the history's breakpoints that this operation does not ignore.
  private func breakpoints(of history: History) -> [Condition] {
    history.breakpoints.filter { !ignoredBreakpoints.contains($0) }
  }

  private mutating func begin(
    _ command: TimeCommand, in history: inout History
  ) throws(CommandError) -> Bool {
    if !history.keepsPast, command.needsPast {
      throw CommandError("earlier steps are not recorded in this run")
    }
    history.stoppedAt = nil
    let step = history.step
    switch command {
    case .forward(let count):
      self = ResumableOperation(from: history, forward: count, untilOneOf: [])
    case .backFor(let duration):
      try history.checkCanGoBack()
      let now = history.world.now.microseconds
      let targetTime = Instant(microseconds: max(0, now - duration.microseconds))
      // Go back at least one step, even if that step spans more than the requested time.
      let earliestStep = min(history.latestStep(notAfter: targetTime), step - 1)
      stage = .searchingBackward(fallback: earliestStep)
      backwardSearch = BackwardSearch(breakpoints(of: history), before: step, from: earliestStep)
    case .backUntil(let condition):
      try history.checkCanGoBack()
      try history.world.validate(condition)
      stage = .searchingBackward(fallback: nil)
      // Stop at the condition or at a breakpoint, whichever is found first, as a forward run does.
      backwardSearch = BackwardSearch(breakpoints(of: history) + [condition], before: step)
    case .previous(.change(let watchExpression)):
      try history.checkCanGoBack()
      try history.validate(.change(watchExpression))
      stage = .findingPreviousChange
      watchedValueHistory = WatchHistory([watchExpression])
    case .next(.change(let watchExpression)):
      try history.validate(.change(watchExpression))
      stage = .searchingForward
      forwardSearch = ForwardSearch(forChangeOf: watchExpression, from: history)
    case .next(.round):
      guard let round = history.round(after: step) else {
        hasFoundNothing = true
        throw CommandError("there is no further round", help: "send a request to continue")
      }
      self = ResumableOperation(from: history, forward: round.lastStep - step, untilOneOf: [])
    case .previous(.round):
      try history.checkCanGoBack()
      history.seek(history.round(before: step)?.lastStep ?? 0)
      return true
    case .next(let target):
      if try history.goToNext(target) { return true }
      stage = .searchingForward
      forwardSearch = ForwardSearch(for: target, from: history)
    default:
      try history.performQuickCommand(command)
      return true
    }
    return false
  }
}

/// Helpers that `ResumableOperation` uses to perform long-running commands in increments.
extension History {
  /// Returns the time at which a `run` command would end, provided that no event is due by then.
  ///
  /// The result is nil if an event is due, if the duration is zero, or if the command is not a
  /// `run`.
  package mutating func endTimeIfNoEvents(_ command: Command) -> Instant? {
    guard case .run(let duration) = command, duration.microseconds > 0 else { return nil }
    let end = world.now + duration
    if let due = world.nextDueTime, due <= end { return nil }
    return end
  }

  fileprivate mutating func step(
    to lastStep: Int, for steps: inout Int, _ monitor: inout ConditionMonitor,
    _ onEvents: ([TraceEvent]) -> Void
  ) throws(CommandError) -> Bool {
    stoppedAt = nil
    while step < lastStep, stoppedAt == nil {
      guard steps > 0 else { return false }
      onEvents(step < end ? replayNextStep() : try performAndRecord(.step))
      steps -= 1
      stoppedAt = monitor.newlyTrueCondition(in: world)
    }
    return true
  }

  fileprivate mutating func goBack(
    to match: (step: Int, condition: Condition)?, else fallbackStep: Int?
  ) throws(CommandError) {
    guard let step = match?.step ?? fallbackStep else {
      throw CommandError("the condition did not become true before step \(step)")
    }
    seek(step)
    stoppedAt = match.flatMap { breakpoints.contains($0.condition) ? $0.condition : nil }
  }

  /// Moves to the next recorded step that matches `target`, and returns whether there was one.
  ///
  /// For the targets `.note` and `.fault`, the method throws instead of returning false.
  fileprivate mutating func goToNext(_ target: NavigationTarget) throws(CommandError) -> Bool {
    try validate(target)
    if let matchingStep = findStep(matching: target, in: (step + 1)..<(end + 1), isLast: false) {
      seek(matchingStep)
      return true
    }
    // Only the user creates notes and faults, so simulating further cannot find one.
    if target == .note || target == .fault {
      throw CommandError(
        "there is no \(target.noun) between here and step \(end)",
        help: target == .note
          ? "add a note with `note \"here\"`" : "inject a fault with a command such as `crash R2`")
    }
    return false
  }
}
