internal import PBFT
internal import Simulation

/// Generates the link faults that lose, delay or duplicate the messages of one view.
extension PlanGenerator {
  /// Adds random link faults to a stage.
  ///
  /// - Returns: The replicas that still receive all votes, or an empty array if no votes are
  ///   blocked.
  mutating func addLinkFaults(in stage: Int) -> [ReplicaID] {
    // The last view rarely gets faults, so that it can commit a request.
    let isLast: Bool = stage == viewChangeCount && stage > 0
    var random: RandomSource = seeds[.proposalLoss, stage]
    let backups: [ReplicaID] = opening.members.filter { $0 != opening.primary(at: stage) }
    if random.chance(isLast ? 5 : 35), !backups.isEmpty {
      let count: Int = random.number(1...max(1, settings.members.cluster.faultsTolerated + 1))
      let blockedBackups: [ReplicaID] = random.sample(random.chance(70) ? 1 : count, of: backups)
      block(settings.protocol.proposalKind, to: blockedBackups, in: stage, &random)
    }
    addOtherLinkFault(in: stage)
    random = seeds[.voteLoss, stage]
    guard random.chance(isLast ? 5 : 70) else { return [] }
    let kinds: [Message.Kind] =
      settings.protocol.hasCertificates
      ? [.prepare, .commit] : [settings.protocol.voteKind, .commit]
    let count: Int = random.chance(50) ? 1 : random.number(0...opening.members.count / 2)
    let unblockedReplicas: [ReplicaID] = random.sample(count, of: opening.members)
    let blockedReplicas: [ReplicaID] = opening.members.filter { !unblockedReplicas.contains($0) }
    block(random.element(of: kinds), to: blockedReplicas, in: stage, &random)
    return unblockedReplicas
  }

  /// Drops one kind of message on the links to `receivers`, or holds it back until the next view
  /// change.
  private mutating func block(
    _ kind: Message.Kind, to receivers: [ReplicaID], in stage: Int, _ random: inout RandomSource
  ) {
    let filter: MessageFilter = MessageFilter(
      kind, views: opening.view(at: stage)...opening.view(at: stage))
    let destinations: [Principal?] =
      receivers.count == opening.members.count ? [nil] : receivers.map { .replica($0) }
    let links: [LinkPattern] = destinations.map { LinkPattern(from: nil, to: $0, only: filter) }
    guard stage < viewChangeCount, random.chance(20) else {
      return add(links.map { .cut($0) }, in: stage, at: 0)
    }
    let release: TimedCommand = (
      stage + 1, random.chance(60) ? 0 : randomTick(in: stage + 1, &random),
      .heal(LinkPattern(from: nil, to: nil, only: filter))
    )
    add(links.map { (stage, 0, .holdLink($0)) } + [release])
  }

  /// Sometimes drops, delays or duplicates a random kind of message from or to one replica.
  private mutating func addOtherLinkFault(in stage: Int) {
    var random: RandomSource = seeds[.otherLinkFault, stage]
    guard random.chance(viewChangeCount == 0 ? 50 : 15) else { return }
    let kind: Message.Kind = random.element(
      of: random.chance(70)
        ? settings.protocol.normalCaseKinds + settings.protocol.viewChangeKinds
        : Message.Kind.all(under: settings))
    let sequence: SequenceNumber = random.element(of: opening.openSequences)
    let isVote: Bool = settings.protocol.normalCaseKinds.dropFirst().dropLast().contains(kind)
    let filter: MessageFilter = MessageFilter(
      kind, numbers: isVote && random.chance(50) ? sequence...sequence : nil)
    let replica: Principal = .replica(random.element(of: opening.members))
    let isOutgoing: Bool = kind == .reply || random.chance(40)
    let links: LinkPattern = LinkPattern(
      from: isOutgoing ? replica : nil, to: isOutgoing ? nil : replica, only: filter)
    let latency: Int = opening.run.world.configuration.mostLatency.microseconds
    let command: Command =
      switch random.below(3) {
      case 0: .cut(links)
      case 1: .delay(links, by: Duration(microseconds: latency * random.number(1...6)))
      default: .duplicateLink(links, percent: 100)
      }
    add([command], in: stage, at: Plan.Action.beforeTimeouts)
  }
}
