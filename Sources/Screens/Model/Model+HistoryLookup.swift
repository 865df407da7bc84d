internal import Cells
internal import Simulation

/// Keeps a copy of the previous step's simulation state, so that the screen can show what changed.
extension Model {
  /// Returns the position of `step` in the branching history.
  ///
  /// If several branches share the step, the position names the branch in which the step first ran.
  func positionInHistory(ofStep step: Int) -> Moment {
    Moment(branch: history.indexOfBranch(storing: step), step: step)
  }

  /// The current history position and simulation state.
  ///
  /// Save this before updating the model, and pass it to `updatePreviousWorld(_:)` afterwards. The
  /// copy is cheap, because it uses copy-on-write storage.
  var stateSnapshot: (moment: Moment, world: World) {
    (positionInHistory(ofStep: history.step), world)
  }

  /// Caches the simulation state from one step earlier.
  ///
  /// If the user has just moved one step forward, `beforeUpdate` already holds that state. After
  /// any other move, the state is recomputed from the history.
  mutating func updatePreviousWorld(_ beforeUpdate: (moment: Moment, world: World)) {
    let step = history.step
    // Return early if the simulation has not moved. Compare the configuration and the time too,
    // because a newly opened simulation may be at the same step.
    let hasSameConfiguration = beforeUpdate.world.configuration == world.configuration
    if hasSameConfiguration, positionInHistory(ofStep: step) == beforeUpdate.moment,
      beforeUpdate.world.now == world.now
    {
      return
    }
    if hasSameConfiguration, step > 0, positionInHistory(ofStep: step - 1) == beforeUpdate.moment {
      historyCache.previousWorld = beforeUpdate.world
    } else {
      historyCache.previousWorld = history.previousWorld
    }
  }

  /// Finishes collecting the data that the screen needs from the simulation history.
  ///
  /// Does nothing during playback.
  package mutating func finishHistoryScans() {
    while isScanningHistory, !isRunning { _ = update(.tick) }
  }
}
