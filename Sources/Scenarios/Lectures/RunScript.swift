internal import Evidence
internal import Explanations
package import Language
internal import PBFT
package import Simulation

/// Writes the steps of the current branch as the lines of a scenario, with a stop for each note.
package struct RunScript {
  private let history: History
  private var world: World
  private(set) var lines: [Scenario.Line] = []
  /// The faults and repairs so far, apart from deliveries by hand, each with the step before it.
  private(set) var faults: [(step: Int, command: Command)] = []
  /// The steps that one key has set up, as the last step by the step before the first.
  private var plannedSteps: [Int: Int] = [:]

  /// Returns the scenario that stops at one note, and ends there.
  package static func scenario(stoppingAt note: ListedNote, in history: History) -> Scenario {
    var script: RunScript = RunScript(history)
    script.addStop(for: note)
    return script.scenario(titled: nil)
  }

  /// Returns the lines from the state at one note to the stop of another, with a stop for a note between them.
  package static func lines(
    from start: World, stoppingAt note: ListedNote, before next: ListedNote?,
    in history: History
  ) -> [Scenario.Line] {
    var script: RunScript = RunScript(history, from: start)
    script.addStop(for: note)
    if let next { script.addSteps(upTo: next.step) }
    return script.lines
  }

  init(_ history: History, from start: World? = nil) {
    self.history = history
    world = start ?? history.world(at: 0)
    world.useSignatureScheme(.ideal)
    for segment in history.path(of: history.branch) {
      for asked in history.branches[segment.branch].questions
      where asked.isTakenBackWhole && asked.end <= segment.lastStep {
        // A follow-up is a longer copy of the same question.
        plannedSteps[asked.start] = plannedSteps[asked.start] ?? asked.end
      }
    }
  }

  /// Without a title, the scenario is named after its faults.
  func scenario(titled title: String?) -> Scenario {
    var scenario = Scenario(configuration: history.world.configuration, lines: lines)
    scenario.title = title ?? scenario.titleFromFaults
    return scenario
  }

  mutating func append(_ statement: Scenario.Statement, note: NoteIdentity? = nil) {
    // The lines `title` and `world` come first.
    lines.append(Scenario.Line(lines.count + 3, statement, note: note))
  }

  /// Adds the steps up to a note, and its stop.
  mutating func addStop(for note: ListedNote) {
    addSteps(upTo: note.step)
    for statement in note.stop(in: world) { append(statement, note: note.identity) }
  }

  mutating func addSteps(upTo last: Int) {
    while world.step < last {
      guard case .command(let command)? = history.recordedAction(after: world.step) else {
        for statement in history.statementsForPassingTime(in: &world, upTo: last) {
          append(statement)
        }
        continue
      }
      if let end = plannedSteps[world.step], end <= last, addPlannedCommand(upTo: end) { continue }
      add(command.replacingIDsWithDescriptions(in: world))
      _ = history.advance(&world)
    }
  }

  private mutating func add(_ command: Command) {
    append(.command(command))
    switch command {
    case .advance, .deliver: break
    default: if command.role != .neither { faults.append((world.step, command)) }
    }
  }

  /// Writes the `advance` or `end-view` that the next steps stand for; returns false if none does.
  private mutating func addPlannedCommand(upTo end: Int) -> Bool {
    let commands: [Command] = history.recordedCommands(after: world.step, upTo: end).map(\.command)
    guard !commands.isEmpty, commands.count == end - world.step else { return false }
    var after: World = world
    for _ in commands { _ = history.advance(&after) }
    let candidates: [Command] = [.endView] + advances(leadingTo: after)
    guard let planned = candidates.first(where: { (try? world.expand($0)) == commands }) else {
      return false
    }
    add(planned)
    world = after
    return true
  }

  /// Returns a command for each phase that a replica has newly reached, the furthest first.
  private func advances(leadingTo after: World) -> [Command] {
    var commands: [Command] = []
    let lowest: Int = world.machines.map { world.lastExecuted(of: $0).number }.min() ?? 0
    for number in stride(
      from: after.lastSequence.number, through: max(lowest - world.settings.logSize, 1), by: -1)
    {
      let n: SequenceNumber = SequenceNumber(number)
      for phase in Milestone.all(in: .pbft).reversed() {
        let moved: [ReplicaID] = world.machines.filter {
          after.hasReached(phase, n, at: $0) && !world.hasReached(phase, n, at: $0)
        }
        if !moved.isEmpty { commands += ([nil] + moved).map { .advance($0, phase, n) } }
      }
    }
    return commands
  }
}

extension Scenario {
  /// The title of recorded work, which tells its faults and repairs in their order.
  var titleFromFaults: String {
    let faults: [Command] = commands.filter { $0.role != .neither }
    guard !faults.isEmpty else { return "A run without faults" }
    var cluster: Configuration = configuration
    cluster.scheme = .ideal
    return World(cluster).shortPhrase(for: faults).shortenedToFitLine.sentenceCased
  }
}
