internal import PBFT

/// Advances a history until an instant or until a condition holds, first along recorded steps and
/// then with new ones.
struct RunOperation: Sendable {
  let end: Instant
  /// The condition of a `run until`, with its time limit.
  private let condition: (Condition, limit: Duration?)?
  private let lastStep: Int
  /// Whether the run forks a new branch instead of replaying the commands that are recorded after
  /// the current step.
  private let ignoresRecordedCommands: Bool
  private var monitor: ConditionMonitor
  private var counts = SentMessageCounts()

  /// Creates the operation for a timed run, such as `run 500ms`.
  init(
    _ history: History, until end: Instant, _ breakpoints: [Condition],
    ignoringRecordedCommands: Bool = false
  ) {
    ignoresRecordedCommands = ignoringRecordedCommands
    self.end = end
    condition = nil
    lastStep = .max
    monitor = ConditionMonitor(breakpoints, history.world)
  }

  /// Creates the operation for `run until CONDITION`.
  init(
    _ history: History, until condition: Condition, within limit: Duration?,
    _ breakpoints: [Condition], ignoringRecordedCommands: Bool = false
  ) {
    ignoresRecordedCommands = ignoringRecordedCommands
    end = history.world.now + (limit ?? World.defaultRunTimeLimit)
    self.condition = (condition, limit)
    lastStep = limit == nil ? history.step + World.defaultRunEventLimit : .max
    monitor = ConditionMonitor(breakpoints, history.world)
  }

  /// Advances by at most `steps` steps, deducts them from `steps`, and returns whether the run has
  /// finished.
  mutating func proceed(
    in history: inout History, for steps: inout Int, _ onEvents: ([TraceEvent]) -> Void
  ) throws(CommandError) -> Bool {
    while condition.map({ !history.world.holds($0.0, &counts) }) ?? true {
      guard steps > 0 else { return false }
      if history.step >= lastStep { throw World.tooManyEvents }
      guard
        let next = history.nextAction(until: end, ignoringRecordedCommands: ignoresRecordedCommands)
      else {
        if let condition {
          throw World.timedOut(
            history.world.nextDue == nil, condition.limit ?? World.defaultRunTimeLimit)
        }
        try wait(in: &history, onEvents)
        return true
      }
      onEvents(try history.performAndRecord(next))
      steps -= 1
      history.stoppedAt = monitor.newlyTrueCondition(in: history.world)
      if history.stoppedAt != nil { return true }
    }
    return true
  }

  /// Advances the clock to the end of the run, once no more events are due before then.
  private mutating func wait(
    in history: inout History, _ onEvents: ([TraceEvent]) -> Void
  ) throws(CommandError) {
    // The next recorded step comes after the end of this run, so a wait would only open a needless
    // branch.
    if history.step < history.end, !ignoresRecordedCommands { return }
    if history.world.now < end {
      onEvents(try history.performAndRecord(.wait(from: history.world.now, to: end)))
    }
    history.stoppedAt = monitor.newlyTrueCondition(in: history.world)
  }
}
