/// An entry of the What if menu, as a search sees it.
package struct SearchEntry: Sendable {
  /// The words that follow from the entry itself, and so depend on the cluster and the replica.
  let own: SearchWords
  /// The words that students use for it.
  let others: SearchWords

  package init(own: SearchWords, others: SearchWords) {
    self.own = own
    self.others = others
  }

  /// Returns how the entry accounts for every typed word; nil if it does not.
  ///
  /// Words from different keywords or phrasings do not add up, because they may then ask another question.
  package func match(_ typed: TypedWords) -> WordMatch? {
    if own.names.contains(typed.name) || others.names.contains(typed.name) {
      return WordMatch(source: .name, hasWholeWords: true)
    }
    let keywords = own.keywords + others.keywords
    var matches = keywords.map { typed.match($0, as: .keyword) }
    for (index, row) in own.rows.enumerated() {
      let isTitle = index == 0
      matches.append(typed.match(row, as: isTitle ? .title : .fields))
      for keyword in typed.keywords(keywords, thatComplete: row) {
        matches.append(typed.match(row + keyword, as: isTitle ? .keyword : .fields))
      }
    }
    matches += others.phrasings.map(typed.match(phrasing:))
    let found = matches.compactMap(\.self)
    return found.filter { $0.source != .partOfPhrasing }.min() ?? found.min()
  }

  /// Returns whether the row and all keywords together have every significant word, in any form.
  package func mentions(_ typed: TypedWords) -> Bool {
    typed.significantStems.allSatisfy { own.stems.contains($0) || others.stems.contains($0) }
  }

  func weight(of term: String) -> Double {
    own.weights.sums[term, default: 0] + others.weights.sums[term, default: 0]
  }
}
