internal import Cells
internal import Language
internal import Simulation

/// Draws the Start tab: the list of demos, and the settings for a new cluster.
struct StartDrawing: ClickableDrawing {
  let scene: Scene
  let tab: StartTab

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    let layout = startLayout(region)
    for column in layout.columns {
      let list: ListViewport = column.list
      for index in list.visibleIndices { draw(&buffer, column.lines[index], list.row(of: index)) }
      scene.drawScrollArrows(&buffer, list.region, from: list.firstVisibleIndex, of: list.count)
    }
    guard layout.detail.rows > 0 else { return }
    scene.drawDetails(
      &buffer, tab.selectedRow(in: scene).map(startDetail) ?? [], in: layout.detail, of: region)
    scene.drawSearch(&buffer, tab.filter, above: layout.detail)
  }

  /// Returns the click target at a screen position, if any.
  func target(at position: Position, _ region: Region) -> ClickTarget? {
    for column in startLayout(region).columns {
      guard let line = column.list.index(at: position), case .row(let index, _) = column.lines[line]
      else { continue }
      return .action(.onTab(StartAction.click(index)))
    }
    return nil
  }
}

/// A line of the Start tab.
enum StartLine {
  case heading(String)
  /// A selectable row, with its index among all selectable rows.
  case row(Int, StartRow)
  case empty
  /// The message shown in a section that has no rows.
  case remark(String)
}

extension StartDrawing {
  /// A column of lines, scrolled so that the selected row is visible.
  struct StartColumn {
    let list: ListViewport
    let lines: [StartLine]
  }

  /// Lays out the list above the detail area.
  ///
  /// The list has two columns if the tab is wide enough and has more than two sections.
  func startLayout(_ region: Region) -> (columns: [StartColumn], detail: Region) {
    let detailRows = min(4, max(region.rows * 2 / 5, 0))
    let (detailRegion, upperRegion) = region.split(bottom: detailRows)
    let listRegion = upperRegion.split(bottom: detailRows > 0 ? 1 : 0).rest.inset(horizontally: 2)
    let sections = startLines
    guard listRegion.columns >= 156, sections.count > 2 else {
      return ([column(listRegion, sections)], detailRegion.inset(horizontally: 2))
    }
    let (left, right) = listRegion.split(left: (listRegion.columns - 4) / 2)
    let rightColumn = right.split(left: 4).rest
    return (
      [column(left, sections.dropLast()), column(rightColumn, sections.suffix(1))],
      detailRegion.inset(horizontally: 2)
    )
  }

  private func column(_ region: Region, _ sections: [[StartLine]]) -> StartColumn {
    let lines: [StartLine] = Array(sections.joined(separator: [.empty]))
    let selectedLine = lines.firstIndex {
      if case .row(tab.selectedIndex, _) = $0 { true } else { false }
    }
    // When the first row is selected, keep its heading visible too.
    let row = selectedLine ?? 0
    let list: ListViewport = ListViewport(region, count: lines.count, centring: row <= 1 ? 0 : row)
    return StartColumn(list: list, lines: lines)
  }

  /// The lines of each section, starting with its heading.
  private var startLines: [[StartLine]] {
    var index = 0
    return tab.sections(in: scene).map { section in
      var lines = [StartLine.heading(section.title)]
      for row in section.rows {
        lines.append(.row(index, row))
        index += 1
      }
      if section.rows.isEmpty {
        let filter: TypedFilter = tab.filter
        lines.append(
          .remark(
            filter.isEmpty
              ? "No scenarios were found in ./demos. Press / to open a file by name."
              : filter.noMatchMessage))
      }
      return lines
    }
  }

  private func draw(_ buffer: inout CellBuffer, _ line: StartLine, _ region: Region) {
    switch line {
    case .empty: break
    case .heading(let title): scene.put(&buffer, [[Span(title, Style(.label, .bold))]], in: region)
    case .remark(let text): scene.put(&buffer, [[Span("  " + text, .muted)]], in: region)
    case .row(let index, let row):
      let inner = region.inset(horizontally: 1)
      scene.put(&buffer, [spans(row, inner.columns)], in: inner)
      guard index == tab.selectedIndex else { return }
      scene.highlightSelectedRow(&buffer, inner)
    }
  }
}

