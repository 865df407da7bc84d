internal import Language
internal import PBFT

/// The rules of Viewstamped Replication in sentences, and those that it shares with Multi-Paxos.
extension EventFormatter {
  func viewstamped(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .majority:
      let tally = facts.tally(.quorum, "votes")
      return VerdictSentences(
        accepted: "\(tally), and any two majorities share a replica",
        refused: "\(tally), which is not a majority yet")
    case .firstReply:
      return VerdictSentences(accepted: "the client accepts the result in the first reply")
    case .logInOrder:
      return VerdictSentences(
        accepted: "the log is complete up to \(facts.n)",
        kept:
          "\(facts.n) arrived out of order, so the replica buffers it and requests the missing entries"
      )
    case .prepareOkCounts:
      return VerdictSentences(
        accepted: facts.tally(.prepares, "PREPARE-OKs"),
        refused: facts[.view] == facts[.ownView]
          ? "only the primary counts PREPARE-OKs" : facts.otherView)
    case .committedByMajority:
      let tally = facts.tally(.prepares, "PREPARE-OKs")
      return VerdictSentences(
        accepted: "\(tally), so the request is committed",
        refused: "\(tally), so the request is not committed yet")
    case .commitTold:
      return VerdictSentences(
        accepted: "the \(terms.primary) reports that everything up to \(facts.n) is decided")
    default: return viewstampedViewChange(rule, facts)
    }
  }

  private func viewstampedViewChange(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences
  {
    let log = "the log of \(facts.replica) (last normal in \(facts.view), ending at \(facts.n))"
    switch rule {
    case .viewChangingSilent:
      return VerdictSentences(
        accepted: "the replica is active in its view",
        refused: "the replica has left \(facts.view) and no longer accepts messages from that view")
    case .oneVoiceCalls:
      return VerdictSentences(
        accepted: "another replica is changing to \(facts.view), so this replica joins",
        refused: "one message is not enough to move the replica to \(facts.view)")
    case .twoExchanges:
      let tally = facts.tally(.prepares, "other replicas in \(facts.view)")
      return VerdictSentences(
        accepted: tally, refused: "\(tally), so the replica does not send its log yet")
    case .doViewChangeQuorum:
      let tally = facts.tally(.newView, "DO-VIEW-CHANGEs")
      return VerdictSentences(
        accepted: tally, refused: "\(tally), so \(facts.view) cannot start yet")
    case .latestNormalView:
      return VerdictSentences(
        accepted: "\(log) is the most recent", refused: "\(log) is not selected")
    case .lastNormalOnNormal:
      return VerdictSentences(
        accepted:
          "the replica has normal status in \(facts.view), which becomes its last normal view",
        refused:
          "the replica is changing to \(facts.view), so its last normal view is still \(facts.ownView)"
      )
    case .highestCommit:
      return VerdictSentences(
        accepted: "\(facts.replica) has executed up to \(facts.n), the highest reported",
        refused: "\(facts.replica) has executed only up to \(facts.n)")
    case .startViewOnce: return VerdictSentences(accepted: "\(facts.view) starts at this replica")
    default: return viewstampedRecovery(rule, facts)
    }
  }

  private func viewstampedRecovery(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .recoveringSilent:
      return VerdictSentences(
        accepted: "the replica has recovered, so it votes and replies again",
        refused:
          "the replica lost its state and does not vote or reply until it has recovered")
    case .recoveryNonce:
      return VerdictSentences(
        accepted: "the response belongs to the current recovery",
        refused: "the response is for recovery \(facts[.have] ?? 0), but the current recovery is "
          + "\(facts[.need] ?? 0)")
    case .recoveryQuorum:
      let tally = facts.tally(.quorum, "responses")
      return VerdictSentences(
        accepted: "\(tally), including one from the primary of \(facts.view)",
        refused: facts.isEnough
          ? "\(tally), but none from the primary of \(facts.view)" : "\(tally)")
    case .viewSurvives:
      return VerdictSentences(
        accepted:
          "\(facts.view) is not below \(facts.ownView), the highest view the replica entered before",
        kept:
          "the sender had reached \(facts.view), which is above \(facts.ownView), so this replica starts a view change",
        refused:
          "\(facts.view) is below \(facts.ownView), which the replica entered before, so the other "
          + "replicas must reach that view first")
    case .stateFromNormal:
      return VerdictSentences(
        accepted: "the replica has normal status in \(facts.view), so it sends its log",
        refused: facts[.view] == facts[.ownView]
          ? "the replica does not have normal status, so it has no log for \(facts.view) to send"
          : facts.otherView)
    default:
      return VerdictSentences(
        accepted: "the missing log entries have arrived, up to \(facts.n)",
        refused: "the received entries would leave a gap in the replica's log")
    }
  }

  /// Why a message of VR or Multi-Paxos changes nothing.
  func crashTolerantRedundancyReason(_ rule: Rule, _ facts: RuleValueFormatter) -> String {
    switch rule {
    case .firstReply: "the client already has its result"
    case .logInOrder: "the log already contains \(facts.n)"
    case .prepareOkCounts, .acceptedByMajority: "\(facts.n) is already decided"
    case .commitTold, .commitOwnBallot:
      "the replica has already executed up to "
        + (facts[.executed].map { "seq \($0)" } ?? "that point")
    case .oneVoiceCalls, .startViewOnce: "the replica has already entered \(facts.view)"
    case .transferKeepsLog, .recoveryNonce: "the replica is no longer waiting for this response"
    case .promiseHigher: "the acceptor has already promised \(facts.ballot)"
    case .majorityPromises: "the replica is already the leader of \(facts.ballot)"
    case .oneValuePerBallot: "the acceptor has already accepted this value for \(facts.n)"
    case .stepDown: "the replica is not the leader"
    case .nackTells: "\(facts.ballot) is not higher than the ballot already promised"
    default: "the message contains nothing new"
    }
  }
}
