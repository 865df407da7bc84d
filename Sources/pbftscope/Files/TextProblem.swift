internal import Language

/// Why the bytes of a file are not lines of text that the program can use.
enum TextProblem: Hashable, Sendable, CustomStringConvertible {
  /// The file is in an unsupported format, described by a phrase such as `a PDF document`.
  case unsupportedFormat(String)
  case binary
  case notUTF8(line: Int)
  case lineTooLong(line: Int, limit: Int)
  case tooManyLines
  case tooManyCommands(line: Int)

  private static let unsupportedFormats: [(signature: [UInt8], name: String)] = [
    ([0xFF, 0xFE, 0, 0], "UTF-32 text"),
    ([0, 0, 0xFE, 0xFF], "UTF-32 text"),
    ([0x50, 0x4B, 3, 4], "a zip archive or a word-processor document"),
    ([0xD0, 0xCF, 0x11, 0xE0], "a word-processor document"),
    (Array("{\\rtf".utf8), "a rich-text (RTF) document"),
    (Array("%PDF-".utf8), "a PDF document"),
    ([0x1F, 0x8B], "a gzip archive"),
    ([0x89, 0x50, 0x4E, 0x47], "a PNG image"),
    ([0xFF, 0xD8, 0xFF], "a JPEG image"),
  ]

  /// Recognises an unsupported format by a file's first bytes; nil if they could be text.
  init?(formatOf bytes: [UInt8]) {
    guard let format = Self.unsupportedFormats.first(where: { bytes.starts(with: $0.signature) })
    else { return nil }
    self = .unsupportedFormat(format.name)
  }

  var description: String {
    switch self {
    case .unsupportedFormat(let name): "this is \(name); save it as plain text in UTF-8"
    case .binary:
      "this is not a text file (its first line contains U+0000); save it as plain text in UTF-8"
    case .notUTF8(let line): "line \(line): the text is not in UTF-8; save the file as UTF-8"
    case .lineTooLong(let line, let limit):
      "line \(line): the line is too long; expected at most \(limit / 1_000_000) MB"
    case .tooManyLines:
      "the file has too many lines; expected at most \(TextLimits.maxLineCount / 1_000_000) million"
    case .tooManyCommands(let line): LanguageError.tooManyCommands(line: line).description
    }
  }
}
