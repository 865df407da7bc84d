package import PBFT
package import Simulation

/// A `why` question, which asks for an explanation without changing the simulation.
///
/// In a scenario file, it is allowed only after the keyword `because`, where it explains the answer
/// to a quiz question.
package enum Query: Hashable, Sendable {
  /// `why`: asks what each pending request is waiting for.
  case pendingRequests
  /// `why alice`: asks what the given client is waiting for.
  case client(ClientID)
  /// `why R3 prepared 2`: why a replica has or has not reached a phase for a sequence number.
  case replicaPhase(ReplicaID, Milestone, SequenceNumber)

  package static let table: CommandTable<Query> = CommandTable(
    isInteractive: true,
    topics: [
      .questions: [
        CommandRecord(
          syntax: "why [CLIENT];why REPLICA PHASE SEQ",
          help: "explain a waiting request, or a phase of a replica",
          example: "why;why $replica prepared 1"
        ) { try $0.query() }
      ]
    ])

  /// The canonical text, which parses back to the same query.
  package var text: String {
    switch self {
    case .pendingRequests: "why"
    case .client(let client): "why \(client)"
    case .replicaPhase(let replica, let phase, let n):
      "why \(replica) \(phase.name) \(n.number)"
    }
  }
}

extension Parser {
  fileprivate mutating func query() throws(LanguageError) -> Query {
    guard !isAtEnd else { return .pendingRequests }
    switch try principal() {
    case .client(let client): return .client(client)
    case .replica(let replica):
      return .replicaPhase(replica, try milestone(), try positiveSequenceNumber())
    }
  }

  mutating func milestone() throws(LanguageError) -> Milestone {
    try expectName(of: Milestone.all(in: vocabulary.protocol), \.name, as: "a phase")
  }

  /// Parses a sequence number and rejects zero.
  mutating func positiveSequenceNumber() throws(LanguageError) -> SequenceNumber {
    let token = next
    let n = try read(.sequence)
    if n <= .zero, let token { throw parseError("sequence numbers start at 1", at: token) }
    return n
  }
}
