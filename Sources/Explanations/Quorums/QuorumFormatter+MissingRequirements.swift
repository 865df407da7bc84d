internal import Evidence
internal import Language
package import PBFT
internal import Simulation

/// Descriptions of what a replica still needs for a sequence number, and why each item is missing.
extension QuorumFormatter {
  /// Describes what a replica still needs for sequence number `n`.
  ///
  /// If the replica runs as two copies (twins), each copy gets a sentence.
  package func missingRequirements(at id: ReplicaID, for n: SequenceNumber) -> String {
    table.columns.indices.filter { table.columns[$0].replica == id }.map { columnIndex in
      let column = table.columns[columnIndex]
      let reason: Reason? = world.whyNotExecuted(n, in: column)
      return reason.map { describe($0.fact, n, columnIndex) }
        ?? "\(column.name) \(describeFinished(n, columnIndex))"
    }.joined(separator: ". ")
  }

  private func progress(of n: SequenceNumber, in column: QuorumColumn) -> SequenceProgress? {
    world.replicaState(of: column).map { world.progress(of: n, at: $0) }
  }

  /// Describes a sequence number that a replica has executed, or that its checkpoint covers.
  private func describeFinished(_ n: SequenceNumber, _ columnIndex: Int) -> String {
    let column: QuorumColumn = table.columns[columnIndex]
    if let replica = world.replicaState(of: column), n <= replica.lowWatermark {
      if n > replica.lastExecuted, let transfer = replica.transfer {
        return "is fetching the state at checkpoint \(transfer.sequence.number)"
      }
      let signers: [String] = replica.stableProof.checkpoints.map(\.replica).sorted().map(
        \.description)
      let isFetched: Bool = !column.isTwin && world.executedDigest(at: n, by: column.replica) == nil
      return
        "\(isFetched ? "keeps no" : "has discarded its") messages for \(n.label), because checkpoint \(replica.lowWatermark.number) is stable, "
        + "with CHECKPOINTs from \(signers.joined(separator: ", ")) (section 4.3)"
    }
    if !column.isTwin,
      let digest = world.executedDigest(insteadOf: column.acceptedDigest, at: n, by: column.replica)
    {
      return "executed \(requestLabel(digest)) at \(n.label), although it has now accepted "
        + (column.acceptedDigest.map(requestLabel) ?? "nothing")
    }
    let executedText: String =
      "has executed \(n.label)"
      + (progress(of: n, in: column)?.detail == .reportedCommitted
        ? " after f + 1 matching DECIDED messages" : "")
    if column.isStable || column.checkpoints.have == 0 || world.isCrashed(column.replica) {
      return executedText
    }
    return "\(executedText) and has \(column.checkpoints.have) of \(column.checkpoints.need) "
      + "CHECKPOINTs for \(table.checkpoint.label)"
      + missingVotesSuffix(table.checkpoints, columnIndex)
  }

  /// Describes the fact that keeps a replica from executing `n`, with the table's missing votes.
  private func describe(_ fact: Reason.Fact, _ n: SequenceNumber, _ columnIndex: Int) -> String {
    let column: QuorumColumn = table.columns[columnIndex]
    let request: String = column.acceptedDigest.map(requestLabel) ?? "nothing"
    let subject: String =
      switch progress(of: n, in: column)?.detail {
      case .tentative: "\(column.name) has executed \(n.label) tentatively and"
      case .rolledBack: "\(column.name) has rolled back \(n.label) and"
      default: column.name
      }
    switch fact {
    case .votes(let kind, _, _, let have, let need):
      let quorum: VoteRequirement = world.settings(at: n).voteRequirement(
        for: kind == .prepare ? .prepares : .quorum)
      return "\(subject) needs \(pluralised(need - have, "more \(kind.rawValue)")) for \(request)"
        + (quorum.isStandard ? "" : " (the quorum is \(quorum.thresholdText))")
        + missingVotesSuffix(kind == .prepare ? table.prepares : table.commits, columnIndex)
    case .elsewhere(column.replica, let view, false):
      return "\(subject) is changing to view \(view.name), so it accepts no votes (section 4.4)"
    case .unverifiedRequest(_, _, let have, let need):
      return "\(subject) cannot verify the client's MAC in the PRE-PREPARE, and has \(have - 1) of "
        + "\(need - 1) PREPAREs (f) that would vouch for the request"
    case .waitsForLower: return formatter.briefDescription(fact) + " (section 4.2)"
    case .down(column.replica), .elsewhere(column.replica, _, _):
      return formatter.briefDescription(fact)
    case .message, .unusableMAC, .down, .misbehaves, .elsewhere, .notProposed, .apart:
      return "\(subject) needs the view \(column.view.name) PRE-PREPARE"
        + missingVotesSuffix(table.proposals, columnIndex)
    default: return formatter.briefDescription(fact)
    }
  }

