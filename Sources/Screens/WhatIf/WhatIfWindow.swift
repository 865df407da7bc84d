internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// The What if menu, which finds faults, rules to disable, other clusters and lessons.
struct WhatIfWindow: ListWindow {
  /// The items for one subject, with an index that is built at the first search.
  private struct Catalogue: Sendable {
    let subject: MenuCatalogue.Subject
    let items: [MenuItem]
    let search: Lazy<MenuSearch>
  }

  /// Something about the selected item that the arrows can change.
  enum Field: Hashable, Sendable { case messages(MessageFault.Field), setUp }

  var selectedItemIndex: Int = 0 {
    didSet { if selectedItemIndex != oldValue { selectedField = nil } }
  }
  private(set) var filter: SearchFilter
  private(set) var items: [MenuItem] = []
  /// Whether no item matches every word of the search.
  private(set) var isPartialMatch: Bool = false
  /// What the selected item does.
  private(set) var plan: MenuItem.Plan?
  private var selectedField: Field?
  private let selection: SelectedItem
  private var subject: MenuCatalogue.Subject
  private var catalogue: Catalogue?
  /// The digits that have just selected replicas, which become search text if a space follows.
  private var leadingDigits: (text: String, earlierSubject: MenuCatalogue.Subject)?
  private var needsSearch: Bool = true
  private var searchedText: String?
  private var plannedItem: MenuItem?
  let showsSelectedReplica: Bool = true

  init(about selection: SelectedItem, in state: some SharedState, searching text: String = "") {
    (self.selection, filter) = (selection, SearchFilter(text, acceptsSentences: true))
    subject = MenuCatalogue.Subject(
      replica: selection.replica ?? state.replica, client: state.cursor.client)
    update(state)
  }

  var search: SearchFilter? { filter }
  var selectedItem: MenuItem? {
    items.indices.contains(selectedItemIndex) ? items[selectedItemIndex] : nil
  }

  var fields: [Field] {
    let setUp: [Field] = plan?.setUp == nil ? [] : [.setUp]
    guard case .messages = selectedItem?.effect else { return setUp }
    return MessageFault.Field.allCases.map(Field.messages) + setUp
  }

  /// A search has already chosen the verb and the kind of message, so the arrows start elsewhere.
  var field: Field? {
    let preferred: Field = selectedField ?? .messages(filter.isEmpty ? .kind : .extent)
    return fields.contains(preferred) ? preferred : fields.last
  }

  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool {
    if key == .left || key == .right, field != nil, self.filter.applying(.end) == self.filter {
      return false
    }
    // A digit at the start or directly after a word selects a replica, or else `handle` types it.
    if case .character(let character) = key, character.isNumber,
      selectedField != nil || self.filter.isEmpty
        || self.filter.text.suffix(2).count(where: \.isLetter) == 2
    {
      return false
    }
    needsSearch = needsSearch || filter.text != self.filter.text
    (self.filter, leadingDigits) = (filter, nil)
    return true
  }

  mutating func refresh(from model: Model) -> Bool {
    update(model)
    return true
  }

  /// Searches and tries the selected item here, and not for every frame.
  private mutating func update(_ state: some SharedState) {
    if needsSearch {
      let (index, tag): (Int, String?) = (selectedItemIndex, selectedItem?.tag)
      findItems(state)
      // Choosing another replica keeps the chosen line.
      if searchedText == filter.text, items.indices.contains(index), items[index].tag == tag {
        selectedItemIndex = index
      }
      searchedText = filter.text
    }
    if plannedItem != selectedItem {
      (plannedItem, plan) = (selectedItem, selectedItem?.plan(in: state))
    }
  }

