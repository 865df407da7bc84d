internal import Cells
internal import Language
internal import Simulation

/// The menu that Enter or a second click opens: the actions for the selection, each with its key.
extension Model {
  /// The offered actions that can be done now; of two that do the same, the first.
  func menuActions(_ filter: TypedFilter?) -> [OfferedAction] {
    var menu: [OfferedAction] = []
    for offer in offeredActions where offer.commands.first.flatMap(world.obstacle) == nil {
      if !menu.contains(where: { $0.title == offer.title }) { menu.append(offer) }
    }
    return filter?.ranked(menu, name: \.title) { $0.commands.map(\.text).joined(separator: " ") }
      ?? menu
  }

  mutating func openActionsMenu() {
    guard !menuActions(nil).isEmpty else {
      notice = Notice(
        refusal: selection.copies.first.map(whyNotInFlight)
          ?? "\(selection.name) is selected, and has no actions")
      return
    }
    (overlay, isRunning) = (.actions(choice: 0), false)
  }

  /// Handles a key; nil if the menu has no use for it.
  ///
  /// A listed key acts at once, so searching begins with `/`.
  mutating func handleActionsMenuKey(_ key: Key, _ choice: Int, _ filter: TypedFilter?)
    -> UpdateEffect?
  {
    let menu: [OfferedAction] = menuActions(filter)
    if let typed = filter?.taking(key)
      ?? (filter == nil && key == .character("/") ? TypedFilter() : nil)
    {
      overlay = .actions(choice: 0, filter: typed)
    } else if let place = keys.standard(key).place(from: choice, of: menu.count) {
      overlay = .actions(choice: place, filter: filter)
    } else if keys.standard(key) == .enter {
      if menu.indices.contains(choice) { return performTyped(menu[choice].action) }
    } else if let action = keys.action(for: key, on: tab),
      offeredActions.contains(where: { $0.action == action })
    {
      return performTyped(action)
    } else {
      return nil
    }
    return UpdateEffect.none
  }
}

extension Scene {
  func actionsChooser(_ choice: Int, _ filter: TypedFilter?) -> Chooser {
    let menu: [OfferedAction] = model.menuActions(filter)
    let labels: [String] = menu.enumerated().map { index, offer in
      // The first line is chosen at first, so Enter is its key if it has no other.
      model.keys.entry(offer.action)?.keys.isEmpty == false
        ? key(offer.action) : index == 0 ? key(.actions) : ""
    }
    let width: Int = (labels.map(\.columns).max() ?? 0) + 2
    let commands: [Command] = menu.indices.contains(choice) ? menu[choice].commands : []
    return Chooser(
      title: model.selection.name.sentenceCased + (filter?.suffix(glyphs) ?? ""),
      lines: menu.indices.map {
        Chooser.Line(
          spans: [Span(labels[$0].left(width), Style(.key)), Span(menu[$0].title)], choice: $0)
      }, chosen: choice, detail: commands.isEmpty ? [] : [commandLine(commands)],
      keys: "Enter: apply  /: search  Esc: close", detailRows: 1, leastWidth: 44)
  }

  /// `: crash R0`, as a menu shows what a line does.
  func commandLine(_ commands: [Command]) -> [Span] {
    [Span(": ", .label), Span(commands.summary, Style(.key))]
  }
}

extension [Command] {
  /// The commands in one line; of many, the first few.
  var summary: String {
    prefix(count > 6 ? 2 : 6).map(\.text).joined(separator: "; ")
      + (count > 6 ? "; and \(count - 2) more" : "")
  }
}
