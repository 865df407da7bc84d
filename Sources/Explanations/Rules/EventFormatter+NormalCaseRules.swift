internal import Language
internal import PBFT

extension EventFormatter {
  /// The rules of the three phases.
  func phase(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .fromPrimary:
      let primary =
        RuleValueFormatter.replica(facts[.need]).map { "\($0) is" } ?? "another replica is"
      return VerdictSentences(
        refused: "\(primary) the primary of \(facts.view), not \(facts.replica)")
    case .digestMatches:
      return VerdictSentences(
        refused:
          "the PRE-PREPARE gives digest \(facts.digest(.offered)), but its requests have digest "
          + "\(facts.digest(.held))"
      )
    case .requestsAuthentic where settings.requestsUseMACs:
      return VerdictSentences(
        refused: "a request in the message has no valid MAC from \(facts.client) for the receiver")
    case .requestsAuthentic:
      return VerdictSentences(refused: "a request in the message is not signed by \(facts.client)")
    case .onePrePrepare:
      let clash: String = facts[.held] == nil ? "a different request" : facts.digest(.held)
      return VerdictSentences(
        accepted: "this is the first PRE-PREPARE for \(facts.n)\(window(facts))",
        refused: "the receiver has already accepted \(clash) for \(facts.n) in this view")
    case .notFromPrimary:
      return VerdictSentences(
        refused: "\(facts.replica) is the primary of \(facts.view), and only backups send PREPAREs")
    case .prepareCounts:
      return VerdictSentences(
        accepted: facts.tally(.prepares, "matching PREPAREs"),
        refused: mismatch("PREPARE", facts))
    case .commitCounts:
      return VerdictSentences(
        accepted: facts.tally(.quorum, "matching COMMITs"),
        refused: mismatch("COMMIT", facts))
    case .voteBeforeProposal:
      return VerdictSentences(
        kept: "the PRE-PREPARE for \(facts.n) has not arrived, so the vote is buffered",
        refused: "the PRE-PREPARE for \(facts.n) has not arrived, so the vote is dropped")
    case .voteForOtherDigest:
      return VerdictSentences(
        kept:
          "the vote for \(facts.digest(.offered)) is stored but not counted, because the accepted "
          + "PRE-PREPARE is for \(facts.digest(.held))"
      )
    case .prePrepared:
      return VerdictSentences(
        accepted: "the PRE-PREPARE and its requests are in the log",
        refused:
          "the replica has only the digest for \(facts.n) and must fetch the requests before it "
          + "can pre-prepare"
      )
    case .prepared:
      return VerdictSentences(
        accepted: "\(facts.tally(.prepares, "matching PREPAREs")), "
          + facts.followed(by: "the request is prepared", of: rule),
        refused:
          "\(facts.tally(.prepares, "matching PREPAREs")), so the request is not prepared yet")
    case .primaryVotes:
      return VerdictSentences(
        accepted: "\(facts.tally(.prepares, "PREPAREs")) plus the PRE-PREPARE are enough",
        refused: "\(facts.tally(.prepares, "PREPAREs")) plus the PRE-PREPARE are not enough")
    case .committed:
      return VerdictSentences(
        accepted: "a prepared certificate and \(facts.tally(.quorum, "matching COMMITs")), "
          + facts.followed(by: "the request is committed", of: rule),
        refused: "\(facts.tally(.quorum, "matching COMMITs")), so the request is not committed yet")
    case .executeInOrder:
      let next: String =
        facts[.executed].map { ", starting with \(SequenceNumber($0).next.label)" } ?? ""
      let waits = "\(facts.n) must wait for all lower sequence numbers to execute\(next)"
      return VerdictSentences(
        accepted: "\(facts.n) is committed and all lower sequence numbers have been executed",
        kept: waits,
        refused: waits)
    default:
      return VerdictSentences(accepted: "\(facts.request) is executed for the first time")
    }
  }

  /// Why a vote that does not match the accepted PRE-PREPARE is not counted.
  private func mismatch(_ kind: String, _ facts: RuleValueFormatter) -> String {
    guard facts[.held] != nil else {
      return "the \(kind) does not count, because its digest does not match the PRE-PREPARE"
    }
    return
      "the \(kind) for \(facts.digest(.offered)) does not count, because the accepted PRE-PREPARE "
      + "is for \(facts.digest(.held))"
  }

  /// The watermarks that n lies between, where they are known.
  private func window(_ facts: RuleValueFormatter) -> String {
    guard let low = facts[.low], let high = facts[.high], let n = facts[.n], low < n, n <= high
    else { return "" }
    return ", within the watermarks (h = \(low), H = \(high))"
  }

  /// The rules of checkpoints.
  func checkpoint(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .checkpointInterval:
      let interval: String = "the checkpoint interval (\(facts.named("K", .interval)))"
      return VerdictSentences(
        accepted: "\(facts.n) is a multiple of \(interval)",
        refused: "\(facts.n) is not a multiple of \(interval)")
    case .checkpointCounts:
      return VerdictSentences(
        accepted: facts.tally(.stable, "matching CHECKPOINTs for \(facts.n)"),
        refused: "a second CHECKPOINT from \(facts.replica) for \(facts.n) does not count")
    case .stableCheckpoint:
      return VerdictSentences(
        accepted: "\(facts.tally(.stable, "matching CHECKPOINTs for \(facts.n)")), "
          + facts.followed(by: "the checkpoint is stable", of: rule),
        refused:
          "\(facts.tally(.stable, "matching CHECKPOINTs for \(facts.n)")), so the checkpoint is "
          + "not stable yet"
      )
    case .ownCheckpoint:
      let waits = "the replica has a checkpoint proof for \(facts.n) but has not executed that far"
      return VerdictSentences(
        accepted: "the replica has executed up to \(facts.n) itself", kept: waits, refused: waits)
    default:
      let end: String = facts[.low].map { "seq \($0)" } ?? facts.n
      let high: String = facts[.high].map { " (H = \($0))" } ?? ""
      return VerdictSentences(
        accepted: "the replica discards its log up to \(end) and advances its watermarks\(high)",
        refused: "\(facts.tally(.stable, "matching CHECKPOINTs")), so the replica keeps its log")
    }
  }

  /// The rules of fetching and of helping others.
  func catchingUp(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .stateTransfer:
      let behind = facts[.executed].map { ", having executed only up to seq \($0)" } ?? ""
      return VerdictSentences(
        accepted:
          "\(facts.tally(.vouching, "replicas")) report the checkpoint at \(facts.n), so the "
          + "replica fetches that state\(behind)",
        kept: "the replica lacks the state at \(facts.n), so the READ waits until it is fetched",
        refused:
          "\(facts.n) is not above \(facts.high), so the replica can catch up without a state "
          + "transfer"
      )
    case .checkpointVouched:
      let tally = facts.tally(.vouching, "replicas")
      return VerdictSentences(
        accepted: "\(tally) report the checkpoint at \(facts.n), \(facts.assurance)",
        refused: "\(tally) report the checkpoint at \(facts.n), and all of them could be faulty")
    case .dataWanted: return VerdictSentences(refused: "the receiver did not ask for this data")
    case .reconnect:
      return VerdictSentences(
        accepted: "the link to \(facts.replica) works again, so the replica sends its STATUS",
        refused: "the link to \(facts.replica) works in one direction only")
    case .dataDigest:
      return VerdictSentences(
        accepted: "the data has the requested digest, \(facts.digest(.held))",
        refused:
          "the data has digest \(facts.digest(.offered)), not the requested \(facts.digest(.held))")
    case .dataHeld:
      return VerdictSentences(
        accepted: "the receiver has the requested data for \(facts.n) and sends it",
        refused: "the receiver does not have the requested data for \(facts.n)")
    default:
      let kept = "the receiver resends nothing, because the rule \(rule.name) is disabled"
      let nothing: String = "the receiver has nothing that \(facts.replica) is missing"
      let resends: String = "the receiver resends what \(facts.replica) is missing"
      guard let count = facts[.have] else { return VerdictSentences(accepted: resends, kept: kept) }
      if `protocol`.toleratesOnlyCrashes {
        return VerdictSentences(accepted: count == 0 ? nothing : resends)
      }
      let messages: String = pluralised(count, "message")
      return VerdictSentences(
        accepted: count == 0
          ? nothing : "the receiver resends \(messages) that \(facts.replica) is missing",
        kept: kept, refused: nothing)
    }
  }
}
