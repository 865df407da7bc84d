/// Divides UTF-8 into lines, without their line endings or a byte order mark.
///
/// Call ``append(_:)`` whenever ``nextLine()`` returns nil, and ``finish()`` at the end of the input.
/// ``TextLines`` divides a whole text.
package struct LineSplitter: Sendable {
  /// The number of the line that was returned last, counted from one.
  package private(set) var lineNumber: Int = 0
  package private(set) var isFinished: Bool = false
  /// Whether the last line that was returned had a line ending.
  package private(set) var hadLineEnding: Bool = true

  /// The buffered input; the bytes from `lineStart` onwards have not been returned as lines yet.
  private var buffer: [UInt8] = []
  private var lineStart: Int = 0
  private var scanner: LineScanner = LineScanner()
  /// Whether the previous line ended with CR, in which case a following LF is part of the same line
  /// ending.
  private var followsCarriageReturn: Bool = false

  private static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]

  package init() {}

  /// The bytes that have not been returned in a line yet.
  package var remainingBytes: ArraySlice<UInt8> { buffer[lineStart...] }

  package mutating func append(_ bytes: [UInt8]) {
    buffer.removeFirst(lineStart)
    lineStart = 0
    buffer += bytes
  }

  package mutating func finish() { isFinished = true }

  /// Returns the next line, or nil if more bytes are needed or the input has ended.
  package mutating func nextLine() -> ArraySlice<UInt8>? {
    if followsCarriageReturn, lineStart < buffer.count {
      if buffer[lineStart] == 0x0A { lineStart += 1 }
      followsCarriageReturn = false
    }
    if lineNumber == 0, remainingBytes.starts(with: Self.byteOrderMark) {
      lineStart += Self.byteOrderMark.count
      scanner = LineScanner()
    }
    let lineEndingLength: Int? = scanToLineEnding()
    let line: ArraySlice<UInt8> = buffer[
      lineStart..<lineStart + scanner.scannedByteCount - (lineEndingLength ?? 0)]
    guard lineEndingLength != nil || (isFinished && !line.isEmpty) else { return nil }
    lineStart += scanner.scannedByteCount
    followsCarriageReturn = lineEndingLength != nil && buffer[lineStart - 1] == 0x0D
    hadLineEnding = lineEndingLength != nil
    lineNumber += 1
    scanner = LineScanner()
    return line
  }

  private mutating func scanToLineEnding() -> Int? {
    var scanner: LineScanner = scanner
    let lineEndingLength: Int? = buffer.withUnsafeBufferPointer { bytes in
      bytes.baseAddress.flatMap { scanner.scan($0 + lineStart, count: bytes.count - lineStart) }
    }
    self.scanner = scanner
    return lineEndingLength
  }
}
