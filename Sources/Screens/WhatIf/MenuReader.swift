internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Finds the entry that accounts for every word of a typed question, and the entries that come near.
///
/// It tries the prompt's wordings, a description in plain English, and a search of the entries. If
/// the whole text has no reading, it reads the clauses one by one.
struct MenuReader: Sendable {
  /// The items for one subject, with an index that is built at the first search.
  private struct Catalogue: Sendable {
    let items: [MenuItem]
    let search: Lazy<MenuSearch>
  }

  private struct Clause: Hashable {
    let text: QuestionText
    let replicasInUse: [ReplicaID]
  }

  private static let maxClauses: Int = 4
  private static let explanation: String = "This is how the menu reads the text."

  private var catalogues: [MenuCatalogue.Subject: Catalogue] = [:]
  /// Each key reads the earlier clauses again.
  private var partsByClause: [Clause: FaultSchedule.Part?] = [:]

  mutating func items(about subject: MenuCatalogue.Subject, in state: some SharedState)
    -> [MenuItem]
  { catalogue(about: subject, in: state).items }

  private mutating func catalogue(about subject: MenuCatalogue.Subject, in state: some SharedState)
    -> Catalogue
  {
    if let catalogue = catalogues[subject] { return catalogue }
    let items: [MenuItem] = MenuCatalogue(subject, in: state).items
    let catalogue: Catalogue = Catalogue(items: items, search: Lazy { MenuSearch(items) })
    catalogues[subject] = catalogue
    return catalogue
  }

  /// Returns the entries that have any of the typed words, best first.
  mutating func search(
    _ query: MenuQuery, about selection: SelectedItem, in state: some SharedState
  )
    -> [RankedItem]
  {
    let catalogue: Catalogue = catalogue(about: query.subject, in: state)
    let world: World = state.world
    return catalogue.search.value.matches(query).map { match in
      let item: MenuItem = query.fitting(catalogue.items[match.index], to: selection, in: world)
      return RankedItem(item, match, for: query)
    }.sorted { $0.rank < $1.rank }
  }

  /// Returns the entry for the whole text; `found` is the best result of the search.
  mutating func read(_ query: MenuQuery, found: RankedItem?, in state: some SharedState)
    -> MenuItem?
  {
    if let reading = query.reading {
      // At the prompt, `repair` is another word for `heal`, which concerns only the links.
      if let found, found.isExact, found.item.endsEveryFault { return found.item }
      return MenuCatalogue(query.subject, in: state).item(
        for: reading, typedAs: query.text, among: items(about: query.subject, in: state))
    }
    guard query.invalidOperand == nil else { return nil }
    let exact: MenuItem? = found?.isExact == true ? found?.item : nil
    if let exact, exact.isTitled(query.text) { return exact }
    let question: QuestionText = QuestionText(query.text)
    let named: [ReplicaID] = query.namedReplicas
    if let description = FaultDescription(question.text, in: state.world, avoiding: named) {
      if let exact, description.isAnswered(by: exact) { return exact }
      return Self.item(for: [part(for: description, question, query.subject, in: state)], in: state)
    }
    if let exact, question.divisions.isEmpty || !exact.actsOnCluster { return exact }
    let isUnchanged: Bool = question.text == query.text.lowercased()
    guard !isUnchanged || !question.divisions.isEmpty else { return nil }
    guard let parts = read(question, avoiding: named, after: [], in: state) else { return exact }
    if let exact, Self.entry(exact, covers: parts) { return exact }
    return Self.item(for: parts, in: state)
  }

  /// An entry can itself be several clauses, as "one backup crashes and another is Byzantine" is.
  private static func entry(_ item: MenuItem, covers parts: [FaultSchedule.Part]) -> Bool {
    guard item.situation != nil || item.group == .combined else { return false }
    let faultCount: Int = parts.count { $0.item.commands.contains(where: \.isFault) }
    return item.commands.count(where: \.isFault) >= faultCount
  }

  // MARK: Clauses

  /// Returns `earlier` followed by the parts of a text; nil if any clause is not understood.
  private mutating func read(
    _ text: QuestionText, avoiding named: [ReplicaID], after earlier: [FaultSchedule.Part],
    isLater: Bool = false, in state: some SharedState
  ) -> [FaultSchedule.Part]? {
    func adding(_ clause: QuestionText) -> [FaultSchedule.Part]? {
      guard var part = part(for: clause, avoiding: named, after: earlier, in: state) else {
        return nil
      }
      // A repair at the moment of its fault would cancel it.
      let isRepair: Bool = part.item.commands.first?.role == .repair
      part.isLater = isLater || isRepair && !earlier.isEmpty
      return earlier.last == part ? earlier : earlier + [part]
    }
    if let parts = adding(text) { return parts }
    guard earlier.count + 1 < Self.maxClauses else { return nil }
    for division in text.divisions {
      guard let first = adding(division.first) else { continue }
      let parts: [FaultSchedule.Part]? = read(
        division.second, avoiding: named, after: first, isLater: division.isInSequence, in: state)
      if let parts { return parts }
    }
    return nil
  }

