import SoakTest
import Testing

@testable import PBFT
@testable import Simulation

/// Checks which stored properties affect equality and hashing.
///
/// There are two hashes. One identifies an exact state. The other ignores time and the order of
/// events, so that a state-space search can recognise equivalent states.
///
/// Most tests replace one property at a time with its value from another step of the same run.
@Suite struct `Equality and hashing of simulation states` {
  /// The successive states of each sample run: random PBFT runs with optional features, a VR run,
  /// and a run with rules disabled.
  static let statesByRun: [[World]] =
    (1...40).map { (seed: UInt64) in
      var randomWalk = RandomWalk(seed: seed, changingMembers: seed % 3 == 0, mixed: seed % 4 != 0)
      if seed % 4 != 0 { randomWalk.injectTargetedFaults() } else { randomWalk.injectFaults() }
      return states(randomWalk.world.configuration, randomWalk.soakRun.commands)
    }
    + [
      states(Configuration(settings: Settings(of: .vr), scheme: .ideal), workloadCommands),
      statesWithRulesOff,
      states(
        Configuration(scheme: .ideal),
        workloadCommands.prefix(10) + [.rule(.prepareRound, isOn: false)] + workloadCommands[1..<10]
      ),
    ]

  static let workloadCommands: [Command] =
    [.load(every: .milliseconds(20))] + Array(repeating: .run(.milliseconds(30)), count: 60)

  static let statesWithRulesOff = states(
    Configuration(clientCount: 3, scheme: .ideal),
    [.rule(.garbageCollection, isOn: false), .rule(.executeInOrder, isOn: false)] + workloadCommands
  )

  static func states(_ configuration: Configuration, _ commands: [Command]) -> [World] {
    var world = World(configuration)
    return [world]
      + commands.prefix(200).map { command in
        _ = try? world.perform(command)
        return world
      }
  }

