internal import Language
internal import Platform
internal import Screens

/// Files that are written whole or not at all.
extension SessionFile {
  /// The absolute path of a file, however it was named; links are followed, `~` is the home.
  static func place(of path: String) -> String {
    let home = FileManager.default.homeDirectoryForCurrentUser.path
    let expanded = path.hasPrefix("~/") ? home + path.dropFirst() : path
    return URL(fileURLWithPath: expanded).resolvingSymlinksInPath().path
  }

  /// Saves a session.
  ///
  /// What is there already is written over only by the session that came from there or went there.
  static func save(
    _ model: Model, on page: Scenario, to path: String, mayReplace: Bool
  ) throws(FileError) {
    var status = stat()
    if stat(path, &status) == 0 {
      guard status.st_mode & S_IFMT == S_IFREG else {
        throw FileError("\(path) is not a regular file; save under another name")
      }
      // Of a journal that is held there is more to say than that it is there.
      guard mayReplace || JournalFile.isHeld(path) else {
        throw FileError(
          "\(path) already exists with other content; save under another name")
      }
    }
    let file = try OutputFile(path, isSession: true)
    file.write(text(of: model, on: page))
    try file.finish()
  }
}
