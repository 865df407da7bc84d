internal import Language

/// A question in plain English, reduced to the words that describe its faults.
package struct QuestionText: Hashable, Sendable {
  /// A place at which the text may consist of two descriptions.
  package struct Division: Sendable {
    /// The part that happens first.
    package let first: QuestionText
    package let second: QuestionText
    /// Whether the second part follows the first, as after "then".
    package let isInSequence: Bool
  }

  private let words: [String]

  package var text: String { words.joined(separator: " ").replacing(" ,", with: ",") }

  private static let spellings: KeyValuePairs<String, String> = [
    "’": "'", "can't": "can not", "cannot": "can not", "won't": "will not", "n't": " not",
    "let's": "let us", "'s": " s", "s' ": "s ", ", ": " , ", "; ": " , ", "no longer": "not",
    "at the same time as": "while", "as well as": "and", "followed by": "then",
    "half a second": "500ms", "a few seconds": "5s", "stays up but ": "", "is up but ": "",
    "is alive but ": "", "keeps running but ": "", "over and over": "repeatedly",
    "executes the request but ": "", "on top of that": "also", "turns out to be": "is",
    "there s": "there is", "down the middle": "in half", "at the start": "from the start",
    "on a network that s": ", network", "on a network that": ", network",
    "on a lossy network": ", lossy network", "on a slow network": ", slow network",
    "one message in ten": "10% of messages", "+": " + ", "bobs ": "bob s ", "alices ": "alice s ",
    "on purpose": "deliberately",
  ]
  private static let numbers: [String] = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
  ]
  /// The words with which a question about the result begins, as in "does alice get a reply if".
  private static let interrogatives: Set<String> = [
    "what", "how", "can", "could", "does", "do", "is", "are", "will", "would", "show", "why",
    "who", "should",
  ]
  private static let pronouns: Set<String> = ["it", "him", "her", "them"]
  /// A question about the result is skipped only if no word in it begins like one of these.
  private static let faultStems: [String] = [
    "crashed", "crashing", "dead", "down", "offline", "slow", "silent", "lying", "liar", "lossy",
    "byzantine", "malicious", "faulty", "evil", "equivocat", "partition", "isolated",
  ]
  /// The words that introduce a supposition, longest first.
  private static let openings: [[String]] = [
    "show me", "let us say", "let us have", "let us", "what about", "how about", "suppose that",
    "suppose", "assume that", "assume", "imagine", "say", "simulate", "let", "if", "when", "with",
    "while", "during", "i want to see", "i'd like to see", "i would like to see",
  ].map { $0.split(separator: " ").map(String.init) }
  private static let wordsForSequence: Set<String> = [
    "then", "later", "afterwards", "subsequently",
  ]
  private static let conjunctions: Set<String> = wordsForSequence.union([
    ",", "and", "while", "but", "plus", "+", "&", "also", "meanwhile",
  ])

  package init(_ question: String) {
    var text: String = TextNormalizer.normalized(question).lowercased()
    for (spelling, plain) in Self.spellings { text = text.replacing(spelling, with: plain) }
    // A remark between commas, as in "R1, who should take over, is silent", adds no fault.
    text.replace(#/ , who (is the|should|would) [^,]*,/#, with: "")
    let sentences: [[String]] = (text + " ").split(separator: #/[.?!]+ /#).map {
      $0.split(separator: " ").map(String.init)
    }
    let suppositions: [[String]] = sentences.enumerated().compactMap { index, sentence in
      Self.supposition(in: sentence, isFirst: index == 0)
    }
    words = Self.writingNumbersInDigits(Array(suppositions.joined(separator: [","])))
  }

  private init(words: some Sequence<String>) { self.words = Array(words) }

  /// Whether the text refers to something that it does not name.
  package var hasPronoun: Bool { !Self.pronouns.isDisjoint(with: words) }

  /// Returns a sentence without its opening and without any question about the result.
  private static func supposition(in sentence: [String], isFirst: Bool) -> [String]? {
    let question: ArraySlice<String> = withoutOpening(sentence[...]).drop {
      ["then", "so", "and"].contains($0)
    }
    let asksForResult: Bool = question.first.map(interrogatives.contains) == true
    let words: [String]
    if let start = sentence.firstRange(of: ["what", "if"]) {
      let before: [String] = withoutOpening(sentence[..<start.lowerBound])
      words = (namesFault(before) ? before : []) + sentence[start.upperBound...]
    } else if asksForResult, let condition = conditionStart(in: question) {
      words = describingFaults(after: question[..<condition], in: question[condition...])
    } else if asksForResult, let means = meansAskedAbout(in: question) {
      words = means
    } else if asksForResult, !isFirst, !namesFault(Array(question)) {
      return nil
    } else {
      words = withoutOpening(sentence[...])
    }
    let resultQuestion: Int? = words.indices.first { words[$0] == "," && asks(words[($0 + 1)...]) }
    return Array(words[..<(resultQuestion ?? words.endIndex)])
  }

  /// Returns whether the words only ask what comes of the faults, as "then what" does.
  private static func asks(_ words: ArraySlice<String>) -> Bool {
    let question: ArraySlice<String> = words.drop { $0 == "then" }
    let continuesSentence: Bool = question.dropLast().contains(",")
    return question.first.map(interrogatives.contains) == true && !continuesSentence
      && !namesFault(Array(question))
  }

  private static func conditionStart(in question: ArraySlice<String>) -> Int? {
    question.firstIndex { ["if", "when"].contains($0) } ?? question.firstIndex(of: "with")
  }

  /// In "can bob be fooled if R1 lies to him", the pronoun means the subject of the question.
  private static func describingFaults(
    after question: ArraySlice<String>, in condition: ArraySlice<String>
  ) -> [String] {
    guard !namesFault(Array(question)) else { return Array(question + condition) }
    let subject: String? = question.dropFirst().first
    return withoutOpening(condition).map { ["him", "her"].contains($0) ? subject ?? $0 : $0 }
  }

  /// Returns "R3 lying" for "can R3 fool alice by lying".
  private static func meansAskedAbout(in question: ArraySlice<String>) -> [String]? {
    let rest: ArraySlice<String> = question.dropFirst().drop { ["the", "a"].contains($0) }
    guard let subject = rest.first, let preposition = rest.firstIndex(of: "by") else { return nil }
    let means: ArraySlice<String> = rest[(preposition + 1)...]
    guard means.first?.hasSuffix("ing") == true, !namesFault(Array(rest[..<preposition])) else {
      return nil
    }
    return [subject] + means
  }

  private static func withoutOpening(_ words: ArraySlice<String>) -> [String] {
    Array(words.dropFirst(openings.first { words.starts(with: $0) }?.count ?? 0))
  }

  private static func namesFault(_ words: [String]) -> Bool {
    words.contains { word in faultStems.contains(where: word.hasPrefix) }
  }

  /// "Two replicas" is a count, so only the numbers of times, shares and replicas change.
  private static func writingNumbersInDigits(_ words: [String]) -> [String] {
    words.indices.map { index in
      let next: String = words.dropFirst(index + 1).first ?? ""
      let hasUnit: Bool = next.hasPrefix("sec") || next == "percent"
      let namesReplica: Bool = index > 0 && ["replica", "node"].contains(words[index - 1])
      guard hasUnit || namesReplica, let number = numbers.firstIndex(of: words[index]) else {
        return words[index]
      }
      return "\(number)"
    }
  }

  /// The ways to divide the text at a conjunction, from left to right.
  package var divisions: [Division] {
    words.indices.dropFirst().dropLast().compactMap { index in
      let before: QuestionText = QuestionText(words: words[..<index])
      if words[index] == "after", !Self.conjunctions.contains(words[index - 1]) {
        let earlier: QuestionText = QuestionText(words: words[(index + 1)...])
        return Division(first: earlier, second: before, isInSequence: true)
      }
      // In "all but the primary", the word makes an exception.
      if words[index] == "but", ["all", "everyone", "everybody"].contains(words[index - 1]) {
        return nil
      }
      let joiner: ArraySlice<String> = words[index...].prefix(while: Self.conjunctions.contains)
      let rest: ArraySlice<String> = words[joiner.endIndex...]
      guard !joiner.isEmpty, !rest.isEmpty, !Self.conjunctions.contains(words[index - 1]) else {
        return nil
      }
      // "Then" can also stand inside the second part, as in "and the primary then fails".
      let nextClause: ArraySlice<String> = rest.prefix { $0 != "," && $0 != "and" }
      return Division(
        first: before, second: QuestionText(words: rest),
        isInSequence: (joiner + nextClause).contains(where: Self.wordsForSequence.contains))
    }
  }

  /// Returns the text with a subject in front, which replaces a leading "it".
  package func withSubject(_ subject: String) -> QuestionText {
    let rest: ArraySlice<String> = words.drop { ["it", "he", "she"].contains($0) }
    let hasPossessive: Bool = rest.first.map(["its", "his", "her"].contains) == true
    return QuestionText(words: [subject] + (hasPossessive ? ["s"] + rest.dropFirst() : rest))
  }
}
