internal import Evidence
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
      let isDown = world.isCrashed(column.replica)
      return "\(column.name)\(isDown ? " (crashed)" : "") \(missingRequirement(of: n, columnIndex))"
    }.joined(separator: ". ")
  }

  private func missingRequirement(of n: SequenceNumber, _ columnIndex: Int) -> String {
    let column = table.columns[columnIndex]
    let acceptedRequestLabel = column.acceptedDigest.map(requestLabel) ?? "nothing"
    func requirement(_ step: VoteRequirement.Step) -> VoteRequirement {
      world.settings(at: n).voteRequirement(for: step)
    }
    let progress: SequenceProgress? = world.replicaState(of: column).map {
      world.progress(of: n, at: $0)
    }
    let tentativePrefix: String =
      switch progress?.detail {
      case .tentative: "has executed \(n.label) tentatively and "
      case .rolledBack: "has rolled back \(n.label) and "
      default: ""
      }
    let executedText: String =
      "has executed \(n.label)"
      + (progress?.detail == .reportedCommitted ? " after f + 1 matching DECIDED messages" : "")
    switch world.missingRequirement(of: n, in: column) {
    case .notMember(let members):
      return "is not a member of epoch \(members.epoch), the membership that orders \(n.label)"
    case .checkpointState(let checkpoint):
      return
        "is fetching the state at checkpoint \(checkpoint.number), because the other replicas have discarded the messages up to it"
    case .coveredByCheckpoint(let proof):
      let signers = proof.checkpoints.map(\.replica).sorted().map(\.description)
      return
        "has discarded its messages for \(n.label), because checkpoint \(proof.sequence.number) is stable, "
        + "with CHECKPOINTs from \(signers.joined(separator: ", ")) (section 4.3)"
    case .executedDifferentBatch(let executedDigest):
      return
        "executed \(requestLabel(executedDigest)) at \(n.label), although it has now accepted \(acceptedRequestLabel)"
    case .nothing: return executedText
    case .checkpointVotes:
      return
        "\(executedText) and has \(column.checkpoints.have) of \(requirement(.stable).effectiveCount) "
        + "CHECKPOINTs for \(table.checkpoint.label)"
        + missingVotesSuffix(table.checkpoints, columnIndex)
    case .proposal:
      if progress?.detail == .unverified, let votes = progress?.votes {
        return
          "cannot verify the client's MAC in the PRE-PREPARE, and has \(votes.receivedCount) of "
          + "\(votes.requiredCount) PREPAREs (f) that would vouch for the request"
      }
      return tentativePrefix + "needs the view \(column.view.name) PRE-PREPARE"
        + missingVotesSuffix(table.proposals, columnIndex)
    case .requests:
      return "has only the digest of \(acceptedRequestLabel) and is fetching the request"
    case .votes(let kind):
      let tally = column.tally(kind)
      let nextView: View = world.replicaState(of: column)?.view ?? column.view
      if case .rolledBack(let previousView)? = progress?.detail, !column.isActive {
        return "has rolled back \(n.label) and left view \(previousView.name). "
          + "\(acceptedRequestLabel) must prepare again in view \(nextView.name)"
      }
      // During a view change, a replica accepts no PREPAREs or COMMITs (§4.4).
      let viewChangeNote: String =
        column.isActive
        ? ""
        : ". \(column.name) is changing to view \(nextView.name) and accepts no votes (section 4.4)"
      let quorum: VoteRequirement = requirement(kind == .prepare ? .prepares : .quorum)
      let quorumNote: String = quorum.isStandard ? "" : " (the quorum is \(quorum.thresholdText))"
      let missingCount: Int = tally.need - tally.have
      return tentativePrefix
        + "needs \(missingCount) more \(kind.messageKind.rawValue)\(missingCount == 1 ? "" : "s") for \(acceptedRequestLabel)"
        + "\(quorumNote)\(missingVotesSuffix(table.votes(ofKind: kind), columnIndex))\(viewChangeNote)"
    case .newView(let view):
      return
        "has committed \(acceptedRequestLabel) and is waiting for the NEW-VIEW for view \(view.name)"
    case .earlierExecution(let lowerSequence):
      return "has committed \(n.label) but must execute \(lowerSequence.label) first (section 4.2)"
    }
  }

  /// Lists the votes that a replica has not counted, with reasons, as in `. Missing: R1 R2 (voted
  /// for A), R0 (crashed)`.
  private func missingVotesSuffix(_ block: QuorumBlock, _ columnIndex: Int) -> String {
    let column = table.columns[columnIndex]
    var groups: [(reason: String, names: [String])] = []
    // List the votes in flight together, with the time at which the first one arrives. Leave out
    // votes for a later view or for another request.
    let inFlight = block.rows.map { $0.statuses[columnIndex] }.filter {
      $0.state.deliveryStatus?.arrivalTime != nil && !column.isInEarlierView(than: $0)
        && !isForOtherRequest($0, column)
    }
    func sortKey(_ voteStatus: VoteStatus) -> (Int, Int) {
      (voteStatus.state.deliveryStatus?.arrivalTime?.microseconds ?? 0, voteStatus.messageID ?? 0)
    }
    if let first = inFlight.min(by: { sortKey($0) < sortKey($1) }),
      let arrival = first.state.deliveryStatus?.arrivalTime
    {
      let senderPrefix = inFlight.count > 1 ? "\(first.sender)'s " : ""
      groups.append(
        (
          "in flight, \(senderPrefix)#\(first.messageID ?? 0) due at \(arrival.roundedSecondsText) s",
          inFlight.map(\.sender.description)
        ))
    }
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
    case .absent(let isSent):
      return describe(
        table.missingVoteCause(of: voteStatus, isSent: isSent, in: column, world), voteStatus,
        column)
    }
  }

  private func reason(_ deliveryStatus: DeliveryStatus, _ voteStatus: VoteStatus) -> String? {
    switch deliveryStatus {
    case .onItsWay, .own: nil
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

  func describe(_ cause: MissingVoteCause, _ voteStatus: VoteStatus, _ column: QuorumColumn)
    -> String
  {
    switch cause {
    case .crashed: "crashed"
    case .misbehaves: "faulty"
    case .connectedToOtherReplicaCopy:
      "connected to \(column.replica)\(column.isTwin ? "" : "'") only"
    case .acceptedOtherDigest(let digest): "accepted \(requestLabel(digest))"
    case .lost:
      voteStatus.kind == .checkpoint
        ? "past this checkpoint, but its CHECKPOINT is not here" : "sent, but no longer stored here"
    case .notExecuted: "\(table.checkpoint.label) not executed yet"
    case .changingView(let view): "changing to view \(view.name)"
    case .inOtherView(let view): "in view \(view.name)"
    case .proposedNothing: "nothing proposed yet"
    case .lacksPrePrepare: "no PRE-PREPARE yet"
    case .lacksRequests: "only the digest known"
    case .notPrepared: "not prepared"
    case .notSent: "not sent"
    }
  }
}
