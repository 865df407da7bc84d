/// How many replicas there are and what follows from that.
public struct Cluster: Hashable, Sendable {
  /// *n = |R|*, the number of replicas.
  public let replicaCount: Int
  /// *f*, the number of faulty replicas that do no harm: ⌊(n − 1) / 3⌋ (§3), and ⌊(n − 1) / 2⌋ where nobody lies.
  ///
  /// In a cluster of the wrong size, the f that was asked for.
  public let faultsTolerated: Int
  /// How many of these f may lie: all of them, or none where replicas trust one another.
  public let liarsTolerated: Int

  /// The sizes of a cluster of PBFT.
  public static let sizes = Array(ReplicationProtocol.pbft.sizes)

  /// A cluster of 4 to 16 replicas, or nil for any other number.
  public init?(replicaCount: Int) {
    self.init(replicaCount: replicaCount, of: .pbft)
  }

  /// A cluster of another protocol, or nil where it has none of this size.
  public init?(replicaCount: Int, of protocol: ReplicationProtocol) {
    guard `protocol`.sizes.contains(replicaCount) else { return nil }
    if `protocol`.toleratesOnlyCrashes {
      self.init(checked: replicaCount, faults: (replicaCount - 1) / 2, liars: 0)
    } else {
      self.init(memberCount: replicaCount)
    }
  }

  /// As many members as an epoch has: fewer than 4 only without the rule `least-members`.
  init(memberCount: Int) {
    precondition(
      (1...16).contains(memberCount), "an epoch has up to 16 members, got \(memberCount)")
    let faults = (memberCount - 1) / 3
    self.init(checked: memberCount, faults: faults, liars: faults)
  }

  /// The smallest cluster that tolerates a fault: n = 4, f = 1.
  public static let four = Cluster(checked: 4, faults: 1, liars: 1)

  /// n = 3 that is to tolerate f = 1: one too few, and only without the rule `cluster-size`.
  public static let three = Cluster(checked: 3, faults: 1, liars: 1)

  private init(checked: Int, faults: Int, liars: Int) {
    replicaCount = checked
    faultsTolerated = faults
    liarsTolerated = liars
  }

  /// The least number of replicas for this f: 3f + 1 (§3), and 2f + 1 where nobody lies.
  public var leastCount: Int { 2 * faultsTolerated + liarsTolerated + 1 }

  /// Whether there are enough for the f that is asked of them: n > 3f (§3).
  public var hasRightSize: Bool { replicaCount >= leastCount }

  /// Whether n = 3f + 1, as the paper has it: only then its formulas give the numbers of votes.
  public var isOfPaper: Bool { replicaCount == leastCount }

  /// The votes of a certificate, the least number such that any two sets share f + 1 members: *2f + 1* where n = 3f + 1.
  ///
  /// Any two quorums share at least one correct replica (§4). Where nobody lies one member in common is enough: *n − f*.
  @inlinable public var quorum: Int { (replicaCount + liarsTolerated + 2) / 2 }

  /// The PREPAREs from different backups that, with the PRE-PREPARE, make *prepared* (§4.2).
  ///
  /// One less than a quorum: *2f* where n = 3f + 1.
  @inlinable public var prepares: Int { quorum - 1 }

  /// How many replicas no quorum can do without one of: *f + 1* where n = 3f + 1, and otherwise up to one more for each
  /// replica beyond that.
  @inlinable public var blocking: Int { max(replicaCount - quorum + 1, weak) }

  /// How many may be faulty where so many of them lie: *f*, or as many as a quorum can do without while no more than f lie.
  public func tolerated(liars: Int) -> Int {
    liars > liarsTolerated ? faultsTolerated : blocking - 1
  }

  /// How many votes include at least one from a correct replica: *f + 1*, and one where nobody lies.
  @inlinable public var weak: Int { liarsTolerated + 1 }

  /// The replicas in order.
  public var replicas: [ReplicaID] { (0..<replicaCount).map { ReplicaID($0) } }
}
