internal import PBFT
internal import Simulation

/// An entry that a search has found, with the typed words that it leaves unread.
package struct RankedItem {
  /// The better of two entries has the lesser rank.
  struct Rank: Comparable {
    let missingWordCount: Int
    let isRefused: Bool
    let isNamed: Bool
    let isFeatureOff: Bool
    let points: Int
    let index: Int

    static func < (left: Rank, right: Rank) -> Bool {
      if left.missingWordCount != right.missingWordCount {
        return left.missingWordCount < right.missingWordCount
      }
      if left.isRefused != right.isRefused { return right.isRefused }
      if left.isNamed != right.isNamed { return left.isNamed }
      if left.isFeatureOff != right.isFeatureOff { return right.isFeatureOff }
      if left.points != right.points { return left.points > right.points }
      return left.index < right.index
    }
  }

  /// The search skips these words as too common, but they change the meaning of a question.
  private static let wordsOfOrder: Set<String> = ["before", "after", "while", "but", "or"]
  private static let negations: Set<String> = ["not", "t"]
  private static let negationsInEntries: Set<String> = [
    "not", "no", "never", "cannot", "without", "nobody", "nothing",
  ]

  package let item: MenuItem
  let rank: Rank
  package let unreadWords: [String]
  let wordsOnlyInExplanation: [String]

  package var isExact: Bool { unreadWords.isEmpty && item.refusal == nil }

  init(_ item: MenuItem, _ match: MenuSearch.Match, for query: MenuQuery) {
    var missing: [String] = match.missingWords
    if case .messages(let fault) = item.effect {
      missing.removeAll { $0 == query.roleWord || $0 == "random" && fault.extent == .atRandom }
    }
    if !match.isNamed { missing += Self.meaningfulWords(of: query, absentFrom: item) }
    self.item = item
    wordsOnlyInExplanation = match.isNamed ? [] : match.wordsOnlyInExplanation
    unreadWords = missing + item.unusedOperands
    rank = Rank(
      missingWordCount: missing.count, isRefused: item.refusal != nil, isNamed: match.isNamed,
      isFeatureOff: item.prominence == .featureOff,
      points: match.points + (query.hasNumberInTitle(item) ? 4 : 0), index: match.index)
  }

  /// Returns whether two entries account for equally much of the text.
  package func isAsComplete(as other: RankedItem) -> Bool {
    rank.missingWordCount == other.rank.missingWordCount && rank.isRefused == other.rank.isRefused
  }

  /// Returns whether the entry denies what the text affirms, as "cannot reach" does "can reach".
  func addsNegation(to query: MenuQuery) -> Bool {
    let allNegations: Set<String> = Self.negations.union(Self.negationsInEntries)
    return allNegations.isDisjoint(with: query.words)
      && !Self.negationsInEntries.isDisjoint(with: SearchTerms.words(in: item.title))
  }

  private static func meaningfulWords(of query: MenuQuery, absentFrom item: MenuItem) -> [String] {
    // A last word may be the start of a longer one, as "not" is of "nothing".
    let meaningful: [String] = zip([""] + query.words, query.words.dropLast()).filter {
      before, word in
      negations.contains(word) || wordsOfOrder.contains(word) && before != "a"
    }.map(\.1)
    guard !meaningful.isEmpty else { return [] }
    let own: Set<String> = Set(SearchTerms.words(in: "\(item.title) \(item.keywords)"))
    let isNegative: Bool = !own.isDisjoint(with: negationsInEntries)
    return meaningful.filter { negations.contains($0) ? !isNegative : !own.contains($0) }.map {
      $0 == "t" ? "not" : $0
    }
  }
}
