internal import Cells
internal import Language
internal import Simulation

/// Draws the Start tab: the list of demos, and the settings for a new cluster.
struct StartTabDrawing: ClickableDrawing {
  let scene: Scene
  let tab: StartTab

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    let layout = tabLayout(region)
    for column in layout.columns {
      let list: ListViewport = column.list
      for index in list.visibleIndices { draw(&buffer, column.lines[index], list.row(of: index)) }
      scene.drawScrollArrows(&buffer, list.region, from: list.firstVisibleIndex, of: list.count)
    }
    guard layout.detail.rows > 0 else { return }
    scene.drawDetails(
      &buffer, tab.selectedRow(in: scene).map(detailLines) ?? [], in: layout.detail, of: region)
    scene.drawSearch(&buffer, tab.filter, above: layout.detail)
  }

  /// Returns the click target at a screen position, if any.
  func target(at position: Position, _ region: Region) -> ClickTarget? {
    for column in tabLayout(region).columns {
      guard let lineIndex = column.list.index(at: position),
        case .row(let index, _) = column.lines[lineIndex]
      else { continue }
      return .action(.onTab(StartTabAction.click(index)))
    }
    return nil
  }
}

/// A line of the Start tab.
enum StartTabLine {
  case heading(String)
  /// A selectable row, with its index among all selectable rows.
  case row(Int, StartTabRow)
  case empty
  /// The message shown in a section that has no rows.
  case emptySectionMessage(String)

  var isHeading: Bool { if case .heading = self { true } else { false } }
}

extension StartTabDrawing {
  /// A column of lines, scrolled so that the selected row is visible.
  struct ListColumn {
    let list: ListViewport
    let lines: [StartTabLine]
  }

  /// Lays out the list above the detail area.
  ///
  /// The list has two columns if the tab is wide enough and has more than two sections.
  func tabLayout(_ region: Region) -> (columns: [ListColumn], detail: Region) {
    let detailHeight = min(4, max(region.rows * 2 / 5, 0))
    let (detailRegion, upperRegion) = region.split(bottom: detailHeight)
    let listRegion = upperRegion.split(bottom: detailHeight > 0 ? 1 : 0).rest.inset(horizontally: 2)
    let sections = linesBySection
    guard listRegion.columns >= 156, sections.count > 2 else {
      return ([column(listRegion, sections)], detailRegion.inset(horizontally: 2))
    }
    let (left, right) = listRegion.split(left: (listRegion.columns - 4) / 2)
    let rightColumnRegion = right.split(left: 4).rest
    return (
      [column(left, sections.dropLast()), column(rightColumnRegion, sections.suffix(1))],
      detailRegion.inset(horizontally: 2)
    )
  }

  private func column(_ region: Region, _ sections: [[StartTabLine]]) -> ListColumn {
    let lines: [StartTabLine] = Array(sections.joined(separator: [.empty]))
    let selectedLineIndex = lines.firstIndex {
      if case .row(tab.selectedIndex, _) = $0 { true } else { false }
    }
    let row = selectedLineIndex ?? 0
    var offset = ListViewport.startIndex(centring: row, of: lines.count, in: region.rows)
    // Nothing stands above the exercises while one of them is selected.
    if tab.filter.isEmpty, case .row(_, .demo(let index))? = selectedLineIndex.map({ lines[$0] }),
      scene.scenarioLibrary.demos[index].kind == .exercise
    {
      offset = max(offset, lines[..<row].lastIndex(where: \.isHeading) ?? 0)
    }
    let list: ListViewport = ListViewport(region, count: lines.count, offset: offset)
    return ListColumn(list: list, lines: lines)
  }

