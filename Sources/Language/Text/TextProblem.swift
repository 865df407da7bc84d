/// Why bytes cannot be read as lines of text.
package enum TextProblem: Error, Hashable, Sendable, CustomStringConvertible {
  /// The file is in an unsupported format, described by a phrase such as `a PDF document`.
  case unsupportedFormat(String)
  case binary
  case lineTooLong(line: Int, limit: Int)
  case tooManyLines(limit: Int)
  case tooManyCommands(line: Int)

  package var description: String {
    switch self {
    case .unsupportedFormat(let name): "this is \(name); save it as plain text in UTF-8"
    case .binary:
      "this is not a text file (its first line contains U+0000); expected plain text in UTF-8"
    case .lineTooLong(let line, let limit):
      "line \(line): the line is too long; expected at most \(limit / 1_000_000) MB"
    case .tooManyLines(let limit):
      "the file has too many lines; expected at most \(limit / 1_000_000) million"
    case .tooManyCommands(let line): LanguageError.tooManyCommands(line: line).description
    }
  }
}
