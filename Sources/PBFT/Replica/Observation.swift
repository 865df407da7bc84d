/// What a replica or a client reports about itself, for invariant checkers, scenarios and traces.
///
/// Observations are not part of the protocol.
public enum Observation: Hashable, Sendable {
  /// What it made of the message received: exactly one for each, and the first that follows from it.
  case judged(RuleResult)
  /// What it made, on entering a view, of a message that it had kept for it.
  case judgedLater(Message, RuleResult)
  /// A rule that came to hold: a quorum reached, a timer's reason.
  case held(RuleResult)
  /// A sequence number reached a phase. The rule result holds the vote count.
  case phase(Phase, View, SequenceNumber, Digest, RuleResult)
  /// A request of the batch at n was executed, or skipped because it had been before.
  case executed(SequenceNumber, index: Int, Request, result: String, skipped: Bool)
  /// The whole batch at n is done (a null request too).
  case executedBatch(SequenceNumber, Digest)
  /// A checkpoint is stable, by this proof; *h* and *H* are these from now on.
  case stable(StableProof, low: SequenceNumber, high: SequenceNumber)
  /// It took over the state of the checkpoint at n from others.
  case transferred(SequenceNumber, Digest)
  /// It entered a view (active), or left its own and asks for this one.
  indirect case view(View, active: Bool, ViewEntry?)
  /// It goes by the members of a new epoch from now on, whether it is one of them or not.
  case epoch(Membership)
  /// A client accepted a result from these replicas.
  case accepted(Timestamp, result: String, from: [ReplicaID])
  /// A client sent a new request.
  case requested(Request)
  /// It executed a batch that has only prepared; `executed` follows if the batch commits (§5.1).
  indirect case executedTentatively(TentativeExecution)
  /// It undid a tentative execution.
  indirect case rolledBack(TentativeExecution)
  /// It answered a READ from its state after this sequence number (§5.1).
  case answeredRead(Request, result: String, after: SequenceNumber)

  /// How a replica entered a view: the NEW-VIEW, and the selection that the replica computed from
  /// it (§4.4).
  public struct ViewEntry: Hashable, Sendable {
    public let newView: NewView
    /// What follows from V, as the replica has computed it itself.
    public let selection: Selection
  }
}
