import Cells
import SeedSupport
import Testing

/// A sample character, with its expected width in columns and the text expected when it is drawn.
struct GraphemeSample: CustomTestStringConvertible {
  let name: String
  let text: String
  let columns: Int
  /// A form of the character that has the same width in all terminals, such as `DE` for the German
  /// flag.
  let fixedWidthFallback: String
  /// The text that the buffer stores, which differs from `text` if the character is shortened or
  /// replaced.
  let drawnText: String

  init(
    _ name: String, _ text: String, _ columns: Int, fixedWidthFallback: String? = nil,
    drawnText: String? = nil
  ) {
    (self.name, self.text, self.columns) = (name, text, columns)
    self.drawnText = drawnText ?? text
    self.fixedWidthFallback = fixedWidthFallback ?? self.drawnText
  }

  var testDescription: String { name }

  static let all = [
    GraphemeSample("a letter", "a", 1), GraphemeSample("a blank", " ", 1),
    GraphemeSample("a composed letter", "é", 1),
    GraphemeSample("a letter and its accent", "q\u{301}", 1), GraphemeSample("Greek", "λ", 1),
    GraphemeSample("Cyrillic", "Ж", 1),
    GraphemeSample(
      "a thousand accents", "q" + String(repeating: "\u{301}", count: 1_000), 1,
      drawnText: "q" + String(repeating: "\u{301}", count: 4)),
    GraphemeSample("Chinese", "主", 2), GraphemeSample("Chinese outside the first plane", "𠀋", 2),
    GraphemeSample("Japanese", "の", 2),
    GraphemeSample("a Japanese letter and its mark", "ラ\u{309A}", 2),
    GraphemeSample("Korean", "한", 2),
    GraphemeSample(
      "Korean in pieces that are not composed", "ᄀ\u{119E}", 2, fixedWidthFallback: "??"),
    GraphemeSample("a full-width letter", "Ａ", 2), GraphemeSample("a half-width one", "ｱ", 1),
    GraphemeSample("a Chinese variant", "葛\u{E0100}", 2, fixedWidthFallback: "葛"),
    GraphemeSample("punctuation", "。", 2),
    GraphemeSample("an emoji", "😀", 2), GraphemeSample("an emoji of the first plane", "⚡", 2),
    GraphemeSample("an emoji of two", "👩‍💻", 2, fixedWidthFallback: "👩"),
    GraphemeSample("an emoji of four", "👨‍👩‍👧‍👦", 2, fixedWidthFallback: "👨"),
    GraphemeSample("the longest emoji", "👩🏻‍❤️‍💋‍👩🏿", 2, fixedWidthFallback: "👩"),
    GraphemeSample("a colour of skin", "👍🏽", 2, fixedWidthFallback: "👍"),
    GraphemeSample("a flag", "🇩🇪", 2, fixedWidthFallback: "DE"),
    GraphemeSample("a flag of tags", "🏴󠁧󠁢󠁳󠁣󠁴󠁿", 2, fixedWidthFallback: "🏴"),
    GraphemeSample("half a flag", "🇩", 2, fixedWidthFallback: "D "),
    GraphemeSample("a text made an emoji", "❤️", 2, fixedWidthFallback: "❤ "),
    GraphemeSample("the same as text", "❤", 1),
    GraphemeSample("a keycap", "1️⃣", 2, fixedWidthFallback: "1 "),
    GraphemeSample("Hebrew", "ש", 1), GraphemeSample("Hebrew with points", "ש\u{5B8}\u{5C1}", 1),
    GraphemeSample("Arabic", "م", 1),
    GraphemeSample("Thai", "กิ", 1),
    GraphemeSample("a vowel beside its letter", "कि", 2, fixedWidthFallback: "क?"),
    GraphemeSample("a letter that does not join", "ی\u{200C}", 1, fixedWidthFallback: "ی"),
    GraphemeSample("a dot", "●", 1),
    GraphemeSample("a mark without a letter", "\n\u{301}", 2, drawnText: "??"),
    GraphemeSample("an escape", "\u{1B}", 1, drawnText: "?"),
    GraphemeSample("a line break", "\n", 1, drawnText: "?"),
    GraphemeSample("two of them", "\r\n", 2, drawnText: "??"),
    GraphemeSample("a tab", "\t", 1, drawnText: "?"),
    GraphemeSample("a soft hyphen", "\u{AD}", 1, drawnText: "?"),
    GraphemeSample("no width", "\u{200B}", 1, drawnText: "?"),
    GraphemeSample("an order to run to the left", "\u{202E}", 1, drawnText: "?"),
    GraphemeSample("a private character", "\u{E000}", 1, drawnText: "?"),
    GraphemeSample("none yet", "\u{378}", 1, drawnText: "?"),
  ]
}

extension CellBuffer {
  /// A description of the buffer's first defect, such as half of a wide character or a row of the
  /// wrong width; nil if there is none.
  fileprivate var inconsistency: String? {
    for y in 0..<size.rows {
      let row = Array(self.row(y))
      for x in row.indices {
        let next = x + 1 < row.count ? row[x + 1] : .blank
        if row[x].isLeftHalf != next.isRightHalf { return "half a character at \(x),\(y)" }
        if row[x].isLeftHalf, row[x].style != next.style { return "half a style at \(x),\(y)" }
      }
      if row.first?.isRightHalf == true { return "half a character at 0,\(y)" }
      // The row, converted to text, must be exactly as wide as the buffer.
      var text = String.UnicodeScalarView()
      for cell in withPortableWidths.row(y) { cell.write(to: &text) }
      if String(text).columns != size.columns {
        return "\(String(text).columns) columns in row \(y)"
      }
    }
    return nil
  }
}

