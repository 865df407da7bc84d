package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// How replies count under tentative execution, fast reads and digest replies (§5.1).
extension QuorumFormatter {
  /// Describes how many of the required replies a client has; nil unless the cluster uses an
  /// optimisation of section 5.
  package func summary(of row: ReplyRow) -> String? {
    guard let count = row.count else { return nil }
    let start: String =
      "\(row.request) has \(min(row.tally.have, count.need)) of \(requirement(count))"
    guard !row.isAccepted, count.hasOnlyDigests else { return start }
    return start + ", but only digests, so it still needs the result itself"
  }

  /// Describes a reply's status when it depends on an optimisation of §5.1; nil if the ordinary
  /// description applies.
  func sentence(_ status: VoteStatus, in row: ReplyRow, named reply: String) -> String? {
    guard let count = row.count else { return nil }
    let client: ClientID = row.request.client
    switch status.state {
    case .counts: return "\(client) counts the \(reply) towards \(requirement(count))"
    case .otherDigest:
      guard let senderReply = row.replies[status.sender.index],
        count.replies.contains(where: senderReply.hasSameResult)
      else { return nil }
      let reason: String =
        row.isRead
        ? "it reports another write of the key than the other answers"
        : count.rule == .tentativeQuorum
          ? "the other tentative replies are not from view \(senderReply.view.name)"
          : "the committed replies are enough"
      return "\(client) has the \(reply) but does not count it, because \(reason)"
    case .absent where row.isRead:
      let replica: Replica? = world.pbft(status.sender)
      guard replica?.isHolding(read: row.request) == true,
        let obstacle = replica?.reasonToDeferReads
      else { return "\(client) has no \(reply): \(status.sender) has not answered the READ" }
      return "\(status.sender) cannot answer the READ yet: \(formatter.reason(obstacle))"
    default: return nil
    }
  }

  /// Describes the reply quorum, as in `3 replies needed (2f + 1 in one view)`.
  private func requirement(_ count: ReplyCount) -> String {
    let formula: String =
      world.rulesOff.contains(count.rule)
      ? "rule \(count.rule.name) is disabled"
      : count.cluster.replacingFormulas(in: count.rule == .replyQuorum ? "f + 1" : "2f + 1")
    let requiresSameView: Bool =
      count.rule == .tentativeQuorum && !world.rulesOff.contains(.tentativeSameView)
    return "\(count.need) replies needed (\(formula)\(requiresSameView ? " in one view" : ""))"
  }
}
