public import PBFT

/// The simulated cluster as one value: replicas, clients, links, stable storage, clocks and random
/// number streams.
///
/// Performing a ``Command`` returns the resulting trace events. The same configuration and commands
/// give the same events, byte for byte, in every process.
public struct World: Sendable {
  public let configuration: Configuration
  /// Virtual time.
  public internal(set) var now = Instant.start
  /// The number of steps simulated so far.
  public internal(set) var step = 0
  /// The PBFT replicas; empty if the cluster runs another protocol.
  public internal(set) var replicas: ParticipantArray<Replica>
  /// The replicas of a protocol other than PBFT, indexed by replica ID; empty under PBFT.
  public internal(set) var nodes: [AnyNode] = []
  public internal(set) var clients: ParticipantArray<Client>

  var eventQueue: EventQueue
  package var links: Links
  var randomStreams: RandomStreams
  var lastMessageID = 0
  var crashedFlags: [Bool]
  var disks: [StableStorage]
  var activeFaults: [[ActiveFault]]
  /// Bit i is set while `activeFaults` holds a fault for replica i.
  var byzantineMask: UInt16 = 0
  var clientFaults: [ClientFault?]
  /// The workload that submits requests automatically, or nil if there is none.
  var load: BackgroundWorkload?
  /// A random delay, in microseconds, for the PREPARE being broadcast; zero for other messages.
  ///
  /// It keeps the PREPAREs of different backups from arriving together, and is at most
  /// `configuration.maxPrepareDelay`.
  var extraPrepareDelay = 0
  /// How far each replica's clock is ahead of simulated time, in milliseconds.
  ///
  /// The array is empty unless the primary timestamps its proposals (see
  /// `Settings.maxClockDifference`).
  private(set) var clockSkews: [Int] = []
  /// The copy-on-write storage behind the ``runRecord`` property.
  var runRecordStorage: CopyOnWrite<RunRecord>
  /// Each replica's twin, or nil if it has none.
  ///
  /// A twin is a second instance with the same identity. Running both instances simulates a
  /// Byzantine replica.
  var twins: [Twin?]
  /// Whether any replica has a second instance in `twins`.
  var hasTwins = false
  /// Whether the effects being applied come from a replica's twin (its second instance).
  var isApplyingTwinEffects = false
  /// The most recently delivered messages, kept only while trace events are recorded.
  var recentDeliveries = RecentDeliveries()
  /// The effects that a replica or client has produced and that are not yet applied; the buffer is
  /// reused from event to event.
  var pendingEffects: [Effect] = []

  /// What faulty nodes have done since this was set to an empty array; it affects nothing else.
  package var deviations: [Deviation]?
  /// The kinds of information that the simulation records in addition to the protocol state.
  var recordingOptions: Records

  /// Options for what a simulation records.
  ///
  /// The less it records, the faster it runs.
  public struct Records: OptionSet, Hashable, Sendable {
    public let rawValue: UInt8

    public init(rawValue: UInt8) { self.rawValue = rawValue }

    /// Records trace events, so that commands can return them and a ``Condition`` can refer to
    /// them.
    public static let traceEvents = Records(rawValue: 1)
    /// Checks the invariants as the simulation runs.
    public static let invariants = Records(rawValue: 2)
    /// Keeps the records of past messages, requests and results, so that a ``Condition`` can refer
    /// to old sequence numbers.
    public static let fullHistory = Records(rawValue: 4)

    /// Simulates each replica's disk, from which the replica restores its state when it restarts.
    ///
    /// Without this option a replica restarts with the complete state that it had when it crashed.
    public static let storage = Records(rawValue: 8)

    public static let everything: Records = [.traceEvents, .invariants, .fullHistory, .storage]

    /// The kinds of event that replicas must report to support these recording options.
    var replicaReportingOptions: ReportingOptions {
      let diskWriteOption: ReportingOptions = contains(.storage) ? .writes : []
      if contains(.traceEvents) { return [.details, .phases, .executions, diskWriteOption] }
      return contains(.invariants) ? [.phases, .executions, diskWriteOption] : diskWriteOption
    }
  }

  /// A background workload that submits requests at a fixed interval.
  struct BackgroundWorkload: Hashable, Sendable {
    let interval: Duration
    var nextRequestIndex = 0
  }

