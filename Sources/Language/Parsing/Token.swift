/// A word, quoted string or punctuation mark, with its column.
package struct Token: Hashable, Sendable {
  package enum Kind: Hashable, Sendable {
    case word
    /// A quoted string, with the quotation marks removed and the escapes resolved.
    case quoted
    /// A punctuation mark, such as `>` or `,`.
    case punctuation
    /// The place at the end of a partly typed line for which completions are wanted.
    case cursor
  }

  package let kind: Kind
  package let text: String
  /// The token's column, counted from one in Unicode scalars.
  package let column: Int

  /// The token's `excerpt` in quotation marks, for error messages.
  package var quotedExcerpt: String { "\"\(excerpt)\"" }

  /// The token's text, truncated if it is long.
  var excerpt: String {
    let beginning = text.unicodeScalars.prefix(Self.maxExcerptLength)
    return beginning.endIndex == text.endIndex ? text : String(beginning.dropLast()) + "…"
  }

  /// The maximum length, in Unicode scalars, of the token text quoted in an error message.
  private static let maxExcerptLength = 60
}
