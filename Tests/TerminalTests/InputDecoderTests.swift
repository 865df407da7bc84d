import Cells
import Testing

@testable import Terminal

@Suite struct `Decoding terminal input` {
  private static let rightArrow: [UInt8] = [27, 91, 67]

  /// Returns the inputs decoded from `pieces`, letting any unfinished escape sequence time out
  /// after each piece.
  private func inputs(_ pieces: [UInt8]..., isLatin1: Bool = false) -> [Input] {
    var decoder = InputDecoder(isLatin1: isLatin1)
    for piece in pieces {
      decoder.feed(piece)
      if decoder.nextByteTimeout != nil { decoder.handleTimeout() }
    }
    return decoder.takeInputs()
  }

  @Test(arguments: [
    ("[c", Key.shiftRight), ("[d", .shiftLeft), ("[a", .up), ("[b", .down), ("Oc", .wordRight),
    ("Od", .wordLeft), ("[3$", .delete),
  ])
  func `rxvt's keys with Shift or Ctrl are recognised`(sequence: String, key: Key) {
    #expect(inputs([27] + sequence.utf8 + [120]) == [.key(key), .key(.character("x"))])
  }

  @Test func `a report of the terminal's attributes is no arrow`() {
    #expect(inputs([27] + "[?1;2c".utf8) == [])
  }

  @Test func `queued key presses can be read in order, in batches of a given size`() {
    var decoder = InputDecoder()
    decoder.feed(Array("abcde".utf8))
    var batches: [[Input]] = []
    while decoder.hasInputs { batches.append(decoder.takeInputs(limit: 2)) }
    #expect(batches == [["a", "b"], ["c", "d"], ["e"]].map { $0.map { .key(.character($0)) } })
  }

  @Test(arguments: [false, true])
  func `the Right arrow key is recognised even after two bytes of garbage`(isLatin1: Bool) {
    for first in UInt8.min...UInt8.max {
      for second in UInt8.min...UInt8.max {
        let inputsFromOneChunk = inputs([first, second] + Self.rightArrow, isLatin1: isLatin1)
        let inputsFromSeparateChunks = inputs(
          [first], [second], Self.rightArrow, isLatin1: isLatin1)
        // The Right key must be recognised even directly after Esc, because some terminals send
        // Alt-Right that way.
        #expect(inputsFromOneChunk.last == .key(.right), "\(first) \(second)")
        #expect(inputsFromSeparateChunks.last == .key(.right), "\(first), \(second)")
        #expect(inputsFromOneChunk.count <= 3 && inputsFromSeparateChunks.count <= 3)
      }
    }
  }

  @Test(arguments: [
    "[C", "OC", "[D", "[6~", "[15~", "[1;5D", "[<0;3;4M", "[?62;1c", "[200~q\u{1B}[201~",
  ])
  func `the rest of a sequence that arrives late is not read as separate keys`(tail: String) {
    let bytes = Array(tail.utf8)
    #expect(inputs([27], bytes) == [.key(.escape)] + inputs([27] + bytes))
  }

  @Test(arguments: ["[", "O", "[[[", "[c", "c", "c[C"])
  func `keys that are typed after Esc still arrive`(keys: String) {
    let expected: [Input] = [.key(.escape)] + keys.map { .key(.character($0)) }
    #expect(inputs([27], Array(keys.utf8)) == expected)
    #expect(inputs([27], Array(keys.utf8) + Self.rightArrow) == expected + [.key(.right)])
  }

  @Test(arguments: [("1000", 1_000), ("0", 0), ("", 50), ("-5", 50), ("soon", 50)])
  func `ESCDELAY sets how long a lone ESC waits`(value: String, milliseconds: Int) {
    var decoder = InputDecoder(escapeDelay: value)
    decoder.feed([27])
    #expect(decoder.nextByteTimeout == .milliseconds(milliseconds))
  }

  @Test func `the word keys of Linux and Mac terminals are decoded`() {
    let bytes: [UInt8] = ["b", "[1;3D", "[1;5D", "f", "[1;5C", "\u{7F}", "d", "c"].flatMap {
      Array("\u{1B}\($0)".utf8)
    }
    let keys: [Key] = [
      .wordLeft, .wordLeft, .wordLeft, .wordRight, .wordRight, .deleteWordLeft, .deleteWordRight,
    ]
    #expect(inputs(bytes) == keys.map(Input.key))
  }

