import PBFT
import Search
import Simulation
import Testing

@Suite struct `Real Ed25519 signatures compared with simulated signatures` {
  @Test func `real and simulated signatures give the same events and verification results`() {
    var samples: [Message.Kind: Message] = [:]
    var rejected = 0
    for seed in UInt64(1)...16 {
      var walk = RandomWalk(seed: seed, changingMembers: true, keepingTraceEvents: true)
      walk.injectFaults()
      var configuration = walk.world.configuration
      configuration.scheme = .ed25519
      var ed25519Trial = Trial(configuration, keepingTraceEvents: true)
      for command in walk.trial.commands { ed25519Trial.attempt(command) }
      let areEqual = ed25519Trial.traceEvents == walk.trial.traceEvents
      #expect(areEqual && ed25519Trial.world.stateHash == walk.world.stateHash, "seed \(seed)")
      for case .receive(_, let message, _, _, let result) in ed25519Trial.traceEvents.map(\.kind) {
        if result.rule == .authentic { rejected += 1 }
        if message.keyEpoch ?? 0 == 0 { samples[message.kind] = message }
      }
    }
    #expect(rejected > 20)
    #expect(Set(samples.keys) == Set(Message.Kind.all(in: .pbft)))
    for message in samples.values { checkVerdicts(on: message) }
  }

  /// Checks the verification result of `message` when it is signed in four ways: correctly, with
  /// another replica's key, with corrupted signature bytes, and by a signer that has erased the key
  /// of the message's epoch.
  private func checkVerdicts(on message: Message) {
    let variants = Scheme.allCases.map { scheme in
      let authorSigner = Signer(owner: message.author, seed: 1, scheme: scheme)
      let otherSigner = Signer(owner: .replica(ReplicaID(15)), seed: 1, scheme: scheme)
      return [
        authorSigner, otherSigner, authorSigner.withCorruptSignatures,
        authorSigner.advanced(toEpoch: 1),
      ].map { message.altered(nil, by: $0) }
    }
    let outlivesEpochs = [.request, .status, .fetch, .data, .epoch].contains(message.kind)
    let expected = [true, false, false, outlivesEpochs]
    #expect(variants[0] == variants[1])
    #expect(variants[0].map { $0.isAuthentic(for: ReplicaID(0)) } == expected, "\(message.kind)")
    #expect(
      variants[0].map { $0.signatureCheck(in: KeyDirectory(seed: 1))?.isValid } == expected,
      "\(message.kind)")
  }
}
