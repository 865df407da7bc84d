internal import ArgumentParser
internal import Cells
internal import Language
internal import PBFT
internal import Platform
internal import Screens

/// The shell completions for the program's arguments.
extension CompletionKind {
  /// Completes file paths and the names of built-in scenarios.
  ///
  /// Until the user types something, the only built-in scenarios offered are the lessons.
  static var scenario: CompletionKind {
    .custom { _, _, typedPrefix in
      let demos = BuiltInScenario.all.filter {
        $0.qualifiedName.hasPrefix(typedPrefix) && !(typedPrefix.isEmpty && $0.kind != .lesson)
      }
      return demos.map(\.qualifiedName) + matchingPaths(typedPrefix)
    }
  }

  static var theme: CompletionKind { .list(Themes.all.map(\.name)) }
  static var tab: CompletionKind { .list(Tab.allCases.map(\.hyphenatedTitle)) }
  static var rule: CompletionKind { .list(Rule.allCases.map(\.name)) }

  /// Returns the paths that start with the typed text.
  ///
  /// Names with control characters are omitted. So are hidden files, unless the typed name starts
  /// with a dot.
  private static func matchingPaths(_ typedPrefix: String) -> [String] {
    let folder = typedPrefix.lastIndex(of: "/").map { String(typedPrefix[...$0]) } ?? ""
    let names =
      (try? FileManager.default.contentsOfDirectory(atPath: folder.isEmpty ? "." : folder)) ?? []
    let namePrefix = typedPrefix.dropFirst(folder.count)
    return names.sorted().compactMap { name in
      // Do not offer names that contain terminal control characters.
      guard name.hasPrefix(namePrefix), !name.hasPrefix(".") || namePrefix.hasPrefix("."),
        name == name.escapingControlCharacters
      else { return nil }
      // Bash appends the slash itself.
      return folder + name
        + (isFolder(folder + name) && CompletionShell.requesting != .bash ? "/" : "")
    }
  }
}
