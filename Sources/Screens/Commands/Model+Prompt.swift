internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Handles the keys of the prompt, and fills its palette.
extension Model {
  /// The completions for the text before the prompt's cursor.
  var promptCompletions: [Completion] {
    let formatter = EventFormatter(world)
    let demos: [DemoFile] = scenarioLibrary.demos
    let context = CompletionContext(
      world,
      messages: world.inFlight.map {
        Completion("#\($0.id)", "\(formatter.shortLabel($0.message)) \($0.from)>\($0.to)")
      }, branchNames: history.branches.map(\.name),
      scenarios: demos.map { Completion($0.name, $0.title) })
    return PromptCommand.completions(for: prompt.editor.textBeforeCursor, in: context)
  }

  /// The items in the command palette: what the help finds for a first word, or else the completions.
  var paletteItems: [PaletteItem] {
    prompt.text.isEmpty || prompt.text.contains(" ")
      ? promptCompletions.map(PaletteItem.completion)
      : HelpSearch.entries(matching: prompt.text, in: self).map(PaletteItem.entry)
  }

  private var selectedPaletteItem: PaletteItem? {
    prompt.selectedIndex.flatMap { paletteItems.dropFirst($0).first }
  }

  /// Returns the command equivalent to a key binding, or nil if there is none.
  ///
  /// The command's arguments come from the current selection where possible.
  func command(of binding: KeyBinding) -> String? {
    if binding.action == .onTab(RulesAction.toggle) {
      return tabs[RulesTab.self].toggleCommand(in: Scene(self))?.text
    }
    let id: Int? = selection.copies.compactMap(\.id).first ?? world.inFlight.first?.id
    return binding.command?.replacing("R0", with: replica.description).replacing(
      "#1", with: "#\(id ?? 1)")
  }

  /// A preview of the cluster after the typed `members` (reconfiguration) command; nil if the
  /// prompt holds anything else.
  var reconfigurationPreview: String? {
    guard prompt.text.contains("members"),
      let command = try? Command(parsing: prompt.text, in: Vocabulary(world.configuration)),
      case .request(_, .members(let change)) = command
    else { return nil }
    return world.describeEffect(of: change)
  }

  mutating func handlePaletteKey(_ key: Key) throws(InputRefusal) -> UpdateEffect {
    let before: Prompt = prompt
    switch key {
    case .escape where prompt.isForNote: closePromptAboveOutcome()
    case .escape: returnToTab()
    case .enter: return try submitPrompt()
    case .tab: complete()
    case .up: movePaletteSelection(-1)
    case .down: movePaletteSelection(1)
    case .character(let character): prompt.insert(String(character))
    default: prompt.edit(with: key)
    }
    if isPromptOpen, prompt == before {
      showError("this key does nothing here; Esc closes the prompt")
    }
    return .none
  }

  /// Completes the line with the selected item, or else with the first completion or the first item.
  private mutating func complete() {
    let firstCompletion: PaletteItem? = promptCompletions.first.map(PaletteItem.completion)
    switch selectedPaletteItem ?? firstCompletion ?? paletteItems.first {
    case .completion(let completion): prompt.complete(with: completion)
    case .entry(let entry):
      guard
        let line = entry.guide.map({ $0.name + " " }) ?? entry.binding(in: keys).flatMap(command)
      else {
        prompt.rejectionReason = "\(entry.name) has no command form; press Enter or use its key"
        return
      }
      prompt.replace(with: line)
    case nil: break
    }
  }

  private mutating func movePaletteSelection(_ distance: Int) {
    let count = paletteItems.count
    guard count > 0 else { return }
    let start = prompt.selectedIndex ?? (distance > 0 ? -1 : count)
    prompt.selectedIndex = (start + distance + count) % count
  }

  /// Appends `"` if the line has an unclosed quoted string.
  ///
  /// A line that ends with an unmatched curly quote (”) is left unchanged.
  private static func addingMissingClosingQuote(_ line: String) -> String {
    let endsWithCurlyQuote: Bool = line.hasSuffix("”") && !line.contains("“")
    return isQuotationOpen(line) && !endsWithCurlyQuote ? line + "\"" : line
  }

  /// Returns whether appending `"` to the line would close a quoted string.
  static func isQuotationOpen(_ line: String) -> Bool {
    var isOpen = false
    var isEscaped = false
    for character in line {
      if character == "\"", !isEscaped { isOpen.toggle() }
      isEscaped = character == "\\" && !isEscaped
    }
    return isOpen && !isEscaped
  }

  mutating func submitPrompt() throws(InputRefusal) -> UpdateEffect {
    switch selectedPaletteItem {
    case .entry(let entry): return try choose(entry)
    case .completion(let completion):
      prompt.complete(with: completion)
      return .none
    case nil: break
    }
    if let note = prompt.typedNote {
      if prompt.isNoteUnchanged { closePromptAboveOutcome() } else { try writeNote(note) }
      return .none
    }
    let typedText = Self.addingMissingClosingQuote(TextNormalizer.normalized(prompt.text))
    guard typedText.contains(where: { $0 != " " }) else {
      returnToTab()
      return .none
    }
    (prompt.error, prompt.rejectionReason) = (nil, nil)
    return try execute(line: typedText)
  }

  /// Looks up a key binding by its label, among the bindings that have no equivalent command.
  func bindingWithoutCommand(_ typedText: String) -> KeyBinding? {
    let word = typedText.trimmed.lowercased()
    return keys.table.first {
      $0.shortTitle.lowercased() == word && !word.contains(" ") && $0.group.tab ?? tab == tab
        && ![.openCommandPrompt, .close].contains($0.action) && command(of: $0) == nil
    }
  }
}
