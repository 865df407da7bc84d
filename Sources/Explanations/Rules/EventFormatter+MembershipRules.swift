internal import Language
internal import PBFT

extension EventFormatter {
  /// The rules by which the members change.
  func membership(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .administratorAsks:
      return VerdictSentences(
        accepted: "the administrator requested the reconfiguration",
        refused: "\(facts.client) is not the administrator")
    case .changeForEpoch:
      let isOfNow = facts[.have] == facts[.need]
      return VerdictSentences(
        accepted: "the reconfiguration is for the current epoch",
        refused: isOfNow
          ? "a joining replica is unknown or already a member, or a leaving replica is not a member"
          : "the reconfiguration is for epoch \(facts.have), which is not the current epoch")
    case .oneChange:
      return VerdictSentences(
        accepted: "no other reconfiguration is pending",
        refused: "another reconfiguration is pending until \(facts.n) is executed")
    case .leastMembers:
      return VerdictSentences(
        accepted: "at least 4 members remain",
        refused: "\(facts.have) members could not tolerate any fault")
    case .changeAtCheckpoint:
      return VerdictSentences(
        accepted: "the new members take over after the checkpoint at \(facts.n)",
        kept: "the new members take over after \(facts.n), so the request waits for them",
        refused: "the current members order requests up to \(facts.n)")
    case .oldVotesVoid:
      let count = facts[.have] ?? 0
      return VerdictSentences(
        accepted: count == 0
          ? "there are no votes above \(facts.n) to discard"
          : "the replica discards the votes for \(pluralised(count, "sequence number")) "
            + "above \(facts.n)",
        refused:
          "\(facts.n) is past the end of the current "
          + "epoch\(facts[.high].map { " at seq \($0)" } ?? "")"
      )
    case .fillToCheckpoint:
      return VerdictSentences(
        accepted:
          "the primary fills \(facts.n) with the null request, so the reconfiguration need not "
          + "wait for client requests",
        refused: "\(facts.n) is already a checkpoint, so no null requests are needed")
    case .pendingWaits:
      return VerdictSentences(
        accepted:
          "a reconfiguration after \(facts.n) is pending, so the timer runs for \(facts.duration)",
        refused: "the replica is the primary and fills the log up to \(facts.n) itself")
    default: return epoch(rule, facts)
    }
  }

  private func epoch(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .stableHandOver:
      return VerdictSentences(
        accepted: "the checkpoint at \(facts.n) is stable, so the next epoch starts",
        refused:
          "the checkpoint at \(facts.n) is not stable yet, so the other members may still need "
          + "this replica"
      )
    case .sameEpoch:
      let other =
        RuleValueFormatter.replica(facts[.replica]).map { "\($0) is not a member in this epoch" }
        ?? "the receiver is in \(facts.ownView), and \(facts.view) belongs to a different epoch"
      return VerdictSentences(
        accepted: "from \(facts.view) onwards, only votes from members of the new epoch count",
        kept: "\(other), so the receiver asks for proof of the new membership", refused: other)
    case .epochProof:
      let tally = facts.tally(.stable, "CHECKPOINTs from the previous members")
      return VerdictSentences(
        accepted: "the new membership is proven, so the receiver moves to \(facts.view)",
        kept: "\(tally), but the receiver can still execute \(facts.n) itself",
        refused: "\(tally), so the membership of \(facts.view) is not proven")
    case .stayUntilTakenOver:
      let tally = facts.tally(.quorum, "new members")
      return VerdictSentences(
        accepted: "\(tally) have the state, so the departing replica can stop",
        refused: "\(tally) have the state, so the departing replica keeps serving it")
    case .oldKeysErased:
      return VerdictSentences(
        accepted: "the replica erases its key for the epoch before \(facts.view)",
        refused: "the replica needs its key until the next epoch starts")
    default:
      return VerdictSentences(
        accepted: "from \(facts.view) onwards, the client counts only replies from that epoch",
        refused:
          "the reply is not from a member of the client's epoch (the reply is for \(facts.view), "
          + "and the client is in \(facts.ownView))"
      )
    }
  }
}
