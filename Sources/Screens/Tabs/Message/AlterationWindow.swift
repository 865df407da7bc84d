internal import Cells
internal import Language
internal import Simulation

/// The window that lists the ways to alter one in-flight message.
struct AlterationWindow: ListWindow {
  let messageID: Int
  var selectedItemIndex: Int

  private func items(in world: World) -> [AlterationMenuItem] {
    world.inFlight.first { $0.id == messageID }.map(world.alterations) ?? []
  }

  /// Returns whether the window should stay open, which it does while the message is in flight.
  mutating func refresh(from model: Model) -> Bool {
    model.world.inFlight.contains { $0.id == messageID }
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    switch key {
    case .enter: chooseSelectedItem(&context)
    case .tab, .character(":"):
      if let command = selectedCommand(in: context.world) {
        context.request(.openPrompt(command.text))
      }
    default: return moveSelection(key, among: items(in: context.world).count, &context)
    }
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    if let command = selectedCommand(in: context.world) {
      context.request(.applyAndClose([command]))
    }
  }

  private func selectedCommand(in world: World) -> Command? {
    items(in: world).dropFirst(selectedItemIndex).first?.command
  }

  func listContent(in scene: Scene) -> ListContent {
    let items = items(in: scene.world)
    let selectedIndex = min(max(selectedItemIndex, 0), max(items.count - 1, 0))
    let texts = items.map { item -> String in
      if case .alter(_, let alteration) = item.command { alteration.text } else { "" }
    }
    let width = (texts.map(\.columns).max() ?? 0) + 2
    let lines = zip(items, texts).enumerated().map { index, line in
      let (item, text) = line
      let spans =
        item.unavailableReason.map {
          [
            Span("\(Screens.text(scene.glyphs.rejected)) ", .muted),
            Span(text.leftAligned(width), .muted),
            Span($0.reason, .muted),
          ]
        } ?? [Span("  "), Span(text.leftAligned(width), Style(.key)), Span(item.title)]
      return ListContent.Line(spans: spans, itemIndex: index)
    }
    let recipientSuffix =
      scene.world.inFlight.first { $0.id == messageID }.map { ", in flight to \($0.to)" } ?? ""
    return ListContent(
      title: "Alter #\(messageID)\(recipientSuffix)", lines: lines, selectedIndex: selectedIndex,
      detail: items.indices.contains(selectedIndex) ? detailLines(for: items[selectedIndex]) : [],
      keyHints: "Enter: apply  Tab: edit  Esc: close")
  }

  private func detailLines(for item: AlterationMenuItem) -> [[Span]] {
    var lines = [[Span(": ", .label), Span(item.command.text, Style(.key))]]
    if let reason = item.unavailableReason {
      lines.append([Span("unavailable: \(reason.description)", .fault)])
    }
    lines.append([Span(item.explanation)])
    return lines
  }
}
