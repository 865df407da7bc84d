/// The protocols by which replicas can agree on an order.
public enum ReplicationProtocol: String, Hashable, Sendable, CaseIterable {
  /// Practical Byzantine Fault Tolerance (Castro and Liskov, OSDI '99): stands f liars among 3f + 1 replicas.
  case pbft
  /// Viewstamped Replication Revisited (Liskov and Cowling, 2012): stands f crashes among 2f + 1, and no liar.
  case vr
  /// Multi-Paxos with a stable leader (Lamport, Paxos Made Simple, 2001): the same.
  case paxos

  /// What it is called in a sentence.
  public var name: String {
    switch self {
    case .pbft: "PBFT"
    case .vr: "VR"
    case .paxos: "Multi-Paxos"
    }
  }

  /// Whether the protocol tolerates crashes but no Byzantine faults, so that its replicas trust one
  /// another.
  public var toleratesOnlyCrashes: Bool { self != .pbft }

  /// The smallest cluster for so many faults: 3f + 1, or 2f + 1 where nobody lies.
  public func replicas(tolerating faults: Int) -> Int {
    (toleratesOnlyCrashes ? 2 : 3) * faults + 1
  }

  /// How many replicas a cluster of this protocol can have.
  public var sizes: ClosedRange<Int> { replicas(tolerating: 1)...16 }

  /// Its smallest cluster: 4 replicas, or 3.
  public var smallestCluster: Cluster {
    Cluster(replicaCount: sizes.lowerBound, of: self) ?? .four
  }
}
