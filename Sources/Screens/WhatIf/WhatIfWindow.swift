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

  var selectedItemIndex: Int = 0 {
    didSet { if selectedItemIndex != oldValue { selectedField = nil } }
  }
  private(set) var filter: SearchFilter
  private(set) var items: [MenuItem] = []
  /// What the selected item does.
  private(set) var plan: MenuItem.Plan?
  private var selectedField: Int?
  private let selection: SelectedItem
  private var subject: MenuCatalogue.Subject
  private var catalogue: Catalogue?
  /// The digits that have just selected replicas, which become search text if a space follows.
  private var leadingDigits: (text: String, earlierSubject: MenuCatalogue.Subject)?
  private var needsSearch: Bool = true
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

  /// The number of values in the selected line that the arrows can change.
  var inlineFieldCount: Int {
    if case .messages = selectedItem?.effect { MessageFault.fieldLabels.count } else { 0 }
  }

  /// The set-up, if one is offered, is the last field.
  var fieldCount: Int { inlineFieldCount + (plan?.setUp == nil ? 0 : 1) }

  /// A search has already chosen the verb and the kind of message, so the arrows start elsewhere.
  var field: Int { min(selectedField ?? (filter.isEmpty ? 1 : 4), max(fieldCount - 1, 0)) }

  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool {
    if key == .left || key == .right, fieldCount > 0, self.filter.applying(.end) == self.filter {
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
    if needsSearch { findItems(state) }
    if plannedItem != selectedItem {
      (plannedItem, plan) = (selectedItem, selectedItem?.plan(in: state))
    }
  }

  private mutating func findItems(_ model: some SharedState) {
    let (world, query): (World, MenuQuery) = (
      model.world, MenuQuery(filter.text, about: subject, in: model.world)
    )
    if catalogue?.subject != query.subject {
      let all: [MenuItem] = MenuCatalogue(query.subject, in: model).items
      catalogue = Catalogue(subject: query.subject, items: all, search: Lazy { MenuSearch(all) })
    }
    guard let catalogue else { return }
    items =
      query.words.isEmpty
      ? catalogue.items.filter { $0.group != nil }
      : catalogue.search.value.matches(query.words).map { catalogue.items[$0] }
    // Lessons follow the best matches, so that they are on the first page.
    items.insert(
      contentsOf: lessonItems(model.scenarioLibrary),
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
    case .left, .right: change(field: field, by: key == .left ? -1 : 1, &context)
    case .tab where fieldCount > 1: selectedField = (field + 1) % fieldCount
    case .backTab: selectedField = (field + fieldCount - 1) % max(fieldCount, 1)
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
    let isClusterSize: Bool = leadingDigits?.text == "1" && "036".contains(character)
    if let index = character.wholeNumberValue, index < context.scene.totalReplicaCount,
      !isClusterSize
    {
      if case .messages(var fault) = selectedItem?.effect, let selectedField,
        fault.set(field: selectedField, to: ReplicaID(index))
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

  mutating func change(field: Int, by distance: Int, _ context: inout ActionContext) {
    guard fieldCount > 0 else { return context.showError("this line has nothing to change") }
    selectedField = field
    guard case .messages(var fault) = selectedItem?.effect, field < inlineFieldCount else {
      return items[selectedItemIndex].acceptsSetUp.toggle()
    }
    fault.change(field: field, by: distance, in: context.world)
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
