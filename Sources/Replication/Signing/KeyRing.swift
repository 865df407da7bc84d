/// The keys that one principal signs with, and the directory that its signatures are verified against.
final class KeyRing: Sendable {
  /// The source of the private keys that this key ring signs with.
  ///
  /// It must equal `publicKeyDirectory`, or receivers cannot verify the signatures.
  let privateKeyDirectory: KeyDirectory
  /// The directory of public keys that receivers verify against.
  let publicKeyDirectory: KeyDirectory
  /// The master keys for MACs: `sender` derives the keys that create them, and `receiver` derives
  /// the keys that verify them.
  let masterKeys: (sender: [UInt8], receiver: [UInt8])
  /// The owner's two key pairs: one for the current epoch, and one that stays the same across
  /// epochs.
  ///
  /// An epoch is the period between two changes of membership. Each entry also holds the public key
  /// that receivers verify against.
  private let cache: [(name: KeyID, pair: KeyPair, publicKey: [UInt8])]

  init(
    of owner: Principal, in epoch: Int, privateKeyDirectory: KeyDirectory,
    publicKeyDirectory: KeyDirectory
  ) {
    self.privateKeyDirectory = privateKeyDirectory
    self.publicKeyDirectory = publicKeyDirectory
    masterKeys = (privateKeyDirectory.masterKey, publicKeyDirectory.masterKey)
    cache = [KeyID(owner, epoch: epoch), KeyID(owner, epoch: nil)].map {
      ($0, privateKeyDirectory.keyPair($0), publicKeyDirectory.keyPair($0).publicKey)
    }
  }

  func keyPair(_ name: KeyID) -> KeyPair {
    cache.first { $0.name == name }?.pair ?? privateKeyDirectory.keyPair(name)
  }

  func publicKey(_ name: KeyID) -> [UInt8] {
    cache.first { $0.name == name }?.publicKey ?? publicKeyDirectory.keyPair(name).publicKey
  }
}
