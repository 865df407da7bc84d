import Foundation

/// A Markdown page of the manual, with the examples and links in it.
struct ManualPage: CustomStringConvertible, Sendable {
  static let folder = "Sources/pbftscope/Manual.docc"

  /// A row of a table of examples.
  ///
  /// Such a table is recognised by the heading "Example" on its last column.
  struct Row {
    let section: String
    /// The code spans of the first column.
    let syntax: [String]
    /// The code spans of the last column.
    let exampleLines: [String]
    /// The text of the last scenario code block before the table.
    let precedingScenario: String
  }

  let path: String
  let text: String

  init(path: String) throws {
    self.path = path
    text = try RepositoryFiles.text(of: path)
  }

  init(_ name: String) throws { try self.init(path: "\(Self.folder)/\(name).md") }

  /// Returns the README and every page of the manual.
  static func all() throws -> [ManualPage] {
    try RepositoryFiles.manualPaths().map(ManualPage.init(path:))
  }

  var description: String { path }

  /// Returns the contents of the fenced code blocks that are tagged with `language`.
  func codeBlocks(_ language: String) -> [String] {
    text.components(separatedBy: "```\(language)\n").dropFirst().map {
      $0.components(separatedBy: "```")[0]
    }
  }

  var links: [String] { text.matches(of: #/\]\(([^):]+)\)/#).map { String($0.output.1) } }

  /// The link anchors (URL fragments) of the page's section headings.
  var anchors: [String] {
    text.split(separator: "\n").filter { $0.hasPrefix("##") }.map { heading in
      String(heading.drop { $0 != " " }.dropFirst().lowercased().replacing(" ", with: "-"))
        .filter { $0.isLetter || $0.isNumber || $0 == "-" }
    }
  }

  var exampleRows: [Row] {
    let scenarios = codeBlocks("pbft")
    var (rows, section, scenarioCount, isInTable) = ([Row](), "", 0, false)
    for line in text.components(separatedBy: "\n") {
      if line.hasPrefix("## ") { section = String(line.dropFirst(3)) }
      if line == "```pbft" { scenarioCount += 1 }
      if isInTable, line.hasPrefix("| ") {
        let cells = line.dropLast(2).components(separatedBy: " | ")
        rows.append(
          Row(
            section: section, syntax: Self.codeSpans(cells[0]),
            exampleLines: Self.codeSpans(cells[cells.count - 1]),
            precedingScenario: scenarios[scenarioCount - 1]))
      }
      isInTable = line.hasSuffix("| Example |") || (isInTable && line.hasPrefix("|"))
    }
    return rows
  }

  static func codeSpans(_ text: some StringProtocol) -> [String] {
    String(text).matches(of: #/`([^`]+)`/#).map { String($0.output.1).replacing("\\|", with: "|") }
  }
}
