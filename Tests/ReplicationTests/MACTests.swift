import Testing

@testable import Replication

@Suite struct `MACs between a sender and each receiver` {
  private let replicas = (0..<4).map { ReplicaID($0) }
  private let content = Encoder(tag: "content")

  private func signer(_ replicaIndex: Int, _ scheme: Scheme) -> Signer {
    Signer(owner: .replica(replicas[replicaIndex]), seed: 1, scheme: scheme).usingMACs(
      for: replicas)
  }

  /// Returns the indices of the replicas that accept a message from `signer` as coming from R0.
  private func acceptingReplicas(for signer: Signer, in epoch: Int? = nil) -> [Int] {
    let signature = signer.sign(as: .replica(replicas[0]), in: epoch) { content }
    return replicas.filter { signature.isSignedBy(replicas[0], for: $0) }.map(\.index)
  }

  @Test(arguments: Scheme.allCases)
  func `each receiver verifies only its own MAC, with real or simulated cryptography`(
    scheme: Scheme
  ) {
    let honestSigner = signer(0, scheme)
    #expect(acceptingReplicas(for: honestSigner) == [1, 2, 3])
    #expect(
      acceptingReplicas(for: honestSigner.withInvalidSignatures(for: ReplicaSet([replicas[2]])))
        == [1, 3])
    #expect(
      acceptingReplicas(for: honestSigner.withInvalidSignatures(for: ReplicaSet(replicas))) == [])
    #expect(acceptingReplicas(for: honestSigner.usingSingleMAC(for: replicas[3])) == [3])
    #expect(acceptingReplicas(for: honestSigner.usingSignatures) == [0, 1, 2, 3])
    #expect(acceptingReplicas(for: honestSigner.withCorruptSignatures) == [])
    #expect(acceptingReplicas(for: signer(1, scheme)) == [])
    #expect(acceptingReplicas(for: honestSigner.advanced(toEpoch: 1), in: 0) == [])
    #expect(acceptingReplicas(for: honestSigner.advanced(toEpoch: 1), in: 1) == [1, 2, 3])
  }

  @Test func `no replica accepts MACs that were computed with the wrong keys`() {
    let owner = Principal.replica(replicas[0])
    let keyRing = KeyRing(
      of: owner, in: 0, privateKeyDirectory: KeyDirectory(seed: 2),
      publicKeyDirectory: KeyDirectory(seed: 1))
    #expect(
      acceptingReplicas(for: Signer(owner: owner, keys: keyRing).usingMACs(for: replicas)) == [])
  }

  @Test func `the MAC differs for every combination of sender, receiver and session key`() {
    var macValues: [[UInt8]] = []
    for sender in replicas.indices {
      for keyNumber in 0..<Authenticator.keyCount {
        var signer = signer(sender, .ideal)
        for other in replicas where other.index != sender { signer.useKey(keyNumber, for: other) }
        let verificationResults = KeyDirectory(seed: 1).reverifyMACs(
          of: signer.sign { content }, over: content, claiming: KeyID(signer.owner, epoch: nil),
          client: nil)
        #expect(verificationResults.allSatisfy { $0.isValid && $0.keyNumber == keyNumber })
        macValues += verificationResults.map(\.tag)
      }
    }
    #expect(Set(macValues).count == 4 * 3 * Authenticator.keyCount)
  }

  @Test func `a MAC fails verification if the message is altered`() {
    let sessionKeyName = SessionKeyID(
      sender: KeyID(.replica(replicas[0]), epoch: nil), receiver: .replica(replicas[1]),
      keyNumber: 0
    )
    let key = SessionKey(sessionKeyName, from: KeyDirectory(seed: 1).masterKey)
    #expect(key.isValidMAC(key.mac(over: [1, 2]), over: [1, 2]))
    #expect(!key.isValidMAC(key.mac(over: [1, 2]), over: [1, 3]))
  }

  @Test func `with 16 replicas, a multicast carries 15 MACs and a message to a client carries one`()
  {
    let allReplicas = (0..<16).map { ReplicaID($0) }
    var signer = Signer(owner: .replica(allReplicas[15]), seed: 1, scheme: .ideal).usingMACs(
      for: allReplicas)
    for other in allReplicas.dropLast() { signer.useKey(Authenticator.keyCount - 1, for: other) }
    #expect(signer.sign { content }.authenticator.count == 15)
    #expect(
      signer.sign(as: signer.owner, in: 0, for: ClientID(0)) { content }.authenticator.count == 1)
  }
}
