internal import Simulation

/// The work that may take longer than a frame.
package struct WorkQueue: Sendable {
  /// Whether work advances only in calls to ``Model/proceed(until:clock:)``; otherwise each update
  /// finishes it.
  package var runsWorkInSlices: Bool = false
  /// Returns whether the user has asked to interrupt; polled by work that does not run in slices.
  package var isStopped: @Sendable () -> Bool = { false }
  /// The pasted lines being executed; nil once all are done.
  var pasted: PastedLines?
  /// The number of steps since the work began.
  var completedSteps: Int = 0
  @CopyOnWrite var work: PendingWork?
  /// The `search` or `needed` command in progress.
  var search: SearchWork?
  /// The progress message, shown in place of the notice.
  package internal(set) var progress: Notice?
}
