/// Ranks the menu's items for a search, with the stems and synonyms of the course's search.
///
/// Unlike there, every word may be incomplete, so that `lo rep` finds lost replies.
struct MenuSearch: Sendable {
  /// For each word, the items that have it and the points that it earns there.
  private var postings: [String: [(item: Int, points: Int)]] = [:]

  private let tags: [String]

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
    tags = items.map(\.tag)
    for (index, item) in items.enumerated() {
      for (text, points) in [
        (item.title, 8), (item.tag, 8), (item.keywords, 6),
        (item.isSpecialised ? "" : item.explanation, 2),
      ] {
        for word in SearchTerms.words(in: text) {
          postings[word, default: []].append((index, points - (item.isSpecialised ? 3 : 0)))
        }
      }
    }
  }

  /// Returns the indices of the items that match the most words, and a page of weaker matches if they are few.
  func matches(_ words: [String], preferring roles: [String]) -> (indices: [Int], isPartial: Bool) {
    let significant: [String] = words.filter { !SearchTerms.ignoredWords.contains($0) }
    var scores: [Int: (wordCount: Int, points: Int)] = [:]
    for word in significant.isEmpty ? words : significant {
      let stem: String = SearchTerms.stem(word)
      let synonyms: [String] = Self.synonyms.filter {
        $0.word == stem || word.count > 2 && $0.word.hasPrefix(word)
      }.map(\.meaning)
      var hits: [Int: [Int]] = [:]
      for (key, entries) in postings
      where key.hasPrefix(stem) || synonyms.contains(where: key.hasPrefix) {
        // A stem is short, so it must match a whole stem unless it is all that was typed.
        let isWhole: Bool = ([stem] + synonyms).contains(SearchTerms.stem(key))
        guard isWhole || key.hasPrefix(word) else { continue }
        for (item, points) in entries {
          hits[item, default: []].append(points + (isWhole ? 3 : 0) - (key.hasPrefix(stem) ? 0 : 4))
        }
      }
      for (item, all) in hits {
        // An item is more likely about a word that it has twice.
        var points: Int = (all.max() ?? 0) + (all.count { $0 >= 6 } > 1 ? 1 : 0)
        // One or two letters match too much, except as the start of a command's name.
        if words == [word], word.count <= 2, tags[item].hasPrefix(word) { points = 20 }
        scores[item] = ((scores[item]?.wordCount ?? 0) + 1, (scores[item]?.points ?? 0) + points)
      }
    }
    for item in Set(roles.flatMap { postings[$0] ?? [] }.map(\.item)) { scores[item]?.points += 3 }
    let mostWords: Int? = scores.values.map(\.wordCount).max()
    let indices: [Int] = scores.sorted {
      ($1.value.wordCount, $1.value.points, $0.key) < ($0.value.wordCount, $0.value.points, $1.key)
    }.prefix(max(scores.values.count { $0.wordCount == mostWords }, 7)).map(\.key)
    return (indices, mostWords ?? .max < significant.count)
  }
}
