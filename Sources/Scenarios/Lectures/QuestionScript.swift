internal import Evidence
internal import Explanations
package import Language
internal import PBFT
package import Simulation

/// Writes a question of the current branch as a scenario that asks it again in a new cluster.
package struct QuestionScript {
  private let history: History
  private let question: AskedQuestion
  private var world: World
  private var statements: [Scenario.Statement] = []
  /// The faults and repairs before the question, apart from deliveries by hand.
  private var earlierFaults: [Command] = []

  /// The steps that one key has set up, as the last step by the step before the first.
  private var plannedSteps: [Int: Int] = [:]

  /// Returns the scenario, with the notes as its narration.
  ///
  /// The outcome was asked for at the first of `answerSteps`, and reached at the last.
  package static func scenario(
    asking question: AskedQuestion, in history: History, answerSteps: ClosedRange<Int>,
    notes: [Note]
  ) -> Scenario {
    var script: QuestionScript = QuestionScript(question, in: history)
    let lastCommand: Int = history.stepOfLastCommand(upTo: answerSteps.upperBound) ?? 0
    let lastStep: Int = max(
      answerSteps.lowerBound, lastCommand, min(question.end, answerSteps.upperBound))
    let answerStart: Int = min(history.firstPause(in: question), lastStep)
    var insertions: [Int: [Scenario.Statement]] = script.markers
    for note in notes where note.step < answerStart {
      insertions[note.step, default: []].insert(.lessonStop(note.text), at: 0)
    }
    for step in insertions.keys.sorted() where step <= lastStep {
      script.addSteps(upTo: step)
      script.statements += insertions[step, default: []]
    }
    script.addSteps(upTo: lastStep)

    let phrase: String = (history.phrase(for: question) + script.clusterSuffix).shortenedToFitLine
    var opening: [String] = [phrase.sentenceCased + "."]
    if !script.earlierFaults.isEmpty {
      // The lesson or question that gave them may be deleted or moved.
      opening = [
        "First, \(history.phrase(for: script.earlierFaults).shortenedToFitLine).",
        "Then \(phrase).",
      ]
    }
    var scenario: Scenario = Scenario(
      title: "What if \(phrase)?", configuration: history.world.configuration,
      statements: script.statements + opening.map { .say($0) } + [
        .lesson(.outcome(playsRounds: true))
      ])
    let stop: Int = scenario.lessonStopCount - 1
    for note in notes where note.step >= answerStart {
      let place: Scenario.NotePlace =
        switch note.step {
        case answerStart: .stop(stop)
        case answerSteps.upperBound...: .afterAnswer(ofStop: stop)
        default: .duringAnswer(ofStop: stop, at: history.world(at: note.step).now)
        }
      scenario.addNote(note.text, at: place)
    }
    return scenario
  }

  private init(_ question: AskedQuestion, in history: History) {
    self.history = history
    self.question = question
    world = history.world(at: 0)
    world.useSignatureScheme(.ideal)
    for segment in history.path(of: history.branch) {
      for asked in history.branches[segment.branch].questions
      where asked.isTakenBackWhole && asked.end <= segment.lastStep {
        // A follow-up is a longer copy of the same question.
        plannedSteps[asked.start] = plannedSteps[asked.start] ?? asked.end
      }
    }
  }

  /// Names the settings that the question takes for granted, which tell it from the same one in another cluster.
  private var clusterSuffix: String {
    let cluster: Configuration = history.world.configuration
    let settings: [Setting] = cluster.changedSettings(since: Configuration()).filter {
      [.protocol, .replicas].contains($0)
    }
    return settings.isEmpty || question.opensSession
      ? "" : " in a cluster with " + cluster.text(of: settings)
  }

  /// The lines that delimit the question, by step; empty if `QuestionTracker` finds it without them.
  private var markers: [Int: [Scenario.Statement]] {
    let settings: [Setting] = question.settings.compactMap(Setting.init(rawValue:))
    if isEvident(about: settings) { return [:] }
    var markers: [Int: [QuestionMarker]] = [:]
    let beginsWithSetUp: Bool = question.setUp.first?.lowerBound == question.start + 1
    if !beginsWithSetUp || !settings.isEmpty { markers[question.start] = [.whatIf(settings)] }
    for steps in question.setUp where steps.upperBound < question.end {
      markers[steps.upperBound] = [.whatIf([])]
    }
    if question.followUpStart > question.start { markers[question.followUpStart] = [.followUp] }
    for steps in question.setUp { markers[steps.lowerBound - 1, default: []].append(.setUp) }
    return markers.mapValues { $0.map { .lesson(.questionMarker($0)) } }
  }

  private func isEvident(about settings: [Setting]) -> Bool {
    guard question.followUpStart == question.start else { return false }
    let commands: [(step: Int, command: Command)] = history.recordedCommands(upTo: question.end)
    guard let first = commands.first(where: { $0.command.role != .neither }) else {
      return question.start == 0 && settings == history.world.configuration.settingsInQuestion
    }
    let setsUpFault: Bool = history.commands(of: question).setUp.contains(where: \.isFault)
    return first.step == question.start + 1 && settings.isEmpty && !setsUpFault
  }

  private mutating func addSteps(upTo last: Int) {
    while world.step < last {
      guard case .command(let command)? = history.recordedAction(after: world.step) else {
        addPassingTime(upTo: last)
        continue
      }
      if let end = plannedSteps[world.step], end <= last, addPlannedCommand(upTo: end) { continue }
      add(command.replacingIDsWithDescriptions(in: world))
      _ = history.advance(&world)
    }
  }

  private mutating func add(_ command: Command) {
    statements.append(.command(command))
    switch command {
    case .advance, .deliver: break
    default:
      if world.step < question.start, command.role != .neither { earlierFaults.append(command) }
    }
  }

  /// Writes the steps before the next command as `run` up to the last wait, and then as `step`.
  private mutating func addPassingTime(upTo last: Int) {
    let start: Instant = world.now
    var endOfLastWait: Instant = start
    var eventCount: Int = 0
    while world.step < last, let action = history.recordedAction(after: world.step),
      !action.isCommand
    {
      _ = history.advance(&world)
      if case .steps = action { eventCount += 1 }
      if case .wait = action {
        endOfLastWait = world.now
        eventCount = 0
      }
    }
    if endOfLastWait > start {
      statements.append(.command(.run(endOfLastWait.duration(since: start))))
    }
    if eventCount > 0 { statements.append(.historyCommand(.forward(eventCount))) }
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

extension History {
  /// Identifies a question by the commands and events that lead to it, whatever was undone before.
  package func key(of question: AskedQuestion) -> StateHash {
    var checksum: TextChecksum = TextChecksum()
    checksum.add(world.configuration.text)
    var eventCount: Int = 0
    for action in recordedActions(upTo: question.end) {
      if case .steps(let count) = action { eventCount += count }
      if case .command(let command) = action { checksum.add("\(eventCount) \(command.text)") }
    }
    return checksum.finishBlock()
  }
}

extension String {
  /// At most as much as a title can hold, with room for a few more words.
  fileprivate var shortenedToFitLine: String {
    let maxScalars: Int = Scenario.maxTextLength / 4 - 20
    return unicodeScalars.count <= maxScalars
      ? self : String(unicodeScalars.prefix(maxScalars)) + "..."
  }
}
