package import Evidence
internal import Language
package import PBFT
internal import Simulation

/// Descriptions of the view change with MACs, in which VIEW-CHANGEs carry unproven claims instead
/// of certificates (TOCS 2002, §4.5).
extension ViewChangeFormatter {
  /// Formats a count and its threshold as `3 (need 2)`.
  ///
  /// The form "3 of 3" is avoided because readers would mistake the threshold for the number of
  /// replicas.
  package static func countWithThreshold(_ actualCount: Int, _ requiredCount: Int) -> String {
    "\(actualCount) (need \(requiredCount))"
  }

  /// Returns the requests that VIEW-CHANGEs claim as prepared at a sequence number, with the chosen
  /// request first.
  package static func candidates(_ row: ClaimDecision.Row) -> [ClaimDecision.Candidate] {
    row.candidates.filter { row.outcome == .chosen($0.entry) }
      + row.candidates.filter { row.outcome != .chosen($0.entry) }
  }

  /// Names VIEW-CHANGEs by author, as in `R3's VIEW-CHANGE` or `the VIEW-CHANGEs of R2 and R3`.
  func viewChangesPhrase(of authors: [ReplicaID]) -> String {
    authors.count == 1
      ? "\(authors[0])'s VIEW-CHANGE" : "the VIEW-CHANGEs of \(authors.joinedAsList())"
  }

  /// Describes what the new primary needs before it can send NEW-VIEW.
  ///
  /// The result is a verb phrase whose subject is the primary.
  func describe(_ obstacle: NewViewObstacle) -> String {
    switch obstacle {
    case .acknowledgements(let actualCount, let requiredCount):
      "needs \(requiredCount) VIEW-CHANGEs that others have acknowledged (ACKs), and has \(actualCount)"
    case .checkpoint, .undecided:
      "\(formatter.describeObstacle(obstacle)), so it needs another VIEW-CHANGE"
    case .missingBody: formatter.describeObstacle(obstacle)
    }
  }

  /// Lists replicas with the required count, as in `R1 and R2 (2 needed)`.
  private func listWithThreshold(_ replicas: [ReplicaID], _ requiredCount: Int) -> String {
    "\(replicas.isEmpty ? "no replica" : replicas.joinedAsList()) (\(requiredCount) needed)"
  }

  // MARK: One VIEW-CHANGE

  /// Says who has acknowledged a VIEW-CHANGE; nil if it needs no acknowledgements.
  func acknowledgementsText(of message: ViewChange) -> String? {
    let requiredCount: Int = viewChangeRecord.acknowledgementsNeeded(in: world)
    guard settings.usesMACs, message.replica != primary, requiredCount > 0 else { return nil }
    let acknowledgers: [ReplicaID] = viewChangeRecord.acknowledgers(of: message, in: world)
    return "acknowledged to \(primary) by " + listWithThreshold(acknowledgers, requiredCount)
  }

  // MARK: Choosing the checkpoint and proposals

  /// Explains how the new view's starting checkpoint is chosen, or why none can be chosen yet.
  ///
  /// Each checkpoint considered gets one explanation. An explanation comes in several lengths,
  /// longest first.
  package func checkpointChoiceReasons(_ decision: ClaimDecision, of viewChangeCount: Int)
    -> [[String]]
  {
    guard viewChangeCount >= decision.quorum || decision.chosenCheckpoint != nil else {
      let countText: String =
        "V has \(viewChangeCount) of the \(decision.quorum) VIEW-CHANGEs needed"
      return [["\(countText) to choose a checkpoint and compute X", countText]]
    }
    let chosenIndex: Int? = decision.checkpointCandidates.firstIndex {
      $0 == decision.chosenCheckpoint
    }
    return decision.checkpointCandidates.prefix((chosenIndex ?? .max - 1) + 1).map { candidate in
      // Replicas may claim different states for one sequence number.
      let hasConflictingDigests: Bool =
        decision.checkpointCandidates.count { $0.entry.sequence == candidate.entry.sequence } > 1
      let checkpointLabel: String =
        "\(candidate.entry.sequence.number)"
        + (hasConflictingDigests ? " (\(candidate.entry.digest.description.prefix(4)))" : "")
      let isChosen: Bool = candidate == decision.chosenCheckpoint
      let prefix: String =
        isChosen
        ? "starts from checkpoint \(checkpointLabel)" : "cannot use checkpoint \(checkpointLabel)"
      if isChosen,
        candidate.holders.count < decision.weakQuorum
          || candidate.replicasNotPastCheckpoint.count < decision.quorum
      {
        let reason: String = "\(prefix), as \(disabledRuleText(.checkpointChoice))"
        return [
          "\(reason): held by \(listWithThreshold(candidate.holders, decision.weakQuorum))", reason,
        ]
      }
      let replicaCountsText: String =
        "held by \(Self.countWithThreshold(candidate.holders.count, decision.weakQuorum)), "
        + "not yet passed by \(Self.countWithThreshold(candidate.replicasNotPastCheckpoint.count, decision.quorum))"
      return [
        "\(prefix): held by \(listWithThreshold(candidate.holders, decision.weakQuorum)), "
          + "not yet passed by \(listWithThreshold(candidate.replicasNotPastCheckpoint, decision.quorum))",
        "\(prefix): \(replicaCountsText)",
        "\(isChosen ? symbols.done : symbols.refused) checkpoint \(checkpointLabel): \(replicaCountsText)",
      ]
    }
  }

