/// 64 bits that stand for everything that has been combined into them, in its order.
///
/// Equal values leave equal fingerprints in every process and on every machine, which Swift's own `Hasher`
/// does not promise. It keeps accidents apart, not attacks: what must withstand a liar has a `Digest`.
public struct Fingerprint: Hashable, Sendable {
  @usableFromInline var state: UInt64 = 0x9E37_79B9_7F4A_7C15
  /// Whether values combine as in release 0.1, whose sessions are checked against such hashes.
  @usableFromInline package var usesFirstLayout: Bool = false

  @inlinable public init() {}

  /// Adds one word.
  @inlinable public mutating func combine(_ word: UInt64) {
    // Both steps can be undone, so that from one state no two words lead to the same.
    let product = (state ^ word) &* 0xD6E8_FEB8_6659_FD93
    state = product ^ (product >> 32)
  }

  /// The fingerprint of all that has been combined so far.
  public var bits: UInt64 {
    // The last words are spread over all bits.
    var source = SplitMix64(state)
    return source.next()
  }

  /// The bits of a fingerprint of its own, for parts that are summed up in no order.
  @inlinable public static func bits(of combine: (inout Fingerprint) -> Void) -> UInt64 {
    var fingerprint = Fingerprint()
    combine(&fingerprint)
    return fingerprint.bits
  }
}

/// A value whose every part can be combined into a fingerprint: equal values combine equally.
public protocol Fingerprintable {
  func combine(into fingerprint: inout Fingerprint)
}

extension UInt64: Fingerprintable {
  @inlinable public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(self) }
}

extension Int: Fingerprintable {
  @inlinable public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(UInt64(bitPattern: Int64(self)))
  }
}

extension Bool: Fingerprintable {
  @inlinable public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(self ? 1 : 0 as UInt64)
  }
}

extension String: Fingerprintable {
  /// Its length, and its bytes, eight to a word.
  public func combine(into fingerprint: inout Fingerprint) {
    var text = self
    // Read where they lie: to ask a string for each byte takes ten times as long.
    text.withUTF8 { bytes in
      fingerprint.combine(bytes.count)
      let raw = UnsafeRawBufferPointer(bytes)
      func word(at start: Int) -> UInt64 {
        UInt64(bigEndian: raw.loadUnaligned(fromByteOffset: start, as: UInt64.self))
      }
      for start in stride(from: 0, to: bytes.count - 7, by: 8) {
        fingerprint.combine(word(at: start))
      }
      // What is left over ends the last eight bytes.
      if bytes.count % 8 != 0 {
        fingerprint.combine(
          bytes.count > 8
            ? word(at: bytes.count - 8) : bytes.reduce(UInt64(0)) { $0 << 8 | UInt64($1) })
      }
    }
  }
}

extension Optional: Fingerprintable where Wrapped: Fingerprintable {
  @inlinable public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(self != nil)
    if let self { self.combine(into: &fingerprint) }
  }
}

extension Array: Fingerprintable where Element: Fingerprintable {
  /// How many there are, and each of them.
  @inlinable public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(count)
    // Read where they lie: a copy of a replica would hold on to a dozen lists.
    for index in indices { self[index].combine(into: &fingerprint) }
  }
}

/// Parts, in their order.
///
/// Written out: as one function of a parameter pack, which the compiler does not specialise, it takes three
/// times as long.
extension Fingerprint {
  @inlinable public mutating func combine(_ a: some Fingerprintable) { a.combine(into: &self) }

  @inlinable public mutating func combine(_ a: some Fingerprintable, _ b: some Fingerprintable) {
    combine(a)
    combine(b)
  }

  @inlinable public mutating func combine(
    _ a: some Fingerprintable, _ b: some Fingerprintable, _ c: some Fingerprintable
  ) {
    combine(a, b)
    combine(c)
  }

  @inlinable public mutating func combine(
    _ a: some Fingerprintable, _ b: some Fingerprintable, _ c: some Fingerprintable,
    _ d: some Fingerprintable
  ) {
    combine(a, b)
    combine(c, d)
  }

  @inlinable public mutating func combine(
    _ a: some Fingerprintable, _ b: some Fingerprintable, _ c: some Fingerprintable,
    _ d: some Fingerprintable, _ e: some Fingerprintable
  ) {
    combine(a, b, c)
    combine(d, e)
  }

  @inlinable public mutating func combine(
    _ a: some Fingerprintable, _ b: some Fingerprintable, _ c: some Fingerprintable,
    _ d: some Fingerprintable, _ e: some Fingerprintable, _ f: some Fingerprintable
  ) {
    combine(a, b, c)
    combine(d, e, f)
  }

  @inlinable public mutating func combine(
    _ a: some Fingerprintable, _ b: some Fingerprintable, _ c: some Fingerprintable,
    _ d: some Fingerprintable, _ e: some Fingerprintable, _ f: some Fingerprintable,
    _ g: some Fingerprintable
  ) {
    combine(a, b, c, d)
    combine(e, f, g)
  }

  @inlinable public mutating func combine(
    _ a: some Fingerprintable, _ b: some Fingerprintable, _ c: some Fingerprintable,
    _ d: some Fingerprintable, _ e: some Fingerprintable, _ f: some Fingerprintable,
    _ g: some Fingerprintable, _ h: some Fingerprintable
  ) {
    combine(a, b, c, d)
    combine(e, f, g, h)
  }
}
