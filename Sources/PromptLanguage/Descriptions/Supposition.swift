internal import Language

/// Finds the part of a sentence that supposes faults, as "R1 lies" is of "can bob tell if R1 lies".
enum Supposition {
  /// The words with which a question about the result begins, as in "does alice get a reply if".
  private static let interrogatives: Set<String> = [
    "what", "how", "can", "could", "does", "do", "is", "are", "will", "would", "show", "why",
    "who", "should",
  ]
  /// A question about the result is skipped only if no word in it begins like one of these.
  private static let faultStems: [String] = [
    "crash", "die", "lie", "dead", "down", "offline", "slow", "silent", "lying", "liar", "lossy",
    "byzantine", "malicious", "faulty", "evil", "equivocat", "partition", "isolated",
  ]
  /// The words that introduce a supposition; "let us" must come before "let".
  private static let openings: [[String]] = [
    "show me", "let us say", "let us have", "let us", "what about", "how about", "suppose that",
    "suppose", "assume that", "assume", "imagine", "say", "simulate", "let", "if", "when", "with",
    "while", "during", "i want to see", "i'd like to see", "i would like to see",
  ].map { $0.split(separator: " ").map(String.init) }
  /// The words that may stand before "what if" without adding anything.
  private static let leadIns: Set<String> = [
    ",", "so", "and", "but", "then", "now", "ok", "okay", "i", "wonder", "tell", "me", "please",
  ]

  /// The further words of a question that only asks what comes of the faults.
  private static let wordsForResult: Set<String> = Set(
    """
    the a an it its we they he she him her that this there be s still to by over on of with going \
    happen happens happened work works working survive survives continue go goes keep make makes \
    get gets take takes tell notice notices recover recovers cope handle react finish break breaks \
    anything anyone anybody everything progress stuck stall safe fine problem wrong right correct \
    served fool fooled result reply answer request requests client clients others system cluster \
    protocol pbft service
    """.split(separator: " ").map(String.init)
  ).union(interrogatives).union(leadIns).union(openings.joined())

  /// Returns whether a word can be left out of a question without changing the faults that it supposes.
  static func onlyAsksForResult(_ word: String) -> Bool {
    wordsForResult.contains(word) || Vocabulary().looksLikeClient(word)
  }

  /// Returns a sentence without its opening and without any question about the result.
  static func words(in sentence: [String], isFirst: Bool) -> [String]? {
    let question: ArraySlice<String> = withoutOpening(sentence[...]).drop {
      ["then", "so", "and"].contains($0)
    }
    let asksForResult: Bool = beginsWithInterrogative(question)
    let words: [String]
    if let start = sentence.firstRange(of: ["what", "if"]) {
      let before: [String] = withoutOpening(sentence[..<start.lowerBound])
      words = Array(before.drop(while: leadIns.contains) + sentence[start.upperBound...])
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
    return beginsWithInterrogative(question) && !continuesSentence && !namesFault(Array(question))
  }

  private static func beginsWithInterrogative(_ words: ArraySlice<String>) -> Bool {
    interrogatives.contains(words.first ?? "")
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
    guard let verb = means.first, verb.hasSuffix("ing") else { return nil }
    let wouldDropFault: Bool = namesFault(Array(rest[..<preposition]))
    return wouldDropFault ? nil : [subject] + means
  }

  private static func withoutOpening(_ words: ArraySlice<String>) -> [String] {
    Array(words.dropFirst(openings.first { words.starts(with: $0) }?.count ?? 0))
  }

  private static func namesFault(_ words: [String]) -> Bool {
    words.contains { word in faultStems.contains(where: word.hasPrefix) }
  }
}
