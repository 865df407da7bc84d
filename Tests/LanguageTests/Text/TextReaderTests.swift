import Language
import PBFT
import Simulation
import Testing

@Suite struct `Encodings and line endings` {
  private static let lines = ["# Jürgen", "title “Größe – 5 €”", "", "request alice put x \"é\""]

  private static func utf16(_ text: String, bigEndian: Bool) -> [UInt8] {
    text.utf16.flatMap { unit in
      let bytes = [UInt8(unit >> 8), UInt8(unit & 0xff)]
      return bigEndian ? bytes : bytes.reversed()
    }
  }

  private static func windows1252(_ text: String) -> [UInt8] {
    let nonLatin1Bytes: [Unicode.Scalar: UInt8] = ["€": 0x80, "“": 0x93, "”": 0x94, "–": 0x96]
    return text.unicodeScalars.map { nonLatin1Bytes[$0] ?? UInt8($0.value) }
  }

  private func read(_ bytes: [UInt8], chunkSize: Int) throws -> [String] {
    var reader = TextReader()
    var lines: [String] = []
    var unreadBytes = bytes[...]
    while !reader.isFinished {
      if unreadBytes.isEmpty {
        try reader.finish()
      } else {
        try reader.append(Array(unreadBytes.prefix(chunkSize)))
      }
      unreadBytes = unreadBytes.dropFirst(chunkSize)
      while let line = try reader.nextLine() { lines.append(String(decoding: line, as: UTF8.self)) }
    }
    return lines
  }

  @Test(arguments: ["\n", "\r\n", "\r", "\u{2028}", "\u{2029}", "\u{85}", "\u{b}"], [true, false])
  func `the reader returns the same lines for each supported encoding and line ending`(
    ending: String, endsWithLineBreak: Bool
  ) throws {
    let text = Self.lines.joined(separator: ending) + (endsWithLineBreak ? ending : "")
    var files = [text, "\u{feff}" + text].flatMap {
      [Array($0.utf8), Self.utf16($0, bigEndian: true), Self.utf16($0, bigEndian: false)]
    }
    if ending.utf8.allSatisfy({ $0 < 0x80 }) { files.append(Self.windows1252(text)) }
    for bytes in files {
      for chunkSize in [1, 2, 3, 7, 1_000] {
        #expect(try read(bytes, chunkSize: chunkSize) == Self.lines)
      }
      let decoded = try DecodedText(bytes)
      #expect(decoded.text == Self.lines.joined(separator: "\n") + (endsWithLineBreak ? "\n" : ""))
    }
    #expect(Array(TextLines(text)) == Self.lines)
  }

  @Test func `the reader preserves an emoji and a Unicode line separator in a quoted string`()
    throws
  {
    let line = "note \"🙂 \\\" \u{2028}\""
    #expect(try read(Self.utf16(line, bigEndian: false), chunkSize: 3) == [line])
  }

  @Test func `undecodable bytes in a trailing comment do not affect the text before the comment`()
    throws
  {
    let bytes =
      Array("title \"é\" # ".utf8) + [0xff, 0x81, 0xc3] + Array("\nheal\n#".utf8) + [0x90]
    #expect(try Scenario(parsing: DecodedText(bytes).text).title == "é")
  }

  /// The test inputs are Windows-1251 text, GBK text, UTF-8 with a stray byte, and a byte that is
  /// unassigned in Windows-1252.
  @Test(
    arguments: [
      [0xcf, 0xf0, 0xe8, 0xe2, 0xe5, 0xf2], [0xc4, 0xe3, 0xba, 0xc3], [0xc3, 0xa9, 0x20, 0xff],
      [0x81],
    ] as [[UInt8]])
  func `the error for undecodable bytes in a string lists the supported encodings`(
    value: [UInt8]
  ) throws {
    let text = try DecodedText(Array("heal\nrequest alice put x \"".utf8) + value + [0x22]).text
    let error = #expect(throws: LanguageError.self) { try Scenario(parsing: text) }
    #expect(error?.line == 2)
    #expect(error?.problem == "these bytes are not UTF-8, UTF-16 or Windows-1252")
  }

  @Test(
    arguments: [
      ([0xff, 0xfe, 0, 0, 0x68, 0, 0, 0], "UTF-32"), (Array("{\\rtf1 heal}".utf8), "RTF"),
      (Array("%PDF-1.7".utf8), "PDF"), ([0x50, 0x4b, 3, 4, 0], "zip"),
      ([1, 2, 0, 0, 7], "not a text"),
    ] as [([UInt8], String)])
  func `the error for a UTF-32, RTF, PDF, zip or binary file says what kind of file it is`(
    bytes: [UInt8], name: String
  ) {
    let problem = #expect(throws: TextProblem.self) { try DecodedText(bytes) }
    #expect(problem?.description.contains(name) == true)
  }

  @Test func `an overlong line is rejected without waiting for the end of the line`() throws {
    var reader = TextReader(maxLineLength: 8)
    try reader.append(Array("12345678\n123456789".utf8))
    #expect(try reader.nextLine()?.count == 8)
    #expect(throws: TextProblem.lineTooLong(line: 2, limit: 8)) { try reader.nextLine() }
  }

  @Test func `a short line is returned without waiting for more input`() throws {
    var reader = TextReader()
    try reader.append(Array("q\n".utf8))
    #expect(try reader.nextLine() == [UInt8(ascii: "q")])
  }
}
