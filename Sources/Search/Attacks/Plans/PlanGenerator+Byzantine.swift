internal import PBFT
internal import Simulation

/// Generates the actions of Byzantine replicas.
///
/// In these methods, `stage` is the number of view changes since the attack began.
extension PlanGenerator {
  /// Randomly chooses up to `limit` replicas to be Byzantine in an attack.
  ///
  /// Replicas that are already faulty are chosen first. Any further choice favours primaries.
  func chooseByzantineReplicas(atMost limit: Int) -> [ReplicaID] {
    var random: RandomSource = seeds[.byzantineReplicas]
    var chosenReplicas: [ReplicaID] = Array(
      startingState.members.filter(startingState.runAfterSetup.world.isFaulty).prefix(limit))
    guard random.chance(percent: 55) else { return chosenReplicas }
    let count: Int = min(
      random.chance(percent: 75) ? limit : random.integer(in: 0...limit),
      startingState.members.count)
    while chosenReplicas.count < count {
      let replica: ReplicaID =
        random.chance(percent: 50)
        ? startingState.primary(afterViewChanges: random.integer(in: 0...viewChangeCount))
        : random.randomElement(of: startingState.members)
      if !chosenReplicas.contains(replica) { chosenReplicas.append(replica) }
    }
    return chosenReplicas
  }

  /// Adds random faults to the attack plan for some of the Byzantine replicas.
  ///
  /// Each fault suits the replica's role (primary or backup).
  mutating func addByzantineFaults() {
    var random: RandomSource = seeds[.byzantineFaults]
    for replica in byzantineReplicas + byzantineReplicas.filter({ _ in random.chance(percent: 15) })
    where random.chance(percent: 75) {
      let faultStartStage: Int =
        random.chance(percent: 70) ? 0 : random.integer(in: 0...viewChangeCount)
      let stagesAsPrimary: [Int] = (faultStartStage...viewChangeCount).filter {
        startingState.primary(afterViewChanges: $0) == replica
      }
      let attacksViewChange: Bool = viewChangeCount > 0 && random.chance(percent: 60)
      let kinds: [FaultKind] = FaultKind.all(under: settings).filter { kind in
        guard kind != .byHand, kind.affectsViewChange == attacksViewChange else {
          return false
        }
        return switch kind.role {
        case .primary: !stagesAsPrimary.isEmpty
        case .newPrimary: stagesAsPrimary.contains { $0 > 0 }
        case .replica: true
        }
      }
      let randomFault: FaultSpecification = random.currentFault(
        random.randomElement(of: kinds), in: startingState.runAfterSetup.world)
      // Ignore the randomly chosen recipients for `lie-to-clients`. They never include a client, so
      // the fault would have no effect.
      let recipients: [Principal]? =
        randomFault.kind == .lieToClients
        ? nil : randomFault.target.recipients?.filter { $0 != .replica(replica) }
      let fault: FaultSpecification = FaultSpecification(
        randomFault.kind, randomFault.parameter,
        target: FaultTarget(to: recipients?.isEmpty == true ? nil : recipients))
      addFault(
        [.misbehave(replica, fault)], in: faultStartStage, at: AttackPlan.Action.beforeTimeoutsTick)
    }
  }

  /// Sometimes makes the Byzantine replicas tell the new primary that they have prepared a request.
  mutating func addForgedViewChanges(in stage: Int) {
    var random: RandomSource = seeds[.forgedViewChange, stage]
    guard settings.protocol.hasCertificates, random.chance(percent: 25) else { return }
    let primary: ReplicaID = startingState.primary(afterViewChanges: stage)
    let claim: Forgery.ClaimedProof = Forgery.ClaimedProof(
      random.randomElement(of: startingState.targetSequenceNumbers),
      startingState.view(afterViewChanges: stage - 1),
      random.chance(percent: 30) ? .null : .requests([startingState.competingRequests[1].name]))
    let content: Forgery.Content = .viewChange(
      startingState.view(afterViewChanges: stage), prepared: [claim])
    for replica in byzantineReplicas where replica != primary {
      addFault(
        [
          .forge(Forgery(from: replica, to: .replica(primary), content: content)),
          .deliver(
            .described(
              .viewChange, from: .replica(replica), to: .replica(primary), view: nil, sequence: nil)
          ),
        ],
        in: stage, at: AttackPlan.Action.beforeTimeoutsTick)
    }
  }

