internal import PBFT
internal import Simulation

/// Generates the actions of Byzantine replicas.
extension PlanGenerator {
  /// Randomly chooses a plan's Byzantine replicas, starting with those already faulty and then
  /// favouring primaries.
  func drawByzantineReplicas(atMost limit: Int) -> [ReplicaID] {
    var random: RandomSource = seeds[.byzantineReplicas]
    var chosen: [ReplicaID] = Array(
      opening.members.filter(opening.run.world.isFaulty).prefix(limit))
    guard random.chance(55) else { return chosen }
    let count: Int = min(
      random.chance(75) ? limit : random.number(0...limit), opening.members.count)
    while chosen.count < count {
      let replica: ReplicaID =
        random.chance(50)
        ? opening.primary(at: random.number(0...viewChanges)) : random.one(of: opening.members)
      if !chosen.contains(replica) { chosen.append(replica) }
    }
    return chosen
  }

  /// Gives Byzantine replicas faults from the catalogue that fit their roles in this plan.
  mutating func addMisbehaviours() {
    var random: RandomSource = seeds[.misbehaviour]
    for replica in byzantine + byzantine.filter({ _ in random.chance(15) }) where random.chance(75)
    {
      let stage: Int = random.chance(70) ? 0 : random.number(0...viewChanges)
      let led: [Int] = (stage...viewChanges).filter { opening.primary(at: $0) == replica }
      let wantsViewChange: Bool = viewChanges > 0 && random.chance(60)
      let kinds: [FaultKind] = FaultKind.all(under: settings).filter { kind in
        guard kind != .byHand, kind.changesViewChangeMessages == wantsViewChange else {
          return false
        }
        return switch kind.role {
        case .primary: !led.isEmpty
        case .newPrimary: led.contains { $0 > 0 }
        case .replica: true
        }
      }
      let drawn: FaultSpecification = random.faultSpecification(
        random.one(of: kinds), in: opening.run.world)
      // The random recipients are replicas, so they are dropped for a fault that targets clients.
      let recipients: [Principal]? =
        drawn.kind == .lieToClients
        ? nil : drawn.target.recipients?.filter { $0 != .replica(replica) }
      let fault: FaultSpecification = FaultSpecification(
        drawn.kind, drawn.parameter,
        target: FaultTarget(to: recipients?.isEmpty == true ? nil : recipients))
      add([.misbehave(replica, fault)], in: stage, at: Plan.Action.beforeTimeouts)
    }
  }

  /// Makes Byzantine replicas send conflicting proposals or votes to two groups of replicas.
  mutating func addConflictingMessages(in stage: Int) {
    guard !byzantine.isEmpty else { return }
    var random: RandomSource = seeds[.sides, stage]
    let sequence: SequenceNumber = random.one(of: opening.openSequences)
    let isSplit: Bool = byzantine.contains(opening.primary(at: stage)) && random.chance(65)
    let sides: Sides = drawSides(isSplit: isSplit || random.chance(10), &random)
    random = seeds[.forgery, stage]
    for replica in byzantine {
      let proposes: Bool = replica == opening.primary(at: stage) ? isSplit : random.chance(5)
      if stage == 0, random.chance(proposes ? 15 : 3) {
        add([twin(replica, sides)], in: 0, at: Plan.Action.beforeTimeouts)
      } else if !settings.protocol.hasCertificates {
        guard proposes else { continue }
        // Only the current primary can be given named requests to propose.
        let shares: [Equivocation.Share] = (0..<(stage == 0 ? 2 : 0)).map { rival in
          .init(opening.rivals[rival].name, sides.filter { $0.rival == rival }.map(\.replica))
        }
        guard !shares.contains(where: \.replicas.isEmpty) else { continue }
        add([.equivocate(replica, Equivocation(shares: shares, votes: true))], in: stage, at: 0)
      } else if proposes {
        addProposals(by: replica, to: sides, at: sequence, in: stage, &random)
      } else if random.chance(isSplit ? 70 : 25) {
        let kinds: [Message.Kind] = random.chance(50) ? [.prepare, .commit] : [.commit]
        let targets: Sides = isSplit ? sides : sides.filter { _ in random.chance(60) }
        add(forge(kinds, by: replica, to: targets, at: sequence, in: stage), in: stage, at: 0)
      }
    }
  }

  /// For each correct replica, the index (0 or 1) of the competing request in the messages sent to
  /// it.
  private typealias Sides = [(replica: ReplicaID, rival: Int)]

  private func drawSides(isSplit: Bool, _ random: inout RandomSource) -> Sides {
    let common: Int = random.chance(70) ? 0 : 1
    let sides: Sides = opening.members.filter { !byzantine.contains($0) }.map {
      ($0, isSplit ? random.below(2) : common)
    }
    // Sort by request, because requests are labelled A, B, … in the order in which they are
    // proposed.
    return sides.sorted { $0.rival < $1.rival }
  }

  /// Replaces the replica's PRE-PREPAREs by forged ones with matching votes, sometimes twice.
  private mutating func addProposals(
    by replica: ReplicaID, to sides: Sides, at sequence: SequenceNumber, in stage: Int,
    _ random: inout RandomSource
  ) {
    let kinds: [Message.Kind] =
      random.chance(50) ? [.prePrepare, .prepare, .commit] : [.prePrepare, .commit]
    let view: View = opening.view(at: stage)
    let silence: Command = .misbehave(
      replica,
      FaultSpecification(.withhold, .message(.prePrepare), target: FaultTarget(views: view...view)))
    let forgeries: [Command] = forge(kinds, by: replica, to: sides, at: sequence, in: stage)
    add((replica == opening.primary(at: stage) ? [silence] : []) + forgeries, in: stage, at: 0)
    guard random.chance(25) else { return }
    let again: Sides = drawSides(isSplit: true, &random)
    let tick: Int = anyTick(in: stage, &random)
    add(forge(kinds, by: replica, to: again, at: sequence, in: stage), in: stage, at: tick)
  }

  private func forge(
    _ kinds: [Message.Kind], by sender: ReplicaID, to sides: Sides, at sequence: SequenceNumber,
    in stage: Int
  ) -> [Command] {
    let view: View = opening.view(at: stage)
    return kinds.flatMap { kind in
      sides.map { replica, rival in
        let name: RequestName = opening.rivals[rival].name
        // A client cannot have two requests pending, so the null request replaces its second one.
        let isQueued: Bool = rival > 0 && name.client == opening.rivals[0].name.client
        let digest: DigestName = isQueued ? .null : .requests([name])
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

  /// Returns a command that runs the replica as two copies, each connected to one group of replicas
  /// and that group's client.
  private func twin(_ replica: ReplicaID, _ sides: Sides) -> Command {
    let groups: [[Principal]] = (0..<2).map { rival in
      sides.filter { $0.rival == rival }.map { .replica($0.replica) }
        + [.client(opening.rivals[rival].name.client)]
    }
    return .twin(replica, groups)
  }
}

extension FaultKind {
  /// Whether the fault has an effect only during a view change.
  fileprivate var changesViewChangeMessages: Bool {
    switch self {
    case .hideProofs, .inventProofs, .inventCheckpoint, .twoFaced, .hideLog, .inventLog,
      .inventPrepared, .inventPrePrepared, .privateViewChange:
      true
    default: role == .newPrimary
    }
  }
}
