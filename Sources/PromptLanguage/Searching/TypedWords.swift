/// The typed words that an entry must account for, if Enter is to apply it at once.
package struct TypedWords: Sendable {
  private static let articles: Set<String> = ["a", "an", "the"]
  /// A row's word that a typed word stands for; the protocols have different names for the same roles.
  private static let equivalents: [String: String] = [
    "leader": "primary", "primary": "leader", "follower": "backup", "backup": "follower",
    "without": "no",
  ]
  /// A shorter text is a search, and a longer one may be a statement.
  private static let minWordsInSentence: Int = 3

  private let words: [String]
  /// The stems of the words, apart from those such as "is".
  let significantStems: Set<String>
  /// The whole text without its spaces and hyphens.
  let name: String
  /// Whether the text is only one or two words, without a replica, a number or a negation.
  private let isShortSearch: Bool
  private let isAffirmativeSentence: Bool

  /// `words` are those words of `text` that no field has taken.
  package init(_ words: [String], of text: String) {
    let all = SearchTerms.words(in: text)
    let withoutArticles = words.filter { !Self.articles.contains($0) }
    self.words = withoutArticles.isEmpty ? words : withoutArticles
    significantStems = Set(SearchTerms.stems(in: words.joined(separator: " ")))
    name = all.joined()
    let isSentence = all.count >= Self.minWordsInSentence
    isShortSearch = !isSentence && words.count == all.count && !SentenceTerms.hasNegation(all)
    isAffirmativeSentence = isSentence && !SentenceTerms.hasNegation(all)
  }

  /// Returns a match if each typed word begins a word of the wording, and neither denies the other.
  func match(_ wording: [String], as source: WordMatch.Source) -> WordMatch? {
    guard words.allSatisfy({ Self.word($0, beginsOneOf: wording) }) else { return nil }
    let isWordingNegated = SentenceTerms.hasNegation(wording)
    // "No" begins "node", but only a last word may be incomplete in that way.
    let isTextNegated = SentenceTerms.hasNegation(words.dropLast())
    let dropsNegation = isWordingNegated && isAffirmativeSentence
    let addsNegation = isTextNegated && !isWordingNegated
    guard !dropsNegation, !addsNegation else { return nil }
    let stems = Set(wording.map(SearchTerms.stem))
    let hasWholeWords = words.allSatisfy { stems.contains(SearchTerms.stem($0)) }
    return WordMatch(source: source, hasWholeWords: hasWholeWords)
  }

  /// The menu does not show a phrasing, so a sentence must have most of its words.
  ///
  /// Otherwise "the primary is honest" would stand for "the primary is honest but very slow".
  func match(phrasing: [String]) -> WordMatch? {
    guard let match = match(phrasing, as: .partOfPhrasing) else { return nil }
    if isShortSearch { return match }
    let expected = phrasing.filter { !Self.articles.contains($0) }
    let typedCount = expected.count(where: isTyped)
    if typedCount == expected.count {
      return WordMatch(source: .wholePhrasing, hasWholeWords: true)
    }
    let hasTwoThirds = 3 * typedCount >= 2 * expected.count
    return hasTwoThirds ? match : nil
  }

  /// Returns the keywords that have all the typed words which a row lacks.
  func keywords(_ keywords: [[String]], thatComplete row: [String]) -> [[String]] {
    let missing = words.filter { !Self.word($0, beginsOneOf: row) }
    guard !missing.isEmpty else { return [] }
    return keywords.filter { keyword in missing.allSatisfy { Self.word($0, beginsOneOf: keyword) } }
  }

  private func isTyped(_ word: String) -> Bool {
    words.contains { Self.word($0, beginsOneOf: [word]) }
  }

  private static func word(_ typed: String, beginsOneOf wording: [String]) -> Bool {
    let equivalent = equivalents[typed]
    return wording.contains { $0.utf8.starts(with: typed.utf8) || $0 == equivalent }
  }
}
