import Cells
import Foundation
import GoldenSupport
import Screens
import Testing

/// Every page at every size that people read, in one file each: what it says, what each cell means, and what is left of that
/// without colour and without line drawing.
@Suite struct `Every page at every size` {
  static let sizes = [(64, 20), (80, 24), (100, 28)]

  @Test(arguments: Page.allCases)
  func `every page as text, as meanings, without colour and in plain ASCII`(_ page: Page) throws {
    var stage = try Moment.changed.stage()
    stage.press(.character(page.letter), .function(12))
    #expect(stage.model.page == page)
    for (columns, rows) in Self.sizes {
      let picture = stage.picture(columns, rows)
      stage.press(.character("i"), .function(12))
      let ascii = stage.picture(columns, rows)
      stage.press(.character("i"), .function(12))
      #expect(ascii.isASCII)
      // The two differ in their characters alone.
      #expect(picture.size == ascii.size)
      let sheet = [
        picture.text, "=== what each cell means", picture.styleMap,
        "=== without colour: b bold, r reverse, u underline", picture.emphasisMap,
        "=== in plain ASCII", ascii.text,
      ]
      try expectGolden(sheet.joined(separator: "\n"), "page-\(page)-\(columns)x\(rows)")
    }
  }

  @Test(arguments: Page.allCases)
  func `a theme changes no character and no meaning`(_ page: Page) throws {
    var stage = try Moment.changing.stage()
    let first = stage.picture(100, 28)
    for _ in Themes.all {
      stage.press(.character("t"), .function(12))
      #expect(stage.picture(100, 28) == first)
    }
  }

  @Test
  func `each page is in the table, in the manual, and on a key of its own`() throws {
    let folders = try FileManager.default.contentsOfDirectory(
      atPath: Checkout.path("Sources/Screens/Pages"))
    #expect(
      folders.filter { !$0.hasSuffix(".swift") }.map { $0.lowercased() }.sorted()
        == Page.allCases.map { $0.word.replacing("-", with: "") }.sorted())
    let manual = try Checkout.text(of: "Sources/pbftscope/Manual.docc/Screen-and-keys.md")
    let told = manual.matches(of: #/\| `([A-Z])` \| ([\w ]+) \|/#).map {
      "\($0.output.1) \($0.output.2)"
    }
    #expect(told == Page.allCases.map { "\($0.letter) \($0.title)" })
    for page in Page.allCases {
      let deeds = Keys.table.filter {
        if case .page = $0.group { false } else { $0.keys.contains(.character(page.letter)) }
      }
      #expect(deeds.map(\.action) == [.page(page)], "\(page.letter)")
    }
  }
}

extension CellBuffer {
  /// How the picture looks without colour: a letter for each cell that is emphasised.
  fileprivate var emphasisMap: String {
    (0..<size.rows).map { y in
      var line = String(row(y).map { cell in Self.letter(Themes.mono, cell.style) })
      while line.last == " " { line.removeLast() }
      return line
    }
    .joined(separator: "\n")
  }

  /// Several at once are one capital: B bold and reverse, U underlined and more.
  private static func letter(_ theme: Theme, _ style: Style) -> Character {
    let emphasis = theme.ink(for: style, depth: .none).emphasis
    switch emphasis {
    case []: return " "
    case .bold: return "b"
    case .reverse: return "r"
    case .underline: return "u"
    case [.bold, .reverse]: return "B"
    default: return "U"
    }
  }
}
