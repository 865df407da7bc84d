package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The details of a PBFT view change, one fact per line, for the line-based `--plain` mode.
extension ViewChangeFormatter {
  /// Describes the whole view change, one fact per line.
  package func lines(_ derivations: [NewViewDerivation]) -> [String] {
    let title: String =
      "the primary of \(viewName) is \(primary) (\(primaryFormula)), which needs \(voteRequirement(.newView)) VIEW-CHANGEs"
    let replicaLines: [String] = members.flatMap(statusLines)
    guard hasBegun else { return [title, progressSummary()] + replicaLines }
    return [title, progressSummary()] + viewChangeRecord.viewChanges.flatMap(lines)
      + viewChangeRejections
      + rollbackTexts.map { $0[0] } + derivations.flatMap(lines) + replicaLines
  }

  /// Describes a replica's progress and timer.
  ///
  /// If a Byzantine replica runs as two copies (twins), a second line describes the second copy.
  private func statusLines(of id: ReplicaID) -> [String] {
    ["\(id) " + [progressPhrase(id), timerText(id)].filter { !$0.isEmpty }.joined(separator: "; ")]
      + (secondCopyViewDescription(id).map { ["\(id)' \($0)"] } ?? [])
  }

  /// Describes a VIEW-CHANGE: its origin, the checkpoint and prepared requests that it reports, and
  /// which replicas have received it.
  private func lines(_ message: TrackedMessage<ViewChange>) -> [String] {
    let originText: String =
      switch viewChangeRecord.origin(of: message, in: world) {
      case .replica(let viewChangeStart):
        "\(message.transmissions.isEmpty ? "made" : "sent") at \(viewChangeStart.time.roundedSecondsText) s, "
          + viewChangeStart.cause.phrase
      case .twin: "sent at \(message.time.roundedSecondsText) s"
      case .forged: "sent at \(message.time.roundedSecondsText) s, forged"
      case .altered: "sent at \(message.time.roundedSecondsText) s, without part of the true report"
      }
    let fields: [MessageField] = Array(formatter.viewChangeFields(message.content).dropFirst())
    let remarks: [String?] = [
      acknowledgementsText(of: message.content), falseSenderText(of: message.content),
      deliverySummary(of: message, to: members),
    ]
    return ([originText] + fields.map { "\($0.name): \($0.value)" } + remarks.compactMap(\.self))
      .map { "VIEW-CHANGE from \(senderLabel(message)): \($0)" }
  }

  private func falseSenderText(of message: ViewChange) -> String? {
    guard !message.isFromClaimedSender else { return nil }
    let verb: String = message.hasDigitalSignature ? "signed" : "authenticated"
    return "the message claims to be from \(message.replica) but is \(verb) by "
      + (message.signature.signedBy?.description ?? "no known key")
  }

  private func deliverySummary<Content>(
    of message: TrackedMessage<Content>, to replicas: [ReplicaID]
  )
    -> String
  {
    replicas.map { "\($0) \(deliveryPhrase(message.deliveryRecord(at: $0)))" }.joined(
      separator: ", ")
  }

  // MARK: The NEW-VIEW

  /// Describes a NEW-VIEW: its VIEW-CHANGEs (V), the sequence numbers that it re-proposes (O), its
  /// delivery to each backup, and the reason for each re-proposal.
  private func lines(_ derivation: NewViewDerivation) -> [String] {
    guard !derivation.viewChanges.isEmpty || derivation.newView != nil else {
      return [noViewChangesText]
    }
    var lines: [String] = [heading(derivation)] + sequenceRangeLines(derivation)
    if let message = derivation.newView {
      lines.append(
        "NEW-VIEW: " + deliverySummary(of: message, to: members.filter { $0 != message.sender }))
    }
    lines += newViewRejections(derivation)
    if derivation.rows.isEmpty, derivation.areProposalsDetermined {
      lines.append(nothingToProposeText)
    }
    lines += derivation.rows.flatMap { self.lines($0, derivation) }
    let lastSequence: SequenceNumber =
      derivation.decisionWithMACs?.rows.last?.sequence ?? derivation.expectedProposals.maxS
    if let lastShownRow = derivation.rows.last, lastSequence > lastShownRow.sequence {
      lines.append("and so on up to \(lastSequence.label)")
    }
    return lines
  }

  var nothingToProposeText: String {
    settings.usesMACs
      ? "X has no request: V claims nothing as prepared above the checkpoint"
      : "O is empty: V has no prepared certificate above the checkpoint"
  }

  private var noViewChangesText: String {
    if !viewChangeRecord.viewChangesHeldByPrimary(in: world).isEmpty {
      return "The new primary \(primary) has no acknowledged VIEW-CHANGE yet."
    }
    return world.isCrashed(primary)
      ? "\(primary), which would send the NEW-VIEW, has crashed."
      : "The new primary \(primary) has no VIEW-CHANGE for \(viewName) yet."
  }

