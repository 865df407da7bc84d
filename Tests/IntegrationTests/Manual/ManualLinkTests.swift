import Foundation
import Testing

@Suite struct `The manual's links` {
  /// The README, the manual, the module overviews and the other guides that link to them.
  private static func pages() throws -> [ManualPage] {
    let guides = [
      "README.md", ".github/CONTRIBUTING.md", "demos/README.md", "Tests/Released/README.md",
    ]
    return try guides.map { try ManualPage(path: $0) }
      + ManualPage.all(below: RepositoryFiles.path("Sources"))
  }

  private func expectThatLinksResolve(in pages: [ManualPage]) {
    for page in pages { #expect(page.brokenLinks == [], "\(page)") }
    #expect(pages.flatMap(\.links).count > 150)
  }

  @Test func `every link and picture resolves in the checkout`() throws {
    expectThatLinksResolve(in: try Self.pages())
  }

  @Test func `every link and picture resolves in the installed copy`() throws {
    let scratch = try ScratchDirectory()
    let result = try Program.shell("sh .packaging/manual '\(scratch.path)'")
    #expect(result.status == 0, "\(result.output)")
    #expect(try scratch.text(of: "README.md").contains("](manual/README.md)"))
    expectThatLinksResolve(in: try ManualPage.all(below: scratch.path))
  }

  @Test func `a link to a missing file or heading is found`() throws {
    let scratch = try ScratchDirectory()
    try scratch.createFiles([
      "manual/a.md": "## One\n[](#one) [](#two) [](../b.md#two) [](../b.md#one) ![](c.svg)",
      "b.md": "## Two",
    ])
    let page = try ManualPage(path: "manual/a.md", root: scratch.path)
    #expect(page.brokenLinks == ["#two", "../b.md#one", "c.svg"])
  }

  @Test func `the README links to the manual's contents, which list every page`() throws {
    #expect(try ManualPage(path: "README.md").links.contains("\(ManualPage.folder)/README.md"))
    let listedPages = try ManualPage("README").links
    for name in try RepositoryFiles.entryNames(in: ManualPage.folder) where name != "README.md" {
      #expect(listedPages.contains(name), "\(name)")
    }
  }

  /// A row that is wrapped like prose ends its table on a git host.
  @Test func `every row of a table is on one line`() throws {
    for page in try Self.pages() {
      let rows = page.text.split(separator: "\n").filter { $0.hasPrefix("| ") }
      #expect(rows.filter { !$0.hasSuffix("|") } == [], "\(page)")
    }
  }

  @Test func `every source file that the manual names exists`() throws {
    let files =
      try RepositoryFiles.swiftFiles(in: "Sources") + RepositoryFiles.swiftFiles(in: "Tests")
    var mentionCount = 0
    for page in try Self.pages() {
      // Match file names such as `Slot.swift`, and test names such as `RestartTests`.
      for match in page.text.matches(of: #/`([\w+]+)(\.swift)?`/#)
      where match.output.2 != nil || match.output.1.hasSuffix("Tests") {
        mentionCount += 1
        let pathSuffix = "/\(match.output.1).swift"
        #expect(files.contains { $0.hasSuffix(pathSuffix) }, "\(page): \(pathSuffix)")
      }
    }
    #expect(mentionCount > 60)
  }
}
