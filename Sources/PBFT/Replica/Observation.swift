/// What a replica or a client reports about itself, for invariant checkers, scenarios and traces.
///
/// Observations are not part of the protocol.
public enum Observation: Hashable, Sendable {
  /// The result of handling a received message, reported exactly once and before the message's
  /// other effects.
  case judged(RuleResult)
  /// The result of handling a message that had been buffered, for example until its view started.
  case judgedLater(Message, RuleResult)
  /// A rule result other than that of the received message, such as a quorum being reached or a
  /// timer starting.
  case held(RuleResult)
  /// A sequence number reached a phase. The rule result holds the vote count.
  case phase(Phase, View, SequenceNumber, Digest, RuleResult)
  /// A request of the batch at n was executed, or skipped because it had been before.
  case executed(SequenceNumber, index: Int, Request, result: String, skipped: Bool)
  /// The whole batch at n, which may be the null request, has been executed.
  case executedBatch(SequenceNumber, Digest)
  /// A checkpoint became stable; the values are its proof and the new watermarks *h* and *H*.
  case stable(StableProof, low: SequenceNumber, high: SequenceNumber)
  /// The replica installed the checkpoint at n by state transfer.
  case transferred(SequenceNumber, Digest)
  /// The replica entered this view (`active` is true), or left its previous view and requested this
  /// one.
  indirect case view(View, active: Bool, ViewEntry?)
  /// The replica or client switched to a new epoch's membership, whether or not it is a member.
  case epoch(Membership)
  /// A client accepted a result from these replicas.
  case accepted(Timestamp, result: String, from: [ReplicaID])
  /// A client sent a new request.
  case requested(Request)
  /// The replica executed a batch that has only prepared; `executed` follows if the batch commits
  /// (§5.1).
  indirect case executedTentatively(TentativeExecution)
  /// The replica undid a tentative execution.
  indirect case rolledBack(TentativeExecution)
  /// The replica answered a READ from its state after this sequence number (§5.1).
  case answeredRead(Request, result: String, after: SequenceNumber)

  /// How a replica entered a view: the NEW-VIEW, and the selection that the replica computed from
  /// it (§4.4).
  public struct ViewEntry: Hashable, Sendable {
    public let newView: NewView
    /// The re-proposals that the replica itself computed from the NEW-VIEW's set V.
    public let selection: Selection
  }
}
