import Cells
import Evidence
import Explanations
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Language
@testable import Scenarios
@testable import Screens

/// Randomly generated input must either work or be rejected with a readable error message.
///
/// It must never crash the program, which would abort the test run.
@Suite struct `Randomly generated input in every kind of cluster` {
  private static let clusterSetups = [
    "world scheme=ideal", "world protocol=vr scheme=ideal", "world protocol=paxos scheme=ideal",
    "beside pbft vr paxos\nworld scheme=ideal",
    "world spare=2 K=2 L=4 scheme=ideal\nrequest admin members 0: +R4 -R0",
    "world n=16 scheme=ideal",
  ]
  private let size = Size(columns: 80, rows: 24)

  /// Returns scenario text that leaves the history with two branches.
  ///
  /// The scenario executes a request from Alice, and ends 120 ms after Bob sends his request.
  private func twoBranchScenario(_ cluster: String) -> String {
    "\(cluster)\nrequest alice append x a\nrun 500ms\ncrash R1\nback 1\nrequest bob append x b\nrun 120ms\n"
  }

  private func makeModelAndGenerator(_ cluster: String) throws -> (Model, SyntaxGenerator) {
    let scenario = try Scenario(parsing: twoBranchScenario(cluster))
    var model = Model(history: History(scenario.configuration), lesson: Lesson(scenario))
    _ = model.handleLine("next") { _ in }
    try #require(model.history.branches.count == 2)
    var generator = SyntaxGenerator(seed: Seeds.fromEnvironment ?? 1)
    generator.replicaCount = model.world.machines.count
    return (model, generator)
  }

  private func expectReadableMessage(_ text: String, _ input: String) {
    #expect(text.split(separator: " ").count >= 3, "\(input): \(text)")
  }

