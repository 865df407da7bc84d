internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says why the view changes, from the diagnosis of the state before each timeout.
extension OutcomeFormatter {
  private struct Cause {
    let text: String
    /// The Byzantine replicas that the text names.
    var culprits: [ReplicaID] = []
  }

  var reasonsForViewChange: [String] {
    var timeouts: [(view: View, finding: RunFinding, cause: Cause?)] = []
    for finding in report.findings {
      guard case .timeout(let view, let isForced) = finding.kind, view <= report.view,
        !timeouts.contains(where: { $0.view == view })
      else { continue }
      timeouts.append(
        (view, finding, isForced ? nil : report.statesBeforeTimeouts[view].flatMap(cause)))
    }
    let (first, rejection): (Cause?, RunFinding?) = (timeouts.first?.cause, rejections.first)
    // Several candidates of Multi-Paxos time out for the same reason.
    let second: Cause? =
      rejection?.isRejectedNewView == true || formatter.protocol.hasBallots || first == nil
      ? nil : timeouts.compactMap(\.cause).first { $0.text != first?.text }
    let events: [String] = [timeouts.first?.finding, rejection].compactMap(\.self).sorted {
      $0.step < $1.step
    }.map(description)
    var clauses: [String] = nodeFaults + networkFaults + events
    var unnamed: [String] = []
    if let first {
      clauses =
        ["\(first.text), so \(events[0])"] + events.dropFirst()
        + (second.map { [$0.text] } ?? [])
      let named: [Principal] =
        (first.culprits + (second?.culprits ?? [])).map(Principal.replica)
        + (rejection?.senders ?? [])
      unnamed = world.guarantee.faults.filter {
        $0.wasEverByzantine && !$0.hasLostState && !named.contains(.replica($0.replica))
      }.map(misbehaviour)
    }
    let healing: RunFinding? = report[.command(.heal(nil))]
    let isHealedFirst: Bool = healing?.step ?? .max < report[.viewStarted(report.view)]?.step ?? 0
    if isHealedFirst, healing?.step ?? 0 > timeouts.first?.finding.step ?? 0 {
      clauses.append("the links are healed")
    }
    for case .lossRepaired(let kind) in report.findings.map(\.kind)
    where healing == nil && kind.role(in: formatter.protocol) == .elect {
      clauses.append("lost \(kind.pluralName) are sent again")
    }
    clauses.append(
      (timeouts.count > 1 && !formatter.protocol.hasBallots ? backOff : "")
        + "\(world.settings(of: report.view).primary(of: report.view)) takes over"
        + (startedViews.count > 2 ? " after \(pluralised(startedViews.count, viewChangeNoun))" : "")
        + (unnamed.isEmpty ? "" : ", although \(unnamed.joinedAsList())"))
    if healing != nil, !isHealedFirst, outcome.laggingReplicas.isEmpty {
      clauses.append("once the links are healed, the correct replicas are up to date")
    }
    return disabledRules + clauses + restarts
      + [.nullExecuted, .rolledBack, .stateFetched].compactMap { report[$0] }.filter {
        $0.step >= timeouts.first?.finding.step ?? 0
      }.prefix(1).map(description)
  }

  private func isPartOfEquivocation(_ cause: Reason) -> Bool {
    switch cause.fact {
    case .votedOtherwise, .misbehaves(_, .equivocation), .primary(_, _, .misbehaves(.equivocation)):
      true
    default: false
    }
  }

  private var backOff: String {
    guard let timeout = report.longestTimeout else { return "" }
    let verb: String = timeout == world.settings.viewChangeTimeout.doubled(1) ? "doubles" : "grows"
    return "the timeout \(verb) to \(timeout.textInLargestUnit), and "
  }

  private func cause(ofTimeoutIn state: World) -> Cause? {
    if (nodeFaults + networkFaults + restarts + disabledRules).isEmpty {
      return Diagnosis(of: state).waits.first?.isUnderWay == true
        ? Cause(text: "the request takes longer than the timeout") : nil
    }
    let diagnosis: Diagnosis = Diagnosis(of: state)
    guard let wait = diagnosis.waits.first else { return nil }
    var (kinds, culprits): ([Message.Kind], [ReplicaID]) = ([], [])
    for fact in wait.causes.map(\.fact) {
      switch fact {
      case .message(let kind, _, _, .cut), .message(let kind, _, _, .heldOnLink): kinds.append(kind)
      case .misbehaves(let id, _), .primary(let id, _, .misbehaves), .apart(let id, _):
        culprits.append(id)
      default: break
      }
    }
    if let id = culprits.first, state.hasFallenSilent(id),
      wait.causes.allSatisfy(isPartOfEquivocation), Set(culprits).count == 1
    {
      return Cause(
        text: "\(id) proposes conflicting requests and then falls silent", culprits: culprits)
    }
    // A diagnosis follows one replica's wait, but the report knows all the links that were affected.
    let losses: [String] =
      kinds.count == wait.causes.count && NetworkSummary(state).partitionSides.isEmpty
      ? networkFaults(affecting: kinds.contains) : []
    guard losses.isEmpty else { return Cause(text: losses.joinedAsList()) }
    let texts: [String] = DiagnosisFormatter(diagnosis, in: state, formatter).causeTexts(
      of: wait, separator: " and ")
    return (texts.first { $0.count <= 90 } ?? texts.last).map {
      Cause(text: $0, culprits: culprits)
    }
  }
}
