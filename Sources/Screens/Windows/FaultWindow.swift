internal import Cells
internal import Language
internal import Simulation

/// The fault menu's window, which lists the faults that can be injected for the selected replica.
struct FaultWindow: ListWindow {
  var selectedItemIndex: Int = 0
  var filter: SearchFilter = SearchFilter()
  let showsSelectedReplica: Bool = true
  let showsCurrentStep: Bool = true

  var search: SearchFilter? { filter }

  func items(in state: some SharedState) -> [FaultMenuItem] {
    FaultMenu.items(
      for: state.replica, in: state.world, countsCommands: state.isInGradedExercise, filter)
  }

  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool {
    // A typed digit selects the replica with that number. The digit becomes search text only after
    // a space, as in `partition 2`.
    if case .character(let character) = key, character.isNumber, !filter.text.contains(" ") {
      return false
    }
    if filter.text != self.filter.text { selectedItemIndex = 0 }
    self.filter = filter
    return true
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let items: [FaultMenuItem] = items(in: context.scene)
    guard [.enter, .tab, .character(":")].contains(key) else {
      return moveSelection(key, among: items.count)
    }
    if !items.indices.contains(selectedItemIndex) {
      context.showError("no fault matches")
    } else if key != .enter {
      context.request(.openPrompt(items[selectedItemIndex].commands[0].text))
    } else if let messageKind = items[selectedItemIndex].restrictedMessageKind {
      context.request(
        .open(RecipientsWindow(messageKind, reaching: context.cursor.replica, in: context.world)))
    } else {
      context.request(
        .applyAndClose(
          items[selectedItemIndex].commands, explanation: items[selectedItemIndex].lateStartReason))
    }
    return true
  }

  func listContent(in scene: Scene) -> ListContent {
    let items = items(in: scene)
    let selectedIndex = min(max(selectedItemIndex, 0), max(items.count - 1, 0))
    let nameWidth = (items.map(\.name.columns).max() ?? 0) + 2
    var lines: [ListContent.Line] = []
    var group: String?
    for (index, item) in items.enumerated() {
      if item.group != group {
        group = item.group
        lines.append(.init(spans: [Span(item.group, Style(.label, .bold))], itemIndex: nil))
      }
      lines.append(.init(spans: line(item, nameWidth, in: scene), itemIndex: index))
    }
    return ListContent(
      title: "Faults for \(scene.replica)"
        + (filter.isEmpty ? " (type to search)" : filter.titleSuffix(scene.glyphs)), lines: lines,
      selectedIndex: selectedIndex,
      detail: items.indices.contains(selectedIndex)
        ? detail(items[selectedIndex], in: scene) : [[Span(filter.noMatchMessage)]],
      keyHints: "Enter: apply  Tab: edit  0-9: replica  Esc: close", fillsHeight: true)
  }

  private func line(_ item: FaultMenuItem, _ nameWidth: Int, in scene: Scene) -> [Span] {
    let paddedName = item.name.leftAligned(nameWidth)
    if item.isActive {
      let mark = Span("\(text(scene.glyphs.received)) ", .fault)
      return [mark, Span(paddedName, .fault), Span(item.summary + " (active)", .fault)]
    }
    if item.unavailableReason == nil, item.lateStartReason != nil {
      return [
        Span("\(text(scene.glyphs.incomplete)) ", .muted), Span(paddedName, Style(.key)),
        Span(item.summary + " (starts later)", .muted),
      ]
    }
    guard let error = item.unavailableReason else {
      return [Span("  "), Span(paddedName, Style(.key)), Span(item.summary)]
    }
    return [
      Span("\(text(scene.glyphs.rejected)) ", .muted), Span(paddedName, .muted),
      Span(scene.keys.replacingKeyNames("unavailable: \(error.reason)"), .muted),
    ]
  }

  private func detail(_ item: FaultMenuItem, in scene: Scene) -> [[Span]] {
    var lines = [commandPreview(item.commands)]
    if let error = item.unavailableReason, !item.isActive {
      lines.append([Span(scene.keys.replacingKeyNames("unavailable: \(error.description)"), .fault)]
      )
    }
    if item.unavailableReason == nil, let delayReason = item.lateStartReason {
      lines.append([
        Span(scene.keys.replacingKeyNames("starts later: \(delayReason)"), .fault)
      ])
    }
    lines.append([Span(item.explanation)])
    return lines
  }
}
