import Cells
import Testing

@testable import Terminal

@Suite struct `What a terminal sends` {
  private static let right: [UInt8] = [27, 91, 67]

  /// All that comes of these pieces, with a pause after each.
  private func inputs(_ pieces: [UInt8]..., isLatin1: Bool = false) -> [Input] {
    var decoder = InputDecoder(isLatin1: isLatin1)
    for piece in pieces {
      decoder.take(piece)
      if decoder.sequenceTimeout != nil { decoder.pause() }
    }
    return decoder.take()
  }

  @Test func `of a burst so many are taken at a time, in order`() {
    var decoder = InputDecoder()
    decoder.take(Array("abcde".utf8))
    var taken: [[Input]] = []
    while decoder.hasInputs { taken.append(decoder.take(most: 2)) }
    #expect(taken == [["a", "b"], ["c", "d"], ["e"]].map { $0.map { .key(.character($0)) } })
  }

  @Test(arguments: [false, true])
  func `after any two bytes, together or apart, → is still →`(isLatin1: Bool) {
    for first in UInt8.min...UInt8.max {
      for second in UInt8.min...UInt8.max {
        let together = inputs([first, second] + Self.right, isLatin1: isLatin1)
        let apart = inputs([first], [second], Self.right, isLatin1: isLatin1)
        // Escape and → together are a key of Alt on some terminals: an Escape, and the key.
        #expect(together.last == .key(.right), "\(first) \(second)")
        #expect(apart.last == .key(.right), "\(first), \(second)")
        #expect(together.count <= 3 && apart.count <= 3)
      }
    }
  }

