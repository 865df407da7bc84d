internal import PBFT

/// A recursive-descent parser for the tokens of one line.
package struct Parser {
  var vocabulary: Vocabulary
  /// The line number to report in errors.
  let line: Int
  var tokens: [Token]
  private let endColumn: Int
  /// Whether the line contains a comment.
  let hasComment: Bool
  private var index = 0
  /// Whether strings are kept as written instead of being Unicode-normalised, so that a saved
  /// session replays with its original values.
  var skipsNormalisation = false
  /// Counts the logical operators, such as `and`, so that the parser can reject a condition that is
  /// too long.
  var operatorCount = 0
  /// How many `in <protocol>` clauses the parser has read, so that it can reject a command that
  /// nests too many.
  var commandNestingDepth: Int = 0

  package init(
    _ text: String, in vocabulary: Vocabulary, line: Int = 1, firstColumn: Int = 1,
    isLiteral: Bool = false
  ) throws(LanguageError) {
    var lexer = Lexer(
      text, lineNumber: line, firstColumn: firstColumn, usesOnlyASCIIDelimiters: isLiteral)
    self.vocabulary = vocabulary
    self.line = line
    endColumn = lexer.endColumn
    tokens = try lexer.tokens()
    hasComment = lexer.hasComment
  }

  package var isAtEnd: Bool { index >= tokens.count }

  /// The next token, or nil at the end of the line.
  package var next: Token? { isAtEnd ? nil : tokens[index] }

  /// The token after the next.
  var secondToken: Token? { index + 1 < tokens.count ? tokens[index + 1] : nil }

  /// The third unread token, if there is one.
  var thirdToken: Token? { index + 2 < tokens.count ? tokens[index + 2] : nil }

  /// The column of the next token, or of the end of the line.
  package var column: Int { next?.column ?? endColumn }

  package mutating func skip() { index += 1 }

  /// Returns whether the next token, converted to lower case, is the given keyword.
  func nextIs(_ word: String) -> Bool {
    // Avoid lowercasing a token that is too long to match. The factor 3 is needed because
    // lowercasing can shrink a character from three bytes to one.
    guard let next, next.kind == .word, next.text.utf8.count <= 3 * word.utf8.count else {
      return false
    }
    return next.text.lowercased() == word
  }

  func nextIs(sign: String) -> Bool {
    guard let next, next.kind == .punctuation else { return false }
    return next.text == sign
  }

  /// Consumes the keyword if it is next, and returns whether it was.
  package mutating func consume(_ word: String) -> Bool {
    let found = nextIs(word)
    if found { skip() }
    return found
  }

  mutating func consume(sign: String) -> Bool {
    let found = nextIs(sign: sign)
    if found { skip() }
    return found
  }

  /// Consumes and returns the next token if it is a word; otherwise throws an error that says what
  /// was expected.
  mutating func expectWord(_ expected: String, among words: [String] = []) throws(LanguageError)
    -> Token
  {
    guard let next, next.kind == .word else { throw unexpectedTokenError(expected, among: words) }
    skip()
    return next
  }

  /// Consumes a word and converts it with `convert`, or throws if the conversion fails.
  ///
  /// `noun` completes the error message: "a view" gives `"x" is not a view`.
  mutating func expectWord<Value>(
    as noun: String, _ expected: String, among words: [String] = [], convert: (String) -> Value?
  ) throws(LanguageError) -> Value {
    let token: Token = try expectWord(expected, among: words)
    guard let value = convert(token.text) else {
      throw parseError("\(token.quotedExcerpt) is not \(noun)", at: token, expected, among: words)
    }
    return value
  }

  /// Consumes a natural number within `range`, or throws for any other word.
  ///
  /// `noun` completes the error message: "a step" gives `"x" is not a step`.
  mutating func expectNumber(
    as noun: String, _ expected: String, in range: ClosedRange<Int> = 0...maxNumber
  ) throws(LanguageError) -> Int {
    try expectWord(as: noun, expected) {
      naturalNumber($0).flatMap { range.contains($0) ? $0 : nil }
    }
  }

  /// Consumes the punctuation token, or throws if it is not next.
  mutating func expect(sign: String, _ expected: String) throws(LanguageError) {
    if !consume(sign: sign) { throw unexpectedTokenError(expected) }
  }

  /// Throws if any token is left on the line.
  package func expectEnd() throws(LanguageError) {
    if !isAtEnd { throw unexpectedTokenError("the end of the line") }
  }

  /// Returns an error for an unexpected next token, or for a line that ends too early.
  func unexpectedTokenError(_ expected: String, among words: [String] = []) -> LanguageError {
    guard let next else {
      return LanguageError(
        line: line, column: endColumn, problem: "the line ends too early", expected: expected)
    }
    return parseError("unexpected \(next.quotedExcerpt)", at: next, expected, among: words)
  }

  /// Returns an error at the token, with a suggestion if one of `words` has a similar spelling.
  func parseError(
    _ problem: String, at token: Token, _ expected: String? = nil, among words: [String] = []
  ) -> LanguageError {
    LanguageError(
      line: line, column: token.column, problem: problem, expected: expected,
      closestValidWord: nearestWord(to: token.text, among: words))
  }
}