  @Test(arguments: [2, 3])
  func `only the first cursor report gives the width of a symbol`(column: Int) {
    var decoder = InputDecoder()
    decoder.awaitsSymbolWidth = true
    // Alt-F3 sends the same bytes as the second report.
    decoder.feed("\u{1B}[1;\(column)R\u{1B}[1;3R".utf8)
    #expect(decoder.takeInputs() == (column == 3 ? [.wideSymbols] : []))
  }

  @Test func `Esc and a letter that queue up at start-up are two keys`() {
    var decoder = InputDecoder()
    decoder.awaitsReply = true
    decoder.feed("\u{1B}c".utf8)
    #expect(decoder.takeInputs() == [.key(.escape), .key(.character("c"))])
  }

  @Test(arguments: ["é", "节", "😀", "R"])
  func `a UTF-8 character is decoded even if its bytes arrive in two chunks`(letter: Character) {
    let bytes = Array(String(letter).utf8)
    for splitIndex in 0...bytes.count {
      #expect(
        inputs(Array(bytes[..<splitIndex]), Array(bytes[splitIndex...])) == [
          .key(.character(letter))
        ])
    }
  }

  @Test
  func `a lone byte 0xE9 is decoded as a letter in Latin-1, but ignored as invalid in UTF-8`() {
    #expect(inputs([0xE9], isLatin1: true) == [.key(.character("é"))])
    #expect(inputs([0xE9]).isEmpty)
    // These invalid UTF-8 sequences are an overlong encoding of a space, a lone surrogate, and a
    // value above U+10FFFF.
    #expect(inputs([0xC0, 0xA0], [0xED, 0xA0, 0x80], [0xF5, 0x80, 0x80, 0x80]).isEmpty)
  }

  @Test(arguments: [
    "\u{1B}]10;rgb:1c1c/1c1c/1c1c\u{7}", "\u{1B}]11;rgb:1c1c/1c1c\u{1B}\\",
    "\u{1B}P>|tmux 3.3a\u{1B}\\", "\u{1B}_Gi=31;OK\u{1B}\\", "\u{1B}^private\u{1B}\\",
    "\u{1B}Xstring\u{1B}\\", "\u{1B}[?62;1;4c", "\u{1B}[24;80R", "\u{1B}[?2026;2$y",
    "\u{1B}[I", "\u{1B}[O", "\u{1B}[8;24;80t", "\u{1B}[27;5;113~", "\u{1B}[113;5u",
  ])
  func `a terminal's reply to a query is not read as key presses, even if split in two`(
    reply: String
  ) {
    let bytes = Array(reply.utf8)
    for splitIndex in 2...bytes.count {
      var decoder = InputDecoder()
      decoder.feed(bytes[..<splitIndex])
      decoder.feed(bytes[splitIndex...])
      decoder.feed("q".utf8)
      #expect(decoder.takeInputs() == [.key(.character("q"))], "cut after \(splitIndex)")
    }
  }

  @Test(arguments: [
    ("rgb:ffff/ffff/ffff", true), ("rgb:0000/0000/0000", false), ("rgb:ff/ff/ff", true),
    ("rgb:f/f/f", true), ("rgb:fdfd/f6f6/e3e3", true), ("rgb:0000/2b2b/3636", false),
    ("rgba:ffff/ffff/ffff/8000", true), ("rgb:0000/ffff/0000", true), ("rgb:0/0/ffff", false),
  ])
  func `the terminal's background-colour report decodes as light or dark, even if split in two`(
    colour: String, isLight: Bool
  ) {
    for terminator in ["\u{7}", "\u{1B}\\"] {
      let bytes = Array("a\u{1B}]11;\(colour)\(terminator)q".utf8)
      for splitIndex in 0...bytes.count {
        var decoder = InputDecoder()
        decoder.awaitsReply = true
        decoder.feed(bytes[..<splitIndex])
        // A short pause between any two bytes must not make the decoder abandon the terminal's
        // reply.
        if let timeout = decoder.nextByteTimeout { #expect(timeout >= .milliseconds(500)) }
        decoder.feed(bytes[splitIndex...])
        #expect(
          decoder.takeInputs() == [
            .key(.character("a")), .backgroundColour(isLight: isLight), .key(.character("q")),
          ], "cut after \(splitIndex)")
      }
    }
  }

  @Test(arguments: [
    "]11;rgb:ffff/ffff", "]11;rgb:ffff/ffff/ffff/ffff", "]11;rgb:fffff/0/0", "]11;rgb:xx/00/00",
    "]11;rgb:", "]11;?", "]111;rgb:f/f/f", "]11;white", "P11;rgb:f/f/f", "]11;rgb:f/f/-f",
  ])
  func `a malformed background-colour report from the terminal is ignored`(reply: String) {
    #expect(inputs(Array("\u{1B}\(reply)\u{7}".utf8)).isEmpty)
  }

  @Test func `a truncated terminal reply is dropped without losing the next key press`() {
    let reply = Array("\u{1B}]11;rgb:ffff/ffff/ffff\u{1B}\\".utf8)
    for splitIndex in 2..<reply.count - 1 {
      var decoder = InputDecoder()
      decoder.feed(reply[..<splitIndex])
      decoder.feed(Self.rightArrow)
      #expect(decoder.takeInputs() == [.key(.right)], "cut after \(splitIndex)")
      #expect(inputs(Array(reply[..<splitIndex]), Array("q".utf8)) == [.key(.character("q"))])
    }
  }

  @Test func `key presses before and after the terminal's background-colour report are not lost`() {
    var decoder = InputDecoder()
    decoder.feed("ab\u{1B}]11;rgb:f/f/f\u{7}c".utf8)
    #expect(decoder.takeBackgroundColourReply() == .backgroundColour(isLight: true))
    #expect(decoder.takeBackgroundColourReply() == nil)
    #expect(decoder.takeInputs() == ["a", "b", "c"].map { .key(.character($0)) })
  }

  @Test func `an unterminated terminal reply does not swallow later input`() {
    #expect(inputs(Array("\u{1B}]11;rgb:".utf8), Array("q".utf8)) == [.key(.character("q"))])
    let overlongPayload = [UInt8](repeating: UInt8(ascii: "1"), count: 100_000)
    for introducer in ["\u{1B}]", "\u{1B}["] {
      var decoder = InputDecoder()
      decoder.feed(Array(introducer.utf8) + overlongPayload)
      #expect(decoder.takeInputs().allSatisfy { $0 == .key(.character("1")) })
      #expect(decoder.nextByteTimeout == nil)
    }
  }

  @Test func `a burst of a thousand mouse events is decoded completely and in order`() {
    let positions = (1...1_000).map { Position(x: $0 % 300, y: $0 / 7) }
    let reports = positions.map {
      "\u{1B}[<\([0, 1, 2, 64, 65][$0.x % 5]);\($0.x + 1);\($0.y + 1)M"
    }
    var decoder = InputDecoder()

    decoder.feed(reports.joined().utf8)

    let buttons: [MouseEvent.Button] = [.left, .middle, .right, .wheelUp, .wheelDown]
    #expect(decoder.takeInputs() == positions.map { .mouse(MouseEvent(buttons[$0.x % 5], at: $0)) })
  }

  @Test func `a bracketed paste decodes as text, even if split in two`() {
    let bytes = Array("\u{1B}[200~quit\r节 \u{1B}[A1\u{1B}[201~q".utf8)
    for splitIndex in 0...bytes.count {
      var decoder = InputDecoder()
      decoder.feed(bytes[..<splitIndex])
      decoder.feed(bytes[splitIndex...])
      #expect(decoder.takeInputs() == [.paste("quit\n节 1"), .key(.character("q"))])
    }
    // The decoder waits 10 seconds for the rest of an incomplete paste, even if the input breaks
    // off inside the closing escape sequence.
    for splitIndex in 6..<(bytes.count - 1) {
      var decoder = InputDecoder()
      decoder.feed(bytes[..<splitIndex])
      #expect(decoder.nextByteTimeout == .seconds(10), "cut after \(splitIndex)")
    }
    #expect(
      inputs(Array("\u{1B}[200~never ended".utf8), Array("q".utf8)) == [
        .paste("never ended"), .key(.character("q")),
      ])
  }

  @Test(arguments: UInt8(0)...32)
  func `a legacy mouse report beyond column or row 223 is ignored`(overflow: UInt8) {
    for coordinates in [[overflow, 99], [99, overflow], [overflow, overflow]] {
      #expect(inputs(Array("\u{1B}[M ".utf8) + coordinates + Self.rightArrow) == [.key(.right)])
    }
  }
}