  /// Explains what the new view proposes for one sequence number, and why.
  ///
  /// The explanation comes in one or more lengths, longest first.
  func proposalExplanations(
    _ row: NewViewRow, _ decision: ClaimDecision, _ derivation: NewViewDerivation
  )
    -> [String]
  {
    guard let claims = row.claimsInViewChanges else {
      return ["V does not justify this entry", "not in V"]
    }
    switch claims.outcome {
    case .waits:
      return [
        "no claim has enough support and null is not safe, so another VIEW-CHANGE is needed",
        "another VIEW-CHANGE is needed", "needs another VIEW-CHANGE", "needs more claims",
      ]
    case .null where derivation.areProposalsDetermined && row.expectedProposal == nil:
      return row.sequence > derivation.expectedProposals.maxS
        ? ["nothing can have committed here or above, so X ends earlier", "nothing to re-propose"]
        : ["stays empty, as null-request is disabled", "null-request is disabled"]
    case .null:
      return [
        "nothing can have committed here, so a null request fills the gap", "null fills the gap",
      ]
    case .chosen(let entry):
      if derivation.areProposalsDetermined, row.expectedProposal == nil {
        return [disabledRuleText(.preparedNullKept)]
      }
      if let chosen = claims.candidates.first(where: { $0.entry == entry }) {
        if chosen.prePreparedReplicas.count < decision.weakQuorum {
          return [disabledRuleText(.vouchedPrepared)]
        }
        if chosen.nonConflictingReplicas.count < decision.quorum {
          return [disabledRuleText(.noConflict)]
        }
      }
      let request: String = formatter.phrase(for: entry.digest)
      return [
        "\(decision.weakQuorum) or more pre-prepared \(request), and \(decision.quorum) or more claim nothing that conflicts",
        "\(request) is vouched for and has no conflict", "no conflict",
      ]
    }
  }

  private func disabledRuleText(_ rule: Rule) -> String { "\(rule.name) is disabled" }

  /// Explains why the new view does not re-propose a request that a replica claims to have
  /// prepared.
  ///
  /// The result holds alternative texts, from longest to shortest.
  package func rejectionExplanations(
    to candidate: ClaimDecision.Candidate, in derivation: NewViewDerivation
  )
    -> [String]
  {
    guard let decision = derivation.decisionWithMACs else { return [""] }
    let digest: Digest = candidate.entry.digest
    let request: String =
      formatter.isUnproposedBogusDigest(digest) ? "it" : formatter.name(of: digest)
    if candidate.prePreparedReplicas.count < decision.weakQuorum,
      !derivation.rulesOff.contains(.vouchedPrepared)
    {
      let replicaList: String =
        candidate.prePreparedReplicas.isEmpty
        ? "no replica" : "only \(candidate.prePreparedReplicas.joinedAsList())"
      return [
        "\(replicaList) pre-prepared \(request) in view \(candidate.entry.view.name) or later, so the claim may be invented",
        "\(replicaList) pre-prepared \(request), so it may be invented",
        "\(replicaList) pre-prepared \(request)",
        "too few vouch",
      ]
    }
    if candidate.nonConflictingReplicas.count < decision.quorum,
      !derivation.rulesOff.contains(.noConflict)
    {
      let possiblyConflictingViewChanges: [ViewChange] = derivation.viewChanges.filter {
        !candidate.nonConflictingReplicas.contains($0.replica)
      }
      let conflictingReplicas: [ReplicaID] = possiblyConflictingViewChanges.filter {
        $0.lowWatermark < candidate.entry.sequence
      }.map(\.replica)
      guard !conflictingReplicas.isEmpty else {
        let replicaList: String = possiblyConflictingViewChanges.map(\.replica).sorted()
          .joinedAsList()
        return [
          "\(replicaList) discarded this seq and cannot rule out a conflict",
          "\(replicaList) discarded it",
        ]
      }
      let replicaList: String = conflictingReplicas.sorted().joinedAsList()
      return [
        "\(replicaList) reported something else in that view, or something in a later view",
        "\(replicaList) reported something else",
        "conflicts with \(spaceSeparatedNames(conflictingReplicas.sorted()))",
        "conflict",
      ]
    }
    return ["it passes too, but the claim above comes first", "the claim above wins"]
  }

  /// Lists the replicas that support each candidate request for a sequence number.
  ///
  /// If no candidate is chosen, a last line lists the replicas whose VIEW-CHANGEs support proposing
  /// the null request.
  package func supportingReplicaLines(_ row: ClaimDecision.Row, _ decision: ClaimDecision)
    -> [String]
  {
    let candidateLines: [String] = Self.candidates(row).map { candidate in
      "\(formatter.phrase(for: candidate.entry.digest)) from view \(candidate.entry.view.name), "
        + "claimed by \(candidate.claimants.joinedAsList()): no conflict at "
        + "\(listWithThreshold(candidate.nonConflictingReplicas, decision.quorum)); vouched for by "
        + listWithThreshold(candidate.prePreparedReplicas, decision.weakQuorum)
    }
    if case .chosen = row.outcome { return candidateLines }
    return candidateLines + [
      "null, which needs replicas that prepared nothing: allowed by \(listWithThreshold(row.unpreparedReplicas, decision.quorum))"
    ]
  }
}
