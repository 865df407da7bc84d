internal import Cells
internal import Language
internal import PromptLanguage

/// Writes plain mode's `help`.
extension Model {
  func plainModeHelpLines(_ words: [String]) -> [String] {
    guard !words.isEmpty else {
      let width = CommandWord.entries.map(\.usagePattern.count).max() ?? 0
      return ["commands for navigation and display:"]
        + CommandWord.entries.map { "  \($0.usagePattern.leftAligned(width))  \($0.explanation)" }
        + ["scenario commands (type `help COMMAND` for the arguments):"]
        + completionHelpLines("", except: Self.displayKeywords)
        + ["type a condition such as `R2 prepared 1` to get yes or no; # starts a comment"]
        + [
          "other wordings work too, such as `kill primary`; type `help commands` for every command"
        ]
    }
    let line = words.joined(separator: " ")
    let firstWord: String = words[0].lowercased()
    let name: String = CommandWord([firstWord])?.rawValue ?? firstWord
    let summaryLines = CommandWord.entries.filter { $0.name == name }
      .map(\.helpLine)
    // The commands in this array also exist in the full-screen interface, so show their full-screen
    // help too.
    let isPlainModeOnly: Bool =
      !summaryLines.isEmpty && !["next", "rule", "open", "help", "state", "log"].contains(name)
    let usageLines: [String] =
      isPlainModeOnly ? ["example: \(example(of: name))"] : help(on: line) ?? []
    let argumentLines = isPlainModeOnly ? [] : completionHelpLines(line + " ")
    let lines =
      summaryLines + usageLines + (argumentLines.isEmpty ? [] : ["arguments:"] + argumentLines)
    if !lines.isEmpty { return lines }
    let completions = completionHelpLines(line)
    return completions.isEmpty ? [noHelpMessage(on: line)] : completions
  }

  /// Returns a command's usage pattern without the brackets around its optional parts.
  private func example(of name: String) -> String {
    CommandWord.entries.first { $0.name == name }?.usagePattern.filter { $0 != "[" && $0 != "]" }
      ?? name
  }

  /// The commands that control the display, which plain mode describes in its own words or lacks.
  private static let displayKeywords: [String] =
    ScreenCommand.table.keywords.filter {
      !["parts", "questions", "play-answer", "new-session", "undo", "redo"].contains($0)
    } + [
      "focus", "big", "values",
    ]

  /// Returns one help line for each completion of `line`.
  private func completionHelpLines(_ line: String, except excluded: [String] = []) -> [String] {
    var model = self
    model.prompt.replace(with: line)
    let candidates = model.promptCompletions.filter { !excluded.contains($0.text) }
    let width = min(candidates.map(\.text.columns).max() ?? 0, 24)
    return candidates.map { "  \($0.text.leftAligned(width))  \($0.explanation)" }
  }
}
