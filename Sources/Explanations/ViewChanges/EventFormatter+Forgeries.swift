internal import Evidence
internal import Language
internal import PBFT

/// Names the part of a VIEW-CHANGE that its sender has signed in the name of others, or repeated.
extension EventFormatter {
  /// Returns a clause such as "R3 made the signatures of R0 and R1"; nil if all are genuine
  /// and different.
  func forgery(among messages: [Message]) -> String? {
    let forged: [Message] = messages.filter { $0.impersonator != nil }
    guard !forged.isEmpty else { return repetition(among: messages) }
    let signers: [ReplicaID] = forged.compactMap(\.impersonator)
    return
      "\(signers.names) made the \(noun("signature", for: forged.count)) of \(forged.map(\.author).names)"
  }

  private func repetition(among messages: [Message]) -> String? {
    let repeated: Message? = messages.first { message in messages.count { $0 == message } > 1 }
    return repeated.map { "\($0.author)'s \($0.kind.rawValue) is repeated" }
  }

  func forgery(in proof: PreparedProof) -> String? {
    forgery(among: [.prePrepare(proof.prePrepare, nil)] + proof.prepares.map(Message.prepare))
  }

  func forgery(in proof: StableProof) -> String? {
    forgery(among: proof.checkpoints.map(Message.checkpoint))
  }

  func reason(forRejecting viewChange: ViewChange, _ result: RuleResult) -> String {
    if result.rule == .stableProof, let forgery = forgery(in: viewChange.stableProof) {
      return "\(forgery) in the checkpoint proof"
    }
    if result.rule == .preparedProofs,
      let proof = viewChange.prepared.first(where: { $0.sequence.number == result.values[.n] }),
      let forgery = forgery(in: proof)
    {
      return "\(forgery) in the certificate for \(proof.sequence.label)"
    }
    return sentence(result)
  }
}
