/// The keys that one principal signs with, and the directory that its signatures are verified against.
final class KeyRing: Sendable {
  /// The source of its private keys; honestly issued keys come from `published`.
  let issued: KeyDirectory
  let published: KeyDirectory
  /// The master keys from which its own MAC keys and those of its receivers derive.
  let masterKeys: (sender: [UInt8], receiver: [UInt8])
  /// The two keys in regular use, each with the public key that is published under its name.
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
