/// A set of replicas, stored as a bit mask.
public struct ReplicaSet: Hashable, Sendable {
  /// The bit mask, in which bit i is set if replica i is in the set.
  public private(set) var mask: UInt16

  public init(mask: UInt16 = 0) { self.mask = mask }

  public init(_ replicas: some Sequence<ReplicaID>) {
    mask = replicas.reduce(0) { $0 | 1 << UInt16($1.number) }
  }

  public var count: Int { mask.nonzeroBitCount }

  /// The replicas in the set, in ascending order.
  public var replicas: [ReplicaID] {
    var replicas: [ReplicaID] = []
    replicas.reserveCapacity(mask.nonzeroBitCount)
    for index in 0..<16 where mask & (1 << UInt16(index)) != 0 { replicas.append(ReplicaID(index)) }
    return replicas
  }

  public mutating func insert(_ replica: ReplicaID) { mask |= 1 << UInt16(replica.number) }

  package mutating func remove(_ replica: ReplicaID) { mask &= ~(1 << UInt16(replica.number)) }

  @inlinable public func contains(_ replica: ReplicaID) -> Bool {
    replica.number < 16 && mask & (1 &<< UInt16(replica.number)) != 0
  }
}

/// The members of the cluster during one epoch (the period between two reconfigurations).
///
/// A membership also determines the quorum sizes and the primary of each view.
public struct Membership: Hashable, Sendable {
  /// The epoch number, 0 for the initial membership.
  public let epoch: Int
  /// The previous epoch's last sequence number.
  ///
  /// This epoch starts at the next sequence number.
  public let since: SequenceNumber
  /// The member count, with the fault bounds and quorum sizes derived from it.
  public let cluster: Cluster
  public let members: ReplicaSet
  /// The members' IDs in the order in which they become primary, packed four bits each.
  @usableFromInline let packedPrimaryOrder: UInt64

  /// Creates the initial membership, which contains all replicas of the cluster.
  package init(_ cluster: Cluster, rotation: PrimaryRotation) {
    (epoch, since) = (0, .zero)
    self.cluster = cluster
    members = ReplicaSet(cluster.replicas)
    packedPrimaryOrder = rotation.packedPrimaryIDs(of: cluster.replicaCount)
  }

  /// Creates the membership of a later epoch from up to 16 distinct replicas, listed in the order
  /// in which they become primary.
  public init(epoch: Int, since: SequenceNumber, leading members: [ReplicaID]) {
    let set = ReplicaSet(members)
    precondition(
      epoch > 0 && set.mask.nonzeroBitCount == members.count,
      "a later epoch has other members, each once; got \(members) for epoch \(epoch)")
    (self.epoch, self.since) = (epoch, since)
    cluster = Cluster(memberCount: members.count)
    self.members = set
    packedPrimaryOrder = members.enumerated().reduce(0) {
      $0 | UInt64($1.element.number) << UInt64(4 * $1.offset)
    }
  }

  @inlinable public func contains(_ replica: ReplicaID) -> Bool { members.contains(replica) }

  /// Returns the primary of a view (§4).
  ///
  /// Any view number is allowed, because a message may contain an arbitrary one.
  @inlinable public func primary(of view: View) -> ReplicaID {
    var position: UInt64 = UInt64(truncatingIfNeeded: view.numberInEpoch)
    // This function runs for every vote, so skip the slow division when possible.
    if position >= cluster.replicaCount {
      position %= UInt64(truncatingIfNeeded: cluster.replicaCount)
    }
    return ReplicaID(Int((packedPrimaryOrder &>> (4 &* position)) & 15))
  }

  /// The members in ascending order of ID.
  public var replicas: [ReplicaID] { members.replicas }

  /// The members in the order in which they become primary.
  public var primaryOrder: [ReplicaID] { (0..<cluster.replicaCount).map { primary(of: View($0)) } }

  /// Returns how many of `senders` are members.
  @inlinable public func count(of senders: ReplicaSet) -> Int {
    (senders.mask & members.mask).nonzeroBitCount
  }

  /// Returns whether `senders` includes a quorum of members.
  ///
  /// Any two quorums share a correct member, as long as at most f members are faulty (§4).
  @inlinable public func isQuorum(_ senders: ReplicaSet) -> Bool {
    count(of: senders) >= cluster.quorum
  }

  /// Returns whether every quorum contains at least one replica of `set`.
  @inlinable public func intersectsEveryQuorum(_ set: ReplicaSet) -> Bool {
    count(of: set) >= cluster.blockingSetSize
  }

  /// Returns whether `senders` contains enough members that at least one must be correct (§4).
  @inlinable public func includesCorrectReplica(_ senders: ReplicaSet) -> Bool {
    count(of: senders) >= cluster.weakQuorum
  }
}

extension ReplicaSet: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(Int(mask)) }
}

extension Membership: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(epoch, since, Int(members.mask), packedPrimaryOrder)
  }
}
