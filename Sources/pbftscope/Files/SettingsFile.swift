internal import Language
internal import Platform
internal import Screens

/// The file that holds the user's display preferences.
struct SettingsFile {
  /// The file's path for display, with `~` for the home folder.
  ///
  /// It is nil if neither `XDG_CONFIG_HOME` nor `HOME` is set to an absolute path.
  let displayPath: String?
  let exists: Bool
  let displayPreferences: DisplayPreferences
  /// The errors from reading and parsing the file, one line each.
  let problems: [String]

  /// The maximum size of a settings file; a larger file is rejected.
  private static let maxBytes = 20_000

  /// Reads the file from the XDG configuration folder; a missing file is not an error.
  init(_ environment: [String: String] = ProcessInfo.processInfo.environment) {
    var (text, problems) = ("", [String]())
    let path = xdgFolder("XDG_CONFIG_HOME", ".config", environment).map { $0 + "/config" }
    exists = path.map { access($0, F_OK) == 0 } ?? false
    displayPath = path.map { shortPath($0, home: homeFolder(environment)) }
    let pathForErrors = displayPath ?? ""
    if let path {
      do throws(FileError) { text = try Self.read(path) } catch {
        problems.append("\(pathForErrors): \(error.message)")
      }
    }
    displayPreferences = DisplayPreferences(parsing: text)
    self.problems =
      problems + displayPreferences.parseErrors.map { "\(pathForErrors): \($0.description)" }
  }

  private static func read(_ path: String) throws(FileError) -> String {
    var status = stat()
    guard stat(path, &status) == 0 else {
      if errno == ENOENT || errno == ENOTDIR { return "" }
      throw FileError("the file cannot be read: \(lastSystemError)")
    }
    guard status.st_mode & S_IFMT != S_IFDIR else {
      throw FileError("this is a folder; expected a file with lines such as `theme light`")
    }
    guard let bytes = readBytes(of: path, from: 0, count: maxBytes + 1) else {
      throw FileError("the file cannot be read; check its permissions")
    }
    guard bytes.count <= maxBytes else {
      throw FileError("the file is too long; expected at most \(maxBytes / 1_000) kB")
    }
    do throws(FileError) {
      return try FileText(reading: InputFile(path, expected: "a settings file")).text
    } catch { throw FileError(error.textProblem?.description ?? error.message) }
  }
}