  /// The lines of each section, starting with its heading.
  private var linesBySection: [[StartTabLine]] {
    var index = 0
    return tab.sections(in: scene).map { section in
      var lines = [StartTabLine.heading(section.title)]
      for row in section.rows {
        lines.append(.row(index, row))
        index += 1
      }
      if section.rows.isEmpty {
        let filter: SearchFilter = tab.filter
        lines.append(
          .emptySectionMessage(
            filter.isEmpty
              ? "No scenarios were found in ./demos. "
                + "Press \(scene.keys.name(of: .onTab(StartTabAction.openByName))) to open a file by name."
              : filter.noMatchMessage))
      }
      return lines
    }
  }

  private func draw(_ buffer: inout CellBuffer, _ line: StartTabLine, _ region: Region) {
    switch line {
    case .empty: break
    case .heading(let title):
      scene.putLines(&buffer, [[Span(title, Style(.label, .bold))]], in: region)
    case .emptySectionMessage(let text):
      scene.putLines(&buffer, [[Span("  " + text, .muted)]], in: region)
    case .row(let index, let row):
      let rowRegion = region.inset(horizontally: 1)
      scene.putLines(&buffer, [spans(row, rowRegion.columns)], in: rowRegion)
      guard index == tab.selectedIndex else { return }
      scene.highlightSelectedRow(&buffer, rowRegion)
    }
  }
}

/// Formats the Start tab's rows and the details of the selected row.
extension StartTabDrawing {
  func spans(_ row: StartTabRow, _ width: Int) -> [Span] {
    switch row {
    case .file(let path): return [Span("\(path)  ", Style(.key)), currentlyOpenLabel]
    case .demo(let index): return spans(scene.scenarioLibrary.demos[index], width)
    case .folder(let folder, let count):
      let mark: String = tab.openFolders.contains(folder) ? "-" : "+"
      return [Span("\(mark) \(folder.title)", Style(.label, .bold)), Span(" (\(count))", .muted)]
    case .setting(let setting):
      let value = setting.text(in: tab.draftConfiguration(in: scene))
      let isChanged = value != setting.text(in: world.configuration)
      return self.settingSpans(setting.keyword, value, setting.explanation, isChanged)
    case .playbackSpeed:
      return self.settingSpans("pace", scene.preferences.speed.label, "the playback speed", false)
    case .startCluster: return [Span(newClusterRowText(width), Style(.key))]
    }
  }

  private var currentlyOpenLabel: Span { Span("open now", .success) }

  private func spans(_ demo: DemoFile, _ width: Int) -> [Span] {
    let name = Span(label(demo).leftAligned(12) + " ", Style(.key))
    let isOpen = demo.path == scene.scenarioLibrary.openFilePath
    let statusLabel =
      demo.kind == .exercise
        && (!isOpen || scene.scenarioLibrary.solvedExercises.fewestCommands(for: demo) != nil)
      ? [exerciseStatus(demo)]
      : isOpen
        ? [currentlyOpenLabel]
        : [Span(length(of: demo), .muted)]
    let availableWidth = max(width - name.columns - statusLabel.columns - 2, 0)
    let title = demo.title.truncated(toColumns: availableWidth, ellipsis: text(glyphs.ellipsis))
    return [name, Span(title.leftAligned(availableWidth + 2))] + statusLabel
  }

  private func length(of demo: DemoFile) -> String {
    if let count = demo.partCount { return pluralised(count, "part") }
    return demo.lessonStopCount.map { pluralised($0, "stop") } ?? "session"
  }

  /// Returns an exercise's status: "to do", or the fewest commands with which it was solved.
  private func exerciseStatus(_ demo: DemoFile) -> Span {
    guard let commandCount = scene.scenarioLibrary.solvedExercises.fewestCommands(for: demo) else {
      return Span("to do", .muted)
    }
    return Span("\(text(glyphs.done)) \(pluralised(commandCount, "command"))", .success)
  }

  /// Returns a demo's label, such as `Lesson 4` or `Rule demo`.
  ///
  /// A lesson or exercise without a number is labelled with its file name.
  private func label(_ demo: DemoFile) -> String {
    let number: Int? = Int(demo.name.prefix { $0.isNumber })
    return switch demo.kind {
    case .lesson: number.map { "Lesson \($0)" } ?? demo.name
    case .exercise: number.map { "Exercise \($0)" } ?? demo.name
    case .rule: "Rule demo"
    case .lecture: "Lecture"
    }
  }

