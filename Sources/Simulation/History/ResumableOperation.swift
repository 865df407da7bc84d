public import PBFT

/// A command that may take long and is therefore performed in increments.
///
/// `History.perform` runs the same operation to completion. Between increments the history is
/// consistent: it can be displayed, described and saved, and stopping there is the same as having
/// asked for a shorter run.
public struct ResumableOperation: Sendable {
  /// How far it goes.
  public enum Goal: Hashable, Sendable {
    /// On to this instant, unless it is over before.
    case time(Instant)
    /// On to this step, unless it is over before.
    case step(Int)
    /// Back through the line, which has been looked through down to this step, or up to it from the beginning; the
    /// present moment stays meanwhile.
    case past(Int)
    /// On through what would follow, which has been looked through up to this step; the present moment stays meanwhile.
    case future(Int)
  }

  private enum Stage: Sendable {
    case command(Command), again(Command), time(TimeCommand)
    case running(RunOperation)
    case stepping(to: Int, ConditionMonitor)
    /// From the present moment to where the search has led, or else to a step; without one there is no way back.
    case lookingBack(else: Int?)
    /// On to where the search leads; without a moment there nothing has happened.
    case lookingAhead
    /// Back to where a value changed last.
    case tracing
  }

  private var stage: Stage
  /// The search of `lookingBack`.
  private var hindsight = BackwardSearch([], before: 0)
  /// The search of `lookingAhead`.
  private var outlook: ForwardSearch?
  /// What is known of the value of `tracing`.
  private var course = WatchHistory()

  /// Breakpoints that do not stop it.
  private var ignored: [Condition] = []
  private var isOnOwnWay = false

  /// A command; a run may go its own way, past what somebody has done here by hand.
  public init(
    _ command: Command, ignoring breakpoints: [Condition] = [], onOwnWay: Bool = false
  ) {
    stage = .command(command)
    ignored = breakpoints
    isOnOwnWay = onOwnWay
  }

  public init(_ command: TimeCommand, ignoring breakpoints: [Condition] = []) {
    stage = .time(command)
    ignored = breakpoints
  }

  /// What a session tells of.
  ///
  /// A run in which nothing happens is one wait. Else it would not part from a line that goes on with the next event;
  /// here it did, or it would not be told.
  public init(again command: Command) { stage = .again(command) }

  /// On to where one of these becomes true, as far as known and then on; where none does, nothing has happened.
  public init(from history: History, toOneOf conditions: [Condition]) {
    stage = .lookingAhead
    outlook = ForwardSearch(for: conditions, from: history)
  }

  /// So many events forward from the present moment, as far as known and then on, until one of these becomes true.
  public init(from history: History, forward count: Int, untilOneOf conditions: [Condition]) {
    let last = history.step + min(count, .max - history.step)
    stage = .stepping(to: last, ConditionMonitor(conditions, history.world))
  }

  /// How far it goes; nil before it has begun.
  public var goal: Goal? {
    switch stage {
    case .command, .again, .time: nil
    case .running(let run): .time(run.end)
    case .stepping(let last, _): .step(last)
    case .lookingBack: .past(hindsight.last)
    case .lookingAhead: .future(outlook?.history.step ?? 0)
    case .tracing: .past(0)
    }
  }

  /// Does it to its end.
  public mutating func finish(
    in history: inout History, _ tell: ([TraceEvent]) -> Void = { _ in }
  ) throws(CommandError) {
    var steps = Int.max
    while !(try proceed(in: &history, for: &steps, tell)) {}
  }

  /// Goes on by at most `steps` steps, subtracts them, and reports what happens.
  ///
  /// Returns whether it is done. Nothing but this may happen to the history meanwhile.
  /// - Throws: `CommandError`, as `History.perform` does.
  public mutating func proceed(
    in history: inout History, for steps: inout Int, _ tell: ([TraceEvent]) -> Void = { _ in }
  ) throws(CommandError) -> Bool {
    switch stage {
    case .command(let command):
      if try begin(command, in: &history, tell) { return true }
    case .again(let command):
      if let end = history.endOfWait(command) {
        history.stoppedAt = nil
        tell(try history.performAndRecord(.wait(from: history.world.now, to: end)))
        return true
      }
      if try begin(command, in: &history, tell) { return true }
    case .time(let command):
      if try begin(command, in: &history) { return true }
    default: break
    }
    switch stage {
    case .command, .again, .time: return true
    case .running(var run):
      let isDone = try run.proceed(in: &history, for: &steps, tell)
      stage = .running(run)
      return isDone
    case .stepping(let last, var watch):
      let isDone = try history.step(to: last, for: &steps, &watch, tell)
      stage = .stepping(to: last, watch)
      return isDone
    case .lookingBack(let target):
      guard hindsight.proceed(in: history, for: &steps) else { return false }
      try history.goBack(to: hindsight.found, else: target)
      return true
    case .lookingAhead:
      guard var search = outlook else { return true }
      // Nothing else holds what it has found out, so that nothing is copied.
      outlook = nil
      guard try search.proceed(for: &steps) else {
        outlook = search
        return false
      }
      history = search.history
      return true
    case .tracing:
      while course.known(of: history) < history.step {
        guard steps > 0 else { return false }
        course.follow(history, atMost: 1)
        steps -= History.stride
      }
      // What it showed at the beginning has not changed there.
      let changes = course.past(of: 0, in: history).dropLast()
      guard let last = changes.first(where: { $0.step < history.step }) else {
        throw CommandError("the watched value did not change before step \(history.step)")
      }
      history.seek(last.step)
      return true
    }
  }

