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

  /// Returns whether the first word of a line is `why`.
  package static func isWhyQuery(_ text: String) -> Bool {
    let word = text.unicodeScalars.drop { $0 == " " }.prefix { $0 != " " }
    return String(word.prefix(8)).lowercased() == "why"
  }

  /// Parses a `why` query.
  package init(parsing text: String, in vocabulary: Vocabulary) throws(LanguageError) {
    self = try Parser(text, in: vocabulary).parseLine { parser throws(LanguageError) in
      try parser.query()
    }
  }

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
  mutating func query() throws(LanguageError) -> Query {
    let expected = "a question: why, why alice, why R3 prepared 2"
    guard consume("why") else { throw unexpectedTokenError(expected, among: ["why"]) }
    guard !isAtEnd else { return .pendingRequests }
    switch try principal() {
    case .client(let client): return .client(client)
    case .replica(let replica):
      return .replicaPhase(replica, try milestone(), try positiveSequenceNumber())
    }
  }

  mutating func milestone() throws(LanguageError) -> Milestone {
    let phases: [Milestone] = Milestone.all(in: vocabulary.protocol)
    let phaseNames = phases.map(\.name)
    return try expectWord(as: "a phase", phaseNames.joined(separator: ", "), among: phaseNames) {
      text in
      phases.first { $0.name == text.lowercased() }
    }
  }

  /// Parses a sequence number and rejects zero.
  mutating func positiveSequenceNumber() throws(LanguageError) -> SequenceNumber {
    let token = next
    let n = try sequence()
    if n <= .zero, let token { throw parseError("sequence numbers start at 1", at: token) }
    return n
  }
}

extension Completer {
  /// Returns the completions for the arguments of `why`.
  func whyCompletions(_ arguments: [String]) -> [Completion] {
    switch arguments.count {
    case 0: replicaAndClientCompletions
    case 1 where context.vocabulary.replica(named: arguments[0]) != nil:
      Milestone.all(in: context.vocabulary.protocol).map {
        Completion($0.name, "explain why this phase has or has not been reached")
      }
    default: []
    }
  }
}
