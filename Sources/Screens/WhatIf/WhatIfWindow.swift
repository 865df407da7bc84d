internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// The What if menu, which finds faults, rules to disable, other clusters and lessons.
struct WhatIfWindow: ListWindow {
  /// Something about the selected item that the arrows can change.
  enum Field: Hashable, Sendable {
    case messages(MessageFault.Field), setUp

    var takesReplica: Bool { self == .messages(.sender) || self == .messages(.recipients) }
  }

  var selectedItemIndex: Int = 0 {
    didSet { if selectedItemIndex != oldValue { selectedField = nil } }
  }
  private(set) var filter: SearchFilter
  private(set) var listing: MenuListing = MenuListing()
  /// What the selected item does.
  private(set) var plan: MenuItem.Plan?
  private var selectedField: Field?
  private let selection: SelectedItem
  private var subject: MenuCatalogue.Subject
  /// The digit that has just selected a replica, which becomes search text if more is typed.
  private var leadingDigit: (text: String, earlierSubject: MenuCatalogue.Subject)?
  private var needsSearch: Bool = true
  private var searchedText: String?
  private var plannedItem: MenuItem?
  let showsSelectedReplica: Bool = true

  init(
    about selection: SelectedItem, in state: some SharedState, searching text: String = "",
    opening groups: [MenuItem.Group] = []
  ) {
    (self.selection, filter) = (selection, SearchFilter(text, acceptsSentences: true))
    subject = MenuCatalogue.Subject(
      replica: selection.replica ?? state.replica, client: state.cursor.client)
    listing.openGroups = Set(groups)
    update(state)
  }

  var items: [MenuItem] { listing.items }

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
    var filter: SearchFilter = filter
    if case .character(let character) = key {
      // A digit at the start, or in a field, selects a replica; `handle` types it if there is none.
      if character.isNumber, self.filter.isEmpty || selectedField?.takesReplica == true {
        return false
      }
      if let digit = leadingDigit.take() {
        filter = SearchFilter("\(digit.text)\(character)", acceptsSentences: true)
        subject = digit.earlierSubject
      }
    }
    needsSearch = needsSearch || filter.text != self.filter.text
    self.filter = filter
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
      // Choosing another replica or opening a group keeps the chosen line.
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
    let query: MenuQuery = MenuQuery(filter.text, about: subject, in: state.world)
    listing.update(for: query, about: selection, in: state)
    (selectedItemIndex, selectedField, needsSearch) = (0, nil, false)
    guard !listing.isSearch, selection.isTraffic, !query.subject.isNamed else { return }
    selectedItemIndex =
      items.firstIndex { if case .messages = $0.effect { true } else { false } } ?? 0
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    if case .character = key {} else { leadingDigit = nil }
    if case .toggle(let group) = selectedItem?.effect, [.enter, .left, .right].contains(key) {
      let opens: Bool = key == .enter ? !listing.openGroups.contains(group) : key == .right
      if opens { listing.openGroups.insert(group) } else { listing.openGroups.remove(group) }
      needsSearch = true
      return true
    }
    switch key {
    case .character(let character)
    where character.isNumber || character == " "
      || leadingDigit != nil && "%.,<>-".contains(character):
      type(character, &context)
    case .left, .right: change(field, by: key == .left ? -1 : 1, &context)
    case .tab where fields.count > 1:
      selectedField = fields.drop { $0 != field }.dropFirst().first ?? fields.first
    case .backTab: selectedField = fields.prefix { $0 != field }.last ?? fields.last
    case .tab, .character(":"):
      context.request(.openPrompt(selectedItem?.commands.first?.text ?? plan?.lines.first ?? ""))
    case .enter: apply(&context)
    default: return moveSelection(key, among: items.count)
    }
    return true
  }

  private mutating func type(_ character: Character, _ context: inout ActionContext) {
    if let index = character.wholeNumberValue, index < context.scene.totalReplicaCount,
      leadingDigit == nil
    {
      if case .messages(var fault) = selectedItem?.effect,
        case .messages(let field) = selectedField, fault.set(field, to: ReplicaID(index))
      {
        return listing.items[selectedItemIndex].effect = .messages(fault)
      }
      if filter.isEmpty { leadingDigit = (String(character), subject) }
      subject = MenuCatalogue.Subject(replica: ReplicaID(index), isNamed: true)
    } else if character.isNumber || leadingDigit != nil {
      let before: String = leadingDigit?.text ?? (filter.isEmpty ? "" : filter.text + " ")
      filter = SearchFilter(before + String(character), acceptsSentences: true)
      subject = leadingDigit.take()?.earlierSubject ?? subject
    }
    context.cursor.select(subject.replica)
    (context.cursor.client, needsSearch) = (subject.client, true)
  }

  mutating func change(_ field: Field?, by distance: Int, _ context: inout ActionContext) {
    guard let field else { return context.showError("this line has nothing to change") }
    selectedField = field
    guard case .messages(var fault) = selectedItem?.effect, case .messages(let part) = field else {
      return listing.items[selectedItemIndex].changeSetUp(by: distance)
    }
    fault.change(part, by: distance, in: context.world)
    listing.items[selectedItemIndex].effect = .messages(fault)
  }

  func apply(_ context: inout ActionContext) {
    guard let plan else {
      return context.showError(listing.problem ?? "nothing matches the search")
    }
    if let problem = plan.problem { return context.showError(problem) }
    context.request(
      plan.effect == .none
        ? .ask(plan.question)
        : .eventLoopEffect(plan.effect))
  }
}
