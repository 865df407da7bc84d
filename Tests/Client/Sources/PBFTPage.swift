import PBFT

/// Follows the page of `PBFT`.
func usePBFTPage() {
  let message = Message.request(makeRequest())
  let signer = makeSigner(for: .replica(ReplicaID(1)))

  var backup = Replica(ReplicaID(1), settings: Settings(), signer: signer)
  let event: Event = .receive(message, link: .replica(ReplicaID(0)))
  let effects: [Effect] = backup.step(event)

  print("PBFT judges by", rules(in: effects).map(\.name), Settings().usesMACs)
}

/// Returns the rules by which a replica says that it has judged a message.
func rules(in effects: [Effect]) -> [Rule] {
  effects.compactMap { effect in
    guard case .observed(Observation.judged(let result)) = effect else { return nil }
    return result.rule
  }
}
