public import CrashTolerant
public import PBFT

/// Support for clusters that run a protocol other than PBFT.
///
/// Such clusters use the same simulated links, timers, clients, disks and clock as PBFT, and the
/// same checks of protocol-independent invariants. Commands that are specific to PBFT are rejected.
extension World {
  /// Whether the replicas run a protocol other than PBFT; ``replicas`` is then empty.
  public var usesNonPBFTProtocol: Bool { !nodes.isEmpty }

  /// The display name of the cluster's protocol.
  public var protocolName: String {
    nodes.first.map { type(of: $0.node).protocolName } ?? "PBFT"
  }

  /// The invariants that are checked under this cluster's protocol and settings.
  public var invariants: [Invariant] {
    Invariant.allCases.filter { $0.applies(to: `protocol`) && $0.isChecked(under: settings) }
  }

  /// The error message for a feature that is unavailable under a protocol other than PBFT.
  public var pbftOnlyMessage: String {
    "this feature is available only for PBFT, and this cluster runs \(protocolName)"
  }

  /// Returns a summary of a replica's state for display.
  ///
  /// The cluster must run a protocol other than PBFT.
  public func nodeSummary(of replica: ReplicaID) -> NodeSummary {
    nodes[replica.index].node.portrait
  }

  /// Returns the highest sequence number that a replica has executed.
  public func lastExecuted(of replica: ReplicaID) -> SequenceNumber {
    allReplicas.lastExecuted(of: replica)
  }

  /// Returns the state of the replicated service at a replica.
  public func state(of replica: ReplicaID) -> Snapshot { allReplicas.state(of: replica) }

  /// Returns a replica's view and whether the replica is active in that view; nil if the protocol
  /// has no views.
  public func viewStatus(of replica: ReplicaID) -> ViewStatus? {
    allReplicas.viewStatus(of: replica)
  }

  /// The protocol that the replicas run; nil for a custom protocol.
  public var `protocol`: ReplicationProtocol? {
    usesNonPBFTProtocol && !settings.protocol.toleratesOnlyCrashes ? nil : settings.protocol
  }

  /// Returns the Viewstamped Replication replica with this ID; nil under another protocol.
  public func viewstampedReplica(_ replica: ReplicaID) -> ViewstampedReplica? {
    nonPBFTReplica(replica) as? ViewstampedReplica
  }

  /// Returns the Multi-Paxos replica with this ID; nil under another protocol.
  public func paxosReplica(_ replica: ReplicaID) -> PaxosReplica? {
    nonPBFTReplica(replica) as? PaxosReplica
  }

  /// Returns a replica's current view-change timeout, including back-off, or the configured timeout
  /// if the replica reports none.
  public func currentTimeout(of replica: ReplicaID) -> Duration {
    allReplicas.currentTimeout(of: replica) ?? settings.viewChangeTimeout
  }

  /// Whether the only activity is the leader's heartbeats and the timers that send or await them.
  var hasOnlyHeartbeats: Bool {
    settings.heartbeat != nil && clients.allSatisfy { $0.outstandingRequest == nil }
      && inFlight.allSatisfy { $0.message.kind == .commit }
      && pendingTimers.allSatisfy { $0.name == .idle || $0.name == .viewChange }
  }

  /// Makes a replica handle an event that is not a message, such as a timeout.
  ///
  /// The replica's output is added to `pendingEffects`.
  @inline(__always)
  mutating func step(_ event: Event, at replica: ReplicaID) {
    if usesNonPBFTProtocol {
      nodes[replica.index].node.step(event, into: &pendingEffects)
    } else {
      if !clockSkews.isEmpty { updateClock(of: replica) }
      replicas[replica.index].step(event, into: &pendingEffects)
    }
  }

  /// Throws if the watch expression names an unknown replica, or a quantity that the cluster's
  /// protocol lacks.
  package func validate(_ watchExpression: WatchExpression) throws(CommandError) {
    try check(.replica(watchExpression.replica))
    try require(
      watchExpression.quantity == .low || watchExpression.quantity == .high
        ? .checkpoints : .inspection)
  }

  func checkProtocolSupport(_ command: Command) throws(CommandError) {
    guard command.isUnsupported(in: self) else { return }
    throw CommandError(
      pbftOnlyMessage,
      help: "crashes, restarts and network faults work with every protocol")
  }

  /// Throws if the condition refers to a feature that the cluster's protocol lacks.
  func checkProtocolSupport(_ condition: Condition) throws(CommandError) {
    guard condition.isUnsupported(in: self) else { return }
    if let builtInProtocol = `protocol` { throw builtInProtocol.unsupportedError(for: condition) }
    throw CommandError(
      pbftOnlyMessage,
      help: "use a condition on executed requests, accepted results or sent messages")
  }
}

extension Condition {
  /// Whether this condition refers to a feature that the cluster's protocol lacks.
  func isUnsupported(in world: World) -> Bool {
    switch self {
    case .phase(let phase, _, _, _):
      !(world.protocol.map { Phase.all(in: $0).contains(phase) } ?? false)
    case .view, .changing: !world.supports(.inspection)
    case .measure(let measuredQuantity, _, _, _):
      !world.supports(measuredQuantity == .stable ? .checkpoints : .inspection)
    case .stable: !world.supports(.checkpoints)
    case .contains, .disk, .tentative, .rolledBack: !world.supports(.certificates)
    default: false
    }
  }
}

extension ReplicationProtocol {
  /// Returns the error for a condition that this protocol does not support, with a suggested
  /// alternative.
  fileprivate func unsupportedError(for condition: Condition) -> CommandError {
    let phaseListText = Phase.all(in: self).filter { $0 != .empty }.map(\.name).joined(
      separator: ", ")
    switch condition {
    case .phase(let phase, _, _, _):
      return CommandError(
        "\(name) has no \(phase.name) phase", help: "its phases are \(phaseListText) and executed")
    case .stable, .measure:
      return CommandError(
        "\(name) has no checkpoints",
        help: "use a condition such as `executed 5` to test progress")
    default:
      return CommandError(
        "this condition is available only for PBFT",
        help: "test a phase (\(phaseListText) or executed) or a result that a client accepted")
    }
  }
}

extension Command {
  /// Whether this command needs a feature that the cluster's protocol lacks.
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
    // Corruption is a network fault, so it works with every protocol.
    case .alter(_, .corrupt): false
    case .spreadTimers, .timeout, .rule, .forge, .alter, .silence, .equivocate, .misbehave, .honest,
      .twin:
      !world.supports(.faultInjection)
    case .corruptState: !world.supports(.checkpoints)
    // Their plans refuse other protocols, with advice.
    case .advance, .endView: false
    }
  }
}
