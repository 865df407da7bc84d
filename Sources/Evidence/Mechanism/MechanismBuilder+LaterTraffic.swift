internal import PBFT
internal import Simulation

/// Says how later requests differ from those that an outcome under traffic follows.
extension MechanismBuilder {
  var isHorizonLimited: Bool { outcome.laterTraffic?.isCutShort ?? false }

  func addLaterTraffic() {
    guard let later = outcome.laterTraffic else { return }
    let unstated = world.correctReplicas.filter { !causes.result.laggingReplicas.contains($0) }
    for lag in [LaterTraffic.Lag.throughout, .atTimes] {
      let ids = unstated.filter { later.lags[$0] == lag }
      guard !ids.isEmpty, !faults.isEmpty else { continue }
      let isMainEffect = !causes.isDelayed && !causes.result.hasViewChanged
      add(.keepLagging(ids, isThroughout: lag == .throughout), isEssential: isMainEffect)
    }
    if later.failedViewCount > 0 { add(.laterViewChanges(later.failedViewCount, until: later.end)) }
    if let latency = later.longestLatency, let current = causes.result.slowest?.latency {
      if isMuchLonger(latency, than: current) {
        add(.laterRequestsSlower(upTo: latency))
      } else if isMuchLonger(current, than: latency) {
        add(.laterRequestsFaster(atMost: latency))
      }
    }
    if later.isCutShort { add(.limitedHorizon(later.end)) }
  }

  /// Returns whether a node is still behind, or behind again, long after the outcome.
  func keepsLagging(_ node: Principal) -> Bool {
    [.throughout, .atTimes].contains(laterLag(of: node))
  }

  /// Returns whether the replica that catches up in an event keeps up from then on.
  func endsLagForGood(_ event: TraceEvent) -> Bool { laterLag(of: event.kind.participant) == nil }

  private func laterLag(of node: Principal?) -> LaterTraffic.Lag? {
    if case .replica(let id) = node { outcome.laterTraffic?.lags[id] } else { nil }
  }

  /// Returns whether a wait is half as long again as another, and longer than chance explains.
  private func isMuchLonger(_ wait: Duration, than other: Duration) -> Bool {
    let margin = max(other.microseconds / 2, world.configuration.shortestWait.microseconds)
    return wait.microseconds > other.microseconds + margin
  }
}
