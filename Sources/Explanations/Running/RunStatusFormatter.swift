package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Puts the status of a running cluster into a bold line and a second one.
///
/// Neither names another request than the one in focus. Each array holds alternative texts, the
/// longest first. This is a class so that unoptimised closures do not copy the simulation.
package final class RunStatusFormatter {
  /// An older event is given with its time.
  private static let maxAgeWithoutTime: Duration = .seconds(2)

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

  /// The wait of the request in focus.
  private var wait: Wait? {
    diagnosis.diagnosis.waits.first { $0.goal == focus.request.map(WaitGoal.result) }
  }

  // MARK: The bold line

  package var headlines: [String] {
    obstacleSentence.map { [$0] } ?? stageClauses.map(world.asSentence)
  }

  package var obstacleSentence: String? {
    guard let obstacle = status.obstacle else { return nil }
    let words = ObstacleFormatter(members: world.members.replicas, wait: wait, formatter: formatter)
    guard case .tooFewVoters(let ids, let quorum) = obstacle, !ids.isEmpty else {
      return world.asSentence(words.clause(obstacle))
    }
    return "Only \(ids.with("send")) valid votes, short of a quorum of \(quorum)."
  }

  private var stageClauses: [String] {
    switch status.stage {
    case .serving: ["the cluster serves requests in \(formatter.label(world.clusterView.view))"]
    case .after(let event): dated(clauses(event), event)
    case .checkpoint(let event, let discarded): dated(clauses(event, discarding: discarded), event)
    case .beforeResend: causeClauses + ["the result takes longer than usual"]
    case .resent(let id, _):
      ["\(name(id)) has no result" + (resends(id) ? ", and resends to all replicas" : "")]
    case .viewChange(let change): [clause(change)]
    case .fetchingState(let id, let n): ["\(id) fetches the state of checkpoint \(n.number)"]
    }
  }

  private func dated(_ clauses: [String], _ event: MajorEvent) -> [String] {
    guard status.overdueRequest == nil, isOutdated(event) else { return clauses }
    return clauses.map { "at \(formatter.secondsText(event.time)): \($0)" }
  }

  /// Returns whether an event is old, or is a checkpoint whose watermarks have moved on at some replica.
  private func isOutdated(_ event: MajorEvent) -> Bool {
    if world.now > event.time + Self.maxAgeWithoutTime { return true }
    guard case .stableCheckpoint(_, _, let watermarks) = event.kind else { return false }
    return world.pbftReplicas.contains { $0.lowWatermark > watermarks.lowerBound }
  }

  private var causeClauses: [String] {
    guard let wait else { return [] }
    let n = focus.sequence
    let equivocator = world.currentPrimary.flatMap {
      world.conflictingProposals(of: $0)?.sequence == n ? $0 : nil
    }
    guard let equivocator else { return causes(of: wait) }
    return [
      "the \(formatter.terms.primary) \(equivocator) has proposed conflicting requests at \(n.label)"
    ]
  }

  /// Leaves out the causes that would name another sequence number than the one in focus.
  private func causes(of wait: Wait) -> [String] {
    diagnosis.causeTexts(of: wait.withoutConflicts(otherThanAt: focus.sequence))
  }

  private func clauses(
    _ event: MajorEvent, discarding discarded: ClosedRange<SequenceNumber>? = nil
  ) -> [String] {
    switch event.kind {
    case .command(let events): return clauses(forCommandIn: events)
    case .viewRequest(let id, let view, _): return ["\(id) asks for \(formatter.label(view))"]
    case .viewEntry(let id, let view):
      return ["\(id) starts \(formatter.label(view)) as the new \(formatter.terms.primary)"]
    case .stateTransfer(let id, let n):
      return ["\(id) catches up to checkpoint \(n.number) by state transfer"]
    case .rejection(let id, let kind, let sender, .voteForOtherDigest):
      return [
        "\(id) does not count \(sender)'s \(kind.rawValue), which does not match the proposal"
      ]
    case .rejection(let id, let kind, let sender, let rule):
      let clause = "\(id) rejects \(sender)'s \(kind.rawValue)"
      return formatter.briefReasons(rejectedBy: rule).prefix(1).map { "\(clause) (\($0))" } + [
        clause
      ]
    case .stableCheckpoint(_, let n, let watermarks):
      let stable = "checkpoint \(n.number) is stable"
      guard let discarded else { return [stable] }
      let last = discarded.upperBound
      let entries =
        discarded.lowerBound == last
        ? last.label : "\(discarded.lowerBound.label) to \(last.number)"
      let move =
        "the watermarks move to \(watermarks.lowerBound.number) and \(watermarks.upperBound.number)"
      return [
        "\(stable). \(replicas(discardingUpTo: last)) discard \(entries), and \(move)",
        "\(stable), and \(move)", stable,
      ]
    }
  }

  /// A fault is given in the present tense, because the line stays while the fault acts.
  private func clauses(forCommandIn events: [TraceEvent]) -> [String] {
    for case .fault(let command) in events.lazy.map(\.kind) where command.isFault {
      return [formatter.clause(for: command)]
    }
    return Narrator(world).clauses(events)
  }

  private func replicas(discardingUpTo n: SequenceNumber) -> String {
    if world.haveAllDiscarded(upTo: n) { return "The replicas" }
    return world.pbftReplicas.filter { $0.lowWatermark >= n }.map(\.id).names
  }

  private func clause(_ change: RunStatus.ViewChange) -> String {
    let view = formatter.label(change.view)
    switch change.trigger {
    case .rotation: return "\(change.askers.with("start")) a regular change to \(view)"
    case .otherReplicas: return "\(change.askers.with("ask")) for \(view)"
    case .timeout:
      let subject =
        change.areAllBackups ? "the \(formatter.terms.backup)s time" : change.askers.with("time")
      let join = change.joiners.isEmpty ? "" : "; \(change.joiners.with("join")) in"
      return "\(subject) out, and \(agreeing("ask", with: change.askers.count)) for \(view)" + join
    }
  }

  // MARK: The second line

  /// Nil if the usual waiting line says what there is to say.
  package var details: [String]? {
    if status.obstacle != nil { return detailsOfStall }
    switch status.stage {
    case .beforeResend(let id): return [clause(waiting: id)]
    case .resent(_, let timers) where !timers.isEmpty:
      return ["\(timers.with("run")) \(timers.count == 1 ? "its timer" : "their timers")"]
    case .viewChange(let change): return clause(aboutPrimaryOf: change).map { [$0] }
    default: return status.lag.map(texts)
    }
  }

  /// The bold line names the obstacle, so the cause and the stage move here.
  private var detailsOfStall: [String] {
    var stage = stageClauses[0]
    if case .beforeResend(let id) = status.stage { stage = clause(waiting: id) }
    if case .viewChange(let change) = status.stage, let votes = clause(aboutPrimaryOf: change) {
      stage += ". " + votes
    }
    if reproposalCount > 0 {
      stage += ", and re-proposes \(pluralised(reproposalCount, "sequence number"))"
    }
    let sentence = world.asSentence(stage)
    return (causesOfFullLog + causeClauses).map { "\(world.asSentence($0)) \(sentence)" } + [
      sentence
    ]
  }

  /// The votes on these take a while, and are not in the waiting request's diagram (§4.4).
  private var reproposalCount: Int {
    guard case .after(let event) = status.stage, case .viewEntry(let id, _) = event.kind else {
      return 0
    }
    return world.pbftReplica(id)?.newView?.prePrepares.count ?? 0
  }

  /// The wait itself leads only to the CHECKPOINTs that the primary lacks.
  private var causesOfFullLog: [String] {
    guard case .fullLog = status.obstacle else { return [] }
    let faults = world.networkFaults.map(\.command).filter {
      $0.linkPattern?.filter.kind == .checkpoint
    }
    guard !faults.isEmpty else { return [] }
    return [faults.map(FaultFormatter(formatter: formatter).clause).joined(separator: "; ")]
  }

  private func clause(waiting id: ClientID) -> String {
    "\(name(id)) waits for a result" + (resends(id) ? ", and will resend to all replicas" : "")
  }

  private func clause(aboutPrimaryOf change: RunStatus.ViewChange) -> String? {
    let settings = world.settings(of: change.view)
    let needed = settings.voteRequirement(for: .newView).effectiveCount
    guard let count = change.voteCount, count < needed else { return nil }
    return
      "\(settings.primary(of: change.view)) has \(count) of \(Message.Kind.viewChange.counted(needed))"
  }

  private func texts(_ lag: RunStatus.Lag) -> [String] {
    let behind = "\(lag.replica) is \(lag.count) behind the others"
    return (lag.wait.map(causes) ?? []).map { "\(behind): \($0)" } + [behind]
  }

  /// The user may have selected another request than the one that waits.
  private func name(_ id: ClientID) -> String {
    status.overdueRequest == focus.request ? id.description : "A client"
  }

  private func resends(_ id: ClientID) -> Bool {
    !world.rulesOff.contains(.rebroadcast) && world.fault(of: id) == nil
  }
}
