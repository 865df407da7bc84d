internal import FileFormats
internal import Language
internal import Platform
internal import PromptLanguage

/// A one-line error about a file's contents, or about a failure to access the file.
struct FileError: Error {
  let message: String
  /// What is wrong with the file's bytes, if that is the cause.
  private(set) var textProblem: TextProblem?

  init(_ message: String) { self.message = message }

  init(_ problem: TextProblem, in path: String) {
    message = "\(path): \(problem)"
    textProblem = problem
  }

  static func unexpectedLecture(_ path: String) -> FileError {
    FileError(
      "\(path): this is a lecture; expected one scenario, such as the file of one of its parts")
  }
}

/// Reads the text of a file or, if there is no such file, of the built-in scenario with that name.
func readText(_ path: String) throws(FileError) -> FileText {
  if access(path, F_OK) != 0 {
    if let scenario = BuiltInScenario(named: path) { return FileText(text: scenario.text) }
    throw FileError(
      "\(path): there is no such file or demo; `pbftscope demos` lists the demos")
  }
  return try readText(of: InputFile(path, expected: "a scenario"))
}

/// Reads a file that must be a scenario, a lecture or a saved session.
private func readText(of file: InputFile) throws(FileError) -> FileText {
  if let kind = try FileKind(of: file) {
    throw kind.wrongKindError(file.name, expected: "a scenario")
  }
  return try FileText(reading: file)
}

/// Reads up to `count` bytes of a file from offset `start`; returns nil if the file cannot be read.
func readBytes(of path: String, from start: Int, count: Int) -> [UInt8]? {
  let descriptor = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
  guard descriptor >= 0 else { return nil }
  defer { close(descriptor) }
  var buffer = [UInt8](repeating: 0, count: count)
  let bytesRead = pread(descriptor, &buffer, count, off_t(start))
  return bytesRead < 0 ? nil : Array(buffer[..<bytesRead])
}

/// Creates a folder and any missing parent folders; a failure ends the program with exit code 2.
func makeFolder(_ path: String) throws {
  do {
    try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
  } catch { throw fail("\(path): this folder cannot be created") }
}

/// Reads and parses the scenario at `path`; an error ends the program with exit code 2.
///
/// If `file` is given, the text comes from `file`, and `path` just labels errors and warnings.
func readScenario(_ path: String, from file: InputFile? = nil) throws -> Scenario {
  try parseScenario(readTextOrExit(path, from: file), of: path)
}

func readTextOrExit(_ path: String, from file: InputFile? = nil) throws -> String {
  do throws(FileError) {
    if let file { return try readText(of: file).text }
    return try readText(path).text
  } catch { throw fail(error.message) }
}

/// Parses a scenario or a session, and never follows a lecture to its parts.
func parseScenario(_ text: String, of path: String) throws -> Scenario {
  if LectureFile.isLecture(text) { throw fail(FileError.unexpectedLecture(path).message) }
  do throws(LanguageError) {
    let scenario: Scenario = try Scenario(reading: text)
    if let ignoredLine = scenario.session?.ignoredLastLine {
      StandardStreams.writeMessage("pbftscope: \(path): \(ignoredLine.warning)")
    }
    return scenario
  } catch {
    throw fail("\(path): \(error.description)")
  }
}

/// Returns the folder part of a path, without making it absolute.
func folder(of path: String) -> String {
  guard let slash = path.lastIndex(of: "/") else { return "." }
  return slash == path.startIndex ? "/" : String(path[..<slash])
}

/// Returns a path without the working directory, if it begins with that.
func relativePath(of path: String) -> String {
  String(path.trimmingPrefix(SessionFile.absolutePath(of: ".") + "/"))
}

/// Returns the path, quoted for a shell if necessary.
func shellQuoted(_ path: String) -> String { path.quotedForShell }

/// Returns the `pbftscope` folder inside an XDG base directory.
///
/// The base is the value of the environment variable `variable`, or else `fallback` inside the home
/// folder. Returns nil if neither is available.
func xdgFolder(
  _ variable: String, _ fallback: String, _ environment: [String: String]
) -> String? {
  // The XDG specification requires relative paths to be ignored.
  if let folder = environment[variable], folder.hasPrefix("/") { return folder + "/pbftscope" }
  return homeFolder(environment).map { "\($0)/\(fallback)/pbftscope" }
}

/// Returns the folder that `HOME` names; nil unless that is an absolute path.
func homeFolder(_ environment: [String: String]) -> String? {
  environment["HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil }
}

/// Returns the path with the home folder abbreviated to `~`.
func shortPath(_ path: String, home: String?) -> String {
  guard let home, home.count > 1, path.hasPrefix(home + "/") else { return path }
  return "~" + path.dropFirst(home.count)
}
