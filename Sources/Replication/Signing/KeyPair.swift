internal import CSodium

/// An Ed25519 key pair (RFC 8032): the same seed gives the same keys, and the same bytes the same signature.
struct KeyPair: Sendable {
  /// The 32 bytes that everybody may know.
  let publicKey: [UInt8]
  /// The seed, followed by the public key: 64 bytes.
  private let secretKey: [UInt8]

  /// The pair that grows from 32 bytes; any 32 will do.
  init(seed: [UInt8]) {
    precondition(seed.count == Int(crypto_sign_ed25519_SEEDBYTES), "a seed has 32 bytes")
    var publicKey = [UInt8](repeating: 0, count: Int(crypto_sign_ed25519_PUBLICKEYBYTES))
    var secretKey = [UInt8](repeating: 0, count: Int(crypto_sign_ed25519_SECRETKEYBYTES))
    crypto_sign_ed25519_seed_keypair(&publicKey, &secretKey, seed)
    (self.publicKey, self.secretKey) = (publicKey, secretKey)
  }

  /// The 64 bytes of the signature over these bytes.
  func signature(over content: [UInt8]) -> [UInt8] {
    var signature = [UInt8](repeating: 0, count: Int(crypto_sign_ed25519_BYTES))
    crypto_sign_ed25519_detached(&signature, nil, content, UInt64(content.count), secretKey)
    return signature
  }

  /// Whether these are the bytes of a signature over the content under the public key.
  static func verifies(_ signature: [UInt8], over content: [UInt8], under publicKey: [UInt8])
    -> Bool
  {
    signature.count == Int(crypto_sign_ed25519_BYTES)
      && crypto_sign_ed25519_verify_detached(
        signature, content, UInt64(content.count), publicKey) == 0
  }
}
