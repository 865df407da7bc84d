internal import Scenarios
internal import Simulation

/// The operations in progress that may take longer than one screen frame.
package struct WorkQueue: Sendable {
  /// Whether long operations run a little at a time, in calls to ``Model/continueWork(until:clock:)``,
  /// rather than all at once.
  package var runsWorkInSlices: Bool = false
  /// Returns whether the user has asked to interrupt the work.
  ///
  /// Operations that block the user interface poll this closure so that they can stop early.
  package var isInterruptRequested: @Sendable () -> Bool = { false }
  /// Receives the current step now and then, while an operation runs all at once.
  package var reportStep: @Sendable (Int) -> Void = { _ in }
  /// The pasted lines being executed; nil once all are done.
  var pastedLines: PastedLines?
  /// The number of simulation steps completed since the current operation, or batch of pasted
  /// lines, began.
  var completedStepCount: Int = 0
  var typedAhead: TypedAhead = TypedAhead()
  @CopyOnWrite var currentWork: PendingWork?
  /// The search in progress, if any.
  ///
  /// It looks either for an attack or for the injected faults that caused a run's outcome.
  var search: SearchCommandRunner?
  var outcome: OutcomeJob?
  /// The progress message, which replaces the usual status message while the work runs.
  package internal(set) var progress: Notice?

  /// Whether the user has to wait for a search or an outcome.
  ///
  /// Where work runs in slices, the causes of an outcome are found between frames.
  var awaitsJob: Bool {
    guard search == nil, let outcome else { return search != nil }
    return !outcome.isExplaining || !runsWorkInSlices
  }
}
