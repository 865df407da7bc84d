internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Finds the entry that accounts for every word of a typed question, and the entries that come near.
///
/// It tries the prompt's wordings, a description in plain English, and a search of the entries. If
/// the whole text has no reading, it reads the clauses one by one. What comes only near is a guess.
package struct MenuReader: Sendable {
  struct Clause: Hashable {
    let text: QuestionText
    let replicasInUse: [ReplicaID]
  }

  static let explanation: String = "This is how the menu reads the text."

  private var itemsBySubject: [MenuCatalogue.Subject: [MenuItem]] = [:]
  private var menuSearch: MenuSearch = MenuSearch()
  /// Each key reads the earlier clauses again.
  var partsByClause: [Clause: FaultSchedule.Part?] = [:]
  /// The readers for the clusters that a question has named by their size.
  private var readersBySize: [Int: MenuReader] = [:]

  package init() {}

  package mutating func items(about subject: MenuCatalogue.Subject, in context: QuestionContext)
    -> [MenuItem]
  {
    let items = itemsBySubject[subject] ?? MenuCatalogue(subject, in: context).items
    itemsBySubject[subject] = items
    return items
  }

  /// Returns the entries that account for every typed word, and then the nearest others.
  ///
  /// `moment` has the words for the moment of the fault, if the query is only about the fault.
  package mutating func search(
    _ query: MenuQuery, moment: String = "", about selection: MenuSelection,
    in context: QuestionContext
  ) -> [RankedItem] {
    let items = items(about: query.subject, in: context)
    return menuSearch.matches(query, among: items, moment: moment).map { match in
      let item = query.fitting(items[match.index], to: selection, in: context.world)
      return RankedItem(item, match, for: query)
    }.sorted { $0.precedes($1) }
  }

  /// Returns the entry for the whole text; `found` has the results of the search.
  package mutating func read(_ query: MenuQuery, found: [RankedItem], in context: QuestionContext)
    -> MenuItem?
  {
    let exact = found.first.flatMap { $0.isExact ? $0 : nil }
    if let reading = query.reading {
      // At the prompt, `repair` is another word for `heal`, which concerns only the links.
      if let exact, exact.item.endsEveryFault { return exact.item }
      return item(for: reading, of: query, in: context)
    }
    if let exact, exact.item.isTitled(query.text) { return exact.item }
    if let row = row(shownAs: query, in: context) { return row }
    if let sized = SizedQuestion(query.text), let item = read(sized, in: context) { return item }
    guard query.invalidOperand == nil else { return nil }
    return readPlainEnglish(query, found: found, in: context)
  }

  mutating func item(for reading: TypedQuestion, of query: MenuQuery, in context: QuestionContext)
    -> MenuItem
  {
    MenuCatalogue(query.subject, in: context).item(
      for: reading, typedAs: query.text, among: items(about: query.subject, in: context))
  }

  /// Chooses between the table of wordings and the results of the search.
  private mutating func readPlainEnglish(
    _ query: MenuQuery, found: [RankedItem], in context: QuestionContext
  ) -> MenuItem? {
    let question = QuestionText(query.text)
    let exact = found.first.flatMap {
      $0.isExact && !query.onlyMentions($0, in: context.world) ? $0 : nil
    }
    // The table would leave out the other fault.
    if question.presupposesFault, context.world.faultsInForce.isEmpty { return exact?.item }
    if let description = FaultDescription(
      question.text, in: context.world, avoiding: query.namedReplicas)
    {
      if let entry = description.entry(among: found) { return entry }
      return Self.item(
        for: [part(for: description, question, query.subject, in: context)], in: context)
    }
    // The words of a name or a phrasing belong together, even if they could be read as clauses.
    if let exact, exact.isWholeText { return exact.item }
    return readClauses(of: question, query, exact: exact?.item, in: context)
  }

  private mutating func readClauses(
    of question: QuestionText, _ query: MenuQuery, exact: MenuItem?, in context: QuestionContext
  ) -> MenuItem? {
    let hasMoment = question.momentDivisions.contains {
      $0.joiner != .none && isMoment($0.moment, in: context)
    }
    if !hasMoment {
      let isOneClause = question.divisions.isEmpty
      if let exact, isOneClause || !exact.actsOnCluster { return exact }
      let wasAlreadyRead = isOneClause && question.text == query.text.lowercased()
      if wasAlreadyRead { return nil }
    }
    guard let parts = read(question, avoiding: query.namedReplicas, after: [], in: context) else {
      return exact
    }
    if let exact, Self.entry(exact, covers: parts) { return exact }
    return Self.item(for: parts, in: context)
  }

  /// Returns the entry whose line is the whole text, which may have numbers that no field takes.
  private mutating func row(shownAs query: MenuQuery, in context: QuestionContext) -> MenuItem? {
    let text = query.text.lowercased()
    return items(about: query.subject, in: context).first {
      !$0.isAboutMessages && $0.shownText.lowercased() == text
    }
  }

  /// Reads the rest of a question in a new cluster of its size, unless the present one has that size.
  private mutating func read(_ sized: SizedQuestion, in present: QuestionContext) -> MenuItem? {
    func refusal(_ reason: String) -> MenuItem {
      MenuItem(
        title: "with \(sized.replicaCount) replicas, \(sized.text)", tag: "", explanation: "",
        effect: .commands([]), hasOwnMoment: true, refusal: reason)
    }
    let cluster: SizedCluster
    do throws(LanguageError) {
      cluster = try SizedCluster(replicaCount: sized.replicaCount, from: present)
    } catch { return refusal(error.message) }
    let query = cluster.query(sized.text)
    if let problem = query.invalidOperand { return refusal(problem) }
    guard !query.onlySelects else { return nil }
    let reading = withReader(for: cluster) { reader in
      let found = reader.search(query, about: .nothing, in: cluster.context)
      return reader.read(query, found: found, in: cluster.context)
    }
    guard var item = reading, item.actsOnCluster else { return nil }
    item.newCluster = cluster.configuration
    return item
  }

  mutating func withReader<Result>(for cluster: SizedCluster, _ body: (inout MenuReader) -> Result)
    -> Result
  {
    body(&readersBySize[cluster.replicaCount, default: MenuReader()])
  }

  /// An entry can itself be several clauses, as "one backup crashes and another is Byzantine" is.
  private static func entry(_ item: MenuItem, covers parts: [FaultSchedule.Part]) -> Bool {
    guard item.situation != nil || item.group == .combined,
      parts.allSatisfy({ $0.item.moment == nil })
    else { return false }
    let faultCount: Int = parts.count { $0.item.commands.contains(where: \.isFault) }
    return item.commands.count(where: \.isFault) >= faultCount
  }

  private static func item(for parts: [FaultSchedule.Part], in context: QuestionContext) -> MenuItem
  {
    if parts.count == 1, parts[0].delay == nil {
      var item = parts[0].item
      let finder = MomentFinder(context.world, in: context)
      if let moment = item.moment?.moment, let found = try? finder.find(moment) {
        item.moment = MenuItem.ChosenMoment(moment: found.moment, words: found.words)
      }
      return item
    }
    let schedule: FaultSchedule = FaultSchedule(parts: parts)
    return MenuItem(
      title: schedule.words(in: context.world), tag: MenuCatalogue.typedTag,
      explanation: explanation, effect: .schedule(schedule))
  }
}
