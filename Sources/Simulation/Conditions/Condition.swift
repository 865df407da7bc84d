public import PBFT

/// The replicas to which a condition applies.
public enum Scope: Hashable, Sendable {
  /// `R2 …`: one named replica.
  case replica(ReplicaID)
  /// `… at all correct`: every member of the cluster that does not currently count as faulty.
  ///
  /// This is the default if no replica is named.
  case allCorrect
  /// `… at any correct`: at least one correct replica.
  case anyCorrect
}

/// A predicate on the state of a simulation, used by `run until`, `expect` and searches.
public indirect enum Condition: Hashable, Sendable {
  /// `R2 prepared 1` (or `pre-prepared`, `committed`): the replica has reached this phase for the
  /// sequence number, in any view.
  ///
  /// `R2 prepared 1 a` also requires a particular digest.
  case phase(Phase, SequenceNumber, DigestName?, Scope)
  /// `R1 tentative 1`, `R1 tentative 1 A`: the replica has at some point executed this sequence
  /// number tentatively (§5.1).
  case tentative(SequenceNumber, DigestName?, Scope)
  /// `R1 rolled-back 1`, `R1 rolled-back 1 A`: the replica has at some point undone a tentative
  /// execution of this sequence number (§5.1).
  case rolledBack(SequenceNumber, DigestName?, Scope)
  /// `executed 3 at all correct`: the last executed sequence number is at least 3.
  ///
  /// `R1 executed 1 alice/1` instead requires that the replica executed the named batch at sequence
  /// number 1.
  case executed(SequenceNumber, DigestName?, Scope)
  /// `view 1 at all correct`: the replica is active in view 1 or later.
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
  /// `R0 faulty`: the replica is down or counts as faulty, for example because it has misbehaved.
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
  /// `R3 nothing new <rule>`: at least once, the named protocol rule made the replica ignore a
  /// redundant input, such as a duplicate vote.
  case nothingNew(Rule, Scope)
  /// `R1 accepted <rule>`: at least once, the replica checked the named protocol rule and found it
  /// satisfied.
  case acceptedRule(Rule, Scope)
  /// `R1 sent VIEW-CHANGE v2`, `sent PREPARE <= 9`: compares the number of matching messages sent,
  /// including lost ones, with a constant.
  case sent(LinkPattern, Relation, Int)
  /// A set in a view-change message contains the given entry or, if the entry is nil, is empty.
  ///
  /// The sets are the paper's: C and P in the replica's last VIEW-CHANGE, and V and O in its last
  /// accepted NEW-VIEW. For example, `R1 P 2 A` means that R1's set P has batch A at sequence
  /// number 2.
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
  /// `violated` alone (nil) matches any invariant.
  case violated(Invariant?)
  /// `idle`: no delivery or timeout is scheduled, apart from heartbeats.
  case idle
  /// `time 3s`: simulated time has reached this instant.
  case time(Instant)
  /// `in paxos violated agreement`: tests the inner condition only if the cluster runs one of the
  /// listed protocols, here Multi-Paxos.
  ///
  /// Under any other protocol, the result is true.
  case among([ReplicationProtocol], Condition)
  /// The Boolean operators `not C`, `C and D` and `C or D`.
  case not(Condition)
  case and(Condition, Condition)
  case or(Condition, Condition)
}