  /// Lists the votes that a replica has not counted, with reasons, as in `. Missing: R1 R2 (voted
  /// for A), R0 (crashed)`.
  private func missingVotesSuffix(_ block: QuorumBlock, _ columnIndex: Int) -> String {
    let column = table.columns[columnIndex]
    var groups: [(reason: String, names: [String])] = []
    for row in block.rows {
      guard let reason = reason(row.statuses[columnIndex], column) else { continue }
      if let index = groups.firstIndex(where: { $0.reason == reason }) {
        groups[index].names.append("\(row.sender)")
      } else {
        groups.append((reason, ["\(row.sender)"]))
      }
    }
    let missingVoteTexts: [String] = groups.map {
      "\($0.names.joined(separator: " ")) (\($0.reason))"
    }
    let prefix: String = block.voteKind == .prePrepare ? " from " : ". Missing: "
    return missingVoteTexts.isEmpty ? "" : prefix + missingVoteTexts.joined(separator: ", ")
  }

  private func isForOtherRequest(_ voteStatus: VoteStatus, _ column: QuorumColumn) -> Bool {
    (voteStatus.kind == .prepare || voteStatus.kind == .commit)
      && voteStatus.digest != column.acceptedDigest
  }

  /// Returns a short reason why a vote is not counted, such as `arrived early`; nil if there is
  /// none to show.
  private func reason(_ voteStatus: VoteStatus, _ column: QuorumColumn) -> String? {
    if column.isInEarlierView(than: voteStatus) {
      return "in view \((voteStatus.view ?? column.view).name)"
    }
    switch voteStatus.state {
    case .counts, .unexpected, .discarded: return nil
    case .otherDigest:
      return "voted for \(voteStatus.digest.map(formatter.phrase) ?? "another request")"
    case .early: return "arrived early"
    case .later:
      return voteStatus.view.map { "sent for view \($0.name)" } ?? "sent for a later view"
    case .withoutRequests: return "sent only the digest"
    case .copy(.onItsWay) where isForOtherRequest(voteStatus, column):
      return "voted for \(voteStatus.digest.map(formatter.phrase) ?? "another request")"
    case .copy(let deliveryStatus): return reason(deliveryStatus, voteStatus)
    case .absent: return absenceLabel(of: voteStatus, in: column)
    }
  }

  private func reason(_ deliveryStatus: DeliveryStatus, _ voteStatus: VoteStatus) -> String? {
    switch deliveryStatus {
    case .own: nil
    case .onItsWay: "in flight"
    case .held: "#\(voteStatus.messageID ?? 0) held back"
    case .judged(let result):
      result.verdict == .refused
        ? formatter.rejectionLabel(by: result.rule) : "arrived too late"
    // A withheld message was never sent, so it is not described as lost.
    case .lost(.withheld): "withheld"
    case .lost(let lossReason): "lost, \(formatter.briefLossReason(lossReason))"
    case .unsent, .gone, .unknown: "not sent"
    }
  }

  /// Says why a vote is missing of which the table has no record.
  func absenceLabel(of vote: VoteStatus, in column: QuorumColumn) -> String {
    let n: SequenceNumber = vote.kind == .checkpoint ? table.checkpoint : table.sequence
    let reason: Reason = world.whyMissing(vote, for: n, in: column)
    if case .apart = reason.fact {
      return "connected to \(column.replica)\(column.isTwin ? "" : "'") only"
    }
    if case .votedOtherwise = reason.fact,
      let digest = world.instance(of: vote.sender, connectedTo: .replica(column.replica)).log[n]?
        .prePrepare?.digest
    {
      return "accepted \(requestLabel(digest))"
    }
    return formatter.label(reason, ofVoteFrom: vote.sender)
  }
}
