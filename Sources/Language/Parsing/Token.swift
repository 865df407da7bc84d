/// A word, a text in quotation marks or a sign, and where it stands.
struct Token: Hashable, Sendable {
  enum Kind: Hashable, Sendable {
    case word
    /// A text in quotation marks, without them and with its escapes resolved.
    case quoted
    case sign
  }

  let kind: Kind
  let text: String
  /// Counted from one, in Unicode scalars.
  let column: Int

  /// The token as a mistake quotes it.
  var shown: String { "\"\(excerpt)\"" }

  /// The text, or the beginning of a long one.
  var excerpt: String {
    let beginning = text.unicodeScalars.prefix(Self.longestExcerpt)
    return beginning.endIndex == text.endIndex ? text : String(beginning.dropLast()) + "…"
  }

  /// The most scalars of a token that a mistake quotes.
  private static let longestExcerpt = 60
}
