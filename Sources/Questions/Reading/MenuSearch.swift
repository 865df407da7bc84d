internal import PromptLanguage

/// Scores the menu's items for a search, with the stems and synonyms of the course's search.
///
/// Unlike there, every word may be incomplete, so that `lo rep` finds lost replies.
struct MenuSearch: Sendable {
  struct Match {
    let index: Int
    var missingWords: [String]
    /// Whether the words are the item's name, or the start of the name of a repair that is due.
    let isNamed: Bool
    var points: Int
    /// The words that the item has only in its explanation, which may say nothing about its fault.
    var wordsOnlyInExplanation: [String] = []
  }

  /// For each word, the items that have it and the points that it earns there.
  private var postings: [String: [(item: Int, points: Int)]] = [:]

  private static let pointsInExplanation: Int = 2
  private let items: [MenuItem]
  private let names: [String]

  /// The course's synonyms, and more for the verbs of faults, as stems.
  private static let synonyms: [(word: String, meaning: String)] =
    SearchTerms.synonyms.map { ($0, $1) }
    + [
      "crash fail halt stop disappear vanish", "lose lost drop discard miss vanish",
      "slow sluggish laggy latency congested straggler",
      "needless demand ask trigger force call",
      "byzantine faulty compromised hacked attacker adversary rogue traitor",
      "wrong false incorrect garbage bogus invalid bad",
      "censors ignore refuse starve", "restarts recover return wake rejoin",
      "conflicting different contradictory inconsistent", "omits hide drop forget",
      "no without skip remove omit never",
      "damaged corrupt tamper modify garble alter flip", "duplicate replay repeat resend",
      "empty wiped erased", "cut disconnect isolate unreachable unplug break broken sever",
      "byzantine lie lies lying cheat", "heals recover merge",
    ].flatMap { group in
      let stems: [String] = group.split(separator: " ").map { SearchTerms.stem(String($0)) }
      return stems.dropFirst().map { ($0, stems[0]) }
    }

  init(_ items: [MenuItem]) {
    (self.items, names) = (items, items.map { SearchTerms.words(in: $0.name).joined() })
    for (index, item) in items.enumerated() {
      for (text, points) in [
        (item.title, 8), (item.tag, 8), (item.keywords, 6),
        (item.isSpecialised ? "" : item.explanation, Self.pointsInExplanation),
      ] {
        for word in SearchTerms.words(in: text) {
          postings[word, default: []].append((index, points - (item.isSpecialised ? 3 : 0)))
        }
      }
    }
  }

  /// Returns the items that match any word, or all if there is none, in no particular order.
  func matches(_ query: MenuQuery) -> [Match] {
    let words: [String] = query.words
    var sought: [String] = words.filter { !SearchTerms.ignoredWords.contains($0) }
    if sought.isEmpty { sought = words }
    let typedName: String = words.joined()
    var matches: [Match] = items.indices.map { index in
      let (name, isRepair): (String, Bool) = (names[index], items[index].isRepair)
      let isNamed: Bool =
        typedName.count > 2 && (isRepair ? name.hasPrefix(typedName) : name == typedName)
      return Match(
        index: index, missingWords: isNamed ? [] : sought, isNamed: isNamed,
        points: isNamed && isRepair ? 10 : 0)
    }
    for word in sought {
      let stem: String = SearchTerms.stem(word)
      let synonyms: [String] = Self.synonyms.filter {
        $0.word == stem || word.count > 2 && $0.word.hasPrefix(word)
      }.map(\.meaning)
      var hits: [Int: [Int]] = [:]
      var itemsWithOwnWord: Set<Int> = []
      for (key, entries) in postings
      where key.hasPrefix(stem) || synonyms.contains(where: key.hasPrefix) {
        // A stem is short, so it must match a whole stem unless it is all that was typed.
        let isWhole: Bool = ([stem] + synonyms).contains(SearchTerms.stem(key))
        guard isWhole || key.hasPrefix(word) else { continue }
        for (item, points) in entries {
          // An explanation has too many words for the start of one, or a synonym, to mean anything.
          if points == Self.pointsInExplanation, SearchTerms.stem(key) != stem { continue }
          if points != Self.pointsInExplanation { itemsWithOwnWord.insert(item) }
          hits[item, default: []].append(points + (isWhole ? 3 : 0) - (key.hasPrefix(stem) ? 0 : 4))
        }
      }
      for (item, all) in hits {
        // An item is more likely about a word that it has twice.
        var points: Int = (all.max() ?? 0) + (all.count { $0 >= 6 } > 1 ? 1 : 0)
        // One or two letters match too much, except as the start of a command's name.
        if words == [word], word.count <= 2, items[item].tag.hasPrefix(word) { points = 20 }
        matches[item].points += points
        if !itemsWithOwnWord.contains(item) { matches[item].wordsOnlyInExplanation.append(word) }
        matches[item].missingWords.removeAll { $0 == word }
      }
    }
    // The roles after "to" or "from" only rank the matches.
    let roles: [String] = query.operands.compactMap(\.roleWords.last)
    for item in Set(roles.flatMap { postings[$0] ?? [] }.map(\.item)) { matches[item].points += 3 }
    for item in items.indices where query.subject.client != nil && items[item].group == .clients {
      matches[item].points += 1
    }
    return matches.filter { sought.isEmpty || $0.missingWords.count < sought.count }
  }
}
