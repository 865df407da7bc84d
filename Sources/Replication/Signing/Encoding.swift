/// Builds the canonical bytes of a protocol value, for digesting and signing.
///
/// Each kind of value starts with its own tag, so two kinds of message never have the same bytes.
/// Integers are eight bytes, big-endian; strings and lists start with their length.
public struct Encoder {
  public private(set) var bytes: [UInt8] = []

  public init(tag: String) {
    bytes.reserveCapacity(128)
    append(tag)
  }

  public mutating func append(_ number: Int) {
    withUnsafeBytes(of: Int64(number).bigEndian) { bytes.append(contentsOf: $0) }
  }

  /// Appends the numbers one after another, without the length prefix that a list gets.
  package mutating func append(each numbers: Int...) { for number in numbers { append(number) } }

  public mutating func append(_ text: String) {
    append(text.utf8.count)
    bytes.append(contentsOf: text.utf8)
  }

  public mutating func append(_ digest: Digest) {
    let words: (UInt64, UInt64, UInt64, UInt64) = (
      digest.firstWord.bigEndian, digest.secondWord.bigEndian, digest.thirdWord.bigEndian,
      digest.fourthWord.bigEndian
    )
    withUnsafeBytes(of: words) { bytes.append(contentsOf: $0) }
  }

  public mutating func append(_ principal: Principal?) { append(principal?.encodedID ?? -1) }
}

/// A SHA-256 digest, written *d* in the paper.
public struct Digest: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// The first eight bytes as a number; enough to tell digests apart on a screen.
  public let firstWord: UInt64
  let secondWord: UInt64
  let thirdWord: UInt64
  let fourthWord: UInt64

  /// The digest of these bytes.
  public init(of bytes: [UInt8]) {
    (firstWord, secondWord, thirdWord, fourthWord) = Sodium.shared.sha256(bytes)
  }

  public init(of encoder: Encoder) { self.init(of: encoder.bytes) }

  /// The digest's 32 bytes, in standard SHA-256 order.
  public var bytes: [UInt8] {
    [firstWord, secondWord, thirdWord, fourthWord].flatMap { word in
      stride(from: 56, through: 0, by: -8).map { UInt8(truncatingIfNeeded: word >> UInt64($0)) }
    }
  }

  /// The digest as 64 lower-case hexadecimal digits.
  public var description: String {
    let digits = Array("0123456789abcdef".utf8)
    var text: [UInt8] = []
    text.reserveCapacity(64)
    for byte in bytes {
      text.append(digits[Int(byte >> 4)])
      text.append(digits[Int(byte & 15)])
    }
    return String(decoding: text, as: UTF8.self)
  }

  public static func < (lhs: Self, rhs: Self) -> Bool {
    (lhs.firstWord, lhs.secondWord, lhs.thirdWord, lhs.fourthWord)
      < (rhs.firstWord, rhs.secondWord, rhs.thirdWord, rhs.fourthWord)
  }
}
