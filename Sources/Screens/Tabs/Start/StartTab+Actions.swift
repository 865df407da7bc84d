internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// The state of the Start tab: the demos, the solved exercises, the selected row and the draft
/// settings.
package struct StartTabState: Hashable, Sendable {
  /// The demos that are there.
  var demos: [DemoFile] = []
  /// The exercises that have been solved.
  var solved = SolvedExercises()
  /// The file that is open.
  var file: String?
  /// What is done is written down, and stays when something else is opened.
  var isKept = true
  /// The chosen row, among those that can be chosen.
  var choice = 0
  /// The settings of the next world that the user has changed here.
  var draft: Configuration?
  var filter: TypedFilter = TypedFilter()

  package init() {}
}

/// What the keys of the page Start do.
enum StartAction: TabAction {
  /// So many lines down, or up.
  case move(Int)
  /// To the next section (1) or the previous one (-1).
  case section(Int)
  /// Opens the chosen demo, changes the chosen setting, or starts over.
  case choose
  /// A click on a row: chooses it, and does it where it is chosen already.
  case point(Int)
  /// A click on a value of the setting whose window is open.
  case pointAtValue(Int)
  /// The palette, for the name of a demo.
  case find

  func perform(on model: inout Model) -> UpdateEffect { model.performOnStart(self) }
}

/// One row of the page Start that can be chosen.
enum StartRow: Hashable {
  /// The file that is open, where it is none of the demos.
  case file(String)
  /// A demo by its place in the list.
  case demo(Int)
  /// What courses ask, and the lesson that answers it.
  case topic(CourseTopic, Int)
  case setting(Setting)
  case pace
  case begin
}

extension Model {
  /// The settings that the page offers; the rules have a page of their own.
  private static let settings: [Setting] =
    [
      .replicas, .checkpoints, .log, .assignAhead, .batch, .timeout, .clientTimeout, .clients,
      .seed,
      .latency, .primaries, .idle, .spare, .outstanding, .order, .voteWait, .clock, .skew,
      .timerSpread, .scheme,
    ] + Setting.optimisations

  /// The sections of the tab, each with its rows; during a search, the rows that match.
  var startChapters: [(title: String, rows: [StartRow])] {
    guard !startTab.filter.isEmpty else { return allStartChapters }
    // A lesson is found by its questions, so they need no rows of their own.
    let rows: [StartRow] = allStartChapters.flatMap(\.rows).uniqued().filter {
      if case .topic = $0 { false } else { true }
    }
    let matches: [StartRow] = startTab.filter.ranked(rows, name: { searchTerms($0).name }) {
      searchTerms($0).description
    }
    // After a setting has been changed, the new cluster is one row away.
    let hasSetting: Bool = matches.contains { if case .setting = $0 { true } else { false } }
    return [("Matches", (matches + (hasSetting ? [.begin] : [])).uniqued())]
  }

  private func searchTerms(_ row: StartRow) -> (name: String, description: String) {
    switch row {
    case .file(let path): return (path, "")
    case .demo(let place), .topic(_, let place):
      let demo: DemoFile = demos[place]
      return (
        "\(demo.name) \(demo.title)",
        (["\(demo.kind)", demo.group.title] + demo.topics.map(\.question)).joined(separator: " ")
      )
    case .setting(let setting): return (setting.word, setting.explanation)
    case .pace: return ("pace", "the playback speed")
    case .begin: return ("start the new cluster", "")
    }
  }

