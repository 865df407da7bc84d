internal import PBFT
internal import Simulation

/// The commands of a branch with the simulated times at which they were given.
///
/// Without some faults a run has other events, so times keep the commands in place better than
/// step numbers do. It is built by replaying the branch in increments.
struct RecordedRun: Sendable {
  private(set) var entries: [Entry] = []
  private var world: World
  /// The actions that are still to be replayed, the next one last.
  private var actions: [RecordedAction]
  /// The steps of the branch that were waits or skipped commands, which `world` does not count.
  private var emptySteps: Int = 0
  /// How many events have happened at the present instant since the last entry.
  private var eventsNow: Int = 0

  /// A command, the end of a wait, or the end of the run.
  struct Entry: Sendable {
    let time: Instant
    /// How many events of the same instant came first.
    let eventsBefore: Int
    /// The step of the original branch after the command.
    let step: Int
    let command: Command?
    /// The same command without message numbers, which change when a fault is left out.
    let described: Command?
    /// The copy in flight that the command named.
    let copy: Envelope?
  }

  init(_ actions: [RecordedAction], from start: World) {
    (self.actions, world) = (actions.reversed(), start)
  }

  /// Replays about `steps` steps, and returns whether the whole branch is recorded.
  mutating func proceed(for steps: Int) -> Bool {
    for _ in 0..<steps {
      switch actions.popLast() {
      case .steps(let count):
        if count > 1 { actions.append(.steps(count - 1)) }
        let before: Instant = world.now
        _ = try? world.perform(.step)
        eventsNow = world.now == before ? eventsNow + 1 : 1
      case .wait(let duration):
        world.wait(until: world.now + duration)
        eventsNow = 0
        record(nil)
      case .command(let command):
        record(command)
        _ = try? world.perform(command)
      case .skipped: emptySteps += 1
      case nil:
        record(nil)
        return true
      }
    }
    return false
  }

  private mutating func record(_ command: Command?) {
    if command == nil { emptySteps += 1 }
    entries.append(
      Entry(
        time: world.now, eventsBefore: eventsNow, step: world.step + emptySteps + 1,
        command: command, described: command?.described(in: world),
        copy: command?.reference.flatMap { try? world.envelope($0) }))
    eventsNow = 0
  }
}
