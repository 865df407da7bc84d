import Cells
import FileFormats
import Foundation
import GoldenSupport
import Screens
import Testing

/// Tests `pbftscope shot`, and the screenshots in the README and the manual.
@Suite struct `Screenshots` {
  /// Returns the entries that `make pictures` reads: each has a name and the arguments for
  /// `pbftscope shot` or `export`.
  static func screenshotList() throws -> [(name: String, arguments: String)] {
    try RepositoryFiles.text(of: "demos/pictures/list").split(separator: "\n")
      .filter { !$0.hasPrefix("#") }
      .map { line in
        let words = line.split(separator: " ", maxSplits: 1)
        return (String(words[0]), words.count > 1 ? String(words[1]) : "")
      }
  }

  @Test func `the manual's screenshots are up to date`() throws {
    let scratch = try ScratchDirectory()
    let list = try Self.screenshotList()
    #expect(list.count >= 2)
    for (name, arguments) in list {
      let command = arguments.hasPrefix("export ") ? arguments : "shot \(arguments)"
      let result = try Program.run("\(command) -o \(scratch.path)/\(name).svg")
      #expect(result.status == 0, "\(result.output)")
      try expectGolden(scratch.text(of: "\(name).svg"), at: "demos/pictures/\(name).svg")
    }
  }

  @Test func `every stored screenshot can be regenerated and is used in the README or the manual`()
    throws
  {
    let files = try RepositoryFiles.entryNames(in: "demos/pictures").filter { $0.hasSuffix(".svg") }
    let names =
      try Self.screenshotList().map { "\($0.name).svg" } + [`The README's animation`.fileName]
    #expect(files == names.sorted())
    let documentationText = try RepositoryFiles.manualPaths().map {
      try RepositoryFiles.text(of: $0)
    }.joined()
    for file in files { #expect(documentationText.contains("demos/pictures/\(file))"), "\(file)") }
  }

  @Test func `without an output file, a screenshot is printed as text of the requested size`()
    throws
  {
    let demo = "demos/2-primary-crash.pbft"
    let result = try Program.run("shot \(demo) --size 80x24 --stop 4 --tab ladder")
    #expect(result.status == 0)
    let rows = result.output.split(separator: "\n", omittingEmptySubsequences: false).dropLast()
    #expect(rows.count == 24)
    #expect(rows.allSatisfy { $0.unicodeScalars.count <= 80 })
    #expect(result.output.contains("R0 crashes"))
    let scratch = try ScratchDirectory()
    #expect(
      try Program.run(
        "shot \(demo) --size 80x24 --stop 4 --tab ladder -o \(scratch.path)/x.txt"
      ).status == 0)
    #expect(try scratch.text(of: "x.txt") == result.output)
  }

  @Test func `the --at option chooses which simulation step a screenshot shows`() throws {
    let demo = "demos/2-primary-crash.pbft"
    for step in ["0", "57"] {
      let result = try Program.run("shot \(demo) --at \(step) --tab lad --ascii")
      #expect(result.status == 0)
      #expect(result.output.contains(" \(step)/221 "), "\(step)")
      #expect(result.output.unicodeScalars.allSatisfy { $0.isASCII })
    }
    #expect(try Program.run("shot \(demo) --at end").output.contains(" 15 of 15\n"))
    // A window opened with `--keys` appears in the screenshot too.
    #expect(try Program.run("shot \(demo) --keys '2 k'").output.contains("Keys and values"))
  }

  @Test(arguments: [
    ("--at 999", "expected a step from 0 to 221, or end"),
    ("--at=-1", "expected a step from 0 to 221, or end"),
    ("--size 3x3", "from 44x16 to 400x200"), ("--size 80", "like 100x28"),
    ("--size 80x3ox24", "like 100x28"),
    ("--tab foo", "quorums, view-change, message, rules, timeline, compare, start"),
    ("--theme pink", "dark, light, high-contrast, mono"),
    ("--stop 16", "has stops 1 to 15"), ("-o x.png", "ends in .svg or .txt"),
    ("--keys foo", "there is no key \"foo\""), ("-o /nowhere/x.svg", "/nowhere/x.svg"),
  ])
  func `an invalid screenshot option exits 2 with a one-line error`(
    arguments: String, expectedText: String
  ) throws {
    let result = try Program.run("shot demos/2-primary-crash.pbft \(arguments)")
    #expect(result.status == 2, "\(result.output)")
    #expect(result.output.contains(expectedText), "\(result.output)")
    #expect(result.output.split(separator: "\n").count == 1, "\(result.output)")
  }
}

@Suite struct `Rendering a screen as SVG` {
  private func svg(_ buffer: CellBuffer, theme: Theme = Theme(name: "none")) -> String {
    SVG.render(buffer, theme: theme, title: "A <title>", description: "\"One\" & only")
  }

