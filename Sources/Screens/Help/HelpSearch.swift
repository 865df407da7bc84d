internal import Language
internal import PromptLanguage
internal import Questions

/// The search of the help and of the prompt's palette.
enum HelpSearch {
  /// The words of one part of an entry, and the points that a match earns there.
  private struct Field: Sendable {
    let words: [String]
    /// The stems of the words, and each pair of neighbouring stems.
    let stems: Set<String>
    let points: Int

    init(_ texts: [String?], points: Int) {
      let text: String = texts.compactMap(\.self).joined(separator: " ")
      words = SearchTerms.words(in: text)
      stems = SearchTerms.terms(of: SearchTerms.stems(in: text))
      self.points = points
    }

    /// A whole word counts for more than the beginning of one.
    func points(for word: String, stem: String?) -> Int {
      if words.contains(word) { return points + 1 }
      if let stem, stems.contains(stem) { return points + 1 }
      return words.contains { $0.utf8.starts(with: word.utf8) } ? points : 0
    }
  }

  /// The typed words, without those such as "the" unless there are no others.
  private struct Query {
    let terms: [(word: String, stem: String?)]
    let pairs: [String]

    init(_ text: String) {
      let words: [String] = SearchTerms.words(in: text)
      let significant: [String] = words.filter { !SearchTerms.ignoredWords.contains($0) }
      terms = (significant.isEmpty ? words : significant).map {
        ($0, SearchTerms.stems(in: $0).first)
      }
      pairs = SearchTerms.terms(of: SearchTerms.stems(in: text)).filter(SearchTerms.isPair)
    }

    /// Each word counts in its best field, and words that stand together in the entry count more.
    func score(of fields: [Field]) -> (wordCount: Int, points: Int) {
      let points: [Int] = terms.map { term in
        fields.map { $0.points(for: term.word, stem: term.stem) }.max() ?? 0
      }
      let pairCount: Int = pairs.count { pair in fields.contains { $0.stems.contains(pair) } }
      return (points.count { $0 > 0 }, points.reduce(0, +) + 5 * pairCount)
    }
  }

  /// The fields of each of `HelpEntry.all`.
  private static let fields: [[Field]] = HelpEntry.all.map { entry in
    let binding: KeyBinding? = entry.binding(in: .standard)
    return [
      Field([entry.name, binding?.name, entry.guide?.name], points: 6),
      Field([entry.summary], points: 4),
      Field(entry.guide?.synonyms ?? [], points: 3),
      Field([binding?.usageTip, entry.guide?.summary, entry.guide?.details], points: 1),
    ]
  }

  /// Returns the entries that have the most of the typed words, the best first.
  ///
  /// An entry whose key or name is the whole text comes before the others.
  static func entries(matching text: String, in state: some SharedState) -> [HelpEntry] {
    let typed: String = text.trimmed
    guard !typed.isEmpty else { return HelpEntry.all.filter { $0.isAvailable(in: state) } }
    let query = Query(typed)
    let scored = zip(HelpEntry.all, fields).filter { $0.0.isAvailable(in: state) }.map {
      entry, fields in
      let score = query.score(of: fields)
      // The keys of other tabs are seldom meant.
      let penalty: Int = isOnOtherTab(entry, in: state) ? 3 : 0
      return (entry: entry, wordCount: score.wordCount, points: score.points - penalty)
    }
    let wordCount: Int = max(scored.map(\.wordCount).max() ?? 0, 1)
    let named = scored.filter { isNamed($0.entry, typed, in: state) }
    let others = scored.filter { $0.wordCount == wordCount && !isNamed($0.entry, typed, in: state) }
    return (named + others.sorted { $0.points > $1.points }).map(\.entry)
  }

  private static func isOnOtherTab(_ entry: HelpEntry, in state: some SharedState) -> Bool {
    entry.binding(in: state.keys)?.group.tab.map { $0 != state.tab } ?? false
  }

  private static func isNamed(_ entry: HelpEntry, _ text: String, in state: some SharedState)
    -> Bool
  {
    guard let binding = entry.binding(in: state.keys) else {
      return entry.name == text.lowercased()
    }
    let hasKey: Bool = binding.label.split(separator: " ").contains {
      text.count == 1 ? $0 == text : $0.lowercased() == text.lowercased()
    }
    return !isOnOtherTab(entry, in: state)
      && (hasKey || [binding.name, entry.name].contains(text.lowercased()))
  }
}
