/// Identifies a key pair.
package struct KeyID: Hashable, Sendable {
  package let owner: Principal
  /// The epoch in which a replica signs its votes with this key pair; nil for a long-term key pair.
  ///
  /// An epoch is the period between two changes of membership.
  package let epoch: Int?

  package init(_ owner: Principal, epoch: Int?) {
    self.owner = owner
    self.epoch = epoch
  }
}

/// The keys of one simulation, derived from its seed.
///
/// The directory models the paper's assumption that every node knows every public key (§2).
package struct KeyDirectory: Sendable {
  private let seed: UInt64

  package init(seed: UInt64) { self.seed = seed }

  func keyPair(_ keyID: KeyID) -> KeyPair {
    var encoder: Encoder = Encoder(tag: "pbftscope key")
    encoder.append(Int(Int64(bitPattern: seed)))
    encoder.append(keyID.owner)
    if let epoch = keyID.epoch { encoder.append(epoch) }
    return KeyPair(seed: Digest(of: encoder).bytes)
  }

  /// The key from which all MAC keys derive.
  var masterKey: [UInt8] {
    var encoder: Encoder = Encoder(tag: "pbftscope session keys")
    encoder.append(Int(Int64(bitPattern: seed)))
    return Digest(of: encoder).bytes
  }

  /// Recomputes and verifies each MAC of a message, for display.
  package func reverifyMACs(
    of signature: Signature, over content: Encoder, claiming claimedKey: KeyID, client: ClientID?
  ) -> [MACCheck] {
    let signingKey: KeyID? =
      signature.signedBy.map { KeyID($0, epoch: claimedKey.epoch) } ?? signature.keyOfWrongEpoch
    let masterKeyBytes: [UInt8] = masterKey
    return signature.authenticator.macChecks(
      over: content, by: signingKey ?? claimedKey, claiming: claimedKey, client: client,
      masters: (masterKeyBytes, masterKeyBytes)
    ) { receiver in
      guard case .replica(let replica) = receiver, signature.signedBy != nil else {
        return signingKey == nil
      }
      return !signature.isVerifiable(by: replica)
    }
  }

  /// Recomputes and verifies a message's signature, for display.
  ///
  /// Messages do not store signature bytes, but Ed25519 is deterministic, so the same key
  /// reproduces them.
  package func reverifySignature(
    of signature: Signature, over content: Encoder, claiming claimedKey: KeyID
  ) -> SignatureCheck {
    let signingKey: KeyID? =
      signature.signedBy.map { KeyID($0, epoch: claimedKey.epoch) } ?? signature.keyOfWrongEpoch
    return SignatureCheck(
      signing: content, with: signingKey.map(keyPair), against: keyPair(claimedKey).publicKey)
  }
}

/// An Ed25519 signature, and its verification under a public key.
package struct SignatureCheck: Hashable, Sendable {
  package let signature: [UInt8]
  package let publicKey: [UInt8]
  package let isValid: Bool

  /// Signs `content` with the key pair, and verifies the signature under `publicKey`.
  ///
  /// Pass nil for `pair` to simulate a signature that the network has corrupted; 64 arbitrary bytes
  /// are then used.
  init(signing content: Encoder, with pair: KeyPair?, against publicKey: [UInt8]) {
    signature =
      pair?.signature(over: content.bytes) ?? Digest(of: content.bytes + [0]).bytes
      + Digest(of: content.bytes + [1]).bytes
    self.publicKey = publicKey
    isValid = KeyPair.verifies(signature, over: content.bytes, under: publicKey)
  }
}