  /// Creates a simulation in its initial state.
  ///
  /// - Parameters:
  ///   - configuration: The configuration of the cluster.
  ///   - recordingOptions: How much of the run is recorded.
  ///   - nodeType: The type that implements the replicas, or nil to use the protocol in the
  ///     settings.
  public init(
    _ configuration: Configuration, observing recordingOptions: Records = .everything,
    playedBy nodeType: (any Node.Type)? = nil
  ) {
    precondition(configuration.problem == nil, configuration.problem ?? "")
    self.configuration = configuration
    self.recordingOptions = recordingOptions
    let settings = configuration.settings
    let nodeType = nodeType ?? settings.protocol.nodeType
    self.settings = settings
    let replicaIDs = (0..<settings.machineCount).map { ReplicaID($0) }
    replicas = ParticipantArray(
      (nodeType == nil ? replicaIDs : []).map {
        Replica(
          $0, settings: settings, signer: configuration.signer(of: .replica($0)),
          telling: recordingOptions.replicaReportingOptions)
      })
    clients = ParticipantArray(
      configuration.clients.map {
        Client($0, settings: settings, signer: configuration.signer(of: .client($0)))
      })
    links = Links(
      replicaCount: replicaIDs.count, clientCount: clients.count,
      hasAdministrator: settings.isReconfigurable)
    randomStreams = RandomStreams(seed: configuration.seed)
    runRecordStorage = CopyOnWrite(
      wrappedValue: RunRecord(configuration, observing: recordingOptions))
    crashedFlags = Array(repeating: false, count: replicaIDs.count)
    disks = Array(repeating: StableStorage(), count: replicaIDs.count)
    activeFaults = Array(repeating: [], count: replicaIDs.count)
    clientFaults = Array(repeating: nil, count: clients.count)
    twins = Array(repeating: nil, count: replicaIDs.count)
    // Each client needs one set of timers. Each replica needs two, because a Byzantine replica can
    // run as two instances. The extra timer is for the background workload.
    eventQueue = EventQueue(
      timers: (2 * replicaIDs.count + clients.count) * TimerName.count + 1)
    if settings.maxClockDifference != nil {
      clockSkews = replicaIDs.map { _ in
        randomStreams.clockSkew.integer(below: configuration.skew.microseconds / 1_000 + 1)
      }
    }
    if let nodeType {
      nodes = replicaIDs.map {
        AnyNode(
          node: nodeType.init(
            restoring: StableStorage(), as: $0, settings: settings,
            signer: configuration.signer(of: .replica($0)),
            telling: recordingOptions.replicaReportingOptions))
      }
    }
    if settings.idleInterval != nil { startIdleTimers() }
  }

  /// Starts the timers that must run before the first request arrives.
  ///
  /// The primary needs a timer to send null requests or heartbeats while idle. In a protocol with
  /// heartbeats, the backups also need timers to detect a missing heartbeat.
  private mutating func startIdleTimers() {
    var traceEvents: [TraceEvent] = []
    for index in nodes.indices {
      nodes[index].node.use(settings, into: &pendingEffects)
      applyEffects(of: .replica(ReplicaID(index)), &traceEvents)
    }
    if usesNonPBFTProtocol { return }
    let firstPrimary = settings.primary(of: View(0))
    replicas[firstPrimary.index].use(settings, into: &pendingEffects)
    applyEffects(of: .replica(firstPrimary), &traceEvents)
  }

  /// The current protocol settings, which can differ from the initial ones in ``configuration``.
  public internal(set) var settings: Settings
  /// The protocol rules that are currently disabled, so that replicas and clients do not follow
  /// them.
  public var rulesOff: RuleSet { settings.rulesOff }
  /// The latest membership that any correct replica has adopted.
  public var members: Membership { settings.members }

  /// The number of members, and the fault and quorum thresholds derived from that number.
  public var cluster: Cluster { members.cluster }

  /// The IDs of all replicas, including those that are not currently members.
  public var machines: [ReplicaID] { (0..<settings.machineCount).map { ReplicaID($0) } }

  public func isCrashed(_ replica: ReplicaID) -> Bool { crashedFlags[replica.index] }

  /// Returns the contents of a replica's stable storage.
  public func disk(of replica: ReplicaID) -> StableStorage { disks[replica.index] }

  /// Whether the replica is, or has ever been, Byzantine.
  ///
  /// The result is also true if the replica has lost its stored state for good (see
  /// ``hasAmnesia(_:)``). A crash alone does not count.
  public func isFaulty(_ replica: ReplicaID) -> Bool {
    invariantChecker.serviceChecker.isFaulty(replica)
  }

  /// Whether the client is, or has ever been, Byzantine.
  ///
  /// A faulty client does not count against f, because replicas tolerate any number of faulty
  /// clients.
  public func isFaulty(_ client: ClientID) -> Bool {
    invariantChecker.serviceChecker.isFaulty(client)
  }

  public func fault(of client: ClientID) -> ClientFault? { clientFaults[client.index] }

