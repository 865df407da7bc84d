/// A signer that authenticates messages with MACs instead of signatures (§5.2).
extension Signer {
  /// Returns a copy of the signer that shares an initial MAC key with every other replica in
  /// `replicas`.
  ///
  /// A signer that already uses MACs keeps its keys.
  package func usingMACs(for replicas: [ReplicaID]) -> Signer {
    guard authenticator.isEmpty else { return self }
    var signer: Signer = self
    for replica in replicas where .replica(replica) != owner {
      signer.authenticator = signer.authenticator.withSessionKey(0, for: replica)
    }
    return signer
  }

  /// Returns a copy that takes its session keys and key-refresh counter from `other`, a signer of
  /// the same owner.
  package func withSessionKeys(of other: Signer) -> Signer {
    var signer: Signer = self
    signer.authenticator = other.authenticator
    signer.keyRefreshCount = other.keyRefreshCount
    return signer
  }

  /// Returns a copy that computes a single MAC, for `receiver`.
  ///
  /// If this signer has no MAC key for `receiver`, the copy is unchanged.
  package func usingSingleMAC(for receiver: ReplicaID) -> Signer {
    authenticator.isEmpty ? self : withAuthenticator(authenticator.restricted(to: receiver))
  }

  /// A copy that makes digital signatures instead of MACs.
  package var usingSignatures: Signer { withAuthenticator(.none) }

  /// Returns a copy that computes MACs with the recipients and session keys listed in
  /// `authenticator`.
  ///
  /// With an empty authenticator, the copy makes digital signatures.
  package func withAuthenticator(_ authenticator: Authenticator) -> Signer {
    var signer: Signer = self
    signer.authenticator = authenticator
    return signer
  }

  /// Switches to the session key that `receiver` announced in its NEW-KEY message numbered
  /// `counter`.
  package mutating func useKey(_ counter: Int, for receiver: ReplicaID) {
    authenticator = authenticator.withSessionKey(counter, for: receiver)
  }

  /// The index of the MAC key that other replicas must now use when they send to this replica.
  ///
  /// Keys are reused in rotation, so the index wraps around.
  package var currentKeyNumber: Int { keyRefreshCount % Authenticator.keyCount }
}
