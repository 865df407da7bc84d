internal import ArgumentParser
internal import Explanations
internal import Language
internal import PBFT
internal import Platform

/// `pbftscope rules [NAME]`: lists the protocol's rules, or explains one.
struct RulesCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "rules",
    abstract: "List the protocol's rules, or explain one.",
    discussion: """
      A rule is a named condition of the protocol, such as a check that a message must pass.

      EXAMPLE:
        pbftscope rules within-watermarks
      """)

  @Argument(help: "A rule, such as within-watermarks.", completion: .rule)
  var name: String?

  func run() throws {
    let lines = try name.map { RuleCatalogue.entry(of: try rule($0)) } ?? RuleCatalogue.overview
    try LineWriter.print(lines, wrapsOnTerminal: true)
  }

  /// Returns the rule with this name, or throws an error that may suggest a similar name.
  private func rule(_ name: String) throws -> Rule {
    do throws(LanguageError) {
      return try Rule(parsing: name)
    } catch {
      throw fail(error.message)
    }
  }
}
