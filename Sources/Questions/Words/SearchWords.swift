/// The texts under which a search finds an entry of the What if menu.
///
/// This is a class so that the texts are read only once, and are cheap to copy.
final class SearchWords: Sendable {
  static let none: SearchWords = SearchWords()

  /// The texts that mean this entry when they are all that was typed, in the form of `name(_:)`.
  let names: Set<String>
  let rows: [[QuestionToken]]
  let keywords: [[QuestionToken]]
  let phrasings: [[QuestionToken]]
  /// The terms of all the texts, apart from the explanation.
  let terms: Set<String>
  /// The words of those texts.
  let words: Set<String>
  let weights: TermWeights

  /// Creates the words of one entry.
  ///
  /// - Parameters:
  ///   - rows: The entry's title, and what the menu shows if that is different.
  ///   - names: Texts that choose this entry although others have the same words, one on each line.
  ///   - keywords: Words and short phrases, with commas between them.
  ///   - phrasings: Whole questions in a student's words, one on each line. A node, a kind of
  ///     message or an amount stands for any other that the same field can take.
  ///   - related: Questions to which the entry is only the nearest answer, so Enter always asks first.
  ///   - explanation: Further prose, which only affects the ranking.
  init(
    rows: [String] = [], names: String = "", keywords: String = "", phrasings: String = "",
    related: String = "", explanation: String = ""
  ) {
    func tokens(_ texts: String, separator: Character) -> [[QuestionToken]] {
      texts.split(separator: separator).map { TokenReader.tokens(in: String($0)) }
    }
    self.names = Set((rows + names.split(separator: "\n").map(String.init)).map(Self.name))
    self.rows = rows.map(TokenReader.tokens)
    self.keywords = tokens(keywords, separator: ",")
    self.phrasings = tokens(phrasings, separator: "\n")
    let questions = self.phrasings + tokens(related, separator: "\n")
    let all = (self.rows + self.keywords + questions).joined()
    let own = Set(all.flatMap(\.terms))
    terms = own.isDisjoint(with: Terms.wordsForBackup) ? own : own.union(Terms.wordsForBackup)
    words = Set(all.map(\.word))

    var weights = TermWeights()
    func add(_ texts: [[QuestionToken]], weight: Double) {
      for text in texts { weights.add(text.flatMap(\.termsForRanking), weight: weight) }
    }
    add(Array(self.rows.prefix(1)), weight: TermWeights.titleWeight)
    add(self.keywords, weight: TermWeights.keywordWeight)
    add(questions, weight: TermWeights.questionWeight)
    let prose = SearchTerms.words(in: explanation).filter { !Terms.meaningless.contains($0) }
    weights.add(prose.map(Terms.term), weight: TermWeights.proseWeight)
    self.weights = weights
  }

  /// Returns a text without its capitals and punctuation.
  static func name(_ text: String) -> String {
    SearchTerms.words(in: text).joined(separator: " ")
  }
}

extension SearchWords: Hashable {
  static func == (left: SearchWords, right: SearchWords) -> Bool { left === right }

  func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}

extension QuestionToken {
  /// The terms with a general word for each node and amount, as the phrasings have it.
  var termsForRanking: [String] {
    switch value {
    case .nodes(let phrase):
      guard phrase.references.count == 1 else { return ["two", Terms.term(for: "replica")] }
      switch phrase.references[0] {
      case .client: return ["client"]
      case .pronoun: return []
      case .replica where terms[0].last?.isNumber == true: return ["backup"]
      default: return terms
      }
    case .percent where word != "half": return ["percent"]
    case .time, .conjunction: return []
    default: return terms
    }
  }
}
