import Foundation
import GoldenSupport
import Screens
import Testing

@Suite struct `The page about settings` {
  static let name = "Sources/pbftscope/Manual.docc/Settings.md"
  private static let heading = "## Actions\n"

  @Test func `has an example without a mistake`() throws {
    let parts = try RepositoryFiles.text(of: Self.name).components(separatedBy: "```")
    let wishes = DisplayPreferences(parsing: try #require(parts.dropFirst().first))
    #expect(wishes.parseErrors == [])
    #expect(wishes.theme == Themes.light && wishes.pace == .slow)
  }

  @Test func `names everything that a key can do, as the key table has it`() throws {
    let written = try RepositoryFiles.text(of: Self.name)
    let start = try #require(written.range(of: Self.heading))
    let page = String(written[..<start.upperBound]) + Self.deeds
    try expectGolden(page, at: Self.name)
  }

  /// Each name with the keys that it has, and what it does.
  private static var deeds: String {
    KeyBinding.Group.allCases.compactMap { group in
      let lines = KeyTable.table.filter { $0.group == group }.compactMap { entry in
        entry.name.map { "- `\($0)`, \(keys(entry)): \(entry.help).\n" }
      }
      return lines.isEmpty ? nil : "\n### \(group.title)\n\n" + lines.joined()
    }
    .joined()
  }

  private static func keys(_ entry: KeyBinding) -> String {
    entry.label.split(separator: " ").map { "`\($0)`" }.joined(separator: " ")
  }
}
