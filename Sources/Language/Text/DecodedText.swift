/// The decoded text of a whole file, checked against the size limits in ``TextLimits``.
package struct DecodedText: Sendable {
  /// The text with LF as its line ending.
  ///
  /// The last line ends with LF only if it had a line ending in the file.
  package let text: String
  /// Whether the file is valid UTF-8, so that more UTF-8 can be appended to it.
  package let isUTF8: Bool
  /// A warning that the encoding was guessed; nil if it is certain.
  package let encodingWarning: LineWarning?

  private static let chunkLength: Int = 1 << 16

  /// Wraps a text that needs no decoding.
  package init(text: String) { (self.text, isUTF8, encodingWarning) = (text, true, nil) }

  package init(_ bytes: [UInt8]) throws(TextProblem) {
    if let line = TextLimits.lineOfExcessCommand(in: bytes) { throw .tooManyCommands(line: line) }
    var reader: TextReader = TextReader()
    var output: [UInt8] = []
    var offset: Int = 0
    while !reader.isFinished {
      let end: Int = min(bytes.count, offset + Self.chunkLength)
      if offset < end { try reader.append(Array(bytes[offset..<end])) } else { try reader.finish() }
      offset = end
      while let line = try reader.nextLine() {
        if reader.lineNumber > TextLimits.maxLineCount {
          throw .tooManyLines(limit: TextLimits.maxLineCount)
        }
        if !line.isEmpty { output += line }
        if reader.hadLineEnding { output.append(0x0A) }
      }
    }
    text = String(decoding: output, as: UTF8.self)
    isUTF8 = reader.isUTF8
    encodingWarning = reader.encodingWarning
  }
}
