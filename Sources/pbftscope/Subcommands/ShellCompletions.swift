internal import ArgumentParser
internal import Cells
internal import Language
internal import PBFT
internal import Platform
internal import Screens

/// What a shell offers in the place of an argument.
extension CompletionKind {
  /// A demo by its name, or a file; those that show what a rule is for only when something has been typed.
  static var page: CompletionKind {
    .custom { _, _, typed in
      let demos = BuiltInScenario.all.filter {
        $0.word.hasPrefix(typed) && !(typed.isEmpty && $0.kind != .lesson)
      }
      return demos.map(\.word) + files(typed)
    }
  }

  static var theme: CompletionKind { .list(Themes.all.map(\.name)) }
  static var screen: CompletionKind { .list(Tab.allCases.map(\.typedTitle)) }
  static var rule: CompletionKind { .list(Rule.allCases.map(\.name)) }

  /// The files and folders whose paths begin so; those that are hidden only if that is typed.
  private static func files(_ typed: String) -> [String] {
    let folder = typed.lastIndex(of: "/").map { String(typed[...$0]) } ?? ""
    let names =
      (try? FileManager.default.contentsOfDirectory(atPath: folder.isEmpty ? "." : folder)) ?? []
    let begin = typed.dropFirst(folder.count)
    return names.sorted().compactMap { name in
      // A name that could steer the terminal is not offered.
      guard name.hasPrefix(begin), !name.hasPrefix(".") || begin.hasPrefix("."),
        name == name.visible
      else { return nil }
      // Bash appends the slash itself.
      return folder + name
        + (isFolder(folder + name) && CompletionShell.requesting != .bash ? "/" : "")
    }
  }
}
