internal import PBFT
internal import Simulation

/// Divides a sentence into clauses, and ranks the menu's entries for each.
struct ClauseReader: Sendable {
  /// A clause with its entries, the best first.
  struct RankedClause {
    let tokens: [QuestionToken]
    let candidates: [Candidate]
    /// Whether the clause follows the earlier ones, as after "then".
    var isLater: Bool = false

    var unused: [QuestionToken] { candidates.first?.unused ?? tokens }
    var isSure: Bool { candidates.first?.isSure ?? false }

    var hasSubject: Bool {
      if let first = tokens.first, first.means("network") { return true }
      return tokens.contains { !$0.isPronoun && [.plain, .owner].contains($0.phrase?.role) }
    }

    /// How badly the best entry fits.
    ///
    /// Words without a subject are seldom a fault of their own.
    var cost: Int {
      guard candidates.first?.precedence == nil else { return unused.count }
      let hasVerb = tokens.contains { !$0.isDecisive && !unused.contains($0) }
      return unused.count + (hasSubject && hasVerb ? 0 : 3)
    }
  }

  private static let maxClauses: Int = 4
  /// The places for a division after these are not tried, because each doubles the work.
  private static let maxBoundaries: Int = 6
  /// The number of entries that are tried although they lack some of the words.
  private static let maxPartialMatches: Int = 16

  let index: MenuIndex
  private let world: World
  /// Each key reads the earlier clauses again.
  private var candidatesByClause: [Clause: [Candidate]] = [:]

  init(_ items: [MenuItem], in world: World) {
    index = MenuIndex(items)
    self.world = world
  }

  /// Returns the entries that have a text as their title or as another name.
  func candidates(named text: String) -> [Candidate] {
    let name = SearchWords.name(text)
    return index.entries.enumerated().filter { $1.isNamed(name) && !$1.item.isAboutMessages }.map {
      Candidate(named: $1, at: $0, in: world)
    }
  }

  /// Returns the clauses in the order in which they happen.
  ///
  /// Of all divisions, this takes the one that is sure, or else leaves the fewest words unused.
  mutating func clauses(in sentence: [QuestionToken]) -> [RankedClause] {
    let tokens = index.completing(NodeFinder.findingNodes(in: sentence, of: world))
    var best = [RankedClause(tokens: tokens, candidates: candidates(for: tokens, isPart: false))]
    let boundaries = tokens.indices.dropFirst().filter { isBoundary($0, in: tokens) }
    let divisions = boundaries.prefix(Self.maxBoundaries).reduce([[Int]()]) { divisions, boundary in
      divisions + divisions.filter { $0.count + 1 < Self.maxClauses }.map { $0 + [boundary] }
    }
    var lowestCost = best[0].unused.count
    for division in divisions.dropFirst().sorted(by: { $0.count < $1.count }) {
      if best.allSatisfy(\.isSure) { break }
      guard let clauses = clauses(in: tokens, dividedAt: division) else { continue }
      let cost = clauses.map(\.cost).reduce(0, +)
      // An entry that has the words only here and there is no better than a fault for each subject.
      let winsTie =
        best.count == 1 && best[0].candidates.first?.precedence == nil
        && clauses.allSatisfy(\.hasSubject)
      guard clauses.allSatisfy(\.isSure) || cost < lowestCost + (winsTie ? 1 : 0) else { continue }
      best = clauses
      lowestCost = cost
    }
    return best
  }

  private func isBoundary(_ index: Int, in tokens: [QuestionToken]) -> Bool {
    let token = tokens[index]
    guard !tokens[index - 1].isConjunction, !Clause.joiners.contains(tokens[index - 1].word) else {
      return false
    }
    // In "sends conflicting VIEW-CHANGEs, deceiving R1", the participle begins no second fault.
    if token.joinsClauses {
      guard let next = tokens.dropFirst(index + 1).first else { return false }
      return !(token.word == "," && next.word.hasSuffix("ing"))
    }
    let isSize = token.word.hasPrefix("n=") || token.typed.hasSuffix("cluster")
    return token.leadIn.contains("with") || token.leadIn.contains("in") && isSize
  }

