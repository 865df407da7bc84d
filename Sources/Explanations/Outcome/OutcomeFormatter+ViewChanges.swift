internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says why the view changes, from the diagnosis of the state before each timeout.
extension OutcomeFormatter {
  private struct Cause {
    let clauses: [String]
    let facts: [Reason.Fact]

    var text: String { clauses.joinedAsList() }

    /// The replicas whose faults the text names.
    var culprits: [ReplicaID] {
      facts.compactMap {
        switch $0 {
        case .misbehaves(let id, _), .primary(let id, _, .misbehaves),
          .primary(let id, _, .crashed), .down(let id), .apart(let id, _):
          id
        default: nil
        }
      }
    }
  }

  /// The first timeout for each view that the cluster has reached or passed.
  private var timeouts: [(view: View, finding: RunFinding)] {
    report.findings.reduce(into: []) { timeouts, finding in
      guard case .timeout(let view, _) = finding.kind, view <= report.view,
        !timeouts.contains(where: { $0.view == view })
      else { return }
      timeouts.append((view, finding))
    }
  }

  var reasonsForViewChange: [String] {
    let (timeout, rejection): (RunFinding?, RunFinding?) = (
      timeouts.first?.finding, rejections.first
    )
    let events: [String] = [timeout, rejection].compactMap(\.self).sorted { $0.step < $1.step }.map(
      description)
    guard let first = timeout.flatMap({ cause(of: $0, besides: nil) }) else {
      return disabledRules + nodeFaults + networkFaults + events + joining + recovery(despite: [])
    }
    // Several candidates of Multi-Paxos time out for the same reason.
    let second: Cause? =
      rejection?.isRejectedNewView == true || formatter.protocol.hasBallots
      ? nil
      : timeouts.dropFirst().compactMap { cause(of: $0.finding, besides: first) }.first
    let named: [Principal] =
      (first.culprits + (second?.culprits ?? [])).map(Principal.replica)
      + (rejection?.senders ?? [])
    func wasDownAtTimeout(_ id: ReplicaID) -> Bool {
      world.isCrashed(id)
        && report.statesBeforeTimeouts.contains { $0.key <= report.view && $0.value.isCrashed(id) }
    }
    let unnamed: [Guarantee.Fault] = world.guarantee.faults.filter {
      ($0.wasEverByzantine && !$0.hasLostState || wasDownAtTimeout($0.replica))
        && !named.contains(.replica($0.replica))
    }
    return disabledRules + ["\(first.text), so \(events[0])" + progressDuringCensorship]
      + events.dropFirst()
      + (second.map { [$0.text] } ?? skippedView) + recovery(despite: unnamed)
  }

  /// Names the first view that was asked for, if it failed for a cause that has been named already.
  private var skippedView: [String] {
    guard let view = timeouts.first?.view, !startedViews.contains(view),
      !formatter.protocol.hasBallots, rejections.first?.isRejectedNewView != true
    else { return [] }
    return ["\(world.settings(of: view).primary(of: view)) fails to start \(formatter.label(view))"]
  }

  /// Says why forced timeouts of less than a quorum change the view (§4.5.2).
  private var joining: [String] {
    guard let (view, finding) = timeouts.first, formatter.protocol.hasCertificates,
      world.guarantee.faults.isEmpty, disabledRules.isEmpty,
      report[.timeout(view, isForced: false)] == nil,
      finding.nodes.count == world.cluster.weakQuorum
    else { return [] }
    return ["they are f + 1, so others join them"]
  }

  /// Serving other clients does not save a primary that censors one.
  private var progressDuringCensorship: String {
    let isCensoring: Bool = world.guarantee.faults.flatMap(\.behaviours).contains {
      if case .misconduct(let fault) = $0 { fault.kind == .censor } else { false }
    }
    guard isCensoring, let result = report[.answered], let timeout = timeouts.first?.finding,
      result.step < timeout.step, let served = report.requests.answered.first?.name,
      let n = report.executed[served]
    else { return "" }
    return ", although \(served.client) has been served at \(n.label)"
  }

