internal import PBFT

/// The rules of Multi-Paxos in sentences.
extension EventFormatter {
  func paxos(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .ballotOwner:
      let owner = RuleValueFormatter.replica(facts[.need]) ?? "another replica"
      return VerdictSentences(
        accepted: "\(facts.ballot) is new and belongs to the candidate",
        refused: "\(facts.ballot) belongs to \(owner), not to \(facts.replica)")
    case .promiseHigher:
      return VerdictSentences(
        accepted: "\(facts.ballot) is the highest so far, so the acceptor promises it",
        refused:
          "the acceptor has promised \(facts.ownBallot), which is higher than \(facts.ballot)")
    case .promiseKept:
      return VerdictSentences(
        accepted: "the acceptor has promised no ballot higher than \(facts.ballot)",
        refused:
          "the acceptor has promised \(facts.ownBallot), so it rejects proposals in \(facts.ballot)"
      )
    case .promiseDurable:
      let what =
        facts[.n].map { "the value accepted for seq \($0) in \(facts.ballot)" }
        ?? "the promise for \(facts.ballot)"
      return VerdictSentences(
        accepted: "\(what) is saved to disk",
        refused: "\(what) is not saved to disk, so a restart loses it")
    case .promiseTells:
      return VerdictSentences(
        accepted:
          "the acceptor reports the values it accepted from \(facts.n) onwards (\(facts.have) in all)",
        refused: "the acceptor has accepted nothing from \(facts.n) onwards")
    case .stepDown:
      return VerdictSentences(
        accepted: "\(facts.ballot) is higher than \(facts.ownBallot), so the replica steps down")
    case .nackTells:
      return VerdictSentences(accepted: "\(facts.ballot) supersedes \(facts.ownBallot)")
    case .duelBackOff:
      return VerdictSentences(
        accepted:
          "the replica waits longer after failed elections (\(facts.have) in a row)",
        refused: "the last election did not fail, so the replica uses the normal timeout")
    default: return paxosLeader(rule, facts)
    }
  }

  private func paxosLeader(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .majorityPromises:
      let tally = facts.tally(.newView, "PROMISEs")
      return VerdictSentences(
        accepted: "\(tally) for \(facts.ballot)",
        refused: facts[.need] == nil
          ? "the replica is not a candidate for \(facts.ballot)"
          : "\(tally), so the candidate is not the leader yet")
    case .highestBallotValue:
      return VerdictSentences(
        accepted:
          "\(facts.n) keeps the value from \(facts.ballot), the highest ballot reported in the promises",
        refused: "no promise reports a value for \(facts.n)")
    case .noOpFills:
      return VerdictSentences(
        accepted: "no promise reports a value for \(facts.n), so the leader proposes a no-op",
        refused: facts[.executed] == nil
          ? "a promise reports a value for \(facts.n), so a no-op is not needed"
          : "\(facts.n) is so far ahead of the log that no leader could fill the gap")
    case .oneValuePerBallot:
      return VerdictSentences(
        accepted: "the acceptor accepts the value for \(facts.n) in \(facts.ballot)")
    case .acceptedByMajority:
      let tally = facts.tally(.quorum, "ACCEPTEDs")
      return VerdictSentences(
        accepted: "\(tally), so the value is chosen",
        refused: facts[.need] != nil
          ? "\(tally), so the value is not chosen yet"
          : facts[.executed] == nil
            ? "the vote is for \(facts.ballot), in which this replica is not the leader"
            : "the leader has proposed nothing for \(facts.n) in this ballot")
    default:
      return VerdictSentences(
        accepted: "the values accepted in \(facts.ballot) up to \(facts.n) are chosen",
        refused:
          "the replica is missing values from \(facts.ballot) up to \(facts.n) and requests them")
    }
  }
}

extension RuleValueFormatter {
  /// `ballot 1.2`.
  var ballot: String { values[.view].map { "ballot \(View($0).name)" } ?? "its ballot" }
  var ownBallot: String {
    values[.ownView].map { "ballot \(View($0).name)" } ?? "its own ballot"
  }
}
