/// Returns whether a scalar is punctuation that forms its own token outside quotation marks.
private func isPunctuation(_ scalar: Unicode.Scalar) -> Bool {
  switch scalar {
  case "(", ")", "<", ">", "|", ",", "*", "+", "=", "%": true
  default: false
  }
}

/// Splits one line into tokens.
struct Lexer {
  private let scalars: [Unicode.Scalar]
  private let lineNumber: Int
  /// The column of the source line at which `scalars` starts, counting from 1.
  private let firstColumn: Int
  /// Whether curly quotation marks and non-ASCII spaces are read as ordinary characters, rather
  /// than as quotes and separators.
  private let usesOnlyASCIIDelimiters: Bool
  private var index = 0
  /// Whether the line is a Markdown code fence, or `tokens()` has found a comment in it.
  private(set) var hasComment: Bool
  /// The number of combining marks on the most recent letter.
  private var combiningMarkCount = 0

  /// The maximum number of combining marks on one letter, as in Unicode's stream-safe text format.
  ///
  /// String comparison takes quadratic time in the number of marks, and natural languages need
  /// fewer than ten.
  private static let maxCombiningMarks = 30

  init(_ text: String, lineNumber: Int, firstColumn: Int = 1, usesOnlyASCIIDelimiters: Bool = false)
  {
    let allScalars: Substring.UnicodeScalarView = text[...].unicodeScalars
    let command: Substring.UnicodeScalarView =
      usesOnlyASCIIDelimiters ? allScalars : TextNormalizer.command(in: text)
    scalars = Array(command)
    self.lineNumber = lineNumber
    self.usesOnlyASCIIDelimiters = usesOnlyASCIIDelimiters
    self.firstColumn = firstColumn + allScalars[..<command.startIndex].count
    // Treat a Markdown code fence as a comment: like a comment, it is lost when the parsed file is
    // saved.
    hasComment = command.isEmpty && allScalars.contains { $0 == "`" || $0 == "~" }
  }

  /// The comment at which `tokens()` has stopped, with its `#`.
  var comment: String? {
    guard hasComment, index < scalars.count else { return nil }
    return String(String.UnicodeScalarView(scalars[index...]))
  }

  /// The column after the last scalar.
  var endColumn: Int { firstColumn + scalars.count }

  private var column: Int { firstColumn + index }

  /// Returns all tokens of the line.
  ///
  /// A `#` at the start of the line or after a space starts a comment, unless a digit follows, as
  /// in the message number `#31`.
  mutating func tokens() throws(LanguageError) -> [Token] {
    var tokens: [Token] = []
    while index < scalars.count {
      let scalar = scalars[index]
      if isWhitespace(scalar)
        || (!usesOnlyASCIIDelimiters && TextNormalizer.isInvisible(scalar))
      {
        index += 1
      } else if startsComment(isFirstToken: tokens.isEmpty) {
        hasComment = true
        break
      } else if Self.isControl(scalar) {
        throw unprintableCharacterError(scalar)
      } else if isQuote(scalar) || (scalar == "‘" && closingSingleQuoteIndex != nil) {
        tokens.append(try quotedToken())
      } else if let length = arrowLength {
        tokens.append(Token(kind: .punctuation, text: scalar == "<" ? "<>" : ">", column: column))
        index += length
      } else if isPunctuation(scalar) {
        tokens.append(punctuationToken(scalar))
      } else {
        tokens.append(try wordToken())
      }
    }
    return tokens
  }

  private func startsComment(isFirstToken: Bool) -> Bool {
    if isFirstToken, scalars[index] == "＃" { return true }
    guard scalars[index] == "#", index == 0 || isWhitespace(scalars[index - 1]) else {
      return false
    }
    return index + 1 >= scalars.count || !("0"..."9").contains(scalars[index + 1])
  }

