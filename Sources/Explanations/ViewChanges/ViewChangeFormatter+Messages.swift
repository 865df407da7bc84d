package import Evidence
internal import Language
package import PBFT
internal import Simulation

/// Descriptions of VIEW-CHANGE and NEW-VIEW messages: who sent them, why they were rejected, and
/// why a NEW-VIEW proposes each request.
extension ViewChangeFormatter {
  /// Returns the name of a VIEW-CHANGE's sender.
  ///
  /// If that replica sent several different VIEW-CHANGEs, a number is added to distinguish them.
  package func senderLabel(_ message: TrackedMessage<ViewChange>) -> String {
    let hasSeveralVersions = viewChangeRecord.viewChanges.contains {
      $0.sender == message.sender && $0.variantIndex > 0
    }
    let faultySymbol = world.isFaulty(message.sender) ? symbols.faulty : ""
    return "\(message.sender)\(faultySymbol)"
      + (hasSeveralVersions ? " (\(message.variantIndex + 1))" : "")
  }

  /// For a Byzantine replica that runs as two copies, says which view the second copy is in or is
  /// changing to; nil for other replicas.
  func secondCopyViewDescription(_ id: ReplicaID) -> String? {
    world.twin(of: id).map { replica in
      if replica.isActive {
        return
          "(the second copy) \(replica.isPrimary ? "is the primary of" : "is a backup in") view \(replica.view.name)"
      }
      let viewChangeCount: Int = replica.viewChanges.count { $0.view >= replica.view }
      return
        "(the second copy) is changing to view \(replica.view.name) and has \(viewChangeCount) of \(settings.voteThresholds.quorum) VIEW-CHANGEs"
    }
  }

  /// One sentence for each rejection of a VIEW-CHANGE, naming the rejecting replica and the reason.
  var viewChangeRejections: [String] {
    viewChangeRecord.viewChanges.flatMap { message in
      members.compactMap { id in
        message.deliveryRecord(at: id).status.rejection.map {
          "\(id) rejects the VIEW-CHANGE from \(senderLabel(message)): \(formatter.reason(forRejecting: message.content, $0))"
        }
      }
    }
  }

  /// Lists the replicas that rejected a NEW-VIEW, with their reasons.
  ///
  /// If the NEW-VIEW is invalid but no replica has rejected it yet, the result describes what is
  /// wrong with it.
  func newViewRejections(_ derivation: NewViewDerivation) -> [String] {
    guard let newView = derivation.newView else { return [] }
    let rejections: [(replica: ReplicaID, reason: String)] = members.compactMap { id in
      newView.deliveryRecord(at: id).status.rejection.map { (id, formatter.sentence($0)) }
    }
    let rejectionTexts: [String] = rejections.map(\.reason).uniqued().map { reason in
      "rejected by \(rejections.filter { $0.reason == reason }.map(\.replica).joinedAsList()): \(reason)"
    }
    let flawText: String =
      derivation.areProposalsDetermined
      ? "\(formatter.proposalsLetter) differs from the set that V requires"
      : "the claims in V do not decide X"
    return rejectionTexts.isEmpty && !derivation.isCorrect ? [flawText] : rejectionTexts
  }

  /// Explains what a NEW-VIEW proposes for one sequence number.
  ///
  /// The result holds the explanation in several lengths. The longer versions may add that the new
  /// primary had to fetch the request.
  package func newViewEntryExplanations(_ row: NewViewRow, _ derivation: NewViewDerivation)
    -> [String]
  {
    let reasons: [String] =
      derivation.decisionWithMACs.flatMap {
        row.hasWrongProposal ? nil : proposalExplanations(row, $0, derivation)
      }
      ?? formatter.reasonsForProposal(row, derivation.rulesOff)
    guard !row.hasWrongProposal, let digest = row.expectedProposal?.digest else { return reasons }
    let requestLabel = formatter.name(of: digest)
    let newViewStep: Int = derivation.newView?.step ?? -1
    // With MACs, the new primary fetches missing requests before it sends the NEW-VIEW, so search
    // from the start of the view change.
    let earliestFetchStep: Int =
      settings.usesMACs
      ? viewChangeRecord.viewChangeStarts[primary.index]?.step ?? newViewStep : newViewStep
    let hasFetched = viewChangeRecord.batchFetches.contains {
      $0.step >= earliestFetchStep && $0.step <= newViewStep && $0.by == primary
        && $0.digest == digest
    }
    let fetchNote: (long: String, short: String)
    if viewChangeRecord.primaryMustFetchRequests(of: digest, at: row.sequence, in: world) {
      fetchNote = (
        "has only the digest of \(requestLabel) and fetches the request", "fetches \(requestLabel)"
      )
    } else if hasFetched {
      fetchNote = (
        "had only the digest of \(requestLabel) and fetched the request", "fetched \(requestLabel)"
      )
    } else {
      return reasons
    }
    return reasons.map { "\($0); \(primary) \(fetchNote.long)" }
      + reasons.map { "\($0); \(primary) \(fetchNote.short)" } + reasons
  }

  /// Says what happened to a message at one replica, such as `lost it in a crash`.
  ///
  /// The caller puts the replica's name in front.
  package func deliveryPhrase(_ arrival: DeliveryRecord) -> String {
    let time = arrival.time.roundedSecondsText
    return switch arrival.status {
    case .unsent, .unknown: "was sent none"
    case .own: "is the sender"
    case .onItsWay: "has not received it (in flight)"
    case .held: "is waiting for it (held back)"
    case .lost(let loss): "never received it (\(formatter.briefLossReason(loss)))"
    case .gone: "lost it in a crash"
    case .judged(let result):
      switch result.deliveryCategory {
      case .rejected: "rejected it at \(time) s"
      case .kept where result.rule == .ownWords: "cannot verify it yet"
      case .notNeeded: "received it but no longer needed it"
      default: "accepted it at \(time) s"
      }
    }
  }
}
