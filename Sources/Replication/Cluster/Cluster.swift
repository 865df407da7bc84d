/// The size of a cluster, with the fault bounds and quorum sizes derived from it.
public struct Cluster: Hashable, Sendable {
  /// *n = |R|*, the number of replicas.
  public let replicaCount: Int
  /// *f*, the number of faulty replicas tolerated: ⌊(n − 1) / 3⌋ (§3), or ⌊(n − 1) / 2⌋ for a
  /// crash-tolerant protocol.
  ///
  /// The exception is the deliberately undersized cluster ``three``, which has f = 1.
  public let faultsTolerated: Int
  /// The number of Byzantine replicas tolerated: f for PBFT, and 0 for a crash-tolerant protocol.
  public let byzantineFaultsTolerated: Int

  /// The replica counts that a PBFT cluster can have when every protocol rule is enabled.
  public static let supportedSizes = Array(ReplicationProtocol.pbft.supportedSizes)

  /// A cluster of 4 to 16 replicas, or nil for any other number.
  public init?(replicaCount: Int) {
    self.init(replicaCount: replicaCount, of: .pbft)
  }

  /// Creates a cluster for the given protocol, or returns nil if the protocol does not support that
  /// size.
  public init?(replicaCount: Int, of protocol: ReplicationProtocol) {
    guard `protocol`.supportedSizes.contains(replicaCount) else { return nil }
    if `protocol`.toleratesOnlyCrashes {
      self.init(validatedCount: replicaCount, faults: (replicaCount - 1) / 2, byzantineFaults: 0)
    } else {
      self.init(memberCount: replicaCount)
    }
  }

  /// Creates the cluster of an epoch (the period between two reconfigurations).
  ///
  /// It can have fewer than 4 members only if the rule `least-members` is disabled.
  package init(memberCount: Int) {
    precondition(
      (1...16).contains(memberCount), "an epoch has up to 16 members, got \(memberCount)")
    let faults = (memberCount - 1) / 3
    self.init(validatedCount: memberCount, faults: faults, byzantineFaults: faults)
  }

  /// The smallest cluster that tolerates a Byzantine fault: n = 4, f = 1.
  public static let four = Cluster(validatedCount: 4, faults: 1, byzantineFaults: 1)

  /// An undersized cluster with n = 3 and f = 1, allowed only if the rule `cluster-size` is
  /// disabled.
  public static let three = Cluster(validatedCount: 3, faults: 1, byzantineFaults: 1)

  private init(validatedCount: Int, faults: Int, byzantineFaults: Int) {
    replicaCount = validatedCount
    faultsTolerated = faults
    byzantineFaultsTolerated = byzantineFaults
  }

  /// The fewest replicas that tolerate f faults: 3f + 1 (§3), or 2f + 1 for a crash-tolerant
  /// protocol.
  public var minimumReplicaCount: Int { 2 * faultsTolerated + byzantineFaultsTolerated + 1 }

  /// Whether the cluster is large enough to tolerate f faults: n > 3f in PBFT (§3).
  public var hasEnoughReplicas: Bool { replicaCount >= minimumReplicaCount }

  /// Whether the cluster has exactly the minimum size, n = 3f + 1 in PBFT.
  ///
  /// The paper's formulas for vote counts hold only at that size.
  public var hasMinimumSize: Bool { replicaCount == minimumReplicaCount }

  /// The number of votes in a certificate: *2f + 1* when n = 3f + 1.
  ///
  /// In PBFT, a quorum is just large enough that any two quorums share f + 1 replicas, at least one
  /// of which is correct (§4). In a crash-tolerant protocol, two quorums need to share only one
  /// replica, so a quorum is a majority, *n − f*.
  @inlinable public var quorum: Int { (replicaCount + byzantineFaultsTolerated + 2) / 2 }

  /// The number of PREPAREs from different backups needed, with the PRE-PREPARE, to become
  /// *prepared* (§4.2).
  ///
  /// This is one less than a quorum: *2f* when n = 3f + 1.
  @inlinable public var prepareQuorum: Int { quorum - 1 }

  /// The fewest replicas whose failure makes a quorum impossible: *f + 1* when n = 3f + 1.
  ///
  /// Adding a replica to the cluster increases this number by at most one. A cluster that is too
  /// small to tolerate f faults reports f + 1 anyway.
  @inlinable public var blockingSetSize: Int { max(replicaCount - quorum + 1, weakQuorum) }

  /// Returns how many faulty replicas, crashed or Byzantine, the cluster tolerates.
  ///
  /// Normally, this is the number of replicas that can fail and still leave a quorum. That number
  /// may exceed *f*. If `byzantineCount` exceeds `byzantineFaultsTolerated`, the result is *f*.
  public func toleratedFaults(byzantineCount: Int) -> Int {
    byzantineCount > byzantineFaultsTolerated ? faultsTolerated : blockingSetSize - 1
  }

  /// The number of votes needed to be sure that one comes from a correct replica: *f + 1*, or 1 for
  /// a crash-tolerant protocol.
  @inlinable public var weakQuorum: Int { byzantineFaultsTolerated + 1 }

  /// The IDs of all replicas, in ascending order.
  public var replicas: [ReplicaID] { (0..<replicaCount).map { ReplicaID($0) } }
}
