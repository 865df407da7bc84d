package import PBFT
internal import Simulation

/// `in vr,paxos`: where the rest of a line is meant.
func among(_ protocols: [ReplicationProtocol]) -> String {
  "in " + protocols.map(\.rawValue).joined(separator: ",")
}

/// Lines that are meant for the worlds of some protocols only.
extension Parser {
  /// `vr,paxos`; what follows is read with the names that there are in the first of them.
  mutating func protocols() throws(LanguageError) -> [ReplicationProtocol] {
    var protocols = [try protocolName()]
    while take(sign: ",") { protocols.append(try protocolName()) }
    return protocols
  }

  mutating func protocolName() throws(LanguageError) -> ReplicationProtocol {
    let names = ReplicationProtocol.allCases.map(\.rawValue)
    return try word(as: "a protocol", "pbft, vr or paxos", among: names) {
      ReplicationProtocol(rawValue: $0.lowercased())
    }
  }

  /// Reads on with the names of the worlds of these protocols.
  mutating func reading<Value>(
    among protocols: [ReplicationProtocol],
    _ read: (inout Parser) throws(LanguageError) -> Value
  ) throws(LanguageError) -> Value {
    let own = vocabulary
    defer { vocabulary = own }
    if let first = protocols.first { vocabulary = own.beside(first) }
    return try read(&self)
  }
}

extension Vocabulary {
  /// The names in a world of another protocol that stands as many faults.
  package func beside(_ other: ReplicationProtocol) -> Vocabulary {
    guard other != `protocol` else { return self }
    let faults = max(1, (replicaCount - 1) / (`protocol`.replicas(tolerating: 1) - 1))
    return Vocabulary(
      replicaCount: other.replicas(tolerating: faults), clientCount: clientCount, of: other)
  }
}
