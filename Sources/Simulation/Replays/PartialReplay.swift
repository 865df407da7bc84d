package import PBFT

/// Incrementally replays a recorded run without some of its commands, optionally checking a
/// condition.
package struct PartialReplay: Sendable {
  /// The commands performed so far, with one `step` command for each event.
  package private(set) var commands: [Command] = []
  /// The indices, in `entries`, of the fault commands that this replay has performed.
  package private(set) var injectedFaultIndices: [Int] = []
  /// The recorded commands that were skipped because they are invalid in this replay.
  package private(set) var skippedCommands: [Command] = []
  /// Whether the condition was met; nil until the replay is over.
  ///
  /// If there is no condition to check, it counts as met when the replay ends.
  package private(set) var wasConditionMet: Bool?

  /// If set, it follows the replay, which must then have no condition.
  package var progress: RunProgress?
  /// If set, the events that `progress` follows are appended to it.
  package var trace: [TraceEvent]?
  package private(set) var world: World
  /// If set, the replay ends just before the time of this entry.
  package var pausesBeforeEntry: Int?
  /// The entry from which the replay draws its random numbers from another seed.
  private var reseeding: (index: Int, seed: UInt64)?
  private var entries: [RecordedRun.Entry]
  private var omittedIndices: Set<Int>
  private let condition: Condition?
  /// Whether to check the condition only when the replay ends, instead of after each step.
  ///
  /// This flag is set if there is no condition, or if the condition already holds at the start, as
  /// "the request is unanswered" does.
  private let checksOnlyAtEnd: Bool
  /// How long to wait for the condition after the last recorded command.
  ///
  /// A replay that omits some faults may meet the condition later than the recorded run did. There
  /// is no wait if `checksOnlyAtEnd` is true.
  private let gracePeriod: Duration
  private var entryIndex: Int = 0
  private var hasDiverged: Bool = false

  package init(
    _ entries: [RecordedRun.Entry], leavingOut omittedIndices: Set<Int>, from initialWorld: World,
    until condition: Condition? = nil, gracePeriod: Duration = .seconds(0)
  ) {
    (self.entries, self.omittedIndices, world) = (entries, omittedIndices, initialWorld)
    (self.condition, checksOnlyAtEnd, self.gracePeriod) = (
      condition, condition.map(initialWorld.holds) ?? true, gracePeriod
    )
  }

  /// Returns a replay that goes on from this finished one, whose entries are the first of `entries`.
  package func continued(
    with entries: [RecordedRun.Entry], leavingOut omittedIndices: Set<Int>, enabling rules: [Rule],
    reseeding: (index: Int, seed: UInt64)?
  ) -> PartialReplay {
    var copy: PartialReplay = self
    (copy.entries, copy.omittedIndices, copy.reseeding) = (entries, omittedIndices, reseeding)
    (copy.commands, copy.wasConditionMet, copy.hasDiverged) = ([], nil, !rules.isEmpty)
    copy.pausesBeforeEntry = nil
    for rule in rules { _ = try? copy.world.perform(.rule(rule, isOn: true)) }
    return copy
  }

  /// Advances the replay by about `steps` simulation steps.
  package mutating func advance(bySteps steps: Int) {
    let commandLimit: Int = commands.count + steps
    while wasConditionMet == nil, commands.count < commandLimit {
      guard entryIndex < entries.count else {
        return finish(maxEvents: commandLimit - commands.count)
      }
      let entry: RecordedRun.Entry = entries[entryIndex]
      let fastForwardTime: Instant =
        entry.precedingEventCount == 0 && entry.time > world.now
        ? entry.time : Instant(microseconds: entry.time.microseconds - 1)
      guard run(to: fastForwardTime, maxEvents: commandLimit - commands.count) == .noEventDue
      else { return }
      if entryIndex == pausesBeforeEntry { return wasConditionMet = true }
      guard run(to: entry.time, maxEvents: entry.precedingEventCount) != .reachedGoal else {
        return
      }
      wait(until: entry.time)
      if let reseeding, reseeding.index == entryIndex {
        world.reseed(reseeding.seed)
        hasDiverged = true
      }
      if wasConditionMet == nil { perform(entry) }
      entryIndex += 1
    }
  }

  private mutating func finish(maxEvents: Int) {
    guard !checksOnlyAtEnd, gracePeriod > .seconds(0), let end = entries.last?.time else {
      wasConditionMet = condition.map(world.holds) ?? true
      return
    }
    if run(to: end + gracePeriod, maxEvents: maxEvents) == .noEventDue { wasConditionMet = false }
  }

  private mutating func perform(_ entry: RecordedRun.Entry) {
    guard let command = hasDiverged ? entry.commandWithoutMessageIDs : entry.command else {
      return
    }
    guard !omittedIndices.contains(entryIndex) else {
      hasDiverged = true
      return
    }
    guard !hasDiverged || stillApplies(command, of: entry), let events = try? world.perform(command)
    else { return skippedCommands.append(command) }
    progress?.add(events, in: world)
    trace? += events
    commands.append(command)
    if command.isFault { injectedFaultIndices.append(entryIndex) }
    checkCondition()
  }

  /// Returns whether a recorded command still makes sense after an earlier command was left out.
  ///
  /// For example, there may be no network fault left to repair, or a message ID may now belong to a
  /// different message.
  private func stillApplies(_ command: Command, of entry: RecordedRun.Entry) -> Bool {
    if case .heal = command { return !world.networkFaults.isEmpty }
    guard let messageReference = command.reference, case .number = messageReference,
      let recordedEnvelope = entry.envelope
    else {
      return true
    }
    guard let envelope = try? world.envelope(messageReference) else { return false }
    return envelope.link == recordedEnvelope.link
      && envelope.message.kind == recordedEnvelope.message.kind
  }

  private mutating func run(to end: Instant, maxEvents: Int) -> World.StopReason {
    let startStep: Int = world.step
    let reason: World.StopReason =
      progress?.follow(
        &world, dueBy: end, maxEvents: maxEvents, stopsAtPossibleEnd: false, trace: &trace)
      ?? world.processEvents(
        dueBy: end, orUntil: checksOnlyAtEnd ? nil : condition, maxEvents: maxEvents)
    commands += Array(repeating: .step, count: world.step - startStep)
    if reason == .reachedGoal { wasConditionMet = true }
    return reason
  }

  private mutating func wait(until time: Instant) {
    guard time > world.now else { return }
    commands.append(.run(Duration(microseconds: time.microseconds - world.now.microseconds)))
    world.wait(until: time)
    checkCondition()
  }

  private mutating func checkCondition() {
    if !checksOnlyAtEnd, let condition, world.holds(condition) { wasConditionMet = true }
  }
}
