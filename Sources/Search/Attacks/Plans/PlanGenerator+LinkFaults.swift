internal import PBFT
internal import Simulation

/// Generates link faults that lose, delay or duplicate messages.
extension PlanGenerator {
  /// Adds random link faults to one stage of the attack plan.
  ///
  /// A stage is the part of the plan that runs in one view. Its faults may stop votes, such as
  /// COMMITs, from reaching some or all replicas.
  ///
  /// - Returns: If votes are blocked, the replicas that still receive them; otherwise an empty
  ///   list.
  mutating func addLinkFaults(in stage: Int) -> [ReplicaID] {
    // Lower the probability of blocking messages after the plan's last view change, to give a
    // request the chance to commit.
    let isLastView: Bool = stage == viewChangeCount && stage > 0
    var random: RandomSource = seeds[.proposalLoss, stage]
    let backups: [ReplicaID] = startingState.members.filter {
      $0 != startingState.primary(afterViewChanges: stage)
    }
    if random.chance(percent: isLastView ? 5 : 35), !backups.isEmpty {
      let blockedCount: Int = random.integer(
        in: 1...max(1, settings.members.cluster.faultsTolerated + 1))
      let blockedBackups: [ReplicaID] = random.sample(
        random.chance(percent: 70) ? 1 : blockedCount, of: backups)
      blockMessages(settings.protocol.proposalKind, to: blockedBackups, in: stage, &random)
    }
    addSingleReplicaLinkFault(in: stage)
    random = seeds[.voteLoss, stage]
    guard random.chance(percent: isLastView ? 5 : 70) else { return [] }
    let kinds: [Message.Kind] =
      settings.protocol.hasCertificates
      ? [.prepare, .commit] : [settings.protocol.commitVoteKind, .commit]
    let unblockedCount: Int =
      random.chance(percent: 50) ? 1 : random.integer(in: 0...startingState.members.count / 2)
    let unblockedReplicas: [ReplicaID] = random.sample(unblockedCount, of: startingState.members)
    let blockedReplicas: [ReplicaID] = startingState.members.filter {
      !unblockedReplicas.contains($0)
    }
    blockMessages(random.randomElement(of: kinds), to: blockedReplicas, in: stage, &random)
    return unblockedReplicas
  }

  /// Drops one kind of message on the links to `receivers`, or holds it back until the plan's next
  /// stage.
  ///
  /// Only messages of this stage's view are affected.
  private mutating func blockMessages(
    _ kind: Message.Kind, to receivers: [ReplicaID], in stage: Int, _ random: inout RandomSource
  ) {
    let filter: MessageFilter = MessageFilter(
      kind,
      views: startingState.view(
        afterViewChanges: stage)...startingState.view(afterViewChanges: stage))
    let destinations: [Principal?] =
      receivers.count == startingState.members.count ? [nil] : receivers.map { .replica($0) }
    let links: [LinkPattern] = destinations.map { LinkPattern(from: nil, to: $0, only: filter) }
    guard stage < viewChangeCount, random.chance(percent: 20) else {
      return addFault(links.map { .cut($0) }, in: stage, at: 0)
    }
    let healCommand: TimedCommand = (
      stage + 1, random.chance(percent: 60) ? 0 : randomTick(in: stage + 1, &random),
      .heal(LinkPattern(from: nil, to: nil, only: filter))
    )
    addFault(links.map { (stage, 0, .holdLink($0)) } + [healCommand])
  }

  /// Decides at random whether to add a fault on one replica's incoming or outgoing links.
  ///
  /// The fault drops, delays or duplicates one kind of message.
  private mutating func addSingleReplicaLinkFault(in stage: Int) {
    var random: RandomSource = seeds[.otherLinkFault, stage]
    guard random.chance(percent: viewChangeCount == 0 ? 50 : 15) else { return }
    let kind: Message.Kind = random.randomElement(
      of: random.chance(percent: 70)
        ? settings.protocol.normalCaseKinds + settings.protocol.viewChangeKinds
        : Message.Kind.all(under: settings))
    let sequence: SequenceNumber = random.randomElement(of: startingState.targetSequenceNumbers)
    let isProposalOrVote: Bool = settings.protocol.normalCaseKinds.dropFirst().dropLast().contains(
      kind)
    let filter: MessageFilter = MessageFilter(
      kind, numbers: isProposalOrVote && random.chance(percent: 50) ? sequence...sequence : nil)
    let replica: Principal = .replica(random.randomElement(of: startingState.members))
    let isOutgoing: Bool = kind == .reply || random.chance(percent: 40)
    let links: LinkPattern = LinkPattern(
      from: isOutgoing ? replica : nil, to: isOutgoing ? nil : replica, only: filter)
    let maxLatencyMicroseconds: Int = startingState.runAfterSetup.world.configuration.mostLatency
      .microseconds
    let command: Command =
      switch random.integerBelow(3) {
      case 0: .cut(links)
      case 1:
        .delay(
          links, by: Duration(microseconds: maxLatencyMicroseconds * random.integer(in: 1...6)))
      default: .duplicateLink(links, percent: 100)
      }
    addFault([command], in: stage, at: AttackPlan.Action.beforeTimeoutsTick)
  }
}
