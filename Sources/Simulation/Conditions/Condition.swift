public import PBFT

/// The replicas to which a condition applies.
public enum Scope: Hashable, Sendable {
  /// `R2 …`: one named replica.
  case replica(ReplicaID)
  /// `… at all correct`: every replica that is running and has never misbehaved.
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
  /// `R0 faulty`: the replica currently counts against f, because it is down or has misbehaved.
  case faulty(ReplicaID)
  /// `R1 view = 2`, `executed <= 3 at all correct`: compares a numeric property of the replica with
  /// a constant.
  ///
  /// A condition written without an operator, such as `view 2`, means "at least".
  case measure(Measure, Relation, Int, Scope)
  /// `R3 refused within-watermarks`: the named protocol rule has rejected something at the replica
  /// at least once.
  case refused(Rule, Scope)
  /// `R1 not yet join`: the replica has at some point checked the rule (here `join`) and found that
  /// its condition was not met yet.
  case notYet(Rule, Scope)
  /// `R3 nothing new one-vote`: the named protocol rule has at some point ignored something as
  /// redundant, such as a duplicate vote.
  case nothingNew(Rule, Scope)
  /// `R1 accepted state-transfer`: the rule (here `state-transfer`) has given the verdict
  /// `accepted` at least once at the replica.
  case acceptedRule(Rule, Scope)
  /// `R1 sent VIEW-CHANGE v2`, `sent PREPARE <= 9`: compares the number of matching messages sent,
  /// including lost ones, with a constant.
  case sent(LinkPattern, Relation, Int)
  /// `R1 P 2 A`, `R2 V R3`, `O empty at any correct`: one of the paper's sets C, P, V and O
  /// contains the given entry.
  ///
  /// A nil entry tests whether the set is empty. C and P come from the replica's last VIEW-CHANGE,
  /// and V and O from the NEW-VIEW that started its view.
  case contains(ViewChangeSet, ViewChangeSet.Entry?, DigestName?, Scope)
  /// `R1 disk prepared 1`: evaluates a phase, `view`, `changing` or `stable` condition against the
  /// replica's disk.
  case disk(Condition)
  /// `R1 timer view-change`, `alice timer retry`: the timer is running.
  case timer(Principal, TimerName)
  /// `violated agreement`: the invariant has been violated at some point.
  ///
  /// `violated` alone (nil) matches any invariant.
  case violated(Invariant?)
  /// `idle`: no message is in flight and no timer is running, apart from heartbeats.
  case idle
  /// `time 3s`: simulated time has reached this instant.
  case time(Instant)
  /// `in vr violated agreement`: applies the inner condition only if the cluster runs one of the
  /// listed protocols.
  ///
  /// Under any other protocol, the result is true.
  case among([ReplicationProtocol], Condition)
  /// The Boolean operators `not C`, `C and D` and `C or D`.
  case not(Condition)
  case and(Condition, Condition)
  case or(Condition, Condition)
}
