import Foundation
import GoldenSupport

/// A Markdown page of the manual, with the examples and links in it.
struct ManualPage: CustomStringConvertible, Sendable {
  static let folder = "Sources/Manual"

  /// A row of a table of examples.
  ///
  /// Such a table is recognised by the heading "Example" on its last column.
  struct Row {
    /// The code spans of the first column.
    let syntax: [String]
    /// The code spans of the last column.
    let exampleLines: [String]
    /// The text of the last scenario code block before the table, if there is one.
    let precedingScenario: String
  }

  /// The folder at which `path` starts: the checkout, or an installed copy of the documents.
  let root: String
  let path: String
  let text: String

  init(path: String, root: String = Checkout.root) throws {
    self.root = root
    self.path = path
    text = try String(contentsOfFile: "\(root)/\(path)", encoding: .utf8)
  }

  init(_ name: String) throws { try self.init(path: "\(Self.folder)/\(name).md") }

  /// Returns the README and every page of the manual.
  static func all() throws -> [ManualPage] {
    try RepositoryFiles.manualPaths().map { try ManualPage(path: $0) }
  }

  /// Returns every Markdown file below a folder.
  static func all(below root: String) throws -> [ManualPage] {
    try FileManager.default.subpathsOfDirectory(atPath: root).filter { $0.hasSuffix(".md") }
      .map { try ManualPage(path: $0, root: root) }
  }

  var description: String { path }

  /// Returns the contents of the fenced code blocks that are tagged with `language`.
  func codeBlocks(_ language: String) -> [String] {
    text.components(separatedBy: "```\(language)\n").dropFirst().map {
      $0.components(separatedBy: "```")[0]
    }
  }

  var links: [String] { text.matches(of: #/\]\(([^):]+)\)/#).map { String($0.output.1) } }

  /// The links and pictures whose file or heading does not exist.
  var brokenLinks: [String] { links.filter { !resolves($0) } }

  private func resolves(_ link: String) -> Bool {
    let parts = link.components(separatedBy: "#")
    let folder = path.split(separator: "/").dropLast()
    let target = parts[0].isEmpty ? path : (folder + [parts[0][...]]).joined(separator: "/")
    guard parts.count > 1 else {
      return FileManager.default.fileExists(atPath: "\(root)/\(target)")
    }
    return (try? ManualPage(path: target, root: root))?.anchors.contains(parts[1]) ?? false
  }

  /// The link anchors (URL fragments) of the page's section headings.
  var anchors: [String] {
    text.split(separator: "\n").filter { $0.hasPrefix("##") }.map { heading in
      String(heading.drop { $0 != " " }.dropFirst().lowercased().replacing(" ", with: "-"))
        .filter { $0.isLetter || $0.isNumber || $0 == "-" }
    }
  }

  var exampleRows: [Row] {
    let scenarios = codeBlocks("pbft")
    var (rows, scenarioCount, isInTable) = ([Row](), 0, false)
    for line in text.components(separatedBy: "\n") {
      if line == "```pbft" { scenarioCount += 1 }
      if isInTable, line.hasPrefix("| ") {
        let cells = line.dropLast(2).components(separatedBy: " | ")
        rows.append(
          Row(
            syntax: Self.codeSpans(cells[0]),
            exampleLines: Self.codeSpans(cells[cells.count - 1]),
            precedingScenario: scenarios.prefix(scenarioCount).last ?? ""))
      }
      isInTable = line.hasSuffix("| Example |") || (isInTable && line.hasPrefix("|"))
    }
    return rows
  }

  static func codeSpans(_ text: some StringProtocol) -> [String] {
    String(text).matches(of: #/`([^`]+)`/#).map { String($0.output.1).replacing("\\|", with: "|") }
  }
}
