/// An order-sensitive 64-bit hash of the values combined into it.
///
/// Equal values have equal fingerprints in every process and on every machine, which Swift's
/// `Hasher` does not promise. The hash is not cryptographic: use `Digest` for anything that must
/// resist a Byzantine replica.
public struct Fingerprint: Hashable, Sendable {
  @usableFromInline var state: UInt64 = 0x9E37_79B9_7F4A_7C15
  /// Whether values are hashed as in release 0.1, so that sessions saved by that release can be
  /// verified.
  @usableFromInline package var usesLegacyHashing: Bool = false

  @inlinable public init() {}

  /// Mixes one 64-bit word into the hash.
  @inlinable public mutating func combine(_ word: UInt64) {
    // Both lines below are invertible, so from a given state different words always lead to
    // different states.
    let product = (state ^ word) &* 0xD6E8_FEB8_6659_FD93
    state = product ^ (product >> 32)
  }

  /// The 64-bit hash of the values combined so far.
  public var bits: UInt64 {
    // Mix once more, so that the last values added can affect every bit of the hash.
    var mixer = SplitMix64(state)
    return mixer.next()
  }

  /// Passes a new fingerprint to the closure, and returns the resulting hash.
  ///
  /// To hash an unordered collection, hash each element this way and add up the results.
  @inlinable public static func bits(of combine: (inout Fingerprint) -> Void) -> UInt64 {
    var fingerprint = Fingerprint()
    combine(&fingerprint)
    return fingerprint.bits
  }
}

/// A value that can be hashed into a ``Fingerprint``.
///
/// Equal values must produce equal fingerprints.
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
  /// Combines the string's length, then its UTF-8 bytes, eight per word.
  public func combine(into fingerprint: inout Fingerprint) {
    var text = self
    // Read the buffer directly: iterating over the string's bytes takes ten times as long.
    text.withUTF8 { bytes in
      fingerprint.combine(bytes.count)
      let rawBytes = UnsafeRawBufferPointer(bytes)
      func word(at start: Int) -> UInt64 {
        UInt64(bigEndian: rawBytes.loadUnaligned(fromByteOffset: start, as: UInt64.self))
      }
      for start in stride(from: 0, to: bytes.count - 7, by: 8) {
        fingerprint.combine(word(at: start))
      }
      // If the length is not a multiple of eight, hash one more word: the last eight bytes, or the
      // whole string if it is shorter than that.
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
  /// Combines the count, then each element.
  @inlinable public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(count)
    // Access the elements in place, because copying one can be costly: copying a `Replica` would
    // retain a dozen arrays.
    for index in indices { self[index].combine(into: &fingerprint) }
  }
}

/// Overloads that combine several values in order.
///
/// A single function with a parameter pack would take three times as long, because the compiler
/// does not specialise it.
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
