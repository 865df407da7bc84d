internal import PBFT

/// Runs the simulation until a given time, until a condition holds, or until a breakpoint is hit.
///
/// By default, steps that the history has already recorded are replayed before new ones are
/// simulated.
struct RunOperation: Sendable {
  let endTime: Instant
  /// The condition of a `run until`, with its time limit.
  private let condition: (Condition, limit: Duration?)?
  private let maxStep: Int
  /// Whether the run skips the user commands recorded at later steps of the history, instead of
  /// replaying them.
  ///
  /// Skipping a command starts a new branch of the history.
  private let ignoresRecordedCommands: Bool
  private var monitor: ConditionMonitor
  private var sentCounts = SentMessageCounts()

  /// Creates the operation for a timed run, such as `run 500ms`.
  init(
    _ history: History, until endTime: Instant, _ breakpoints: [Condition],
    ignoringRecordedCommands: Bool = false
  ) {
    ignoresRecordedCommands = ignoringRecordedCommands
    self.endTime = endTime
    condition = nil
    maxStep = .max
    monitor = ConditionMonitor(breakpoints, history.world)
  }

  /// Creates the operation for `run until CONDITION`.
  init(
    _ history: History, until condition: Condition, within limit: Duration?,
    _ breakpoints: [Condition], ignoringRecordedCommands: Bool = false
  ) {
    ignoresRecordedCommands = ignoringRecordedCommands
    endTime = history.world.now + (limit ?? World.defaultRunTimeLimit)
    self.condition = (condition, limit)
    maxStep = limit == nil ? history.step + World.defaultRunEventLimit : .max
    monitor = ConditionMonitor(breakpoints, history.world)
  }

  /// Continues the run and returns whether it has finished.
  ///
  /// `steps` is the remaining budget of simulation steps; each step taken reduces it.
  mutating func proceed(
    in history: inout History, for steps: inout Int, _ onEvents: ([TraceEvent]) -> Void
  ) throws(CommandError) -> Bool {
    while condition.map({ !history.world.holds($0.0, &sentCounts) }) ?? true {
      guard steps > 0 else { return false }
      if history.step >= maxStep { throw World.tooManyEventsError }
      guard
        let nextAction = history.nextAction(
          until: endTime, ignoringRecordedCommands: ignoresRecordedCommands)
      else {
        if let condition {
          throw World.timeoutError(
            history.world.nextDueTime == nil, condition.limit ?? World.defaultRunTimeLimit)
        }
        try advanceClockToEnd(in: &history, onEvents)
        return true
      }
      onEvents(try history.performAndRecord(nextAction))
      steps -= 1
      history.stoppedAt = monitor.newlyTrueCondition(in: history.world)
      if history.stoppedAt != nil { return true }
    }
    return true
  }

  /// Advances the clock to the end of the run, unless the run is replaying recorded steps.
  private mutating func advanceClockToEnd(
    in history: inout History, _ onEvents: ([TraceEvent]) -> Void
  ) throws(CommandError) {
    // Advancing the clock is recorded as a step of its own. During a replay, that extra step would
    // needlessly start a new branch of the history.
    if history.step < history.end, !ignoresRecordedCommands { return }
    if history.world.now < endTime {
      onEvents(try history.performAndRecord(.wait(from: history.world.now, to: endTime)))
    }
    history.stoppedAt = monitor.newlyTrueCondition(in: history.world)
  }
}
