internal import Language
internal import PBFT
internal import Platform
internal import Scenarios
internal import Simulation

/// Benchmarks that measure the time and memory that long simulations use, with and without a stored
/// history.
extension Bench {
  private static let runLengths = [("100k", 100_000), ("1m", 1_000_000)]
  private static let variants: [(nameSuffix: String, Settings, keepsHistory: Bool)] = [
    ("", Settings(), true), ("", Settings(), false), ("-vr", Settings(of: .vr), true),
    ("-paxos", Settings(of: .paxos), true), ("-optimised", optimisedSettings, true),
  ]

  /// Settings with the optimisations of §5: MACs, tentative execution, fast reads and digest
  /// replies.
  private static var optimisedSettings: Settings {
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
  func measureLongRuns(_ name: String) throws {
    for (lengthLabel, steps) in Self.runLengths {
      for (nameSuffix, settings, keepsHistory) in Self.variants {
        let name = "\(name)\(nameSuffix)-\(lengthLabel)-\(keepsHistory ? "kept" : "straight")"
        if name == only, begins(name) {
          try measureLongRun(name, steps, with: settings, keepingHistory: keepsHistory)
        } else if isSelected(name),
          let process = ProcessLauncher(["bench", "--only", name]).start()
        {
          var status: Int32 = 0
          waitpid(process, &status, 0)
        }
      }
    }
  }

  private func measureLongRun(
    _ name: String, _ steps: Int, with settings: Settings, keepingHistory: Bool
  ) throws {
    let scenario = Scenario(
      configuration: Configuration(settings: settings, scheme: .ideal),
      statements: [
        .command(.load(every: .milliseconds(300))), .historyCommand(.forward(steps - 1)),
      ])
    let residentBytesBefore = MemoryUsage.residentBytes ?? 0
    let start = ContinuousClock.now
    var player = ScenarioPlayer(scenario, keepingPast: keepingHistory)
    try player.play()
    let seconds = Self.seconds(since: start)
    precondition(player.history.step == steps, "the scenario ended at another step")
    let addedBytes = (MemoryUsage.residentBytes ?? 0) - residentBytesBefore
    Self.print(
      name, Double(addedBytes) / Double(steps), "bytes/step",
      extraFields: "\"bytes\":\(addedBytes),\"seconds\":\(Self.rounded(seconds))")
  }
}