  /// Describes the start of the last view, and the repairs before and after it.
  private func recovery(despite faults: [Guarantee.Fault]) -> [String] {
    // A reconfiguration also leads to a new view, but without a view change.
    let view: View = startedViews.last ?? report.view
    let end: Int = report[.viewStarted(view)]?.step ?? 0
    let start: Int = min(timeouts.first?.finding.step ?? 0, end)
    let healing: Int? = report[.command(.heal(nil))]?.step
    var clauses: [String] = restarts(in: start..<end)
    if let healing, (start..<end).contains(healing) { clauses.append("the links are healed") }
    for case .lossRepaired(let kind) in report.findings.map(\.kind)
    where healing == nil && kind.role(in: formatter.protocol) == .elect {
      clauses.append("lost \(kind.pluralName) are sent again")
    }
    clauses.append(
      (timeouts.count > 1 && !formatter.protocol.hasBallots ? backOff : "")
        + "\(world.settings(of: view).primary(of: view)) takes over"
        + (startedViews.count > 2 ? " after \(pluralised(startedViews.count, viewChangeNoun))" : "")
        + (faults.isEmpty ? "" : ", although \(faults.map(misbehaviour).joinedAsList())"))
    if let healing, healing > end, outcome.laggingReplicas.isEmpty {
      clauses.append(
        "once the links are healed, "
          + (returnOfOldPrimary ?? "the correct replicas are up to date"))
    }
    let effects: [RunFinding] = [.membersChanged, .nullExecuted, .rolledBack, .stateFetched]
      .compactMap {
        report[$0]
      }.filter { $0.step >= start }
    return clauses + restarts(in: end...) + effects.prefix(1).map(description)
  }

  /// Says that a primary which was cut off is now a backup, if that is so.
  private var returnOfOldPrimary: String? {
    guard let state = report.statesBeforeTimeouts.min(by: { $0.key < $1.key })?.value,
      let old = state.currentPrimary, old != world.currentPrimary,
      NetworkSummary(state).partitionSides.contains(where: {
        $0.map(\.principal) == [.replica(old)]
      }),
      world.correctReplicas.contains(old), world.summary(of: old).view == report.view
    else { return nil }
    return "\(old) learns of \(formatter.label(report.view)) and catches up"
  }

  private var backOff: String {
    guard let timeout = report.longestTimeout else { return "" }
    let verb: String = timeout == world.settings.viewChangeTimeout.doubled(1) ? "doubles" : "grows"
    return "the timeout \(verb) to \(timeout.textInLargestUnit), and "
  }

  private func cause(of timeout: RunFinding, besides earlier: Cause?) -> Cause? {
    guard case .timeout(let view, isForced: false) = timeout.kind,
      let state = report.statesBeforeTimeouts[view],
      case let diagnosis = Diagnosis(ofTimeoutIn: state), let wait = diagnosis.waits.first
    else { return nil }
    let causes: [Reason.Fact] = wait.causes.map(\.fact)
    if wait.isUnderWay, earlier == nil, nodeFaults.isEmpty, interruptedReplicas.isEmpty {
      return Cause(
        clauses: networkFaults(in: state) { _ in true } + [
          "the request takes longer than the timeout"
        ], facts: causes)
    }
    var (kinds, facts): ([Message.Kind], [Reason.Fact]) = ([], [])
    var hasNewCut: Bool = false
    let words: DiagnosisFormatter = DiagnosisFormatter(diagnosis, in: state, formatter)
    for fact in causes where earlier?.facts.contains(where: { words.isSameCause($0, fact) }) != true
    {
      switch fact {
      // A diagnosis follows one replica's wait, but the report knows all the links that were affected.
      case .message(let kind, _, _, .cut) where report[.network(.lost, kind)] != nil,
        .message(let kind, _, _, .lossy)
      where report[.network(.lost, kind)] != nil,
        .message(let kind, _, _, .heldOnLink) where report[.network(.held, kind)] != nil,
        .message(let kind, _, _, .copy(.onItsWay, _)) where report[.network(.delayed, kind)] != nil:
        kinds.append(kind)
        if case .message(_, _, _, .cut) = fact { hasNewCut = true }
      case .down(let id) where earlier?.culprits.contains(id) == true: break
      // A replica's own timeout is the effect, and not a cause.
      case .elsewhere(let id, _, _) where earlier != nil || timeout.nodes.contains(.replica(id)):
        break
      default: facts.append(fact)
      }
    }
    let texts: [String] = words.causeTexts(facts, separator: " and ")
    let text: String? =
      silentEquivocation(facts, in: state) ?? texts.first { $0.count <= 90 } ?? texts.last
    let clauses: [String] =
      [text].compactMap(\.self)
      + networkFaults(
        in: state, namesPartition: earlier == nil || hasNewCut, affecting: kinds.contains)
    let new: [String] = clauses.filter { earlier?.clauses.contains($0) != true }
    return new.isEmpty ? nil : Cause(clauses: new, facts: causes)
  }

  /// One of two conflicting requests may have enough votes to prepare, so the silence is what stops it.
  private func silentEquivocation(_ facts: [Reason.Fact], in state: World) -> String? {
    var equivocators: [ReplicaID] = []
    for fact in facts {
      switch fact {
      case .misbehaves(let id, .equivocation), .primary(let id, _, .misbehaves(.equivocation)):
        equivocators.append(id)
      case .votedOtherwise: break
      default: return nil
      }
    }
    guard Set(equivocators).count == 1, state.hasFallenSilent(equivocators[0]) else { return nil }
    return "\(equivocators[0]) proposes conflicting requests and then falls silent"
  }
}
