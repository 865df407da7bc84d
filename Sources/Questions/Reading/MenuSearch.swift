internal import PBFT
internal import PromptLanguage

/// Finds the entries that have the typed words, and those that come nearest to the whole sentence.
struct MenuSearch: Sendable {
  struct Match {
    let index: Int
    /// How the entry accounts for every typed word; nil if it does not.
    let words: WordMatch?
    /// Whether the entry has the words anywhere, which is too little to apply it.
    let mentionsEveryWord: Bool
    let points: Double
  }

  /// The texts of an entry that depend on the cluster and the replica.
  private struct Row: Hashable {
    let title: String
    let shownText: String
    let tag: String
    let names: String
    let keywords: String
    let related: String
    let explanation: String
  }

  /// The number of entries that are kept although they lack some of the words.
  private static let maxPartialMatches: Int = 16
  private static let maxAbbreviationLength: Int = 2

  /// Most entries have the same words for every subject.
  private var wordsByRow: [Row: SearchWords] = [:]
  private var searchesBySubject: [MenuCatalogue.Subject: SentenceSearch] = [:]

  /// Returns the matches among the items for the query's subject, in no particular order.
  mutating func matches(_ query: MenuQuery, among items: [MenuItem], moment: String) -> [Match] {
    let search = searchesBySubject[query.subject] ?? SentenceSearch(items.map { entry(for: $0) })
    searchesBySubject[query.subject] = search
    let scores = search.scores(for: query.sentence, moment: moment)
    let wordsForMessages = query.typedWords(forMessages: true)
    let wordsForOthers = query.typedWords(forMessages: false)
    var complete: [Match] = []
    var partial: [Match] = []
    for (index, entry) in search.entries.enumerated() {
      let typed = items[index].isAboutMessages ? wordsForMessages : wordsForOthers
      let match = Match(
        index: index, words: Self.matchOfName(items[index], query) ?? entry.match(typed),
        mentionsEveryWord: entry.mentions(typed), points: scores[index])
      guard match.words != nil || match.points > 0 else { continue }
      if match.words != nil || match.mentionsEveryWord {
        complete.append(match)
      } else {
        partial.append(match)
      }
    }
    return complete + partial.sorted { $0.points > $1.points }.prefix(Self.maxPartialMatches)
  }

  /// Returns a match if the text is the start of the entry's name, and is to be taken as that name.
  ///
  /// One or two letters begin too many other words. While a fault is in force, its repair is likely meant.
  private static func matchOfName(_ item: MenuItem, _ query: MenuQuery) -> WordMatch? {
    let typed = query.words.joined()
    let isAbbreviation = query.words.count == 1 && typed.count <= maxAbbreviationLength
    guard !typed.isEmpty, isAbbreviation || item.isRepair else { return nil }
    let name = isAbbreviation ? item.tag : SearchTerms.words(in: item.name).joined()
    return name.hasPrefix(typed) ? WordMatch(source: .name, hasWholeWords: true) : nil
  }

  private mutating func entry(for item: MenuItem) -> SearchEntry {
    let disablesRule = item.group == .rules && !item.isRepair
    let row = Row(
      title: item.title, shownText: item.shownText, tag: item.tag,
      names: "\(item.name), \(item.otherNames)",
      keywords: item.keywords, related: disablesRule ? "no disable without rule \(item.name)" : "",
      explanation: item.explanation)
    let own =
      wordsByRow[row]
      ?? SearchWords(
        rows: [row.title, row.shownText].uniqued(), names: row.names,
        keywords: "\(row.tag), \(row.keywords)", related: row.related,
        explanation: row.explanation)
    wordsByRow[row] = own
    return SearchEntry(own: own, others: item.searchWords)
  }
}