  /// Begins, and returns whether that was all.
  private mutating func begin(
    _ command: Command, in history: inout History, _ tell: ([TraceEvent]) -> Void
  ) throws(CommandError) -> Bool {
    let breakpoints = breakpoints(of: history)
    switch command {
    case .run(let duration):
      stage = .running(
        RunOperation(
          history, until: history.world.now + duration, breakpoints, onOwnWay: isOnOwnWay))
    case .runUntil(let condition, let limit):
      history.stoppedAt = nil
      try history.world.resolve(condition)
      stage = .running(
        RunOperation(history, until: condition, within: limit, breakpoints, onOwnWay: isOnOwnWay))
    default:
      tell(try history.perform(command))
      return true
    }
    history.stoppedAt = nil
    return false
  }

  /// Those that stop it.
  private func breakpoints(of history: History) -> [Condition] {
    history.breakpoints.filter { !ignored.contains($0) }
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
      try history.checkPast()
      let now = history.world.now.microseconds
      let target = Instant(microseconds: max(0, now - duration.microseconds))
      // Where time passed without an event, one step is more than was asked for; none would be less.
      let earliest = min(history.latestStep(notAfter: target), step - 1)
      stage = .lookingBack(else: earliest)
      hindsight = BackwardSearch(breakpoints(of: history), before: step, from: earliest)
    case .backUntil(let condition):
      try history.checkPast()
      try history.world.resolve(condition)
      stage = .lookingBack(else: nil)
      // A breakpoint on the way is stopped at even if the condition lies nowhere behind it, as on the way on.
      hindsight = BackwardSearch(breakpoints(of: history) + [condition], before: step)
    case .previous(.change(let watchExpression)):
      try history.checkPast()
      try history.check(.change(watchExpression))
      stage = .tracing
      course = WatchHistory([watchExpression])
    case .next(.change(let watchExpression)):
      try history.check(.change(watchExpression))
      stage = .lookingAhead
      outlook = ForwardSearch(forChangeOf: watchExpression, from: history)
    case .next(let landmark):
      if try history.findNext(landmark) { return true }
      stage = .lookingAhead
      outlook = ForwardSearch(for: landmark, from: history)
    default:
      try history.performAtOnce(command)
      return true
    }
    return false
  }
}

/// The verbs that may take long, a piece of each.
extension History {
  /// Until when a run only waits; nil where something happens in it.
  package mutating func endOfWait(_ command: Command) -> Instant? {
    guard case .run(let duration) = command, duration.microseconds > 0 else { return nil }
    let end = world.now + duration
    if let due = world.nextDue, due <= end { return nil }
    return end
  }

  fileprivate mutating func step(
    to last: Int, for steps: inout Int, _ watch: inout ConditionMonitor,
    _ tell: ([TraceEvent]) -> Void
  ) throws(CommandError) -> Bool {
    stoppedAt = nil
    while step < last, stoppedAt == nil {
      guard steps > 0 else { return false }
      tell(step < end ? replayNextStep() : try performAndRecord(.step))
      steps -= 1
      stoppedAt = watch.becomesTrue(in: world)
    }
    return true
  }

  fileprivate mutating func goBack(
    to found: (step: Int, condition: Condition)?, else target: Int?
  ) throws(CommandError) {
    guard let step = found?.step ?? target else {
      throw CommandError("the condition did not become true before step \(step)")
    }
    seek(step)
    stoppedAt = found.flatMap { breakpoints.contains($0.condition) ? $0.condition : nil }
  }

  /// Goes to the next such moment that is known already; returns whether there is one.
  fileprivate mutating func findNext(_ landmark: NavigationTarget) throws(CommandError) -> Bool {
    try check(landmark)
    if let known = find(landmark, in: (step + 1)..<(end + 1), isLast: false) {
      seek(known)
      return true
    }
    // Only a person makes these: whatever happened from here on, none of them would come of it.
    if landmark == .note || landmark == .fault {
      throw CommandError(
        "no matching event occurs between here and step \(end)",
        help: landmark == .note
          ? "add a note with `note \"here\"`" : "inject a fault with a command such as `crash R2`")
    }
    return false
  }
}
