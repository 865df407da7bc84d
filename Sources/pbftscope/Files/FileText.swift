internal import Cells
internal import Language

/// The text of a whole file, checked against the size limits in `TextLimits`.
struct FileText: Sendable {
  /// The text with LF as its line ending.
  ///
  /// The last line ends with LF only if it had a line ending in the file.
  let text: String
  /// Whether the file is a session with bytes that are not UTF-8, which are marked in `text`.
  let hasInvalidBytes: Bool

  /// Wraps a text that comes from no file.
  init(text: String) { (self.text, hasInvalidBytes) = (text, false) }

  init(reading file: InputFile) throws(FileError) {
    if let line = TextLimits.lineOfExcessCommand(in: try file.peekAllBytes()) {
      throw FileError(.tooManyCommands(line: line), in: file.name)
    }
    let reader: LineReader = LineReader(file)
    var bytes: [UInt8] = []
    while let line = try reader.nextLine() {
      guard reader.lineNumber <= TextLimits.maxLineCount else {
        throw FileError(.tooManyLines, in: file.name)
      }
      if !line.isEmpty { bytes += line }
      if reader.hadLineEnding { bytes.append(0x0A) }
    }
    if let validText = String(validUTF8: bytes) {
      (text, hasInvalidBytes) = (validText, false)
    } else {
      (text, hasInvalidBytes) = (try Self.damagedSession(bytes, of: file.name), true)
    }
  }

  /// Returns the text of a session that is not valid UTF-8; throws for any other file.
  ///
  /// A crash can cut a session in the middle of a character, or leave other bytes at its end. Those
  /// bytes are marked, so that the session loads up to their line.
  private static func damagedSession(_ bytes: [UInt8], of name: String) throws(FileError) -> String
  {
    let lines: [ArraySlice<UInt8>] = bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
    let index: Int = lines.firstIndex { String(validUTF8: Array($0)) == nil } ?? 0
    let validText = String(decoding: bytes[..<lines[index].startIndex], as: UTF8.self)
    guard Session.hasSessionHeader(in: validText) else {
      throw FileError(.notUTF8(line: index + 1), in: name)
    }
    let rest = String(decoding: bytes[lines[index].startIndex...], as: UTF8.self).unicodeScalars
    return validText
      + String(String.UnicodeScalarView(rest.map { $0 == "\u{FFFD}" ? .invalidByte : $0 }))
  }
}