  /// Randomly decides whether Byzantine replicas send conflicting proposals or votes, and adds
  /// those messages to the plan.
  mutating func addConflictingMessages(in stage: Int) {
    guard !byzantineReplicas.isEmpty else { return }
    var random: RandomSource = seeds[.requestAssignments, stage]
    let sequence: SequenceNumber = random.randomElement(of: startingState.targetSequenceNumbers)
    let primaryEquivocates: Bool =
      byzantineReplicas.contains(startingState.primary(afterViewChanges: stage))
      && random.chance(percent: 65)
    let assignments: RequestAssignments = assignRequestsToReplicas(
      isSplit: primaryEquivocates || random.chance(percent: 10), &random)
    random = seeds[.forgery, stage]
    for replica in byzantineReplicas {
      let sendsProposals: Bool =
        replica == startingState.primary(afterViewChanges: stage)
        ? primaryEquivocates : random.chance(percent: 5)
      if stage == 0, random.chance(percent: sendsProposals ? 15 : 3) {
        addFault(
          [duplicateReplicaCommand(replica, assignments)], in: 0,
          at: AttackPlan.Action.beforeTimeoutsTick)
      } else if !settings.protocol.hasCertificates {
        guard sendsProposals else { continue }
        // The `equivocate` command accepts a list of recipients only for the current primary, so
        // omit the list for later views (stage > 0).
        let groupProposals: [Equivocation.GroupProposal] = (0..<(stage == 0 ? 2 : 0)).map {
          requestIndex in
          .init(
            startingState.competingRequests[requestIndex].name,
            assignments.filter { $0.requestIndex == requestIndex }.map(\.replica))
        }
        guard !groupProposals.contains(where: \.replicas.isEmpty) else { continue }
        addFault(
          [.equivocate(replica, Equivocation(shares: groupProposals, votes: true))], in: stage,
          at: 0)
      } else if sendsProposals {
        addForgedProposals(by: replica, to: assignments, at: sequence, in: stage, &random)
      } else if random.chance(percent: primaryEquivocates ? 70 : 25) {
        let kinds: [Message.Kind] = random.chance(percent: 50) ? [.prepare, .commit] : [.commit]
        let voteRecipients: RequestAssignments =
          primaryEquivocates ? assignments : assignments.filter { _ in random.chance(percent: 60) }
        addFault(
          messageForgingCommands(kinds, by: replica, to: voteRecipients, at: sequence, in: stage),
          in: stage, at: 0)
      }
    }
  }

  /// For each correct replica, which of the two conflicting requests (0 or 1) the Byzantine
  /// replicas send to it.
  private typealias RequestAssignments = [(replica: ReplicaID, requestIndex: Int)]

  private func assignRequestsToReplicas(isSplit: Bool, _ random: inout RandomSource)
    -> RequestAssignments
  {
    let requestIndexForAllReplicas: Int = random.chance(percent: 70) ? 0 : 1
    let assignments: RequestAssignments = startingState.members.filter {
      !byzantineReplicas.contains($0)
    }
    .map {
      ($0, isSplit ? random.integerBelow(2) : requestIndexForAllReplicas)
    }
    // Propose the two requests in index order, so that the screen labels them A and B respectively.
    return assignments.sorted { $0.requestIndex < $1.requestIndex }
  }

  /// Makes the replica send forged PRE-PREPAREs and vote for them.
  ///
  /// If the replica is the primary, it also withholds its real PRE-PREPAREs. Sometimes a second
  /// round of forged messages follows for the same sequence number.
  private mutating func addForgedProposals(
    by replica: ReplicaID, to assignments: RequestAssignments, at sequence: SequenceNumber,
    in stage: Int,
    _ random: inout RandomSource
  ) {
    let kinds: [Message.Kind] =
      random.chance(percent: 50) ? [.prePrepare, .prepare, .commit] : [.prePrepare, .commit]
    let view: View = startingState.view(afterViewChanges: stage)

    let forgeries: [Command] = messageForgingCommands(
      kinds, by: replica, to: assignments, at: sequence, in: stage)
    addFault(
      (replica == startingState.primary(afterViewChanges: stage)
        ? [.withholding(.prePrepare, of: replica, in: view)] : [])
        + forgeries,
      in: stage,
      at: 0)
    guard random.chance(percent: 25) else { return }
    let secondRoundRecipients: RequestAssignments = assignRequestsToReplicas(isSplit: true, &random)
    let secondRoundTime: Int = randomTick(in: stage, &random)
    addFault(
      messageForgingCommands(
        kinds, by: replica, to: secondRoundRecipients, at: sequence, in: stage), in: stage,
      at: secondRoundTime
    )
  }

  private func messageForgingCommands(
    _ kinds: [Message.Kind], by sender: ReplicaID, to assignments: RequestAssignments,
    at sequence: SequenceNumber,
    in stage: Int
  ) -> [Command] {
    let view: View = startingState.view(afterViewChanges: stage)
    return kinds.flatMap { kind in
      assignments.map { replica, requestIndex in
        let name: RequestName = startingState.competingRequests[requestIndex].name
        // If both conflicting requests come from the same client, that client has not sent the
        // second one yet. Use the null request in its place.
        let isQueuedAtClient: Bool =
          requestIndex > 0 && name.client == startingState.competingRequests[0].name.client
        let digest: DigestName = isQueuedAtClient ? .null : .requests([name])
        let content: Forgery.Content =
          switch kind {
          case .prePrepare: .prePrepare(view, sequence, digest)
          case .prepare: .prepare(view, sequence, digest)
          default: .commit(view, sequence, digest)
          }
        return .forge(Forgery(from: sender, to: .replica(replica), content: content))
      }
    }
  }

  /// Returns a command that makes the replica equivocate by running as two copies.
  ///
  /// Each copy handles one of the two conflicting requests. It communicates with the client that
  /// sent that request and with the replicas chosen to receive it.
  private func duplicateReplicaCommand(_ replica: ReplicaID, _ assignments: RequestAssignments)
    -> Command
  {
    let groups: [[Principal]] = (0..<2).map { requestIndex in
      assignments.filter { $0.requestIndex == requestIndex }.map { .replica($0.replica) }
        + [.client(startingState.competingRequests[requestIndex].name.client)]
    }
    return .twin(replica, groups)
  }
}

extension FaultKind {
  /// Whether the fault affects the messages of a view change.
  var affectsViewChange: Bool {
    switch self {
    case .hideProofs, .inventProofs, .inventCheckpoint, .twoFaced, .hideLog, .inventLog,
      .inventPrepared, .inventPrePrepared, .privateViewChange:
      true
    default: role == .newPrimary
    }
  }
}
