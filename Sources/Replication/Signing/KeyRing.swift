/// The keys that one principal signs with, and the directory that its signatures are verified against.
final class KeyRing: Sendable {
  /// The directory that supplies the owner's private keys.
  ///
  /// Signatures verify only if it equals `publicKeyDirectory`.
  let privateKeyDirectory: KeyDirectory
  /// The directory of public keys that receivers verify against.
  let publicKeyDirectory: KeyDirectory
  /// The master keys from which the sender's and the receivers' MAC keys derive.
  let masterKeys: (sender: [UInt8], receiver: [UInt8])
  /// The owner's key pair for the current membership epoch and its long-term key pair, each with
  /// the public key that receivers expect.
  private let cache: [(name: KeyName, pair: KeyPair, publicKey: [UInt8])]

  init(
    of owner: Principal, in epoch: Int, privateKeyDirectory: KeyDirectory,
    publicKeyDirectory: KeyDirectory
  ) {
    self.privateKeyDirectory = privateKeyDirectory
    self.publicKeyDirectory = publicKeyDirectory
    masterKeys = (privateKeyDirectory.masterKey, publicKeyDirectory.masterKey)
    cache = [KeyName(owner, epoch: epoch), KeyName(owner, epoch: nil)].map {
      ($0, privateKeyDirectory.keyPair($0), publicKeyDirectory.keyPair($0).publicKey)
    }
  }

  func keyPair(_ name: KeyName) -> KeyPair {
    cache.first { $0.name == name }?.pair ?? privateKeyDirectory.keyPair(name)
  }

  func publicKey(_ name: KeyName) -> [UInt8] {
    cache.first { $0.name == name }?.publicKey ?? publicKeyDirectory.keyPair(name).publicKey
  }
}
