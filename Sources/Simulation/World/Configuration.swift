public import PBFT

/// The parameters from which a simulation is created.
///
/// Equal configurations produce identical simulations.
public struct Configuration: Hashable, Sendable {
  public var settings: Settings
  /// The seed for all random choices and all keys.
  public var seed: UInt64
  /// The number of clients, from 1 to 64, not counting the administrator that requests
  /// reconfigurations.
  public var clientCount: Int
  /// The minimum message latency.
  ///
  /// Latencies are drawn from `leastLatency...mostLatency`.
  public var leastLatency: Duration
  /// The maximum message latency.
  public var mostLatency: Duration
  /// The signature scheme.
  public var scheme: Scheme
  /// The maximum random delay before a backup sends its PREPAREs.
  ///
  /// The delay keeps the PREPAREs of different backups from arriving together.
  public var maxPrepareDelay = Duration(microseconds: 0)
  /// The maximum random extension of a timer, as a percentage of its duration.
  public var timerJitterPercent = 5
  /// The maximum random offset by which a replica's clock runs ahead of simulated time.
  ///
  /// It applies only if `settings.maxClockDifference` is set.
  public var skew = Duration(microseconds: 0)

  public init(
    settings: Settings = Settings(), seed: UInt64 = 1, clientCount: Int = 2,
    leastLatency: Duration = .milliseconds(50), mostLatency: Duration = .milliseconds(100),
    scheme: Scheme = .ed25519
  ) {
    self.settings = settings
    self.seed = seed
    self.clientCount = clientCount
    self.leastLatency = leastLatency
    self.mostLatency = mostLatency
    self.scheme = scheme
  }

  /// The ordinary clients, plus the administrator if the cluster is reconfigurable.
  public var clients: [ClientID] {
    (0..<clientCount).map { ClientID($0) }
      + (settings.isReconfigurable ? [.administrator(after: clientCount)] : [])
  }

  /// A description of the first invalid parameter; nil if the configuration is valid.
  public var problem: String? {
    if let problem = settings.problem { return problem }
    if settings.emulatedRelease == .first, settings.spare > 0 {
      return "spare = \(settings.spare): release 0.1 had no reconfiguration (add compat=off)"
    }
    if !(1...64).contains(clientCount) {
      return "clients = \(clientCount): expected a number from 1 to 64"
    }
    if leastLatency < Duration(microseconds: 1) || mostLatency < leastLatency
      || mostLatency > .seconds(3_600)
    {
      return "latency = \(leastLatency.textInLargestUnit) to \(mostLatency.textInLargestUnit): "
        + "expected values from 1 us to 3600 s, with the smaller one first"
    }
    if settings.usesMACs, let keyRefreshPeriod = settings.keyRefresh,
      keyRefreshPeriod.microseconds <= 4 * mostLatency.microseconds
    {
      return
        "key-refresh = \(keyRefreshPeriod.textInLargestUnit): keys would expire while messages are in flight "
        + "(use more than 4 times the latency of \(mostLatency.textInLargestUnit), or off)"
    }
    if maxPrepareDelay > .seconds(3_600) {
      return "vote-wait = \(maxPrepareDelay.textInLargestUnit): expected at most 3600 s"
    }
    if !(0...100).contains(timerJitterPercent) {
      return "timer-spread = \(timerJitterPercent)%: expected 0% to 100%"
    }
    if skew > .seconds(3_600) {
      return "skew = \(skew.textInLargestUnit): expected at most 3600 s"
    }
    return nil
  }
}
