package import PBFT
internal import Simulation

/// Returns the prefix, such as `in vr,paxos`, that limits a command or condition to some protocols.
func protocolPrefix(_ protocols: [ReplicationProtocol]) -> String {
  "in " + protocols.map(\.rawValue).joined(separator: ",")
}

/// Parsing of lines that apply only to some protocols.
extension Parser {
  /// Parses a comma-separated list of protocols, such as `vr,paxos`.
  mutating func protocols() throws(LanguageError) -> [ReplicationProtocol] {
    var protocols = [try protocolName()]
    while consume(sign: ",") { protocols.append(try protocolName()) }
    return protocols
  }

  mutating func protocolName() throws(LanguageError) -> ReplicationProtocol {
    try expectName(of: ReplicationProtocol.allCases, \.rawValue, as: "a protocol")
  }

  /// Runs `read`, accepting the replica and client names of a cluster that uses `protocols.first`.
  ///
  /// The names depend on the protocol: to tolerate one fault, PBFT has replicas R0 to R3, but VR
  /// has only R0 to R2.
  mutating func withVocabulary<Value>(
    of protocols: [ReplicationProtocol],
    _ read: (inout Parser) throws(LanguageError) -> Value
  ) throws(LanguageError) -> Value {
    let originalVocabulary = vocabulary
    defer { vocabulary = originalVocabulary }
    if let first = protocols.first { vocabulary = originalVocabulary.adapted(to: first) }
    return try read(&self)
  }
}

extension Vocabulary {
  /// Returns the valid replica and client names for a comparable cluster that runs the `other`
  /// protocol.
  ///
  /// If the protocol differs, the cluster is resized to tolerate the same number of faults (at
  /// least one).
  package func adapted(to other: ReplicationProtocol) -> Vocabulary {
    guard other != `protocol` else { return self }
    let toleratedFaultCount = max(1, (replicaCount - 1) / (`protocol`.replicas(tolerating: 1) - 1))
    return Vocabulary(
      replicaCount: other.replicas(tolerating: toleratedFaultCount), clientCount: clientCount,
      of: other)
  }
}
