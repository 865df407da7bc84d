/// Parsing of a whole line, with retries that convert Unicode arrows and full-width characters to
/// ASCII.
extension Parser {
  package typealias ParseFunction<Value> = (inout Parser) throws(LanguageError) -> Value

  /// The maximum number of successful conversions to ASCII in one line.
  private static let maxASCIIConversions: Int = 200

  private static let firstNonLatinLetter: Unicode.Scalar = "\u{370}"

  /// Parses the whole line with `read`, tolerating Unicode arrows and full-width characters.
  ///
  /// If parsing fails, words near the error are converted to ASCII and the line is parsed again. A
  /// conversion is kept only if parsing then gets further. Very long lines are not converted, nor
  /// are valid lines such as `put x 你好，世界`.
  package func parseLine<Value>(_ read: ParseFunction<Value>) throws(LanguageError) -> Value {
    var parser: Parser = self
    var result: Result<Value, LanguageError> = attempt(read)
    for _ in 0..<Self.maxASCIIConversions {
      guard case .failure(let error) = result, tokens.count <= 5 * Self.maxASCIIConversions,
        let betterAttempt = parser.retryWithASCII(after: error, read)
      else { break }
      (parser, result) = betterAttempt
    }
    switch result {
    case .success(let value): return value
    case .failure(let error):
      throw parser.decimalCommaError(at: error, read) ?? parser.addingCharacterName(in: error)
    }
  }

  private func attempt<Value>(_ read: ParseFunction<Value>) -> Result<Value, LanguageError> {
    var parser: Parser = self
    do throws(LanguageError) {
      let value: Value = try read(&parser)
      try parser.expectEnd()
      return .success(value)
    } catch { return .failure(error) }
  }

  /// Converts words near the error to ASCII, and returns the first attempt that parses past the
  /// error.
  private func retryWithASCII<Value>(
    after error: LanguageError, _ read: ParseFunction<Value>
  ) -> (Parser, Result<Value, LanguageError>)? {
    guard let tokenIndex = tokens.lastIndex(where: { $0.column <= error.column }) else {
      return nil
    }
    let nearbyIndices: Range<Int> = (tokenIndex - 3..<tokenIndex + 4).clamped(to: tokens.indices)
    let indicesByDistance: [Int] = nearbyIndices.sorted {
      (abs($0 - tokenIndex), $1) < (abs($1 - tokenIndex), $0)
    }
    guard indicesByDistance.contains(where: { tokens[$0].firstNonASCII != nil }) else { return nil }
    for range in indicesByDistance.map({ $0..<$0 + 1 }) + [tokenIndex..<nearbyIndices.upperBound] {
      for withLetters in [false, true] {
        let parser: Parser = convertingToASCII(range, withLetters: withLetters)
        guard parser.tokens != tokens else { continue }
        let result: Result<Value, LanguageError> = parser.attempt(read)
        if case .failure(let newError) = result, newError.column <= error.column { continue }
        return (parser, result)
      }
    }
    return nil
  }

  /// Returns a copy of the parser in which the punctuation of the tokens in `range` is converted to
  /// ASCII.
  ///
  /// If `withLetters` is true, full-width letters and digits are converted too.
  private func convertingToASCII(_ range: Range<Int>, withLetters: Bool) -> Parser {
    var parser: Parser = self
    for tokenIndex in range.reversed() where tokens[tokenIndex].firstNonASCII != nil {
      let asciiPieces: [String] = tokens[tokenIndex].text.unicodeScalars.map { scalar in
        let letter: Character? = withLetters ? TextNormalizer.asciiFromFullWidth(scalar) : nil
        return TextNormalizer.asciiPunctuation(scalar) ?? String(letter ?? Character(scalar))
      }
      var lexer: Lexer = Lexer(
        asciiPieces.joined(), lineNumber: line, firstColumn: tokens[tokenIndex].column,
        usesOnlyASCIIDelimiters: true)
      guard let convertedTokens = try? lexer.tokens() else { continue }
      parser.tokens[tokenIndex..<(lexer.hasComment ? parser.tokens.count : tokenIndex + 1)] =
        convertedTokens[...]
    }
    return parser
  }

  /// Returns a specific error if the line's only mistake is a comma in a number, as in `1,5s`;
  /// otherwise nil.
  ///
  /// Commas are rejected because `1,500s` is ambiguous.
  private func decimalCommaError<Value>(
    at error: LanguageError, _ read: ParseFunction<Value>
  ) -> LanguageError? {
    guard let tokenIndex = tokens.lastIndex(where: { $0.column <= error.column }) else {
      return nil
    }
    for commaIndex in tokenIndex...tokenIndex + 1
    where commaIndex > 0 && commaIndex + 1 < tokens.count {
      let (tokenBefore, tokenAfter): (Token, Token) = (
        tokens[commaIndex - 1], tokens[commaIndex + 1]
      )
      guard tokens[commaIndex].kind == .punctuation, tokens[commaIndex].text == ",",
        naturalNumber(tokenBefore.text) != nil,
        tokenAfter.column == tokenBefore.column + tokenBefore.text.count + 1
      else { continue }
      let digitCount: Int = tokenAfter.text.prefix(while: \.isNumber).count
      let separators: [String] = digitCount == 3 && tokenBefore.text != "0" ? ["", "."] : ["."]
      let validSpellings: [String] = separators.map { tokenBefore.text + $0 + tokenAfter.text }
        .filter { number in
          var parser: Parser = self
          parser.tokens[commaIndex - 1...commaIndex + 1] = [
            Token(kind: .word, text: number, column: tokenBefore.column)
          ]
          return digitCount > 0 && (try? parser.attempt(read).get()) != nil
        }
      guard let firstSpelling = validSpellings.first else { continue }
      return LanguageError(
        line: line, column: tokenBefore.column, problem: "a number cannot contain a comma",
        expected: validSpellings.count > 1 ? validSpellings.joined(separator: " or ") : nil,
        closestValidWord: validSpellings.count > 1 ? nil : firstSpelling)
    }
    return nil
  }

  /// Extends `error` with the Unicode name of a character that the user may have overlooked.
  ///
  /// For example, `сrash` looks correct but starts with a Cyrillic letter. Only the rejected word's
  /// first non-ASCII character is considered. Letters that look intentional, as in `é` or `你好`, are
  /// not reported.
  private func addingCharacterName(in error: LanguageError) -> LanguageError {
    guard let token = tokens.first(where: { $0.column == error.column }),
      error.problem.contains(token.quotedExcerpt), let scalar = token.firstNonASCII,
      !scalar.properties.isAlphabetic
        || (scalar >= Self.firstNonLatinLetter && token.text.utf8.contains { $0 < 0x80 })
    else { return error }
    let name: String = scalar.properties.name.map { " \($0)" } ?? ""
    return LanguageError(
      line: line, column: error.column,
      problem: "\(error.problem) (it contains U+\(Lexer.hexadecimal(scalar))\(name))",
      expected: error.expected, closestValidWord: error.closestValidWord)
  }
}

extension Token {
  /// The token's first non-ASCII scalar; nil if there is none or the token is not a word.
  fileprivate var firstNonASCII: Unicode.Scalar? {
    kind == .word ? text.unicodeScalars.first { !$0.isASCII } : nil
  }
}
