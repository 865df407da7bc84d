extension Replica {
  /// A state transfer under way.
  public struct Transfer: Hashable, Sendable {
    public let sequence: SequenceNumber
    public let digest: Digest
    /// The replicas that may be asked for the state; initially those that vouch for the digest.
    public private(set) var sources: [ReplicaID]
    /// The zero-based number of the current fetch attempt.
    public internal(set) var attempt: Int
    /// Whether even the first attempt asks every source.
    var isUrgent: Bool = false
    /// The states that the replica asked for before this one, oldest first.
    var earlierStates: [FetchItem] = []
    public var source: ReplicaID { sources[attempt % sources.count] }

    var item: FetchItem { .state(sequence, digest) }

    /// The states that a transfer to a later checkpoint must remember, since they may still arrive.
    var requestedStates: [FetchItem] { (earlierStates + [item]).suffix(Self.maxEarlierStates) }

    /// The most earlier states that the replica still accepts.
    ///
    /// If DATA messages take so much longer than CHECKPOINTs that each state is forgotten before it
    /// arrives, the replica may not catch up until the load drops or the cluster needs its votes.
    private static let maxEarlierStates: Int = 255

    /// Returns the replicas to send FETCH to.
    ///
    /// The first attempt normally asks one replica. A retry asks all of
    /// `sources`, because trying silent replicas in turn could outlast the view-change timeout.
    /// When `fetchingStateFromOneReplica` is emulated, every attempt asks one replica.
    package func sourcesToAsk(under settings: Settings) -> [ReplicaID] {
      (attempt == 0 && !isUrgent) || settings.emulates(.fetchingStateFromOneReplica)
        ? [source] : [source] + sources.filter { $0 != source }
    }

    /// Makes `replica` the source of the current attempt.
    mutating func prefer(_ replica: ReplicaID) {
      sources.removeAll { $0 == replica }
      sources.insert(replica, at: attempt % (sources.count + 1))
    }

    /// Picks the next replica to ask for the state, and adds `members` to the candidates.
    mutating func advanceSource(adding members: [ReplicaID]) {
      attempt += 1
      for member in members where !sources.contains(member) { sources.append(member) }
    }
  }
}
