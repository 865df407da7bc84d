public import PBFT

/// The simulated cluster as one value: replicas, clients, links, stable storage, clocks and random
/// number streams.
///
/// It takes a ``Command`` and returns the trace events that follow. The same configuration and
/// commands give the same events, byte for byte, in every process.
public struct World: Sendable {
  public let configuration: Configuration
  /// Virtual time.
  public internal(set) var now = Instant.start
  /// How many events there have been.
  public internal(set) var step = 0
  /// Those of PBFT; none where the replicas follow another protocol.
  public internal(set) var replicas: ParticipantArray<Replica>
  /// The replicas of a protocol other than PBFT, by number; empty under PBFT.
  public internal(set) var nodes: [AnyNode] = []
  public internal(set) var clients: ParticipantArray<Client>

  var eventQueue: EventQueue
  package var links: Links
  var randomStreams: RandomStreams
  var lastMessageID = 0
  var crashed: [Bool]
  var disks: [StableStorage]
  var activeFaults: [[ActiveFault]]
  /// Bit i is set while replica i has an active Byzantine fault.
  var byzantineMask: UInt16 = 0
  var clientFaults: [ClientFault?]
  var load: Load?
  /// How much later the PREPARE leaves that is being sent, in microseconds.
  var voteDelay = 0
  /// How far the clock of each replica goes ahead, in milliseconds; empty where clocks do not matter.
  private(set) var skews: [Int] = []
  /// The storage of ``runRecord``.
  var sharedRunRecord: CopyOnWrite<RunRecord>
  /// The second copies of replicas that run as two.
  var twins: [Twin?]
  var hasTwins = false
  /// What is carried out now are the effects of a second copy.
  var actsAsTwin = false
  /// The messages delivered last, kept while trace events are recorded.
  var recentDeliveries = RecentDeliveries()
  /// The effects that a principal has returned and that are not yet applied; the buffer is reused
  /// from event to event.
  var pendingEffects: [Effect] = []

  /// What a world records beyond the protocol itself.
  var records: Records

  /// How much of a run is observed; less costs less.
  public struct Records: OptionSet, Hashable, Sendable {
    public let rawValue: UInt8

    public init(rawValue: UInt8) { self.rawValue = rawValue }

    /// Every trace event is returned, and the facts that conditions need are kept.
    public static let traceEvents = Records(rawValue: 1)
    /// The invariants are evaluated at every step.
    public static let invariants = Records(rawValue: 2)
    /// Nothing is forgotten: conditions can ask about every number there ever was.
    public static let memory = Records(rawValue: 4)

    /// What replicas write to their disks is kept, and read when they restart.
    ///
    /// In a world without it a replica restarts with all that it knew when it crashed.
    public static let storage = Records(rawValue: 8)

    public static let everything: Records = [.traceEvents, .invariants, .memory, .storage]

    /// What the replicas need to tell for it.
    var tells: ReportingOptions {
      let writes: ReportingOptions = contains(.storage) ? .writes : []
      if contains(.traceEvents) { return [.details, .phases, .executions, writes] }
      return contains(.invariants) ? [.phases, .executions, writes] : writes
    }
  }

  /// Requests that come every so often.
  struct Load: Hashable, Sendable {
    let interval: Duration
    var next = 0
  }

  /// Creates a world in its initial state.
  ///
  /// - Parameters:
  ///   - configuration: The configuration of the cluster.
  ///   - records: How much of the run is recorded.
  ///   - guest: The type that implements the replicas, if not the one that the settings specify.
  public init(
    _ configuration: Configuration, observing records: Records = .everything,
    playedBy guest: (any Node.Type)? = nil
  ) {
    precondition(configuration.problem == nil, configuration.problem ?? "")
    self.configuration = configuration
    self.records = records
    let settings = configuration.settings
    let guest = guest ?? settings.protocol.nodeType
    self.settings = settings
    let machines = (0..<settings.machineCount).map { ReplicaID($0) }
    replicas = ParticipantArray(
      (guest == nil ? machines : []).map {
        Replica(
          $0, settings: settings, signer: configuration.signer(of: .replica($0)),
          telling: records.tells)
      })
    clients = ParticipantArray(
      configuration.clients.map {
        Client($0, settings: settings, signer: configuration.signer(of: .client($0)))
      })
    links = Links(
      replicaCount: machines.count, clientCount: clients.count,
      hasAdministrator: settings.isReconfigurable)
    randomStreams = RandomStreams(seed: configuration.seed)
    sharedRunRecord = CopyOnWrite(wrappedValue: RunRecord(configuration, observing: records))
    crashed = Array(repeating: false, count: machines.count)
    disks = Array(repeating: StableStorage(), count: machines.count)
    activeFaults = Array(repeating: [], count: machines.count)
    clientFaults = Array(repeating: nil, count: clients.count)
    twins = Array(repeating: nil, count: machines.count)
    // One timer for each principal and name, one for the load, and those of second copies.
    eventQueue = EventQueue(
      timers: (2 * machines.count + clients.count) * TimerName.count + 1)
    if settings.clockBound != nil {
      skews = machines.map { _ in
        randomStreams.clocks.below(configuration.skew.microseconds / 1_000 + 1)
      }
    }
    if let guest {
      nodes = machines.map {
        AnyNode(
          node: guest.init(
            restoring: StableStorage(), as: $0, settings: settings,
            signer: configuration.signer(of: .replica($0)), telling: records.tells))
      }
    }
    if settings.idleInterval != nil { startIdling() }
  }

