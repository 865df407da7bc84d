import Cells
import Foundation
import GoldenSupport
import Screens
import Testing

/// Each tab has one golden file per common size, which holds its text, its cell styles, and its
/// monochrome and ASCII forms.
@Suite struct `Every tab at common screen sizes` {
  static let sizes = [(64, 20), (80, 24), (100, 28)]

  @Test(arguments: Tab.allCases)
  func `each tab matches its golden file in colour, monochrome and ASCII`(_ tab: Tab)
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.character(tab.shortcutKey))
    driver.dismissNotice()
    #expect(driver.model.tab == tab)
    for (columns, rows) in Self.sizes {
      let screen = driver.render(columns, rows)
      let asciiScreen = driver.withASCIIGlyphs.render(columns, rows)
      #expect(asciiScreen.isASCII)
      #expect(screen.size == asciiScreen.size)
      let sections = [
        screen.text, "=== what each cell means", screen.styleMap,
        "=== without colour: b bold, r reverse, u underline", screen.emphasisMap,
        "=== in plain ASCII", asciiScreen.text,
      ]
      try expectGolden(sections.joined(separator: "\n"), "tab-\(tab)-\(columns)x\(rows)")
    }
  }

  @Test(arguments: Tab.allCases)
  func `switching the colour theme does not change the content or layout of a tab`(_ tab: Tab)
    throws
  {
    var driver = try ScreenshotState.changing.driver()
    driver.press(.character(tab.shortcutKey))
    driver.dismissNotice()
    #expect(driver.model.tab == tab)
    let initialScreen = driver.render(100, 28)
    for theme in Themes.all {
      driver.command("theme \(theme.name)")
      driver.dismissNotice()
      #expect(driver.model.preferences.theme.name == theme.name)
      #expect(driver.render(100, 28) == initialScreen)
    }
  }

  @Test
  func `each tab is listed in the manual and has its own keyboard shortcut`() throws {
    let manual = try Checkout.text(of: "Sources/Manual/Screen-and-keys.md")
    let documentedTabs = manual.matches(of: #/\| `([A-Z])` \| ([\w ]+) \|/#).map {
      "\($0.output.1) \($0.output.2)"
    }
    #expect(documentedTabs == Tab.allCases.map { "\($0.shortcutKey) \($0.title)" })
    for tab in Tab.allCases {
      let bindings = KeyTable.table.filter {
        if case .tab = $0.group { false } else { $0.keys.contains(.character(tab.shortcutKey)) }
      }
      #expect(bindings.map(\.action) == [.showTab(tab)], "\(tab.shortcutKey)")
    }
  }
}

extension CellBuffer {
  /// The screen in the monochrome theme, with a letter for each emphasised cell.
  fileprivate var emphasisMap: String {
    (0..<size.rows).map { y in
      var line = String(row(y).map { cell in Self.emphasisLetter(Themes.mono, cell.style) })
      while line.last == " " { line.removeLast() }
      return line
    }
    .joined(separator: "\n")
  }

  /// Returns the letter that represents a style's text attributes in a golden file.
  ///
  /// The letters are `b` (bold), `r` (reverse), `u` (underline), `B` (bold and reverse) and `U`
  /// (any other combination). Plain text is a space.
  private static func emphasisLetter(_ theme: Theme, _ style: Style) -> Character {
    let emphasis = theme.attributes(for: style, depth: .none).emphasis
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
