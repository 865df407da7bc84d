import PBFT
import Simulation
import Testing

/// Every misbehaviour that a replica of Viewstamped Replication or Multi-Paxos can be given.
@Suite struct `A liar among replicas that trust one another` {
  private static let cases = [ReplicationProtocol.vr, .paxos].flatMap { known in
    FaultKind.all(in: known).map { (known, $0) }
  }

  /// The primary of the first view crashes, or lies, and so another view begins; R1 becomes its primary.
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
  func `says something that no honest replica would have said there, or keeps it back`(
    known: ReplicationProtocol, kind: FaultKind
  ) throws {
    // What is done by hand waits for a person.
    guard kind != .byHand else { return }
    let differs = try [0, 1, 2].map(ReplicaID.init).contains { liar in
      try Self.sent(in: known, by: liar, kind) != Self.sent(in: known, by: liar, nil)
    }
    #expect(differs)
  }
}
