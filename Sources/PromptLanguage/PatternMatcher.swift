internal import Language

/// Matches a line that the user typed against the accepted wordings of a command.
///
/// Matching a list is recursive, and a copy of the context at each level would overflow the stack.
final class PatternMatcher {
  /// The result of matching one part of a pattern: the captured values, and the index of the next
  /// unread word or symbol.
  typealias Match = (values: [String], end: Int)

  let line: String
  /// The words, numbers and punctuation marks of `line` that are to be matched.
  let terms: [Term]
  let context: PromptContext
  /// Filler words, such as `the` and `please`, that the matcher may skip.
  let ignoredWords: Set<String>
  /// The matches of each named sub-pattern at each position, so that matching a list does not take
  /// exponential time.
  private var cache: [Int: [String: [Match]]] = [:]

  init(line: String, terms: [Term], context: PromptContext, ignoredWords: Set<String> = []) {
    (self.line, self.terms, self.context, self.ignoredWords) = (line, terms, context, ignoredWords)
  }

  /// Matches the whole line against each pattern of a command, and returns the first match.
  ///
  /// The result holds the action to perform and the values of the pattern's placeholders. A match
  /// does not count if it would give no commands to run.
  func firstMatch(of phrasing: Phrasing) -> (meaning: MatchAction, slots: [[String]])? {
    let argumentMatchers: [PatternMatcher] = makeArgumentMatchers(for: phrasing)
    for pattern in phrasing.patterns where !argumentMatchers.isEmpty {
      for matcher in argumentMatchers {
        for (slots, end) in matcher.matches(of: pattern, at: 0)
        where matcher.hasOnlyFillers(from: end) {
          if case .commands(let template) = pattern.matchAction,
            context.expand(template, slots).isEmpty
          {
            continue
          }
          return (pattern.matchAction, slots)
        }
      }
    }
    return nil
  }

  /// Finds the command's verb, such as `crash`, and returns matchers for the rest of the line.
  ///
  /// There is one matcher per occurrence of the verb, up to `maxVerbOccurrences`. With
  /// `requiresExactWording`, the verb must start the line. If `phrasing` has no verbs, one matcher
  /// covers the whole line.
  private func makeArgumentMatchers(for phrasing: Phrasing) -> [PatternMatcher] {
    func matcher(_ terms: [Term]) -> PatternMatcher {
      PatternMatcher(
        line: line, terms: terms, context: context, ignoredWords: phrasing.ignoredWords)
    }
    guard !phrasing.verbs.isEmpty else { return [matcher(terms)] }
    var argumentMatchers: [PatternMatcher] = []
    for start in terms.indices.prefix(phrasing.requiresExactWording ? 1 : terms.count) {
      for verb in phrasing.verbsByFirstByte[terms[start].text.utf8.first] ?? [] {
        // A one-letter abbreviation counts as a command only at the start of the line, so that the
        // `s` in `5 s` is not read as `step`.
        guard start == 0 || verb.utf8.count > 1, let end = end(of: verb, at: start) else {
          continue
        }
        argumentMatchers.append(matcher(Array(terms[..<start] + terms[end...])))
      }
    }
    return Array(argumentMatchers.prefix(Self.maxVerbOccurrences))
  }

  /// The maximum number of occurrences of a command's verb that are tried in one line.
  private static let maxVerbOccurrences: Int = 4

  /// Matches `word` at `start`, and returns the index after the match, or nil if there is none.
  ///
  /// The user may type the word in several parts, so `view change` matches `viewchange`.
  private func end(of word: String, at start: Int) -> Int? {
    guard word.utf8.first == terms[start].text.utf8.first else { return nil }
    var rest: Substring.UTF8View = word[...].utf8
    for index in start..<terms.count {
      let text: String.UTF8View = terms[index].text.utf8
      guard !text.isEmpty, rest.starts(with: text) else { return nil }
      rest = rest.dropFirst(text.count)
      if rest.isEmpty { return index + 1 }
    }
    return nil
  }

  private func isSkippable(_ term: Term) -> Bool {
    term.isPunctuation || ignoredWords.contains(term.text)
  }

  private func hasOnlyFillers(from position: Int) -> Bool {
    terms[position...].allSatisfy(isSkippable)
  }

  private func matches(of pattern: CommandPattern, at start: Int) -> [(slots: [[String]], end: Int)]
  {
    var partialMatches: [(slots: [[String]], end: Int)] = [([], start)]
    for element in pattern.elements where !partialMatches.isEmpty {
      partialMatches = partialMatches.flatMap { partialMatch in
        var elementMatches: [Match] = element.choices.flatMap {
          matches(of: $0, at: partialMatch.end)
        }
        if element.isOptional { elementMatches.append(([""], partialMatch.end)) }
        return elementMatches.map {
          (element.hasPlaceholder ? partialMatch.slots + [$0.values] : partialMatch.slots, $0.end)
        }
      }
    }
    return partialMatches
  }

  /// Returns the ways in which a word or a placeholder, such as `REPLICA`, matches the line at
  /// index `start`.
  ///
  /// No two of the matches end at the same index.
  func matches(of choice: String, at start: Int) -> [Match] {
    guard CommandPattern.isPlaceholder(choice) else {
      return matchSkippingFillers(from: start) { end(of: choice, at: $0).map { ([""], $0) } }
    }
    if let cached = cache[start]?[choice] { return cached }
    let placeholderMatches: [Match] =
      PatternPlaceholder(rawValue: choice).map { slot in
        matchSkippingFillers(from: start) { match(slot, at: $0) }
      }
      ?? matches(ofSubpattern: choice, at: start)
    cache[start, default: [:]][choice] = placeholderMatches
    return placeholderMatches
  }

  private func matches(ofSubpattern name: String, at start: Int) -> [Match] {
    guard let patterns = PlaceholderPatterns.patternsByPlaceholder[name] else {
      preconditionFailure("there is no slot \(name)")
    }
    var subpatternMatches: [Match] = []
    for pattern in patterns {
      guard case .commands(let template) = pattern.matchAction else { continue }
      for (slots, end) in matches(of: pattern, at: start) {
        let values: [String] = context.expand(template, slots)
        if !values.isEmpty, !subpatternMatches.contains(where: { $0.end == end }) {
          subpatternMatches.append((values, end))
        }
      }
    }
    return subpatternMatches
  }

  /// Returns the first match at or after `start`, skipping only punctuation and filler words; empty
  /// if there is none.
  private func matchSkippingFillers(from start: Int, _ match: (Int) -> Match?) -> [Match] {
    for index in start..<terms.count {
      if let found = match(index) { return [found] }
      if !isSkippable(terms[index]) { break }
    }
    return []
  }
}