  private func buffer(_ rows: [String], _ style: Style = .plain) -> CellBuffer {
    let columns = rows.map(\.columns).max() ?? 0
    var buffer = CellBuffer(size: Size(columns: columns, rows: rows.count))
    for (y, row) in rows.enumerated() { buffer.put(row, at: Position(x: 0, y: y), style: style) }
    return buffer
  }

  @Test func `each word in the SVG is XML-escaped and has its own position and width`() {
    let text = svg(buffer(["a  R1>R2", " x&y \"b\""]))
    #expect(text.contains("<text x=\"0\" y=\"27\">a</text>"))
    #expect(text.contains("<text x=\"54\" y=\"27\" textLength=\"90\">R1&gt;R2</text>"))
    #expect(text.contains("<text x=\"18\" y=\"63\" textLength=\"54\">x&amp;y</text>"))
    #expect(text.contains("textLength=\"54\">&quot;b&quot;</text>"))
    #expect(text.contains("<title id=\"title\">A &lt;title&gt;</title>"))
    #expect(text.contains("<desc id=\"desc\">&quot;One&quot; &amp; only</desc>"))
  }

  @Test func `box-drawing characters become continuous SVG lines that meet at corners`() {
    let text = svg(buffer(["┌──┐", "│  │", "└──┘"]))
    #expect(text.contains("M9 18H63M9 90H63M9 18V90M63 18V90"))
    #expect(!text.contains("<text"))
  }

  @Test func `adjacent cells with the same background become one rectangle`() {
    var screen = buffer(["abcd", "efgh", "ijkl"])
    screen.restyle(Region(x: 1, y: 0, columns: 2, rows: 2)) { $0.reverse }
    let text = svg(screen)
    #expect(
      text.contains("<rect x=\"18\" y=\"0\" width=\"36\" height=\"72\" fill=\"#000000\"/>"))
    #expect(text.components(separatedBy: "<rect ").count == 3)
    #expect(text.contains("<g fill=\"#ffffff\">"))
  }

  @Test func `a monochrome SVG is black on white and keeps bold and underline`() {
    var screen = buffer(["plain bold under"])
    screen.restyle(Region(x: 6, y: 0, columns: 4, rows: 1)) { $0.bold }
    screen.restyle(Region(x: 11, y: 0, columns: 5, rows: 1)) { $0.underline }
    let text = svg(screen, theme: Themes.mono)
    let colours = Set(text.matches(of: #/#[0-9a-f]{6}/#).map { String($0.output) })
    #expect(colours == ["#000000", "#ffffff"])
    #expect(text.contains("<g fill=\"#000000\" font-weight=\"bold\">\n<text x=\"108\""))
    #expect(text.contains("M198 31H288"))
  }

  @Test func `glyphs that some fonts lack are drawn as shapes, not as text`() {
    let textGlyphs: Set<Unicode.Scalar> = ["≠", "…", "≤", "≥", "_"]
    let extraGlyphs = Array("□⊘▪┆┊▐▀▄▒◇╸╷⠁⣿".unicodeScalars)
    let glyphSets: [Any] = [Glyphs.unicode, Glyphs.unicode.lightLines, Glyphs.unicode.heavyLines]
    let builtInGlyphs = glyphSets.flatMap { Mirror(reflecting: $0).children }.compactMap {
      $0.value as? Unicode.Scalar
    }
    for glyph in builtInGlyphs + extraGlyphs where !textGlyphs.contains(glyph) {
      #expect(!svg(buffer([String(Character(glyph))])).contains("<text"), "\(glyph)")
    }
  }

  @Test(arguments: Themes.all.map(\.name))
  func `an SVG uses its theme's colours and is reproducible`(name: String) throws {
    let theme = try #require(Themes.named(name))
    let screen = buffer(["R1 ● 2/2", "░█▌", "►──◄"], Style(.prepare))
    #expect(svg(screen, theme: theme) == svg(screen, theme: theme))
    let attributes = theme.attributes(for: Style(.prepare), depth: .indexed256)
    guard case .index(let index) = attributes.foreground else {
      #expect(name == "mono")
      return
    }
    let hexColour = String(RGB(paletteIndex: index).packed, radix: 16)
    #expect(svg(screen, theme: theme).contains("fill=\"#\(hexColour)\""))
  }

  @Test func `an empty screen gives a complete SVG, and control characters never appear in an SVG`()
  {
    #expect(svg(CellBuffer(size: .zero)).hasSuffix("</svg>\n"))
    let text = SVG.render(
      buffer(["x"]), theme: Theme(name: "none"), title: "\u{1b}[31m\u{0}", description: "\u{9b}")
    #expect(text.unicodeScalars.allSatisfy { $0.value >= 32 || $0 == "\n" })
    #expect(!text.unicodeScalars.contains("\u{9b}"))
  }
}
