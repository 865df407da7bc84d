internal import Explanations
package import Language
internal import PBFT
package import Simulation

/// Writes a question of the current branch as a scenario that asks it again in a new cluster.
package struct QuestionScript {
  private let history: History
  private let question: AskedQuestion

  package init(_ question: AskedQuestion, in history: History) {
    self.history = history
    self.question = question
  }

  /// The sentence that the user has typed, or else one such as "What if R3 crashes?".
  package var title: String {
    history.typedWords(of: question)?.shortenedToFitLine ?? "What if \(phrase)?"
  }

  private var phrase: String {
    (history.shortPhrase(for: question) + clusterSuffix).shortenedToFitLine
  }

  /// Returns the scenario, which has the notes as its only narration, if there are any.
  ///
  /// The outcome was asked for at the first of `answerSteps`, and reached at the last.
  package func scenario(answeredIn answerSteps: ClosedRange<Int>, notes: [ListedNote]) -> Scenario {
    let askedStep: Int = askedStep(answeredIn: answerSteps)
    var script: RunScript = RunScript(history)
    if notes.contains(where: replacesOutcome) {
      for note in notes { script.addStop(for: note) }
      return titled(script)
    }
    add(notes, to: &script, from: 0, upTo: nil, askedAt: askedStep)
    guard let last = notes.last else { return narrated(script) }
    addOutcome(after: last, to: &script)
    return titled(script)
  }

  /// Returns whether the part ends at its last note, because a note is on the outcome or beyond it.
  package func replacesOutcome(_ note: ListedNote) -> Bool {
    guard note.step >= question.end else { return false }
    return note.screen?.details[.outcome] != nil
      || (history.stepOfLastCommand(upTo: note.step) ?? 0) > question.end
  }

  /// Returns the lines from the state at one note to the stop of another, or else to the outcome, with a
  /// stop for a note between them.
  package func lines(
    from start: World, stoppingAt note: ListedNote, before next: ListedNote?
  )
    -> [Scenario.Line]
  {
    var script: RunScript = RunScript(history, from: start)
    add([note], to: &script, from: start.step, upTo: next?.step, askedAt: question.end)
    if next == nil { addOutcome(after: note, to: &script) }
    return script.lines
  }

  /// The outcome stays on the tab of the last note.
  private func addOutcome(after note: ListedNote, to script: inout RunScript) {
    if let screen = note.screen, let tab = TabSelection(named: screen.tab), tab != .cluster {
      script.append(.lesson(.show(tab)))
      script.append(.lesson(.focus(screen.replica)))
    }
    script.append(.lesson(.outcome(playsRounds: false)))
  }

  private func askedStep(answeredIn answerSteps: ClosedRange<Int>) -> Int {
    let lastCommand: Int = history.stepOfLastCommand(upTo: answerSteps.upperBound) ?? 0
    return max(answerSteps.lowerBound, lastCommand, min(question.end, answerSteps.upperBound))
  }

  /// Adds steps, the stops of notes and the question's markers, up to `last` or else `askedStep`.
  ///
  /// The markers of a step follow its notes, so those of `last` are left to the lines after it.
  private func add(
    _ notes: [ListedNote], to script: inout RunScript, from first: Int, upTo last: Int?,
    askedAt askedStep: Int
  ) {
    let markers: [Int: [Scenario.Statement]] = markers.filter {
      $0.key >= first && $0.key <= askedStep && $0.key < last ?? .max
    }
    let notesByStep: [Int: [ListedNote]] = Dictionary(grouping: notes, by: \.step)
    for step in Set(markers.keys).union(notesByStep.keys).union([last ?? askedStep]).sorted() {
      script.addSteps(upTo: step)
      for note in notesByStep[step, default: []] { script.addStop(for: note) }
      for marker in markers[step, default: []] { script.append(marker) }
    }
  }

  private func faultsBeforeQuestion(in script: RunScript) -> [Command] {
    script.faults.filter { $0.step < question.start }.map(\.command)
  }

  /// No sentence tells of the faults before the question, so the title must.
  private func titled(_ script: RunScript) -> Scenario {
    let isWholeStory: Bool = !question.parts.isEmpty && faultsBeforeQuestion(in: script).isEmpty
    return script.scenario(titled: isWholeStory || !question.typedSentences.isEmpty ? title : nil)
  }

  /// Ends the script with the answer, whose first stop says what the question has changed.
  private func narrated(_ steps: RunScript) -> Scenario {
    var script: RunScript = steps
    let earlierFaults: [Command] = faultsBeforeQuestion(in: script)
    if !earlierFaults.isEmpty {
      // The lesson or question that gave them may be deleted or moved.
      script.append(.say("First, \(history.phrase(for: earlierFaults).shortenedToFitLine)."))
      script.append(.say("Now \(phrase)."))
    }
    script.append(.lesson(.outcome(playsRounds: true)))
    return script.scenario(titled: title)
  }

  /// Names the cluster that the question takes for granted, which tells it from the same one in another.
  private var clusterSuffix: String {
    guard !question.opensSession else { return "" }
    let cluster: Configuration = history.world.configuration
    let changed: [Setting] = cluster.changedSettings(since: Configuration())
    let name: String = cluster.settings.protocol.name
    guard changed.contains(.replicas) else {
      return changed.contains(.protocol) ? " in \(name)" : ""
    }
    let kind: String = changed.contains(.protocol) ? "\(name) cluster" : "cluster"
    return " in a \(kind) of \(cluster.settings.cluster.replicaCount) replicas"
  }

  /// The lines that delimit the question, by step; empty if `QuestionTracker` finds it without them.
  private var markers: [Int: [Scenario.Statement]] {
    let settings: [Setting] = question.settings.compactMap(Setting.init(rawValue:))
    if question.parts.isEmpty || isEvident(about: settings) { return [:] }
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
}

extension String {
  /// At most as much as a title can hold, with room for a few more words.
  var shortenedToFitLine: String {
    let maxScalars: Int = Scenario.maxTextLength / 4 - 20
    return unicodeScalars.count <= maxScalars
      ? self : String(unicodeScalars.prefix(maxScalars)) + "..."
  }
}
