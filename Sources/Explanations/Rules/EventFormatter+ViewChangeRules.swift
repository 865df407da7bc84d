internal import Language
import PBFT

extension EventFormatter {
  /// The rules of timers.
  func timer(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    let request = facts.request
    switch rule {
    case .timerOnRequest:
      return VerdictSentences(
        accepted: "\(request) is waiting to execute, so the timer runs for \(facts.duration)",
        refused:
          "the primary starts its own timer only after VIEW-CHANGEs from f = "
          + "\(cluster.faultsTolerated) of the other replicas"
      )
    case .timerStops:
      return VerdictSentences(
        accepted: "\(request) has been executed, so the timer stops",
        refused: "\(request) has not been executed, so the timer keeps running")
    case .timerCurrent:
      return VerdictSentences(accepted: "the expired timer is the one that was set most recently")
    case .timeout:
      let next = facts.viewLabel(.view) ?? "the next \(terms.view)"
      return VerdictSentences(
        accepted:
          "the timer expired in \(facts.ownView), so the replica \(terms.startsViewChange) \(next)",
        refused: "\(request) was executed in time, so no view change is needed")
    case .backOff:
      return VerdictSentences(
        accepted:
          "the timeout doubles with each consecutive view change and is \(facts.duration) for "
          + "\(facts.view)",
        refused: "the first view change uses the normal timeout of \(facts.duration)")
    default:
      return VerdictSentences(
        accepted: "the replica is still waiting, so it resends \(terms.resentMessages)",
        refused: "the replica is missing nothing, so it resends nothing")
    }
  }

  /// The rules of VIEW-CHANGE messages.
  func viewChange(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .viewChangeCurrent:
      return VerdictSentences(
        refused: "the message is for \(facts.view), but the receiver is already in \(facts.ownView)"
      )
    case .viewChangeOnce:
      return VerdictSentences(
        refused:
          "\(facts.replica) has already sent a VIEW-CHANGE, and another one counts only if it is "
          + "for a higher view"
      )
    case .stableProof:
      let proof = "\(facts.need(.stable)) matching signed CHECKPOINTs"
      return VerdictSentences(
        accepted: "the checkpoint proof for \(facts.n) is valid",
        refused: facts[.have].map {
          "the checkpoint proof for \(facts.n) needs \(proof) but has \($0)"
        }
          ?? "the checkpoint proof for \(facts.n) lacks the required \(proof)")
    case .preparedProofs:
      let proof = "a signed PRE-PREPARE and \(facts.need(.prepares)) matching signed PREPAREs"
      return VerdictSentences(
        accepted: "all prepared certificates are valid",
        // Enough signatures may be of the wrong view, or for a number outside the window or told twice.
        refused: facts.isEnough
          ? "the prepared certificate for \(facts.n) is invalid; certificates must be in order, "
            + "one per sequence number, within the watermarks, from an earlier view and proposed "
            + "by that view's primary"
          : "the prepared certificate for \(facts.n) is invalid, because it needs \(proof)")
    case .viewChangeCounts:
      let enough = facts.isEnough ? ", which is a quorum" : ""
      return VerdictSentences(
        accepted:
          "\(facts.tally(.quorum, "VIEW-CHANGEs for \(facts.view)"))\(enough)",
        refused: "a VIEW-CHANGE with an invalid proof or certificate does not count")
    case .join:
      let tally = facts.tally(.join, "VIEW-CHANGEs from other replicas for higher views")
      return VerdictSentences(
        accepted: "\(tally), so the replica joins the view change to \(facts.view)",
        refused: "\(tally), so the replica stays in \(facts.ownView)")
    default:
      let tally = facts.tally(.join, "other replicas")
      return VerdictSentences(
        accepted: "\(tally) request a higher view, \(facts.assurance)",
        refused: "\(tally) request a higher view, and all of them could be faulty")
    }
  }

  /// The rules of NEW-VIEW messages.
  func newView(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .newViewTimer:
      let tally: String = facts.tally(.quorum, "VIEW-CHANGEs for \(facts.view) or later")
      return VerdictSentences(
        accepted: "\(tally), so the replica waits up to \(facts.duration) for the NEW-VIEW",
        refused: "\(tally), so the timer for the NEW-VIEW has not started")
    case .newViewFromPrimary:
      return VerdictSentences(refused: "\(facts.replica) is not the primary of \(facts.view)")
    case .newViewCurrent:
      return VerdictSentences(
        refused: "the message is for \(facts.view), but the receiver is already in \(facts.ownView)"
      )
    case .newViewQuorum:
      return VerdictSentences(
        accepted: "\(facts.tally(.newView, "VIEW-CHANGEs")), so \(facts.view) starts",
        // V may hold one more that is not valid, or another one of the same sender.
        refused: facts.isEnough
          ? "the NEW-VIEW includes an invalid or duplicate VIEW-CHANGE besides the \(facts.have) "
            + "valid ones"
          : "\(facts.tally(.newView, "valid VIEW-CHANGEs from different replicas")), too few for "
            + "a NEW-VIEW"
      )
    case .newViewComputed:
      return VerdictSentences(
        accepted: "the NEW-VIEW's PRE-PREPAREs (O) follow from its VIEW-CHANGEs (V)\(span(facts))",
        refused:
          "the NEW-VIEW's PRE-PREPAREs (O) do not follow from its VIEW-CHANGEs (V)\(span(facts))")
    case .proofsInViewChange where settings.usesMACs:
      let count: String = pluralised(facts[.have] ?? 1, "prepared digest")
      return VerdictSentences(
        accepted: "the VIEW-CHANGE reports \(count) in P",
        refused: "P is empty, because nothing has prepared above the stable checkpoint")
    case .proofsInViewChange:
      let have: Int = facts[.have] ?? 1
      let count: String =
        have == 1 ? "the prepared certificate" : "the \(have) prepared certificates"
      return VerdictSentences(
        accepted: "the VIEW-CHANGE carries \(count) above the stable checkpoint",
        refused:
          "the VIEW-CHANGE carries no prepared certificates, because nothing has prepared above "
          + "the stable checkpoint"
      )
    case .highestView:
      let winner: String = facts.viewLabel(.need) ?? "a higher view"
      return VerdictSentences(
        accepted:
          "\(facts.n) is re-proposed from \(facts.view), the highest view with a prepared "
          + "certificate for it",
        refused:
          "the prepared certificate for \(facts.n) from \(facts.view) is superseded by one from "
          + "\(winner)"
      )
    default:
      return VerdictSentences(
        accepted: "\(facts.n) has no prepared certificate, so the null request fills it",
        refused: "\(facts.n) has a prepared certificate and needs no null request")
    }
  }

  /// min-s and max-s, where they are known.
  private func span(_ facts: RuleValueFormatter) -> String {
    guard let minS = facts[.minS], let maxS = facts[.maxS] else { return "" }
    return ", with min-s = \(minS) and max-s = \(maxS)"
  }
}
