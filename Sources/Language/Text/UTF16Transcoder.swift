/// Converts UTF-16 to UTF-8 incrementally; a chunk of input may end in the middle of a character.
struct UTF16Transcoder: Sendable {
  private let isBigEndian: Bool
  private var pendingByte: UInt8?
  private var leadSurrogate: UInt16?

  init(isBigEndian: Bool) { self.isBigEndian = isBigEndian }

  mutating func append(_ bytes: [UInt8], to output: inout [UInt8]) {
    for byte in bytes {
      guard let first = pendingByte else {
        pendingByte = byte
        continue
      }
      pendingByte = nil
      let (high, low): (UInt8, UInt8) = isBigEndian ? (first, byte) : (byte, first)
      append(UInt16(high) << 8 | UInt16(low), to: &output)
    }
  }

  /// Finishes the conversion, appending a substitute character if the input ended in the middle of
  /// a character.
  mutating func finish(_ output: inout [UInt8]) {
    if pendingByte != nil || leadSurrogate != nil { output += TextEncoding.replacementScalar.utf8 }
    (pendingByte, leadSurrogate) = (nil, nil)
  }

  private mutating func append(_ unit: UInt16, to output: inout [UInt8]) {
    var value: UInt32 = UInt32(unit)
    if let lead = leadSurrogate {
      leadSurrogate = nil
      if UTF16.isTrailSurrogate(unit) {
        value = 0x10000 + (UInt32(lead & 0x3FF) << 10 | value & 0x3FF)
      } else {
        output += TextEncoding.replacementScalar.utf8
      }
    }
    if value < 0x80 {
      output.append(UInt8(value))
    } else if UTF16.isLeadSurrogate(unit) {
      leadSurrogate = unit
    } else {
      output += (Unicode.Scalar(value) ?? TextEncoding.replacementScalar).utf8
    }
  }
}
