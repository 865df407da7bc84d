import Foundation
import GoldenSupport
import Screens
import Testing

@Suite struct `The manual's description of the settings file` {
  static let path = "Sources/Manual/Command-line.md"

  @Test func `the manual's example settings file parses without errors`() throws {
    let examples = try ManualPage(path: Self.path).codeBlocks("text")
    let preferences = DisplayPreferences(parsing: try #require(examples.first))
    #expect(preferences.parseErrors == [])
    #expect(preferences.theme == Themes.light && preferences.playbackSpeed == .slow)
  }

  @Test func `the manual lists every action whose key can be changed in the settings file`() throws
  {
    var page = try RepositoryFiles.text(of: Self.path)
    let start = try #require(page.range(of: "\n**")).lowerBound
    let end = try #require(page.range(of: "\n## Limits")).lowerBound
    page.replaceSubrange(start..<end, with: Self.actionList)
    try expectGolden(page, at: Self.path)
  }

  /// A Markdown list of the actions that the user can rebind, with their keys.
  private static var actionList: String {
    KeyBinding.Group.allCases.compactMap { group in
      let actions = KeyTable.table.filter { $0.group == group }.compactMap { entry in
        entry.name.map { "`\($0)` (\(keysAsMarkdown(entry)))" }
      }
      return actions.isEmpty ? nil : "\n**\(group.title):** \(actions.joined(separator: ", "))\n"
    }
    .joined()
  }

  private static func keysAsMarkdown(_ entry: KeyBinding) -> String {
    entry.label.split(separator: " ").map { "`\($0)`" }.joined(separator: " ")
  }
}