  /// Returns a replica's active Byzantine faults, in the order in which they were injected.
  public func activeFaults(of replica: ReplicaID) -> [ActiveFault] {
    activeFaults[replica.index]
  }

  /// Returns the earliest of a replica's active Byzantine faults.
  public func firstActiveFault(of replica: ReplicaID) -> ActiveFault? {
    activeFaults[replica.index].first
  }

  /// The members that are running, have their state and have never been Byzantine.
  ///
  /// A crashed replica is correct again once it has restarted and recovered its state.
  ///
  /// Invariant checks are not limited to this list: they also cover what a replica did before it
  /// failed.
  public var correctReplicas: [ReplicaID] {
    members.replicas.filter { !countsAsFaulty($0) }
  }

  /// Whether a replica counts as faulty because it restarted with an empty disk.
  ///
  /// This is false in a protocol that can recover the lost state, such as Viewstamped Replication.
  public func hasAmnesia(_ replica: ReplicaID) -> Bool {
    invariantChecker.serviceChecker.lostStorageMask & 1 << UInt16(replica.index) != 0
  }

  /// The number of members that count against f: those that are not in ``correctReplicas``.
  public var faultCount: Int { cluster.replicaCount - correctReplicas.count }

  /// The messages in flight, sorted by scheduled arrival time, followed by the messages that are
  /// held back.
  public var inFlight: [Envelope] {
    eventQueue.allEvents.compactMap {
      if case .delivery(let envelope) = $0.pending { envelope } else { nil }
    }
  }

  /// The running timers, in order of expiry.
  public var pendingTimers: [PendingTimer] { eventQueue.pendingTimers }

  /// The next event, or nil if no event is scheduled.
  public var nextEvent: PendingEvent? { eventQueue.first }

  /// The interval between automatically generated requests, or nil if there is no background load.
  public var loadInterval: Duration? { load?.interval }

  /// The faulty links, each with its delay, loss rate and other faults.
  ///
  /// For narrower faults, such as the loss of just one kind of message, see ``networkFaults``. That
  /// list also covers the extra links of a replica that runs as two copies.
  public var linkFaults: [(from: Principal, to: Principal, state: LinkState)] { links.faultyLinks }

  public var violations: [Violation] { invariantChecker.serviceChecker.violations }

  /// The most serious violation: the first violation of agreement, or else the first of any
  /// invariant.
  public var gravestViolation: Violation? {
    violations.first { $0.invariant == .agreement } ?? violations.first
  }

  /// Makes every replica and client sign with `scheme`.
  ///
  /// Use simulated signatures (`.ideal`) to replay a run quickly. They give the same outcome as
  /// real ones.
  package mutating func useSignatureScheme(_ scheme: Scheme) {
    var configuration = configuration
    configuration.scheme = scheme
    for index in replicas.indices {
      replicas[index].use(configuration.signer(of: .replica(ReplicaID(index))))
    }
    for index in nodes.indices {
      nodes[index].node.use(configuration.signer(of: .replica(ReplicaID(index))))
    }
    for index in twins.indices {
      twins[index]?.setSigner(configuration.signer(of: .replica(ReplicaID(index))))
    }
    for index in clients.indices {
      clients[index].use(configuration.signer(of: .client(clients[index].id)))
    }
  }

  /// A copy for long-term storage, without the reusable buffer of effects.
  var snapshot: World {
    var copy = self
    copy.pendingEffects = []
    return copy
  }

  @inline(__always)
  mutating func emit(_ kind: @autoclosure () -> TraceEvent.Kind, _ traceEvents: inout [TraceEvent])
  {
    guard recordingOptions.contains(.traceEvents) else { return }
    let kind = kind()
    recordCoverage(kind)
    recordDeliveryFailure(in: kind)
    let reportedKind =
      isApplyingTwinEffects && !kind.isSendDropOrHold ? TraceEvent.Kind.ofTwin(kind) : kind
    traceEvents.append(TraceEvent(step: step, time: now, kind: reportedKind))
  }
}

extension Configuration {
  func signer(of principal: Principal) -> Signer {
    Signer(owner: principal, seed: seed, scheme: scheme)
  }
}

extension World: CustomStringConvertible, CustomReflectable {
  /// A one-line summary, because the full state is too long to read.
  public var description: String {
    let replicaTexts = machines.map { replica in
      let status = viewStatus(of: replica)
      let viewText =
        status.map { "\($0.isActive ? "in" : "changing to") view \($0.view.name) " } ?? ""
      return "\(replica) \(viewText)has executed \(lastExecuted(of: replica).number)"
    }
    return "step \(step) at \(now.microseconds) us: \(replicaTexts.joined(separator: ", "))"
  }

  public var customMirror: Mirror { Mirror(self, children: []) }
}
