public import CrashTolerant
public import PBFT

/// Worlds whose replicas run a protocol other than PBFT.
///
/// Links, timers, clients, disks, time and the service invariant checker are the same. Commands
/// that are specific to PBFT are rejected.
extension World {
  /// Whether the replicas run a protocol other than PBFT; ``replicas`` is then empty.
  public var usesOtherProtocol: Bool { !nodes.isEmpty }

  /// What the protocol of its replicas is called.
  public var protocolName: String {
    nodes.first.map { type(of: $0.node).protocolName } ?? "PBFT"
  }

  /// The invariants that are checked in this world.
  public var invariants: [Invariant] {
    Invariant.allCases.filter { $0.isOf(`protocol`) && $0.isChecked(under: settings) }
  }

  /// The error message for a feature that is unavailable under a protocol other than PBFT.
  public var refusalForGuests: String {
    "this feature is available only for PBFT, and this cluster runs \(protocolName)"
  }

  /// How a replica of another protocol shows itself.
  public func nodeSummary(of replica: ReplicaID) -> NodeSummary {
    nodes[replica.index].node.portrait
  }

  /// The highest number that a replica has executed, whatever protocol it follows.
  public func lastExecuted(of replica: ReplicaID) -> SequenceNumber {
    allReplicas.lastExecuted(of: replica)
  }

  /// What the service of a replica holds.
  public func state(of replica: ReplicaID) -> Snapshot { allReplicas.state(of: replica) }

  /// A replica's view and whether it is active in it; nil if its protocol has no views.
  public func viewStatus(of replica: ReplicaID) -> ViewStatus? {
    allReplicas.viewStatus(of: replica)
  }

  /// The protocol that the replicas run; nil for a custom protocol.
  public var `protocol`: ReplicationProtocol? {
    usesOtherProtocol && !settings.protocol.toleratesOnlyCrashes ? nil : settings.protocol
  }

  /// A replica of Viewstamped Replication; nil where it follows another protocol.
  public func viewstamped(_ replica: ReplicaID) -> ViewstampedReplica? {
    node(replica) as? ViewstampedReplica
  }

  /// A replica of Multi-Paxos; nil where it follows another protocol.
  public func paxos(_ replica: ReplicaID) -> PaxosReplica? {
    node(replica) as? PaxosReplica
  }

  /// How long a replica waits for its leader at present.
  public func wait(of replica: ReplicaID) -> Duration {
    allReplicas.currentTimeout(of: replica) ?? settings.viewChangeTimeout
  }

  /// Whether nothing goes on but that who leads says so, and the others wait for it to say so again.
  var hasOnlyHeartbeats: Bool {
    settings.heartbeat != nil && clients.allSatisfy { $0.outstanding == nil }
      && inFlight.allSatisfy { $0.message.kind == .commit }
      && pendingTimers.allSatisfy { $0.name == .idle || $0.name == .viewChange }
  }

  /// Something other than a message happens to a replica; what follows from it is not yet carried out.
  @inline(__always)
  mutating func step(_ event: Event, at replica: ReplicaID) {
    if usesOtherProtocol {
      nodes[replica.index].node.step(event, into: &pendingEffects)
    } else {
      if !skews.isEmpty { moveClock(of: replica) }
      replicas[replica.index].step(event, into: &pendingEffects)
    }
  }

  /// A watched value must be one that the protocol has.
  package func check(_ watchExpression: WatchExpression) throws(CommandError) {
    try check(.replica(watchExpression.replica))
    try require(
      watchExpression.quantity == .low || watchExpression.quantity == .high
        ? .checkpoints : .inspection)
  }

  func checkProtocolSupport(_ command: Command) throws(CommandError) {
    guard command.isUnsupported(in: self) else { return }
    throw CommandError(
      refusalForGuests,
      help: "crashes, restarts and network faults work with every protocol")
  }

  /// A condition must be about something that the replicas of this world have.
  func checkProtocol(_ condition: Condition) throws(CommandError) {
    guard condition.isUnsupported(in: self) else { return }
    if let known = `protocol` { throw known.refusal(of: condition) }
    throw CommandError(
      refusalForGuests,
      help: "use a condition on executed requests, accepted results or sent messages")
  }
}

extension Condition {
  /// Whether it asks about something that the protocol of this simulation does not have.
  func isUnsupported(in world: World) -> Bool {
    switch self {
    case .phase(let phase, _, _, _):
      !(world.protocol.map { Phase.all(in: $0).contains(phase) } ?? false)
    case .view, .changing: !world.supports(.inspection)
    case .measure(let measure, _, _, _):
      !world.supports(measure == .stable ? .checkpoints : .inspection)
    case .stable: !world.supports(.checkpoints)
    case .contains, .disk, .tentative, .rolledBack: !world.supports(.certificates)
    default: false
    }
  }
}

extension ReplicationProtocol {
  /// Why a condition means nothing in a world of this protocol, and what would.
  fileprivate func refusal(of condition: Condition) -> CommandError {
    let phases = Phase.all(in: self).filter { $0 != .empty }.map(\.word).joined(separator: ", ")
    switch condition {
    case .phase(let phase, _, _, _):
      return CommandError(
        "\(name) has no \(phase.word) phase", help: "its phases are \(phases) and executed")
    case .stable, .measure:
      return CommandError(
        "\(name) has no checkpoints",
        help: "use a condition such as `executed 5` to test progress")
    default:
      return CommandError(
        "this condition is available only for PBFT",
        help: "test a phase (\(phases) or executed) or a result that a client accepted")
    }
  }
}

extension Command {
  /// Whether it needs something that the protocol of this simulation does not have.
  fileprivate func isUnsupported(in world: World) -> Bool {
    switch self {
    case .step, .run, .runUntil, .deliver, .drop, .duplicate, .hold, .release, .each, .request,
      .load,
      .crash, .restart, .restartEmpty, .fire, .delay, .jitter, .holdLink, .cut, .lose,
      .duplicateLink, .heal, .partition, .misbehaveClient, .honestClient:
      false
    case .ifAny(let command): command.isUnsupported(in: world)
    case .among(let protocols, let command):
      protocols.contains(world.settings.protocol) && command.isUnsupported(in: world)
    // Any network can destroy a message.
    case .alter(_, .corrupt): false
    case .spreadTimers, .timeout, .rule, .forge, .alter, .silence, .equivocate, .misbehave, .honest,
      .twin:
      !world.supports(.faultInjection)
    case .corruptState: !world.supports(.checkpoints)
    }
  }
}
