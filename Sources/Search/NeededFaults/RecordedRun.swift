internal import PBFT
internal import Simulation

/// The commands of a history branch, with the simulated times at which they were given.
///
/// Times are recorded because step numbers shift when the run is repeated with some faults removed.
/// The record is built by replaying the branch a few steps at a time.
struct RecordedRun: Sendable {
  private(set) var entries: [Entry] = []
  private var world: World
  /// The actions that remain to be replayed, in reverse order.
  private var remainingActions: [RecordedAction]
  /// The number of steps that were only waits or skipped commands.
  ///
  /// `world.step` does not count these steps.
  private var emptyStepCount: Int = 0
  /// The number of events at the current simulated time since the last entry.
  private var eventCountAtCurrentTime: Int = 0

  /// A command, the end of a wait, or the end of the run.
  struct Entry: Sendable {
    let time: Instant
    /// The number of events at the same simulated time that precede this entry.
    let precedingEventCount: Int
    /// The step at which the command was performed on the original branch.
    let step: Int
    let command: Command?
    /// A form of `command` that refers to messages by content instead of ID, because the IDs change
    /// when a fault is left out.
    let commandWithoutMessageIDs: Command?
    /// The in-flight message that the command referred to, if any.
    let envelope: Envelope?
  }

  init(_ remainingActions: [RecordedAction], from initialWorld: World) {
    (self.remainingActions, world) = (remainingActions.reversed(), initialWorld)
  }

  /// Replays about `steps` steps, and returns whether the whole branch is recorded.
  mutating func continueRecording(for steps: Int) -> Bool {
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
      case .skipped: emptyStepCount += 1
      case nil:
        record(nil)
        return true
      }
    }
    return false
  }

  private mutating func record(_ command: Command?) {
    if command == nil { emptyStepCount += 1 }
    entries.append(
      Entry(
        time: world.now, precedingEventCount: eventCountAtCurrentTime,
        step: world.step + emptyStepCount + 1,
        command: command, commandWithoutMessageIDs: command?.withMessageDescriptions(in: world),
        envelope: command?.reference.flatMap { try? world.envelope($0) }))
    eventCountAtCurrentTime = 0
  }
}
