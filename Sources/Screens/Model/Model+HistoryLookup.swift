internal import Cells
internal import Simulation

/// Tracks the simulation state one step earlier, so that the screen can show what the last step
/// changed.
extension Model {
  /// Returns an identifier for a step of the current branch: its number, and the branch that first
  /// recorded it.
  func moment(_ step: Int) -> Moment { Moment(branch: history.owner(of: step), step: step) }

  /// The current position in the history and the simulation state there, to be saved before the
  /// model is updated.
  ///
  /// The copy is cheap: only the parts that change afterwards are duplicated.
  var stateSnapshot: (moment: Moment, world: World) { (moment(history.step), world) }

  /// Stores the simulation state of the step before the current one.
  ///
  /// `start` is the state before the user's last action. It is reused after a single step forward;
  /// otherwise the previous state is recomputed by replaying the history.
  mutating func updatePreviousWorld(_ start: (moment: Moment, world: World)) {
    let step = history.step
    // Return early if nothing has changed. A different configuration or simulated time at the same
    // step means that the user has opened another simulation.
    let hasSameConfiguration = start.world.configuration == world.configuration
    if hasSameConfiguration, moment(step) == start.moment, start.world.now == world.now { return }
    if hasSameConfiguration, step > 0, moment(step - 1) == start.moment {
      lookups.previousWorld = start.world
    } else {
      lookups.previousWorld = history.previousWorld
    }
  }

  /// Finishes all the history scans that the current tab needs.
  package mutating func finishHistoryScans() {
    while isScanningHistory, !isRunning { _ = update(.tick) }
  }
}
