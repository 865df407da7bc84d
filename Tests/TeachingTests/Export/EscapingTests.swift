import FileFormats
import Foundation
import SeedSupport
import Simulation
import Testing

#if canImport(FoundationXML)
  import FoundationXML
#endif

/// Tests escaping with fixed examples and random strings.
///
/// Each random string is escaped, unescaped by the rules of the output format, and compared with
/// the original. Most formats replace control characters with visible text.
@Suite struct `Escaping for output formats` {
  /// Markup characters, ordinary text, and Unicode scalars that merge with a neighbour into one
  /// `Character`, such as joiners and combining marks.
  private static let printableScalars = Array(
    "&<>\"'\\#~={}:%[]*_`|$-+1.) an\t\n\u{200d}\u{301}\u{fe0f}\u{20e3}\u{600}é你😀".unicodeScalars)

  /// Maps control characters that some formats forbid to their visible replacements.
  private static let controlReplacements: [Unicode.Scalar: String] = [
    "\0": #"\u{0000}"#, "\r": #"\u{000D}"#, "\u{1b}": #"\u{001B}"#, "\u{85}": #"\u{0085}"#,
    "\u{2028}": #"\u{2028}"#, "\u{202e}": #"\u{202E}"#,
  ]

  /// Checks `property` on seeded random strings.
  ///
  /// The closure receives each string twice: unchanged, and with its control scalars replaced by
  /// visible escapes.
  private func checkRandomStrings(_ property: (_ text: String, _ spelt: String) throws -> Bool)
    rethrows
  {
    let alphabet = Self.printableScalars + Self.controlReplacements.keys.sorted()
    for seed in Seeds.sweep(1...300) {
      var randomSource = RandomSource(seed)
      let scalars = (0..<randomSource.integerBelow(16)).map { _ in
        randomSource.randomElement(of: alphabet)
      }
      let text = scalars.map(String.init).joined()
      if try !property(text, scalars.map { Self.controlReplacements[$0] ?? String($0) }.joined()) {
        fail("\(text.debugDescription) does not survive", seed)
      }
    }
  }

  /// Removes backslash escapes from `text`.
  ///
  /// Returns nil if a scalar in `special` is not escaped, or if the last escape is incomplete. The
  /// parameter `backslashN` is the scalar that the escape `\n` stands for.
  private func unescaped(_ text: String, special: String, backslashN: Unicode.Scalar = "n")
    -> [UInt8]?
  {
    var (remainingScalars, result) = (text.unicodeScalars[...], "")
    while let scalar = remainingScalars.popFirst() {
      if scalar == "\\" {
        guard let next = remainingScalars.popFirst() else { return nil }
        result.unicodeScalars.append(next == "n" ? backslashN : next)
      } else if special.unicodeScalars.contains(scalar) {
        return nil
      } else {
        result.unicodeScalars.append(scalar)
      }
    }
    return Array(result.utf8)
  }

  private func replace(_ old: String, with new: String, in text: String) -> String {
    text.replacingOccurrences(of: old, with: new, options: .literal)
  }

  @Test func `escaped text round-trips through XML elements and attributes`() throws {
    try checkRandomStrings { text, withVisibleControls in
      let escaped = "x\(text)\u{ffff}".escapedForXML
      let root = try XMLDocument(data: Data("<a b=\"\(escaped)\">\(escaped)</a>".utf8))
        .rootElement()
      return [root?.stringValue, root?.attribute(forName: "b")?.stringValue].allSatisfy {
        $0?.utf8.elementsEqual("x\(withVisibleControls)\u{fffd}".utf8) == true
      }
    }
  }

  @Test func `escaped text round-trips through both JSONDecoder and this project's JSON parser`()
    throws
  {
    try checkRandomStrings { text, _ in
      let json = JSON.array([.string(text)]).text
      return try JSONDecoder().decode([String].self, from: Data(json.utf8))[0].utf8
        .elementsEqual(text.utf8)
        && JSON(parsing: Array(json.utf8)) == .array([.string(text)])
        && !json.unicodeScalars.contains { Self.controlReplacements[$0] != nil }
    }
  }

  @Test func `text escaped for TAP test reports has no unescaped # and no line break`() {
    checkRandomStrings { text, withVisibleControls in
      unescaped(text.escapedForTAP, special: "#\n")
        == Array(replace("\n", with: #"\n"#, in: withVisibleControls).utf8)
    }
  }

  @Test func `text escaped for Moodle's GIFT format contains no unescaped syntax`() {
    checkRandomStrings { text, withVisibleControls in
      unescaped(text.escapedForGIFT, special: "~=#{}:\n", backslashN: "\n")
        == Array("[plain]\(withVisibleControls)".utf8)
    }
  }

  @Test func `text escaped for Markdown contains no inline markup`() {
    checkRandomStrings { text, withVisibleControls in
      let escaped = replace("<br>", with: "\n", in: "x\(text)".escapedForMarkdown)
      return unescaped(escaped, special: "`*_[]<>#|&~$") == Array("x\(withVisibleControls)".utf8)
    }
  }

  @Test(arguments: [
    ("- a", #"\- a"#), ("+ a", #"\+ a"#), ("---", #"\---"#), ("===", #"\==="#),
    ("12. a", #"12\. a"#), ("1)", #"1\)"#), ("    a", "&#32;   a"), ("\ta", "&#9;a"),
    ("a\n# b", ##"a<br>\# b"##), ("4.2, n - f = 3. Yes", "4.2, n - f = 3. Yes"), ("12", "12"),
  ])
  func `text escaped for Markdown cannot start a list, heading or code block`(
    text: String, escaped: String
  ) {
    #expect(text.escapedForMarkdown == escaped)
  }

  @Test(arguments: [
    ("a/b.pbft", "a/b.pbft"), ("", "''"), ("a b", "'a b'"), ("a'\u{301};b", "'a'\\''\u{301};b'"),
  ])
  func `a shell argument is quoted if it is empty or contains special characters`(
    text: String, word: String
  ) {
    #expect(text.quotedForShell == word)
  }
}
