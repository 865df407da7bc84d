internal import Language

/// A kind of file that this program writes but cannot open as a scenario.
///
/// The kind is recognised by the file's first bytes.
enum FileKind {
  case trace, svg, textScreenshot, export

  /// The number of first bytes that is enough to tell the kinds apart.
  static let sampleSize: Int = 1_000

  /// Detects the kind from a file's first bytes; returns nil for a scenario, a session or an
  /// unknown file.
  init?(of file: InputFile) throws(FileError) {
    let bytes: [UInt8] = try file.peek(Self.sampleSize)
    guard let firstLine = Self.firstContentLine(of: bytes) else { return nil }
    if firstLine.hasPrefix("{"), firstLine.contains("\"pbftscope-trace\"") {
      self = .trace
    } else if isExport(bytes) {
      self = .export
    } else if firstLine.hasPrefix("<svg") || firstLine.hasPrefix("<?xml") {
      self = .svg
    } else if firstLine.hasPrefix(" "), Self.isTopOfScreen(bytes) {
      self = .textScreenshot
    } else {
      return nil
    }
  }

  /// Looks for the count of faults in the header, or else a stop's counter or the heading of the logs.
  private static func isTopOfScreen(_ bytes: [UInt8]) -> Bool {
    let lines: [String] = TextLines(String(decoding: bytes, as: UTF8.self)).prefix(3)
      .filter { !TextLines.isBlankOrComment($0) }
    let header = #/ faulty \d+/\d+| no (guarantee|progress)\b| may stall\b|^[^#]*  \d+ of \d+$/#
    return lines.first?.contains(header) == true || lines.contains { $0.hasPrefix(" logs ") }
  }

  /// Returns the first line that is neither blank nor a comment.
  static func firstContentLine(of bytes: [UInt8]) -> String? {
    TextLines(String(decoding: bytes, as: UTF8.self)).first { !TextLines.isBlankOrComment($0) }
  }

  /// The name of the kind for error messages, such as `a trace`.
  var name: String {
    switch self {
    case .trace: "a trace"
    case .svg: "an SVG screenshot"
    case .textScreenshot: "a text screenshot"
    case .export: "an exported run"
    }
  }

  /// Returns the error to report when the user passes a file of this kind instead of the `expected`
  /// kind.
  func wrongKindError(_ path: String, expected: String) -> FileError {
    let advice =
      switch self {
      case .trace: "compare it with `pbftscope diff \(shellQuoted(path)) OTHER`"
      case .export: "open the scenario or session that it was made from"
      case .svg: "open it in a browser"
      case .textScreenshot: "view it with `cat \(shellQuoted(path))`"
      }
    return FileError("\(path): expected \(expected), but this is \(name); \(advice)")
  }
}
