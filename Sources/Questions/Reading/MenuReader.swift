internal import Language
internal import PBFT
package import Simulation

/// Finds the entries of the menu for a typed text, with the text's values in their fields.
///
/// It divides the text into clauses, ranks the entries for each, and fills their fields. No command
/// comes from the text itself.
package struct MenuReader: Sendable {
  package struct Choice: Sendable {
    package var item: MenuItem
    /// The words that neither match the entry nor fill a field.
    package var unusedWords: [String] = []
    /// Whether every word is used, and the entry is clearly the best.
    package var isSure: Bool = true
    /// Whether no word was only the start of one.
    package var hasWholeWords: Bool = true

    package init(_ item: MenuItem) { self.item = item }
  }

  package static let maxLength: Int = 500
  /// The number of entries that a text gets if fewer account for it.
  private static let guessCount: Int = 7

  package let context: QuestionContext
  /// All entries, with the usual values in their fields.
  package let items: [MenuItem]
  private let subject: MenuCatalogue.Subject
  private let selection: MenuSelection
  private var clauseReader: ClauseReader?
  /// The reader for the last cluster that a text has described; a struct can hold itself only in an array.
  private var otherReader: [MenuReader] = []

  package init(
    about subject: MenuCatalogue.Subject, selection: MenuSelection = .nothing,
    in context: QuestionContext
  ) {
    self.subject = subject
    self.selection = selection
    self.context = context
    items = MenuCatalogue(subject, in: context).items + MenuCatalogue.taskItems(in: context)
  }

  /// Returns the subject for a text that only names a node, as "r2" does.
  package static func subject(
    namedBy text: String, or other: MenuCatalogue.Subject, in world: World
  )
    -> MenuCatalogue.Subject?
  {
    guard !text.trimmed.isEmpty else { return other }
    guard text.count <= maxLength else { return nil }
    let tokens = NodeFinder.findingNodes(
      in: TokenReader.tokens(in: text), of: world)
    guard tokens.count == 1, let phrase = tokens[0].phrase, phrase.nodes.count == 1 else {
      return nil
    }
    return switch (phrase.references[0], phrase.nodes[0]) {
    case (.replica, .replica(let id)): MenuCatalogue.Subject(replica: id, isNamed: true)
    case (.client, .client(let id)): MenuCatalogue.Subject(replica: other.replica, client: id)
    default: nil
    }
  }

  /// Returns the entries for a text, the best first.
  package mutating func choices(for text: String) -> [Choice] {
    guard text.count <= Self.maxLength else { return [] }
    return choices(for: TokenReader.tokens(in: text), named: text)
  }

  /// Returns an entry with the selected link or message in the fields that are open.
  package func fitting(_ item: MenuItem) -> MenuItem {
    selection.filling(item, about: subject, isSearch: false, in: context)
  }

  private mutating func choices(for tokens: [QuestionToken], named text: String) -> [Choice] {
    var reader = clauseReader.take() ?? ClauseReader(items, in: context.world)
    let named = reader.candidates(named: text)
    let clauses = reader.clauses(in: tokens)
    clauseReader = reader
    var builder = RowBuilder(about: subject, selection: selection, in: context)
    if clauses.count == 1 || !named.isEmpty {
      let others = (clauses.count == 1 ? clauses[0].candidates : []).filter { candidate in
        !named.contains { $0.index == candidate.index || $0.item.isOfFamily(of: candidate.item) }
      }
      let all = named + others.filter(\.usesEnoughWords)
      let count = max(all.count { $0.precedence != nil }, Self.guessCount)
      return all.prefix(count).map { builder.choice(for: [($0, false)]) }
    }
    let settings = clauses.filter { $0.candidates[0].item.isSetting }
    if !settings.isEmpty { return choices(inClusterOf: clauses, builder: &builder) }
    return choices(for: clauses, builder: &builder)
  }

  /// Returns the best entries together, and then other entries for the first clause that is not sure.
  private func choices(for clauses: [ClauseReader.RankedClause], builder: inout RowBuilder)
    -> [Choice]
  {
    let best = clauses.map { (candidate: $0.candidates[0], isLater: $0.isLater) }
    guard let open = clauses.firstIndex(where: { !$0.isSure }) else {
      return [builder.choice(for: best)]
    }
    return clauses[open].candidates.filter(\.item.actsOnCluster).prefix(3).map { candidate in
      var parts = best
      parts[open].candidate = candidate
      var choice = builder.choice(for: parts)
      choice.isSure = false
      return choice
    }
  }

  /// Reads the faults of a sentence in the cluster that its other clauses describe.
  private mutating func choices(
    inClusterOf clauses: [ClauseReader.RankedClause], builder: inout RowBuilder
  ) -> [Choice] {
    var settings = clauses.filter { $0.candidates[0].item.isSetting }
    var faults = clauses.filter { !$0.candidates[0].item.isSetting }
    if faults.isEmpty { faults = [settings.removeLast()] }
    let chosen = settings.map { builder.choice(for: [($0.candidates[0], false)]) }
    let cluster: OtherCluster?
    do throws(LanguageError) {
      cluster = try OtherCluster(chosen.map(\.item), from: context.world.configuration)
    } catch {
      var refused = chosen[0]
      refused.item.refusal = error.message
      return [refused]
    }
    var found = choices(for: faults, in: cluster)
    for index in found.indices {
      found[index].item.newCluster = cluster
      found[index].unusedWords = chosen.flatMap(\.unusedWords) + found[index].unusedWords
      found[index].isSure = found[index].isSure && chosen.allSatisfy(\.isSure)
    }
    return found.filter(\.item.canHaveOtherCluster)
  }

  private mutating func choices(for faults: [ClauseReader.RankedClause], in cluster: OtherCluster?)
    -> [Choice]
  {
    let tokens = faults.enumerated().flatMap { index, clause in
      let value = QuestionToken.Value.conjunction(isSequence: clause.isLater)
      let conjunction = QuestionToken(word: "and", typed: "and", terms: ["and"], value: value)
      return (index == 0 ? [] : [conjunction]) + clause.tokens
    }
    guard let cluster else { return choices(for: tokens, named: "") }
    let other = QuestionContext(newCluster: cluster.configuration)
    if otherReader.first?.context.world.configuration != other.world.configuration {
      otherReader = [MenuReader(about: MenuCatalogue.Subject(replica: other.replica), in: other)]
    }
    return otherReader[0].choices(for: tokens, named: "")
  }
}

extension Candidate {
  /// An entry that has one word among many is no answer.
  fileprivate var usesEnoughWords: Bool {
    let usedCount = (clause.fault + clause.moment + clause.endTokens).count {
      !$0.isConjunction && !unused.contains($0)
    }
    return usedCount >= 2 || filler.rows != [[]] && !item.isAboutMessages
      || usedCount == 1 && unused.count <= 2
  }
}

extension MenuItem {
  fileprivate func isOfFamily(of other: MenuItem) -> Bool {
    family != nil && family == other.family
  }

  fileprivate var canHaveOtherCluster: Bool {
    switch effect {
    case .commands, .messages, .schedule, .setting: true
    case .action, .open, .toggle: false
    }
  }
}
