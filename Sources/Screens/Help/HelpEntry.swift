internal import Cells
internal import Language
internal import PromptLanguage
internal import Simulation

/// An action or a command, as the help and the prompt's palette list it.
struct HelpEntry: Sendable {
  /// The action's position in the key table, which rebinding does not change; nil for a command.
  private let bindingIndex: Int?
  /// The command, which for an action is the one that does exactly the same.
  let guide: CommandGuide?
  let name: String
  let summary: String
  /// The heading above the entry in the list of everything.
  let heading: String

  /// Every action by its group in the key table, and then every other command.
  static let all: [HelpEntry] = {
    var commands: [CommandGuide] = CommandGuide.ofAllRecords.filter { !$0.isFileOnly }
    let actions: [HelpEntry] = KeyTable.table.enumerated().map { index, binding in
      let guide = binding.indexOfSameCommand(in: commands).map { commands.remove(at: $0) }
      return HelpEntry(
        bindingIndex: index, guide: guide, name: binding.shortTitle,
        summary: binding.actionDescription, heading: binding.group.title)
    }
    let actionsByGroup = Dictionary(grouping: actions) { $0.binding(in: .standard)?.group }
    let commandsByTopic = Dictionary(grouping: commands + CommandWord.guides, by: \.topic)
    let otherCommands: [HelpEntry] = CommandGuide.Topic.allCases.flatMap { topic in
      commandsByTopic[topic, default: []].map {
        HelpEntry(
          bindingIndex: nil, guide: $0, name: $0.name, summary: $0.summary,
          heading: "Commands: \(topic.rawValue)")
      }
    }
    return KeyBinding.Group.allCases.flatMap { actionsByGroup[$0, default: []] } + otherCommands
  }()

  func binding(in keys: KeyMap) -> KeyBinding? { bindingIndex.map { keys.table[$0] } }

  /// Returns whether the cluster's protocol has the action or the command.
  func isAvailable(in state: some SharedState) -> Bool {
    guard let binding = binding(in: state.keys) else {
      return guide?.completion(in: state.world) != nil
    }
    if let tab = binding.group.tab, !state.world.isAvailable(tab) { return false }
    return state.world.isAvailable(binding.action)
  }

  /// What Enter puts on the prompt; nil if it runs the entry at once.
  func example(in world: World) -> String? {
    guard bindingIndex == nil, let guide, guide.takesArguments else { return nil }
    return guide.examples(in: PromptContext(world)).first ?? guide.name + " "
  }

  /// Returns the keys or the command's name, and what they do.
  func line(in scene: Scene, namesTab: Bool = true) -> [Span] {
    let binding: KeyBinding? = binding(in: scene.keys)
    let label: String = scene.asciiIfNeeded(binding?.label ?? scene.keys.typing(name))
    let tab: Tab? = namesTab ? binding?.group.tab : nil
    return [
      Span(label.leftAligned(12) + " ", Style(.key)),
      Span(tab.map { "\($0.title) tab: " } ?? "", .label), Span(scene.asciiIfNeeded(summary)),
    ]
  }
}

extension KeyBinding {
  /// A command with arguments can do more than a key, so it gets a line of its own.
  fileprivate func indexOfSameCommand(in guides: [CommandGuide]) -> Int? {
    guard group.tab == nil else { return nil }
    let names: [String?] = [name, command]
    return guides.firstIndex { names.contains($0.name) && (!$0.takesArguments || action == .save) }
  }
}

extension Model {
  /// Performs an entry, or puts it on the prompt if it has arguments.
  mutating func choose(_ entry: HelpEntry) throws(InputRefusal) -> UpdateEffect {
    if let binding = entry.binding(in: keys) {
      if let owner = binding.group.tab, owner != tab {
        _ = try closePromptAndPerform(.showTab(owner))
      }
      return try closePromptAndPerform(binding.action)
    }
    if let example = entry.example(in: world) {
      openPrompt(example: example)
      return .none
    }
    openPrompt(entry.name)
    return try submitPrompt()
  }
}
