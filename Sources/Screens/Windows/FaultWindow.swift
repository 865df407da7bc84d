internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// The window of the fault menu.
extension Scene {
  func faultChooser(_ choice: Int, _ filter: TypedFilter) -> Chooser {
    let items = model.faultItems(filter)
    let chosen = min(max(choice, 0), max(items.count - 1, 0))
    let wordWidth = (items.map(\.word.columns).max() ?? 0) + 2
    var lines: [Chooser.Line] = []
    var group: String?
    for (index, item) in items.enumerated() {
      if item.group != group {
        group = item.group
        lines.append(.init(spans: [Span(item.group, Style(.label, .bold))], choice: nil))
      }
      lines.append(.init(spans: line(item, wordWidth), choice: index))
    }
    return Chooser(
      title: "Faults for \(model.replica)"
        + (filter.isEmpty ? " (type to search)" : filter.suffix(glyphs)), lines: lines,
      chosen: chosen,
      detail: items.indices.contains(chosen) ? detail(items[chosen]) : [[Span(filter.noMatch)]],
      keys: "Enter: apply  Tab: edit  0-9: replica  Esc: close", fillsHeight: true)
  }

  private func line(_ item: FaultMenuItem, _ wordWidth: Int) -> [Span] {
    let word = item.word.left(wordWidth)
    if item.isOn {
      let mark = Span("\(text(glyphs.received)) ", .fault)
      return [mark, Span(word, .fault), Span(item.title + " (active)", .fault)]
    }
    if item.obstacle == nil, item.delay != nil {
      return [
        Span("\(text(glyphs.kept)) ", .quiet), Span(word, Style(.key)),
        Span(item.title + " (starts later)", .quiet),
      ]
    }
    guard let obstacle = item.obstacle else {
      return [Span("  "), Span(word, Style(.key)), Span(item.title)]
    }
    return [
      Span("\(text(glyphs.refused)) ", .quiet), Span(word, .quiet),
      Span(model.keys.translated("unavailable: \(obstacle.reason)"), .quiet),
    ]
  }

  private func detail(_ item: FaultMenuItem) -> [[Span]] {
    var lines = [commandLine(item.commands)]
    if let obstacle = item.obstacle, !item.isOn {
      lines.append([Span(model.keys.translated("unavailable: \(obstacle.description)"), .fault)])
    }
    if item.obstacle == nil, let delay = item.delay {
      lines.append([Span(model.keys.translated("starts later: \(delay)"), .fault)])
    }
    lines.append([Span(item.sentence)])
    return lines
  }
}

extension Model {
  /// What the fault menu offers for the focused replica now.
  func faultItems(_ filter: TypedFilter = TypedFilter()) -> [FaultMenuItem] {
    FaultMenu.items(for: replica, in: world, countsCommands: countsCommands, filter)
  }

  /// Whether the key meant the fault menu; others do what they always do.
  mutating func handleFaultMenuKey(_ key: Key, _ choice: Int, _ filter: TypedFilter) -> Bool {
    let items: [FaultMenuItem] = faultItems(filter)
    if let place = key.place(from: choice, of: items.count) {
      overlay = .faults(choice: place, filter: filter)
      return true
    }
    guard [.enter, .tab, .character(":")].contains(key) else { return false }
    guard items.indices.contains(choice) else {
      notice = Notice(refusal: "no fault matches")
      return true
    }
    let item: FaultMenuItem = items[choice]
    if key != .enter {
      edit(item.commands[0])
    } else if let kind = item.asksForRecipientsOf {
      overlay = .recipients(RecipientChoice(kind, reaching: replica, in: world))
    } else if performCommands(item.commands, explaining: item.delay) {
      overlay = nil
    }
    return true
  }

  /// Puts a command into the palette, to be changed before it is carried out.
  mutating func edit(_ command: Command) { open(command.text) }

  /// Opens the palette with the beginning of a line.
  mutating func open(_ text: String) {
    prompt = Prompt()
    prompt.replace(with: text)
    overlay = .palette
  }
}