@Suite struct `Drawing Unicode characters of every kind` {
  @Test(arguments: GraphemeSample.all)
  func `each character has the expected width, both alone and between other characters`(
    sample: GraphemeSample
  ) {
    #expect(sample.text.columns == sample.columns)
    for (prefix, suffix) in [("", ""), ("a", "b"), ("主", "节"), ("😀", "é")] {
      var buffer = CellBuffer(size: Size(columns: 10, rows: 1))

      let usedColumns = buffer.put(prefix + sample.text + suffix + "|", at: .zero)

      #expect(usedColumns == prefix.columns + sample.columns + suffix.columns + 1)
      #expect(buffer.text == prefix + sample.drawnText + suffix + "|")
      #expect(buffer.withPortableWidths.text == prefix + sample.fixedWidthFallback + suffix + "|")
      #expect(buffer.inconsistency == nil)
    }
  }

  @Test(arguments: GraphemeSample.all)
  func `no half character remains when a wide character is clipped or partly overwritten`(
    sample: GraphemeSample
  ) {
    let text = "x" + sample.text + "主" + sample.text + "y"
    let width = text.columns
    var original = CellBuffer(size: Size(columns: width, rows: 1))
    original.put(text, at: .zero)
    for x in -width...width {
      var buffer = CellBuffer(size: Size(columns: width, rows: 1), filledWith: Cell("."))
      buffer.put(text, at: Position(x: x, y: 0))
      #expect(buffer.inconsistency == nil)
      for length in 1...3 {
        let region = Region(x: x, y: 0, columns: length, rows: 1)
        var filledBuffer = original
        filledBuffer.fill(region, with: Cell("#"))
        var restyledBuffer = original
        restyledBuffer.restyle(region) { $0.reverse }
        var boxedBuffer = original
        boxedBuffer.drawBox(region, lines: Glyphs.ascii.lightLines)
        var overwrittenBuffer = original
        overwrittenBuffer[x, 0] = original[x + length, 0]
        for (name, result) in [
          ("fill", filledBuffer), ("restyle", restyledBuffer), ("box", boxedBuffer),
          ("set", overwrittenBuffer),
        ] {
          #expect(result.inconsistency == nil, "\(name) of \(length) at \(x): \(result.text)")
        }
        #expect(restyledBuffer.text == original.text)
      }
    }
  }

  @Test(arguments: GraphemeSample.all)
  func `truncating and wrapping never split a character`(sample: GraphemeSample) {
    let text = String(repeating: sample.text, count: 5)
    for width in 0...12 {
      #expect(text.prefix(columns: width).columns <= width)
      #expect(text.suffix(columns: width).columns <= width)
      #expect(text.truncated(toColumns: width, ellipsis: "~").columns <= max(width, 1))
      var buffer = CellBuffer(size: Size(columns: 12, rows: 1))
      let usedColumns = buffer.put(text, at: .zero, maxWidth: width, ellipsis: "~")
      #expect(usedColumns == min(width, text.columns) && buffer.inconsistency == nil)
      let lines = [Span(text)].wrapped(width: width)
      #expect(lines.allSatisfy { $0.columns <= max(width, sample.columns) })
    }
    #expect(text.prefix(columns: 99) == text && text.suffix(columns: 99) == text)
  }

  @Test func `ASCII mode replaces non-ASCII characters with one question mark per column`() {
    var buffer = CellBuffer(size: Size(columns: 12, rows: 1))
    buffer.put("a主é👩‍💻b", at: .zero)

    buffer.replaceNonASCII()

    #expect(buffer.text == "a?????b")
  }

  @Test func `random drawing operations never split a character`() {
    for seed in Seeds.sweep(1...200) {
      var random = SeededRandom(seed)
      var buffer = CellBuffer(
        size: Size(columns: random.next(below: 14) + 1, rows: random.next(below: 3) + 1))
      var operations: [String] = []
      for _ in 0..<60 {
        let text = (0..<random.next(below: 6)).map { _ in
          GraphemeSample.all[random.next(below: GraphemeSample.all.count)].text
        }
        .joined()
        let position = Position(x: random.next(below: 20) - 4, y: random.next(below: 4) - 1)
        let region = Region(
          x: position.x, y: position.y, columns: random.next(below: 8), rows: random.next(below: 3))
        let style = Style(Role(UInt8(random.next(below: 3))))
        let operation = random.next(below: 7)
        operations.append("\(operation) \(text) \(position) \(region)")
        switch operation {
        case 0, 1: buffer.put(text, at: position, style: style)
        case 2:
          buffer.put(
            text, at: position, style: style, maxWidth: random.next(below: 9), ellipsis: "…")
        case 3: buffer.fill(region, with: Cell("●", style))
        case 4: buffer.restyle(region) { _ in style }
        case 5: buffer.drawBox(region, title: [Span(text, style)], lines: Glyphs.unicode.lightLines)
        default: buffer[position.x, position.y] = buffer[region.endX, region.y]
        }
        if let inconsistency = buffer.inconsistency {
          fail(
            "\(inconsistency) after\n\(operations.joined(separator: "\n"))\n\(buffer.text)", seed)
          break
        }
      }
    }
  }
}

/// A random number generator that gives the same numbers for the same seed.
private struct SeededRandom {
  private var state: UInt64

  init(_ seed: UInt64) { state = seed &* 0x9E37_79B9_7F4A_7C15 }

  mutating func next(below limit: Int) -> Int {
    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
    return Int(state >> 33) % limit
  }
}