/// Formats the Start tab's rows and the details of the selected row.
extension StartDrawing {
  func spans(_ row: StartRow, _ width: Int) -> [Span] {
    switch row {
    case .file(let path): return [Span("\(path)  ", Style(.key)), currentlyOpenLabel]
    case .demo(let index): return spans(scene.library.demos[index], width)
    case .topic(let topic, let index):
      let name = label(scene.library.demos[index])
      let availableWidth = max(width - name.columns - 2, 0)
      return [
        Span(
          topic.question.cut(columns: availableWidth, ellipsis: text(glyphs.ellipsis)).leftAligned(
            availableWidth + 2)),
        Span(name, Style(.key)),
      ]
    case .setting(let setting):
      let value = setting.text(in: tab.draftConfiguration(in: scene))
      let isChanged = value != setting.text(in: world.configuration)
      return self.settingSpans(setting.keyword, value, setting.explanation, isChanged)
    case .playbackSpeed:
      return self.settingSpans("pace", scene.preferences.speed.label, "the playback speed", false)
    case .startCluster: return [Span(startClusterText(width), Style(.key))]
    }
  }

  private var currentlyOpenLabel: Span { Span("open now", .success) }

  private func spans(_ demo: DemoFile, _ width: Int) -> [Span] {
    let name = Span(label(demo).leftAligned(12) + " ", Style(.key))
    let isOpen = demo.path == scene.library.openFilePath
    let statusLabel =
      demo.kind == .exercise
        && (!isOpen || scene.library.solvedExercises.fewestCommands(for: demo) != nil)
      ? [exerciseStatus(demo)]
      : isOpen
        ? [currentlyOpenLabel]
        : demo.stopCount.map { [Span(pluralised($0, "stop"), .muted)] }
          ?? [Span("session", .muted)]
    let availableWidth = max(width - name.columns - statusLabel.columns - 2, 0)
    let title = demo.title.cut(columns: availableWidth, ellipsis: text(glyphs.ellipsis))
    return [name, Span(title.leftAligned(availableWidth + 2))] + statusLabel
  }

  /// Returns an exercise's status: "to do", or the fewest commands with which it was solved.
  private func exerciseStatus(_ demo: DemoFile) -> Span {
    guard let count = scene.library.solvedExercises.fewestCommands(for: demo) else {
      return Span("to do", .muted)
    }
    return Span("\(text(glyphs.done)) \(pluralised(count, "command"))", .success)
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

  /// Returns the text of the row that starts the new cluster, listing as many settings as fit.
  private func startClusterText(_ width: Int) -> String {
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
  func startDetail(_ row: StartRow) -> [[Span]] {
    func commandLine(_ text: String) -> [Span] {
      [Span("Command: ", .label), Span(text, Style(.key))]
    }
    let autosaveNote = [
      Span(
        scene.library.isAutosaved
          ? "Your current session is autosaved (pbftscope resume --list)."
          : "Your current session is not autosaved. To keep it, type :save \"FILE\".", .muted)
    ]
    switch row {
    case .file:
      return [[Span("Enter restarts this file.")], commandLine("open again"), autosaveNote]
    case .demo(let index):
      let demo = scene.library.demos[index]
      let isOpen = demo.path == scene.library.openFilePath
      let title = [Span(demo.title, Style(.plain, .bold))]
      let enterHint =
        isOpen
        ? "Enter restarts this demo. "
        : demo.kind == .exercise
          ? "Enter opens the exercise. "
          : "Enter opens the demo. "
      return [
        title, [Span(enterHint)] + commandLine(isOpen ? "open again" : "open \(demo.name)"),
        autosaveNote,
      ]
    case .topic(let topic, let index):
      let citationText = topic.section.isEmpty ? "" : " (section \(topic.section) of the paper)"
      return [
        [Span(topic.question, Style(.plain, .bold)), Span(citationText, .muted)],
        [Span("Enter opens the lesson. ")]
          + commandLine("open \(scene.library.demos[index].name)"),
        autosaveNote,
      ]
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
