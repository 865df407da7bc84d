internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The clauses of an outcome's second sentence.
extension OutcomeFormatter {
  var reasons: [String] {
    switch outcome.ending {
    case .violated: reasonsForViolation
    case .stalled: reasonsForStall
    case .settled: startedViews.isEmpty ? reasonsInOneView : reasonsForViewChange
    }
  }

  private var reasonsForViolation: [String] {
    let guarantee: Guarantee = world.guarantee
    var clauses: [String] = disabledRules + nodeFaults
    if guarantee.byzantineCount > guarantee.byzantineFaultsTolerated {
      clauses.append(
        formatter.protocol.toleratesOnlyCrashes
          ? "\(world.protocolName) tolerates only crashes"
          : "that makes \(pluralised(guarantee.byzantineCount, "Byzantine replica")), but f = \(guarantee.byzantineFaultsTolerated)"
      )
    }
    return clauses + descriptions { if case .impersonation(_, true) = $0 { true } else { false } }
  }

  private var reasonsForStall: [String] {
    let running: [Principal] = world.members.replicas.filter { !world.isCrashed($0) }.map(
      Principal.replica)
    let quorum: Int = world.settings.voteThresholds.quorum
    let isExecuted: Bool = report.requests.waiting.allSatisfy(report.executed.keys.contains)
    if running.count < quorum, !isExecuted {
      return [
        running.isEmpty
          ? "every replica has crashed"
          : "only \(clause(running, "are", "is")) running, and a quorum is \(quorum)"
      ]
    }
    var clauses: [String] = disabledRules + nodeFaults + networkFaults
    if let high = outcome.reachedHighWatermark, !isExecuted {
      clauses.append("no new checkpoint becomes stable, so the log is full at H = \(high.number)")
    } else if isExecuted {
      clauses.insert("the request is executed, but the client gets too few matching replies", at: 0)
    } else if let rejection = rejections.first {
      clauses.append(description(of: rejection))
    } else if let missing {
      clauses.append(missing)
    }
    clauses += descriptions { $0 == .replyResent }
    let count: Int = startedViews.count
    if count > 0 {
      clauses.append("\(pluralised(count, viewChangeNoun)) \(count == 1 ? "does" : "do") not help")
    }
    return clauses
  }

  /// What the request lacks: before the view changes if they succeed, and else at the end.
  private var missing: String? {
    func text(_ wait: Wait) -> String? {
      switch wait.missing.fact {
      // The faults have been named already.
      case .primary(_, _, .crashed), .primary(_, _, .misbehaves): nil
      default: formatter.briefDescription(wait.missing.fact)
      }
    }
    if !startedViews.isEmpty,
      let state = report.statesBeforeTimeouts.min(by: { $0.key < $1.key })?.value,
      report.lastAdvance.step <= state.step, let wait = Diagnosis(of: state).waits.first
    {
      return text(wait).map { "before the timeout, " + $0 }
    }
    return outcome.diagnosis?.waits.first.flatMap(text)
  }

  var restarts: [String] {
    let restarted: [ReplicaID] = report.findings.compactMap { finding -> ReplicaID? in
      switch finding.kind {
      case .command(.restart(let id)), .command(.restartEmpty(let id)):
        world.isCrashed(id) ? nil : id
      default: nil
      }
    }.uniqued()
    if restarted.count > 2 { return [clause(restarted.map(Principal.replica), "restart")] }
    return restarted.map {
      "\($0) restarts" + (report[.command(.restartEmpty($0))] == nil ? "" : " with an empty disk")
        + (world.lastExecuted(of: $0) >= report.lastSequence ? " and catches up" : "")
    }
  }

  /// The messages of faulty nodes that were rejected or forged, a NEW-VIEW first.
  var rejections: [RunFinding] {
    let all: [RunFinding] = report.findings.filter {
      switch $0.kind {
      case .rejected, .impersonation: true
      default: false
      }
    }
    return all.filter(\.isRejectedNewView) + all.filter { !$0.isRejectedNewView }
  }

  var disabledRules: [String] {
    let rules: [Rule] = world.settings.rulesDisabledByUser
    guard !rules.isEmpty else { return [] }
    let (size, cluster): (Int, Cluster) = (world.settings.voteThresholds.quorum, world.cluster)
    let canMissEachOther: Bool = 2 * size - cluster.replicaCount <= cluster.byzantineFaultsTolerated
    return [
      EventFormatter.disabledClause(rules)
        + (canMissEachOther ? ", so two quorums of \(size) need not share a correct replica" : "")
    ]
  }

  var nodeFaults: [String] {
    let faults: [Guarantee.Fault] = world.guarantee.faults
    let crashed: [Principal] = faults.filter { $0.isCrashed && !$0.wasEverByzantine }.map {
      .replica($0.replica)
    }
    let clients: [String] = world.clients.map(\.id).compactMap { id in
      world.fault(of: id).map { "\(id) \($0.title(under: world.settings))" }
    }
    return (crashed.isEmpty ? [] : ["\(clause(crashed, "have", "has")) crashed"])
      + faults.filter { !crashed.contains(.replica($0.replica)) }.map(misbehaviour) + clients
  }

  /// Names a single faulty act, which the replica's state does not show, or else its lasting fault.
  func misbehaviour(_ fault: Guarantee.Fault) -> String {
    for case .command(let command) in report.findings.map(\.kind)
    where fault.behaviours.allSatisfy({ $0 == .silence }) {
      if case .forge(let forgery) = command, forgery.from == fault.replica {
        return "\(fault.replica) forges messages"
      }
      if command == .corruptState(fault.replica) {
        return "the state of \(fault.replica) is corrupted"
      }
    }
    return formatter.faultyReplicaClause(fault)
  }

  var networkFaults: [String] { networkFaults { _ in true } }

  /// Says what the network has done to some kinds of message.
  func networkFaults(affecting isIncluded: (Message.Kind) -> Bool) -> [String] {
    let sides: [[Principal]] = NetworkSummary(world).partitionSides.map {
      $0.filter(\.isReplica).map(\.principal)
    }
    return RunFinding.Fate.allCases.compactMap { fate in
      let findings: [RunFinding] = report.findings.filter {
        if case .network(fate, let kind) = $0.kind { isIncluded(kind) } else { false }
      }
      if findings.isEmpty { return nil }
      return fate == .lost && sides.count == 2 && !sides.contains([])
        ? "a partition separates \(names(sides[1])) from \(names(sides[0]))"
        : description(of: findings, fate)
    }
  }

  func descriptions(where isIncluded: (RunFinding.Kind) -> Bool) -> [String] {
    report.findings.filter { isIncluded($0.kind) }.map(description)
  }
}
