internal import Cells

/// A search in which a capital acted as a shortcut, although it may be the start of a word.
struct InterruptedSearch: Sendable {
  let tab: Tab
  /// The search text, including the capital.
  let filter: SearchFilter

  /// The pairs of consonants that start with the key of a tab and can start a word.
  private static let initialConsonants: [String] = [
    "Ch", "Cl", "Cr", "Dr", "Th", "Tr", "Tw",
  ]

  /// Returns the search text with one more letter; nil if no word starts with the two letters.
  func continued(with key: Key) -> SearchFilter? {
    guard case .character(let letter) = key, let longer = filter.applying(key),
      "aeiou".contains(letter) || Self.initialConsonants.contains(where: longer.text.hasSuffix)
    else { return nil }
    return longer
  }
}
