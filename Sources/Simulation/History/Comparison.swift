public import PBFT

/// A side-by-side comparison of the cluster's state at two points in a history, each given by a
/// branch and a step.
public struct Comparison: Hashable, Sendable {
  /// The branch and step shown on the left.
  public let left: Moment
  public let right: Moment
  /// The last step that both branches have in common.
  public let lastCommonStep: Int
  public let summaries: Pair<BranchSummary>
  /// The request digests in the left and the right simulation.
  ///
  /// On screen, the first digest in each list is labelled A, the second B, and so on.
  public let requestLabels: Pair<DigestList>
  /// The state of each replica on both sides of the comparison, by replica index.
  public let replicas: [Pair<ReplicaFacts>]
  /// The state of each client on both sides of the comparison, by client index.
  public let clients: [Pair<ClientFacts>]

  /// A pair of values, one from each side of the comparison.
  public struct Pair<Facts: Hashable & Sendable>: Hashable, Sendable {
    public let left: Facts
    public let right: Facts

    /// Whether the selected property differs between the left and the right value.
    public func differs<Value: Equatable>(_ property: (Facts) -> Value) -> Bool {
      property(left) != property(right)
    }
  }

  /// Compares the cluster's state at two points in a history.
  public init(_ history: History, _ left: Moment, _ right: Moment) {
    (self.left, self.right) = (left, right)
    lastCommonStep = history.lastCommonStep(left.branch, right.branch)
    let (leftWorld, rightWorld) = (history.world(at: left), history.world(at: right))
    summaries = Pair(left: BranchSummary(leftWorld), right: BranchSummary(rightWorld))
    requestLabels = Pair(left: leftWorld.requestLabels, right: rightWorld.requestLabels)
    replicas = zip(leftWorld.summaries, rightWorld.summaries).map {
      Pair(left: ReplicaFacts($0, in: leftWorld), right: ReplicaFacts($1, in: rightWorld))
    }
    clients = zip(leftWorld.clients, rightWorld.clients).map {
      Pair(left: ClientFacts($0), right: ClientFacts($1))
    }
  }

  /// Returns the two points at which to compare two branches: `steps` steps after their fork.
  ///
  /// For example, with a fork at step 40 and `steps` of 5, both points are at step 45. A branch's
  /// last step is used if the branch is too short or `steps` is nil.
  public static func pointsToCompare(
    _ history: History, branches left: Int, _ right: Int, after steps: Int?
  ) -> (left: Moment, right: Moment) {
    let forkStep = history.lastCommonStep(left, right)
    func moment(_ branch: Int) -> Moment {
      let end = history.branches[branch].end
      return Moment(
        branch: branch, step: steps.map { forkStep + min(max($0, 0), end - forkStep) } ?? end)
    }
    return (moment(left), moment(right))
  }

  /// Whether both sides have the same summary, replica states and client states.
  public var isEqual: Bool {
    summaries.left == summaries.right && replicas.allSatisfy { $0.left == $0.right }
      && clients.allSatisfy { $0.left == $0.right }
  }
}

/// The parts of a replica's state that a ``Comparison`` shows.
public struct ReplicaFacts: Hashable, Sendable {
  public let id: ReplicaID
  public let isCrashed: Bool
  public let isFaulty: Bool
  /// Whether the replica is running and is the primary or leader of its view.
  public let isLeader: Bool
  public let view: View
  /// Whether the replica is active in `view`, rather than still changing to it.
  public let isActive: Bool
  public let lastExecuted: SequenceNumber
  /// The low watermark; both watermarks are zero in a protocol without checkpoints.
  public let lowWatermark: SequenceNumber
  public let highWatermark: SequenceNumber
  /// The sequence number of the stable checkpoint, or zero if there is none.
  public let stableSequence: SequenceNumber
  /// The log slots that hold a proposal, in order.
  ///
  /// For protocols other than PBFT, the list is limited to the last 200 slots.
  public let slots: [LogSlot]
  /// The contents of the replica's key-value store.
  public let storeEntries: [Entry]
  /// The digest of the replica's service state.
  public let stateDigest: Digest

  /// The proposal and phase of one sequence number.
  public struct LogSlot: Hashable, Sendable {
    public let sequence: SequenceNumber
    public let digest: Digest
    public let phase: Phase
    /// Whether this proposal is the batch that the replica executed at this sequence number.
    public let isExecuted: Bool
  }

  /// A key and its value.
  public struct Entry: Hashable, Sendable {
    public let key: String
    public let value: String
  }

  init(_ replica: ReplicaSummary, in world: World) {
    id = replica.id
    isCrashed = world.isCrashed(id)
    isFaulty = world.isFaulty(id)
    isLeader = replica.isLeader && !isCrashed
    view = replica.view
    isActive = replica.isActive
    lastExecuted = replica.lastExecuted
    lowWatermark = replica.watermarks?.lowerBound ?? .zero
    highWatermark = replica.watermarks?.upperBound ?? .zero
    stableSequence = world.allReplicas.stableCheckpoint(of: id) ?? .zero
    slots = Self.log(of: replica, in: world)
    storeEntries = replica.state.store.entries.map { Entry(key: $0.key, value: $0.value) }
    stateDigest = replica.state.digest
  }

  private static func log(of replica: ReplicaSummary, in world: World) -> [LogSlot] {
    world.allReplicas.proposals(of: replica.id, in: world.protocol).map { n, digest, phase in
      LogSlot(
        sequence: n, digest: digest, phase: phase,
        isExecuted: n <= replica.lastExecuted
          && world.executedDigest(insteadOf: digest, at: n, by: replica.id) == nil)
    }
  }
}

/// The parts of a client's state that a ``Comparison`` shows.
public struct ClientFacts: Hashable, Sendable {
  public let id: ClientID
  /// The request for which the client is awaiting a result.
  public let outstandingRequest: Request?
  /// The number of retransmissions of the outstanding request.
  public let retryCount: Int
  /// The timestamp of the last request whose result the client accepted.
  public let acceptedTimestamp: Timestamp?
  public let acceptedResult: String?
  /// The number of requests queued behind the outstanding one.
  public let queuedCount: Int
  /// The number of unanswered requests that were sent after the outstanding one.
  package let pipelinedCount: Int

  init(_ client: Client) {
    id = client.id
    outstandingRequest = client.outstandingRequest
    retryCount = client.retryCount
    acceptedTimestamp = client.lastAcceptedReply?.timestamp
    acceptedResult = client.lastAcceptedReply?.result
    queuedCount = client.queue.count
    pipelinedCount = client.pipelinedRequests.count
  }
}