  /// The length of the arrow, such as `->` or `<->`, at the current position; nil if there is none.
  ///
  /// A dash before `>` has no other meaning in the language, so it is safe to read it as an arrow.
  private var arrowLength: Int? {
    var end: Int = scalars[index] == "<" ? index + 1 : index
    let firstDashIndex: Int = end
    while end < min(scalars.count, firstDashIndex + 3), "-–—".unicodeScalars.contains(scalars[end])
    {
      end += 1
    }
    return end > firstDashIndex && end < scalars.count && scalars[end] == ">"
      ? end + 1 - index : nil
  }

  private mutating func punctuationToken(_ scalar: Unicode.Scalar) -> Token {
    let startColumn = column
    index += 1
    if scalar == "<", index < scalars.count, scalars[index] == ">" {
      index += 1
      return Token(kind: .punctuation, text: "<>", column: startColumn)
    }
    return Token(kind: .punctuation, text: String(scalar), column: startColumn)
  }

  private mutating func wordToken() throws(LanguageError) -> Token {
    let startColumn = column
    var bytes: [UInt8] = []
    while index < scalars.count {
      let scalar = scalars[index]
      if isWhitespace(scalar) || Self.isControl(scalar) || isQuote(scalar)
        || isPunctuation(scalar)
      {
        break
      }
      if scalar == "-" || scalar.value > 0x7f, arrowLength != nil { break }
      try append(scalar, to: &bytes, at: column)
      index += 1
    }
    var text: String.UnicodeScalarView = String(decoding: bytes, as: UTF8.self).unicodeScalars
    while !usesOnlyASCIIDelimiters, let last = text.last, TextNormalizer.isInvisible(last) {
      text.removeLast()
    }
    return Token(kind: .word, text: String(text), column: startColumn)
  }

  private mutating func quotedToken() throws(LanguageError) -> Token {
    let startColumn = column
    let opensWithStraightQuote: Bool = scalars[index] == "\""
    let closingIndex: Int? = scalars[index] == "‘" ? closingSingleQuoteIndex : closingQuoteIndex
    index += 1
    var bytes: [UInt8] = []
    while index < scalars.count {
      var scalar = scalars[index]
      if Self.isControl(scalar) { throw unprintableCharacterError(scalar) }
      if !opensWithStraightQuote, scalar != "\t", isWhitespace(scalar) { scalar = " " }
      let scalarColumn = column
      index += 1
      if index - 1 == closingIndex {
        return Token(
          kind: .quoted, text: String(decoding: bytes, as: UTF8.self), column: startColumn)
      }
      try append(scalar == "\\" ? try escapedScalar() : scalar, to: &bytes, at: scalarColumn)
    }
    throw parseError("this quotation mark is never closed", "a closing \"", at: startColumn)
  }

  /// The index of the quotation mark that closes the double quote at the current position.
  ///
  /// Straight quotes normally pair with straight ones, and curly with curly. A mismatched pair such
  /// as `"a”` is accepted as a last resort, if its closing mark ends a word.
  private var closingQuoteIndex: Int? {
    let openingQuote: Unicode.Scalar = scalars[index]
    var mismatchedQuoteIndex: Int?
    var nestingDepth: Int = 0
    var position: Int = index + 1
    while position < scalars.count {
      let scalar: Unicode.Scalar = scalars[position]
      if scalar == "\\" {
        position += 1
      } else if isQuote(scalar) {
        if (scalar == "\"") != (openingQuote == "\"") {
          mismatchedQuoteIndex = mismatchedQuoteIndex ?? position
        } else if openingQuote == "“", scalar == "“", !endsWord(position) {
          nestingDepth += 1
        } else {
          if nestingDepth == 0 { return position }
          nestingDepth -= 1
        }
      }
      position += 1
    }
    return mismatchedQuoteIndex.flatMap { endsWord($0) ? $0 : nil }
  }

  /// The index of the `’` that closes the `‘` at the current position.
  ///
  /// A `’` inside a word is an apostrophe.
  private var closingSingleQuoteIndex: Int? {
    guard !usesOnlyASCIIDelimiters else { return nil }
    let end: Int = min(scalars.count, index + 2 * Scenario.maxTextLength)
    return (index + 1..<end).first { scalars[$0] == "’" && endsWord($0) }
  }

