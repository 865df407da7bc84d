internal import PBFT

/// What becomes of the traffic after the requests that an outcome follows.
struct LaterTraffic: Sendable {
  /// How a correct replica fails to keep up with the others.
  enum Lag: Sendable {
    /// It is behind only in the first half of the time.
    case atFirst
    case atTimes
    case throughout
  }

  /// The longest wait for a result.
  var longestLatency: Duration?
  /// The number of views that start because the one before has failed.
  var failedViewCount: Int = 0
  var lags: [ReplicaID: Lag] = [:]
  /// The time up to which the traffic was followed.
  var end: Instant
  /// Whether that was too early for a full log, or for a regular view change.
  var isCutShort: Bool = false
}
