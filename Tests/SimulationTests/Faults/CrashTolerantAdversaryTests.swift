import PBFT
import Simulation
import Testing

/// Tests every fault that can be given to a Viewstamped Replication or Multi-Paxos replica.
@Suite struct `Byzantine faults in VR and Multi-Paxos` {
  private static let cases = [ReplicationProtocol.vr, .paxos].flatMap { known in
    FaultKind.all(in: known).map { (known, $0) }
  }

  /// Returns the messages that `byzantine` sends with the fault `kind`, or with no fault if `kind`
  /// is nil.
  ///
  /// Unless R0 is the Byzantine replica, it crashes to force a view change.
  private static func sent(
    in known: ReplicationProtocol, by liar: ReplicaID, _ kind: FaultKind?
  ) throws -> [Message] {
    var world = World(
      Configuration(settings: Settings(of: known), clientCount: 2, scheme: .ideal))
    var sent: [Message] = []
    func perform(_ command: Command) throws {
      for traceEvent in try world.perform(command) {
        if case .send(_, let message, .replica(liar), _, _) = traceEvent.kind {
          sent.append(message)
        }
      }
    }
    if let kind {
      #expect(kind.obstacle(for: liar, in: world) == nil)
      try perform(kind.suggestion(for: liar, in: world))
      #expect(world.activeFaults(of: liar).map(\.word) == [kind.word])
      #expect(world.isFaulty(liar))
    }
    try perform(.request(ClientID(0), .append(key: "x", value: "a")))
    try perform(.run(.seconds(1)))
    try perform(.request(ClientID(1), .append(key: "x", value: "b")))
    try perform(.run(.milliseconds(70)))
    if liar != ReplicaID(0) { try perform(.crash(ReplicaID(0))) }
    try perform(.run(.seconds(10)))
    return sent
  }

  @Test(arguments: cases)
  func `every fault changes the messages that a VR or Multi-Paxos replica sends`(
    known: ReplicationProtocol, kind: FaultKind
  ) throws {
    // The manual fault has no effect without user input.
    guard kind != .byHand else { return }
    let differs = try [0, 1, 2].map(ReplicaID.init).contains { liar in
      try Self.sent(in: known, by: liar, kind) != Self.sent(in: known, by: liar, nil)
    }
    #expect(differs)
  }
}
