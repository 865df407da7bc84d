internal import PBFT
internal import Simulation

/// The liveness check at a crash point: the links heal, but the faulty replicas never return.
extension SoakRun {
  /// Checks that the pending requests complete, and then new ones for more than a whole window.
  ///
  /// The pending requests come first and alone, because a new request can end a stall.
  mutating func checkServiceWithLastingFaults() {
    commandCountWhenFaultsStopped = commands.count
    attempt(.heal(nil))
    attempt(.load(every: nil))
    waitForResults()
    guard !hasFailed else { return }
    // Each of one client's requests gets a sequence number of its own.
    for _ in 0...world.settings.logSize + world.settings.checkpointInterval {
      attempt(.request(ClientID(0), .add(key: "count", amount: 1)))
    }
    waitForResults()
  }

  private mutating func waitForResults() {
    let startTime: Instant = world.now
    let deadline: Instant = startTime + recoveryTimeLimit
    while !hasFailed, let request = unansweredRequest {
      guard world.now < deadline else {
        // Minimisation can remove a `restart`, and so leave too many replicas down.
        guard world.toleratesFaults else { return }
        return livenessFailure = LivenessFailure(
          condition: .accepted(request, result: nil),
          message: "\(request) is still unanswered although the faults are tolerated (\(world))")
      }
      // After many retries, a client waits for days.
      let elapsed: Int = world.now.microseconds - startTime.microseconds
      attempt(.run(Duration(microseconds: max(500_000, elapsed / 100))))
    }
  }
}