  private var allStartChapters: [(title: String, rows: [StartRow])] {
    let isKnown = demos.contains { $0.path == openFile }
    let file = openFile.flatMap { isKnown ? nil : [StartRow.file($0)] } ?? []
    let exercises: [Int] = demos.indices.filter { demos[$0].kind == .exercise }
    // Two settings mean something only with MACs.
    let hidden: [Setting] = draft.settings.usesMACs ? [] : [.requests, .keyRefresh]
    let own = Self.settings.filter { !hidden.contains($0) }.map(StartRow.setting) + [.pace, .begin]
    let groups: [(title: String, rows: [StartRow])] = DemoGroup.sorting(demos).map {
      ($0.group.title, $0.places.map(StartRow.demo))
    }
    let indexes: [(title: String, rows: [StartRow])] = [
      ("All exercises in order", exercises.map(StartRow.demo)),
      ("Common questions, and the lessons that answer them", topics),
    ]
    return (file.isEmpty ? [] : [("The open file", file)])
      + (groups.isEmpty && file.isEmpty ? [("Lessons", [])] : groups)
      + indexes.filter { !$0.rows.isEmpty } + [("Set up a new cluster", own)]
  }

  /// The row of a demo; for an exercise, the one in the list of all exercises.
  func startRow(ofDemo place: Int) -> Int? { startRows.lastIndex(of: .demo(place)) }

  /// The first row of the next or previous section, wrapping around at both ends.
  private func startOfSection(_ direction: Int) -> Int {
    var starts: [Int] = []
    var row: Int = 0
    for chapter in startChapters where !chapter.rows.isEmpty {
      starts.append(row)
      row += chapter.rows.count
    }
    guard !starts.isEmpty else { return 0 }
    let current: Int = starts.lastIndex { $0 <= startTab.choice } ?? 0
    return starts[(current + direction + starts.count) % starts.count]
  }

  /// Each question with the first lesson about it.
  private var topics: [StartRow] {
    CourseTopic.allCases.compactMap { topic in
      demos.firstIndex { $0.kind == .lesson && $0.topics.contains(topic) }
        .map { .topic(topic, $0) }
    }
  }

  /// Everything that can be chosen, in order.
  var startRows: [StartRow] { startChapters.flatMap(\.rows) }

  /// Nil if no row matches the search.
  var startRow: StartRow? { startRows.prefix(max(startTab.choice, 0) + 1).last }

  /// What the next world is made of.
  var draft: Configuration { startTab.draft ?? world.configuration }

  mutating func performOnStart(_ action: StartAction) -> UpdateEffect {
    tab = .start
    switch action {
    case .move(let distance):
      startTab.choice = moved(startTab.choice, by: distance, of: max(startRows.count, 1), "line")
    case .section(let direction):
      let row: Int = startOfSection(direction)
      if row == startTab.choice { notice = Notice(refusal: "there is only one section") }
      startTab.choice = row
    case .choose: return chooseOnStart()
    case .point(let row):
      if startTab.choice == row { return chooseOnStart() }
      startTab.choice = row
    case .pointAtValue(let choice):
      guard case .setting(var window) = overlay else { return .none }
      if window.choice == choice { return takeValue(window) }
      window.choice = choice
      overlay = .setting(window)
    case .find: open("open ")
    }
    return .none
  }

  private mutating func chooseOnStart() -> UpdateEffect {
    switch startRow {
    case .file(let path): return .open(path)
    case .demo(let place), .topic(_, let place): return .open(demos[place].path)
    case .setting(let setting): overlay = .setting(SettingWindow(.world(setting), in: self))
    case .pace: overlay = .setting(SettingWindow(.pace, in: self))
    case .begin: return .begin(draft)
    case nil: notice = Notice(refusal: "nothing matches")
    }
    return .none
  }

  /// After every input: what was chosen is still there.
  mutating func refreshStartTab() {
    guard startTab.choice > 0 else { return }
    startTab.choice = max(min(startTab.choice, startRows.count - 1), 0)
  }

  /// A line of the palette about files or worlds.
  mutating func execute(_ command: FileCommand) -> UpdateEffect {
    switch command {
    case .save(let path): return .save(path)
    case .export(let path, let options): return .export(path, options)
    case .load(let path, let line): return .load(path, toLine: line)
    case .world(let configuration): return .begin(configuration)
    case .openAgain: return openFile.map { .open($0) } ?? .begin(world.configuration)
    case .open(let name):
      let known = demos.first { $0.name.lowercased() == name.lowercased() }
      return .open(known?.path ?? name)
    }
  }
}
