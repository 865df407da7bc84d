/// A message, or part of a message, that a replica has authenticated with a signature or MACs.
public protocol Signed: Hashable, Sendable {
  /// The claimed sender.
  var replica: ReplicaID { get }
  var signature: Signature { get }
}

extension Signed {
  /// Whether the message's signature or MACs were made by its claimed sender.
  @inlinable public var isFromClaimedSender: Bool { signature.signedBy == .replica(replica) }

  /// Whether the message has a digital signature, which third parties can verify, rather than MACs.
  public var hasDigitalSignature: Bool { signature.authenticator.isEmpty }

  /// Returns whether `receiver` can verify that the message comes from its claimed sender (§4).
  @inlinable public func isAuthentic(for receiver: ReplicaID) -> Bool {
    signature.isSignedBy(replica, for: receiver)
  }
}
