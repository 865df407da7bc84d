internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says why requests succeed without a view change.
extension OutcomeFormatter {
  var reasonsInOneView: [String] {
    let down: [Principal] = interruptedReplicas
    let faults: [String] =
      (down.isEmpty ? [] : ["\(clause(down, "miss", "misses")) messages while down"]) + nodeFaults
      + networkFaults
    let defences: String = defences.prefix(2).joined(separator: ", and ")
    let main: String = [faults.joinedAsList(), defences].filter { !$0.isEmpty }.joined(
      separator: ", but ")
    let rules: [String] = disabledRules.map { $0 + ", but this run violates no invariant" }
    let clauses: [String] =
      rules
      + (faults.isEmpty ? loneTimeouts + [main] : [main] + loneTimeouts).filter { !$0.isEmpty }
      + restarts(in: 0...)
      + descriptions {
        $0 == .membersChanged
          || faults.isEmpty
            && [.checkpointStable, .readAnswered, .executedTentatively].contains($0)
      }
    guard clauses.isEmpty else { return clauses }
    let idleFaults: [String] = world.networkFaults.map { "`\($0.command.text)`" }
    if idleFaults.isEmpty, order == nil,
      outcome.comparison?.withDefaults.world.cluster == world.cluster
    {
      return []
    }
    return [
      idleFaults.isEmpty
        ? order ?? clusterSize : "nothing is lost or late, in spite of \(idleFaults.joinedAsList())"
    ]
  }

  /// The order of a few requests from different clients.
  private var order: String? {
    let count: Int = report.executed.count
    guard (2...4).contains(count), Set(report.executed.keys.map(\.client)).count == count else {
      return nil
    }
    let places: [String] = report.executed.sorted {
      ($0.value, $0.key.client) < ($1.value, $1.key.client)
    }.map { "\($0.key.client)'s at \($0.value.label)" }
    return
      "the \(formatter.terms.primary) chooses the order for all replicas: \(places.joinedAsList())"
  }

  /// What let the requests succeed in spite of the faults, the most specific first.
  private var defences: [String] {
    let fates: [RunFinding.Fate] = report.findings.compactMap {
      if case .network(let fate, _) = $0.kind { fate } else { nil }
    }
    let hasTimeout: Bool = report.findings.contains {
      switch $0.kind {
      case .timeout, .command(.fire(_, .viewChange)): true
      default: false
      }
    }
    var clauses: [String] =
      rejections.prefix(1).map(description)
      + descriptions { $0 == .repeatSkipped || $0 == .stateFetched }
    if let id = dispensableReplica {
      let hasCaughtUp: Bool =
        report[.stateFetched] == nil && !outcome.laggingReplicas.contains(id)
        && report.findings.contains {
          if case .lossRepaired = $0.kind { $0.nodes.contains(.replica(id)) } else { false }
        }
      return descriptions { $0 == .earlyVote && fates.contains(.delayed) } + [
        "the others are a quorum without \(id)"
      ] + clauses + (hasCaughtUp ? ["\(id) catches up from resent messages"] : [])
    }
    if involvedClients.contains(where: { world.fault(of: $0) == .twoOperations }),
      disabledRules.isEmpty
    {
      return [
        "only the one that is ordered first is executed, because both have the same timestamp"
      ]
    }
    if fates.contains(.delayed), !hasTimeout {
      return clauses + descriptions { $0 == .earlyVote } + [noTimeout]
    }
    clauses += descriptions { $0 == .requestResent } + descriptions { $0 == .replyResent }
    if report[.requestRelayed]?.step ?? .max < report[.executed]?.step ?? 0
      && report[.network(.lost, .request)] != nil
      || involvedClients.contains(where: {
        if case .onlyTo = world.fault(of: $0) { true } else { false }
      })
    {
      clauses += descriptions { $0 == .requestRelayed }
    }
    // A copy that arrives after the last result has not brought it about.
    if let repair, repair.step < report.lastResult?.step ?? .max {
      clauses.append("lost messages are sent again")
    }
    let kinds: [FaultKind] = world.guarantee.faults.flatMap(\.behaviours).compactMap {
      if case .misconduct(let fault) = $0 { fault.kind } else { nil }
    }
    if kinds.contains(.askForView), formatter.protocol.hasCertificates,
      !world.clusterView.isChanging
    {
      return clauses + [joinThreshold]
    }
    if report[.network(.duplicated, formatter.protocol.commitVoteKind)] != nil, !clauses.isEmpty,
      disabledRules.isEmpty
    {
      clauses.append("a repeated vote counts only once")
    }
    guard !report.requests.answered.isEmpty else { return clauses }
    if kinds.contains(.slow), !hasTimeout { return [noTimeout] }
    if kinds.contains(.lieToClients), formatter.protocol.hasCertificates,
      !world.rulesOff.contains(.replyQuorum)
    {
      return clauses + [
        "a client needs at least \(world.cluster.weakQuorum) matching replies (f + 1), so the result is correct"
      ]
    }
    if formatter.protocol.hasCertificates, disabledRules.isEmpty {
      clauses = kinds.uniqued().compactMap(safeguard) + clauses
    }
    // Such a primary may be part of the quorum itself.
    if kinds.contains(.withhold), world.currentPrimary.map(world.isFaulty) == true {
      return clauses + ["enough messages get through"]
    }
    let current: [ReplicaID] = world.correctReplicas.filter {
      !outcome.laggingReplicas.contains($0)
    }
    if rejections.isEmpty, report[.repeatSkipped] == nil,
      (world.cluster.quorum..<world.cluster.replicaCount).contains(current.count)
    {
      clauses.append("\(clause(current.map(Principal.replica), "are", "is")) a quorum")
    } else if clauses.isEmpty, fates.first == .held, !world.inFlight.contains(where: \.isHeld),
      Set(fates).count == 1
    {
      clauses.append("the hold ends in time")
    } else if clauses.isEmpty, let fate = fates.first {
      clauses.append(
        fate == .duplicated ? duplicateDefence : "enough messages get through")
      if let repair { clauses.append("later " + description(of: repair)) }
    }
    return clauses
  }

