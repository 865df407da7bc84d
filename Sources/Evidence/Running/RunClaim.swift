package import PBFT
package import Simulation

/// What one sentence says about a running cluster, as a value that can be checked against the trace.
package indirect enum RunClaim: Sendable {
  /// The replicas that have asked for a view which has not started.
  package struct ViewChange: Sendable {
    package let view: View
    /// Those that have asked for the same reason as the first.
    package let askers: [ReplicaID]
    package let cause: ViewChangeCause
    package let areAllBackups: Bool
    /// Those that have asked only because others did (§4.5.2).
    package let joiners: [ReplicaID]
  }

  package struct Checkpoint: Sendable {
    package let sequence: SequenceNumber
    package let watermarks: ClosedRange<SequenceNumber>
    package let discarded: ClosedRange<SequenceNumber>?
    /// The replicas that have discarded those entries; nil if every running, correct one has.
    package let discarders: [ReplicaID]?
  }

  /// A primary has given several requests one sequence number in one view.
  package struct Conflict: Sendable {
    package let primary: ReplicaID
    package let view: View
    package let sequence: SequenceNumber
    package let digests: [Digest]
  }

  // Steady states
  case inView(View)
  case noneOverdue(interval: Duration)
  /// The latest result has taken longer than usual, and no replica has asked for a view meanwhile.
  case slowResults(hasResend: Bool)
  case linkFaults([Command])
  /// A correct replica lacks this many requests that the cluster has executed.
  case lag(ReplicaID, count: Int, Wait?)

  // News
  /// A fault or a repair, with all events of its step.
  case command([TraceEvent])
  /// A replica rejects a message for another reason than that it is late.
  case rejection(ReplicaID, Message.Kind, from: Principal, Rule)
  case checkpoint(Checkpoint)
  case viewStart(ReplicaID, View)
  /// A replica enters a view long after its start.
  case lateEntry(ReplicaID, View, wasPrimary: Bool)
  case stateTransfer(ReplicaID, SequenceNumber)

  // A request that is overdue
  case overdue
  /// The faults that a diagnosis finds to hold it up.
  case cause(Wait)
  case conflict(Conflict)
  case obstacle(Obstacle)
  /// The time is that of the timer which makes the client resend to all for the first time (§4.1).
  case waits(ClientID, resendTime: Instant?)
  case resent(ClientID, isToAll: Bool)
  case timersRun([ReplicaID])
  case fetchingState(ReplicaID, SequenceNumber)

  // A view change
  case viewChange(ViewChange)
  /// The timers have expired before any of the conflicting requests was executed.
  case unresolvedConflict(Conflict)
  case votes(at: ReplicaID, for: View, count: Int, needed: Int)
  /// The NEW-VIEW of this view re-proposes one of the conflicting requests, or none.
  case resolvedConflict(Conflict, in: View, kept: Digest?)
  case reproposals(in: View, count: Int)
}
