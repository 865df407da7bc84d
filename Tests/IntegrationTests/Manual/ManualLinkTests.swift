import Foundation
import Testing

@Suite struct `The manual's links` {
  /// The README, the manual and the module overviews.
  private static func pages() throws -> [ManualPage] {
    try
      (["README.md"]
      + FileManager.default.subpathsOfDirectory(atPath: RepositoryFiles.path("Sources"))
      .filter { $0.hasSuffix(".md") }.map { "Sources/\($0)" })
      .map(ManualPage.init(path:))
  }

  @Test func `every relative link in the manual points to an existing file and heading`() throws {
    var linkCount = 0
    for page in try Self.pages() {
      let folder = page.path.split(separator: "/").dropLast()
      for link in page.links {
        linkCount += 1
        let parts = link.components(separatedBy: "#")
        let path = parts[0].isEmpty ? page.path : (folder + [parts[0][...]]).joined(separator: "/")
        #expect(
          FileManager.default.fileExists(atPath: RepositoryFiles.path(path)), "\(page): \(link)")
        if parts.count > 1 {
          #expect(try ManualPage(path: path).anchors.contains(parts[1]), "\(page): \(link)")
        }
      }
    }
    #expect(linkCount > 100)
  }

  @Test func `links still work after the manual is copied into a release package`() throws {
    let scratch = try ScratchDirectory()
    let result = try Program.shell("sh .packaging/manual '\(scratch.path)'")
    #expect(result.status == 0, "\(result.output)")
    #expect(try scratch.text(of: "README.md").contains("](manual/Tutorial.md)"))
    #expect(try scratch.text(of: "manual/Tutorial.md").contains("](../pictures/tutorial-step.svg)"))
  }

  @Test func `every manual page is linked from the README or the manual`() throws {
    let index = try ManualPage("Manual")
    let tableOfContents = index.text.drop { $0 != "|" }.replacing(
      "](", with: "](\(ManualPage.folder)/")
    let readme = try ManualPage(path: "README.md")
    let rows = readme.text.split(separator: "\n").filter { $0.hasPrefix("| [") }
    // The README's list of manual pages must agree with the manual's table of contents.
    #expect(!rows.isEmpty && rows.allSatisfy { tableOfContents.contains($0) })
    #expect(readme.links.contains("\(ManualPage.folder)/Manual.md"))
    let linkedPages = try Set(
      ManualPage.all().flatMap(\.links).map { String($0.prefix { $0 != "#" }) })
    for name in try RepositoryFiles.entryNames(in: ManualPage.folder) where name != "Manual.md" {
      #expect(linkedPages.contains(name), "\(name)")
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
