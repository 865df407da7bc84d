public import PBFT

/// An invariant that does not hold, with the facts that show it.
public struct Violation: Hashable, Sendable {
  public let invariant: Invariant
  /// Where in the order; zero where nothing has been ordered.
  public let sequence: SequenceNumber
  /// The view of the offending message; where that has none, the view of the replica or client at
  /// which the violation was detected.
  public internal(set) var view: View
  /// The replicas and what each says; the one that showed the violation comes first.
  public let witnesses: [Witness]
  /// The request that it is about, where it is about one.
  public let request: RequestName?
  /// What a client has accepted.
  public let accepted: String?
  /// The watermarks that do not hold the number.
  public let window: Window?
  /// The kind of message that a restarted replica sent twice, where it is no vote.
  public let statement: Message.Kind?
  /// The operation whose accepted result is not linearizable.
  public private(set) var operation: Operation?
  /// The last operation on the same key that a client had accepted before ``operation`` was sent.
  public private(set) var predecessor: Call?

  /// Whether it concerns executions, results or checkpoints, which carry no view of their own.
  var takesViewOfDetection: Bool {
    switch invariant {
    case .agreement, .oneResult, .exactlyOnce, .onlyRequested, .checkpointsEqual, .stableHeld,
      .clientAgrees, .linearizable:
      true
    default: statement == .checkpoint
    }
  }

  public struct Witness: Hashable, Sendable {
    public let replica: ReplicaID
    public let digest: Digest?
    /// The result of the request there.
    public let result: String?
    /// Where it was executed there.
    public let sequence: SequenceNumber?
    /// Whether that execution was tentative (section 5.1).
    public private(set) var isTentative: Bool = false

    public init(
      _ replica: ReplicaID, _ digest: Digest?, result: String? = nil,
      at sequence: SequenceNumber? = nil
    ) {
      self.replica = replica
      self.digest = digest
      self.result = result
      self.sequence = sequence
    }

    init(
      tentative replica: ReplicaID, _ digest: Digest, result: String, at sequence: SequenceNumber
    ) {
      self.init(replica, digest, result: result, at: sequence)
      isTentative = true
    }
  }

  /// An operation and the result that its client accepted.
  public struct Call: Hashable, Sendable {
    public let request: RequestName
    public let operation: Operation
    public let result: String
  }

  /// *h* and *H* of a replica.
  public struct Window: Hashable, Sendable {
    public let low: SequenceNumber
    public let high: SequenceNumber

    public init(low: SequenceNumber, high: SequenceNumber) {
      self.low = low
      self.high = high
    }
  }

  public init(
    _ invariant: Invariant, _ sequence: SequenceNumber, _ view: View, _ witnesses: [Witness],
    request: RequestName? = nil, accepted: String? = nil, window: Window? = nil,
    statement: Message.Kind? = nil
  ) {
    self.invariant = invariant
    self.sequence = sequence
    self.view = view
    self.witnesses = witnesses
    self.request = request
    self.accepted = accepted
    self.window = window
    self.statement = statement
  }

  /// A violation of ``Invariant/linearizable``, which has no witnesses because only clients observe it.
  init(unexplained call: Call, after predecessor: Call?) {
    self.init(.linearizable, .zero, View(0), [], request: call.request, accepted: call.result)
    operation = call.operation
    self.predecessor = predecessor
  }
}
