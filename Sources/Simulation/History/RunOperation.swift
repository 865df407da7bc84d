internal import PBFT

/// Advances a history until an instant or until a condition holds, first along recorded steps and
/// then with new ones.
struct RunOperation: Sendable {
  let end: Instant
  /// What is waited for, with the time that it was given.
  private let condition: (Condition, limit: Duration?)?
  private let lastStep: Int
  /// What somebody did here by hand is passed over: it stays on its branch.
  private let isOnOwnWay: Bool
  private var watch: ConditionMonitor
  private var counts = SentMessageCounts()

  /// What `run 500ms` does.
  init(
    _ history: History, until end: Instant, _ breakpoints: [Condition], onOwnWay: Bool = false
  ) {
    isOnOwnWay = onOwnWay
    self.end = end
    condition = nil
    lastStep = .max
    watch = ConditionMonitor(breakpoints, history.world)
  }

  /// What `run until CONDITION` does.
  init(
    _ history: History, until condition: Condition, within limit: Duration?,
    _ breakpoints: [Condition], onOwnWay: Bool = false
  ) {
    isOnOwnWay = onOwnWay
    end = history.world.now + (limit ?? World.patience)
    self.condition = (condition, limit)
    lastStep = limit == nil ? history.step + World.patienceInEvents : .max
    watch = ConditionMonitor(breakpoints, history.world)
  }

  /// Goes on by at most `steps` steps and subtracts them; returns whether it is over.
  mutating func proceed(
    in history: inout History, for steps: inout Int, _ tell: ([TraceEvent]) -> Void
  ) throws(CommandError) -> Bool {
    while condition.map({ !history.world.holds($0.0, &counts) }) ?? true {
      guard steps > 0 else { return false }
      if history.step >= lastStep { throw World.tooManyEvents }
      guard let next = history.next(until: end, onOwnWay: isOnOwnWay) else {
        if let condition {
          throw World.timedOut(history.world.nextDue == nil, condition.limit ?? World.patience)
        }
        try wait(in: &history, tell)
        return true
      }
      tell(try history.performAndRecord(next))
      steps -= 1
      history.stoppedAt = watch.becomesTrue(in: history.world)
      if history.stoppedAt != nil { return true }
    }
    return true
  }

  /// Nothing more happens until the end.
  private mutating func wait(
    in history: inout History, _ tell: ([TraceEvent]) -> Void
  ) throws(CommandError) {
    // In the past what comes next comes later; waiting for less would only part from what is known.
    if history.step < history.end, !isOnOwnWay { return }
    if history.world.now < end {
      tell(try history.performAndRecord(.wait(from: history.world.now, to: end)))
    }
    history.stoppedAt = watch.becomesTrue(in: history.world)
  }
}
