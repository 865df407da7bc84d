import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

@Suite struct `Real Ed25519 signatures compared with simulated signatures` {
  @Test func `real and simulated signatures give the same events and verification results`() {
    var sampleMessages: [Message.Kind: Message] = [:]
    var badSignatureCount = 0
    for seed in Seeds.sweep(1...16, atLeast: 5) {
      var randomWalk = RandomWalk(seed: seed, changingMembers: true, keepingTraceEvents: true)
      randomWalk.injectFaults()
      var configuration = randomWalk.world.configuration
      configuration.scheme = .ed25519
      var ed25519Run = SoakRun(configuration, keepingTraceEvents: true)
      for command in randomWalk.soakRun.commands { ed25519Run.attempt(command) }
      let eventsMatch = ed25519Run.traceEvents == randomWalk.soakRun.traceEvents
      #expect(
        eventsMatch && ed25519Run.world.stateHash == randomWalk.world.stateHash, "seed \(seed)")
      for case .receive(_, let message, _, _, let result) in ed25519Run.traceEvents.map(\.kind) {
        if result.rule == .authentic { badSignatureCount += 1 }
        if message.keyEpoch ?? 0 == 0 { sampleMessages[message.kind] = message }
      }
    }
    for message in sampleMessages.values { checkVerification(of: message) }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(badSignatureCount > Sweep.threshold(20))
    #expect(Set(sampleMessages.keys) == Set(Message.Kind.all(in: .pbft)))
  }

  /// Signs `message` in four ways, and checks which signatures are valid.
  ///
  /// The four signers are:
  /// - the message's author
  /// - another replica
  /// - a signer that produces corrupt signatures
  /// - the author after a membership change, which replaces the private key used for votes
  private func checkVerification(of message: Message) {
    let signedVariantsByScheme = Scheme.allCases.map { scheme in
      let authorSigner = Signer(owner: message.author, seed: 1, scheme: scheme)
      let otherSigner = Signer(owner: .replica(ReplicaID(15)), seed: 1, scheme: scheme)
      return [
        authorSigner, otherSigner, authorSigner.withCorruptSignatures,
        authorSigner.advanced(toEpoch: 1),
      ].map { message.altered(nil, by: $0) }
    }
    let isValidAcrossEpochs = [.request, .status, .fetch, .data, .epoch].contains(message.kind)
    let expectedValidity = [true, false, false, isValidAcrossEpochs]
    #expect(signedVariantsByScheme[0] == signedVariantsByScheme[1])
    #expect(
      signedVariantsByScheme[0].map { $0.isAuthentic(for: ReplicaID(0)) } == expectedValidity,
      "\(message.kind)")
    #expect(
      signedVariantsByScheme[0].map { $0.signatureCheck(in: KeyDirectory(seed: 1))?.isValid }
        == expectedValidity,
      "\(message.kind)")
  }
}
