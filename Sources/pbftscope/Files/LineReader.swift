internal import Language

/// Reads a file or pipe of any length line by line, in any encoding that `TextReader` knows.
final class LineReader {
  private let file: InputFile
  private var reader: TextReader

  init(_ file: InputFile, longestLine: Int = TextLimits.maxLineLength) {
    self.file = file
    reader = TextReader(maxLineLength: longestLine)
  }

  var path: String { file.name }

  /// The number of the line that was read last, counted from one.
  var lineNumber: Int { reader.lineNumber }

  /// Returns the next line, or nil at the end.
  ///
  /// On a read error, it prints a message and throws exit code 2.
  func nextLineAsString() throws -> String? {
    try nextLine().map { String(decoding: $0, as: UTF8.self) }
  }

  /// Returns the next line of a trace as UTF-8 bytes, skipping blank lines, comments and Markdown
  /// code fences.
  func nextTraceLine() throws -> [UInt8]? {
    var blankLineCount: Int = 0
    while let line = try nextLine() {
      if line.first == UInt8(ascii: "{") { return Array(line) }
      if !line.isEmpty, !TextLines.isBlankOrComment(String(decoding: line, as: UTF8.self)) {
        return Array(line)
      }
      blankLineCount += 1
      guard blankLineCount <= TextLimits.maxLineCount else {
        throw fail("\(path): \(TextProblem.tooManyLines(limit: TextLimits.maxLineCount))")
      }
    }
    return nil
  }

  private func nextLine() throws -> ArraySlice<UInt8>? {
    do {
      while true {
        if let line = try reader.nextLine() {
          if let warning = reader.encodingWarning, warning.line == reader.lineNumber {
            StandardStreams.writeWarnings([warning], about: path)
          }
          return line
        }
        if reader.isFinished { return nil }
        let chunk: [UInt8] = try file.nextChunk()
        if chunk.isEmpty { try reader.finish() } else { try reader.append(chunk) }
      }
    } catch let problem as TextProblem {
      throw fail("\(path): \(problem)")
    } catch let fileError as FileError {
      throw fail(fileError.message)
    }
  }
}
