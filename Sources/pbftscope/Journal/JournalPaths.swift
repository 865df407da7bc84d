internal import Language
internal import Platform
internal import Scenarios

/// The home folder without links, which is the form in which the list of parts has its paths.
private let resolvedHome: String? = homeFolder(ProcessInfo.processInfo.environment).map(
  SessionFile.absolutePath)

/// Writes `~` for the home folder, because journals are handed in and reports are handed out.
func pathFromHome(_ path: String) -> String { shortPath(path, home: resolvedHome) }

/// Reverses `pathFromHome`.
func expandingHome(_ path: String) -> String {
  path.hasPrefix("~/") ? (resolvedHome ?? "~") + path.dropFirst() : path
}

/// Returns the shell command that continues a journal.
func resumeCommand(for journalPath: String) -> String {
  "pbftscope resume \(shellQuoted(journalPath))"
}

extension JournalledPartList {
  init?(_ session: Session) {
    self.init(
      session, readingPathsWith: expandingHome, builtInText: { BuiltInScenario(named: $0)?.text })
  }
}
