/// The keys that one principal signs with, and the directory that its signatures are verified against.
final class KeyRing: Sendable {
  /// The directory that supplies the owner's private keys.
  ///
  /// Signatures verify only if it equals `publicKeyDirectory`.
  let issued: KeyDirectory
  /// The directory of public keys that receivers verify against.
  let published: KeyDirectory
  /// The master keys from which the sender's and the receivers' MAC keys derive.
  let masterKeys: (sender: [UInt8], receiver: [UInt8])
  /// The owner's key pair for the current membership epoch and its long-term key pair, each with
  /// the public key that receivers expect.
  private let cache: [(name: KeyName, pair: KeyPair, publicKey: [UInt8])]

  init(of owner: Principal, in epoch: Int, issued: KeyDirectory, published: KeyDirectory) {
    self.issued = issued
    self.published = published
    masterKeys = (issued.masterKey, published.masterKey)
    cache = [KeyName(owner, epoch: epoch), KeyName(owner, epoch: nil)].map {
      ($0, issued.pair($0), published.pair($0).publicKey)
    }
  }

  func pair(_ name: KeyName) -> KeyPair {
    cache.first { $0.name == name }?.pair ?? issued.pair(name)
  }

  func publicKey(_ name: KeyName) -> [UInt8] {
    cache.first { $0.name == name }?.publicKey ?? published.pair(name).publicKey
  }
}
