internal import Cells
internal import Language

/// Reads a file or pipe of any length line by line, and limits the length of each line.
final class LineReader {
  private let file: InputFile
  private let maxLineLength: Int
  private var splitter: LineSplitter = LineSplitter()
  /// Whether all the lines so far were empty.
  private var isAtFirstText: Bool = true

  init(_ file: InputFile, longestLine: Int = TextLimits.maxLineLength) {
    self.file = file
    maxLineLength = longestLine
  }

  var path: String { file.name }

  /// The number of the line that was read last, counted from one.
  var lineNumber: Int { splitter.lineNumber }

  /// Whether the line that was read last had a line ending.
  var hadLineEnding: Bool { splitter.hadLineEnding }

  /// Returns the bytes of the next line, or nil at the end.
  func nextLine() throws(FileError) -> ArraySlice<UInt8>? {
    while true {
      if let line = splitter.nextLine() {
        if line.isEmpty { return line }
        try check(line, number: lineNumber)
        isAtFirstText = false
        return line
      }
      if splitter.isFinished { return nil }
      try check(splitter.remainingBytes, number: lineNumber + 1)
      let chunk: [UInt8] = try file.nextChunk()
      if chunk.isEmpty { splitter.finish() } else { splitter.append(chunk) }
    }
  }

  /// Returns the next command or answer, or nil at the end.
  ///
  /// A line that is not UTF-8 is reported and skipped, like any other that cannot be understood.
  func nextLineAsString() throws -> String? {
    while let line = try nextLineOrExit() {
      if let text = String(validUTF8: Array(line)) { return text }
      StandardStreams.writeMessage(
        "pbftscope: \(path): line \(lineNumber) is skipped, because it is not in UTF-8; send the text as UTF-8"
      )
    }
    return nil
  }

  /// Returns the next line of a trace as UTF-8 bytes, skipping blank lines, comments and Markdown
  /// code fences.
  func nextTraceLine() throws -> [UInt8]? {
    var blankLineCount: Int = 0
    while let line = try nextLineOrExit() {
      if line.first == UInt8(ascii: "{") { return Array(line) }
      if !line.isEmpty, !TextLines.isBlankOrComment(String(decoding: line, as: UTF8.self)) {
        return Array(line)
      }
      blankLineCount += 1
      guard blankLineCount <= TextLimits.maxLineCount else {
        throw fail("\(path): \(TextProblem.tooManyLines)")
      }
    }
    return nil
  }

  /// On a read error, prints a message and throws exit code 2.
  private func nextLineOrExit() throws -> ArraySlice<UInt8>? {
    do throws(FileError) { return try nextLine() } catch { throw fail(error.message) }
  }

  /// Checks a line, or as much of it as has arrived.
  private func check(_ line: ArraySlice<UInt8>, number: Int) throws(FileError) {
    // Zero bytes indicate a binary file. Check only the first line, because a power cut can leave
    // zeros at the end of an autosaved session.
    if isAtFirstText, line.prefix(1_000).contains(0) { throw FileError(.binary, in: path) }
    if line.count > maxLineLength {
      throw FileError(.lineTooLong(line: number, limit: maxLineLength), in: path)
    }
  }
}
