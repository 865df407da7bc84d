internal import Language

/// The smallest unit of a typed line for pattern matching: a run of letters, a number or one
/// punctuation mark.
///
/// `Replica_0` splits into `replica` and `0`, and `500ms` into `500` and `ms`. A pattern therefore
/// matches whether the user writes spaces, hyphens or underscores.
struct Term {
  /// The term's text in lower case; empty for a quoted string, so that quoted text is never taken
  /// for a keyword.
  let text: String
  /// The token that contains this term, as it was typed.
  let token: Token
  let startsToken: Bool
  /// Whether the term is punctuation that may be ignored when the line is matched against a command
  /// pattern.
  var isPunctuation: Bool

  /// The maximum length of a line that can be interpreted, in UTF-8 bytes.
  private static let maxLineLength: Int = 400
  private static let maxTerms: Int = 80

  private static let punctuation: Set<String> = ["(", ")", "[", "]", "{", "}", ",", ":", ";", "!"]

  /// The terms of a line; nil if it is too long to interpret or cannot be split into tokens.
  static func split(line: String) -> [Term]? {
    guard line.utf8.count <= maxLineLength, var parser = try? Parser(line, in: Vocabulary()) else {
      return nil
    }
    var terms: [Term] = []
    while let token = parser.next {
      parser.skip()
      let pieces: [String] =
        token.kind == .quoted ? [""] : pieces(of: plainSpelling(of: token.text))
      terms += pieces.enumerated().map { index, text in
        Term(
          text: text, token: token, startsToken: index == 0,
          isPunctuation: punctuation.contains(text))
      }
    }
    guard terms.count <= maxTerms else { return nil }
    // A decimal comma must not be skipped as punctuation. Otherwise `1,5s` (1.5 seconds) would be
    // read as two values, `1` and `5s`.
    for index in terms.indices.dropLast() where terms[index].text == "," {
      let next: Term = terms[index + 1]
      let isAdjacent: Bool = next.token.column == terms[index].token.column + 1
      let precedesNumberWithUnit: Bool = index + 2 < terms.count && !terms[index + 2].startsToken
      let precedesOneOrTwoDigits: Bool = naturalNumber(next.text) != nil && next.text.count < 3
      let followsNumber: Bool = index > 0 && naturalNumber(terms[index - 1].token.text) != nil
      if isAdjacent, followsNumber, precedesNumberWithUnit || precedesOneOrTwoDigits {
        terms[index].isPunctuation = false
      }
    }
    return terms
  }

  /// Returns a word in lower case, with ASCII in place of typographic hyphens and arrows.
  private static func plainSpelling(of word: String) -> String {
    word.lowercased().unicodeScalars.map { TextNormalizer.asciiPunctuation($0) ?? String($0) }
      .joined()
  }

  private static func pieces(of word: String) -> [String] {
    var rest: Substring = word[...]
    if rest.count > 1, rest.hasSuffix(".") { rest.removeLast() }
    var pieces: [String] = []
    while let first = rest.first {
      let piece: Substring =
        first.isLetter
        ? rest.prefix(while: \.isLetter)
        : isNumeric(first) ? rest.prefix(while: isNumeric) : rest.prefix(1)
      rest = rest[piece.endIndex...]
      // Drop a hyphen or underscore only if it follows a letter. A hyphen after a number denotes a
      // link, as in `R0-R1`, and a leading hyphen is a minus sign.
      let isWordSeparator: Bool = "-_".contains(first) && pieces.last?.first?.isLetter == true
      if !isWordSeparator { pieces.append(String(piece)) }
    }
    return pieces
  }

  private static func isNumeric(_ character: Character) -> Bool {
    character.isNumber || character == "."
  }
}
