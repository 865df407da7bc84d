import Cells
import Foundation
import Language
import PBFT
import PromptLanguage
import Scenarios
import Screens
import Simulation
import Testing

@Suite struct `The manual's examples` {
  /// The manual's sample lesson and its sample exercise.
  private static func sample(of topic: CommandGuide.Topic) throws -> String {
    let page = topic == .exerciseLines ? "Exercises-and-grading" : "Scenario-language"
    let keyword = topic == .exerciseLines ? "\ntask " : "\nask "
    return try #require(ManualPage(page).codeBlocks("pbft").first { $0.contains(keyword) })
  }

  /// The first example that `help` gives for a command, after the commands that it needs.
  private static func exampleLines(of guide: CommandGuide) throws -> [String] {
    var history = History(Configuration())
    try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    try history.perform(.step)
    let context = PromptContext(history.world)
    return context.expand(guide.setUpTemplate) + [context.expand(guide.exampleTemplate)[0]]
  }

  private func expectThatScenarioPasses(_ lines: [String]) {
    #expect(throws: Never.self, "\(lines)") {
      var player = ScenarioPlayer(try Scenario(parsing: lines.joined(separator: "\n")))
      try player.play()
      #expect(player.passed && player.skippedCommands.isEmpty, "\(lines)")
    }
  }

  @Test(arguments: try ManualPage.all().flatMap { $0.codeBlocks("pbft") })
  func `every scenario in the manual passes its checks`(scenario: String) throws {
    let scratch = try ScratchDirectory()
    let isSession = scenario.contains("\nsession ")
    let result = try Program.run("\(isSession ? "run" : "check") '\(try scratch.file(scenario))'")
    #expect(result.status == 0 && !result.output.contains("edited"), "\(result.output)")
    #expect(!isSession || result.output.contains(": 2 of 2 expectations held, 9 steps"))
  }

  @Test func `the manual's session is the file that the program writes`() throws {
    let scratch = try ScratchDirectory()
    let commands = [
      "step 12", "goto 5", "crash R2", "name what-if", "step 3", #"note "Three are enough.""#,
      "save session.pbft",
    ]
    _ = try scratch.file(commands.joined(separator: "\n") + "\n", "commands")
    _ = try Program.shell(
      "cd '\(scratch.path)' && '\(Program.path)' --plain --no-journal < commands")
    #expect(try ManualPage("File-formats").codeBlocks("pbft") == [scratch.text(of: "session.pbft")])
  }

  /// Examples that would open the full-screen interface are run with `--plain` instead.
  @Test(arguments: try ManualPage.all().flatMap { $0.codeBlocks("sh") })
  func `every shell example in the manual succeeds`(block: String) throws {
    let scratch = try ScratchDirectory()
    let script = """
      pbftscope() {
        case "$* " in
          *--plain*|run\\ *|shot\\ *|export\\ *|diff\\ *|soak\\ *|search\\ *|demos\\ *|rules\\ *|quiz\\ *|grade\\ *|check\\ *|outline\\ *|notes\\ *)
            '\(Program.path)' "$@" ;;
          *) echo next | '\(Program.path)' "$@" --plain ;;
        esac
      }
      \(block)
      """
    _ = try scratch.file(script, "example.sh")
    let result = try Program.shell("cd '\(scratch.path)' && sh -ex example.sh")
    #expect(result.status == 0, "\(result.output.suffix(600))")
  }

  @Test func `the examples in the manual's tables run without errors`() throws {
    let rows = try ManualPage.all().filter { $0.text.contains("| Default | Example |") }
      .flatMap(\.exampleRows)
    #expect(rows.count > 100)
    for row in rows {
      let firstLine = try #require(row.exampleLines.first, "\(row.syntax) has no example")
      expectThatScenarioPasses(
        firstLine.hasPrefix("world ")
          ? [firstLine, "request alice get x", "run 1s"]
          : [row.precedingScenario] + row.exampleLines)
    }
  }

  @Test(arguments: [CommandGuide.Topic.lessonLines, .display, .exerciseLines])
  func `the help's examples of a lesson's lines fit the manual's samples`(
    topic: CommandGuide.Topic
  ) throws {
    let sample = try Self.sample(of: topic)
    let guides = CommandGuide.ofAllRecords.filter { $0.topic == topic && !$0.isInteractive }
    #expect(guides.count >= 4)
    for guide in guides {
      let lines = try Self.exampleLines(of: guide)
      // Another test runs the samples themselves.
      if !sample.contains("\(lines[0])\n") { expectThatScenarioPasses([sample] + lines) }
    }
  }

  @Test func `the help's examples of interactive commands are accepted at the prompt`() throws {
    var startingModels = [Model(history: History(Configuration()))]
    for topic in [CommandGuide.Topic.lessonLines, .exerciseLines] {
      let scenario = try Scenario(parsing: Self.sample(of: topic))
      var model = Model(history: History(scenario.configuration), lesson: Lesson(scenario))
      model.scenarioLibrary.demos = [
        DemoFile(
          name: "2-primary-crash", path: "lesson", title: "", lessonStopCount: 1, kind: .lesson),
        DemoFile(name: "example", path: "example", title: "", lessonStopCount: 1, kind: .exercise),
      ]
      model.openFilePath = "example"
      _ = model.update(.resize(Size(columns: 80, rows: 24)))
      for _ in 0..<scenario.lessonStopCount {
        _ = model.update(.key(.character(" ")))
        startingModels.append(model)
      }
    }
    /// Whether the prompt accepts all the lines in a new cluster, or at some point in the manual's
    /// sample lesson or exercise.
    func promptEverAccepts(_ lines: [String]) -> Bool {
      startingModels.contains { startingModel in
        var model = startingModel
        return lines.allSatisfy { line in
          for character in ":" + line { _ = model.update(.key(.character(character))) }
          // A command such as `save` asks the caller to perform I/O. Count the command as accepted,
          // and skip the I/O.
          guard model.update(.key(.enter)) == .none else { return true }
          return model.isPromptOpen == false && model.notice?.isError != true
        }
      }
    }
    let examples = try CommandGuide.ofAllRecords.filter(\.isInteractive).map(Self.exampleLines)
    #expect(
      examples.count > 10 && !promptEverAccepts(["crash R9"]) && !promptEverAccepts(["solution"]))
    for lines in examples { #expect(promptEverAccepts(lines), "\(lines)") }
  }

  @Test(arguments: [("README.md", 2), ("\(ManualPage.folder)/Tutorial.md", 7)])
  func `a screenshot is generated from the key presses described before it`(
    path: String, expectedCount: Int
  ) throws {
    let screenshotList = try RepositoryFiles.text(of: "demos/pictures/list")
    var (keys, screenshotCount) = ([String](), 0)
    for line in try ManualPage(path: path).text.split(separator: "\n") {
      if line.hasSuffix("Start over with Ctrl-R.") {
        keys = []
      } else if let presses = line.prefixMatch(of: #/(?:\d\. )?Press ([^.]*)/#)?.output.1 {
        keys += ManualPage.codeSpans(presses).map {
          ["→": "right", "↓": "down", "Enter": "enter", "Space": "space"][$0] ?? $0
        }
      } else if !keys.isEmpty, let name = line.firstMatch(of: #/pictures\/(.+)\.svg/#)?.output.1 {
        screenshotCount += 1
        let arguments = "--size 80x24 --keys \"\(keys.joined(separator: " "))\"\n"
        #expect(screenshotList.contains("\(name) demos/pictures/tutorial.session \(arguments)"))
      }
    }
    #expect(screenshotCount == expectedCount)
  }

  @Test func `the tutorial's saved session produces the same output as a new session`()
    throws
  {
    let newSessionOutput = try Program.run("--plain --no-journal").output
    let tutorialOutput = try Program.run("demos/pictures/tutorial.session --plain --no-journal")
      .output
    #expect(newSessionOutput.contains("alice") && newSessionOutput == tutorialOutput)
  }

  @Test func `the manual's Swift example gives the documented results`() throws {
    var history = History(Configuration(seed: 7))
    try history.perform(.crash(ReplicaID(0)))
    try history.perform(.request(ClientID(0), .put(key: "x", value: "1")))
    try history.perform(.run(.seconds(8)))

    let view = history.world.pbftReplica(ReplicaID(1))?.view  // view 1
    let isSafe = history.world.violations.isEmpty  // true

    history.seek(0)
    let isCrashed = history.world.isCrashed(ReplicaID(0))  // false
    #expect(view == View(1) && isSafe && !isCrashed)

    // Check that the code above is the manual's example.
    let source = try String(contentsOfFile: #filePath, encoding: .utf8)
    let example = try #require(ManualPage("File-formats").codeBlocks("swift").first)
    #expect(source.replacing("\n    ", with: "\n").contains(example))
  }
}
