/// Turns the bytes of a text file or pipe into lines of UTF-8, without line endings or a byte order
/// mark.
///
/// It reads UTF-8, UTF-16 and Windows-1252. Call ``append(_:)`` whenever ``nextLine()`` returns
/// nil, and ``finish()`` at the end of the input. ``DecodedText`` does this for a whole file.
package struct TextReader: Sendable {
  /// The number of the line that was returned last, counted from one.
  package private(set) var lineNumber: Int = 0
  package private(set) var isFinished: Bool = false
  /// Whether the last line that was returned had a line ending.
  private(set) var hadLineEnding: Bool = true
  /// Whether the input is valid UTF-8, judging by the lines returned so far.
  private(set) var isUTF8: Bool = true
  /// The warning about the first line that had to be read as Windows-1252, ignoring comments.
  package private(set) var encodingWarning: LineWarning?

  private let maxLineLength: Int
  private var encoding: TextEncoding?
  private var transcoder: UTF16Transcoder?
  /// The buffered input; the bytes from `lineStart` onwards have not been returned as lines yet.
  private var buffer: [UInt8] = []
  private var lineStart: Int = 0
  private var scanner: LineScanner = LineScanner()
  /// Whether the previous line ended with CR, in which case a following LF is part of the same line
  /// ending.
  private var followsCarriageReturn: Bool = false

  private static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]

  package init(maxLineLength: Int = TextLimits.maxLineLength) { self.maxLineLength = maxLineLength }

  /// A reader for a text that has been decoded already.
  init(_ text: String) {
    (maxLineLength, encoding, buffer, isFinished) = (.max, .utf8, Array(text.utf8), true)
  }

  package mutating func append(_ bytes: [UInt8]) throws(TextProblem) {
    buffer.removeFirst(lineStart)
    lineStart = 0
    if transcoder == nil { buffer += bytes } else { transcoder?.append(bytes, to: &buffer) }
    // Choose the encoding as soon as a whole line has arrived, however short it is, because an
    // interactive user is waiting for a response.
    let hasCompleteLine: Bool = buffer.last == 0x0A && buffer.first ?? 0 < 0xFE
    if encoding == nil, buffer.count >= TextEncoding.magicNumberLength || hasCompleteLine {
      try chooseEncoding()
    }
  }

  package mutating func finish() throws(TextProblem) {
    if encoding == nil { try chooseEncoding() }
    transcoder?.finish(&buffer)
    isFinished = true
  }

  /// Returns the next line, or nil if the reader needs more bytes or the input has ended.
  package mutating func nextLine() throws(TextProblem) -> ArraySlice<UInt8>? {
    guard encoding != nil else { return nil }
    if followsCarriageReturn, lineStart < buffer.count {
      if buffer[lineStart] == 0x0A { lineStart += 1 }
      followsCarriageReturn = false
    }
    if lineNumber == 0, buffer[lineStart...].starts(with: Self.byteOrderMark) {
      lineStart += Self.byteOrderMark.count
      scanner = LineScanner()
    }
    let lineEndingLength: Int? = scanToLineEnding()
    var line: ArraySlice<UInt8> = buffer[
      lineStart..<lineStart + scanner.scannedByteCount - (lineEndingLength ?? 0)]
    // Zero bytes indicate a binary file. Check only the first line, because a power cut can leave
    // zeros at the end of an autosaved session.
    if lineNumber == 0, maxLineLength != .max, line.prefix(1_000).contains(0) { throw .binary }
    if line.count > maxLineLength { throw .lineTooLong(line: lineNumber + 1, limit: maxLineLength) }
    guard lineEndingLength != nil || (isFinished && !line.isEmpty) else { return nil }
    if !scanner.isASCII, !Windows1252.isUTF8(line) {
      line = convertToUTF8(line)
      isUTF8 = false
    }
    lineStart += scanner.scannedByteCount
    followsCarriageReturn = lineEndingLength != nil && buffer[lineStart - 1] == 0x0D
    hadLineEnding = lineEndingLength != nil
    lineNumber += 1
    scanner = LineScanner()
    return line
  }

  private mutating func convertToUTF8(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    let command: ArraySlice<UInt8> = line.prefix(scanner.commentStart ?? line.count)
    if encodingWarning == nil, !Windows1252.isUTF8(command),
      Windows1252.looksLikeWindows1252(command)
    {
      encodingWarning = LineWarning(
        line: lineNumber + 1,
        text: "assumed Windows-1252; if letters look wrong, save the file as UTF-8")
    }
    return Windows1252.convertToUTF8(line, commandLength: command.count)[...]
  }

  private mutating func scanToLineEnding() -> Int? {
    var scanner: LineScanner = scanner
    let lineEndingLength: Int? = buffer.withUnsafeBufferPointer { bytes in
      bytes.baseAddress.flatMap { scanner.scan($0 + lineStart, count: bytes.count - lineStart) }
    }
    self.scanner = scanner
    return lineEndingLength
  }

  private mutating func chooseEncoding() throws(TextProblem) {
    encoding = try TextEncoding(of: buffer)
    guard case .utf16(let isBigEndian) = encoding else { return }
    let bytes: [UInt8] = buffer
    (buffer, isUTF8, transcoder) = ([], false, UTF16Transcoder(isBigEndian: isBigEndian))
    transcoder?.append(bytes, to: &buffer)
  }
}
