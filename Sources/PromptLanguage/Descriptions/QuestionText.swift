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

  let words: [String]
  /// Whether words were left out that may say more than "what happens".
  package private(set) var hasUnreadWords: Bool = false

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
  /// The word for each number, up to the size of the largest cluster.
  package static let numbers: [String] = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
    "eleven", "twelve", "thirteen", "fourteen", "fifteen", "sixteen",
  ]
  private static let pronouns: Set<String> = ["it", "him", "her", "them"]
  private static let wordsForSequence: Set<String> = [
    "then", "later", "afterwards", "subsequently",
  ]
  static let conjunctions: Set<String> = wordsForSequence.union([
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
      Supposition.words(in: sentence, isFirst: index == 0)
    }
    words = Self.writingNumbersInDigits(Array(suppositions.joined(separator: [","])))
    let skipped = Set(sentences.joined()).subtracting(suppositions.joined())
    hasUnreadWords = !skipped.allSatisfy(Supposition.onlyAsksForResult)
  }

  init(words: some Sequence<String>) { self.words = Array(words) }

  /// Whether the text adds its only fault to another, as "the next primary is dead too" does.
  package var presupposesFault: Bool {
    let hasSeveralClauses = words.contains { $0 != "also" && Self.conjunctions.contains($0) }
    return !hasSeveralClauses && (words.last == "too" || words.contains("also"))
  }

  /// Whether the text refers to something that it does not name.
  package var hasPronoun: Bool { !Self.pronouns.isDisjoint(with: words) }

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
    guard let first = rest.first, ["its", "his", "her"].contains(first) else {
      return QuestionText(words: [subject] + rest)
    }
    return QuestionText(words: [subject, "s"] + rest.dropFirst())
  }
}
