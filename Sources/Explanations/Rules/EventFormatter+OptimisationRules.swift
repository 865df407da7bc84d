internal import PBFT

extension EventFormatter {
  /// The rules of tentative execution and of counting replies under the optimisations (§5.1).
  func tentativeExecution(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .tentativePrepared:
      let lower: String = facts[.executed].map { SequenceNumber($0).next.label } ?? "a lower one"
      return VerdictSentences(
        accepted: "everything below \(facts.n) has committed, so it is executed tentatively",
        notYet: "\(facts.n) cannot be executed tentatively, because \(lower) has not committed")
    case .tentativeQuorum:
      let tally: String = facts.tally(.quorum, "matching replies")
      let tooFew: String = "\(tally), so the tentative result could still be rolled back"
      return VerdictSentences(
        accepted: facts.isEnough ? "\(tally), which is enough for a tentative result" : tooFew,
        notYet: tooFew)
    case .tentativeSameView:
      return VerdictSentences(
        accepted: "the tentative replies that count are all from one view",
        notYet:
          "the tentative reply from \(facts.view) does not count together with those from other "
          + "views")
    case .rollBack:
      return VerdictSentences(
        accepted: "\(facts.n) has not committed here, so its tentative execution is undone",
        notYet: "\(facts.n) has committed, so its tentative execution is final")
    case .digestReply:
      let replier: String = facts[.replica] == nil ? "the designated replica" : facts.replica
      return VerdictSentences(
        accepted: "the full result matches the digests from the other replicas",
        refused:
          "\(replier) did not send the result that the digests agree on, so the client asks all "
          + "replicas for it",
        notYet: "enough digests match, but the full result from \(replier) has not arrived")
    default:
      let tally: String = facts.tally(.quorum, "matching replies")
      return VerdictSentences(
        accepted: tally, notYet: "\(tally), so a later read could still miss this request")
    }
  }

  /// The rules of read-only requests (§5.1).
  func reading(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .onlyReads:
      return VerdictSentences(
        accepted: "\(facts.request) does not change the state",
        refused: "\(facts.request) must be ordered, so the replica does not answer it as a READ")
    case .readCommitted:
      return VerdictSentences(
        accepted: "the replica answers the READ without ordering it",
        kept: "\(facts.n) is executed only tentatively, so the READ waits until it commits")
    case .readAfterRollBack:
      return VerdictSentences(
        kept: facts[.n] == nil
          ? "the replica is changing to \(facts.ownView), so the READ waits for the NEW-VIEW"
          : "a client may have accepted a tentative result for \(facts.n), so the READ waits until "
            + "the replica has executed that far again")
    case .noReadsAtChange:
      return VerdictSentences(
        kept:
          "the replica's epoch ends at \(facts.n) and the new members may have executed more, so "
          + "the READ waits")
    default:
      let tally: String = facts.tally(.quorum, "matching answers to the READ")
      let problem: String =
        facts.isEnough ? "the full result did not arrive in time" : "only \(tally) arrived in time"
      return VerdictSentences(
        accepted: tally, refused: "\(problem), so the client resends it as an ordered request",
        notYet: "\(tally), so the result could still be stale")
    }
  }
}
