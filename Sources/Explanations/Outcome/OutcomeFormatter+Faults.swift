internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Names the faults of a run.
extension OutcomeFormatter {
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
    let names: String = rules.map { "`\($0.name)`" }.joinedAsList()
    return [
      (rules.count == 1 ? "the rule \(names) is disabled" : "the rules \(names) are disabled")
        + (canMissEachOther ? ", so two quorums of \(size) need not share a correct replica" : "")
    ]
  }

  var nodeFaults: [String] {
    let faults: [Guarantee.Fault] = world.guarantee.faults
    let crashed: [Principal] = faults.filter { $0.isCrashed && !$0.wasEverByzantine }.map {
      .replica($0.replica)
    }
    let clients: [String] = involvedClients.compactMap { id in
      world.fault(of: id).map { "\(id) \($0.title(under: world.settings))" }
    }
    return (crashed.isEmpty ? [] : ["\(clause(crashed, "have", "has")) crashed"])
      + misbehaviours(faults.filter { !crashed.contains(.replica($0.replica)) }) + clients
  }

  /// Describes the faults, with one clause for three or more replicas that misbehave alike.
  private func misbehaviours(_ faults: [Guarantee.Fault]) -> [String] {
    faults.compactMap { fault in
      let alike: [Principal] = faults.filter {
        !$0.behaviours.isEmpty && !$0.hasTwin && !$0.isCrashed && $0.behaviours == fault.behaviours
      }.map { .replica($0.replica) }
      guard alike.count > 2, alike.contains(.replica(fault.replica)) else {
        return misbehaviour(fault)
      }
      let others: String =
        alike.count > 4 ? "\(alike.count - 1) others" : names(Array(alike.dropFirst()))
      return alike[0] == .replica(fault.replica) ? "\(misbehaviour(fault)), like \(others)" : nil
    }
  }

  /// All clients, or only those with a result if nothing has gone wrong that another could explain.
  var involvedClients: [ClientID] {
    let answered: [ClientID] = report.requests.answered.map(\.name.client)
    let isSmooth: Bool =
      outcome.ending == .settled && startedViews.isEmpty && !answered.isEmpty && rejections.isEmpty
    return world.clients.map(\.id).filter { !isSmooth || answered.contains($0) }
  }

  /// Names a single faulty act, which the replica's state does not show, or else its lasting fault.
  func misbehaviour(_ fault: Guarantee.Fault) -> String {
    for case .command(let command) in report.findings.map(\.kind)
    where fault.behaviours.allSatisfy({ $0 == .silence }) {
      if case .forge(let forgery) = command, forgery.from == fault.replica {
        return "\(fault.replica) makes up messages"
      }
      if command == .corruptState(fault.replica) {
        return "the state of \(fault.replica) is corrupted"
      }
    }
    let hasNoLastingFault: Bool =
      fault.wasEverByzantine && fault.behaviours.isEmpty && !fault.hasTwin && !fault.hasLostState
      && !fault.isCrashed
    return hasNoLastingFault
      ? "\(fault.replica) counts as faulty" : formatter.faultyReplicaClause(fault)
  }

  var networkFaults: [String] { networkFaults(in: world) { _ in true } }

  /// Says what the network has done, up to a state, to some kinds of message.
  func networkFaults(
    in state: World, namesPartition: Bool = true, affecting isIncluded: (Message.Kind) -> Bool
  ) -> [String] {
    let sides: [[Principal]] = NetworkSummary(state).partitionSides.map { $0.map(\.principal) }
    func crossesPartition(_ link: Link) -> Bool {
      sides.count == 2 && sides.allSatisfy { $0.contains(link.from) != $0.contains(link.to) }
    }
    let quorum: Int = state.settings.voteThresholds.quorum
    let hasQuorum: Bool = sides.contains { side in
      state.members.replicas.count { side.contains(.replica($0)) } >= quorum
    }
    let remark: String = hasQuorum ? "" : " (neither side has a quorum of \(quorum))"
    return RunFinding.Fate.allCases.flatMap { fate -> [String] in
      let findings: [RunFinding] = report.findings.filter {
        if case .network(fate, let kind) = $0.kind {
          isIncluded(kind) && $0.step <= state.step
        } else {
          false
        }
      }
      let crossing: [Link] = fate == .lost ? findings.flatMap(\.links).filter(crossesPartition) : []
      let others: [RunFinding] = findings.compactMap { finding in
        // A loss that has been repaired does not explain a stall.
        var relevant: Set<Link> = Set(finding.links)
        if case .stalled = outcome.ending, case .network(.lost, let kind) = finding.kind,
          startedViews.isEmpty
        {
          relevant = report.linksWithUnrepairedLoss(of: kind)
        }
        return finding.part(on: relevant.subtracting(crossing).contains)
      }
      // A client's side matters only if it has tried to reach the other.
      let groups: [String] = sides.map { side in
        names(
          side.filter { node in
            if case .client = node { crossing.contains { $0.from == node } } else { true }
          })
      }
      return
        (crossing.isEmpty || !namesPartition
        ? [] : ["a partition separates \(groups[1]) from \(groups[0])" + remark])
        + (others.isEmpty ? [] : [description(of: others, fate)])
    }
  }

  /// The replicas that have missed messages while they were down, and are running again.
  var interruptedReplicas: [Principal] {
    world.machines.filter { !world.isCrashed($0) }.map(Principal.replica).filter {
      report[.missedWhileDown]?.nodes.contains($0) == true
    }
  }

  /// Describes the restarts within some steps.
  func restarts(in steps: some RangeExpression<Int>) -> [String] {
    let restarted: [ReplicaID] = report.findings.compactMap { finding -> ReplicaID? in
      switch finding.kind {
      case .command(.restart(let id)), .command(.restartEmpty(let id)):
        steps.contains(finding.step) && !world.isCrashed(id) ? id : nil
      default: nil
      }
    }.uniqued()
    if restarted.count > 2 {
      let hasDisks: Bool = restarted.allSatisfy { report[.command(.restartEmpty($0))] == nil }
      return [
        clause(restarted.map(Principal.replica), "restart")
          + (hasDisks ? " and reload their logs from disk" : "")
      ]
    }
    return restarted.map { id in
      let isEmpty: Bool = report[.command(.restartEmpty(id))] != nil
      let wasBehind: Bool =
        isEmpty || interruptedReplicas.contains(.replica(id))
        || report[.executed] != nil && report.requests.answered.isEmpty
      return "\(id) restarts" + (isEmpty ? " with an empty disk" : "")
        + (wasBehind && world.lastExecuted(of: id) >= report.lastSequence ? " and catches up" : "")
    }
  }
}
