private import CSodium

/// The libsodium functions that the project uses.
///
/// libsodium requires `sodium_init()` before any other call. To guarantee that order, all calls go
/// through ``shared``, whose initialiser Swift runs exactly once, even with several threads.
struct Sodium: Sendable {
  static let shared: Sodium = Sodium()

  private init() {
    // `sodium_init()` returns 1 if the host program has already initialised libsodium, which is not
    // an error.
    guard sodium_init() >= 0 else { fatalError("libsodium could not be initialised") }
  }

  /// The 32 bytes of the SHA-256 hash, as four big-endian numbers.
  func sha256(_ bytes: [UInt8]) -> (UInt64, UInt64, UInt64, UInt64) {
    var words: (UInt64, UInt64, UInt64, UInt64) = (0, 0, 0, 0)
    withUnsafeMutablePointer(to: &words) {
      $0.withMemoryRebound(to: UInt8.self, capacity: 32) { hash in
        _ = crypto_hash_sha256(hash, bytes, UInt64(bytes.count))
      }
    }
    return (
      UInt64(bigEndian: words.0), UInt64(bigEndian: words.1), UInt64(bigEndian: words.2),
      UInt64(bigEndian: words.3)
    )
  }

  // MARK: Ed25519

  func keyPair(seed: [UInt8]) -> (publicKey: [UInt8], secretKey: [UInt8]) {
    precondition(seed.count == Int(crypto_sign_ed25519_SEEDBYTES), "a seed has 32 bytes")
    var publicKey: [UInt8] = zeros(crypto_sign_ed25519_PUBLICKEYBYTES)
    var secretKey: [UInt8] = zeros(crypto_sign_ed25519_SECRETKEYBYTES)
    crypto_sign_ed25519_seed_keypair(&publicKey, &secretKey, seed)
    return (publicKey, secretKey)
  }

  func signature(over content: [UInt8], secretKey: [UInt8]) -> [UInt8] {
    var signature: [UInt8] = zeros(crypto_sign_ed25519_BYTES)
    crypto_sign_ed25519_detached(&signature, nil, content, UInt64(content.count), secretKey)
    return signature
  }

  func isValid(signature: [UInt8], over content: [UInt8], publicKey: [UInt8]) -> Bool {
    signature.count == Int(crypto_sign_ed25519_BYTES)
      && crypto_sign_ed25519_verify_detached(
        signature, content, UInt64(content.count), publicKey) == 0
  }

  // MARK: HMAC-SHA-512-256

  func macKey(_ identifier: UInt64, from masterKey: [UInt8]) -> [UInt8] {
    precondition(masterKey.count == Int(crypto_kdf_blake2b_KEYBYTES), "a master key has 32 bytes")
    var key: [UInt8] = zeros(crypto_auth_hmacsha512256_KEYBYTES)
    crypto_kdf_derive_from_key(&key, key.count, identifier, "pbft-mac", masterKey)
    return key
  }

  func mac(over content: [UInt8], key: [UInt8]) -> [UInt8] {
    var tag: [UInt8] = zeros(crypto_auth_hmacsha512256_BYTES)
    crypto_auth(&tag, content, UInt64(content.count), key)
    return tag
  }

  func isValid(mac tag: [UInt8], over content: [UInt8], key: [UInt8]) -> Bool {
    tag.count == Int(crypto_auth_hmacsha512256_BYTES)
      && crypto_auth_verify(tag, content, UInt64(content.count), key) == 0
  }

  private func zeros(_ count: UInt32) -> [UInt8] { [UInt8](repeating: 0, count: Int(count)) }
}
