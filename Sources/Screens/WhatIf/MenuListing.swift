internal import Language
internal import PBFT
internal import Questions
internal import Scenarios
internal import Simulation

/// The lines of the What if menu for a typed text.
struct MenuListing: Sendable {
  var choices: [MenuReader.Choice] = []
  var openGroups: Set<MenuItem.Group> = []
  private(set) var isSearch: Bool = false
  /// The places of the search results that the open task does not allow.
  private(set) var forbiddenIndices: Set<Int> = []
  private var readers: [MenuCatalogue.Subject: MenuReader] = [:]
  private var activeItems: [MenuItem]?

  /// The number of search results that come before any lesson.
  private static let pageSize: Int = 7

  var items: [MenuItem] { choices.map(\.item) }

  /// Whether the first item accounts for everything that was typed.
  var isExact: Bool { isSearch && choices.first?.isSure ?? false }

  func isGuess(at index: Int) -> Bool { choices.indices.contains(index) && !choices[index].isSure }

  mutating func update(
    for text: String, about selected: MenuCatalogue.Subject, selection: MenuSelection,
    in context: QuestionContext, library: ScenarioLibrary
  ) {
    let named = MenuReader.subject(namedBy: text, or: selected, in: context.world)
    let subject = named ?? selected
    var reader =
      readers.removeValue(forKey: subject)
      ?? MenuReader(about: subject, selection: selection, in: context)
    isSearch = named == nil
    forbiddenIndices = []
    if isSearch {
      choices = Self.addingLessons(to: reader.choices(for: text), for: text, in: library)
      if context.assignment != nil {
        let faults = choices.indices.filter { choices[$0].item.actsOnCluster }
        forbiddenIndices = Set(faults.filter { !choices[$0].item.suitsTask(in: context) })
      }
    } else {
      let active = activeItems ?? MenuCatalogue.activeItems(in: context)
      activeItems = active
      var lines =
        active + overview(of: reader, isAboutClient: subject.client != nil).map(reader.fitting)
      if context.assignment != nil { lines.removeAll { !$0.suitsTask(in: context) } }
      choices = lines.map(MenuReader.Choice.init)
    }
    readers[subject] = reader
    if context.hasLogsSetUpByHand { declineSetUps() }
  }

  /// Discards what was worked out for one state of the simulation.
  mutating func forgetState() {
    readers = [:]
    activeItems = nil
  }

  /// A set-up would replace the logs, so the user must ask for it, unless the entry is nothing without it.
  private mutating func declineSetUps() {
    for index in choices.indices {
      let item: MenuItem = choices[index].item
      let needsSetUp: Bool = item.isCombined || item.commands.first?.role == .repair
      if item.actsOnCluster, !item.hasTiming, !needsSetUp {
        choices[index].item.acceptsSetUp = false
      }
    }
  }

  /// Returns the lines for no text; in a task that names its commands, their entries come first.
  private func overview(of reader: MenuReader, isAboutClient: Bool) -> [MenuItem] {
    let context = reader.context
    guard let assignment = context.assignment else {
      return overview(reader.items, isAboutClient: isAboutClient)
    }
    let allowed = reader.items.filter { $0.prominence != .featureOff && $0.suitsTask(in: context) }
    guard assignment.namesCommands else { return overview(allowed, isAboutClient: false) }
    let faults = allowed.filter(\.actsOnCluster).distinctRows
    return faults.filter(\.isAboutMessages) + faults.filter { !$0.isAboutMessages }
      + overview(allowed.filter { !$0.actsOnCluster }, isAboutClient: false)
  }

  /// Returns the basic entries and the groups; a selected client's own entries come first.
  private func overview(_ items: [MenuItem], isAboutClient: Bool) -> [MenuItem] {
    let all = items.distinctRows
    var lines: [MenuItem] = isAboutClient ? all.filter { $0.group == .clients } : []
    lines += all.filter { $0.firstPagePosition != nil }.sorted {
      $0.firstPagePosition ?? 0 < $1.firstPagePosition ?? 0
    }
    for group in MenuItem.Group.allCases where group != .clients || !isAboutClient {
      let members: [MenuItem] = all.filter { $0.group == group }
      guard !members.isEmpty else { continue }
      lines.append(.heading(of: group, count: members.count))
      guard openGroups.contains(group) else { continue }
      lines += members.filter { $0.prominence != .featureOff }
      lines += members.filter { $0.prominence == .featureOff }
    }
    return lines
  }

  /// Adds up to two lessons after the first page, or before it if they have the words and no entry has.
  private static func addingLessons(
    to entries: [MenuReader.Choice], for text: String, in library: ScenarioLibrary
  ) -> [MenuReader.Choice] {
    // A shorter text matches too many lessons to be worth reading them all.
    let length = ChineseTerms.addingTranslation(to: text).count
    guard length >= 4, text.count <= MenuReader.maxLength else { return entries }
    let demos = library.demos.filter { $0.kind == .lesson }
    let lessons = library.lessonSearch.value.matches(text).prefix(2).map { index in
      let demo = demos[index]
      var lesson = MenuReader.Choice(
        .lesson(
          demo.title, number: demo.name.prefix(while: \.isNumber),
          question: demo.topics.first?.question ?? "", path: demo.path))
      lesson.isSure = SearchFilter(text).matches("\(lesson.item.tag) \(demo.title)")
      return lesson
    }
    let comeFirst = lessons.first?.isSure ?? false && !(entries.first?.isSure ?? false)
    var choices = entries
    choices.insert(contentsOf: lessons, at: comeFirst ? 0 : min(entries.count, pageSize))
    return choices
  }
}