  @Test func `no stored property is accidentally left out of a replica's hash`() {
    let fields: [Field<Replica>] = [
      Field("id", \.id), Field("settings", \.settings), Field("signer", \.signer),
      Field("reporting", \.reporting), Field("lastExecuted", \.lastExecuted),
      Field("state", \.state),
      Field("waitingRequests", \.waitingRequests), Field("stableProof", \.stableProof),
      Field("proofAwaitingGarbageCollection", \.proofAwaitingGarbageCollection),
      Field("ownCheckpoints", \.ownCheckpoints), Field("bufferedMessages", \.bufferedMessages),
      Field("lastExecutionView", \.lastExecutionView), Field("transfer", \.transfer),
      Field("viewChangeTimer", \.viewChangeTimer), Field("epochProofs", \.epochProofs),
      Field("epochEnd", \.epochEnd), Field("clock", \.clock),
      Field("resendTimerToken", \.resendTimerToken),
      Field("idleTimerToken", \.idleTimerToken), Field("rotation", \.rotation),
      Field("progressAtResendTimerStart", \.progressAtResendTimerStart),
      Field("isBehind", \.isBehind), Field("hasRequestedCatchUp", \.hasRequestedCatchUp),
      Field("resendTimeoutsWithoutProgress", \.resendTimeoutsWithoutProgress),
      Field("lastTimerToken", \.lastTimerToken),
      Field("keyRefreshState", \.keyRefreshState), Field("optimisationState", \.optimisationState),
      Field("epochState", \.epochState), Field("arrivalState", \.arrivalState),
    ]
    let epochFields: [Field<Replica>] = [
      Field("view", \.epochState.view), Field("isActive", \.epochState.isActive),
      Field("enteredView", \.epochState.enteredView), Field("log", \.epochState.log),
      Field("lastAssigned", \.epochState.lastAssigned),
      Field("checkpoints", \.epochState.checkpoints),
      Field("viewChanges", \.epochState.viewChanges), Field("newView", \.epochState.newView),
      Field("consecutiveTimeouts", \.epochState.consecutiveTimeouts),
      Field("newMembersWithState", \.epochState.newMembersWithState),
      Field("votersAboveHighWatermark", \.epochState.votersAboveHighWatermark),
      Field("pendingMembershipProofs", \.epochState.pendingMembershipProofs),
      Field("replicasAskedForProofs", \.epochState.replicasAskedForProofs),
      Field("macState", \.epochState.macState),
    ]
    let samples = Self.statesByRun.map { $0.flatMap(\.replicas) }
    #expect(
      fields.unlistedProperties(of: samples[0][0]) == []
        && epochFields.unlistedProperties(of: samples[0][0].epochState) == [])
    // Three properties are expected not to change the hash:
    // - `reporting` is constant during a run, so this test cannot vary it.
    // - `epochEnd` is not hashed, because it is derived from `state`.
    // - `lastExecutionView` is hashed only when emulating release 0.1.
    #expect(
      (fields + epochFields).ignoredFields(in: samples, by: hash) == [
        "reporting", "epochEnd", "lastExecutionView",
      ])
    // A state-space search detects repeated states with a second hash, `situation`. It ignores the
    // properties above and three more that relate to timing.
    #expect(
      (fields + epochFields).ignoredFields(in: samples, by: \.situation) == [
        "reporting", "epochEnd", "lastExecutionView", "consecutiveTimeouts", "lastTimerToken",
        "clock",
      ])
  }

  @Test func `the hash of the settings depends on every setting`() {
    let fields: [Field<Settings>] = [
      Field("protocol", \.protocol), Field("checkpointInterval", \.checkpointInterval),
      Field("logSize", \.logSize), Field("assignAhead", \.assignAhead),
      Field("batchSize", \.batchSize), Field("viewChangeTimeout", \.viewChangeTimeout),
      Field("clientTimeout", \.clientTimeout), Field("idleInterval", \.idleInterval),
      Field("rotationInterval", \.rotationInterval),
      Field("spare", \.spare), Field("maxOutstanding", \.maxOutstanding),
      Field("executesInTimestampOrder", \.executesInTimestampOrder),
      Field("maxClockDifference", \.maxClockDifference),
      Field("optimisations", \.optimisations), Field("keyRefresh", \.keyRefresh),
      Field("emulatedRelease", \.emulatedRelease),
    ]
    var legacySettings = Settings()
    legacySettings.emulatedRelease = .first
    #expect(
      fields.ignoredFields(
        in: [Self.statesByRun.map { $0[0].settings } + [legacySettings]], by: hash) == [])
    // `cluster`, `rulesOff` and `primaries` are tested separately below, because changing one of
    // them must also update derived properties.
    #expect(
      fields.unlistedProperties(of: legacySettings) == [
        "cluster", "rulesOff", "primaries", "voteThresholds", "members",
      ])
    let settingsVariants = [
      Settings(), Settings(cluster: Cluster(replicaCount: 7) ?? .four), Settings(rulesOff: [.join]),
      Settings(primaries: .permuted(seed: 1)),
    ]
    #expect(Set(settingsVariants.map(hash)).count == settingsVariants.count)
  }

  @Test func `a log slot's hash depends on every stored property except the cached vote counts`() {
    let fields: [Field<Slot>] = [
      Field("sequence", \.sequence), Field("prePrepare", \.prePrepare), Field("batches", \.batches),
      Field("prepareVotes", \.prepareVotes), Field("commitVotes", \.commitVotes),
      Field("certificate", \.certificate), Field("handledPhase", \.handledPhase),
      Field("isExecutedEarly", \.isExecutedEarly), Field("batchIndex", \.batchIndex),
      Field("isPrepareSkipped", \.isPrepareSkipped),
    ]
    let samples = Self.statesByRun.map { $0.flatMap(\.replicas).flatMap(\.log.slots) }
    // The two vote counts are not in the list, because they are derived from the votes.
    #expect(fields.unlistedProperties(of: Slot(for: .zero)) == ["prepareTally", "commitTally"])
    #expect(fields.ignoredFields(in: samples, by: hash) == [])
  }

  @Test func `a client's hash depends on every stored property except its signing key`() {
    let fields: [Field<Client>] = [
      Field("id", \.id), Field("settings", \.settings), Field("signer", \.signer),
      Field("outstandingRequest", \.outstandingRequest), Field("replies", \.replies),
      Field("pipelinedRequests", \.pipelinedRequests),
      Field("queue", \.queue), Field("lastTimestamp", \.lastTimestamp),
      Field("lastAcceptedReply", \.lastAcceptedReply), Field("view", \.view),
      Field("retryCount", \.retryCount),
      Field("retryTimerToken", \.retryTimerToken), Field("memberships", \.memberships),
      Field("requestedEpoch", \.requestedEpoch), Field("epochProofs", \.epochProofs),
      Field("isReading", \.isReading),
    ]
    let samples = Self.statesByRun.map { $0.flatMap(\.clients) }
    #expect(fields.unlistedProperties(of: samples[0][0]) == [])
    // The hash ignores `signer`, which is derived from the client's ID. It also ignores
    // `epochProofs`, because any valid proofs of the hashed `memberships` serve equally.
    #expect(fields.ignoredFields(in: samples, by: hash) == ["signer", "epochProofs"])
    // A state-space search detects repeated states with a second hash, `situation`. That hash can
    // ignore the client's `settings`, because the replicas' hashes include them.
    #expect(
      fields.ignoredFields(in: samples, by: \.situation) == [
        "signer", "settings", "lastAcceptedReply", "retryTimerToken", "epochProofs",
      ])
  }

  @Test func `a simulation's equality and hash depend on its nodes, network, disks and faults`() {
    let fields: [Field<World>] = [
      Field("now", \.now), Field("step", \.step), Field("replicas", \.replicas),
      Field("nodes", \.nodes), Field("clients", \.clients), Field("eventQueue", \.eventQueue),
      Field("links", \.links), Field("randomStreams", \.randomStreams),
      Field("lastMessageID", \.lastMessageID), Field("crashedFlags", \.crashedFlags),
      Field("disks", \.disks),
      Field("activeFaults", \.activeFaults), Field("byzantineMask", \.byzantineMask),
      Field("clientFaults", \.clientFaults), Field("load", \.load),
      Field("runRecordStorage", \.runRecordStorage), Field("twins", \.twins),
      Field("hasTwins", \.hasTwins), Field("recentDeliveries", \.recentDeliveries),
    ]
    #expect(fields.ignoredFields(in: Self.statesByRun) { $0 } == [])
    #expect(fields.ignoredFields(in: Self.statesByRun, by: \.stateHash) == ["step", "hasTwins"])
    let fieldsIgnoredBySearchKey = fields.ignoredFields(in: Self.statesByRun) { world in
      var world = world
      return world.searchKey()
    }
    #expect(
      fieldsIgnoredBySearchKey == [
        "now", "step", "randomStreams", "lastMessageID", "recentDeliveries",
      ])
  }

  @Test func `different messages, and different sets of active faults, have different hashes`() {
    let worlds = Self.statesByRun.flatMap(\.self)
    let messages = Set(worlds.flatMap(\.inFlight).map(\.message))
    #expect(messages.count > 1_000 && Set(messages.map(hash)).count == messages.count)
    for run in Self.statesByRun {
      for (previous, next) in zip(run, run.dropFirst())
      where previous.activeFaults != next.activeFaults {
        #expect(hash(previous.activeFaults) != hash(next.activeFaults))
      }
    }
  }

  private func hash(_ value: some Fingerprintable) -> UInt64 {
    Fingerprint.bits { $0.combine(value) }
  }
}