  /// Reads one clause; one without a subject is about the node of the clause before it.
  private mutating func part(
    for text: QuestionText, avoiding named: [ReplicaID], after earlier: [FaultSchedule.Part],
    in state: some SharedState
  ) -> FaultSchedule.Part? {
    let used: [ReplicaID] = named + earlier.flatMap(\.item.commands).compactMap(\.faultyReplica)
    let subjects: [ReplicaID] =
      earlier.last?.item.commands.compactMap(\.faultyReplica).uniqued() ?? []
    let subject: ReplicaID? = subjects.count == 1 ? subjects[0] : nil
    let wordings: [QuestionText] = [text] + (subject.map { [text.withSubject("\($0)")] } ?? [])
    for wording in wordings {
      let clause: Clause = Clause(text: wording, replicasInUse: used)
      let part: FaultSchedule.Part? = partsByClause[clause] ?? self.part(for: clause, in: state)
      partsByClause[clause] = .some(part)
      if let part { return part }
    }
    return nil
  }

  private mutating func part(for clause: Clause, in state: some SharedState) -> FaultSchedule.Part?
  {
    let query: MenuQuery = MenuQuery(
      clause.text.text, about: MenuCatalogue.Subject(replica: state.replica), in: state.world,
      avoiding: clause.replicasInUse)
    if let description = FaultDescription(
      clause.text.text, in: state.world, avoiding: clause.replicasInUse)
    {
      return part(for: description, clause.text, query.subject, in: state)
    }
    if query.reading != nil {
      let item: MenuItem? = read(query, found: nil, in: state)
      return item.flatMap { $0.actsOnCluster ? FaultSchedule.Part(item: $0) : nil }
    }
    // The search ignores conjunctions and the order of words, so it reads only a simple clause.
    guard query.hasWordForFault, clause.text.divisions.isEmpty, !clause.text.hasPronoun,
      let found = search(query, about: .other(name: ""), in: state).first, found.isExact,
      found.item.actsOnCluster, found.item.group != .combined,
      !query.leavesOpenTheSubject(of: found.item),
      !found.addsNegation(to: query)
    else { return nil }
    return FaultSchedule.Part(item: found.item)
  }

  private mutating func part(
    for description: FaultDescription, _ text: QuestionText, _ subject: MenuCatalogue.Subject,
    in state: some SharedState
  ) -> FaultSchedule.Part {
    var subject: MenuCatalogue.Subject = subject
    if let replica = description.faults.first?.faultyReplica {
      (subject.replica, subject.isNamed) = (replica, true)
    }
    var item: MenuItem = MenuCatalogue(subject, in: state).item(
      giving: description.faults, typedAs: description.faults.summary,
      among: items(about: subject, in: state), Self.explanation)
    if let fault = description.messageFault(in: state.world) {
      item = MenuItem(title: "", tag: "", explanation: "", effect: .messages(fault))
    } else if let situation = description.situation {
      item.situation = situation
      item.title += description.momentWords
    }
    return FaultSchedule.Part(item: item, delay: description.startDelay, period: description.period)
  }

  private static func item(for parts: [FaultSchedule.Part], in state: some SharedState) -> MenuItem
  {
    if parts.count == 1, parts[0].delay == nil, parts[0].period == nil { return parts[0].item }
    let schedule: FaultSchedule = FaultSchedule(parts: parts)
    return MenuItem(
      title: schedule.words(in: state.world), tag: MenuCatalogue.typedTag,
      explanation: explanation, effect: .schedule(schedule))
  }
}

extension Command {
  /// The replica that the fault is at, or whose messages it affects.
  fileprivate var faultyReplica: ReplicaID? {
    switch self {
    case .crash(let id), .restartEmpty(let id), .silence(let id), .equivocate(let id, _),
      .misbehave(let id, _), .fire(.replica(let id), _):
      return id
    default:
      guard let links = linkPattern, case .replica(let id)? = links.from,
        links.to == nil || !links.bothWays
      else { return nil }
      return id
    }
  }
}
