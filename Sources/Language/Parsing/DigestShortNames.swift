/// The short names of digests, in order: A, B, …, Z, AA, AB and so on.
///
/// The names are capitals so that they are never mistaken for stored values, such as the `a` in
/// `append x a`. The parser also accepts them in lower case, so names that spell a keyword, such as
/// `AT` or `OR`, are skipped.
package enum DigestShortNames {
  /// The language's keywords that cannot be used as digest names.
  private static let reservedWords = [
    "as", "at", "or", "and", "not", "say", "from", "null", "bogus", "empty", "votes",
  ]

  /// The maximum length of a digest name; longer words are rejected.
  static let maxLength = 4

  private static let reservedOrdinals = reservedWords.compactMap(alphabeticOrdinal).sorted()
  private static let letters: [String] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ".map(String.init)

  /// Returns the short name at a position in the sequence of names: `A` for 0, `B` for 1, and so
  /// on.
  package static func name(of index: Int) -> String {
    var ordinal = max(0, min(index, Int.max / 2))
    // Every frame asks for many names, and unoptimised `while` loops are much faster than `for` loops.
    var skippedCount: Int = 0
    while skippedCount < reservedOrdinals.count, reservedOrdinals[skippedCount] <= ordinal {
      (ordinal, skippedCount) = (ordinal + 1, skippedCount + 1)
    }
    var name: String = ""
    while ordinal >= 0 {
      name = letters[ordinal % 26] + name
      ordinal = ordinal / 26 - 1
    }
    return name
  }

  /// Returns the position of a short name, such as 0 for `A`; nil if the word is not a valid name.
  package static func index(of word: String) -> Int? {
    let lowercased = word.lowercased()
    guard word == lowercased || word == word.uppercased(), !reservedWords.contains(lowercased),
      word.unicodeScalars.count <= maxLength, let ordinal = alphabeticOrdinal(lowercased)
    else { return nil }
    return ordinal - reservedOrdinals.count { $0 < ordinal }
  }

  /// Returns the word's index in the full sequence a, b, …, z, aa, ab, …, so `a` gives 0 and `aa`
  /// gives 26.
  ///
  /// Returns nil if the word is empty or has a character outside `a` to `z`.
  private static func alphabeticOrdinal(_ word: String) -> Int? {
    var oneBasedOrdinal = 0
    for scalar in word.unicodeScalars {
      guard ("a"..."z").contains(scalar) else { return nil }
      oneBasedOrdinal = oneBasedOrdinal * 26 + Int(scalar.value) - 96
    }
    return word.isEmpty ? nil : oneBasedOrdinal - 1
  }
}