  /// The primary of view 0 has nothing to propose from the start, before anything has reached it; where it has a
  /// heartbeat all others wait for that.
  private mutating func startIdling() {
    var traceEvents: [TraceEvent] = []
    for index in nodes.indices {
      nodes[index].node.use(settings, into: &pendingEffects)
      applyEffects(of: .replica(ReplicaID(index)), &traceEvents)
    }
    if usesOtherProtocol { return }
    let first = settings.primary(of: View(0))
    replicas[first.index].use(settings, into: &pendingEffects)
    applyEffects(of: .replica(first), &traceEvents)
  }

  /// What all replicas and clients go by now; rules may have been taken away since the start.
  public internal(set) var settings: Settings
  /// The rules that are switched off now.
  public var rulesOff: RuleSet { settings.rulesOff }
  /// The members of the latest epoch that a correct replica has begun.
  public var members: Membership { settings.members }

  /// How many members there are, and what follows from that.
  public var cluster: Cluster { members.cluster }

  /// Every machine that there is, whether it is a member or not.
  public var machines: [ReplicaID] { (0..<settings.machineCount).map { ReplicaID($0) } }

  public func isCrashed(_ replica: ReplicaID) -> Bool { crashed[replica.index] }

  /// What is on a replica's disk.
  public func disk(of replica: ReplicaID) -> StableStorage { disks[replica.index] }

  /// Whether it misbehaves, or ever has.
  public func isFaulty(_ replica: ReplicaID) -> Bool { invariantChecker.service.isFaulty(replica) }

  /// Whether this client misbehaves, or ever has.
  ///
  /// It does not count against f: a replica defends itself against any number of clients.
  public func isFaulty(_ client: ClientID) -> Bool { invariantChecker.service.isFaulty(client) }

  public func misconduct(of client: ClientID) -> ClientFault? { clientFaults[client.index] }

  /// The misbehaviours of a replica at the moment, in the order in which they were ordered.
  public func activeFaults(of replica: ReplicaID) -> [ActiveFault] {
    activeFaults[replica.index]
  }

  /// The first of them.
  public func misbehaviour(of replica: ReplicaID) -> ActiveFault? {
    activeFaults[replica.index].first
  }

  /// The replicas that do not count against f at this moment: they run, and have never misbehaved.
  ///
  /// A crashed one is correct again once it has restarted from its disk. The header, conditions and sentences all mean
  /// this; an invariant speaks of what a replica did while it was correct, and that stays when it crashes.
  public var correct: [ReplicaID] {
    members.replicas.filter { !invariantChecker.service.faultIntervals.isFaulty($0) }
  }

  /// Whether a replica has lost what it had said, and counts as faulty for it.
  public func hasForgotten(_ replica: ReplicaID) -> Bool {
    invariantChecker.service.amnesiaMask & 1 << UInt16(replica.index) != 0
  }

  /// How many of f are used: replicas that are down, and those that misbehave or ever have.
  public var faultCount: Int { cluster.replicaCount - correct.count }

  /// The messages on their way in order of their arrival, those that are held last.
  public var inFlight: [Envelope] {
    eventQueue.all.compactMap {
      if case .delivery(let envelope) = $0.pending { envelope } else { nil }
    }
  }

  /// The timers that are set, in order.
  public var pendingTimers: [PendingTimer] { eventQueue.pendingTimers }

  /// What happens next, or nil when nothing will by itself.
  public var next: PendingEvent? { eventQueue.first }

  /// How often requests come by themselves, or nil.
  public var loadInterval: Duration? { load?.interval }

  /// The links that treat no message as they should; ``networkFaults`` has those too that concern only some.
  public var linkFaults: [(from: Principal, to: Principal, state: LinkState)] { links.faulty }

  public var violations: [Violation] { invariantChecker.service.violations }

  /// The violation that says most: of agreement, where that is lost, otherwise the first.
  public var gravestViolation: Violation? {
    violations.first { $0.invariant == .agreement } ?? violations.first
  }

  /// Signs with this scheme from now on.
  ///
  /// A replay uses the ideal one: every verdict is known already.
  package mutating func use(_ scheme: Scheme) {
    var configuration = configuration
    configuration.scheme = scheme
    for index in replicas.indices {
      replicas[index].use(configuration.signer(of: .replica(ReplicaID(index))))
    }
    for index in nodes.indices {
      nodes[index].node.use(configuration.signer(of: .replica(ReplicaID(index))))
    }
    for index in twins.indices {
      twins[index]?.use(configuration.signer(of: .replica(ReplicaID(index))))
    }
    for index in clients.indices {
      clients[index].use(configuration.signer(of: .client(clients[index].id)))
    }
  }

  /// A copy to keep, without the memory that is only lent from event to event.
  var snapshot: World {
    var copy = self
    copy.pendingEffects = []
    return copy
  }

  @inline(__always)
  mutating func emit(_ kind: @autoclosure () -> TraceEvent.Kind, _ traceEvents: inout [TraceEvent])
  {
    guard records.contains(.traceEvents) else { return }
    let kind = kind()
    count(kind)
    let told = actsAsTwin && !kind.isSend ? TraceEvent.Kind.ofTwin(kind) : kind
    traceEvents.append(TraceEvent(step: step, time: now, kind: told))
  }
}

extension Configuration {
  func signer(of principal: Principal) -> Signer {
    Signer(owner: principal, seed: seed, scheme: scheme)
  }
}

extension World: CustomStringConvertible, CustomReflectable {
  /// One line; the whole of a world says more than anybody wants to read.
  public var description: String {
    let views = machines.map { replica in
      let stand = viewStatus(of: replica)
      let view = stand.map { "\($0.isActive ? "in" : "changing to") view \($0.view.name) " } ?? ""
      return "\(replica) \(view)has executed \(lastExecuted(of: replica).number)"
    }
    return "step \(step) at \(now.microseconds) us: \(views.joined(separator: ", "))"
  }

  public var customMirror: Mirror { Mirror(self, children: []) }
}
