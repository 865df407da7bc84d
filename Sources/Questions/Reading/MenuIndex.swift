internal import PBFT
internal import Simulation

/// The words of all entries, and the points that each entry earns for a text.
struct MenuIndex: Sendable {
  /// An entry with its wordings.
  struct Entry: Sendable {
    let item: MenuItem
    /// The words that follow from the entry itself, and so depend on the cluster and the replica.
    let own: SearchWords

    var keywords: [[QuestionToken]] { own.keywords + item.searchWords.keywords }

    func has(_ term: String) -> Bool {
      own.terms.contains(term) || item.searchWords.terms.contains(term)
    }

    func has(_ token: QuestionToken) -> Bool {
      token.terms.allSatisfy(has) || token.completions.contains(where: has)
    }

    func isNamed(_ name: String) -> Bool {
      own.names.contains(name) || item.searchWords.names.contains(name)
    }
  }

  /// How much a term counts if it only says when the fault begins.
  private static let momentFactor: Double = 0.35

  let entries: [Entry]
  private let words: Set<String>
  private let terms: Set<String>

  init(_ items: [MenuItem]) {
    entries = items.map { Entry(item: $0, own: OwnTexts(of: $0).words) }
    let all = Set(entries.flatMap { [$0.own, $0.item.searchWords] })
    words = Set(all.flatMap(\.words) + Terms.synonyms)
    terms = Set(all.flatMap(\.terms))
  }

  /// Adds its completions to each word that no entry has, and to the last, which may be incomplete too.
  func completing(_ tokens: [QuestionToken]) -> [QuestionToken] {
    tokens.enumerated().map { index, token in
      var token = token
      guard token.value == nil else { return token }
      token.isKnown = token.terms.allSatisfy(terms.contains)
      guard !token.isKnown || index == tokens.count - 1 else { return token }
      let longer = words.filter { $0.utf8.starts(with: token.word.utf8) }
      token.completions = Set(longer.map(Terms.term)).subtracting(token.terms)
      return token
    }
  }

  /// Returns the points of each entry, by the method of the course's search.
  func points(for clause: Clause) -> [Double] {
    let terms = SearchTerms.terms(of: clause.fault.flatMap(\.termsForRanking))
    let momentTerms = SearchTerms.terms(of: clause.moment.flatMap(\.termsForRanking))
    var sums = entries.map { _ in 0.0 }
    func add(_ points: [Double]) { sums = zip(sums, points).map(+) }
    // The terms are sorted, because the order of additions affects the rounding.
    for term in terms.union(momentTerms).sorted() {
      add(points(for: term, factor: terms.contains(term) ? 1 : Self.momentFactor))
    }
    // A shorter start of a word begins too many terms to say anything.
    for token in clause.fault where !token.isKnown && token.word.count >= 3 {
      let each = token.completions.map { points(for: $0, factor: 1) }
      add(entries.indices.map { index in each.map { $0[index] }.max() ?? 0 })
    }
    return sums
  }

  private func points(for term: String, factor: Double) -> [Double] {
    let relevances = entries.map {
      $0.own.weights.relevance(of: term, with: $0.item.searchWords.weights)
    }
    let total = relevances.reduce(0, +)
    return relevances.map {
      TermWeights.points(for: term, relevance: $0, total: total, factor: factor)
    }
  }
}

/// The texts that follow from an entry itself.
private struct OwnTexts: Hashable {
  /// The words of the entries of a new cluster.
  ///
  /// Most entries have the same texts in every state, and reading them takes longer than a search.
  private static let usualWords: [OwnTexts: SearchWords] = {
    let context = QuestionContext(newCluster: Configuration())
    let items = MenuCatalogue(.init(replica: context.replica), in: context).items
    return Dictionary(uniqueKeysWithValues: Set(items.map(OwnTexts.init)).map { ($0, $0.read()) })
  }()

  private let rows: [String]
  private let names: String
  private let keywords: String
  private let command: String
  private let related: String
  private let explanation: String

  init(of item: MenuItem) {
    let disablesRule = item.group == .rules && !item.isRepair
    // The name of a rule, such as `not-from-primary`, is no sentence.
    var command = item.group == .rules ? "" : item.name
    if case .setting(_, let value) = item.effect { command += "\n\(item.name)=\(value)" }
    self.command = command
    rows = [item.title, item.shownText].uniqued()
    names = item.otherNames
    keywords = "\(item.tag), \(item.keywords)"
    related = disablesRule ? "no disable without rule \(item.name)" : ""
    explanation = item.explanation
  }

  var words: SearchWords { Self.usualWords[self] ?? read() }

  private func read() -> SearchWords {
    SearchWords(
      rows: rows, names: names, keywords: keywords, phrasings: command, related: related,
      explanation: explanation)
  }
}
