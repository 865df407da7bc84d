import Testing

@testable import Replication

@Suite struct `Signature verification` {
  /// The public key always comes from seed 1, and the private key from `keySeed`.
  ///
  /// Nothing else differs between the two cases, so only Ed25519 verification can tell their
  /// signatures apart.
  @Test(arguments: [(UInt64(1), true), (2, false)])
  func `a signature is valid only if it matches the signer's public key`(
    keySeed: UInt64, isValid: Bool
  ) {
    let owner = Principal.replica(ReplicaID(1))
    let keys = KeyRing(
      of: owner, in: 0, privateKeyDirectory: KeyDirectory(seed: keySeed),
      publicKeyDirectory: KeyDirectory(seed: 1))
    for epoch in [nil, 0, 3] {
      let signature = Signer(owner: owner, keys: keys).sign(as: owner, in: epoch) {
        Encoder(tag: "test")
      }
      #expect(signature.isSignedBy(ReplicaID(1), for: ReplicaID(2)) == isValid)
    }
  }
}