  private func endsWord(_ position: Int) -> Bool {
    position + 1 == scalars.count || isWhitespace(scalars[position + 1])
      || scalars[position + 1] == ")"
  }

  private mutating func append(
    _ scalar: Unicode.Scalar, to bytes: inout [UInt8], at column: Int
  ) throws(LanguageError) {
    let isCombiningMark =
      scalar.value >= 0x300 && scalar.properties.canonicalCombiningClass != .notReordered
    combiningMarkCount = isCombiningMark ? combiningMarkCount + 1 : 0
    if combiningMarkCount > Self.maxCombiningMarks {
      throw parseError(
        "a letter has too many combining marks", "at most \(Self.maxCombiningMarks) on one letter",
        at: column)
    }
    if scalar.isASCII { bytes.append(UInt8(ascii: scalar)) } else { bytes += scalar.utf8 }
  }

  private mutating func escapedScalar() throws(LanguageError) -> Unicode.Scalar {
    let startColumn = column - 1
    guard index < scalars.count else {
      throw parseError("the line ends after \\", Self.validEscapesText, at: startColumn)
    }
    let scalar = scalars[index]
    index += 1
    switch scalar {
    case "\"", "\\": return scalar
    case "n": return "\n"
    case "t": return "\t"
    case "u": return try unicodeEscape(from: startColumn)
    default:
      throw parseError(
        "unknown escape sequence \\\(scalar)", Self.validEscapesText, at: startColumn)
    }
  }

  /// Parses the hexadecimal code point of an escape such as `\u{1f}`.
  private mutating func unicodeEscape(from startColumn: Int) throws(LanguageError) -> Unicode.Scalar
  {
    var digits = ""
    if index < scalars.count, scalars[index] == "{" {
      index += 1
      while index < scalars.count, scalars[index] != "}", digits.unicodeScalars.count < 8 {
        digits.unicodeScalars.append(scalars[index])
        index += 1
      }
      if index < scalars.count, scalars[index] == "}" {
        index += 1
        if let number = UInt32(digits, radix: 16), let scalar = Unicode.Scalar(number) {
          return scalar
        }
      }
    }
    throw parseError(
      "\\u is not followed by a valid code point", "an escape such as \\u{e9}", at: startColumn)
  }

  private static let validEscapesText = "\\\", \\\\, \\n, \\t or \\u{…}"

  private func parseError(_ problem: String, _ expected: String, at column: Int) -> LanguageError {
    LanguageError(line: lineNumber, column: column, problem: problem, expected: expected)
  }

  private func isWhitespace(_ scalar: Unicode.Scalar) -> Bool {
    TextNormalizer.isSpace(scalar) && (!usesOnlyASCIIDelimiters || scalar.isASCII)
  }

  private func isQuote(_ scalar: Unicode.Scalar) -> Bool {
    scalar == "\"" || (!usesOnlyASCIIDelimiters && TextNormalizer.isCurlyQuote(scalar))
  }

  /// Returns whether the scalar is a control character other than a tab.
  static func isControl(_ scalar: Unicode.Scalar) -> Bool {
    scalar != "\t" && (scalar.value < 0x20 || (scalar.value >= 0x7f && scalar.value <= 0x9f))
  }

  private func unprintableCharacterError(_ scalar: Unicode.Scalar) -> LanguageError {
    scalar == .invalidByte
      ? parseError("these bytes are not UTF-8", "a file that is saved as UTF-8", at: column)
      : parseError(
        "the control character U+\(Self.hexadecimal(scalar)) is not allowed", "printable text",
        at: column)
  }

  static func hexadecimal(_ scalar: Unicode.Scalar) -> String {
    String(scalar.value, radix: 16, uppercase: true).leftPadded(4, with: "0")
  }
}
