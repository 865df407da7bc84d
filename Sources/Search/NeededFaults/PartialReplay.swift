internal import PBFT
package import Simulation

/// Incrementally replays a recorded run without some of its commands, optionally checking a
/// condition.
struct PartialReplay: Sendable {
  /// The commands performed so far, with one `step` command for each event.
  private(set) var commands: [Command] = []
  /// The indices of the entries whose faults were performed.
  private(set) var usedFaults: [Int] = []
  /// The recorded commands that were skipped because they are invalid in this replay.
  private(set) var inapplicable: [Command] = []
  /// Whether the condition was met; nil until the replay is over.
  private(set) var result: Bool?

  private var world: World
  private let entries: [RecordedRun.Entry]
  private let leftOut: Set<Int>
  private let condition: Condition?
  /// Whether the condition is checked only at the end of the run, because it already holds at the
  /// start.
  private let countsOnlyAtEnd: Bool
  /// How long the replay continues after the last entry, because removing faults changes the
  /// timing.
  private let grace: Duration
  private var index: Int = 0
  private var hasLeftOutFault: Bool = false

  init(
    _ entries: [RecordedRun.Entry], leavingOut leftOut: Set<Int>, from start: World,
    until condition: Condition? = nil, grace: Duration = .seconds(0)
  ) {
    (self.entries, self.leftOut, world) = (entries, leftOut, start)
    (self.condition, countsOnlyAtEnd, self.grace) = (
      condition, condition.map(start.holds) ?? true, grace
    )
  }

  /// Advances the replay by about `steps` simulation steps.
  mutating func proceed(for steps: Int) {
    let last: Int = commands.count + steps
    while result == nil, commands.count < last {
      guard index < entries.count else { return finish(mostEvents: last - commands.count) }
      let entry: RecordedRun.Entry = entries[index]
      let bound: Instant =
        entry.eventsBefore == 0 && entry.time > world.now
        ? entry.time : Instant(microseconds: entry.time.microseconds - 1)
      guard run(to: bound, mostEvents: last - commands.count) == .noEventDue else { return }
      guard run(to: entry.time, mostEvents: entry.eventsBefore) != .reachedGoal else { return }
      wait(until: entry.time)
      if result == nil { perform(entry) }
      index += 1
    }
  }

  private mutating func finish(mostEvents: Int) {
    guard !countsOnlyAtEnd, grace > .seconds(0), let end = entries.last?.time else {
      result = condition.map(world.holds) ?? true
      return
    }
    if run(to: end + grace, mostEvents: mostEvents) == .noEventDue { result = false }
  }

  private mutating func perform(_ entry: RecordedRun.Entry) {
    guard let command = hasLeftOutFault ? entry.described : entry.command else { return }
    guard !leftOut.contains(index) else {
      hasLeftOutFault = true
      return
    }
    guard !hasLeftOutFault || stillApplies(command, of: entry), (try? world.perform(command)) != nil
    else { return inapplicable.append(command) }
    commands.append(command)
    if command.isFault { usedFaults.append(index) }
    checkCondition()
  }

  /// Whether a command still has its original meaning after an earlier command was left out.
  ///
  /// There may be no link to heal, and a message ID may belong to a different message.
  private func stillApplies(_ command: Command, of entry: RecordedRun.Entry) -> Bool {
    if case .heal = command { return !world.networkFaults.isEmpty }
    guard let reference = command.reference, case .number = reference, let meant = entry.copy else {
      return true
    }
    guard let found = try? world.envelope(reference) else { return false }
    return found.link == meant.link && found.message.kind == meant.message.kind
  }

  private mutating func run(to end: Instant, mostEvents: Int) -> World.StopReason {
    let before: Int = world.step
    let reason: World.StopReason = world.processEvents(
      dueBy: end, orUntil: countsOnlyAtEnd ? nil : condition, mostEvents: mostEvents)
    commands += Array(repeating: .step, count: world.step - before)
    if reason == .reachedGoal { result = true }
    return reason
  }

  private mutating func wait(until time: Instant) {
    guard time > world.now else { return }
    commands.append(.run(Duration(microseconds: time.microseconds - world.now.microseconds)))
    world.wait(until: time)
    checkCondition()
  }

  private mutating func checkCondition() {
    if !countsOnlyAtEnd, let condition, world.holds(condition) { result = true }
  }
}

extension Command {
  /// Whether the command injects a fault; requests and commands that end a fault do not.
  package var isFault: Bool {
    switch self {
    case .step, .run, .runUntil, .request, .load, .restart, .heal, .release, .each(.release, _),
      .honest,
      .honestClient, .rule(_, isOn: true):
      false
    case .ifAny(let inner), .among(_, let inner): inner.isFault
    default: true
    }
  }
}
