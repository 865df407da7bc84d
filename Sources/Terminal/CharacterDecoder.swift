internal import Cells

/// Decodes terminal input into characters, one byte at a time.
///
/// Invalid bytes are skipped. They can occur if the terminal uses the wrong encoding, or signals
/// the Alt key by setting a byte's highest bit.
struct CharacterDecoder {
  /// Whether each byte is one Latin-1 character; otherwise input is decoded as UTF-8, whatever the
  /// locale.
  let isLatin1: Bool
  /// The bytes of an incomplete UTF-8 sequence.
  private var pendingBytes: [UInt8] = []

  init(isLatin1: Bool) { self.isLatin1 = isLatin1 }

  /// Discards an incomplete UTF-8 sequence.
  mutating func reset() { pendingBytes = [] }

  /// Consumes the next byte, and returns the character that it completes, if any.
  mutating func decode(_ byte: UInt8) -> Unicode.Scalar? {
    guard byte >= 0x80 else {
      pendingBytes = []
      return Unicode.Scalar(byte)
    }
    // The codes 0x80 to 0x9F are control codes, not printable characters.
    if isLatin1 { return byte >= 0xA0 ? Unicode.Scalar(byte) : nil }
    if byte >= 0xC0 { pendingBytes = [] } else if pendingBytes.isEmpty { return nil }
    pendingBytes.append(byte)
    guard pendingBytes.count == Self.sequenceLength(pendingBytes[0]) else { return nil }
    defer { pendingBytes = [] }
    let scalar = String(validUTF8: pendingBytes)?.unicodeScalars.first
    return scalar.flatMap { $0.value < 0xA0 ? nil : $0 }
  }

  private static func sequenceLength(_ leadingByte: UInt8) -> Int {
    switch leadingByte {
    case ..<0xE0: 2
    case ..<0xF0: 3
    default: 4
    }
  }
}
