internal import Language
internal import PBFT

extension EventFormatter {
  func viewChangeFields(_ message: ViewChange) -> [MessageField] {
    if let claimedState = message.claims {
      return [MessageField(.view, message.view.name)] + self.fields(of: claimedState)
    }
    let checkpointProof: StableProof = message.stableProof
    let signersText = checkpointProof.checkpoints.map(\.replica.description).joined(separator: " ")
    var fields = [
      MessageField(.view, "\(message.view.name)"),
      MessageField(.checkpoint, "\(checkpointProof.sequence.number)"),
      MessageField(
        .checkpoints, signersText.isEmpty ? "none (the initial state needs no proof)" : signersText),
    ]
    if message.prepared.isEmpty { fields.append(MessageField(.prepared, "nothing")) }
    for proof in message.prepared {
      let sendersText = proof.prepares.map(\.replica.description).joined(separator: " ")
      let preparesText: String =
        sendersText.isEmpty ? "no PREPAREs" : "PREPAREs from \(sendersText)"
      fields.append(
        MessageField(
          .other("P", "\(proof.sequence.label)"),
          "\(name(of: proof.digest)) in \(label(proof.view)): PRE-PREPARE from "
            + "\(proof.prePrepare.replica), \(preparesText)"
        ))
    }
    return fields
  }

  /// Returns the fields of a NEW-VIEW: the contents of each VIEW-CHANGE in *V*, and each proposal
  /// in *O* with its justification.
  func newViewFields(_ message: NewView) -> [MessageField] {
    var fields = [MessageField(.view, "\(message.view.name)")]
    for change in message.viewChanges {
      let wrongViewNote = change.view == message.view ? "" : ", but for \(label(change.view))"
      let verb: String = change.hasDigitalSignature ? "signed" : "authenticated"
      let forgeryNote = change.isFromClaimedSender ? "" : ", not \(verb) by \(change.replica)"
      fields.append(
        MessageField(
          .other("V", "\(change.replica)"),
          "\(change.replica)'s VIEW-CHANGE\(wrongViewNote)\(forgeryNote)"))
      fields += viewChangeFields(change).dropFirst().map {
        MessageField($0.kind, $0.value, isNested: true)
      }
    }
    if message.prePrepares.isEmpty {
      fields.append(MessageField(.other(nil, "O"), "nothing to re-propose"))
    }
    for prePrepare in message.prePrepares {
      let justification = justification(of: prePrepare, in: message)
      fields.append(
        MessageField(
          .other("O", "\(prePrepare.sequence.label)"),
          "\(name(of: prePrepare.digest)): \(justification)"))
    }
    return fields
  }

  /// Explains whether the VIEW-CHANGEs in a NEW-VIEW justify one of its proposals (§4.4).
  ///
  /// With signed VIEW-CHANGEs, the proposal should match the highest-view prepared certificate for
  /// its sequence number, or be the null request if there is no certificate.
  private func justification(of prePrepare: PrePrepare, in message: NewView) -> String {
    if message.viewChanges.contains(where: { $0.claims != nil }) {
      return macProposalExplanation(of: prePrepare, in: message)
    }
    let proofs = message.viewChanges.flatMap { change in
      change.prepared.filter { $0.sequence == prePrepare.sequence }.map { (change.replica, $0) }
    }
    guard let highestView = proofs.map(\.1.view).max() else {
      return prePrepare.digest == Batch.null.digest
        ? "V has no prepared certificate for \(prePrepare.sequence.label), so the null request "
          + "fills it"
        : "V has no prepared certificate for this request"
    }
    let matchingProofs = proofs.filter {
      $0.1.view == highestView && $0.1.digest == prePrepare.digest
    }
    guard !matchingProofs.isEmpty else {
      return "V's latest prepared certificate (\(label(highestView))) is for a different request"
    }
    return
      "prepared in \(label(highestView)), with a certificate from \(matchingProofs.map(\.0).joinedAsList())"
  }

  func statusFields(_ message: Status) -> [MessageField] {
    let incompleteSlots = message.missing.map { slot in
      Self.describeIncompleteSlot(
        slot.sequence, hasPrePrepare: slot.hasPrePrepare,
        prepares: slot.prepares.nonzeroBitCount, commits: slot.commits.nonzeroBitCount)
    }
    return [
      MessageField(.view, "\(message.view.name)"),
      MessageField(.other(nil, "active"), message.isActive ? "yes" : "no, it is changing views"),
      MessageField(.lowWatermark, "\(message.lowWatermark.number)"),
      MessageField(.other(nil, "last executed"), "\(message.lastExecuted.number)"),
      MessageField(
        .other(nil, "incomplete"),
        incompleteSlots.isEmpty ? "nothing" : incompleteSlots.joined(separator: ", ")),
    ]
  }

  /// Describes the messages that a replica has for an uncommitted sequence number.
  ///
  /// An example is `seq 3 (has 1 PREPARE, 0 COMMITs)`.
  private static func describeIncompleteSlot(
    _ n: SequenceNumber, hasPrePrepare: Bool, prepares: Int, commits: Int
  ) -> String {
    let prePrepareText: String = hasPrePrepare ? "" : "no PRE-PREPARE, "
    let preparesText: String = pluralised(prepares, "PREPARE")
    let commitsText: String = pluralised(commits, "COMMIT")
    return "\(n.label) (has \(prePrepareText)\(preparesText), \(commitsText))"
  }
}
