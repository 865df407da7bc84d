internal import PBFT
internal import Simulation

/// Credits the checks and quorums that the trace shows to have met a fault.
extension OutcomeCauses {
  mutating func addDefences(of outcome: Outcome, _ reading: TraceReading) {
    let isSettled: Bool = outcome.ending == .settled
    let lastResultStep: Int = outcome.report.requests.answered.last?.acceptance.step ?? .max
    if isSettled, let lies = outcome.subject?.answer.flatMap(reading.replies.falseReplies) {
      add(.replies(lies)) { fault in
        lies.senders.contains { id in
          fault.node == .replica(id)
            && (fault.command == .corruptState(id)
              || fault.affectedKinds(by: [.altered, .added]).contains(.reply))
        }
      }
    }
    for id in undefended {
      if case .misbehaveClient(_, .twoOperations) = faults[id].command,
        case .request(let request)? = faults[id][.altered]?.example.kind.messageWithID?.message,
        let operations = reading.faultyOperations[RequestName(request)], Set(operations).count == 1
      {
        defences.append(([id], .oneOperation(operations[0])))
        continue
      }
      // The stored reply to a resend has stopped nothing if the first copy was executed.
      if case .otherTimestamp = result.obstacle, case .misbehaveClient = faults[id].command {
        continue
      }
      let checks: [MessageGroup<RunFault.Reception>] = faults[id].receptions.filter {
        // A wrong vote threatens only a request that is still collecting votes.
        $0.lastStep > outcome.report.startStep
          && ($0.label != .mismatched || isSettled && $0.firstStep < lastResultStep)
      }
      // A check that lets some forgeries pass is no defence against the fault.
      guard !checks.contains(where: { $0.label == .acceptedForgery }), let check = checks.first
      else { continue }
      defences.append(([id], .check(check)))
    }
    if let finding = outcome.report[.repeatSkipped] {
      add(.repeatSkipped(finding)) {
        if case .misbehave(_, let fault) = $0.command {
          fault.kind == .repeatRequest
        } else {
          false
        }
      }
    }
    if isSettled, !result.hasViewChanged { addJoinThreshold(in: outcome.world) }
    guard let rescue, rescue.kind == .timelyMessages else { return }
    if let relay = rescue.relay {
      add(.relay(relay)) { $0.node == relay.message.author && $0[.added] != nil }
    }
    addQuorums(of: outcome)
  }

  private var undefended: [FaultID] {
    relevantFaults.filter { id in !defences.contains { $0.faults.contains(id) } }
  }

  private mutating func add(_ defence: Defence, against isMet: (RunFault) -> Bool) {
    let met: [FaultID] = undefended.filter { isMet(faults[$0]) }
    if !met.isEmpty { defences.append((met, defence)) }
  }

  private mutating func addJoinThreshold(in world: World) {
    guard world.supports(.certificates), !world.rulesOff.contains(.join) else { return }
    let threshold: Int = world.settings.voteThresholds.joinViewChange
    let heard: [Principal] = world.correctReplicas.compactMap(world.pbftReplica).filter(\.isActive)
      .flatMap { replica in
        replica.viewChanges.filter { $0.view > replica.view }.map { Principal.replica($0.replica) }
      }.uniqued()
    guard heard.count < threshold else { return }
    add(.joinThreshold(threshold)) { fault in
      heard.contains {
        fault.command == .fire($0, .viewChange)
          || fault.node == $0 && fault.affectedKinds(by: [.added]).contains(.viewChange)
      }
    }
  }

  /// Credits the other votes or replies, which have completed the subject without a timer.
  private mutating func addQuorums(of outcome: Outcome) {
    guard let subject = outcome.subject, let answer = subject.answer else { return }
    func hinders(_ fault: RunFault, _ roles: [Message.Kind.Role]) -> Bool {
      fault.acts.contains { group in
        group.label != .repeated && group.label != .deliveredByHand
          && group.firstStep < answer.acceptance.step && group.lastStep > answer.requestStep
          && group.kinds.contains {
            $0 != .checkpoint && roles.contains($0.role(in: outcome.world.settings.protocol))
          }
      }
    }
    let quorums: [(members: [ReplicaID], holder: ReplicaID)] = outcome.quorums(usedBy: subject)
    func isCrashOfVoter(_ fault: RunFault) -> Bool {
      guard case .crash(let id) = fault.command, !quorums.isEmpty else { return false }
      return quorums.allSatisfy { $0.members.contains(id) }
    }
    func removesVotes(_ fault: RunFault) -> Bool {
      hinders(fault, [.propose, .vote]) && !isCrashOfVoter(fault)
    }
    if let quorum = quorums.first {
      add(.earlierVotes(quorum.members, at: quorum.holder)) {
        hinders($0, [.propose, .vote]) && isCrashOfVoter($0) && $0.isInForce
      }
    }
    let affected: [RunFault] = faults[undefended].filter(removesVotes)
    let unaffected: (members: [ReplicaID], holder: ReplicaID)? = quorums.first { quorum in
      affected.allSatisfy { $0.isOutside(quorum.members.map(Principal.replica)) }
    }
    if let quorum = unaffected ?? quorums.first {
      add(
        .otherVotes(quorum.members, at: quorum.holder, avoidsFaults: unaffected != nil),
        against: removesVotes)
    }
    add(.otherReplies(answer.repliers)) {
      hinders($0, [.answer])
        && $0.isOutside(answer.repliers.map(Principal.replica) + [.client(answer.name.client)])
    }
  }
}

extension Outcome {
  /// Returns the votes that have let a replica send one of the replies that a request's client accepts.
  fileprivate func quorums(usedBy course: RequestCourse) -> [(
    members: [ReplicaID], holder: ReplicaID
  )] {
    guard let answer = course.answer, let n = course.sequence else { return [] }
    var executions: [(members: [ReplicaID], holder: ReplicaID)] = []
    var certificates: [(members: [ReplicaID], holder: ReplicaID)] = []
    for quorum in votes.quorums[n] ?? []
    where quorum.step < answer.acceptance.step && quorum.digest == course.digest {
      // Votes that arrive before the proposal can make a replica count more than it needs.
      let members: [ReplicaID] = Array(quorum.members.prefix(world.cluster.quorum))
      guard Set(members).count == world.cluster.quorum else { continue }
      switch quorum.kind {
      case .execution(_, let id) where answer.repliers.contains(id):
        executions.append((members, id))
      // A tentative reply needs only a prepared certificate (§5.1).
      case .certificate(_, let id)
      where answer.repliers.contains(id) && world.settings.executesTentatively:
        certificates.append((members, id))
      default: break
      }
    }
    return certificates + executions
  }
}

extension RunFault {
  func affectedKinds(by labels: [Act]) -> [Message.Kind] {
    acts.filter { labels.contains($0.label) }.flatMap(\.kinds)
  }

  /// Returns whether the fault is known to affect no message between these nodes.
  fileprivate func isOutside(_ nodes: [Principal]) -> Bool {
    if case .partition(let sides) = command {
      return sides.contains { nodes.allSatisfy($0.contains) }
    }
    let ends: [Principal?] = [command.linkPattern?.from, command.linkPattern?.to]
    let hasEndOutside: Bool = !ends.compactMap(\.self).allSatisfy(nodes.contains)
    return hasEndOutside
      || acts.allSatisfy {
        !$0.senders.contains(where: nodes.contains)
          || !$0.recipients.contains(where: nodes.contains)
      }
  }
}
