package import PBFT
internal import Search
package import Simulation

/// Draws the cluster of a ``CrashPointWalk``, and the commands that lead up to its crash points.
package struct CrashPointSetup {
  /// The part of the protocol during which replicas fail.
  private enum Activity: CaseIterable {
    case viewChange, checkpoint, stateTransfer, restart, reconfiguration
  }

  var soakRun: SoakRun
  var random: RandomSource
  /// The members after the requested reconfiguration, if there is one.
  private(set) var requestedMembers: Membership?

  /// Runs the simulation of `seed` up to its first crash point; see ``RandomWalk`` for the options.
  package init(
    seed: UInt64, of protocol: ReplicationProtocol = .pbft, changingMembers: Bool = false,
    mixed: Bool = false, like release: Release? = nil
  ) {
    random = RandomSource(seed)
    let activity: Activity = random.randomElement(
      of: Activity.allCases.filter { $0 != .reconfiguration || changingMembers || mixed })
    var configuration: Configuration = Configuration(
      settings: Self.settings(of: `protocol`, &random), seed: seed,
      clientCount: random.randomElement(of: [1, 1, 2, 3]), scheme: .ideal)
    if activity == .reconfiguration {
      configuration.settings.spare = random.randomElement(of: [1, 1, 2, 4])
    }
    if mixed || `protocol`.toleratesOnlyCrashes, random.chance(percent: 15) {
      configuration.settings.idleInterval = .milliseconds(600)
    }
    if mixed {
      // Both together would let one client's requests share a sequence number.
      (configuration.settings.batchSize, configuration.settings.maxOutstanding) =
        random.randomElement(of: [(1, 1), (1, 1), (1, 1), (3, 1), (1, 2)])
      RandomWalk.enableRandomOptimisations(into: &configuration)
      if release == nil { RandomWalk.enableRandomRotation(in: &configuration) }
    }
    configuration.settings.emulatedRelease = release
    soakRun = SoakRun(configuration, checking: .lastingFaults)
    makeReplicasUnequal(before: activity)
    start(activity)
    // A second activity can interrupt the first. A restart, for example, erases received votes.
    if random.chance(percent: 40) {
      run(milliseconds: 200...1_200)
      start(random.randomElement(of: [.restart, .restart, .viewChange, .stateTransfer]))
    }
  }

  /// Performs the given commands instead of random ones.
  package init(_ configuration: Configuration, commands: [Command]) {
    random = RandomSource(configuration.seed)
    soakRun = SoakRun(configuration, checking: .lastingFaults)
    for command in commands { soakRun.attempt(command) }
  }

  private var world: World { soakRun.world }

  private static func settings(of protocol: ReplicationProtocol, _ random: inout RandomSource)
    -> Settings
  {
    let sizes: [Int] =
      `protocol`.toleratesOnlyCrashes ? [3, 3, 4, 5, 5, 6, 7] : [4, 4, 4, 5, 6, 6, 7, 7]
    let cluster: Cluster? = Cluster(replicaCount: random.randomElement(of: sizes), of: `protocol`)
    if `protocol`.toleratesOnlyCrashes { return Settings(of: `protocol`, cluster: cluster) }
    // Small logs make checkpoints and state transfers frequent.
    let interval: Int = random.randomElement(of: [1, 1, 2, 2, 3])
    let logSize: Int = interval * random.randomElement(of: [1, 2, 2, 3])
    return Settings(
      cluster: cluster ?? .four, checkpointInterval: interval, logSize: logSize,
      assignAhead: random.integer(in: 1...logSize))
  }

  /// Runs requests, in most runs while some replicas are down or messages are lost.
  private mutating func makeReplicasUnequal(before activity: Activity) {
    soakRun.attempt(.load(every: .milliseconds(random.randomElement(of: [100, 300]))))
    run(milliseconds: 0...800)
    if activity == .stateTransfer || random.chance(percent: 25) {
      let count: Int = random.integer(in: 1...world.cluster.blockingSetSize - 1)
      for replica in random.sample(count, of: world.members.replicas) {
        soakRun.attempt(.crash(replica))
      }
      run(milliseconds: 1_000...6_000)
    }
    if random.chance(percent: 60) {
      letMinorityGetAhead(before: activity)
      run(milliseconds: activity == .reconfiguration ? 0...0 : 300...900)
    } else {
      for _ in 0..<random.integerBelow(4) {
        loseMessages()
        run(milliseconds: 0...random.randomElement(of: [400, 2_500]))
      }
    }
    if random.chance(percent: 30) { soakRun.attempt(.load(every: nil)) }
  }

  /// The messages that complete a step of the protocol, so that their loss leaves a replica behind.
  private var finalKinds: [Message.Kind] {
    let kinds: [Message.Kind] = [.commit, .decided, .checkpoint, .newView, .startView, .epoch]
    return kinds.filter(Message.Kind.all(under: world.settings).contains)
  }

  /// Lets only a few running replicas complete some steps, and those that restart later.
  private mutating func letMinorityGetAhead(before activity: Activity) {
    let running: [ReplicaID] = world.machines.filter { !world.isCrashed($0) }
    // A restarted replica fetches a state only if f + 1 replicas have reached it.
    let count: Int =
      activity == .stateTransfer
      ? world.cluster.weakQuorum : random.integer(in: 1...world.cluster.blockingSetSize)
    let minority: [ReplicaID] = random.sample(count, of: running)
    // Replicas notice the end of a total loss and send STATUS, which can hide a stall.
    let percent: Int = random.randomElement(of: [99, 99, 100])
    for kind in finalKinds where random.chance(percent: activity == .reconfiguration ? 40 : 85) {
      for receiver in running where !minority.contains(receiver) {
        soakRun.attempt(
          .lose(
            LinkPattern(from: nil, to: .replica(receiver), only: MessageFilter(kind)),
            percent: percent))
      }
    }
    // A replica can also enter a view without taking part in the view change.
    if world.settings.protocol == .pbft, random.chance(percent: 40) {
      for replica in minority {
        soakRun.attempt(
          .lose(
            LinkPattern(
              from: .replica(replica), to: nil, bothWays: true, only: MessageFilter(.viewChange)),
            percent: percent))
      }
    }
  }

  /// Makes some replicas miss all messages, or those of one kind.
  private mutating func loseMessages() {
    let kind: Message.Kind = random.randomElement(
      of: random.chance(percent: 50) ? Message.Kind.all(under: world.settings) : finalKinds)
    let messages: MessageFilter = random.chance(percent: 20) ? .everything : MessageFilter(kind)
    let senders: [Principal?] =
      random.chance(percent: 60) ? [nil] : someReplicas().map(Principal.replica)
    let percent: Int = random.randomElement(of: [50, 99, 99, 100])
    for receiver in someReplicas() {
      for sender in senders {
        soakRun.attempt(
          .lose(LinkPattern(from: sender, to: .replica(receiver), only: messages), percent: percent)
        )
      }
    }
  }

  private mutating func start(_ activity: Activity) {
    switch activity {
    case .viewChange:
      for replica in world.correctReplicas where random.chance(percent: 85) {
        soakRun.attempt(.fire(.replica(replica), .viewChange))
      }
    case .checkpoint:
      for _ in 0..<min(world.settings.checkpointInterval, 3) {
        soakRun.attempt(.request(ClientID(0), .add(key: "count", amount: 1)))
      }
    case .stateTransfer:
      for replica in world.machines.filter(world.isCrashed) {
        let losesDisk: Bool = world.settings.protocol.hasRecovery && random.chance(percent: 50)
        soakRun.attempt(losesDisk ? .restartEmpty(replica) : .restart(replica))
      }
    case .restart:
      for replica in someReplicas() {
        soakRun.attempt(.crash(replica))
        soakRun.attempt(.restart(replica))
      }
    case .reconfiguration: requestReconfiguration()
    }
  }

  private mutating func requestReconfiguration() {
    guard let administrator = world.administrator, let spare = world.machines.last else { return }
    let change: MembershipChange =
      random.reconfiguration(of: world, around: random.randomElement(of: world.machines))
      ?? world.membershipChange(toggling: spare)
    requestedMembers = world.members.applying(change, since: .zero)
    soakRun.attempt(.request(administrator, .members(change)))
    run(milliseconds: 0...800)
  }

  private mutating func someReplicas() -> [ReplicaID] {
    random.sample(random.integer(in: 1...world.machines.count - 1), of: world.machines)
  }

  private mutating func run(milliseconds range: ClosedRange<Int>) {
    soakRun.attempt(.run(.milliseconds(random.integer(in: range))))
  }
}
