public import PBFT

/// Whom a condition speaks of.
public enum Scope: Hashable, Sendable {
  /// `R2 …`
  case replica(ReplicaID)
  /// `… at all correct`, the default where no replica is named: those that neither are crashed nor have misbehaved.
  case allCorrect
  /// `… at any correct`
  case anyCorrect
}

/// A sentence about a world that is true or false.
///
/// Serves `run until`, `expect` and searches.
public indirect enum Condition: Hashable, Sendable {
  /// `R2 prepared 1`, `pre-prepared`, `committed`: ever, n = 1, in any view; with a digest, `R2 prepared 1 a`.
  case phase(Phase, SequenceNumber, DigestName?, Scope)
  /// `R1 tentative 1`, `R1 tentative 1 A`: it has ever executed this sequence number tentatively (§5.1).
  case tentative(SequenceNumber, DigestName?, Scope)
  /// `R1 rolled-back 1`, `R1 rolled-back 1 A`: it has ever undone such an execution (§5.1).
  case rolledBack(SequenceNumber, DigestName?, Scope)
  /// `executed 3 at all correct`: last executed >= 3; with a digest, `R1 executed 1 alice/1`: what was
  /// executed at exactly that number.
  case executed(SequenceNumber, DigestName?, Scope)
  /// `view 1 at all correct`: view >= 1 and active.
  case view(View, Scope)
  /// `R1 changing 1`: in the change to a view >= 1.
  case changing(View, Scope)
  /// `stable 5`: h >= 5.
  case stable(SequenceNumber, Scope)
  /// `R1 holds x ab`: the key has this value.
  case value(key: String, String, Scope)
  /// `alice/1 accepted`: the client has accepted a result for it; `alice/1 accepted ab`: this result.
  case accepted(RequestName, result: String?)
  /// `R0 crashed`
  case crashed(ReplicaID)
  /// `R0 faulty`: it counts against f now, being crashed or having misbehaved.
  case faulty(ReplicaID)
  /// `R1 view = 2`, `executed <= 3 at all correct`: exactly, or at most; at least is what the others say.
  case measure(Measure, Relation, Int, Scope)
  /// `R3 refused within-watermarks`: ever.
  case refused(Rule, Scope)
  /// `R1 not yet join`: the rule has ever given the verdict `not yet`.
  case notYet(Rule, Scope)
  /// `R3 nothing new one-vote`: the rule has ever given the verdict `nothing new`.
  case nothingNew(Rule, Scope)
  /// `R1 accepted state-transfer`: ever, as the catalogue of rules counts it.
  case acceptedRule(Rule, Scope)
  /// `R1 sent VIEW-CHANGE v2`, `sent PREPARE <= 9`: how many copies of such messages have left, lost ones included.
  case sent(LinkPattern, Relation, Int)
  /// `R1 P 2 A`, `R2 V R3`, `O empty at any correct`: what is in C or P of its last VIEW-CHANGE, or in V or O of the
  /// NEW-VIEW that it entered its view with; nil: nothing.
  case contains(ViewChangeSet, ViewChangeSet.Entry?, DigestName?, Scope)
  /// `R1 disk prepared 1`: its disk says so; of a phase, a view, `changing` and `stable`.
  case disk(Condition)
  /// `R1 timer view-change`, `alice timer retry`: it runs.
  case timer(Principal, TimerName)
  /// `violated agreement`, `violated` for any: ever.
  case violated(Invariant?)
  /// `idle`: no message is on its way and no timer runs.
  case idle
  /// `time 3s`: virtual time has reached it.
  case time(Instant)
  /// `in vr violated agreement`: said of worlds of these protocols only, and true in all others.
  case among([ReplicationProtocol], Condition)
  /// `not C`, `C and D`, `C or D`
  case not(Condition)
  case and(Condition, Condition)
  case or(Condition, Condition)
}
