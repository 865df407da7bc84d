internal import Language
internal import PromptLanguage
internal import Questions

/// The search of the help and of the prompt's palette.
enum HelpSearch {
  /// The words of one part of an entry, and the points that a match earns there.
  private struct Field: Sendable {
    let words: [String]
    let stems: Set<String>
    let points: Int

    init(_ texts: [String?], points: Int) {
      let text: String = texts.compactMap(\.self).joined(separator: " ")
      words = SearchTerms.words(in: text)
      stems = Set(SearchTerms.stems(in: text))
      self.points = points
    }

    /// A whole word counts for more than the beginning of one.
    func points(for word: String, stem: String?) -> Int {
      if words.contains(word) || stem.map(stems.contains) == true { return points + 1 }
      return words.contains { $0.utf8.starts(with: word.utf8) } ? points : 0
    }
  }

  /// The fields of each of `HelpEntry.all`, with the names first.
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
    let allWords: [String] = SearchTerms.words(in: typed)
    let significant: [String] = allWords.filter { !SearchTerms.ignoredWords.contains($0) }
    let terms = (significant.isEmpty ? allWords : significant).map {
      (word: $0, stem: SearchTerms.stems(in: $0).first)
    }
    let scored = zip(HelpEntry.all, fields).filter { $0.0.isAvailable(in: state) }.map {
      entry, fields in
      let points: [Int] = terms.map { term in
        fields.map { $0.points(for: term.word, stem: term.stem) }.max() ?? 0
      }
      // The keys of other tabs are seldom meant.
      let isOnOtherTab: Bool = entry.binding(in: state.keys)?.group.tab ?? state.tab != state.tab
      return (
        entry: entry, wordCount: points.count { $0 > 0 },
        points: points.reduce(isOnOtherTab ? -3 : 0, +)
      )
    }
    guard !typed.isEmpty else { return scored.map(\.entry) }
    let wordCount: Int = max(scored.map(\.wordCount).max() ?? 0, 1)
    let named = scored.filter { isNamed($0.entry, typed, in: state) }
    let others = scored.filter { $0.wordCount == wordCount && !isNamed($0.entry, typed, in: state) }
    return (named + others.sorted { $0.points > $1.points }).map(\.entry)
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
    return binding.group.tab ?? state.tab == state.tab
      && (hasKey || [binding.name, entry.name].contains(text.lowercased()))
  }
}
