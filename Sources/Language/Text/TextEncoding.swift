/// How a text is stored as bytes.
enum TextEncoding: Hashable, Sendable {
  /// UTF-8; a line that is not valid UTF-8 may be read as Windows-1252 instead.
  case utf8
  case utf16(isBigEndian: Bool)

  /// The number of leading bytes needed to recognise a file's encoding, or a non-text format such
  /// as PDF.
  static let magicNumberLength: Int = 5

  /// The replacement for bytes that cannot be decoded.
  ///
  /// The lexer reports this scalar as an error, except in a comment.
  static let replacementScalar: Unicode.Scalar = "\u{1A}"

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

  /// Recognises the encoding from the first bytes of a text.
  init(of bytes: [UInt8]) throws(TextProblem) {
    if let format = Self.unsupportedFormats.first(where: { bytes.starts(with: $0.signature) }) {
      throw .unsupportedFormat(format.name)
    }
    if bytes.starts(with: [0xFF, 0xFE]) || Self.isUTF16(bytes, highByte: 1) {
      self = .utf16(isBigEndian: false)
    } else if bytes.starts(with: [0xFE, 0xFF]) || Self.isUTF16(bytes, highByte: 0) {
      self = .utf16(isBigEndian: true)
    } else {
      self = .utf8
    }
  }

  /// Guesses whether text without a byte order mark is UTF-16.
  ///
  /// When read as UTF-16, the text must start either with `#`, or with an ASCII character followed
  /// by a Latin-1 character.
  private static func isUTF16(_ bytes: [UInt8], highByte highByteOffset: Int) -> Bool {
    let lowByteOffset: Int = 1 - highByteOffset
    guard bytes.count >= 4, bytes[highByteOffset] == 0, (1..<0x80).contains(bytes[lowByteOffset])
    else { return false }
    return bytes[lowByteOffset] == UInt8(ascii: "#")
      || (bytes[2 + highByteOffset] == 0 && bytes[2 + lowByteOffset] != 0)
  }
}
