/// Reduces English text to the terms by which lessons are indexed and searched.
///
/// `search.js` does the same for the course index on the web, with these tables.
package enum SearchTerms {
  /// Words that say nothing about the subject of a question.
  package static let ignoredWords: Set<String> = Set(
    """
    a about actually after all also an and any are as at be because been before being but by can \
    could did do does doesn don each even explain for from get gets had happen happens has have he \
    her his how i if in into is isn it its just like me mean means my not of on or really s she \
    should so still t than that the their them then there these they this those to us use used was \
    we were what whats when where which while who why will with work works would you
    """.split(separator: " ").map(String.init))

  /// The endings to remove.
  ///
  /// Only the first that leaves three letters is removed.
  package static let endings: [String] = [
    "ations", "ation", "ating", "ates", "ated", "ate", "ions", "ion", "ing", "ies", "ied", "ed",
    "es",
    "e", "s", "y",
  ]

  private static let endingsByLastByte: [UInt8?: [String]] = Dictionary(grouping: endings) {
    $0.utf8.last
  }

  /// Prefixes that belong to the next word, as in "pre-prepare".
  package static let prefixes: [String] = ["pre", "non"]

  /// The stem of the course's word, for the stem of each word that learners use instead.
  package static let synonyms: [String: String] = Dictionary(
    [
      "primary leader lead coordinator proposer", "replica node server machine",
      "backup follower secondary", "crash die dies died dead kill offline",
      "byzantine malicious evil traitor dishonest bad", "lie lies lied lying liar cheat",
      "correct honest", "certificate cert", "signature sign", "phase round", "sequence seq slot",
      "fault faulty failure", "reply response respond answer hear",
      "restart reboot", "forge fake forgery counterfeit", "timeout timer",
      "commit committed committing", "two 2", "three 3", "four 4", "five 5",
      "differ different difference compare comparison versus vs", "vr viewstamped",
      "nondeterministic nondeterminism deterministic determinism", "tolerate tolerance survive",
    ].flatMap { group in
      let stems: [String] = group.split(separator: " ").map { stem(String($0)) }
      return stems.dropFirst().map { ($0, stems[0]) }
    }, uniquingKeysWith: { first, _ in first })

  /// Returns the stems of the significant words in a text.
  package static func stems(in text: String) -> [String] {
    words(in: text).filter { !ignoredWords.contains($0) }.map(stem).map { synonyms[$0] ?? $0 }
  }

  /// Splits a text into lower-case words; a formula such as `3f + 1` is one word.
  package static func words(in text: String) -> [String] {
    var words: [String] = []
    var joinsNextWord: Bool = false
    for scalars in text.lowercased().unicodeScalars.split(whereSeparator: { !isPartOfWord($0) }) {
      let word: String = String(scalars)
      if !words.isEmpty, joinsNextWord || word.hasPrefix("+") {
        words[words.count - 1] += word
      } else {
        words.append(word)
      }
      joinsNextWord = word.hasSuffix("+") || prefixes.contains(word)
    }
    return words
  }

  /// Returns the stems and each pair of neighbours, so that phrases such as "view change" can match.
  package static func terms(of stems: [String]) -> Set<String> {
    Set(stems + zip(stems, stems.dropFirst()).map { $0 + " " + $1 })
  }

  package static func isPair(_ term: String) -> Bool { term.utf8.contains(UInt8(ascii: " ")) }

  package static func stem(_ word: String) -> String {
    let ending: String? = endingsByLastByte[word.utf8.last]?.first {
      word.hasSuffix($0) && word.count - $0.count >= 3
    }
    return ending.map { String(word.dropLast($0.count)) } ?? word
  }

  private static func isPartOfWord(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar {
    case "a"..."z", "0"..."9", "+": true
    default: !scalar.isASCII && scalar.properties.isAlphabetic
    }
  }
}
