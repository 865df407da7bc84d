/// A fallback decoder that tries Windows-1252 for a line that is not valid UTF-8.
enum Windows1252 {
  /// The characters from 0x80 to 0x9F, with a substitute for each of the five unassigned bytes.
  private static let scalarsFrom0x80: [Unicode.Scalar] = Array(
    "€\u{1A}‚ƒ„…†‡ˆ‰Š‹Œ\u{1A}Ž\u{1A}\u{1A}‘’“”•–—˜™š›œ\u{1A}žŸ".unicodeScalars)

  /// The maximum number of consecutive non-ASCII letters expected in a Western language.
  ///
  /// A longer run suggests Cyrillic, Greek or Chinese text.
  private static let maxNonASCIIRunLength: Int = 3

  /// Converts a line of a scenario file to valid UTF-8.
  ///
  /// The line is decoded as Windows-1252 if it looks like that encoding; otherwise its invalid
  /// bytes are replaced. The guess uses only the first `commandLength` bytes, which exclude any
  /// trailing comment.
  static func convertToUTF8(_ line: ArraySlice<UInt8>, commandLength: Int) -> [UInt8] {
    let command: ArraySlice<UInt8> = line.prefix(commandLength)
    let isMultibyteUTF8: Bool = command.contains { $0 >= 0x80 } && isUTF8(command)
    if isMultibyteUTF8 || !looksLikeWindows1252(command) { return replacingInvalidUTF8(in: line) }
    var output: [UInt8] = []
    output.reserveCapacity(3 * line.count)
    for byte in line {
      let differsFromLatin1: Bool = byte >= 0x80 && byte < 0xA0
      UTF8.encode(differsFromLatin1 ? scalarsFrom0x80[Int(byte) - 0x80] : Unicode.Scalar(byte)) {
        output.append($0)
      }
    }
    return output
  }

  static func isUTF8(_ bytes: ArraySlice<UInt8>) -> Bool {
    !transcode(bytes.makeIterator(), from: UTF8.self, to: UTF8.self, stoppingOnError: true) { _ in }
  }

  /// Returns whether the byte is a common Windows-1252 quotation mark, dash, ellipsis or no-break
  /// space.
  ///
  /// These do not count towards `maxNonASCIIRunLength`.
  private static func isPunctuation(_ byte: UInt8) -> Bool {
    switch byte {
    case 0x82, 0x84, 0x85, 0x91, 0x92, 0x93, 0x94, 0x96, 0x97, 0xA0, 0xAB, 0xBB: true
    default: false
    }
  }

  /// Whether the bytes look like Windows-1252, rather than damaged UTF-8 or another code page.
  static func looksLikeWindows1252(_ bytes: ArraySlice<UInt8>) -> Bool {
    var nonASCIIRunLength: Int = 0
    var previousByte: UInt8 = 0
    for byte in bytes {
      // In UTF-8, most Western accented letters begin with the byte C3. The bytes E2 80 begin
      // dashes and curly quotes.
      let looksLikeUTF8: Bool =
        (previousByte == 0xC3 && (0x80..<0xC0).contains(byte))
        || (previousByte == 0xE2 && byte == 0x80)
      if byte < 0x80 {
        nonASCIIRunLength = 0
      } else if !isPunctuation(byte) {
        nonASCIIRunLength += 1
      }
      if looksLikeUTF8 || nonASCIIRunLength > maxNonASCIIRunLength { return false }
      previousByte = byte
    }
    return true
  }

  private static func replacingInvalidUTF8(in line: ArraySlice<UInt8>) -> [UInt8] {
    var output: [UInt8] = []
    var bytes: ArraySlice<UInt8>.Iterator = line.makeIterator()
    var decoder: UTF8 = UTF8()
    while true {
      switch decoder.decode(&bytes) {
      case .scalarValue(let scalar): output += scalar.utf8
      case .error: output += TextEncoding.replacementScalar.utf8
      case .emptyInput: return output
      }
    }
  }
}
