package import PBFT
package import Simulation

/// Something that happened in a run, once or several times, and that bears on its outcome.
package struct RunFinding: Hashable, Sendable {
  package enum Kind: Hashable, Sendable {
    case readAnswered, executedTentatively, requestResent, repeatSkipped
    /// A timeout made replicas ask for this view.
    case timeout(View, isForced: Bool)
    /// The rotation timer made replicas ask for this view.
    case regularViewChange(View)
    case executed, nullExecuted, rolledBack, stateFetched, checkpointStable, membersChanged
    case violated(Invariant)
  }

  package let kind: Kind
  package let first: TraceEvent
  /// Where it happened, in order.
  package internal(set) var nodes: [Principal] = []
}
