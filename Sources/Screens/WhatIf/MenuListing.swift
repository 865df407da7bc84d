internal import Language
internal import PBFT
internal import PromptLanguage
internal import Questions
internal import Simulation

/// The lines of the What if menu for a typed text.
struct MenuListing: Sendable {
  var items: [MenuItem] = []
  var openGroups: Set<MenuItem.Group> = []
  private(set) var isSearch: Bool = false
  /// Whether the first item accounts for everything that was typed.
  private(set) var isExact: Bool = false
  /// Whether the text has a number, node or setting that no item can use.
  private(set) var isInvalid: Bool = false
  /// What the prompt finds wrong with the text.
  private(set) var problem: String?
  /// The typed words that the first item does not account for.
  private(set) var unreadWords: [String] = []
  private var reader: MenuReader = MenuReader()
  private var activeItems: [MenuItem]?

  /// The number of lines that the smallest screen shows at once.
  private static let pageSize: Int = 7

  mutating func update(
    for query: MenuQuery, about selection: MenuSelection, in context: QuestionContext,
    library: ScenarioLibrary
  ) {
    isSearch = !query.onlySelects
    isExact = false
    isInvalid = query.invalidOperand != nil
    problem = query.invalidOperand ?? query.promptProblem
    unreadWords = []
    let world: World = context.world
    func fit(_ item: MenuItem) -> MenuItem { query.fitting(item, to: selection, in: world) }
    let lessons: [DemoFile] = library.demos.filter { $0.kind == .lesson }
    if isSearch {
      let found: [RankedItem] = reader.search(query, about: selection, in: context)
      list(found, after: reader.read(query, found: found.first, in: context))
      // A shorter text matches too many lessons to be worth reading them all.
      let lessonIndices: [Int] =
        query.text.count < 4 ? [] : library.lessonSearch.value.matches(query.text)
      let lessonItems: [MenuItem] = lessonIndices.prefix(2).map { fit(Self.item(lessons[$0])) }
      // A lesson's whole title is better evidence than a reading of its words as a description.
      let hasEntry: Bool = query.reading != nil || found.first?.isExact == true
      if !hasEntry, lessonItems.first?.isTitled(query.text) == true { isExact = false }
      insert(lessons: lessonItems, query)
    } else {
      let all: [MenuItem] = reader.items(about: query.subject, in: context)
      let active = activeItems ?? MenuCatalogue.activeItems(in: context)
      activeItems = active
      items = active + overview(all, lessons, isAboutClient: query.subject.client != nil).map(fit)
    }
    if context.hasLogsSetUpByHand { declineSetUps() }
  }

  /// Discards what was worked out for one state of the simulation.
  mutating func forgetState() {
    reader = MenuReader()
    activeItems = nil
  }

  /// Says which words no entry accounts for; nil if one accounts for all, or if there is none.
  var unreadWordsRemark: String? {
    guard isSearch, !isExact, !items.isEmpty else { return nil }
    let words: String = unreadWords.uniqued().map { "\"\($0)\"" }.joined(separator: ", ")
    if isInvalid || words.isEmpty { return problem ?? "no entry accounts for all of this" }
    return "not understood: \(words.escapingControlCharacters)"
  }

  /// A set-up would replace the logs, so the user must ask for it, unless the entry is nothing without it.
  private mutating func declineSetUps() {
    for index in items.indices {
      let item: MenuItem = items[index]
      let needsSetUp: Bool = item.group == .combined || item.commands.first?.role == .repair
      if item.actsOnCluster, !item.hasTiming, !needsSetUp { items[index].acceptsSetUp = false }
    }
  }

  /// Returns the entries for a first course, and the groups; a client's own entries come first.
  private func overview(_ all: [MenuItem], _ lessons: [DemoFile], isAboutClient: Bool) -> [MenuItem]
  {
    var lines: [MenuItem] = isAboutClient ? all.filter { $0.group == .clients } : []
    lines += all.filter { $0.prominence == .featured }.sorted {
      $0.firstPagePosition ?? .max < $1.firstPagePosition ?? .max
    }
    for group in MenuItem.Group.allCases where group != .clients || !isAboutClient {
      let members: [MenuItem] = all.filter { $0.group == group }
      let count: Int = group == .lessons ? lessons.count : members.count
      guard count > 0 else { continue }
      lines.append(.heading(of: group, count: count))
      guard openGroups.contains(group) else { continue }
      lines += members.filter { $0.prominence != .featureOff }
      lines +=
        group == .lessons ? lessons.map(Self.item) : members.filter { $0.prominence == .featureOff }
    }
    return lines
  }

  /// Lists the reading of the whole text, the best matches, and a page of weaker ones if they are few.
  private mutating func list(_ found: [RankedItem], after reading: MenuItem?) {
    let bestCount: Int = found.count { $0.isAsComplete(as: found[0]) }
    items = found.prefix(max(bestCount, Self.pageSize)).map(\.item)
    isExact = reading != nil
    guard let reading else { return unreadWords = found.first?.unreadWords ?? [] }
    guard reading != items.first else { return }
    items = [reading] + items.filter { $0 != reading && $0.refusal == nil }
  }

  /// Lessons follow the best matches, unless only a lesson's title has all the words.
  private mutating func insert(lessons: [MenuItem], _ query: MenuQuery) {
    let comesFirst: Bool =
      !isExact
      && lessons.first.map { SearchFilter(query.text).matches("\($0.tag) \($0.title)") } == true
    items.insert(contentsOf: lessons, at: comesFirst ? 0 : min(items.count, Self.pageSize))
    isExact = isExact || comesFirst
  }

  private static func item(_ lesson: DemoFile) -> MenuItem {
    .lesson(
      lesson.title, number: lesson.name.prefix(while: \.isNumber),
      question: lesson.topics.first?.question ?? "", path: lesson.path)
  }
}
