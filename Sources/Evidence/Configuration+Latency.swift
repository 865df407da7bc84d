internal import PBFT
internal import Simulation

extension Configuration {
  /// The longest time that the five messages from a request to its reply take without a fault (§4.2).
  var longestNormalLatency: Duration {
    Duration(microseconds: 5 * mostLatency.microseconds + maxPrepareDelay.microseconds)
  }
}
