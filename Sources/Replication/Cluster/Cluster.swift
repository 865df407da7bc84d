/// The size of a cluster, with the fault bounds and quorum sizes derived from it.
public struct Cluster: Hashable, Sendable {
  /// *n = |R|*, the number of replicas.
  public let replicaCount: Int
  /// *f*, the number of faulty replicas tolerated: ⌊(n − 1) / 3⌋ (§3), or ⌊(n − 1) / 2⌋ for a
  /// crash-tolerant protocol.
  ///
  /// In a deliberately undersized cluster, this is the f that was requested.
  public let faultsTolerated: Int
  /// The number of Byzantine replicas tolerated: f for PBFT, and 0 for a crash-tolerant protocol.
  public let byzantineFaultsTolerated: Int

  /// The replica counts that a PBFT cluster can have.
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
  init(memberCount: Int) {
    precondition(
      (1...16).contains(memberCount), "an epoch has up to 16 members, got \(memberCount)")
    let faults = (memberCount - 1) / 3
    self.init(validatedCount: memberCount, faults: faults, byzantineFaults: faults)
  }

  /// The smallest cluster that tolerates a fault: n = 4, f = 1.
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
  /// This is the smallest size at which any two quorums share f + 1 replicas, and so at least one
  /// correct replica (§4). A crash-tolerant protocol needs only one shared replica, which gives *n
  /// − f*.
  @inlinable public var quorum: Int { (replicaCount + byzantineFaultsTolerated + 2) / 2 }

  /// The number of PREPAREs from different backups needed, with the PRE-PREPARE, to become
  /// *prepared* (§4.2).
  ///
  /// This is one less than a quorum: *2f* when n = 3f + 1.
  @inlinable public var prepareQuorum: Int { quorum - 1 }

  /// The size of the smallest set of replicas that intersects every quorum.
  ///
  /// This is *f + 1* when n = 3f + 1, and grows by at most one for each additional replica.
  @inlinable public var blockingSetSize: Int { max(replicaCount - quorum + 1, weakQuorum) }

  /// Returns how many faulty replicas are tolerated in total, given how many are Byzantine.
  ///
  /// The result is the number of replicas that can fail while a quorum remains, or *f* if too many
  /// are Byzantine.
  public func toleratedFaults(byzantineCount: Int) -> Int {
    byzantineCount > byzantineFaultsTolerated ? faultsTolerated : blockingSetSize - 1
  }

  /// The fewest votes that must include a correct replica's: *f + 1*, or 1 for a crash-tolerant
  /// protocol.
  @inlinable public var weakQuorum: Int { byzantineFaultsTolerated + 1 }

  /// The IDs of all replicas, in ascending order.
  public var replicas: [ReplicaID] { (0..<replicaCount).map { ReplicaID($0) } }
}