/// A stored property that can be copied from one value to another, even if it is read-only.
private struct Field<Root> {
  let name: String
  /// Copies this property from the first argument to the second, and returns the result.
  ///
  /// Returns nil if both already have the same value.
  let copyValue: (_ from: Root, _ into: Root) -> Root?

  init<Value: Equatable>(_ name: String, _ path: KeyPath<Root, Value>) {
    self.name = name
    copyValue = { source, target in
      guard source[keyPath: path] != target[keyPath: path] else { return nil }
      var modifiedTarget = target
      withUnsafeMutablePointer(to: &modifiedTarget) {
        UnsafeMutablePointer(mutating: $0.pointer(to: path))?.pointee = source[keyPath: path]
      }
      return modifiedTarget
    }
  }
}

extension Array {
  /// Returns the names of the stored properties of `value` that this list omits.
  fileprivate func unlistedProperties<Root>(of value: Any) -> Set<String>
  where Element == Field<Root> {
    Set(Mirror(reflecting: value).children.compactMap(\.label)).subtracting(map(\.name))
  }

  /// Returns the names of the fields that do not affect the result of `key`.
  ///
  /// Each field is tested by replacing it with its value from another state of the same run.
  fileprivate func ignoredFields<Root>(in runs: [[Root]], by key: (Root) -> some Equatable) -> Set<
    String
  > where Element == Field<Root> {
    let fieldsWithoutEffect = filter { field in
      !runs.contains { run in
        zip(run, run.dropFirst()).contains { previous, next in
          [previous, run[0]].contains {
            field.copyValue($0, next).map { key($0) != key(next) } ?? false
          }
        }
      }
    }
    return Set(fieldsWithoutEffect.map(\.name))
  }
}
