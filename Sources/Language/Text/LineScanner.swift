/// Finds the end of one line of UTF-8, whose bytes may arrive in chunks.
///
/// LF and CR always end a line. So do the rarer line breaks (VT, FF, NEL, U+2028 and U+2029),
/// except inside a command's `"…"` string, because a note or value may contain them.
struct LineScanner: Sendable {
  private enum Context: Sendable {
    case command, quoted, escaped, afterHash, comment
  }

  private var context: Context = .command
  /// How many bytes of the line have been scanned, including its ending.
  private(set) var scannedByteCount: Int = 0

  /// Continues searching for the end of the line; `line` holds all the bytes received so far.
  ///
  /// Returns the size of the line-break character in bytes, or nil if the line has not ended yet.
  mutating func scan(_ line: UnsafePointer<UInt8>, count: Int) -> Int? {
    while scannedByteCount < count {
      let byte: UInt8 = line[scannedByteCount]
      scannedByteCount += 1
      if byte == 0x0A || byte == 0x0D { return 1 }
      switch context {
      case .escaped: context = .quoted
      case .quoted:
        if byte == 0x5C { context = .escaped } else if byte == 0x22 { context = .command }
      case .command, .afterHash, .comment:
        if byte < 0x20 || byte >= 0x80, let endingLength = rareLineEndingLength(line) {
          return endingLength
        }
        updateContext(line)
      }
    }
    return nil
  }

  /// Returns the length in bytes of the uncommon line ending (VT, FF, NEL, U+2028 or U+2029) that
  /// was just scanned; nil if there is none.
  private func rareLineEndingLength(_ line: UnsafePointer<UInt8>) -> Int? {
    switch line[scannedByteCount - 1] {
    case 0x0B, 0x0C: 1
    case 0x85 where scannedByteCount >= 2 && line[scannedByteCount - 2] == 0xC2: 2
    case 0xA8, 0xA9:
      scannedByteCount >= 3 && line[scannedByteCount - 3] == 0xE2
        && line[scannedByteCount - 2] == 0x80 ? 3 : nil
    default: nil
    }
  }

  /// Updates `context` for the last scanned byte.
  ///
  /// A `"` outside a comment starts a quoted string. A `#` at the start of the line starts a
  /// comment. So does a `#` after white space, unless it begins a message number such as `#31`.
  private mutating func updateContext(_ line: UnsafePointer<UInt8>) {
    let byte: UInt8 = line[scannedByteCount - 1]
    switch context {
    case .afterHash where byte >= 0x30 && byte <= 0x39 && scannedByteCount > 2: context = .command
    case .afterHash: context = .comment
    case .command where byte == 0x22: context = .quoted
    case .command where byte == 0x23:
      let previous: UInt8 = scannedByteCount > 1 ? line[scannedByteCount - 2] : 0x20
      if previous == 0x20 || previous == 0x09 || previous == 0xA0 { context = .afterHash }
    default: break
    }
  }
}
