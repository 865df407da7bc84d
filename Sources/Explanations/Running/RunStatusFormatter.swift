package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Puts the claims about a running cluster into words, without drawing conclusions of its own.
///
/// Each array holds alternative texts, the longest first. This is a class so that unoptimised
/// closures do not copy the simulation.
package final class RunStatusFormatter {
  package let status: RunStatus
  private let focus: RequestFocus
  private let diagnosis: DiagnosisFormatter

  /// The diagnosis must be that of the request which has waited longest.
  package init(_ status: RunStatus, focus: RequestFocus, _ diagnosis: DiagnosisFormatter) {
    self.status = status
    self.focus = focus
    self.diagnosis = diagnosis
  }

  private var world: World { diagnosis.world }
  private var formatter: EventFormatter { diagnosis.formatter }

  package var headlines: [String] { sentences(status.headline) }

  package var obstacleSentence: String? { status.obstacle.map { world.asSentence(clause($0)) } }

  /// Nil if the usual waiting line says what there is to say.
  package var details: [String]? {
    guard let first = status.details.first.map(sentences) else { return nil }
    let others: [String] = status.details.dropFirst().compactMap { sentences($0).first }
    return (first.map { ([$0] + others).joined(separator: " ") } + first).uniqued()
  }

  private func sentences(_ claim: RunClaim) -> [String] { clauses(claim).map(world.asSentence) }

  private func clauses(_ claim: RunClaim) -> [String] {
    switch claim {
    case .inView(let view): ["the cluster is in \(formatter.label(view))"]
    case .noneOverdue(let interval):
      ["the clients send a request every \(interval.textInLargestUnit), and none is overdue"]
    case .slowResults(hasResend: false):
      ["requests take longer, but less than the timeout, so the \(formatter.terms.view) stays"]
    case .slowResults:
      ["clients have to resend, but no replica times out, so the \(formatter.terms.view) stays"]
    case .linkFaults(let commands):
      [commands.map(formatter.clause).joined(separator: "; "), "several links are faulty"]
    case .lag(let id, let count, let wait):
      (wait.map(diagnosis.causeTexts) ?? []).map { "\(id) is \(count) behind the others: \($0)" }
        + ["\(id) is \(count) behind the others"]

    case .command(let events): clauses(forCommandIn: events)
    case .rejection(let id, let kind, let sender, .voteForOtherDigest):
      ["\(id) does not count \(sender)'s \(kind.rawValue), which does not match the proposal"]
    case .rejection(let id, let kind, let sender, let rule):
      (formatter.briefReasons(rejectedBy: rule).prefix(1).map { " (\($0))" } + [""]).map {
        "\(id) rejects \(sender)'s \(kind.rawValue)" + $0
      }
    case .checkpoint(let checkpoint): clauses(checkpoint)
    case .viewStart(let id, let view):
      ["\(id) starts \(formatter.label(view)) as the new \(formatter.terms.primary)"]
    case .lateEntry(let id, let view, let wasPrimary):
      [
        "\(id) learns of \(formatter.label(view))"
          + (wasPrimary ? ", and is now a \(formatter.terms.backup)" : "")
      ]
    case .stateTransfer(let id, let n):
      ["\(id) catches up to checkpoint \(n.number) by state transfer"]

    case .overdue: ["the result takes longer than usual"]
    case .cause(let wait): diagnosis.causeTexts(of: wait)
    case .conflict(let conflict):
      [
        "the \(formatter.terms.primary) \(conflict.primary) has proposed conflicting requests at \(conflict.sequence.label)"
      ]
    case .obstacle(let obstacle): [clause(obstacle)]
    case .waits(let id, let time):
      [
        "\(name(id)) waits for a result"
          + (time.map { ", and resends if it has none at \(formatter.secondsText($0))" } ?? "")
      ]
    case .resent(let id, let isToAll):
      ["\(name(id)) has no result" + (isToAll ? ", and resends to all replicas" : "")]
    case .timersRun(let ids): [ids.with("run their timers", "runs its timer")]
    case .fetchingState(let id, let n): ["\(id) fetches the state of checkpoint \(n.number)"]

    case .viewChange(let change): [clause(change)]
    case .unresolvedConflict(let conflict):
      [
        "\(conflict.primary) gave \(letters(conflict.digests)) the same number, and \(none(of: conflict)) was executed in time"
      ]
    case .votes(let id, _, let count, let needed):
      ["\(id) has \(count) of \(Message.Kind.viewChange.counted(needed))"]
    case .resolvedConflict(let conflict, _, let kept): [clause(conflict, keeping: kept)]
    case .reproposals(_, let count): ["it re-proposes \(pluralised(count, "sequence number"))"]
    }
  }

  private func clause(_ obstacle: Obstacle) -> String {
    if case .tooFewVoters(let ids, let quorum) = obstacle, !ids.isEmpty {
      return "only \(ids.with("send")) valid votes, short of a quorum of \(quorum)"
    }
    return ObstacleFormatter(members: world.members.replicas, wait: nil, formatter: formatter)
      .clause(obstacle)
  }

  /// A fault is given in the present tense, because the line stays while the fault acts.
  private func clauses(forCommandIn events: [TraceEvent]) -> [String] {
    for case .fault(let command) in events.lazy.map(\.kind) where command.isFault {
      return [formatter.clause(for: command)]
    }
    return Narrator(world).clauses(events)
  }

  private func clauses(_ checkpoint: RunClaim.Checkpoint) -> [String] {
    let stable: String = "checkpoint \(checkpoint.sequence.number) is stable"
    guard let discarded = checkpoint.discarded else { return [stable] }
    let last: SequenceNumber = discarded.upperBound
    let entries: String =
      discarded.lowerBound == last ? last.label : "\(discarded.lowerBound.label) to \(last.number)"
    let move: String =
      "the watermarks move to \(checkpoint.watermarks.lowerBound.number) and \(checkpoint.watermarks.upperBound.number)"
    return [
      "\(stable). \(checkpoint.discarders?.names ?? "The replicas") discard \(entries), and \(move)",
      "\(stable), and \(move)", stable,
    ]
  }

  private func clause(_ change: RunClaim.ViewChange) -> String {
    let view: String = formatter.label(change.view)
    let ask: String = "\(agreeing("ask", with: change.askers.count)) for \(view)"
    switch change.cause {
    case .regularChange: return "\(change.askers.with("start")) a regular change to \(view)"
    case .joinedOtherReplicas: return "\(change.askers.names) \(ask)"
    case .rejection: return "\(change.askers.with("reject")) the NEW-VIEW, and \(ask)"
    case .timeout:
      let subject: String =
        change.areAllBackups ? "the \(formatter.terms.backup)s time" : change.askers.with("time")
      let join: String = change.joiners.isEmpty ? "" : "; \(change.joiners.with("join")) in"
      return "\(subject) out, and \(ask)" + join
    }
  }

  private func clause(_ conflict: RunClaim.Conflict, keeping kept: Digest?) -> String {
    guard let kept else {
      return "of \(letters(conflict.digests)), \(none(of: conflict)) keeps the number"
    }
    let others: [Digest] = conflict.digests.filter { $0 != kept }
    return
      "\(formatter.name(of: kept)) was prepared, and keeps the number; \(letters(others)) \(agreeing("lose", with: others.count)) it"
  }

  private func letters(_ digests: [Digest]) -> String { digests.map(formatter.name).joinedAsList() }

  private func none(of conflict: RunClaim.Conflict) -> String {
    conflict.digests.count == 2 ? "neither" : "none"
  }

  /// The user may have selected another request than the one that waits.
  private func name(_ id: ClientID) -> String {
    status.overdueRequest == focus.request ? id.description : "a client"
  }
}
