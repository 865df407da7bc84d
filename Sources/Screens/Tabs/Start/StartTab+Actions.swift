internal import Language
internal import PBFT
internal import Simulation

/// An action on the Start tab.
enum StartTabAction: TabAction {
  /// Moves the selection down by this many rows, or up if negative.
  case move(Int)
  /// Jumps to the next section (1) or the previous one (-1).
  case jumpToSection(Int)
  /// Opens the selected demo or file, edits the selected setting, or starts the new cluster.
  case activateSelection
  /// Selects the clicked row, or activates it if it is already selected.
  case click(Int)
  /// Replaces the settings for the new cluster.
  case configure(Configuration)
  /// Opens the prompt, so that the user can type a demo's name.
  case openByName

  func perform(on tab: inout StartTab, _ context: inout ActionContext) {
    tab.perform(self, &context)
  }
}

/// A selectable row of the Start tab.
enum StartTabRow: Hashable {
  /// The open file, if it is not one of the demos.
  case file(String)
  /// A demo, identified by its index in the library.
  case demo(Int)
  /// A heading that hides its demos until the user opens it, with their number.
  case folder(DemoFolder, count: Int)
  case setting(Setting)
  case playbackSpeed
  case startCluster
}

extension StartTab {
  /// The settings listed on the Start tab; protocol rules are changed on the Rules tab instead.
  private static let settings: [Setting] =
    [
      .replicas, .checkpointInterval, .logSize, .proposalWindow, .batch, .timeout, .clientTimeout,
      .clients,
      .seed,
      .latency, .primaries, .idle, .rotate, .spare, .outstanding, .order, .maxPrepareDelay, .clock,
      .skew,
      .timerJitter, .scheme,
    ] + Setting.optimisations

  /// Returns the tab's sections with their rows.
  ///
  /// During a search, returns a single section with the matching rows.
  func sections(in scene: Scene) -> [(title: String, rows: [StartTabRow])] {
    guard !filter.isEmpty else { return allSections(in: scene) }
    let otherRows: [StartTabRow] = allSections(in: scene).flatMap(\.rows).filter {
      switch $0 {
      case .demo, .folder: false
      default: true
      }
    }
    // Settings come straight after the lessons, and the order within each kind is kept.
    func rank(_ row: StartTabRow) -> Int {
      guard case .demo(let index) = row else { return 1 }
      let demo: DemoFile = scene.scenarioLibrary.demos[index]
      return demo.kind == .lesson || demo.isNamed(by: filter.text) ? 0 : 2
    }
    let matches: [StartTabRow] = (matchingDemos + literalMatches(among: otherRows, in: scene))
      .map { (row: $0, rank: rank($0)) }.sorted { $0.rank < $1.rank }.map { $0.row }
    // If a setting matches the search, also list the row that starts a new cluster, because the
    // user needs that row after changing the setting.
    let hasMatchingSetting: Bool = matches.contains {
      if case .setting = $0 { true } else { false }
    }
    return [("Matches", (matches + (hasMatchingSetting ? [.startCluster] : [])).uniqued())]
  }

  /// Returns the rows whose name or description has the typed words, the best first.
  func literalMatches(among rows: [StartTabRow], in scene: Scene) -> [StartTabRow] {
    filter.rankedMatches(rows, name: { searchTerms($0, in: scene).name }) {
      searchTerms($0, in: scene).description
    }
  }

  private func searchTerms(_ row: StartTabRow, in scene: Scene) -> (
    name: String, description: String
  ) {
    switch row {
    case .file(let path): return (path, "")
    case .demo(let index):
      let demo: DemoFile = scene.scenarioLibrary.demos[index]
      return (
        "\(demo.name) \(demo.title)",
        (["\(demo.kind)", demo.group.title] + demo.topics.map(\.question)).joined(separator: " ")
      )
    case .folder(let folder, _): return (folder.title, "")
    case .setting(let setting): return (setting.keyword, "settings " + setting.explanation)
    case .playbackSpeed: return ("pace", "the playback speed")
    case .startCluster: return ("start the new cluster", "")
    }
  }

  private func allSections(in scene: Scene) -> [(title: String, rows: [StartTabRow])] {
    let (demos, openFile): ([DemoFile], String?) = (
      scene.scenarioLibrary.demos, scene.scenarioLibrary.openFilePath
    )
    let isOpenFileADemo = demos.contains { $0.path == openFile }
    let openFileRows = openFile.flatMap { isOpenFileADemo ? nil : [StartTabRow.file($0)] } ?? []
    // These two settings apply only when MACs are used.
    let hiddenSettings: [Setting] =
      draftConfiguration(in: scene).settings.usesMACs ? [] : [.requests, .keyRefresh]
    let newClusterRows =
      Self.settings.filter { !hiddenSettings.contains($0) }.map(StartTabRow.setting) + [
        .playbackSpeed, .startCluster,
      ]
    let demoSections: [(title: String, rows: [StartTabRow])] = demoSections(demos)
    return (openFileRows.isEmpty ? [] : [("The open file", openFileRows)])
      + (demoSections.isEmpty && openFileRows.isEmpty ? [("Lessons", [])] : demoSections)
      + [("Set up a new cluster", newClusterRows)]
  }

