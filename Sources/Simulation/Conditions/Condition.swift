public import PBFT

/// The replicas to which a condition applies.
public enum Scope: Hashable, Sendable {
  /// `R2 …`: one named replica.
  case replica(ReplicaID)
  /// `… at all correct`: every member of the cluster that is not faulty.
  ///
  /// This is the default if no replica is named. The condition is false if no replica is correct.
  case allCorrect
  /// `… at any correct`: at least one correct replica.
  case anyCorrect
}

/// A predicate on the state of a simulation, used by `run until`, `expect` and searches.
public indirect enum Condition: Hashable, Sendable {
  /// `R2 prepared 1` (or `pre-prepared`, `committed`): the replica has reached this phase for
  /// sequence number 1, in any view.
  ///
  /// `R2 prepared 1 A` also requires the batch to be the one labelled A. The condition is false
  /// once the simulation has discarded its record of that sequence number.
  case phase(Phase, SequenceNumber, DigestName?, Scope)
  /// `R1 tentative 1`: the replica has at some point executed sequence number 1 tentatively (§5.1).
  ///
  /// If a digest is given, only the batch with that digest counts.
  case tentative(SequenceNumber, DigestName?, Scope)
  /// `R1 rolled-back 1`: the replica has at some point undone a tentative execution of sequence
  /// number 1 (§5.1).
  ///
  /// If a digest is given, only the batch with that digest counts.
  case rolledBack(SequenceNumber, DigestName?, Scope)
  /// `R1 executed 3`: the replica's last executed sequence number is at least 3.
  ///
  /// If a digest is given, the replica must have executed the batch with that digest at sequence
  /// number 3.
  case executed(SequenceNumber, DigestName?, Scope)
  /// `R1 view 1`: the replica is active in view 1 or later.
  case view(View, Scope)
  /// `R1 changing 1`: the replica is changing to view 1 or later.
  case changing(View, Scope)
  /// `stable 5`: the low watermark h is at least 5.
  case stable(SequenceNumber, Scope)
  /// `R1 holds x ab`: in the replica's key-value store, the key `x` has the value `ab`.
  case value(key: String, String, Scope)
  /// `alice/1 accepted`: the client has accepted a result for the request.
  ///
  /// `alice/1 accepted ab` also requires that result to be `ab`.
  case accepted(RequestName, result: String?)
  /// `R0 crashed`: the replica is currently down.
  case crashed(ReplicaID)
  /// `R0 faulty`: the replica is currently down, or has been Byzantine at some point.
  case faulty(ReplicaID)
  /// `R1 view = 2`, `executed <= 3 at all correct`: compares a numeric property of the replica with
  /// a constant.
  ///
  /// A condition written without an operator, such as `view 2`, means "at least".
  case measure(Measure, Relation, Int, Scope)
  /// `R3 refused within-watermarks`: the named protocol rule has rejected something at the replica
  /// at least once.
  case refused(Rule, Scope)
  /// `R1 not yet <rule>`: at least once, the replica checked the named protocol rule and had to
  /// keep waiting, for example for more votes.
  case notYet(Rule, Scope)
  /// `R3 nothing new <rule>`: at least once, the replica recorded a no-change result under the named
  /// protocol rule, for example for a duplicate vote.
  case nothingNew(Rule, Scope)
  /// `R1 accepted <rule>`: the named protocol rule has counted as passed at the replica at least
  /// once; `Coverage` does the counting.
  case acceptedRule(Rule, Scope)
  /// `sent PREPARE <= 9`: at most 9 PREPAREs have been sent, including lost ones.
  ///
  /// Without a comparison, as in `R1 sent VIEW-CHANGE v2`, at least one such message must have been
  /// sent.
  case sent(LinkPattern, Relation, Int)
  /// `R1 P 2 A`: the set P of R1's last VIEW-CHANGE contains batch A at sequence number 2.
  ///
  /// The paper's sets C and P are read from the replica's last VIEW-CHANGE. V and O are read from
  /// the last NEW-VIEW that it accepted. If the `Entry` is nil, the condition tests whether the set
  /// is empty.
  case contains(ViewChangeSet, ViewChangeSet.Entry?, DigestName?, Scope)
  /// `R1 disk prepared 1`: the inner condition is true of the state that the replica has saved to
  /// disk.
  ///
  /// The inner condition must be `.phase`, `.view`, `.changing` or `.stable`.
  case disk(Condition)
  /// `R1 timer view-change`, `alice timer retry`: the timer is running.
  case timer(Principal, TimerName)
  /// `violated agreement`: the invariant has been violated at some point.
  ///
  /// If no invariant is named, any violation counts.
  case violated(Invariant?)
  /// `idle`: no delivery or timeout is scheduled, apart from heartbeats.
  case idle
  /// `time 3s`: simulated time has reached this instant.
  case time(Instant)
  /// `in paxos <condition>`: restricts a condition to the listed protocols.
  ///
  /// If the cluster runs any other protocol, the result is true.
  case among([ReplicationProtocol], Condition)
  /// The Boolean operators `not C`, `C and D` and `C or D`.
  case not(Condition)
  case and(Condition, Condition)
  case or(Condition, Condition)
}
