internal import Cells
internal import Language
internal import PBFT
internal import Questions
internal import Simulation

/// The What if menu, which finds faults, rules to disable, other clusters and lessons.
struct WhatIfWindow: ListWindow {
  /// Something about the selected item that the arrows can change.
  enum Field: Hashable, Sendable {
    case item(QuestionField)
    /// Whether the fault happens during the question whose outcome is shown, or after it.
    case lastQuestion
  }

  var selectedItemIndex: Int = 0 {
    didSet { if selectedItemIndex != oldValue { focus(on: nil) } }
  }
  private(set) var filter: SearchFilter
  private(set) var listing: MenuListing = MenuListing()
  /// The selected item with its fields.
  @CopyOnWrite private(set) var editor: QuestionEditor?
  /// The field that the user has moved to or changed.
  private(set) var chosenField: Field?
  /// What has been typed into that field.
  private(set) var typing: FieldTyping = FieldTyping()
  /// Whether Enter has asked "Did you mean …?" about the selected item, so that the next Enter applies it.
  private(set) var isAwaitingConfirmation: Bool = false
  private let selection: SelectedItem
  private var subject: MenuCatalogue.Subject
  /// The digit that has just selected a replica, which becomes search text if more is typed.
  private var leadingDigit: (text: String, earlierSubject: MenuCatalogue.Subject)?
  private var needsSearch: Bool = true
  private var searchedText: String?
  /// The items whose fields the user has changed, so that the typed text no longer describes them.
  private var editedIndices: Set<Int> = []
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
    selectedChoice?.item
  }

  private var selectedChoice: MenuReader.Choice? {
    listing.choices.dropFirst(selectedItemIndex).first
  }

  /// Names the typed words that the selected item has no use for; nil if there are none.
  var unusedWordsText: String? {
    let words = selectedChoice?.unusedWords.uniqued() ?? []
    return words.isEmpty ? nil : words.map { "\"\($0)\"" }.joined(separator: ", ")
  }

  /// Says why the text has no entry.
  var noMatchReason: String {
    filter.text.count > MenuReader.maxLength
      ? "a question can have at most \(MenuReader.maxLength) characters"
      : "no entry has these words"
  }

  /// What the selected item does.
  var plan: MenuItem.Plan? { editor?.plan }

  var fields: [Field] {
    let followsQuestion = stepOfQuestion != nil && selectedItem?.actsOnCluster == true
    return (editor?.fields ?? []).map(Field.item) + (followsQuestion ? [.lastQuestion] : [])
  }

  /// The field that the arrows change; nil if they move in the text.
  var field: Field? {
    // While the text has only a guess, the user is more likely to correct the text.
    let isFirstGuess = selectedItemIndex == 0 && listing.isGuess(at: 0)
    if isFirstGuess, chosenField == nil { return nil }
    let fields = fields
    let preferred = [chosenField].compactMap(\.self) + startingFields
    return preferred.first(where: fields.contains) ?? fields.first
  }

  /// Whether Tab has a field to move to.
  var hasOtherField: Bool { fields.count > (field == nil ? 0 : 1) }

  /// Where the arrows start, if not at the first field.
  private var startingFields: [Field] {
    guard let editor else { return [] }
    func fields(_ roles: QuestionField.Role...) -> [Field] {
      roles.map { .item(.value($0, clause: 0)) }
    }
    // Of a fault in force, the amount is changed most often.
    if editor.item.isActive { return fields(.time, .messages(.delay), .messages(.percent)) }
    let details: [Field] = [.lastQuestion, .item(.setUp)]
    // A search has already chosen the node and the kind of message.
    if listing.isSearch { return fields(.messages(.extent), .time, .audience(1)) + details }
    let hasFieldsInLine = editor.fields != editor.detailFields
    // A link's direction stands before its ends, but is changed less often.
    return hasFieldsInLine ? fields(.messages(.kind), .replica) : details
  }

  /// The field that takes digits, and what they mean there; nil if they select a replica.
  var fieldForDigits: (field: QuestionField, meaning: DigitMeaning)? {
    let hasFocus = chosenField != nil || selectedItem?.isActive == true
    guard hasFocus, case .item(let field)? = field else { return nil }
    return editor?.digitMeaning(in: field).map { (field, $0) }
  }

  /// A letter begins a search, but once a value has begun, every character belongs to it.
  private func isForField(_ key: Key) -> Bool {
    guard fieldForDigits != nil else { return false }
    guard case .character(let character) = key else { return key == .backspace && !typing.isEmpty }
    if character == ":" { return false }
    let beginsValue: Bool =
      character.isNumber || chosenField != nil && !character.isLetter && character != " "
    return beginsValue || !typing.isEmpty
  }

  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool {
    if key == .left || key == .right, field != nil, self.filter.applying(.end) == self.filter {
      return false
    }
    if isForField(key) { return false }
    isAwaitingConfirmation = false
    var filter: SearchFilter = filter
    if case .character(let character) = key {
      // A digit at the start selects a replica; `handle` types it if there is none.
      if character.isNumber, self.filter.isEmpty { return false }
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
        selectedItemIndex, selectedItem?.tag, chosenField
      )
      findItems(state)
      // Choosing another replica or opening a group keeps the chosen line.
      if searchedText == filter.text, items.indices.contains(index), items[index].tag == tag {
        selectedItemIndex = index
      }
      if field == .lastQuestion, searchedText == filter.text { chosenField = field }
      searchedText = filter.text
    }
    if editor?.item != selectedItem {
      editor = selectedItem.map { QuestionEditor($0, in: state.questionContext) }
    }
  }

  private mutating func findItems(_ state: some SharedState) {
    listing.update(
      for: filter.text, about: subject, selection: MenuSelection(selection),
      in: state.questionContext, library: state.scenarioLibrary)
    needsSearch = false
    editedIndices = []
    focus(on: nil)
    let firstInactive = items.firstIndex { !$0.isActive } ?? 0
    selectedItemIndex = firstInactive
    guard !listing.isSearch, selection.isTraffic, filter.isEmpty, !subject.isNamed else { return }
    let general = items[firstInactive...].firstIndex {
      if case .messages = $0.effect { true } else { false }
    }
    selectedItemIndex = general ?? firstInactive
  }

  private mutating func focus(on field: Field?) {
    chosenField = field
    typing = FieldTyping()
    isAwaitingConfirmation = false
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    if case .character = key {} else { leadingDigit = nil }
    // The headings of closed groups stand side by side.
    if case .toggle = selectedItem?.effect, key == .left || key == .right {
      moveSelection(by: key == .left ? -1 : 1, among: items.count, &context)
      return true
    }
    if let problem = typing.problem, [.tab, .backTab, .character(":")].contains(key) {
      context.showError(problem)
      return true
    }
    switch key {
    case _ where isForField(key): typeIntoField(key, &context)
    case .character(let digit) where digit.isNumber: type(digit, &context)
    case .left, .right: change(field, by: key == .left ? -1 : 1, &context)
    case .tab where hasOtherField:
      focus(on: fields.drop { $0 != field }.dropFirst().first ?? fields.first)
    case .backTab where hasOtherField:
      focus(on: fields.prefix { $0 != field }.last ?? fields.last)
    case .backTab: context.showError("this entry has no other field")
    case .tab, .character(":"): context.request(.openPrompt(lineForPrompt))
    case .enter: chooseSelectedItem(&context)
    default: return moveSelection(key, among: items.count, &context)
    }
    return true
  }

  /// The commands that the selected item gives; a rule is disabled here instead of in its demo.
  private var lineForPrompt: String {
    guard let plan else { return "" }
    let commands = plan.commands.isEmpty ? selectedItem?.commands ?? [] : plan.commands
    if case .newSession(.demo) = plan.destination {
      return commands.map(\.text).joined(separator: "; ")
    }
    return ([plan.opening].compactMap(\.self) + commands.map(\.text)).joined(separator: "; ")
  }

  mutating func chooseSelectedItem(_ context: inout ActionContext) {
    leadingDigit = nil
    if let problem = typing.problem {
      context.showError(problem)
    } else if case .toggle(let group) = selectedItem?.effect {
      listing.openGroups.formSymmetricDifference([group])
      needsSearch = true
    } else if needsConfirmation {
      isAwaitingConfirmation = true
    } else {
      apply(&context)
    }
  }

  /// Whether the selected item could be applied, but may not be what the typed words mean.
  var needsConfirmation: Bool {
    listing.isGuess(at: selectedItemIndex) && plan?.problem == nil && !isAwaitingConfirmation
  }

  mutating func handleWheel(by distance: Int, _ context: inout ActionContext) {
    leadingDigit = nil
    moveSelection(by: distance, among: items.count, &context)
  }

  private mutating func type(_ character: Character, _ context: inout ActionContext) {
    if let index = character.wholeNumberValue, index < context.scene.totalReplicaCount,
      leadingDigit == nil
    {
      if filter.isEmpty, subject.replica == ReplicaID(index), subject.client == nil {
        context.notice = Notice("the entries are about \(subject.replica)")
      }
      if filter.isEmpty { leadingDigit = (String(character), subject) }
      subject = MenuCatalogue.Subject(replica: ReplicaID(index), isNamed: true)
    } else {
      let before: String = leadingDigit?.text ?? (filter.isEmpty ? "" : filter.text + " ")
      filter = SearchFilter(before + String(character), acceptsSentences: true)
      subject = leadingDigit.take()?.earlierSubject ?? subject
    }
    context.cursor.select(subject.replica)
    (context.cursor.client, needsSearch) = (subject.client, true)
  }

  private mutating func typeIntoField(_ key: Key, _ context: inout ActionContext) {
    guard let field = fieldForDigits?.field, var edited = editor else { return }
    chosenField = .item(field)
    isAwaitingConfirmation = false
    if case .character(let character) = key {
      do throws(CommandError) { try typing.append(character, to: field, of: &edited) } catch {
        return context.showError(error.description)
      }
    } else {
      typing.removeLast(from: &edited)
    }
    editor = edited
    keepEdits()
  }

  mutating func change(_ field: Field?, by distance: Int, _ context: inout ActionContext) {
    guard let field else { return context.showError("this line has nothing to change") }
    focus(on: field)
    guard case .item(let itemField) = field else {
      isDuringQuestion.toggle()
      listing.forgetState()
      needsSearch = true
      editor = nil
      return
    }
    editor?.change(itemField, by: distance)
    keepEdits()
  }

  /// Stores the changed item in the list, so that it keeps its values while another is selected.
  private mutating func keepEdits() {
    if let item = editor?.item { listing.choices[selectedItemIndex].item = item }
    editedIndices.insert(selectedItemIndex)
  }

  func apply(_ context: inout ActionContext) {
    guard var plan else {
      return context.showError(noMatchReason)
    }
    if let problem = plan.problem { return context.showError(problem) }
    if case .action(let action) = selectedItem?.effect {
      return context.request(.closeWindow, .action(Action(action)))
    }
    if selectedChoice?.hasWholeWords ?? false, !editedIndices.contains(selectedItemIndex) {
      let world: World = earlierWorld ?? context.scene.world
      plan = plan.keeping(typedText: filter.text, in: world)
    }
    guard plan.effect == .none else { return context.request(.eventLoopEffect(plan.effect)) }
    var question: PlannedQuestion = plan.question
    question.joinsQuestionAt = isDuringQuestion ? stepOfQuestion : nil
    context.request(.ask(question))
  }
}
