import GoldenSupport
import Language
import PromptLanguage
import Scenarios
import Simulation
import Testing

/// The tables of the language reference, which `UPDATE_GOLDEN=1` writes from the command records.
@Suite struct `The language reference` {
  private static let generatedHeaders = [
    "| Command | Effect | Example |", "| Command | Effect |", "| Line | Effect |",
    "| Condition | True if | Example |", "| Change | Effect |", "| Event | Happens when |",
  ]

  private let page: ManualPage
  /// The state in which the page says that its examples start.
  private let context: PromptContext

  init() throws {
    page = try ManualPage("Scenario-language")
    var player = ScenarioPlayer(try Scenario(parsing: page.codeBlocks("pbft")[1]))
    try player.play()
    context = PromptContext(player.history.world)
  }

  @Test func `its tables are generated from the records`() throws {
    var (tables, lines, isInTable) = (generatedTables[...], [String](), false)
    for line in page.text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    {
      if Self.generatedHeaders.contains(line) {
        let divider = String(repeating: "|---", count: line.count { $0 == "|" } - 1) + "|"
        lines += [line, divider] + (try #require(tables.first))
        (tables, isInTable) = (tables.dropFirst(), true)
      } else if !isInTable || !line.hasPrefix("|") {
        lines.append(line)
        isInTable = false
      }
    }
    #expect(tables.isEmpty)
    try expectGolden(lines.joined(separator: "\n"), at: page.path)
  }

  @Test func `every command is in one of its tables`() {
    let rows = generatedTables.joined()
    for guide in CommandGuide.ofAllRecords {
      #expect(rows.count { $0.hasPrefix(row(guide)) } == 1, "\(guide.name)")
    }
  }

  /// The rows of each table, in the order of the page.
  private var generatedTables: [[String]] {
    func guides(_ topics: CommandGuide.Topic...) -> [CommandGuide] {
      topics.flatMap { topic in
        CommandGuide.ofAllRecords.filter { $0.topic == topic && !$0.isInteractive }
      }
    }
    func commands(_ topic: CommandGuide.Topic) -> [String] {
      guides(topic).map { rowWithExample($0) }
    }
    func conditions(_ guides: [CommandGuide]) -> [String] {
      guides.map { rowWithExample($0, prefix: "expect ") }
    }
    return [
      commands(.running), commands(.replicas), commands(.messages), commands(.network),
      commands(.byzantine), Alteration.table.guides.map(row), commands(.timeTravel),
      NavigationTarget.table.guides.map(row), commands(.questions),
      conditions(Condition.replicaTable.guides), conditions(Condition.namedReplicaTable.guides),
      conditions(Condition.requestTable.guides), conditions(Condition.clusterTable.guides),
      guides(.lessonLines, .display).map(row), guides(.exerciseLines).map(row),
      CommandGuide.ofAllRecords.filter(\.isInteractive).map(row),
    ]
  }

  private func row(_ guide: CommandGuide) -> String {
    "| \(code(guide.syntax)) | \(effect(guide)) |"
  }

  private func rowWithExample(_ guide: CommandGuide, prefix: String = "") -> String {
    let example = prefix + context.expand(guide.exampleTemplate)[0]
    let lines = code(context.expand(guide.setUpTemplate) + [example], separator: ", then ")
    return "\(row(guide)) \(lines) |"
  }

  private func effect(_ guide: CommandGuide) -> String {
    let summary = guide.summary.prefix(1).uppercased() + guide.summary.dropFirst()
    return guide.remarks.isEmpty
      ? summary : ([summary + "."] + guide.remarks).joined(separator: " ")
  }

  private func code(_ lines: [String], separator: String = ", ") -> String {
    lines.map { "`\($0.replacing("|", with: "\\|"))`" }.joined(separator: separator)
  }
}
