internal import Language
internal import PBFT
internal import Platform
internal import Scenarios
internal import Simulation

/// Benchmarks for the time and memory of long runs, with and without keeping their history.
extension Bench {
  private static let lengths = [("100k", 100_000), ("1m", 1_000_000)]
  private static let variants: [(tag: String, Settings, keepsPast: Bool)] = [
    ("", Settings(), true), ("", Settings(), false), ("-vr", Settings(of: .vr), true),
    ("-paxos", Settings(of: .paxos), true), ("-optimised", optimised, true),
  ]

  /// Settings with MACs and every optimisation of §5 enabled.
  private static var optimised: Settings {
    var settings: Settings = Settings()
    settings.usesMACs = true
    settings.executesTentatively = true
    settings.hasFastReads = true
    settings.usesDigestReplies = true
    return settings
  }

  /// Measures memory per step and running time under a steady load.
  ///
  /// Each measurement runs in its own process, because it would otherwise reuse memory that an
  /// earlier one freed.
  func measureLengths(_ name: String) throws {
    for (length, steps) in Self.lengths {
      for (tag, settings, keepsPast) in Self.variants {
        let name = "\(name)\(tag)-\(length)-\(keepsPast ? "kept" : "straight")"
        if name == only {
          try measureLength(name, steps, with: settings, keepingPast: keepsPast)
        } else if isWanted(name), let process = ProcessLauncher(["bench", "--only", name]).start() {
          var status: Int32 = 0
          waitpid(process, &status, 0)
        }
      }
    }
  }

  private func measureLength(
    _ name: String, _ steps: Int, with settings: Settings, keepingPast: Bool
  ) throws {
    let scenario = Scenario(
      configuration: Configuration(settings: settings, scheme: .ideal),
      statements: [.command(.load(every: .milliseconds(300))), .time(.forward(steps - 1))])
    let before = MemoryUsage.resident ?? 0
    let start = ContinuousClock.now
    var player = ScenarioPlayer(scenario, keepingPast: keepingPast)
    try player.play()
    let seconds = Self.seconds(since: start)
    precondition(player.history.step == steps, "the page leads elsewhere")
    let bytes = (MemoryUsage.resident ?? 0) - before
    Self.print(
      name, Double(bytes) / Double(steps), "bytes/step",
      extraFields: "\"bytes\":\(bytes),\"seconds\":\(Self.rounded(seconds))")
  }
}
