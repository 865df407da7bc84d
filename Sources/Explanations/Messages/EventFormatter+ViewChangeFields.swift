internal import Language
internal import PBFT

extension EventFormatter {
  /// The letter for a NEW-VIEW's proposals: O in the 1999 paper, and X in that of 2002.
  package var proposalsLetter: String { settings.usesMACs ? "X" : "O" }

  func viewChangeFields(_ message: ViewChange) -> [MessageField] {
    if let claimedState = message.claims {
      return [MessageField(.view, message.view.name)] + self.fields(of: claimedState)
    }
    var fields = [
      MessageField(.view, "\(message.view.name)"),
      MessageField(.checkpoint, "\(message.stableProof.sequence.number)"),
      MessageField(.checkpoints, text(of: message.stableProof)),
    ]
    if message.prepared.isEmpty { fields.append(MessageField(.prepared, "nothing")) }
    return fields
      + message.prepared.map { MessageField(.other("P", $0.sequence.label), text(of: $0)) }
  }

  private func text(of proof: StableProof) -> String {
    guard !proof.checkpoints.isEmpty else {
      return proof.sequence == .zero ? "none (the initial state needs no proof)" : "none"
    }
    let signersText = proof.checkpoints.map(\.replica.description).joined(separator: " ")
    return signersText + (proof.digest.map { ", for state digest \(name(of: $0))" } ?? "")
      + (forgery(in: proof).map { ", but \($0)" } ?? "")
  }

  private func text(of proof: PreparedProof) -> String {
    let sendersText = proof.prepares.map(\.replica.description).joined(separator: " ")
    let preparesText = sendersText.isEmpty ? "no PREPAREs" : "PREPAREs from \(sendersText)"
    return "\(name(of: proof.digest)) in \(label(proof.view)): PRE-PREPARE from "
      + "\(proof.prePrepare.replica), \(preparesText)"
      + (forgery(in: proof).map { ", but \($0)" } ?? "")
  }

  /// Returns the checkpoint in X, which our NEW-VIEW leaves to the receiver to compute from V.
  func startingCheckpoint(of message: NewView) -> Claims.Entry? {
    guard settings.usesMACs else { return nil }
    return ClaimDecision(
      message.viewChanges, members: settings.members, logSize: settings.logSize,
      rulesOff: settings.rulesOff
    ).chosenCheckpoint?.entry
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
    if let start = startingCheckpoint(of: message) {
      let text = "\(name(of: start.digest)) at \(start.sequence.label)"
      fields.append(MessageField(.other(proposalsLetter, "checkpoint"), text))
    }
    if message.prePrepares.isEmpty {
      fields.append(MessageField(.other(nil, proposalsLetter), "nothing to re-propose"))
    }
    for prePrepare in message.prePrepares {
      let justification = justification(of: prePrepare, in: message)
      fields.append(
        MessageField(
          .other(proposalsLetter, "\(prePrepare.sequence.label)"),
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
