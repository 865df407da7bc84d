/// Refuses a scenario with too many commands at once, where the parser would take many seconds.
extension TextLimits {
  /// Returns the number of a line by which a scenario has exceeded `maxCommandCount`.
  ///
  /// It counts only lines that are certainly commands, so the parser still checks the limit. A
  /// lecture is left to the parser, and so is a session, whose beginning can be loaded.
  package static func lineOfExcessCommand(in bytes: [UInt8]) -> Int? {
    let count: Int = bytes.count
    guard count > 2 * maxCommandCount else { return nil }
    // A word is packed into a number, because making a string of each takes seconds.
    func packed(_ word: String) -> UInt64 { word.utf8.reduce(0) { $0 << 8 | UInt64($1) } }
    let headingWords = Set(ScenarioHeading.keywords.map(packed))
    let (part, session) = (packed("part"), packed("session"))
    return bytes.withUnsafeBufferPointer { buffer in
      guard let base = buffer.baseAddress else { return nil }
      var index: Int = 0
      var lineNumber: Int = 0
      var commandCount: Int = 0
      // A file with more lines is refused for that reason.
      while index < count, lineNumber < maxLineCount {
        lineNumber += 1
        while index < count, base[index] == 0x20 || base[index] == 0x09 { index += 1 }
        var word: UInt64 = 0
        // Setting the bit 0x20 gives the lower case of an ASCII letter.
        while index < count, base[index] | 0x20 >= 0x61, base[index] | 0x20 <= 0x7A {
          word = word &<< 8 | UInt64(truncatingIfNeeded: base[index] | 0x20)
          index += 1
        }
        if word == part || word == session { return nil }
        if word != 0, !headingWords.contains(word) { commandCount += 1 }
        if commandCount > maxCommandCount { return lineNumber }
        while index < count, base[index] != 0x0A { index += 1 }
        index += 1
      }
      return nil
    }
  }
}

extension LanguageError {
  package static func tooManyCommands(line: Int) -> LanguageError {
    LanguageError(
      line: line, column: 1, problem: "the file has too many commands",
      expected: "at most \(TextLimits.maxCommandCount / 1_000_000) million")
  }
}
