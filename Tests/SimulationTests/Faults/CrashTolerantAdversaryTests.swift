import PBFT
import Simulation
import Testing

/// Tests the Byzantine faults that can be given to a Viewstamped Replication or Multi-Paxos
/// replica.
@Suite struct `Byzantine faults in VR and Multi-Paxos` {
  private static let protocolFaultPairs = [ReplicationProtocol.vr, .paxos].flatMap {
    replicationProtocol in
    FaultKind.all(in: replicationProtocol).map { (replicationProtocol, $0) }
  }

  /// Returns the messages that `byzantineReplica` sends with the fault `kind`, or with no fault if
  /// `kind` is nil.
  ///
  /// If the Byzantine replica is not R0, then R0 is crashed to force a view change.
  private static func sentMessages(
    in replicationProtocol: ReplicationProtocol, by byzantineReplica: ReplicaID, _ kind: FaultKind?
  ) throws -> [Message] {
    var world = World(
      Configuration(settings: Settings(of: replicationProtocol), clientCount: 2, scheme: .ideal))
    var messages: [Message] = []
    func perform(_ command: Command) throws {
      for traceEvent in try world.perform(command) {
        if case .send(_, let message, .replica(byzantineReplica), _, _) = traceEvent.kind {
          messages.append(message)
        }
      }
    }
    if let kind {
      #expect(kind.validationError(for: byzantineReplica, in: world) == nil)
      try perform(kind.suggestion(for: byzantineReplica, in: world))
      #expect(world.activeFaults(of: byzantineReplica).map(\.label) == [kind.keyword])
      #expect(world.isFaulty(byzantineReplica))
    }
    try perform(.request(ClientID(0), .append(key: "x", value: "a")))
    try perform(.run(.seconds(1)))
    try perform(.request(ClientID(1), .append(key: "x", value: "b")))
    try perform(.run(.milliseconds(70)))
    if byzantineReplica != ReplicaID(0) { try perform(.crash(ReplicaID(0))) }
    try perform(.run(.seconds(10)))
    return messages
  }

  @Test(arguments: protocolFaultPairs)
  func `a replica with a Byzantine fault sends different messages than it would without it`(
    replicationProtocol: ReplicationProtocol, kind: FaultKind
  ) throws {
    // The `byHand` fault only lets the user alter a replica's messages manually, so it changes
    // nothing by itself.
    guard kind != .byHand else { return }
    let faultChangesMessages = try [0, 1, 2].map(ReplicaID.init).contains { byzantineReplica in
      try Self.sentMessages(in: replicationProtocol, by: byzantineReplica, kind)
        != Self.sentMessages(in: replicationProtocol, by: byzantineReplica, nil)
    }
    #expect(faultChangesMessages)
  }
}
