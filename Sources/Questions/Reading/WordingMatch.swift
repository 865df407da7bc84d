/// How one wording of an entry accounts for the typed tokens that no field has taken.
struct WordingMatch {
  enum Source: Comparable { case row, keyword, phrasing }

  let source: Source
  /// The typed tokens that the wording lacks.
  private(set) var missing: [QuestionToken] = []
  /// Whether no typed word is only the start of a word.
  private(set) var hasWholeWords: Bool = true
  /// Whether no typed word is only a synonym.
  private(set) var hasSameWords: Bool = true
  /// Whether the text has all that the wording says.
  private(set) var coversWording: Bool = false
  /// Whether the text says nothing else than the wording, and enough of it.
  private(set) var isComplete: Bool = false

  /// A term of a wording, with the number of words such as "not" and "before" that precede it.
  private struct PlacedTerm: Hashable {
    let term: String
    let side: Int
  }

  /// Compares a text with a wording, which one of `keywords` may add to.
  ///
  /// Words from different keywords or phrasings do not add up, because they may then ask another question.
  init(
    _ typed: FieldFiller, isSentence: Bool, with wording: FieldFiller, as source: Source,
    keywords: [[QuestionToken]]
  ) {
    self.source = source
    let expected = Self.placedTerms(of: wording).flatMap(\.terms)
    let matched = match(typed, with: expected, isSentence: isSentence)
    let needsKeyword = !missing.isEmpty
    if needsKeyword, !matched.isEmpty { complete(from: keywords, isSentence: isSentence) }
    let ownWords = (wording.rest + keywords.joined()).map(\.word)
    hasSameWords = typed.rest.allSatisfy { token in
      token.value != nil || ownWords.contains { $0.hasPrefix(SearchTerms.stem(token.word)) }
    }

    let said = Set(expected.filter { !Terms.weak.contains($0.term) })
    let omitted = said.subtracting(matched).map(\.term)
    let openCount = openFieldCount(of: wording, in: typed, isSentence: isSentence)
    coversWording = omitted.isEmpty && openCount == 0
    let hasTwoThirds = 3 * (omitted.count + openCount) <= said.count + openCount
    let essential = Terms.decisive.union(wording.rest.filter { $0.value != nil }.flatMap(\.terms))
    let saysEnough = hasTwoThirds && essential.isDisjoint(with: omitted)

    let omitsNegation = omitted.contains(Terms.term(for: "not"))
    // "Quorum 3" has a value, and so says more than a search for "a quorum is 2 instead of 3".
    let isQuotation = typed.rest.count == 1 || hasSameWords && !needsKeyword && !omitsNegation
    let isSearch =
      !isSentence && (!hasWholeWords || isQuotation && !typed.rest.contains(where: \.isAmount))
    let isEnough =
      switch source {
      case .row: isSearch || saysEnough
      case .keyword: isSearch
      case .phrasing: coversWording || saysEnough && (isSentence || !hasWholeWords)
      }
    // "R2 is not" has only the negation of "R2 sends nothing".
    let hasVerb =
      typed.hasMessages ? !matched.isEmpty : matched.contains { !Terms.pivots.contains($0.term) }
    let isOnlySetting = typed.item.isSetting && typed.rows != [[]] && expected.isEmpty
    isComplete = missing.isEmpty && isEnough && (hasVerb || isOnlySetting)
  }

  /// Returns the terms of the wording that the text has, and records the tokens that it lacks.
  private mutating func match(_ typed: FieldFiller, with expected: [PlacedTerm], isSentence: Bool)
    -> Set<PlacedTerm>
  {
    var matched: Set<PlacedTerm> = []
    for (token, terms) in Self.placedTerms(of: typed) {
      // In a search, the words may come in any order.
      let offered = expected.filter { !isSentence || $0.side == terms.first?.side }
      let found = offered.filter { terms.map(\.term).contains($0.term) }
      if terms.map(\.term).allSatisfy(found.map(\.term).contains) {
        matched.formUnion(found)
      } else if let longer = offered.first(where: { token.completions.contains($0.term) }),
        !isSentence || !token.isKnown
      {
        matched.insert(longer)
        hasWholeWords = false
      } else {
        missing.append(token)
      }
    }
    return matched
  }

  /// Returns how many of the wording's values the text leaves open.
  ///
  /// A row has usual amounts, and in a search its subject is the selected replica.
  private func openFieldCount(of wording: FieldFiller, in typed: FieldFiller, isSentence: Bool)
    -> Int
  {
    let impliedCount = source == .phrasing || isSentence ? 0 : 1
    let nodeCount = max(wording.nodeCount - max(typed.nodeCount, impliedCount), 0)
    let amountCount = source == .phrasing ? max(wording.amountCount - typed.amountCount, 0) : 0
    return nodeCount + amountCount + (wording.hasMessages && !typed.hasMessages ? 1 : 0)
  }

  /// No keyword can supply a word such as "not" or "two" for a sentence.
  private mutating func complete(from keywords: [[QuestionToken]], isSentence: Bool) {
    if isSentence, missing.contains(where: \.isDecisive) { return }
    for keyword in keywords {
      let terms = keyword.flatMap(\.terms)
      let incomplete = missing.filter { !$0.terms.allSatisfy(terms.contains) }
      guard incomplete.allSatisfy({ !$0.completions.isDisjoint(with: terms) }) else { continue }
      hasWholeWords = hasWholeWords && incomplete.isEmpty
      missing = []
      return
    }
  }

  private static func placedTerms(of filler: FieldFiller) -> [(
    token: QuestionToken, terms: [PlacedTerm]
  )] {
    var side = 0
    return filler.rest.map { token in
      var terms = token.terms.map { Terms.wordsForBackup.contains($0) ? "replica" : $0 }
      // To skip a rule is to have no such rule.
      if filler.item.group == .rules, token.means("skip") { terms = [Terms.term(for: "not")] }
      if terms.contains(where: Terms.pivots.contains) { side += 1 }
      return (token, terms.map { PlacedTerm(term: $0, side: side) })
    }
  }
}

extension QuestionToken {
  /// Whether the token is a word of time, order, negation or amount, or names a node.
  var isDecisive: Bool {
    let isWord = value == nil || isConjunction || !messageNames.isEmpty
    return !isWord || terms.contains { Terms.pivots.contains($0) || Terms.qualifiers.contains($0) }
  }
}
