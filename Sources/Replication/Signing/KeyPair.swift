/// An Ed25519 key pair (RFC 8032): the same seed gives the same keys, and the same bytes the same signature.
struct KeyPair: Sendable {
  /// The 32 bytes that everybody may know.
  let publicKey: [UInt8]
  /// The seed, followed by the public key: 64 bytes.
  private let secretKey: [UInt8]

  /// The pair that grows from 32 bytes; any 32 will do.
  init(seed: [UInt8]) {
    (publicKey, secretKey) = Sodium.shared.keyPair(seed: seed)
  }

  /// The 64 bytes of the signature over these bytes.
  func signature(over content: [UInt8]) -> [UInt8] {
    Sodium.shared.signature(over: content, secretKey: secretKey)
  }

  /// Whether these are the bytes of a signature over the content under the public key.
  static func verifies(_ signature: [UInt8], over content: [UInt8], under publicKey: [UInt8])
    -> Bool
  {
    Sodium.shared.verifies(signature: signature, over: content, publicKey: publicKey)
  }
}
