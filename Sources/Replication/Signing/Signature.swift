/// How messages are signed.
public enum Scheme: String, Hashable, Sendable, CaseIterable {
  /// Real cryptography: Ed25519 signatures, or HMACs where MACs are used.
  ///
  /// A signature or HMAC covers the message's canonical encoding and is verified only once.
  case ed25519
  /// Idealised signatures that record the signer without any cryptography, for fast search, replay
  /// and benchmarks.
  case ideal
}

/// A message's signature, stored as the result of verifying it: who signed, and for which receivers
/// it is valid.
///
/// A signature is created with its message and cannot be moved to another message, so it is
/// verified once, at creation. Omitting the signature's bytes makes messages cheap to copy.
///
/// With MACs, a signature can be valid for some receivers only. Equality compares the signer and
/// the set of replicas whose MAC is wrong. Signatures with no verified signer are all equal.
public struct Signature: Hashable, Sendable {
  /// The signer and the signature's validity, packed into one integer.
  ///
  /// - Valid: the low 16 bits hold the signer's ``Principal/encodedID``. The high 16 bits are a
  ///   mask of the replicas whose MAC is wrong.
  /// - Signed with a key of the wrong membership epoch: the low 15 bits hold the signer, bit 15 is
  ///   set, and the high 16 bits hold the key's epoch.
  /// - Otherwise invalid: the value is −1.
  @usableFromInline package let packedBits: Int32
  /// The MACs that replace a digital signature, or empty if the message is signed.
  ///
  /// Equality ignores the MACs, because a message resent under a new key is still the same message.
  @inlinable public var authenticator: Authenticator { storedAuthenticator }
  @usableFromInline var storedAuthenticator: Authenticator

  /// Restores a signature from its packed bits, without an authenticator.
  @inlinable package init(packedBits: Int32) {
    self.packedBits = packedBits
    storedAuthenticator = .none
  }

  /// Creates a signature that records `owner` as the signer, without performing any cryptography.
  ///
  /// A nil `owner` makes the signature invalid. If the message uses MACs, `rejectingReplicas` are
  /// the replicas whose MAC is wrong.
  package init(
    signedBy owner: Principal?, exceptFor rejectingReplicas: ReplicaSet = ReplicaSet(mask: 0)
  ) {
    packedBits =
      owner.map { Int32($0.encodedID) | Int32(bitPattern: UInt32(rejectingReplicas.mask) << 16) }
      ?? -1
    storedAuthenticator = .none
  }

  /// Creates a signature that is invalid because its key is too new for the message.
  ///
  /// `epoch` is the key's membership epoch, which is later than the message's.
  init(signedBy owner: Principal, inWrongEpoch epoch: Int) {
    packedBits = Int32(owner.encodedID) | 0x8000 | Int32(truncatingIfNeeded: epoch) << 16
    storedAuthenticator = .none
  }

  /// The signing key, if it dates from a later cluster membership (epoch) than the message does;
  /// otherwise nil.
  package var keyOfWrongEpoch: KeyID? {
    packedBits == -1 || packedBits == bitsForComparison
      ? nil : KeyID(Principal(encodedID: Int(packedBits & 0x7FFF)), epoch: Int(packedBits >> 16))
  }

  /// The value that `==` compares: `packedBits` if the signature is valid, otherwise −1.
  ///
  /// All invalid signatures compare equal, because a receiver cannot tell why verification failed.
  @inlinable var bitsForComparison: Int32 { packedBits & 0x8000 == 0 ? packedBits : -1 }

  @inlinable public static func == (lhs: Self, rhs: Self) -> Bool {
    lhs.bitsForComparison == rhs.bitsForComparison
  }

  public func hash(into hasher: inout Hasher) { hasher.combine(bitsForComparison) }

  /// The owner of the signing key, or nil if the signature is invalid.
  public var signedBy: Principal? {
    bitsForComparison == -1 ? nil : Principal(encodedID: Int(packedBits & 0xFFFF))
  }

  /// Returns whether `replica` made the signature.
  ///
  /// With MACs, the result is false if any receiver's MAC is wrong.
  @inlinable public func isSignedBy(_ replica: ReplicaID) -> Bool {
    packedBits == Int32(replica.number)
  }

  /// Returns whether `replica` made the signature and `receiver` can verify it.
  @inlinable public func isSignedBy(_ replica: ReplicaID, for receiver: ReplicaID) -> Bool {
    packedBits & 0xFFFF == Int32(replica.number) && isVerifiable(by: receiver)
  }

  /// Returns whether the signature or MAC is valid for `receiver`, regardless of the signer.
  @inlinable package func isVerifiable(by receiver: ReplicaID) -> Bool {
    bitsForComparison != -1 && packedBits >> (16 + Int32(receiver.number & 15)) & 1 == 0
      && authenticator.isAddressed(to: receiver)
  }

  /// Returns a copy with the given MACs attached.
  @inline(__always)
  func with(_ authenticator: Authenticator) -> Signature {
    var signature: Signature = self
    signature.storedAuthenticator = authenticator
    return signature
  }

  /// A signature that verifies under no key.
  public static let invalid = Signature(signedBy: nil)
}

extension Signature: CustomStringConvertible {
  public var description: String { signedBy.map { "signed by \($0)" } ?? "signed by nobody" }
}
