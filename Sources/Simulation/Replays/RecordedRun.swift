package import PBFT

/// A record of a run's commands, used to repeat the run with some of its faults removed.
///
/// Each command is stored with its simulated time, because removing a fault shifts the step
/// numbers.
package struct RecordedRun: Sendable {
  package private(set) var entries: [Entry] = []
  private var world: World
  /// The actions that remain to be replayed, in reverse order.
  private var remainingActions: [RecordedAction]
  /// The number of replayed history steps that `world.step` does not count.
  ///
  /// In these steps, either time passed without an event, or a saved command was skipped as
  /// invalid.
  private var uncountedStepCount: Int = 0
  /// The number of events at the current simulated time since the last addition to `entries`.
  private var eventCountAtCurrentTime: Int = 0

  /// A command and the time at which it was given.
  ///
  /// An entry without a command records only a time: the end of the run, or the end of a period in
  /// which no event occurred.
  package struct Entry: Sendable {
    let time: Instant
    /// The number of events that occurred at `time`, after the previous entry and before this one.
    let precedingEventCount: Int
    /// The step at which the command was performed on the original branch.
    package let step: Int
    package let command: Command?
    /// The same command, with message IDs replaced by descriptions of the messages.
    ///
    /// The IDs change when the run is repeated without one of its faults.
    let commandWithoutMessageIDs: Command?
    /// The in-flight message that the command referred to, if any.
    let envelope: Envelope?

    /// Returns an entry for the same moment, with a command that refers to no message.
    package func replacingCommand(with other: Command) -> Entry {
      Entry(
        time: time, precedingEventCount: precedingEventCount, step: step, command: other,
        commandWithoutMessageIDs: other, envelope: nil)
    }
  }

  package init(_ remainingActions: [RecordedAction], from initialWorld: World) {
    (self.remainingActions, world) = (remainingActions.reversed(), initialWorld)
  }

  /// Replays and records up to `steps` more steps of the branch; returns true when the recording is
  /// complete.
  package mutating func continueRecording(for steps: Int) -> Bool {
    for _ in 0..<steps {
      switch remainingActions.popLast() {
      case .steps(let count):
        if count > 1 { remainingActions.append(.steps(count - 1)) }
        let previousTime: Instant = world.now
        _ = try? world.perform(.step)
        eventCountAtCurrentTime = world.now == previousTime ? eventCountAtCurrentTime + 1 : 1
      case .wait(let duration):
        world.wait(until: world.now + duration)
        eventCountAtCurrentTime = 0
        record(nil)
      case .command(let command):
        record(command)
        _ = try? world.perform(command)
      case .skipped: uncountedStepCount += 1
      case nil:
        record(nil)
        return true
      }
    }
    return false
  }

  private mutating func record(_ command: Command?) {
    if command == nil { uncountedStepCount += 1 }
    entries.append(
      Entry(
        time: world.now, precedingEventCount: eventCountAtCurrentTime,
        step: world.step + uncountedStepCount + 1,
        command: command,
        commandWithoutMessageIDs: command?.replacingIDsWithDescriptions(in: world),
        envelope: command?.reference.flatMap { try? world.envelope($0) }))
    eventCountAtCurrentTime = 0
  }
}

extension RecordedRun.Entry {
  /// Creates an entry for a command at a time; without a command, it runs all events up to then.
  package init(_ command: Command?, at time: Instant, step: Int) {
    self.init(
      time: time, precedingEventCount: command == nil ? .max : 0, step: step, command: command,
      commandWithoutMessageIDs: command, envelope: nil)
  }
}