  @Test(arguments: zip(clusterSetups, clusterSetups.indices))
  func generatedCommandsGiveReadableOutput(cluster: String, offset: Int) throws {
    var (initialModel, generator) = try makeModelAndGenerator(cluster)
    var lines =
      ["in vr,paxos crash R0", "why", "why bob"]
      + TabQuery.all.flatMap { $0.usagePattern == $0.name ? [$0.name] : [$0.name, "\($0.name) 1"] }
    lines += Milestone.allCases.map { "why R1 \($0.name) 2" }
    for _ in 0..<4 {
      lines += (0..<SyntaxGenerator.commandFormCount).map { generator.command(form: $0).text }
      lines += (0..<SyntaxGenerator.historyCommandVariantCount).map {
        generator.historyCommand(form: $0).text
      }
    }
    #expect(
      Set(Command.table.keywords + TimeCommand.table.keywords).subtracting(
        lines.map { String($0.prefix { $0 != " " }) }) == []
    )
    _ = initialModel.update(.resize(size))
    for line in Sweep.sample(lines, offset: offset) {
      var (model, output) = (initialModel, "")
      _ = model.handleLine(line) { output += $0 + " " }
      // Every command must print something, except `note` and `run`. A `run` prints nothing if no
      // event occurs.
      let maySucceedSilently = line.hasPrefix("note") || line.hasPrefix("run ")
      if !output.isEmpty || !maySucceedSilently { expectReadableMessage(output, line) }
      model.cursor.tab = generator.pick(Tab.allCases)
      _ = model.update(.key(.right))
      _ = draw(model, size)
    }
  }

  @Test(arguments: clusterSetups)
  func `random commands and conditions either succeed or fail with a readable error`(
    cluster: String
  ) throws {
    let (initialModel, initialGenerator) = try makeModelAndGenerator(cluster)
    var (generator, performedCount) = (initialGenerator, 0)
    for _ in 0..<12 {
      var world = initialModel.world
      for form in (0..<SyntaxGenerator.commandFormCount).shuffled(using: &generator.random) {
        let (command, condition) = (generator.command(form: form), generator.condition(depth: 1))
        do throws(CommandError) {
          _ = try world.perform(command)
          performedCount += 1
        } catch { expectReadableMessage(error.description, command.text) }
        do throws(CommandError) {
          try world.validate(condition)
          #expect(world.holds(.not(condition)) != world.holds(condition))
          _ = world.formatter.whyNoLongerPossible(condition, in: world)
          if form % 8 == 0 { _ = world.formatter.whyNot(condition, in: world) }
        } catch { expectReadableMessage(error.description, condition.text) }
      }
    }
    #expect(performedCount > 100)
  }

  @Test(arguments: Sweep.sample(clusterSetups))
  func `a lesson script containing a random statement either runs or gives a readable error`(
    cluster: String
  ) throws {
    var (generator, playedKeywords) = (try makeModelAndGenerator(cluster).1, Set<String>())
    // Generate every kind of statement, with extra `show` (0), `point` (3) and `answer` (7)
    // statements because they have many variants.
    let statementKinds = (0..<5).flatMap { _ in
      Array(0..<SyntaxGenerator.lessonStatementKindCount) + [0, 0, 3, 3, 3, 7, 7, 7, 7, 7, 7]
    }
    for (form, line) in statementKinds.map({ ($0, generator.lessonLine(form: $0).text) }) + [
      (0, "show quorums 0"), (0, "screen quorums R1 seq=99 row=999 zoom"),
      (15, "goal 1 executed 2"), (15, "keep 1 not violated"),
      (22, "overlap \"a\" R0 R1 | \"b\" R1 R2 byzantine R1"),
    ] {
      do throws(LanguageError) {
        let scenario = try Scenario(
          parsing: twoBranchScenario(cluster) + addingRequiredLines(line, form: form))
        var model = Model(history: History(scenario.configuration), lesson: Lesson(scenario))
        for _ in 0..<2 {
          _ = model.update(.key(.pageDown))
          while model.isWorking {
            _ = model.continueWork(until: .milliseconds(1)) { .milliseconds(0) }
          }
          _ = draw(model, size)
        }
        var player = ScenarioPlayer(scenario)
        try player.play()
        for failure in player.outcomes.compactMap(\.failure) {
          expectReadableMessage(failure, line)
        }
        playedKeywords.insert(String(line.prefix { $0 != " " }))
      } catch { expectReadableMessage("\(error)", line) }
    }
    if Seeds.fromEnvironment == nil {
      let lessonLines = Scenario.Statement.table.guides.filter { $0.topic != .questions }
      #expect(
        Set(lessonLines.map(\.name)).subtracting(playedKeywords).subtracting(["say", "stop"]) == [])
    }
  }

  /// Returns a lesson line together with the other lines that it requires, such as an `ask` before
  /// an `answer`.
  private func addingRequiredLines(_ line: String, form: Int) -> String {
    let lines: [String] =
      switch form {
      case 5: [line, "answer 1", "reveal"]
      case 6: [#"ask "q""#, line, #"choice "other" right"#, "reveal"]
      case 7: [#"ask "q""#, line, "reveal"]
      case 8, 9: [#"ask "q""#, "answer 1", line, "reveal"]
      case 10: [#"ask "q""#, "answer 1", line]
      case 12: [line, "goal idle", "solution run 1s"]
      case 13, 14: [#"free "f""#, line]
      case 15...: [#"task "t""#, "goal idle", line, "solution run 1s"]
      default: [line, #"stop "s""#]
      }
    return lines.joined(separator: "\n") + "\n"
  }

  @Test(arguments: clusterSetups.prefix(Sweep.count(clusterSetups.count, atLeast: 2)))
  func `on every tab, each keyboard shortcut except Escape has an effect or shows a message`(
    cluster: String
  )
    throws
  {
    var initialModel = try makeModelAndGenerator(cluster).0
    _ = initialModel.update(.resize(size))
    let keys = KeyTable.table.flatMap(\.keys).uniqued().filter { $0 != .escape }
    for (tabIndex, tab) in Tab.allCases.enumerated() {
      var modelAfterTabSwitch = initialModel
      if modelAfterTabSwitch.tab != tab {
        _ = modelAfterTabSwitch.update(.key(.character(tab.shortcutKey)))
      }
      #expect(modelAfterTabSwitch.tab == tab || modelAfterTabSwitch.notice?.isError == true)
      let screenBefore = draw(modelAfterTabSwitch, size)
      for key in Sweep.sample(keys, offset: tabIndex) {
        var model = modelAfterTabSwitch
        let response = model.update(.key(key))
        let hasChanged = draw(model, size) != screenBefore
        #expect(hasChanged || response != .none || model.notice != nil, "\(key) on \(tab)")
        if let notice = model.notice, notice.isError {
          expectReadableMessage(notice.text, "\(key)")
        }
        guard !model.tabTakesKeys else { continue }
        for key in [Key.down, .enter] { _ = model.update(.key(key)) }
        _ = draw(model, size)
      }
    }
  }
}
