internal import PBFT
internal import Simulation

/// One entry as the reading of one clause.
struct Candidate {
  /// The order of the entries that account for every word; the better of two is the lesser.
  ///
  /// It does not depend on points, so that a short search keeps its meaning when phrasings are added.
  struct Precedence: Comparable {
    /// The ways in which an entry can fall short of another, the most important first.
    let shortcomings: [Bool]
    let source: WordingMatch.Source

    static func < (left: Precedence, right: Precedence) -> Bool {
      let difference = zip(left.shortcomings, right.shortcomings).first { $0 != $1 }
      return difference?.1 ?? (left.source < right.source)
    }
  }

  /// The share of its points that an entry keeps for each word that it has no use for.
  private static let unusedWordFactor: Double = 0.85
  private static let unusedValueFactor: Double = 0.7
  /// How many times the points of the next entry an entry needs, if both have a wording for the text.
  private static let clearLead: Double = 1.5

  let item: MenuItem
  /// The place in the catalogue.
  let index: Int
  let clause: Clause
  let filler: FieldFiller
  /// The tokens that neither match the entry nor fill a field.
  private(set) var unused: [QuestionToken] = []
  /// Nil unless one wording accounts for every token of the fault that any entry has.
  private(set) var precedence: Precedence?
  private(set) var hasWholeWords: Bool = true
  /// Whether a value may be misread, or another entry fits as well.
  var isDoubtful: Bool
  private(set) var points: Double

  /// Whether Enter applies the entry at once.
  var isSure: Bool { precedence != nil && unused.isEmpty && !isDoubtful }

  /// Creates the candidate for a text that is one of the entry's names.
  init(named entry: MenuIndex.Entry, at index: Int, in world: World) {
    item = entry.item
    self.index = index
    clause = Clause(whole: [])
    filler = FieldFiller(item, from: [], in: world)
    precedence = Precedence(shortcomings: [], source: .row)
    isDoubtful = false
    points = 0
  }

  init(
    _ entry: MenuIndex.Entry, at index: Int, for clause: Clause, points: Double, in world: World
  ) {
    item = entry.item
    self.index = index
    self.clause = clause
    self.points = points * item.prominence.factor
    filler = FieldFiller(item, from: clause.fault.filter { !$0.isForeign }, in: world)
    isDoubtful = filler.isDoubtful
    matchWords(of: entry, in: world)
    unused = clause.fault.filter { $0.isForeign || unused.contains($0) }
    if hasWholeWords, clause.hasStrayDigit(among: filler.rest) { isDoubtful = true }
    matchTiming(in: world)
    for token in unused {
      self.points *= token.value == nil ? Self.unusedWordFactor : Self.unusedValueFactor
    }
  }

  func precedes(_ other: Candidate) -> Bool {
    let isComplete = precedence != nil && unused.isEmpty
    if isComplete != (other.precedence != nil && other.unused.isEmpty) { return isComplete }
    if (precedence == nil) != (other.precedence == nil) { return precedence != nil }
    if let own = precedence, let others = other.precedence {
      if own != others { return own < others }
      if isSearch { return index < other.index }
    }
    return points == other.points ? index < other.index : points > other.points
  }

  /// Returns whether the next entry fits the words so well that neither is clearly the best.
  func isRivalled(by next: Candidate) -> Bool {
    // The general entry for messages can say the same as the entry for a link.
    if next.item.isAboutMessages, filler.rows[0].contains(where: { $0.role == .direction }) {
      return false
    }
    return !isSearch && next.isSure && precedence == next.precedence
      && points < Self.clearLead * next.points
  }

  /// One word, or the start of one, is a search, which has many answers in a fixed order.
  private var isSearch: Bool { clause.fault.count == 1 || !hasWholeWords }

  private mutating func matchWords(of entry: MenuIndex.Entry, in world: World) {
    let unknown = filler.rest.filter { !entry.has($0) }
    let known = filler.rest.filter(entry.has)
    guard unknown.isEmpty || known.contains(where: \.isDecisive) else {
      unused = unknown
      return
    }
    let matches = matches(with: entry, in: world)
    let complete = matches.filter(\.isComplete)
    if let best = complete.min(by: { precedence(of: $0) < precedence(of: $1) }) {
      precedence = precedence(of: best)
      hasWholeWords = best.hasWholeWords
      return
    }
    // Any wording can supply an ordinary word, but only the nearest can supply a word such as "not".
    let missing = matches.min { $0.missing.count < $1.missing.count }?.missing ?? known
    unused = filler.rest.filter { token in
      let isRole = token.phrase?.namesOnlyRole ?? false
      return unknown.contains(token) || token.isDecisive && !isRole && missing.contains(token)
    }
  }

