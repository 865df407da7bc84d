internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The events and states of a list of commands; a command that is invalid is left out.
struct AttackReplay {
  /// One command, with the events that it produced.
  struct Step {
    let command: Command
    /// The simulation just before the command ran.
    let before: World
    let events: [TraceEvent]
    let endStep: Int
    let endTime: Instant
  }

  let start: World
  let steps: [Step]
  let end: World
  let events: [TraceEvent]

  init(_ commands: [Command], from start: World) {
    var world: World = start
    world.useSignatureScheme(.ideal)
    self.start = world
    steps = commands.compactMap { command in
      let before: World = world
      return (try? world.performCountingWaits(command)).map {
        Step(command: command, before: before, events: $0, endStep: world.step, endTime: world.now)
      }
    }
    (end, events) = (world, steps.flatMap(\.events))
  }

  /// Returns the state just after a step of the simulation.
  func world(after step: Int) -> World {
    guard var world = steps.first(where: { $0.endStep > step })?.before else { return end }
    while world.step < step, world.processOneEvent() {}
    return world
  }

  /// Returns the state just after a step, and the later commands with their times.
  func split(after step: Int) -> (world: World, entries: [RecordedRun.Entry]) {
    let entries: [RecordedRun.Entry] = steps.filter { step == start.step || $0.endStep > step }.map
    {
      switch $0.command {
      case .run, .runUntil: RecordedRun.Entry(nil, at: $0.endTime, step: $0.endStep)
      default: RecordedRun.Entry($0.command, at: $0.before.now, step: $0.endStep)
      }
    }
    return (step == start.step ? start : world(after: step), entries)
  }

  /// Returns the two quorums that decided differently about a sequence number.
  func failedOverlap(at n: SequenceNumber) -> QuorumOverlap? {
    var log: VoteLog = VoteLog(from: start)
    for step in start.step...end.step { log.add(events(at: step), under: start.settings) }
    return log.overlaps(at: n, in: end).first(where: \.isFailure)
  }

  /// Returns the events of one step of the simulation.
  func events(at step: Int) -> [TraceEvent] {
    Array(events[events.partitionPoint { $0.step >= step }...].prefix { $0.step == step })
  }
}
