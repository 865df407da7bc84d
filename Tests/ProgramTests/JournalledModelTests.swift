import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Screens
import SeedSupport
import Simulation
import Testing
import TmuxSupport

/// Tests the autosave journal under random key presses, clicks and commands.
@Suite struct `The autosave journal under random input` {
  @Test(arguments: Seeds.sweep(1...12))
  func `replaying the autosave journal restores the session exactly`(
    seed: UInt64
  ) throws {
    var session = try JournalledModel(seed: seed)
    for round in 1...160 {
      session.performRandomAction()
      // Skip every fifth update, so that one journal write covers two actions, as happens with
      // keyboard auto-repeat.
      if round % 5 != 3 { session.updateJournal() }
      guard round % 40 == 0 else { continue }
      session.updateJournal()
      do {
        try session.checkResumable()
      } catch {
        Issue.record("seed \(seed), round \(round): \(error)\n\(session.journal)")
        return
      }
    }
    #expect(session.maxBranchCount > 1, "seed \(seed)")
  }
}

/// The user interface's model, driven by random input, together with the text of its autosave
/// journal.
private struct JournalledModel {
  private(set) var model: Model
  private(set) var journal: String
  private var randomGenerator: SplitMix64
  private var scenario: Scenario
  private var writer = SessionWriter()
  private var savedSessions: [String] = []
  private let stepLimit: Int
  /// The largest number of branches that the history has had.
  private(set) var maxBranchCount = 1

  init(seed: UInt64) throws {
    randomGenerator = SplitMix64(seed)
    stepLimit = seed % 4 == 0 ? 60 : 5_000
    let demos = ["2-primary-crash.pbft", "5-what-if.pbft", nil]
    if let demo = demos[Int(seed % 3)] {
      scenario = try Scenario(parsing: try text(of: demo))
      scenario.configuration.scheme = .ideal
      model = Model(
        history: History(scenario.configuration, limit: stepLimit), lesson: Lesson(scenario))
    } else {
      scenario = Scenario(configuration: Configuration(clientCount: 3, scheme: .ideal), lines: [])
      model = Model(history: History(scenario.configuration, limit: stepLimit))
    }
    journal = writer.fileHeader(scenario, program: "0.1")
    _ = model.update(.resize(Size(columns: 100, rows: 30)))
    // Fork the history once before the random input starts.
    for line in ["request alice append x 1", "step 12", "back 3", "crash R1"] { enterCommand(line) }
    maxBranchCount = model.history.branches.count
  }

  // MARK: Random input

  private mutating func randomInteger(below bound: Int) -> Int {
    Int.random(in: 0..<bound, using: &randomGenerator)
  }
  private mutating func pick<Value>(_ values: [Value]) -> Value {
    values[randomInteger(below: values.count)]
  }

  mutating func performRandomAction() {
    switch randomInteger(below: 10) {
    case 0...4:
      let keys: [Key] = [
        .right, .right, .right, .left, .home, .end, .up, .down, .tab, .backspace, .pageUp,
        .pageDown, .enter, .escape, .character(" "), .character(" "),
      ]
      let characters = Array("abcdefghijklmnoprstuvwxyzABCDEFGHIJKLMNOPRSTUVWXYZ0123[]{}<>,.;+-")
      press(randomInteger(below: 2) == 0 ? pick(keys) : .character(pick(characters)))
    case 5:
      for _ in 0..<randomInteger(below: 30) { _ = model.update(.tick) }
    case 6:
      let position = Position(x: randomInteger(below: 100), y: randomInteger(below: 30))
      _ = model.update(.mouse(MouseEvent(.left, at: position)))
      _ = model.update(.mouse(MouseEvent(.left, .release, at: position)))
    case 7: enterCommand(randomCommandLine())
    case 8: enterSuggestedCommand()
    default: saveOrLoad()
    }
    maxBranchCount = max(maxBranchCount, model.history.branches.count)
  }

  private mutating func press(_ key: Key) { _ = model.update(.key(key)) }

  private mutating func enterCommand(_ line: String) {
    press(.escape)
    press(.escape)
    press(.character(":"))
    for character in line { press(.character(character)) }
    press(.enter)
    press(.escape)
  }

  /// Enters a command built from the command palette's completions.
  private mutating func enterSuggestedCommand() {
    let commandKeywords = [
      "request", "deliver", "drop", "duplicate", "hold", "release", "alter", "load", "crash",
      "restart", "fire", "delay", "cut", "lose", "heal", "partition", "rule", "silence",
      "equivocate", "misbehave", "honest", "twin", "forge", "run", "step", "back", "next", "goto",
      "break", "forget", "corrupt", "amnesia",
    ]
    press(.escape)
    press(.escape)
    press(.character(":"))
    for character in pick(commandKeywords) + " " { press(.character(character)) }
    for _ in 0..<1 + randomInteger(below: 5) {
      for _ in 0..<randomInteger(below: 6) { press(.down) }
      press(.tab)
    }
    press(.enter)
    press(.escape)
  }

