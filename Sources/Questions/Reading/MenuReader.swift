internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Finds the entry that accounts for every word of a typed question, and the entries that come near.
///
/// It tries the prompt's wordings, a description in plain English, and a search of the entries. If
/// the whole text has no reading, it reads the clauses one by one.
package struct MenuReader: Sendable {
  struct Clause: Hashable {
    let text: QuestionText
    let replicasInUse: [ReplicaID]
  }

  static let explanation: String = "This is how the menu reads the text."

  private var itemsBySubject: [MenuCatalogue.Subject: [MenuItem]] = [:]
  /// The index of those items, which is built at the first search.
  private var searchesBySubject: [MenuCatalogue.Subject: MenuSearch] = [:]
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

  /// Returns the entries that have any of the typed words, best first.
  package mutating func search(
    _ query: MenuQuery, about selection: MenuSelection, in context: QuestionContext
  )
    -> [RankedItem]
  {
    let items = items(about: query.subject, in: context)
    let search = searchesBySubject[query.subject] ?? MenuSearch(items)
    searchesBySubject[query.subject] = search
    return search.matches(query).map { match in
      let item = query.fitting(items[match.index], to: selection, in: context.world)
      return RankedItem(item, match, for: query)
    }.sorted { $0.rank < $1.rank }
  }

  /// Returns the entry for the whole text; `found` is the best result of the search.
  package mutating func read(_ query: MenuQuery, found: RankedItem?, in context: QuestionContext)
    -> MenuItem?
  {
    if let reading = query.reading {
      // At the prompt, `repair` is another word for `heal`, which concerns only the links.
      if let found, found.isExact, found.item.endsEveryFault { return found.item }
      return MenuCatalogue(query.subject, in: context).item(
        for: reading, typedAs: query.text, among: items(about: query.subject, in: context))
    }
    if let found, found.isExact, found.item.isTitled(query.text) { return found.item }
    if let sized = SizedQuestion(query.text), let item = read(sized, in: context) { return item }
    guard query.invalidOperand == nil else { return nil }
    let question: QuestionText = QuestionText(query.text)
    let exact = found.flatMap {
      $0.isExact && !query.onlyMentions($0, in: context.world) ? $0.item : nil
    }
    let named: [ReplicaID] = query.namedReplicas
    if let description = FaultDescription(question.text, in: context.world, avoiding: named) {
      if let exact, description.isAnswered(by: exact) { return exact }
      return Self.item(
        for: [part(for: description, question, query.subject, in: context)], in: context)
    }
    // The search ignores "when", so it must not read a text that has a moment.
    if question.momentDivisions.contains(where: {
      $0.joiner != .none && isMoment($0.moment, in: context)
    }) {
      return read(question, avoiding: named, after: [], in: context).map {
        Self.item(for: $0, in: context)
      }
    }
    if let exact, question.divisions.isEmpty || !exact.actsOnCluster { return exact }
    let isUnchanged: Bool = question.text == query.text.lowercased()
    guard !isUnchanged || !question.divisions.isEmpty else { return nil }
    guard let parts = read(question, avoiding: named, after: [], in: context) else { return exact }
    if let exact, Self.entry(exact, covers: parts) { return exact }
    return Self.item(for: parts, in: context)
  }

  /// Reads the rest of a question in a new cluster of its size, unless the present one has that size.
  private mutating func read(_ sized: SizedQuestion, in present: QuestionContext) -> MenuItem? {
    func refusal(_ reason: String) -> MenuItem {
      MenuItem(
        title: "with \(sized.replicaCount) replicas, \(sized.text)", tag: "", explanation: "",
        effect: .commands([]), hasOwnMoment: true, refusal: reason)
    }
    var cluster: Configuration?
    if sized.replicaCount != present.world.cluster.replicaCount {
      do throws(LanguageError) {
        cluster = try Configuration(
          parsing: "n=\(sized.replicaCount)", base: present.world.configuration)
      } catch { return refusal(error.message) }
    }
    let context = cluster.map(QuestionContext.init(newCluster:)) ?? present
    let query = MenuQuery(
      sized.text, about: MenuCatalogue.Subject(replica: context.replica), in: context.world)
    if let problem = query.invalidOperand { return refusal(problem) }
    guard !query.onlySelects else { return nil }
    var reader = readersBySize[sized.replicaCount] ?? MenuReader()
    defer { readersBySize[sized.replicaCount] = reader }
    let found = reader.search(query, about: .nothing, in: context).first
    guard var item = reader.read(query, found: found, in: context), item.actsOnCluster else {
      return nil
    }
    item.newCluster = cluster
    return item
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
