internal import ArgumentParser
internal import Language
internal import Platform

/// Says what to type in place of a failed command line that people often guess, such as `lesson 1`.
enum CommandLineSuggestions {
  private static let replacements: [String: String] = [
    "version": "--version", "-v": "--version", "-V": "--version", "list": "demos",
    "--list": "demos",
    "ls": "demos", "lessons": "demos", "exercises": "demos", "examples": "demos", "tour": "--tour",
    "tutorial": "--tour",
  ]
  private static let wordsBeforeDemo: Set<String> = [
    "lesson", "demo", "exercise", "example", "scenario", "play", "start", "show", "load",
  ]
  private static let settingAliases: [String: String] = [
    "replicas": "n", "nodes": "n", "faults": "f",
  ]

  /// Returns up to three command lines, without the program's name.
  static func commands(for arguments: [String]) -> [String] {
    guard let first = arguments.first else { return [] }
    let subcommands: [String] = PBFTScope.configuration.subcommands.map {
      $0.configuration.commandName ?? "\($0)".lowercased()
    }
    if first == "open" { return commands(for: Array(arguments.dropFirst())) }
    guard !subcommands.contains(first), !exists(first) else { return [] }
    if let replacement = replacements[first] { return [replacement] }
    if let command = commandWithWorldOption(arguments) { return [command] }
    let word: String = String(first.drop { $0 == "-" })
    if wordsBeforeDemo.contains(word) {
      let name: String = arguments.dropFirst().prefix { !$0.hasPrefix("-") }.joined(separator: "-")
      let names: [String] = demos(matching: word == "exercise" ? "exercises/\(name)" : name)
      return names.isEmpty ? ["demos"] : names
    }
    guard !first.hasPrefix("-") else { return [] }
    guard let subcommand = nearestWord(to: first, among: subcommands) else {
      return demos(matching: first)
    }
    return [([subcommand] + arguments.dropFirst().map(shellQuoted)).joined(separator: " ")]
  }

  private static func exists(_ name: String) -> Bool {
    let path: String = ScenarioName(name).path
    return access(path, F_OK) == 0 || BuiltInScenario(named: path) != nil
  }

  private static func demos(matching name: String) -> [String] {
    if exists(name) { return [shellQuoted(name)] }
    guard name.count > 2 else { return [] }
    return Array(
      BuiltInScenario.all.map(\.qualifiedName).filter {
        "-\($0)".replacing("/", with: "-").contains(
          "-" + name.lowercased().replacing("/", with: "-"))
      }.prefix(3))
  }

  /// Rewrites settings such as `-n 7`, `--replicas=7` and `seed=3` as one `--world` option.
  private static func commandWithWorldOption(_ arguments: [String]) -> String? {
    var (settings, others): ([String], [String]) = ([], [])
    var rest: ArraySlice<String> = arguments[...]
    while let argument = rest.popFirst() {
      let parts: [String] = argument.drop { $0 == "-" }.split(separator: "=", maxSplits: 1).map(
        String.init)
      guard let word = parts.first, word != "world" else { return nil }
      let name: String = settingAliases[word] ?? word
      // `--without` is an option in its own right.
      if name != "without", Setting.allCases.contains(where: { $0.keyword == name }),
        parts.count == 2 || argument.hasPrefix("-"),
        let value = parts.dropFirst().first ?? rest.popFirst()
      {
        settings.append("\(name)=\(value)")
      } else {
        others.append(argument)
      }
    }
    guard !settings.isEmpty else { return nil }
    return (["--world", settings.joined(separator: " ")] + others).map(shellQuoted).joined(
      separator: " ")
  }
}
