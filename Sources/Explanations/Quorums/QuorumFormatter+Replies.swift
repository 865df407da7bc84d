package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Descriptions of how replies count towards a client's quorum under the optimisations of §5.1.
///
/// These are tentative execution, read-only requests and digest replies.
extension QuorumFormatter {
  /// Describes how many of the required replies a client has.
  ///
  /// Returns nil unless the cluster uses an optimisation from §5.
  package func summary(of row: ReplyRow) -> String? {
    guard let quorumProgress = row.countedReplies else { return nil }
    let tallyText: String =
      "\(row.request) has \(min(row.tally.have, quorumProgress.requiredCount)) of \(requirementText(quorumProgress))"
    guard !row.isAccepted, quorumProgress.hasOnlyDigests else { return tallyText }
    return tallyText + ", but only digests, so it still needs the result itself"
  }

  /// Explains why a client does or does not count a reply under the optimisations of §5.1.
  ///
  /// Returns nil if the explanation is the same as in basic PBFT.
  func replyExplanation(_ status: VoteStatus, in row: ReplyRow, named reply: String) -> String? {
    guard let quorumProgress = row.countedReplies else { return nil }
    let client: ClientID = row.request.client
    switch status.state {
    case .counts: return "\(client) counts the \(reply) towards \(requirementText(quorumProgress))"
    case .otherDigest:
      guard let senderReply = row.replies[status.sender.index],
        quorumProgress.replies.contains(where: senderReply.hasSameResult)
      else { return nil }
      let reason: String =
        row.isReadOnlyRequest
        ? "it reports another write of the key than the other answers"
        : quorumProgress.quorumRule == .tentativeQuorum
          ? "the other tentative replies are not from view \(senderReply.view.name)"
          : "the committed replies are enough"
      return "\(client) has the \(reply) but does not count it, because \(reason)"
    case .absent where row.isReadOnlyRequest:
      let replica: Replica? = world.pbftReplica(status.sender)
      guard replica?.hasPendingRead(named: row.request) == true,
        let deferralReason = replica?.reasonToDeferReads
      else { return "\(client) has no \(reply): \(status.sender) has not answered the READ" }
      return "\(status.sender) cannot answer the READ yet: \(formatter.reason(deferralReason))"
    default: return nil
    }
  }

  /// Describes the reply quorum, as in `3 replies needed (2f + 1 in one view)`.
  private func requirementText(_ quorumProgress: ReplyQuorumProgress) -> String {
    let formula: String =
      world.rulesOff.contains(quorumProgress.quorumRule)
      ? "rule \(quorumProgress.quorumRule.name) is disabled"
      : quorumProgress.cluster.replacingFormulas(
        in: quorumProgress.quorumRule == .replyQuorum ? "f + 1" : "2f + 1")
    let requiresSameView: Bool =
      quorumProgress.quorumRule == .tentativeQuorum && !world.rulesOff.contains(.tentativeSameView)
    return
      "\(quorumProgress.requiredCount) replies needed (\(formula)\(requiresSameView ? " in one view" : ""))"
  }
}
