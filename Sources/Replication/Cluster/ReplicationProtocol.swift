/// The protocols by which replicas can agree on the order of requests.
public enum ReplicationProtocol: String, Hashable, Sendable, CaseIterable {
  /// Practical Byzantine Fault Tolerance (Castro and Liskov, OSDI '99), which tolerates f Byzantine
  /// replicas among 3f + 1.
  case pbft
  /// Viewstamped Replication Revisited (Liskov and Cowling, 2012), which tolerates f crashes among
  /// 2f + 1 replicas but no Byzantine fault.
  case vr
  /// Multi-Paxos with a stable leader (Lamport, Paxos Made Simple, 2001), which tolerates f crashes
  /// among 2f + 1 replicas but no Byzantine fault.
  case paxos

  /// The protocol's display name.
  public var name: String {
    switch self {
    case .pbft: "PBFT"
    case .vr: "VR"
    case .paxos: "Multi-Paxos"
    }
  }

  /// Whether the protocol tolerates crashes but no Byzantine faults, so that its replicas trust one
  /// another.
  ///
  /// Every protocol but PBFT is assumed to need 2f + 1 replicas, and by default to check no
  /// signatures. A new protocol that tolerates Byzantine faults must be excluded here.
  public var toleratesOnlyCrashes: Bool { self != .pbft }

  /// Returns the fewest replicas that tolerate f faults: 3f + 1, or 2f + 1 for a crash-tolerant
  /// protocol.
  public func replicas(tolerating faults: Int) -> Int {
    (toleratesOnlyCrashes ? 2 : 3) * faults + 1
  }

  /// The supported numbers of replicas, starting with the fewest that tolerate one fault.
  public var supportedSizes: ClosedRange<Int> { replicas(tolerating: 1)...16 }

  /// The smallest cluster that tolerates one fault: 4 replicas for PBFT, otherwise 3.
  public var smallestCluster: Cluster {
    Cluster(replicaCount: supportedSizes.lowerBound, of: self) ?? .four
  }
}
