internal import Language
internal import Platform
internal import Screens

/// The file with the user's settings for the screen.
struct SettingsFile {
  /// Where it would lie, as it would be typed; nil where the environment names no place.
  let name: String?
  let isThere: Bool
  let displayPreferences: DisplayPreferences
  /// What is wrong with it, each in one line.
  let problems: [String]

  /// A longer file is none of ours.
  private static let longest = 20_000

  /// Reads it from where the XDG base directory specification has it; that there is none is no problem.
  init(_ environment: [String: String] = ProcessInfo.processInfo.environment) {
    var (text, problems) = ("", [String]())
    let path = ownFolder("XDG_CONFIG_HOME", ".config", environment).map { $0 + "/config" }
    isThere = path.map { access($0, F_OK) == 0 } ?? false
    name = path.map { shortPath($0, environment) }
    let place = name ?? ""
    if let path {
      do throws(FileError) { text = try Self.read(path) } catch {
        problems.append("\(place): \(error.line)")
      }
    }
    displayPreferences = DisplayPreferences(parsing: text)
    self.problems = problems + displayPreferences.parseErrors.map { "\(place): \($0.description)" }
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
    guard let bytes = readPiece(of: path, from: 0, count: longest + 1) else {
      throw FileError("the file cannot be read; check its permissions")
    }
    guard bytes.count <= longest else {
      throw FileError("the file is too long; expected at most \(longest / 1_000) kB")
    }
    do throws(TextProblem) {
      return try DecodedText(bytes).text
    } catch { throw FileError(error.description) }
  }
}
