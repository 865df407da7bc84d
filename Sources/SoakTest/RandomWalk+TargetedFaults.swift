internal import PBFT
internal import Search
internal import Simulation

/// Random test runs in which one replica suffers most of the faults.
///
/// The aim is to make that replica lag behind just as it takes on a new role, such as primary. This
/// situation is rare when faults are spread evenly.
///
/// `pbftscope soak --mixed` uses these runs, with randomly chosen protocol options.
extension RandomWalk {
  private typealias TargetedAction =
    @Sendable (_ walk: inout RandomWalk, _ target: ReplicaID) -> Void

  private static let targetedActions: [RandomSource.WeightedChoice<TargetedAction>] = [
    .init(24) { walk, _ in walk.submitRequestWithEarlyRetry() },
    .init(14) { $0.dropOneMessageKind(at: $1) },
    .init(4) { walk, _ in
      walk.dropOneMessageKind(at: walk.randomSource.randomElement(of: walk.replicas))
    },
    .init(12) { $0.requestReconfiguration(targeting: $1) },
    .init(4) { $0.interruptProposal(seenBy: $1) },
    .init(3) { walk, _ in walk.forgeFutureCheckpoint() },
    .init(4) { $0.attempt($0.world.isCrashed($1) ? .restart($1) : .crash($1)) },
    .init(3) { walk, _ in walk.attempt(.heal(nil)) },
    .init(10) { walk, _ in
      walk.attempt(.run(.milliseconds(walk.randomSource.integer(in: 500...2_500))))
    },
    .init(22) { walk, _ in
      walk.randomSource.weightedElement(from: RandomWalk.weightedActions)(&walk)
    },
  ]

  /// Randomises the cluster size, the number of standby replicas, request pipelining and clock
  /// skew.
  static func randomiseFeatures(
    of configuration: inout Configuration, _ randomSource: inout RandomSource
  ) {
    let replicaCount: Int =
      randomSource.chance(percent: 1)
      ? randomSource.randomElement(of: [10, 16])
      : randomSource.randomElement(of: [4, 4, 4, 5, 6, 7, 7, 7])
    configuration.settings.cluster = Cluster(replicaCount: replicaCount) ?? .four
    configuration.settings.spare = min(
      16 - replicaCount, randomSource.randomElement(of: [1, 1, 2, 4]))
    configuration.settings.maxOutstanding = randomSource.randomElement(of: [1, 1, 2, 3])
    configuration.settings.executesInTimestampOrder =
      configuration.settings.maxOutstanding == 1 || randomSource.chance(percent: 70)
    // Add a client that rarely sends requests, so that its list of replicas is out of date after a
    // reconfiguration.
    configuration.clientCount += 1
    guard randomSource.chance(percent: 30) else { return }
    configuration.skew = .milliseconds(randomSource.integerBelow(50))
    // Backups reject a proposal whose clock value is off by more than `maxClockDifference`, so the bound
    // must exceed latency plus skew.
    configuration.settings.maxClockDifference = .milliseconds(
      configuration.mostLatency.microseconds / 1_000 + randomSource.integer(in: 60...400))
  }

  /// Performs 10 to 50 rounds of random requests and faults, focused on one random replica.
  ///
  /// Stops early if an invariant is violated.
  package mutating func injectTargetedFaults() {
    let target: ReplicaID = randomSource.randomElement(of: replicas)
    for _ in 0..<randomSource.integer(in: 10...50) where world.violations.isEmpty {
      randomSource.weightedElement(from: Self.targetedActions)(&self, target)
      if world.settings.hasOptimisations, randomSource.chance(percent: 30) {
        stressOptimisations(at: target)
      }
      attempt(.run(.milliseconds(randomSource.integer(in: 0...200))))
    }
  }

  /// Submits a request from a random client, unless that client has requests queued.
  ///
  /// About half the time, the client retries at once, so that the backups receive the request too.
  private mutating func submitRequestWithEarlyRetry() {
    let client: ClientID = ClientID(randomSource.integerBelow(world.configuration.clientCount - 1))
    guard world.clients[client.index].queue.isEmpty else { return }
    attempt(.request(client, randomOperation(of: client)))
    if randomSource.chance(percent: 50), world.clients[client.index].retryCount == 0 {
      attempt(.fire(.client(client), .retry))
    }
  }

  private mutating func dropOneMessageKind(at replica: ReplicaID) {
    let kind: Message.Kind = randomSource.randomElement(
      of: randomSource.chance(percent: 60)
        ? [.prePrepare, .checkpoint, .newView, .epoch]
        : Message.Kind.all(in: world.settings.protocol))
    let isIncoming: Bool = randomSource.chance(percent: 80)
    let link: LinkPattern = LinkPattern(
      from: isIncoming ? nil : .replica(replica), to: isIncoming ? .replica(replica) : nil,
      only: MessageFilter(kind))
    attempt(.lose(link, percent: 100))
  }

  /// Requests a reconfiguration if possible, often one that makes `target` the primary of the new
  /// epoch.
  private mutating func requestReconfiguration(targeting target: ReplicaID) {
    guard let administrator = world.administrator, world.clients[administrator.index].queue.isEmpty,
      let change = randomSource.reconfiguration(of: world, around: target)
    else { return }
    attempt(.request(administrator, .members(change)))
    if randomSource.chance(percent: 50) { attempt(.fire(.client(administrator), .retry)) }
  }

  /// Submits a request, and tries to start a view change before the request commits.
  ///
  /// The aim is to leave `target` with votes for a proposal that the other replicas have abandoned.
  private mutating func interruptProposal(seenBy target: ReplicaID) {
    submitRequestWithEarlyRetry()
    attempt(
      .run(
        Duration(
          microseconds: world.configuration.mostLatency.microseconds
            * randomSource.integer(in: 15...30)
            / 10)))
    for replica in world.members.replicas
    where replica != target && randomSource.chance(percent: 80) {
      attempt(.fire(.replica(replica), .viewChange))
    }
  }

  /// Makes all Byzantine replicas vote for the same nonexistent checkpoint, far ahead of the log.
  private mutating func forgeFutureCheckpoint() {
    let farFutureSequence: SequenceNumber = SequenceNumber(
      10_000 * world.settings.checkpointInterval)
    for sender in byzantineReplicas {
      for receiver in replicas where receiver != sender {
        attempt(
          .forge(
            Forgery(
              from: sender, to: .replica(receiver), content: .checkpoint(farFutureSequence, .bogus))
          ))
      }
    }
  }
}
