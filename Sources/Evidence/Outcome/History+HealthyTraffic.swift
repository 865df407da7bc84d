internal import PBFT
internal import Simulation

extension History {
  /// The step up to which this branch has only served traffic without a fault; nil if it has not.
  ///
  /// It lies before the requests that were waiting when the first fault came or the traffic stopped.
  var endOfHealthyTraffic: Int? {
    // A rule that the settings disable is a fault from the first step on.
    guard world.configuration.settings.rulesDisabledByUser.isEmpty else { return nil }
    var end: Int?
    var isLoaded = false
    for (commandStep, command) in recordedCommands(upTo: step) {
      if isLoaded { end = commandStep - 1 }
      guard command.isWorkload else { return end.map(stepBeforeOpenRequests) }
      if case .load(let interval) = command { isLoaded = interval != nil }
    }
    return (isLoaded ? step : end).map(stepBeforeOpenRequests)
  }

  private func stepBeforeOpenRequests(at step: Int) -> Int {
    world(at: step).oldestOpenRequest.map { $0.sendStep - 1 } ?? step
  }
}
