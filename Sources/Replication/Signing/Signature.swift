/// How messages are signed.
public enum Scheme: String, Hashable, Sendable, CaseIterable {
  /// Ed25519 signatures, or HMACs where MACs are used, over the canonical bytes, each verified once.
  case ed25519
  /// A mark that only the owner of a key can make; costs nothing. For search, replay and benchmarks.
  case ideal
}

/// What is known of a message's signature: whose key really made it over exactly these bytes.
///
/// A signature is made together with the message it belongs to and cannot be moved to another. So it is
/// verified once, when it is made, and the verdict travels with every copy in place of the bytes: two messages are equal when they say
/// the same under the same key, and convince the same receivers, and copying one costs next to nothing.
public struct Signature: Hashable, Sendable {
  /// The owner's ``Principal/word`` in the lower half, and in the upper a bit for each replica that cannot tell.
  ///
  ///
  /// Bit 15 marks a signature that is valid for nobody: −1 for destroyed bytes, otherwise a key of the wrong epoch, with
  /// that epoch in the upper half.
  @usableFromInline package let word: Int32
  /// The MACs that take the place of a digital signature; empty if there is one.
  ///
  /// It does not count for equality: a message that is resent under a new key is the same message.
  @inlinable public var authenticator: Authenticator { entries }
  @usableFromInline var entries: Authenticator

  /// A verdict that was stored without its authenticator.
  @inlinable package init(word: Int32) {
    self.word = word
    entries = .none
  }

  /// What only a key can bring about, taken as given: for what has been signed already.
  ///
  /// A signature convinces everybody. What is made for each receiver apart, as a vector of MACs is, need not: `deaf` are
  /// those for whom its part is wrong.
  package init(signedBy owner: Principal?, exceptFor deaf: ReplicaSet = ReplicaSet(mask: 0)) {
    word = owner.map { Int32($0.word) | Int32(bitPattern: UInt32(deaf.mask) << 16) } ?? -1
    entries = .none
  }

  /// Made with the owner's key of this epoch, for a message of an earlier one.
  init(signedBy owner: Principal, inWrongEpoch epoch: Int) {
    word = Int32(owner.word) | 0x8000 | Int32(truncatingIfNeeded: epoch) << 16
    entries = .none
  }

  /// The key that made it, where that is of a later epoch than the message.
  package var keyOfWrongEpoch: KeyName? {
    word == -1 || word == verdict
      ? nil : KeyName(Principal(word: Int(word & 0x7FFF)), epoch: Int(word >> 16))
  }

  /// All that a receiver learns: invalid signatures are alike.
  @inlinable var verdict: Int32 { word & 0x8000 == 0 ? word : -1 }

  @inlinable public static func == (one: Self, other: Self) -> Bool { one.verdict == other.verdict }

  public func hash(into hasher: inout Hasher) { hasher.combine(verdict) }

  /// The owner of the key, or nil when no key verifies these bytes.
  public var signedBy: Principal? { verdict == -1 ? nil : Principal(word: Int(word & 0xFFFF)) }

  /// Whether this replica's key has made it, and everybody can tell.
  @inlinable public func isSignedBy(_ replica: ReplicaID) -> Bool { word == Int32(replica.number) }

  /// Whether this replica's key has made it, and that one can tell.
  @inlinable public func isSignedBy(_ replica: ReplicaID, for receiver: ReplicaID) -> Bool {
    word & 0xFFFF == Int32(replica.number) && canTell(receiver)
  }

  /// Whether it is good for a replica, whoever has made it.
  @inlinable package func canTell(_ receiver: ReplicaID) -> Bool {
    verdict != -1 && word >> (16 + Int32(receiver.number & 15)) & 1 == 0
      && authenticator.isAddressed(to: receiver)
  }

  /// The same verdict, reached by these MACs.
  @inline(__always)
  func with(_ authenticator: Authenticator) -> Signature {
    var signature: Signature = self
    signature.entries = authenticator
    return signature
  }

  /// A signature that nobody's key verifies.
  public static let invalid = Signature(signedBy: nil)
}

extension Signature: CustomStringConvertible {
  public var description: String { signedBy.map { "signed by \($0)" } ?? "signed by nobody" }
}