  private mutating func findItems(_ state: some SharedState) {
    let world: World = state.world
    let query: MenuQuery = MenuQuery(filter.text, about: subject, in: world)
    if catalogue?.subject != query.subject {
      let all: [MenuItem] = MenuCatalogue(query.subject, in: state).items
      catalogue = Catalogue(subject: query.subject, items: all, search: Lazy { MenuSearch(all) })
    }
    guard let catalogue else { return }
    let matches: (indices: [Int], isPartial: Bool)? =
      query.words.isEmpty
      ? nil : catalogue.search.value.matches(query.words, preferring: query.roles)
    items =
      matches?.indices.map { catalogue.items[$0] } ?? catalogue.items.filter { $0.group != nil }
    isPartialMatch = matches?.isPartial == true
    // Lessons follow the best matches, so that they are on the first page.
    items.insert(
      contentsOf: lessonItems(state.scenarioLibrary),
      at: query.words.isEmpty ? items.count : min(items.count, 7))
    (selectedItemIndex, selectedField, needsSearch) = (0, nil, false)
    for index in items.indices {
      guard case .messages(let template) = items[index].effect else { continue }
      items[index].effect = .messages(query.completing(template, from: selection, in: world))
      if query.words.isEmpty, selection.isTraffic, !query.subject.isNamed {
        selectedItemIndex = index
      }
    }
  }

  private func lessonItems(_ library: ScenarioLibrary) -> [MenuItem] {
    let lessons: [DemoFile] = library.demos.filter { $0.kind == .lesson }
    // A shorter text matches too many lessons to be worth reading them all.
    let found: [DemoFile] =
      filter.isEmpty
      ? lessons
      : filter.text.count < 4
        ? [] : library.lessonSearch.value.matches(filter.text).prefix(2).map { lessons[$0] }
    return found.map {
      MenuItem(
        group: "Lessons", title: $0.title, tag: "lesson \($0.name.prefix(while: \.isNumber))",
        explanation: $0.topics.first?.question ?? "", effect: .open(path: $0.path))
    }
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    switch key {
    case .character(let character) where character.isNumber || " %".contains(character):
      type(character, &context)
    case .left, .right: change(field, by: key == .left ? -1 : 1, &context)
    case .tab where fields.count > 1:
      selectedField = fields.drop { $0 != field }.dropFirst().first ?? fields.first
    case .backTab: selectedField = fields.prefix { $0 != field }.last ?? fields.last
    case .tab, .character(":"):
      let ownLine: String? =
        if case .commands(let commands) = selectedItem?.effect { commands.first?.text } else { nil }
      context.request(.openPrompt(ownLine ?? plan?.lines.first ?? ""))
    case .enter: apply(&context)
    default: return moveSelection(key, among: items.count)
    }
    return true
  }

  private mutating func type(_ character: Character, _ context: inout ActionContext) {
    // The menu offers clusters of 10, 13 and 16 replicas.
    let isClusterSize: Bool = leadingDigits?.text == "1" && "036".contains(character)
    if let index = character.wholeNumberValue, index < context.scene.totalReplicaCount,
      !isClusterSize
    {
      if case .messages(var fault) = selectedItem?.effect,
        case .messages(let field) = selectedField, fault.set(field, to: ReplicaID(index))
      {
        return items[selectedItemIndex].effect = .messages(fault)
      }
      if filter.isEmpty {
        leadingDigits = (
          (leadingDigits?.text ?? "") + String(character), leadingDigits?.earlierSubject ?? subject
        )
      }
      subject = MenuCatalogue.Subject(replica: ReplicaID(index), isNamed: true)
    } else if character.isNumber || leadingDigits != nil {
      let before: String = leadingDigits?.text ?? (filter.isEmpty ? "" : filter.text + " ")
      filter = SearchFilter(before + String(character), acceptsSentences: true)
      subject = leadingDigits.take()?.earlierSubject ?? subject
    }
    context.cursor.select(subject.replica)
    (context.cursor.client, needsSearch) = (subject.client, true)
  }

  mutating func change(_ field: Field?, by distance: Int, _ context: inout ActionContext) {
    guard let field else { return context.showError("this line has nothing to change") }
    selectedField = field
    guard case .messages(var fault) = selectedItem?.effect, case .messages(let part) = field else {
      return items[selectedItemIndex].changeSetUp(by: distance)
    }
    fault.change(part, by: distance, in: context.world)
    items[selectedItemIndex].effect = .messages(fault)
  }

  func apply(_ context: inout ActionContext) {
    guard let plan else { return context.showError("nothing matches the search") }
    if let problem = plan.problem { return context.showError(problem) }
    context.request(
      plan.effect == .none
        ? .ask(plan.commands, explanation: selectedItem?.lateStartReason)
        : .eventLoopEffect(plan.effect))
  }
}