  private mutating func randomCommandLine() -> String {
    let branch = pick(model.history.branches)
    let name = pick(["a", "B", "b", "main", "Main", "crash-R1", "step", "x-1", "aside-1"])
    let note = pick([
      "", "here", #"\"\\ \n\t"#, "é", "e\u{301}", "\u{301}", #"\u{7}\u{0}"#, "# none", "∅ 漢",
      #"\u{2028}\u{feff}"#, "goto 0", "session 1",
    ])
    return pick([
      "name \(name)", "name \(name)", "note \"\(note)\"", "note \"\(note)\"",
      "forget \(branch.name)", "goto \(randomInteger(below: branch.end + 2)) of \(branch.name)",
      "goto \(branch.name)", "goto \(randomInteger(below: model.history.end + 1))",
      "step \(1 + randomInteger(below: 60))",
      "back \(1 + randomInteger(below: 20))", "back 30ms", "run \(1 + randomInteger(below: 400))ms",
      "run 1us", "run 7us",
      "break R1 prepared \(1 + randomInteger(below: 3))", "break not idle", "break violated",
      "break time \(randomInteger(below: 900))ms", "break off", "break off not idle",
      "back until R1 prepared 1",
      "run until executed 2 at any correct within 2s", "request alice append \"x y\" \"\(note)\"",
      "request bob put # \"\(note)\"", "load 150ms", "load off", "next view", "back fault",
    ])
  }

  /// Saves the current session, or replaces it with a session that was saved earlier.
  private mutating func saveOrLoad() {
    guard randomInteger(below: 3) == 0,
      let text = savedSessions.randomElement(using: &randomGenerator),
      let loadedSession = try? SessionReader.read(text, limit: stepLimit)
    else {
      savedSessions.append(
        SessionWriter.fileContents(
          scenario, model.history, reached: reachedLessonStops, program: "0.1"))
      return
    }
    updateJournal()
    open(loadedSession, journal: text)
  }

  private mutating func open(_ loaded: SessionReader.LoadedSession, journal text: String) {
    let lesson =
      loaded.scenario.lines.isEmpty
      ? nil
      : Lesson(loaded.scenario, reachedStops: loaded.reachedLessonStops.map(\.historyPosition))
    model.open(loaded.history, lesson)
    guard let session = loaded.scenario.session else { preconditionFailure("no session was saved") }
    writer = SessionWriter(
      continuing: session, model.history, reached: reachedLessonStops, program: "0.1")
    journal = text
  }

  // MARK: Journalling

  /// The lesson stops (points where the lesson waits for the user) that have been reached so far.
  private var reachedLessonStops: [ReachedLessonStop] {
    (model.lesson?.stopPositionsToSave ?? []).enumerated().map {
      ReachedLessonStop($0.offset + 1, $0.element)
    }
  }

  mutating func updateJournal() {
    journal += writer.lines(model.history, reached: reachedLessonStops).map { $0 + "\n" }.joined()
  }

  mutating func checkResumable() throws {
    let savedFile = SessionWriter.fileContents(
      scenario, model.history, reached: reachedLessonStops, program: "0.1")
    for text in [journal, savedFile] {
      let loadedSession = try SessionReader.read(text, limit: stepLimit)
      let difference = Self.difference(model.history, loadedSession.history)
      if let difference { throw ReplayMismatch(description: difference) }
      if loadedSession.reachedLessonStops != reachedLessonStops {
        throw ReplayMismatch(description: "other stops")
      }
      #expect(
        SessionWriter.fileContents(
          scenario, loadedSession.history, reached: reachedLessonStops, program: "0.1")
          == savedFile)
    }
    if randomInteger(below: 2) == 0 {
      open(try SessionReader.read(journal, limit: stepLimit), journal: journal)
    }
  }

  private struct ReplayMismatch: Error, CustomStringConvertible { let description: String }

  /// Describes the first difference between two histories, or returns nil if they match.
  private static func difference(_ expected: History, _ actual: History) -> String? {
    guard expected.branches.map(\.name) == actual.branches.map(\.name) else {
      return "branches \(actual.branches.map(\.name)), not \(expected.branches.map(\.name))"
    }
    for (index, (branch, actualBranch)) in zip(expected.branches, actual.branches).enumerated() {
      let branchEnd = Moment(branch: index, step: branch.end)
      guard branch.parent == actualBranch.parent, branch.forkStep == actualBranch.forkStep,
        branch.end == actualBranch.end,
        branch.eventFlagsByStep == actualBranch.eventFlagsByStep,
        expected.world(at: branchEnd) == actual.world(at: branchEnd)
      else { return "\(branch.name) is another" }
      let noteLengths = (
        branch.notes.map(\.text.utf8.count), actualBranch.notes.map(\.text.utf8.count)
      )
      if branch.notes != actualBranch.notes || noteLengths.0 != noteLengths.1 {
        return "\(branch.name) has other notes"
      }
    }
    if expected.breakpoints != actual.breakpoints { return "other breakpoints" }
    guard expected.branch == actual.branch, expected.step == actual.step,
      expected.world == actual.world
    else {
      return "another moment"
    }
    return expected.stepCount == actual.stepCount ? nil : "another count of steps"
  }
}

private func text(of demo: String) throws -> String {
  try String(contentsOfFile: repositoryPath("demos/\(demo)"), encoding: .utf8)
}