  private func heading(_ derivation: NewViewDerivation) -> String {
    let prefix: String
    if let message = derivation.newView {
      let index: Int =
        viewChangeRecord.newViews.firstIndex {
          $0.sender == message.sender && $0.variantIndex == message.variantIndex
        } ?? 0
      let title: String = viewChangeRecord.newViews.count > 1 ? "NEW-VIEW \(index + 1)" : "NEW-VIEW"
      prefix =
        message.isWithheld
        ? "\(title) withheld by \(message.sender)"
        : "\(title) from \(message.sender) at \(message.time.roundedSecondsText) s"
    } else if !derivation.areProposalsDetermined {
      prefix = "No NEW-VIEW yet"
    } else {
      let primaryCanNoLongerSend: Bool =
        world.isCrashed(primary) || world.summary(of: primary).view > view
      prefix =
        primaryCanNoLongerSend
        ? "If \(primary) had sent NEW-VIEW" : "If \(primary) sent NEW-VIEW now"
    }
    let showsAcknowledgedLabel: Bool =
      derivation.decisionWithMACs != nil && derivation.newView == nil
    return "\(prefix): V = \(showsAcknowledgedLabel ? "acknowledged " : "")VIEW-CHANGEs of "
      + "\(spaceSeparatedNames(derivation.viewChanges.map(\.replica).sorted()))"
      + (settings.usesMACs ? "" : ", O = PRE-PREPAREs")
  }

  private func sequenceRangeLines(_ derivation: NewViewDerivation) -> [String] {
    if let decision = derivation.decisionWithMACs {
      return checkpointChoiceReasons(decision, of: derivation.viewChanges.count).map { $0[0] }
    }
    let (low, high): (Int, Int) = (
      derivation.expectedProposals.minS.number, derivation.expectedProposals.maxS.number
    )
    return [
      "min-s = \(low), the latest stable checkpoint in V",
      "max-s = \(high), "
        + (high == low ? "as nothing above min-s is prepared" : "the highest prepared seq in V"),
    ]
  }

  /// Describes what the NEW-VIEW proposes at one sequence number, and why.
  ///
  /// With MACs, further lines list the replicas that vouch for each candidate request.
  private func lines(_ row: NewViewRow, _ derivation: NewViewDerivation) -> [String] {
    let label: String = row.sequence.label
    let prefix: String =
      switch derivation.entry(for: row) {
      case .undecided: "\(label) is undecided"
      case .proposed(let digest), .wrongProposal(let digest?):
        "\(formatter.proposalsLetter) has \(formatter.phrase(for: digest)) at \(label)"
      default: "\(formatter.proposalsLetter) has nothing at \(label)"
      }
    let reason: String = newViewEntryExplanations(row, derivation)[0]
    guard let decision = derivation.decisionWithMACs else {
      let certificateTexts: [String] = row.certificates.map {
        "\(formatter.name(of: $0.digest)) \($0.view) \(spaceSeparatedNames($0.reportingReplicas))"
      }
      let certificateSummary: String =
        certificateTexts.isEmpty
        ? "no certificate" : "certificates " + certificateTexts.joined(separator: "; ")
      return ["\(prefix) (\(certificateSummary)): \(reason)"]
    }
    let candidateSupportLines: [String] =
      row.claimsInViewChanges.map { self.supportingReplicaLines($0, decision) } ?? []
    return ["\(prefix): \(reason)"]
      + (candidateSupportLines + candidateRejectionTexts(row, derivation).map { $0[0] }).map {
        "\(label): \($0)"
      }
  }

  /// Explains why candidate requests were not chosen for this sequence number, in a view change
  /// with MACs.
  ///
  /// The result has one array for each such request. That array holds versions of the same
  /// explanation, longest first.
  func candidateRejectionTexts(_ row: NewViewRow, _ derivation: NewViewDerivation) -> [[String]] {
    guard let claims = row.claimsInViewChanges else { return [] }
    return claims.candidates.filter { claims.outcome != .chosen($0.entry) }.map { candidate in
      let claim: String =
        "\(candidate.claimants.joinedAsList())'s claim of \(formatter.phrase(for: candidate.entry.digest))"
      return rejectionExplanations(to: candidate, in: derivation).map { "\(claim) fails: \($0)" }
    }
  }
}

extension ViewChangeCause {
  fileprivate var phrase: String {
    switch self {
    case .timeout: "after its timer expired"
    case .regularChange: "because a regular view change was due"
    case .joinedOtherReplicas: "to join a view change in progress"
    case .rejection(let view): "after it rejected the NEW-VIEW for view \(view.name)"
    }
  }
}
