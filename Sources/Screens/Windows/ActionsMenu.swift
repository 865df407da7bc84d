internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// The menu of actions for the selected item, each with its shortcut.
///
/// The user opens the menu by pressing Enter or by clicking the selected item.
struct ActionsMenu: ListWindow {
  /// The index of the selected action.
  var selectedItemIndex: Int = 0
  /// The text that filters the menu; nil until the user presses `/`.
  ///
  /// While it is nil, key presses act as the actions' shortcuts.
  private(set) var search: SearchFilter?
  private var selectedItemName: String
  private var offeredActions: [OfferedAction]
  let receivesRawKeys: Bool = true

  init(_ model: Model) {
    selectedItemName = model.selection.name
    offeredActions = Self.actions(in: model)
  }

  mutating func refresh(from model: Model) -> Bool {
    selectedItemName = model.selection.name
    offeredActions = Self.actions(in: model)
    return true
  }

  private static func actions(in model: Model) -> [OfferedAction] {
    let offers: [OfferedAction] = model.offeredActions
    return offers.filter { model.isWithinTaskLimits($0.action, offers: offers) }
  }

  /// Returns the actions that are currently possible and match the text in `search`, each once.
  func availableActions(in world: World) -> [OfferedAction] {
    var actions: [OfferedAction] = []
    for offer in offeredActions where offer.commands.first.flatMap(world.validationError) == nil {
      if !actions.contains(where: offer.sharesMenuLine) { actions.append(offer) }
    }
    return search?.rankedMatches(actions, name: \.title) {
      $0.commands.map(\.text).joined(separator: " ")
    }
      ?? actions
  }

  mutating func click(line: Int, _ context: inout ActionContext) {
    selectedItemIndex = line
    chooseSelectedItem(&context)
  }

  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool {
    if filter.text != search?.text { selectedItemIndex = 0 }
    search = filter
    return true
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let keys: KeyMap = context.scene.keys
    if search == nil, key == .character("/") {
      search = SearchFilter()
      selectedItemIndex = 0
    } else if keys.defaultKey(key) == .enter {
      chooseSelectedItem(&context)
    } else if !moveSelection(
      keys.defaultKey(key), among: availableActions(in: context.world).count, &context)
    {
      guard search == nil || !key.isForText,
        let action = keys.action(for: key, on: context.cursor.tab),
        offeredActions.contains(where: { $0.action == action })
      else { return false }
      context.request(.closeWindow, .action(action))
    }
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    let menuActions: [OfferedAction] = availableActions(in: context.world)
    guard menuActions.indices.contains(selectedItemIndex) else { return }
    let offer: OfferedAction = menuActions[selectedItemIndex]
    guard offer.hasKey else { return context.request(.applyAndClose(offer.commands)) }
    context.request(.closeWindow, .action(offer.action))
  }

  func listContent(in scene: Scene) -> ListContent {
    let menuActions: [OfferedAction] = availableActions(in: scene.world)
    let shortcutLabels: [String] = menuActions.enumerated().map { index, offer in
      // The first action is selected when the menu opens, so show Enter as its shortcut if it has
      // none of its own.
      offer.hasKey && scene.keys.binding(offer.action)?.keys.isEmpty == false
        ? scene.keyLabel(offer.action) : index == 0 ? scene.keyLabel(.actionsMenu) : ""
    }
    let width: Int = (shortcutLabels.map(\.columns).max() ?? 0) + 2
    let commands: [Command] =
      menuActions.indices.contains(selectedItemIndex) ? menuActions[selectedItemIndex].commands : []
    let name: String =
      selectedItemName.sentenceCased + (scene.selectedCell.map { " at \($0.label)" } ?? "")
    return ListContent(
      title: search?.title(name, scene.glyphs) ?? WindowTitle(name),
      lines: menuActions.indices.map {
        ListContent.Line(
          spans: [
            Span(shortcutLabels[$0].leftAligned(width), Style(.key)), Span(menuActions[$0].title),
          ],
          itemIndex: $0)
      }, selectedIndex: selectedItemIndex,
      detail: commands.isEmpty ? [] : [commandPreview(commands)],
      keyHints: "Enter: apply  /: search  Esc: close", maxDetailRows: 1, minimumWidth: 44)
  }
}