  private func settingSpans(
    _ name: String, _ value: String, _ explanation: String, _ isChanged: Bool
  ) -> [Span] {
    [
      Span(name.leftAligned(15), Style(.key)),
      Span(
        (value + (isChanged ? " \(text(glyphs.bullet))" : "")).leftAligned(16),
        isChanged ? Style(.notice, .bold) : .plain),
      Span(scene.asciiIfNeeded(explanation), .muted),
    ]
  }

  /// Returns the text of the row that starts the new cluster.
  ///
  /// The text lists the main settings, and fewer of them if `width` is small.
  private func newClusterRowText(_ width: Int) -> String {
    let draft = tab.draftConfiguration(in: scene)
    func rowText(_ settings: [Setting]) -> String {
      "Start the new cluster with "
        + settings.map { "\($0.keyword)=\($0.text(in: draft))" }.joined(separator: " ")
    }
    let settingLists: [[Setting]] = [
      [
        .replicas, .checkpointInterval, .logSize, .proposalWindow, .batch, .timeout, .clients,
        .seed, .latency,
      ],
      [.replicas, .checkpointInterval, .logSize, .seed, .latency],
      [.replicas, .checkpointInterval, .logSize, .seed],
    ]
    let optimisations: [Setting] = Setting.optimisations(in: draft)
    let rowTexts: [String] = settingLists.map { rowText($0 + optimisations) }
    guard !optimisations.isEmpty else { return firstFitting(width, rowTexts) }
    return firstFitting(
      width,
      rowTexts + [
        rowText([.replicas] + optimisations), "Start the new cluster with these settings",
      ])
  }

  /// Returns the details of a row, such as what Enter does and the equivalent command.
  func detailLines(_ row: StartTabRow) -> [[Span]] {
    func commandLine(_ text: String) -> [Span] {
      [Span("Command: ", .label), Span(text, Style(.key))]
    }
    let autosaveNote = [
      Span(
        scene.scenarioLibrary.isAutosaved
          ? "Your current session is autosaved (pbftscope resume --list)."
          : "Your current session is not autosaved. To keep it, type \(scene.keys.typing("save")) \"FILE\".",
        .muted)
    ]
    switch row {
    case .file:
      return [[Span("Enter restarts this file.")], commandLine("open again"), autosaveNote]
    case .demo(let index):
      let demo = scene.scenarioLibrary.demos[index]
      let isOpen = demo.path == scene.scenarioLibrary.openFilePath
      let title = [Span(demo.title, Style(.plain, .bold))]
      let enterHint =
        isOpen
        ? "Enter restarts this demo. "
        : demo.kind == .exercise
          ? "Enter opens the exercise. "
          : "Enter opens the \(demo.kind == .lecture ? "lecture" : "demo"). "
      return [
        title, [Span(enterHint)] + commandLine(isOpen ? "open again" : "open \(demo.name)"),
        autosaveNote,
      ]
    case .folder(let folder, _):
      let verb: String = tab.openFolders.contains(folder) ? "hides" : "lists"
      return [[Span("Enter \(verb) these demos. A search always includes them.")]]
    case .setting(let setting):
      return [
        [
          Span(setting.keyword, Style(.plain, .bold)),
          Span(": \(scene.asciiIfNeeded(setting.explanation))."),
        ],
        [Span("Enter changes this setting. The last row starts the new cluster.")],
      ]
    case .playbackSpeed:
      return [
        [Span("pace", Style(.plain, .bold)), Span(": \(scene.preferences.speed.explanation).")],
        [Span("Enter changes the pace. The keys * and _ change it on any tab.")],
      ]
    case .startCluster:
      return [commandLine("world \(tab.draftConfiguration(in: scene).text)"), autosaveNote]
    }
  }
}
