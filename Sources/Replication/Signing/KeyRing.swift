/// The keys that one principal signs with, and the directory that its signatures are verified against.
final class KeyRing: Sendable {
  /// The source of the private keys that this key ring signs with.
  ///
  /// A `KeyDirectory` provides both private and public keys, so this is normally the same as
  /// `publicKeyDirectory`. Tests make the two differ to produce invalid signatures.
  let privateKeyDirectory: KeyDirectory
  /// The directory of public keys that receivers verify against.
  let publicKeyDirectory: KeyDirectory
  /// The master keys from which MAC keys are derived: `sender` for creating MACs, and `receiver`
  /// for verifying MACs.
  let masterKeys: (sender: [UInt8], receiver: [UInt8])
  /// The owner's precomputed keys: one pair for the current cluster membership (epoch), and one
  /// long-term pair.
  ///
  /// `publicKey` is the key that receivers verify against.
  private let cachedKeys: [(name: KeyID, pair: KeyPair, publicKey: [UInt8])]

  init(
    of owner: Principal, in epoch: Int, privateKeyDirectory: KeyDirectory,
    publicKeyDirectory: KeyDirectory
  ) {
    self.privateKeyDirectory = privateKeyDirectory
    self.publicKeyDirectory = publicKeyDirectory
    masterKeys = (privateKeyDirectory.masterKey, publicKeyDirectory.masterKey)
    cachedKeys = [KeyID(owner, epoch: epoch), KeyID(owner, epoch: nil)].map {
      ($0, privateKeyDirectory.keyPair($0), publicKeyDirectory.keyPair($0).publicKey)
    }
  }

  func keyPair(_ name: KeyID) -> KeyPair {
    cachedKeys.first { $0.name == name }?.pair ?? privateKeyDirectory.keyPair(name)
  }

  func publicKey(_ name: KeyID) -> [UInt8] {
    cachedKeys.first { $0.name == name }?.publicKey ?? publicKeyDirectory.keyPair(name).publicKey
  }
}
