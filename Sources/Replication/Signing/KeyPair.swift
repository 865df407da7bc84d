/// An Ed25519 key pair (RFC 8032).
///
/// Both key generation from a seed and signing are deterministic.
struct KeyPair: Sendable {
  /// The 32-byte public key.
  let publicKey: [UInt8]
  /// The seed, followed by the public key: 64 bytes.
  private let secretKey: [UInt8]

  /// Derives the key pair from any 32-byte seed.
  init(seed: [UInt8]) {
    (publicKey, secretKey) = Sodium.shared.keyPair(seed: seed)
  }

  /// Returns the 64-byte signature over `content`.
  func signature(over content: [UInt8]) -> [UInt8] {
    Sodium.shared.signature(over: content, secretKey: secretKey)
  }

  /// Returns whether `signature` is valid for `content` under the public key.
  static func verifies(_ signature: [UInt8], over content: [UInt8], under publicKey: [UInt8])
    -> Bool
  {
    Sodium.shared.isValid(signature: signature, over: content, publicKey: publicKey)
  }
}
