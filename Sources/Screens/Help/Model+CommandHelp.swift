internal import Language
internal import PromptLanguage

/// Implements `help TOPIC`, where the topic is a command, a command alias or the name of a key
/// binding.
extension Model {
  mutating func showHelp(on topic: String) throws(InputRefusal) -> UpdateEffect {
    if topic.isEmpty || topic.lowercased() == "keys" {
      return try closePromptAndPerform(.help)
    }
    guard let lines = helpOnScreen(on: topic.lowercased()) else {
      throw .line(noHelpMessage(on: topic))
    }
    window = TextWindow(title: "help \(topic)", lines: lines)
    return .none
  }

  /// For a word that differs between the front ends, the help gives both meanings.
  private func helpOnScreen(on topic: String) -> [String]? {
    guard let word = CommandWord.entry(named: topic) else { return help(on: topic) }
    guard let difference = word.difference else { return help(on: topic) ?? [word.helpLine] }
    // Leave out the help of a similar command, such as that of `play` for `start`.
    let findsOtherCommand = CommandGuide(meaning: topic).map { $0.name != topic } ?? false
    let usage = findsOtherCommand ? nil : help(on: topic)
    return [difference, "in plain mode, " + word.helpLine] + (usage ?? [])
  }

  /// The lines of help on a topic; nil if there are none.
  func help(on topic: String) -> [String]? {
    let topic: String = topic.lowercased()
    if topic == "commands" { return Self.commandList }
    let firstWord: String = String(topic.prefix { $0 != " " })
    let guide: CommandGuide? = CommandGuide(meaning: topic) ?? CommandGuide(meaning: firstWord)
    // If the topic names both a command and a key binding, help normally describes the command. The
    // binding is described instead if all of these hold:
    // - the topic is not the command's main name;
    // - the binding has no equivalent command;
    // - the full-screen interface is in use.
    if guide?.name != topic, !display.isPlainMode || guide == nil,
      let binding = keyBinding(named: topic),
      binding.command == nil || guide == nil
    {
      let example: String = command(of: binding) ?? topic
      return ["\(topic): \(binding.actionDescription)"]
        + (display.isPlainMode && binding.command == nil
          ? ["this works only in the full-screen display"]
          : ["syntax: \(example)", "example: \(example)"]) + keyBindingHelpLines([binding])
    }
    guard let guide else { return nil }
    let bindings: [KeyBinding] = keys.table.filter {
      $0.group.tab == nil && ($0.command ?? $0.shortTitle).split(separator: " ")[0] == guide.name
    }
    return (guide.name == firstWord ? [] : ["`\(topic)` is done with `\(guide.name)`"])
      + guide.lines(in: promptContext) + keyBindingHelpLines(bindings.prefix(1))
  }

  func noHelpMessage(on topic: String) -> String {
    "there is no help for \(topic); try `help \(CommandGuide.closestCommandName(to: topic) ?? "commands")`"
  }

  /// Finds a key binding that works on the current tab, by its on-screen hint or its name in the
  /// settings file.
  ///
  /// The binding that opens the command prompt is never returned.
  func keyBinding(named words: String) -> KeyBinding? {
    let name: String = words.lowercased().split(whereSeparator: " -_".contains).joined(
      separator: "-")
    return keys.table.first { binding in
      binding.action != .openCommandPrompt && (binding.group.tab ?? tab) == tab
        && (binding.name == name || Tab.lowercasedAndHyphenated(binding.shortTitle) == name)
    }
  }

  private func keyBindingHelpLines(_ bindings: some Sequence<KeyBinding>) -> [String] {
    display.isPlainMode ? [] : bindings.filter { !$0.keys.isEmpty }.map { "key: \($0.label)" }
  }

  private static var commandList: [String] {
    CommandGuide.Topic.allCases.compactMap { topic in
      let names: [String] = CommandGuide.all.filter { $0.topic == topic }.map(\.name)
      return names.isEmpty ? nil : "\(topic.rawValue): \(names.joined(separator: ", "))"
    } + ["Type `help crash` for syntax and examples. Other wordings work too."]
  }
}
