import Language
import Testing

@Suite struct `Line endings` {
  private static let lines = ["# Jürgen", "title “Größe – 5 €”", "", "request alice put x \"é\""]

  private func split(_ text: String, chunkSize: Int) -> [String] {
    var splitter = LineSplitter()
    var lines: [String] = []
    var unreadBytes = Array(text.utf8)[...]
    while !splitter.isFinished {
      if unreadBytes.isEmpty {
        splitter.finish()
      } else {
        splitter.append(Array(unreadBytes.prefix(chunkSize)))
      }
      unreadBytes = unreadBytes.dropFirst(chunkSize)
      while let line = splitter.nextLine() { lines.append(String(decoding: line, as: UTF8.self)) }
    }
    return lines
  }

  @Test(arguments: ["\n", "\r\n", "\r", "\u{2028}", "\u{2029}", "\u{85}", "\u{b}"], [true, false])
  func `every line ending gives the same lines, in chunks of any size`(
    ending: String, endsWithLineBreak: Bool
  ) {
    let text = Self.lines.joined(separator: ending) + (endsWithLineBreak ? ending : "")
    for byteOrderMark in ["", "\u{feff}"] {
      for chunkSize in [1, 2, 3, 7, 1_000] {
        #expect(split(byteOrderMark + text, chunkSize: chunkSize) == Self.lines)
      }
    }
    #expect(Array(TextLines(text)) == Self.lines)
  }

  @Test func `a Unicode line separator in a quoted string does not end the line`() {
    let line = "note \"🙂 \\\" \u{2028}\""
    #expect(split(line, chunkSize: 3) == [line])
  }

  @Test func `a short line is returned without waiting for more input`() {
    var splitter = LineSplitter()
    splitter.append(Array("q\n".utf8))
    #expect(splitter.nextLine() == [UInt8(ascii: "q")])
  }
}