  @Test(arguments: ["é", "节", "😀", "R"])
  func `a letter arrives in whatever pieces it comes`(letter: Character) {
    let bytes = Array(String(letter).utf8)
    for cut in 0...bytes.count {
      #expect(
        inputs(Array(bytes[..<cut]), Array(bytes[cut...])) == [.key(.character(letter))])
    }
  }

  @Test func `in Latin-1 a byte is a letter, elsewhere one that is no whole letter is nothing`() {
    #expect(inputs([0xE9], isLatin1: true) == [.key(.character("é"))])
    #expect(inputs([0xE9]).isEmpty)
    // An overlong blank, half of a pair, and more than there is.
    #expect(inputs([0xC0, 0xA0], [0xED, 0xA0, 0x80], [0xF5, 0x80, 0x80, 0x80]).isEmpty)
  }

  @Test(arguments: [
    "\u{1B}]10;rgb:1c1c/1c1c/1c1c\u{7}", "\u{1B}]11;rgb:1c1c/1c1c\u{1B}\\",
    "\u{1B}P>|tmux 3.3a\u{1B}\\", "\u{1B}_Gi=31;OK\u{1B}\\", "\u{1B}^private\u{1B}\\",
    "\u{1B}Xstring\u{1B}\\", "\u{1B}[?62;1;4c", "\u{1B}[24;80R", "\u{1B}[?2026;2$y",
    "\u{1B}[I", "\u{1B}[O", "\u{1B}[8;24;80t", "\u{1B}[27;5;113~", "\u{1B}[113;5u",
  ])
  func `answers of the terminal are no keys, however they are cut`(answer: String) {
    let bytes = Array(answer.utf8)
    for cut in 2...bytes.count {
      var decoder = InputDecoder()
      decoder.take(bytes[..<cut])
      decoder.take(bytes[cut...])
      decoder.take("q".utf8)
      #expect(decoder.take() == [.key(.character("q"))], "cut after \(cut)")
    }
  }

  @Test(arguments: [
    ("rgb:ffff/ffff/ffff", true), ("rgb:0000/0000/0000", false), ("rgb:ff/ff/ff", true),
    ("rgb:f/f/f", true), ("rgb:fdfd/f6f6/e3e3", true), ("rgb:0000/2b2b/3636", false),
    ("rgba:ffff/ffff/ffff/8000", true), ("rgb:0000/ffff/0000", true), ("rgb:0/0/ffff", false),
  ])
  func `the background is light or dark, and no key, however the answer is cut`(
    colour: String, isLight: Bool
  ) {
    for end in ["\u{7}", "\u{1B}\\"] {
      let bytes = Array("a\u{1B}]11;\(colour)\(end)q".utf8)
      for cut in 0...bytes.count {
        var decoder = InputDecoder()
        decoder.awaitsAnswer = true
        decoder.take(bytes[..<cut])
        // A hiccup of the line does not end an answer, wherever it comes.
        if let patience = decoder.sequenceTimeout { #expect(patience >= .milliseconds(500)) }
        decoder.take(bytes[cut...])
        #expect(
          decoder.take() == [
            .key(.character("a")), .background(isLight: isLight), .key(.character("q")),
          ], "cut after \(cut)")
      }
    }
  }

  @Test(arguments: [
    "]11;rgb:ffff/ffff", "]11;rgb:ffff/ffff/ffff/ffff", "]11;rgb:fffff/0/0", "]11;rgb:xx/00/00",
    "]11;rgb:", "]11;?", "]111;rgb:f/f/f", "]11;white", "P11;rgb:f/f/f", "]11;rgb:f/f/-f",
  ])
  func `what is no whole answer says nothing of the background, and is no key`(answer: String) {
    #expect(inputs(Array("\u{1B}\(answer)\u{7}".utf8)).isEmpty)
  }

  @Test func `an answer that is cut off takes no key and is none`() {
    let answer = Array("\u{1B}]11;rgb:ffff/ffff/ffff\u{1B}\\".utf8)
    for cut in 2..<answer.count - 1 {
      var decoder = InputDecoder()
      decoder.take(answer[..<cut])
      decoder.take(Self.right)
      #expect(decoder.take() == [.key(.right)], "cut after \(cut)")
      #expect(inputs(Array(answer[..<cut]), Array("q".utf8)) == [.key(.character("q"))])
    }
  }

  @Test func `the background can be heard before the keys that were typed earlier`() {
    var decoder = InputDecoder()
    decoder.take("ab\u{1B}]11;rgb:f/f/f\u{7}c".utf8)
    #expect(decoder.takeBackground() == .background(isLight: true))
    #expect(decoder.takeBackground() == nil)
    #expect(decoder.take() == ["a", "b", "c"].map { .key(.character($0)) })
  }

  @Test func `an answer without an end does not take what is typed later`() {
    #expect(inputs(Array("\u{1B}]11;rgb:".utf8), Array("q".utf8)) == [.key(.character("q"))])
    let endless = [UInt8](repeating: UInt8(ascii: "1"), count: 100_000)
    for start in ["\u{1B}]", "\u{1B}["] {
      var decoder = InputDecoder()
      decoder.take(Array(start.utf8) + endless)
      #expect(decoder.take().allSatisfy { $0 == .key(.character("1")) })
      #expect(decoder.sequenceTimeout == nil)
    }
  }

  @Test func `of a burst of a thousand events of the mouse none is lost and none overtakes`() {
    let places = (1...1_000).map { Position(x: $0 % 300, y: $0 / 7) }
    let reports = places.map { "\u{1B}[<\([0, 1, 2, 64, 65][$0.x % 5]);\($0.x + 1);\($0.y + 1)M" }
    var decoder = InputDecoder()

    decoder.take(reports.joined().utf8)

    let buttons: [Mouse.Button] = [.left, .middle, .right, .wheelUp, .wheelDown]
    #expect(decoder.take() == places.map { .mouse(Mouse(buttons[$0.x % 5], at: $0)) })
  }

  @Test func `a paste is text, whatever is in it and however it is cut`() {
    let bytes = Array("\u{1B}[200~quit\r节 \u{1B}[A1\u{1B}[201~q".utf8)
    for cut in 0...bytes.count {
      var decoder = InputDecoder()
      decoder.take(bytes[..<cut])
      decoder.take(bytes[cut...])
      #expect(decoder.take() == [.paste("quit\n节 1"), .key(.character("q"))])
    }
    // A line that falters is given the same time wherever it does, also within the mark of the end.
    for cut in 6..<(bytes.count - 1) {
      var decoder = InputDecoder()
      decoder.take(bytes[..<cut])
      #expect(decoder.sequenceTimeout == .seconds(10), "cut after \(cut)")
    }
    #expect(
      inputs(Array("\u{1B}[200~never ended".utf8), Array("q".utf8)) == [
        .paste("never ended"), .key(.character("q")),
      ])
  }
}