  /// The first repair of a lost protocol message.
  private var repair: RunFinding? {
    report.findings.first {
      if case .lossRepaired(let kind) = $0.kind {
        kind != .request && kind != .status
      } else {
        false
      }
    }
  }

  /// Returns the rule that makes a fault harmless without a message being rejected.
  private func safeguard(against kind: FaultKind) -> String? {
    switch kind {
    case .repeatVotes: "each sender's vote counts only once"
    case .wrongVotes: "only votes that match the proposal count"
    case .wrongCheckpoints: "a checkpoint needs \(world.cluster.quorum) matching CHECKPOINTs"
    case .bogusState: "a fetched state must match the checkpoint's digest"
    default: nil
    }
  }

  /// The one backup whose messages the network has affected, if the others need none of them.
  private var dispensableReplica: ReplicaID? {
    let affected: [RunFinding] = report.findings.filter {
      if case .network(let fate, _) = $0.kind { fate != .duplicated } else { false }
    }
    guard !affected.isEmpty, !report.requests.answered.isEmpty, world.guarantee.faults.isEmpty,
      report[.requestResent] == nil,
      world.cluster.replicaCount > world.cluster.quorum
    else { return nil }
    return world.correctReplicas.first { id in
      id != world.currentPrimary && outcome.laggingReplicas.allSatisfy { $0 == id }
        && affected.allSatisfy { [$0.senders, $0.nodes].contains([.replica(id)]) }
    }
  }

  private var loneTimeouts: [String] {
    let clusterView: ClusterView = world.clusterView
    if clusterView.isChanging {
      return ["the change to \(formatter.label(clusterView.view)) is unfinished"]
    }
    let ahead: [Principal] = clusterView.replicasAhead.map(Principal.replica)
    guard !ahead.isEmpty else { return [] }
    let reason: String =
      formatter.protocol.hasCertificates ? joinThreshold : "the others do not follow"
    return ["\(clause(ahead, "ask")) for a new \(formatter.terms.view), but \(reason)"]
  }

  private var duplicateDefence: String {
    guard disabledRules.isEmpty else { return "nothing is executed twice" }
    return report[.network(.duplicated, .request)] == nil
      ? "each sender counts only once, so nothing is executed twice"
      : "a repeated request is known by its timestamp, so nothing is executed twice"
  }

  private var joinThreshold: String {
    let count: Int = world.settings.voteThresholds.joinViewChange
    return "the others join only after \(count) replicas have asked"
      + (count == world.cluster.weakQuorum ? " (f + 1)" : "")
  }

  private var noTimeout: String {
    "no view-change timer runs out (T = \(world.settings.viewChangeTimeout.textInLargestUnit))"
  }

  private var clusterSize: String {
    let cluster: Cluster = world.cluster
    let isLarger: Bool = !cluster.hasMinimumSize && cluster.hasEnoughReplicas
    return
      "\(cluster.replicaCount) replicas \(isLarger ? "still " : "")tolerate f = \(cluster.faultsTolerated), with quorums of \(cluster.quorum)"
      + (world.settings.usesMACs ? "; with MACs, a request goes through the same three phases" : "")
  }
}
