internal import PBFT
internal import Simulation

/// The randomly chosen cluster, faulty replicas and delay bound of a ``TimelyWalk``.
struct TimelySetup {
  /// What the faulty replicas do.
  enum Faults: CaseIterable {
    /// They are down from the start.
    case crashes
    /// They follow the protocol, but propose nothing.
    case noProposals
    /// They follow the protocol, which lets a quorum run ahead, but withhold some messages.
    case omissions
    case byzantine

    /// Whether a faulty replica may treat the correct ones differently.
    var areSelective: Bool { self == .omissions || self == .byzantine }
  }

  let configuration: Configuration
  let faultyReplicas: [ReplicaID]
  let faults: Faults
  /// The situation that the run starts with; nil in half of the runs.
  let focus: TimelyFocus?
  /// The replica whose incoming links are delayed most often.
  let slowReplica: ReplicaID
  let maxDelay: Duration

  init(
    seed: UInt64, changingMembers: Bool, mixed: Bool, like release: Release?,
    _ random: inout RandomSource
  ) {
    focus =
      random.chance(percent: 50)
      ? random.randomElement(
        of: TimelyFocus.available(changingMembers: changingMembers, mixed: mixed)) : nil
    var configuration: Configuration = Self.configuration(
      seed: seed, changingMembers: changingMembers, mixed: mixed, &random)
    focus?.adjust(&configuration, &random)
    configuration.settings.emulatedRelease = release
    let settings: Settings = configuration.settings
    let firstPrimary: ReplicaID = settings.primary(of: View(0))
    let faultyPrimaries: [ReplicaID] =
      focus?.hasFaultyPrimary ?? random.chance(percent: 40) ? [firstPrimary] : []
    faultyReplicas =
      faultyPrimaries
      + random.sample(
        settings.cluster.faultsTolerated - faultyPrimaries.count
          - random.randomElement(of: [0, 0, 0, 1]),
        of: settings.cluster.replicas.filter { $0 != firstPrimary })
    faults =
      faultyReplicas.isEmpty ? .crashes : focus?.faults ?? random.randomElement(of: Faults.allCases)
    slowReplica = random.randomElement(
      of: (0..<settings.machineCount).map { ReplicaID($0) }.filter { [faultyReplicas] in
        !faultyReplicas.contains($0)
      })
    let hasViewChanges: Bool = faultyReplicas.contains {
      settings.isReconfigurable || $0 == firstPrimary
    }
    let allowsForResend: Bool = faults.areSelective && hasViewChanges
    // Without the resend timer, a single discarded message causes a timeout instead of a delay of
    // T / 2, which the bound would often hide.
    if !allowsForResend, focus != nil || random.chance(percent: 40) {
      configuration.settings.rulesOff = [.resend]
    }
    // A client's retry hides a discarded request in the same way.
    if !hasViewChanges, !settings.isReconfigurable, random.chance(percent: 30) {
      configuration.settings.clientTimeout = .seconds(3_600)
    }
    maxDelay =
      TimelyBound(
        settings: settings,
        pendingRequestCount: configuration.clients.count * settings.maxOutstanding,
        hasViewChanges: hasViewChanges, allowsForResend: allowsForResend
      ).maxDelay
    // A quorum can run ahead only if most links are much faster than the slowest.
    let ratio: Int = random.randomElement(of: focus == nil ? [1, 2, 6, 30] : [15, 60, 200])
    configuration.mostLatency = Duration(microseconds: max(1, maxDelay.microseconds / ratio))
    Self.chooseTimes(of: &configuration, within: maxDelay, focus: focus, mixed: mixed, &random)
    self.configuration = configuration
  }

  private static func configuration(
    seed: UInt64, changingMembers: Bool, mixed: Bool, _ random: inout RandomSource
  ) -> Configuration {
    var configuration: Configuration = Configuration(
      settings: settings(seed: seed, &random), seed: seed,
      clientCount: random.randomElement(of: [1, 2, 4, 6, 6, 12, 24, 63]), scheme: .ideal)
    if mixed {
      configuration.settings.maxOutstanding = random.randomElement(of: [1, 1, 2, 3])
      configuration.settings.executesInTimestampOrder =
        configuration.settings.maxOutstanding == 1 || random.chance(percent: 70)
      RandomWalk.enableRandomOptimisations(into: &configuration)
    }
    if changingMembers || (mixed && random.chance(percent: 30)) {
      configuration.settings.spare = random.integer(in: 1...4)
    }
    return configuration
  }

  private static func settings(seed: UInt64, _ random: inout RandomSource) -> Settings {
    var settings: Settings = Settings(
      cluster: Cluster(replicaCount: random.randomElement(of: [4, 4, 4, 4, 5, 7, 7])) ?? .four,
      batchSize: random.randomElement(of: [1, 1, 3]),
      clientTimeout: .milliseconds(random.randomElement(of: [3, 20, 1_000, 3_000])),
      primaries: random.chance(percent: 20) ? .permuted(seed: seed) : .inTurn,
      idleInterval: random.chance(percent: 12) ? .milliseconds(300) : nil)
    // The other runs keep the default K, L and W.
    if random.chance(percent: 60) {
      settings.checkpointInterval = random.randomElement(of: [1, 2, 2, 3, 5])
      settings.logSize = settings.checkpointInterval * random.randomElement(of: [1, 2, 2, 3])
      settings.assignAhead = random.integer(in: 1...settings.logSize)
    }
    return settings
  }

  /// Chooses the settings that depend on the longest delay.
  private static func chooseTimes(
    of configuration: inout Configuration, within maxDelay: Duration, focus: TimelyFocus?,
    mixed: Bool,
    _ random: inout RandomSource
  ) {
    let latency: Int = configuration.mostLatency.microseconds
    configuration.leastLatency = Duration(
      microseconds: max(1, latency / random.randomElement(of: [1, 2, 20])))
    let delayInMilliseconds: Int = maxDelay.microseconds / 1_000 + 1
    if configuration.settings.usesMACs, configuration.settings.keyRefresh != nil, focus != .keys {
      configuration.settings.keyRefresh = .milliseconds(
        delayInMilliseconds * random.integer(in: 5...40))
    }
    if mixed, random.chance(percent: 40) {
      let skew: Int = random.integerBelow(delayInMilliseconds)
      configuration.skew = .milliseconds(skew)
      configuration.settings.maxClockDifference = .milliseconds(delayInMilliseconds + skew)
    }
  }
}
