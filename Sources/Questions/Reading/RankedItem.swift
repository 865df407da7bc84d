internal import PBFT
internal import PromptLanguage
internal import Simulation

/// An entry that a search has found, with its place in the order of the results.
package struct RankedItem {
  /// The order of the entries that account for every word; the better of two is the lesser.
  ///
  /// It does not depend on points, so that a short search keeps its meaning when phrasings are added.
  private struct Precedence: Comparable {
    let isNamed: Bool
    let isFeatureOff: Bool
    let isOnlyInPhrasing: Bool
    let hasNumberInTitle: Bool
    let isSpecialised: Bool
    let match: WordMatch
    let isFeatured: Bool

    static func < (left: Precedence, right: Precedence) -> Bool {
      if left.isNamed != right.isNamed { return left.isNamed }
      if left.isFeatureOff != right.isFeatureOff { return right.isFeatureOff }
      if left.isOnlyInPhrasing != right.isOnlyInPhrasing { return right.isOnlyInPhrasing }
      if left.hasNumberInTitle != right.hasNumberInTitle { return left.hasNumberInTitle }
      if left.match.hasWholeWords != right.match.hasWholeWords { return left.match.hasWholeWords }
      if left.isSpecialised != right.isSpecialised { return right.isSpecialised }
      if left.match.source != right.match.source { return left.match.source < right.match.source }
      return left.isFeatured && !right.isFeatured
    }
  }

  /// The share of its points that an entry keeps if it ignores a typed number or node.
  private static let unusedOperandFactor: Double = 0.9

  package var item: MenuItem
  /// Nil if the entry is a guess.
  private var precedence: Precedence?
  private let points: Double
  /// The place in the catalogue.
  let index: Int
  /// Whether the entry has every word somewhere, and uses every number and node.
  let mentionsEveryWord: Bool

  /// Whether the entry accounts for every typed word, number and node.
  package var isExact: Bool { precedence != nil }

  init(_ item: MenuItem, _ match: MenuSearch.Match, for query: MenuQuery) {
    self.item = item
    index = match.index
    let usesOperands = item.unusedOperands.isEmpty
    mentionsEveryWord = match.mentionsEveryWord && usesOperands
    points = match.points * item.prominence.factor * (usesOperands ? 1 : Self.unusedOperandFactor)
    guard let words = match.words, usesOperands, item.refusal == nil else { return }
    let isFeatured = item.prominence == .featured && [.title, .keyword].contains(words.source)
    precedence = Precedence(
      isNamed: words.source == .name, isFeatureOff: item.prominence == .featureOff,
      isOnlyInPhrasing: words.source == .partOfPhrasing,
      hasNumberInTitle: query.hasNumberInTitle(item),
      isSpecialised: item.isSpecialised, match: words, isFeatured: isFeatured)
  }

  /// Whether the text is a name of the entry, or all of one of its phrasings.
  var isWholeText: Bool { [.name, .wholePhrasing].contains(precedence?.match.source) }

  /// The same result, for a text that has further words.
  var asGuess: RankedItem {
    var guess = self
    guess.precedence = nil
    return guess
  }

  func precedes(_ other: RankedItem) -> Bool {
    if isExact != other.isExact { return isExact }
    if let precedence, let otherPrecedence = other.precedence {
      if precedence != otherPrecedence { return precedence < otherPrecedence }
      if !precedence.isOnlyInPhrasing { return index < other.index }
    }
    return points == other.points ? index < other.index : points > other.points
  }

  /// Returns whether the entry denies what the text affirms, as "cannot reach" does "can reach".
  func addsNegation(to query: MenuQuery) -> Bool {
    !SentenceTerms.hasNegation(query.words)
      && SentenceTerms.hasNegation(SearchTerms.words(in: item.title))
  }
}

extension MenuItem.Prominence {
  /// The share of its points that an entry keeps, because students seldom ask for the specialised ones.
  fileprivate var factor: Double {
    switch self {
    case .featured, .ordinary: 1
    case .specialised: 0.85
    case .featureOff: 0.7
    }
  }
}