  /// Returns nil if a part is no fault of its own.
  private mutating func clauses(in tokens: [QuestionToken], dividedAt boundaries: [Int])
    -> [RankedClause]?
  {
    var clauses: [RankedClause] = []
    for (start, end) in zip([0] + boundaries, boundaries + [tokens.count]) {
      let joiner = start > 0 && tokens[start].joinsClauses ? tokens[start] : nil
      var own = Array(tokens[start..<end].dropFirst(joiner == nil ? 0 : 1))
      let saysLater = own.first?.means("later") ?? false
      if saysLater { own.removeFirst() }
      let isLater = saysLater || joiner?.value == .conjunction(isSequence: true)
      // These words only say how the clause relates to the others.
      own.removeAll { $0.word == "simultaneously" || start > 0 && $0.means("also") }
      if Self.lacksVerb(own) {
        guard let joiner, joiner.isConjunction, let earlier = clauses.last?.tokens,
          let whole = Self.repeating(earlier, for: own)
        else { return nil }
        own = whole
      }
      // The rows of one question can only be faults, in one cluster.
      let found = candidates(for: own, isPart: true).filter {
        $0.item.actsOnCluster || $0.item.isSetting
      }
      var clause = RankedClause(tokens: own, candidates: found, isLater: isLater)
      guard let best = found.first, joiner?.isConjunction ?? true || clause.hasSubject else {
        return nil
      }
      let isRepetition = clauses.contains {
        $0.candidates[0].index == best.index && $0.candidates[0].filler.rows == best.filler.rows
      }
      guard !isRepetition || best.isSure else { return nil }
      if joiner?.word == "after", var earlier = clauses.popLast() {
        clause.isLater = earlier.isLater
        earlier.isLater = true
        clauses += [clause, earlier]
      } else {
        clauses.append(clause)
      }
    }
    return clauses
  }

  /// Returns whether a clause has only nodes and times, as the second of "crash R0, then R1" has.
  private static func lacksVerb(_ tokens: [QuestionToken]) -> Bool {
    guard let phrase = tokens.first?.phrase, !phrase.nodes.isEmpty else { return false }
    return !phrase.isCount && tokens.dropFirst().allSatisfy { $0.time != nil }
  }

  /// Returns the earlier clause with the nodes and the times of one that lacks its verb.
  private static func repeating(_ earlier: [QuestionToken], for own: [QuestionToken])
    -> [QuestionToken]?
  {
    guard let subject = earlier.firstIndex(where: { $0.phrase?.role == own[0].phrase?.role })
    else { return nil }
    var whole = earlier
    whole[subject] = own[0]
    let times = own.dropFirst()
    // A time replaces only one for the same field: "by" is for a delay, and "for" for a period.
    func field(_ time: QuestionToken) -> Int? { ["by", "for"].firstIndex(of: time.preposition) }
    whole.removeAll { $0.time != nil && times.map(field).contains(field($0)) }
    return whole + times
  }

  /// Words such as "after" may belong to the entry's own wording, or else fill its fields.
  private mutating func candidates(for tokens: [QuestionToken], isPart: Bool) -> [Candidate] {
    let whole = Clause(whole: tokens, isPart: isPart)
    if let known = candidatesByClause[whole] { return known }
    var best = ranked(for: whole)
    let clause = Clause(timed: tokens, isPart: isPart)
    if clause.fault != tokens, best.first?.isSure != true {
      let timed = ranked(for: clause)
      func unusedCount(_ found: [Candidate]) -> Int { found.first?.unused.count ?? tokens.count }
      let isComplete = timed.first?.precedence != nil && best.first?.precedence == nil
      if unusedCount(timed) <= unusedCount(best) + (isComplete ? 1 : 0) { best = timed }
    }
    candidatesByClause[whole] = best
    return best
  }

  private func ranked(for clause: Clause) -> [Candidate] {
    let points = index.points(for: clause)
    let words = clause.fault.filter { $0.value == nil && !$0.mayFillField && !$0.isForeign }
    let nearest = points.indices.filter { points[$0] > 0 }.sorted { points[$0] > points[$1] }
    let complete = index.entries.indices.filter { place in
      let entry = index.entries[place]
      guard words.isEmpty else { return words.allSatisfy(entry.has) }
      return clause.fault.contains { !$0.terms.isEmpty && entry.has($0) }
        || entry.item.isSetting && clause.fault.allSatisfy(\.isAmount)
    }
    let all = (complete + nearest.prefix(Self.maxPartialMatches)).uniqued().map {
      Candidate(index.entries[$0], at: $0, for: clause, points: points[$0], in: world)
    }
    var families: Set<MenuItem.Family> = []
    var found = all.filter { $0.precedence != nil || $0.points > 0 }.sorted { $0.precedes($1) }
      .filter { $0.item.family.map { families.insert($0).inserted } ?? true }
    if found.count > 1, found[0].isRivalled(by: found[1]) {
      for place in found.indices { found[place].isDoubtful = true }
    }
    return found
  }
}

extension QuestionToken {
  fileprivate var joinsClauses: Bool {
    isConjunction && word != "or" || ["after", "while", "when"].contains(word)
  }

  /// Whether a field of some entry takes this word, which that entry then need not have.
  var mayFillField: Bool {
    let isStartOfKind = Message.Kind.allCases.contains { $0.rawValue.lowercased().hasPrefix(typed) }
    return isStartOfKind && typed.count >= 3 || ["|", "vs", "versus"].contains(word)
      || terms.count == 1 && Terms.fieldWords.contains(terms[0])
  }
}
