/// Scores the menu's entries for a whole sentence, with the method of the course's search.
package struct SentenceSearch: Sendable {
  /// How much a term counts if it only says when the fault begins.
  private static let momentFactor: Double = 0.35
  /// A shorter start of a word begins too many terms to say anything.
  private static let minPrefixLength: Int = 3

  package let entries: [SearchEntry]

  package init(_ entries: [SearchEntry]) { self.entries = entries }

  /// Returns the points of each entry; `moment` has the words that say when the fault begins.
  package func scores(for sentence: String, moment: String = "") -> [Double] {
    let words = SearchTerms.words(in: sentence)
    let stems = SentenceTerms.stems(of: words)
    let momentStems = SentenceTerms.stems(of: SearchTerms.words(in: moment))
    let terms = SearchTerms.terms(of: stems)
    var scores = entries.map { _ in 0.0 }
    // The terms are sorted, because the order of additions affects the rounding.
    for term in terms.union(SearchTerms.terms(of: momentStems)).sorted() {
      var points = points(for: term, factor: terms.contains(term) ? 1 : Self.momentFactor)
      // The last word may be incomplete.
      if term == stems.last, points.allSatisfy({ $0 == 0 }) { points = bestPoints(forStart: term) }
      for index in scores.indices { scores[index] += points[index] }
    }
    return scores
  }

  private func points(for term: String, factor: Double = 1) -> [Double] {
    let relevances = entries.map { TermWeights.relevance(ofSum: $0.weight(of: term)) }
    let total = relevances.reduce(0, +)
    return relevances.map {
      TermWeights.points(for: term, relevance: $0, total: total, factor: factor)
    }
  }

  /// Returns for each entry the points of its best term that begins in this way.
  private func bestPoints(forStart start: String) -> [Double] {
    var best = entries.map { _ in 0.0 }
    guard start.count >= Self.minPrefixLength else { return best }
    var terms = SentenceTerms.synonyms(beginningWith: start)
    for words in entries.flatMap({ [$0.own, $0.others] }) {
      for term in words.weights.sums.keys where term.utf8.starts(with: start.utf8) {
        if !SearchTerms.isPair(term) { terms.insert(term) }
      }
    }
    for term in terms { best = zip(best, points(for: term)).map(max) }
    return best
  }
}
