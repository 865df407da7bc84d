import PromptLanguage
import Screens
import Testing

@testable import Language

/// Programs rely on the names that the manual shows, so none may go missing from it.
@Suite struct `The names in the manual` {
  /// The lines of the manual's code spans and code blocks, divided further at each `|`.
  private let codeLines: [Substring]

  init() throws {
    let text = try ManualPage.all().map(\.text).joined().replacing("```", with: "`")
    let pieces = text.split(separator: "`", omittingEmptySubsequences: false)
    codeLines = pieces.indices.filter { !$0.isMultiple(of: 2) }.flatMap {
      pieces[$0].split { $0 == "\n" || $0 == "|" }
    }
  }

  /// Returns the names with which no line of code begins.
  private func missing(_ names: [String]) -> [String] {
    names.filter { name in !codeLines.contains { $0 == name || $0.hasPrefix("\(name) ") } }
  }

  /// Returns the first word of each indented line, which is how both kinds of help list names.
  private func listedNames(in help: String) -> [String] {
    help.split(separator: "\n").compactMap { line in
      line.prefixMatch(of: #/  ([a-z][a-z-]*) /#).map { String($0.output.1) }
    }
  }

  @Test func `a name that the manual lacks is reported`() {
    #expect(missing(["crash", "cras", "explode"]) == ["cras", "explode"])
  }

  @Test func `every command is in the manual`() throws {
    let help = try Program.shell("echo help | '\(Program.path)' --plain --no-journal").output
    let plainModeCommands = listedNames(in: help)
    #expect(plainModeCommands.contains("fault-menu"))
    #expect(missing(plainModeCommands + CommandGuide.ofAllRecords.map(\.name)) == [])
  }

  @Test func `every subcommand is in the manual`() throws {
    let help = try Program.run("--help").output
    let subcommands = listedNames(in: help).filter { $0 != "pbftscope" }
    #expect(subcommands.contains("doctor") && missing(subcommands) == [])
  }

  @Test func `every cluster setting has one row in the manual`() throws {
    let rowNames = try ManualPage.all().flatMap(\.exampleRows).filter {
      $0.exampleLines.first?.hasPrefix("world ") == true
    }.flatMap(\.syntax)
    #expect(rowNames.sorted() == (Setting.allCases.map(\.keyword) + ["compat"]).sorted())
  }

  @Test func `every setting and action of the settings file is in the manual`() {
    #expect(missing(Preference.keywords + KeyTable.table.compactMap(\.name)) == [])
  }
}
