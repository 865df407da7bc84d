internal import Language
internal import PBFT

extension EventFormatter {
  /// The rules for checking MACs and their keys, and for what a replica believes without proof.
  func authentication(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .ownWords:
      let forwarder: String = facts[.replica] == nil ? "a client" : facts.replica
      return VerdictSentences(
        accepted: "each VIEW-CHANGE in the NEW-VIEW is confirmed to come from its author",
        kept:
          "the receiver cannot verify \(facts.replica)'s VIEW-CHANGE in the NEW-VIEW, so it waits "
          + "for other replicas to acknowledge it",
        refused:
          "\(forwarder) forwarded the message, but a message with MACs counts only if it comes "
          + "from its author")
    case .keyCurrent:
      let (used, current): (String, String) = (facts.key(.have), facts.key(.need))
      return VerdictSentences(
        accepted: facts[.replica] == nil
          ? "the replica changes to \(current) and announces it in a signed NEW-KEY"
          : "the receiver now uses \(used) for its messages to \(facts.replica)",
        refused:
          "\(facts.replica) used \(used), but the receiver has changed to \(current), so it "
          + "resends its NEW-KEY")
    case .requestVouched:
      let tally: String = facts.tally(.vouching, "replicas")
      let problem: String = "\(facts.client)'s MAC is invalid here"
      return VerdictSentences(
        accepted: "\(problem), but \(tally) vouch for the request at \(facts.n)",
        kept: "\(problem), and only \(tally) vouch for the request, so the PRE-PREPARE waits")
    case .viewChangeAck:
      let tally: String = facts.count("acknowledgement", of: "of \(facts.replica)'s VIEW-CHANGE")
      let usable: String = facts.tally(.newView, "acknowledged VIEW-CHANGEs")
      return VerdictSentences(
        accepted: facts[.have] == 0
          ? "the sender confirms \(facts.replica)'s VIEW-CHANGE, but no other backup has yet"
          : tally,
        refused: "the receiver expects no acknowledgement of a VIEW-CHANGE from \(facts.replica)",
        notYet: facts[.replica] == nil
          ? "\(usable), so the new primary waits for more"
          : "\(tally), so the receiver cannot rely on it yet")
    default:
      let tally: String = facts.tally(.vouching, "matching DECIDED messages for \(facts.n)")
      return VerdictSentences(
        accepted: "\(tally), so the batch has committed",
        kept: "\(tally), and all of them could be from faulty replicas",
        refused: "decision forwarding is off, so the receiver does not use DECIDED messages")
    }
  }

  /// The rules by which a new view follows from the claims in VIEW-CHANGEs.
  func claims(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    let batch: String = "the batch claimed for \(facts.n) in \(facts.view)"
    switch rule {
    case .prePreparedSet:
      let count: String =
        facts[.have].map { pluralised($0, "pre-prepared digest") } ?? "its digests"
      return VerdictSentences(
        accepted: "the VIEW-CHANGE reports \(count) in Q",
        notYet: "Q is empty, because nothing is pre-prepared above the stable checkpoint")
    case .claimsInWindow:
      return VerdictSentences(
        accepted: "the claims in the VIEW-CHANGE are well formed",
        refused: malformedClaim(facts))
    case .checkpointChoice: return checkpointChoice(facts)
    case .noConflict:
      let tally: String = facts.tally(.newView, "VIEW-CHANGEs")
      return VerdictSentences(
        accepted: "\(tally) report nothing that conflicts with \(batch)",
        notYet: "only \(tally) report nothing that conflicts with \(batch), so it is not chosen")
    case .vouchedPrepared:
      let tally: String = facts.tally(.vouching, "replicas")
      return VerdictSentences(
        accepted: "\(tally) have pre-prepared \(batch), so the claim is not invented",
        notYet: "only \(tally) have pre-prepared \(batch), so the claim could be invented")
    case .bodyHeld:
      return VerdictSentences(
        accepted: "the new primary holds the requests that it re-proposes at \(facts.n)",
        notYet: "the new primary has only the digest for \(facts.n), so it fetches the requests")
    case .nullBelow:
      let tally: String = facts.tally(.newView, "VIEW-CHANGEs")
      return VerdictSentences(
        accepted: "\(tally) show that nothing prepared at \(facts.n), so no batch committed there",
        notYet:
          "only \(tally) show that nothing prepared at \(facts.n), so the new primary waits for more"
      )
    default:
      return VerdictSentences(
        accepted: "the null request at \(facts.n) may have committed, so it is re-proposed",
        notYet: "no batch is chosen at \(facts.n) or above, so the new view leaves it unused")
    }
  }

  /// A checkpoint can fail either count: the one reported is f + 1 holders or a quorum not beyond it.
  private func checkpointChoice(_ facts: RuleValueFormatter) -> VerdictSentences {
    let checkpoint: String = "the checkpoint at \(facts.n)"
    let held: String = "\(facts.tally(.vouching, "replicas")) hold \(checkpoint)"
    let isAboutHolders: Bool = (facts[.need] ?? 0) <= cluster.weak
    return VerdictSentences(
      accepted: "\(held), so the new view starts from it",
      notYet: isAboutHolders
        ? "only \(held), so it could be invented"
        : "only \(facts.tally(.newView, "replicas")) still have their log above \(checkpoint), so "
          + "the new view cannot start from it")
  }

  private func malformedClaim(_ facts: RuleValueFormatter) -> String {
    guard let n = facts[.n], let low = facts[.low], let high = facts[.high] else {
      return "the claims in the VIEW-CHANGE are malformed"
    }
    if n == low {
      return "the claims do not agree with the sender's stable checkpoint (h = \(low))"
    }
    return n < low || n > high
      ? "the claim for \(facts.n) is outside the sender's watermarks (h = \(low), H = \(high))"
      : "the claim for \(facts.n) is repeated or is not from an earlier view"
  }
}

extension RuleValueFormatter {
  /// `key 2`, or `a key`.
  fileprivate func key(_ quantity: Quantity) -> String {
    values[quantity].map { "key \($0)" } ?? "a key"
  }

  /// `2 acknowledgements of R1's VIEW-CHANGE (3 needed)`.
  fileprivate func count(_ noun: String, of subject: String) -> String {
    guard let have = values[.have], let need = values[.need] else { return "\(noun)s \(subject)" }
    return "\(pluralised(have, noun)) \(subject) (\(need) needed)"
  }
}
