/// An event that a replica or client reports about itself, for use by invariant checkers, scenarios
/// and traces.
///
/// Observations are not part of the protocol.
public enum Observation: Hashable, Sendable {
  /// The result of handling a received message, such as accepting or rejecting it.
  ///
  /// This observation is reported once per message, ahead of the message's other effects.
  case judged(RuleResult)
  /// The result of handling a message that had been buffered, for example until its view started.
  case judgedLater(Message, RuleResult)
  /// The result of checking a protocol rule, such as whether the replica has a quorum.
  ///
  /// Despite its name, this case reports both passed and failed checks. The decision to accept or
  /// reject a received message is reported as `judged` instead.
  case held(RuleResult)
  /// A sequence number reached a phase, such as prepared.
  ///
  /// The `RuleResult` holds the number of votes counted.
  case phase(Phase, View, SequenceNumber, Digest, RuleResult)
  /// The replica executed one request, or skipped it as a duplicate.
  ///
  /// `index` is the request's position in its batch.
  case executed(SequenceNumber, index: Int, Request, result: String, skipped: Bool)
  /// The replica finished executing the batch (or null request) at this sequence number.
  case executedBatch(SequenceNumber, Digest)
  /// A checkpoint became stable; the values are its proof and the new watermarks *h* and *H*.
  case stable(StableProof, low: SequenceNumber, high: SequenceNumber)
  /// The replica installed the checkpoint with this sequence number by state transfer.
  case transferred(SequenceNumber, Digest)
  /// The replica changed its view.
  ///
  /// If `active` is true, it entered this view. Otherwise it left its previous view and started a
  /// view change to this one.
  indirect case view(View, active: Bool, ViewEntry?)
  /// The replica or client adopted a new membership after a reconfiguration.
  ///
  /// A replica may report a membership that does not include itself.
  case epoch(Membership)
  /// A client accepted a result from these replicas.
  case accepted(Timestamp, result: String, from: [ReplicaID])
  /// A client sent a new request.
  case requested(Request)
  /// The replica executed a batch that is prepared but not yet committed (§5.1).
  ///
  /// An `executed` observation follows if the batch commits.
  indirect case executedTentatively(TentativeExecution)
  /// The replica undid a tentative execution.
  indirect case rolledBack(TentativeExecution)
  /// The replica answered a read-only request, using its state as of the given sequence number
  /// (§5.1).
  case answeredRead(Request, result: String, after: SequenceNumber)

  /// The NEW-VIEW with which a replica entered a view, and the re-proposals that the replica
  /// computed from it (§4.4).
  public struct ViewEntry: Hashable, Sendable {
    public let newView: NewView
    /// The re-proposals that the replica itself computed from the NEW-VIEW's set V.
    public let selection: Selection
  }
}