  private func matches(with entry: MenuIndex.Entry, in world: World) -> [WordingMatch] {
    let keywords = entry.keywords
    let wordings: [(texts: [[QuestionToken]], source: WordingMatch.Source)] = [
      (entry.own.rows, .row), (keywords, .keyword),
      (entry.own.phrasings + item.searchWords.phrasings, .phrasing),
    ]
    let isSentence = clause.isSentence
    let typed = Set(clause.fault.filter { $0.phrase == nil }.flatMap { $0.terms + $0.completions })
    return wordings.flatMap { texts, source in
      // Only the wording of a setting can be complete without a word of the text.
      let near = texts.filter {
        item.isSetting || $0.contains { !typed.isDisjoint(with: $0.terms) }
      }
      return near.map { tokens in
        let wording = FieldFiller(
          item, from: NodeFinder.findingNodes(in: tokens, of: world), in: world)
        return WordingMatch(
          filler, isSentence: isSentence, with: wording, as: source,
          keywords: source == .keyword ? [] : keywords)
      }
    }
  }

  private func precedence(of match: WordingMatch) -> Precedence {
    let firstWord = clause.fault.first?.word ?? ""
    return Precedence(
      shortcomings: [
        item.prominence == .featureOff,
        // While a fault is in force, the start of its repair's name likely means that.
        !(item.isRepair && [item.name, item.tag].contains { $0.hasPrefix(firstWord) }),
        !clause.isSentence && !match.hasSameWords,
        !match.hasWholeWords,
        // The menu shows no phrasings, so the start of a word is sought in the rows first.
        !match.hasWholeWords && match.source == .phrasing,
        item.isSpecialised && !clause.isSentence && item.name != firstWord,
        !match.coversWording || match.source == .keyword || !match.hasWholeWords,
        item.isSpecialised,
        clause.isSentence && match.source != .row,
        item.prominence != .featured,
        !match.hasWholeWords && !item.name.hasPrefix(firstWord),
        match.source != .row,
        item.misbehaviour.map { ($0.role == .primary) != isAboutPrimary } ?? false,
      ], source: match.source)
  }

  private var isAboutPrimary: Bool {
    filler.rows[0].compactMap(\.faultyReplica).allSatisfy { $0 == filler.world.currentPrimary }
  }

  private mutating func matchTiming(in world: World) {
    let subject = filler.rows[0].compactMap(\.faultyReplica).first
    let moment = MomentReader(clause.moment, about: subject, in: world)
    unused += item.takesMoment ? moment.tokens : clause.moment
    let isCrash = if case .crash? = item.commands.first { true } else { false }
    // "R1 is slow during the view change" may also say when the fault ends, but a crash is an event.
    if moment.isDoubtful || moment.maySpanTime && !isCrash { isDoubtful = true }
    // In "R0 crashes and restarts when …", the moment is that of the restart.
    let hasLaterRepair = filler.rest.drop { !$0.isConjunction }.contains {
      $0.means("restart resume heal")
    }
    let endsWithMoment = !clause.moment.isEmpty && !clause.startsWithMoment
    if endsWithMoment, hasLaterRepair { isDoubtful = true }
    let hasOwnPeriod =
      item.isAboutMessages && filler.rows[0].allSatisfy(\.canLastForPeriod)
      && !clause.fault.contains { $0.word == "once" }
    let needsCrash = clause.endTokens.contains { $0.means("restart") }
    if !(hasOwnPeriod || item.takesPeriod(in: world)) || needsCrash && !isCrash {
      unused += clause.endTokens
    }
  }
}

extension FieldValue {
  /// The general entry has one field for how long, how often and in which view.
  fileprivate var canLastForPeriod: Bool {
    guard case .messages(_, let fault) = self else { return true }
    return fault.extent != .atRandom && fault.fixedView == nil
  }
}

extension NodePhrase {
  fileprivate var namesOnlyRole: Bool {
    references.allSatisfy {
      switch $0 {
      case .replica, .client, .countOfReplicas, .countOfClients: false
      default: true
      }
    }
  }
}

extension MenuItem.Prominence {
  /// The share of its points that an entry keeps, because students seldom ask for the specialised ones.
  fileprivate var factor: Double {
    switch self {
    case .featured, .ordinary: 1
    case .specialised: 0.85
    case .featureOff: 0.7
    }
  }
}

extension Clause {
  /// Returns whether a digit that no field has taken may be a replica as well as a count, as in "2 crash".
  fileprivate func hasStrayDigit(among rest: [QuestionToken]) -> Bool {
    fault.indices.contains { index in
      let token = fault[index]
      guard token.number != nil, Int(token.word) != nil, rest.contains(token) else { return false }
      return index == 0 || fault[index - 1].phrase != nil
    }
  }
}
