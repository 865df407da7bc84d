internal import FileFormats
internal import Language
internal import Platform
internal import PromptLanguage

/// Prevents an export from overwriting files such as the user's scenarios and sessions.
extension OutputFile {
  /// Opens the file for an export; throws if its current contents look like a scenario or a
  /// session.
  convenience init(exportingTo path: String, sparing inputs: [String]) throws(FileError) {
    try self.init(path, sparing: inputs)
    guard replacesContent, Self.looksLikeScenario(path) else { return }
    throw FileError("\(path): this is a scenario or a session; choose another name")
  }

  /// Throws if anything exists at `path` other than an empty regular file or an earlier export.
  static func requireSafeToOverwrite(_ path: String) throws(FileError) {
    var status: stat = stat()
    guard stat(path, &status) == 0 else { return }
    guard status.st_mode & S_IFMT == S_IFREG else {
      throw FileError("\(path): this is not a regular file; choose another name")
    }
    guard status.st_size == 0 || isExport(readBytes(of: path, from: 0, count: 1_000) ?? []) else {
      throw FileError(
        ExportFormat.isLecture(path: path)
          ? "\(lastPathComponent(path)) already exists; choose another name, such as \(unusedName(like: path))"
          : "\(path): this file exists and is not an export; choose another name, or remove it")
    }
  }

  private static func lastPathComponent(_ path: String) -> String {
    URL(fileURLWithPath: path).lastPathComponent
  }

  private static func unusedName(like path: String) -> String {
    let stem: Substring = path.dropLast(".pbft".count)
    var number: Int = 2
    while access("\(stem)-\(number).pbft", F_OK) == 0 { number += 1 }
    return lastPathComponent("\(stem)-\(number).pbft")
  }

  /// Returns whether any of the file's first three lines, ignoring blank lines and comments, parses
  /// as part of a scenario; false for an exported file.
  private static func looksLikeScenario(_ path: String) -> Bool {
    let bytes: [UInt8] = (try? InputFile(path, expected: "a file").peek(100_000)) ?? []
    let text: String = String(decoding: bytes, as: UTF8.self)
    // A configuration line such as `world n=4` parses only if a command follows it, so append the
    // command `step`.
    if !isExport(bytes), LectureFile.isLecture(text) { return true }
    return !isExport(bytes)
      && TextLines(text).filter { !TextLines.isBlankOrComment($0) }.prefix(3).contains {
        (try? Scenario(reading: $0 + "\nstep")) != nil
      }
  }
}

/// Returns whether these bytes are the start of a file that this program exported.
func isExport(_ bytes: [UInt8]) -> Bool {
  ["<", "{", "sequenceDiagram", "```mermaid", "@startuml"].contains { bytes.starts(with: $0.utf8) }
    && bytes.prefix(1_000).contains(exportMarker.utf8)
}
