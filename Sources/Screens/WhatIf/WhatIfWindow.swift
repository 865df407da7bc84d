internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// The What if menu, which finds faults, rules to disable, other clusters and lessons.
struct WhatIfWindow: ListWindow {
  /// Something about the selected item that the arrows can change.
  enum Field: Hashable, Sendable {
    case messages(MessageFault.Field), setUp
    /// Whether the fault happens during the question whose outcome is shown, or after it.
    case when

    var takesReplica: Bool { self == .messages(.sender) || self == .messages(.recipients) }
  }

  /// The index while the text has unread words, and the user has not picked a line.
  private static let noSelection: Int = -1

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
  /// The step at which the question whose outcome is shown had been asked.
  private let stepOfQuestion: Int?
  private(set) var isDuringQuestion: Bool = false
  /// The simulation at `stepOfQuestion`, while the entries are about that state.
  @CopyOnWrite private(set) var earlierWorld: World?
  let showsSelectedReplica: Bool = true

  init(
    about selection: SelectedItem, in state: some SharedState, searching text: String = "",
    opening groups: [MenuItem.Group] = [], afterQuestionAt stepOfQuestion: Int? = nil
  ) {
    self.stepOfQuestion = stepOfQuestion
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
    let when: [Field] = stepOfQuestion != nil && selectedItem?.actsOnCluster == true ? [.when] : []
    guard case .messages = selectedItem?.effect else { return setUp + when }
    return MessageFault.Field.allCases.map(Field.messages) + setUp + when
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
    guard isDuringQuestion, let stepOfQuestion else {
      earlierWorld = nil
      update(model)
      return true
    }
    var earlier: Model = model
    earlier.history.seek(stepOfQuestion)
    earlierWorld = earlier.world
    update(earlier)
    return true
  }

  /// Searches and tries the selected item here, and not for every frame.
  private mutating func update(_ state: some SharedState) {
    if needsSearch {
      let (index, tag, field): (Int, String?, Field?) = (
        selectedItemIndex, selectedItem?.tag, selectedField
      )
      findItems(state)
      // Choosing another replica or opening a group keeps the chosen line.
      if searchedText == filter.text, items.indices.contains(index), items[index].tag == tag {
        selectedItemIndex = index
        if field == .when { selectedField = field }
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
    if listing.unreadWordsRemark != nil { selectedItemIndex = Self.noSelection }
    guard !listing.isSearch, selection.isTraffic, !query.subject.isNamed else { return }
    selectedItemIndex =
      items.firstIndex { if case .messages = $0.effect { true } else { false } } ?? 0
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    if case .character = key {} else { leadingDigit = nil }
    if case .toggle(let group) = selectedItem?.effect, key == .left || key == .right {
      set(group, isOpen: key == .right, &context)
      return true
    }
    switch key {
    case .character(let character)
    where character.isNumber || leadingDigit != nil && " %.,<>-".contains(character):
      type(character, &context)
    case .left, .right: change(field, by: key == .left ? -1 : 1, &context)
    case .tab where fields.count > 1:
      selectedField = fields.drop { $0 != field }.dropFirst().first ?? fields.first
    case .backTab where fields.count > 1:
      selectedField = fields.prefix { $0 != field }.last ?? fields.last
    case .backTab: context.showError("this entry has no other field")
    case .tab, .character(":"):
      context.request(.openPrompt(selectedItem?.commands.first?.text ?? plan?.lines.first ?? ""))
    case .enter: chooseSelectedItem(&context)
    default: return moveSelection(key, among: items.count, &context)
    }
    return true
  }

  mutating func chooseSelectedItem(_ context: inout ActionContext) {
    leadingDigit = nil
    guard case .toggle(let group) = selectedItem?.effect else { return apply(&context) }
    set(group, isOpen: !listing.openGroups.contains(group), &context)
  }

  mutating func handleWheel(by distance: Int, _ context: inout ActionContext) {
    leadingDigit = nil
    moveSelection(by: distance, among: items.count, &context)
  }

  private mutating func set(_ group: MenuItem.Group, isOpen: Bool, _ context: inout ActionContext) {
    if isOpen == listing.openGroups.contains(group) {
      context.showError("this group is already \(isOpen ? "open" : "closed")")
    }
    if isOpen { listing.openGroups.insert(group) } else { listing.openGroups.remove(group) }
    needsSearch = true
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
      if filter.isEmpty, subject.replica == ReplicaID(index), subject.client == nil {
        context.notice = Notice("the entries are about \(subject.replica)")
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
    guard field != .when else {
      isDuringQuestion.toggle()
      listing.forgetState()
      (needsSearch, plannedItem) = (true, nil)
      return
    }
    guard case .messages(var fault) = selectedItem?.effect, case .messages(let part) = field else {
      return listing.items[selectedItemIndex].changeSetUp(by: distance)
    }
    fault.change(part, by: distance, in: earlierWorld ?? context.world)
    listing.items[selectedItemIndex].effect = .messages(fault)
  }

  func apply(_ context: inout ActionContext) {
    guard let plan else {
      let advice: String? = listing.unreadWordsRemark.map { "\($0); ↓ picks an entry anyway" }
      return context.showError(advice ?? listing.problem ?? "nothing matches the search")
    }
    if let problem = plan.problem { return context.showError(problem) }
    if case .action(let action) = selectedItem?.effect {
      return context.request(.closeWindow, .action(action))
    }
    guard plan.effect == .none else { return context.request(.eventLoopEffect(plan.effect)) }
    var question: PlannedQuestion = plan.question
    question.joinsQuestionAt = isDuringQuestion ? stepOfQuestion : nil
    context.request(.ask(question))
  }
}