  /// Returns the lecture, the first lessons, the exercises, the other lessons and the folders.
  private func demoSections(_ demos: [DemoFile]) -> [(title: String, rows: [StartTabRow])] {
    let groups: [(group: DemoGroup, indices: [Int])] = DemoGroup.nonEmptyGroups(of: demos)
    var sections: [(title: String, rows: [StartTabRow])] = groups.map { group, indices in
      let lessons = indices.filter {
        demos[$0].kind != .exercise && DemoFolder(of: demos[$0]) == nil
      }
      return (group.title, lessons.map(StartTabRow.demo))
    }
    sections.insert(
      ("Exercises", demos.indices.filter { demos[$0].kind == .exercise }.map(StartTabRow.demo)),
      at: groups.count { [.lectures, .introduction].contains($0.group) })
    let folderRows: [StartTabRow] = DemoFolder.allCases.flatMap { folder -> [StartTabRow] in
      let indices: [Int] = groups.flatMap(\.indices).filter { DemoFolder(of: demos[$0]) == folder }
      guard !indices.isEmpty else { return [] }
      return [.folder(folder, count: indices.count)]
        + (openFolders.contains(folder) ? indices.map(StartTabRow.demo) : [])
    }
    return (sections + [("More demos", folderRows)]).filter { !$0.rows.isEmpty }
  }

  /// Selects the row of the demo at `path`, or the first row if that demo is not listed.
  mutating func select(demoAt path: String?, in scene: Scene) {
    let demos: [DemoFile] = scene.scenarioLibrary.demos
    let index: Int? = demos.firstIndex { $0.path == path }
    if let folder = index.flatMap({ DemoFolder(of: demos[$0]) }) { openFolders.insert(folder) }
    selectedIndex = index.flatMap { rows(in: scene).firstIndex(of: .demo($0)) } ?? 0
    selectsOpenFile = false
  }

  /// Selects the next listed demo of the same kind as the one at `path`, if there is one.
  mutating func selectDemo(after path: String?, in scene: Scene) {
    let (demos, rows): ([DemoFile], [StartTabRow]) = (scene.scenarioLibrary.demos, rows(in: scene))
    hasSelectedNextDemo = true
    guard let current = demos.firstIndex(where: { $0.path == path }),
      let row = rows.firstIndex(of: .demo(current))
    else { return }
    selectedIndex =
      rows[(row + 1)...].firstIndex {
        if case .demo(let index) = $0 { demos[index].kind == demos[current].kind } else { false }
      } ?? row
  }

  /// The first row of the next or previous section, wrapping around at both ends.
  private func startOfSection(_ direction: Int, in scene: Scene) -> Int {
    var sectionStarts: [Int] = []
    var row: Int = 0
    for section in sections(in: scene) where !section.rows.isEmpty {
      sectionStarts.append(row)
      row += section.rows.count
    }
    guard !sectionStarts.isEmpty else { return 0 }
    let currentSectionIndex: Int = sectionStarts.lastIndex { $0 <= selectedIndex } ?? 0
    return sectionStarts[
      (currentSectionIndex + direction + sectionStarts.count) % sectionStarts.count]
  }

  /// Returns the selectable rows that the tab currently lists, in display order.
  func rows(in scene: Scene) -> [StartTabRow] { sections(in: scene).flatMap(\.rows) }

  /// Returns the selected row; nil if no row matches the search.
  func selectedRow(in scene: Scene) -> StartTabRow? {
    rows(in: scene).prefix(max(selectedIndex, 0) + 1).last
  }

  /// Returns the configuration for the new cluster: the edited one, or otherwise the current one.
  func draftConfiguration(in scene: Scene) -> Configuration {
    changedConfiguration ?? scene.world.configuration
  }

  fileprivate mutating func perform(_ action: StartTabAction, _ context: inout ActionContext) {
    switch action {
    case .move(let distance):
      selectedIndex = context.movedIndex(
        selectedIndex, by: distance, of: max(rows(in: context.scene).count, 1), "line")
    case .jumpToSection(let direction):
      let row: Int = startOfSection(direction, in: context.scene)
      if row == selectedIndex { context.showError("there is only one section") }
      selectedIndex = row
    case .activateSelection: activateSelectedRow(&context)
    case .click(let row):
      if selectedIndex == row { return activateSelectedRow(&context) }
      selectedIndex = row
    case .configure(let configuration): changedConfiguration = configuration
    case .openByName: context.request(.openPrompt("open "))
    }
  }

  private mutating func activateSelectedRow(_ context: inout ActionContext) {
    let scene: Scene = context.scene
    switch selectedRow(in: scene) {
    case .file(let path): context.request(.eventLoopEffect(.open(path)))
    case .demo(let index):
      context.request(.eventLoopEffect(.open(scene.scenarioLibrary.demos[index].path)))
    case .folder(let folder, _): openFolders.formSymmetricDifference([folder])
    case .setting(let setting):
      context.request(
        .open(SettingWindow(.cluster(setting), of: draftConfiguration(in: scene), in: scene)))
    case .playbackSpeed:
      context.request(
        .open(SettingWindow(.playbackSpeed, of: draftConfiguration(in: scene), in: scene)))
    case .startCluster:
      context.request(.eventLoopEffect(.startCluster(draftConfiguration(in: scene))))
    case nil: context.showError("nothing matches")
    }
  }
}
