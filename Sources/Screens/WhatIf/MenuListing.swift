internal import Language
internal import PromptLanguage
internal import Simulation

/// The lines of the What if menu for a typed text.
struct MenuListing: Sendable {
  /// The items for one subject, with an index that is built at the first search.
  private struct Catalogue: Sendable {
    let subject: MenuCatalogue.Subject
    let items: [MenuItem]
    let search: Lazy<MenuSearch>
  }

  var items: [MenuItem] = []
  var openGroups: Set<MenuItem.Group> = []
  private(set) var isSearch: Bool = false
  /// Whether the first item accounts for everything that was typed.
  private(set) var isExact: Bool = false
  /// Whether the text has a number, node or setting that no item can use.
  private(set) var isInvalid: Bool = false
  /// What the prompt finds wrong with the text.
  private(set) var problem: String?
  private var catalogue: Catalogue?

  /// The number of lines that the smallest screen shows at once.
  private static let pageSize: Int = 7

  mutating func update(
    for query: MenuQuery, about selection: SelectedItem, in state: some SharedState
  ) {
    let source: MenuCatalogue = MenuCatalogue(query.subject, in: state)
    if catalogue?.subject != query.subject {
      let all: [MenuItem] = source.items
      catalogue = Catalogue(subject: query.subject, items: all, search: Lazy { MenuSearch(all) })
    }
    guard let catalogue else { return }
    (isSearch, isExact) = (!query.onlySelects, false)
    (isInvalid, problem) = (
      query.invalidOperand != nil, query.invalidOperand ?? query.promptProblem
    )
    func fit(_ item: MenuItem) -> MenuItem { query.fitting(item, to: selection, in: source.world) }
    let lessons: [DemoFile] = state.scenarioLibrary.demos.filter { $0.kind == .lesson }
    guard isSearch else {
      return items = overview(catalogue.items, lessons, isAboutClient: query.subject.client != nil)
        .map(fit)
    }
    rank(catalogue.search.value.matches(query).map { (fit(catalogue.items[$0.index]), $0) }, query)
    // A shorter text matches too many lessons to be worth reading them all.
    if query.text.count >= 4 {
      let found: [Int] = state.scenarioLibrary.lessonSearch.value.matches(query.text)
      insert(lessons: found.prefix(2).map { fit(Self.item(lessons[$0])) }, query)
    }
    guard let reading = query.reading else { return }
    let typed: MenuItem = source.item(for: reading, typedAs: query.text, among: catalogue.items)
    (items, isExact) = ([typed] + items.filter { $0 != typed && $0.refusal == nil }, true)
  }

  /// Returns the entries for a first course, and the groups; a client's own entries come first.
  private func overview(_ all: [MenuItem], _ lessons: [DemoFile], isAboutClient: Bool) -> [MenuItem]
  {
    var lines: [MenuItem] = isAboutClient ? all.filter { $0.group == .clients } : []
    lines += all.filter { $0.prominence == .featured }
    for group in MenuItem.Group.allCases where group != .clients || !isAboutClient {
      let members: [MenuItem] = all.filter { $0.group == group }
      let count: Int = group == .lessons ? lessons.count : members.count
      guard count > 0 else { continue }
      lines.append(
        MenuItem(
          title: group.rawValue, tag: "\(count) \(count == 1 ? "entry" : "entries")",
          explanation: "Enter opens or closes this group. A search also covers closed groups.",
          effect: .toggle(group)))
      guard openGroups.contains(group) else { continue }
      lines += members.filter { $0.prominence != .featureOff }
      lines +=
        group == .lessons ? lessons.map(Self.item) : members.filter { $0.prominence == .featureOff }
    }
    return lines
  }

  /// Keeps the items that match best, and a page of weaker matches if they are few.
  private mutating func rank(
    _ found: [(item: MenuItem, match: MenuSearch.Match)], _ query: MenuQuery
  ) {
    let ranked: [(item: MenuItem, key: [Int])] = found.map { item, match in
      var missing: [String] = match.missingWords
      if case .messages(let fault) = item.effect {
        missing.removeAll { $0 == query.roleWord || $0 == "random" && fault.extent == .atRandom }
      }
      let points: Int = match.points + (query.hasNumberInTitle(item) ? 4 : 0)
      let order: [Bool] = [item.refusal == nil, match.isNamed, item.prominence != .featureOff]
      return (item, [missing.count] + order.map { $0 ? 0 : 1 } + [-points, match.index])
    }.sorted { $0.key.lexicographicallyPrecedes($1.key) }
    let best: ArraySlice<Int>? = ranked.first?.key.prefix(2)
    isExact = best == [0, 0]
    items = ranked.prefix(max(ranked.count { $0.key.prefix(2) == best }, Self.pageSize)).map(\.item)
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
    MenuItem(
      group: .lessons, title: lesson.title, tag: "lesson \(lesson.name.prefix(while: \.isNumber))",
      explanation: lesson.topics.first?.question ?? "", effect: .open(path: lesson.path))
  }
}
