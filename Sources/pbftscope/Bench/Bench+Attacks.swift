internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// Benchmarks for how fast the `search` command runs, and which attacks it finds.
extension Bench {
  /// Protocol rules that agreement depends on: with any one of them disabled, correct replicas can
  /// execute different requests.
  private static let rulesPreventingDivergence: [Rule] = [
    .proofsInViewChange, .committed, .active, .highestView, .durablePrepared, .durablePrePrepared,
    .durableView, .onePrePrepare, .prepared, .newViewQuorum, .newViewComputed, .notFromPrimary,
    .preparedProofs, .oneVote,
  ]

  /// The runs after which forks are searched for, each with the suffix of its figure's name.
  private static var openings: [(suffix: String, commands: [Command])] {
    let request: [Command] = [.request(ClientID(0), .put(key: "y", value: "1")), .run(.seconds(1))]
    let viewChange: [Command] =
      [1, 2].map { .fire(.replica(ReplicaID($0)), .viewChange) } + [.run(.seconds(1))]
    return [
      ("", []), ("-after-request", request),
      (
        "-after-checkpoint",
        Array(repeatElement(request, count: Settings().checkpointInterval).joined())
      ),
      ("-after-view-change", request + viewChange),
    ]
  }

  func measureAttackSearch(_ name: String) throws {
    for (suffix, commands) in Self.openings {
      try measureDivergenceSearch("\(name)-fork\(suffix)", after: commands)
    }
    try measureSearchThroughput("\(name)-plans")
    try measureSearchForKnownViolations("\(name)-rules")
  }

  /// Measures the time to find and minimise an attack that makes correct replicas diverge.
  ///
  /// Each search disables one rule, and each rule is tried with five seeds.
  private func measureDivergenceSearch(_ name: String, after commands: [Command]) throws {
    guard begins(name) else { return }
    var (times, moveCounts, replayCounts): ([Double], [Int], [Int]) = ([], [], [])
    for rule in Self.rulesPreventingDivergence {
      var configuration: Configuration = Configuration()
      configuration.settings.rulesOff.insert(rule)
      for seed: UInt64 in 1...5 {
        let (search, seconds): (AttackSearch, Double) = try Self.search(
          for: SearchCommand.defaultGoal, configuration,
          SearchLimits(maxPlans: 200_000, seed: seed), after: commands)
        times.append(seconds)
        guard let attack = search.attack else { continue }
        moveCounts.append(attack.attackerMoveCount)
        replayCounts.append(Self.replayCount(of: commands + attack.commands, configuration))
      }
    }
    Self.print(
      name, medianOf: times, "s",
      extraFields:
        "\"searches\":\(times.count),\"found\":\(moveCounts.count),\"mostMoves\":\(moveCounts.max() ?? 0),"
        + "\"fewestReplays\":\(replayCounts.min() ?? 0)"
    )
  }

  /// Returns with how many of ten seeds, none of which the search has used, the commands give a fork.
  private static func replayCount(of commands: [Command], _ configuration: Configuration) -> Int {
    (101...110).count { seed in
      var reseeded: Configuration = configuration
      (reseeded.seed, reseeded.scheme) = (UInt64(seed), .ideal)
      var world: World = World(reseeded)
      return commands.allSatisfy { (try? world.perform($0)) != nil }
        && world.holds(SearchCommand.defaultGoal)
    }
  }

  /// Measures how many candidate attacks the search tries per second with all rules enabled, with
  /// one and with two parallel jobs.
  ///
  /// It also reports the memory growth over 100,000 further candidates.
  private func measureSearchThroughput(_ name: String) throws {
    guard begins(name) else { return }
    func candidatesPerSecond(plans: Int, jobs: Int) throws -> Double {
      let (search, seconds): (AttackSearch, Double) = try Self.search(
        for: .violated(nil), Configuration(), SearchLimits(maxPlans: plans), jobs: jobs)
      guard search.attack == nil else {
        throw fail("\(name): an invariant was violated with every rule on")
      }
      return Double(search.planCount) / seconds
    }
    var rates: [[Double]] = [[], []]
    for _ in 0..<5 {
      for jobs in 1...2 {
        rates[jobs - 1].append(try candidatesPerSecond(plans: 10_000, jobs: jobs))
      }
    }
    let (oneJobRate, twoJobRate): (Double, Double) = (Self.median(rates[0]), Self.median(rates[1]))
    let residentBytesBefore: Int = MemoryUsage.residentBytes ?? 0
    _ = try candidatesPerSecond(plans: 100_000, jobs: 2)
    Self.print(
      name, oneJobRate, "plans/s",
      extraFields:
        "\"twoJobs\":\(Self.rounded(twoJobRate)),\"ratio\":\(Self.rounded(twoJobRate / oneJobRate)),"
        + "\"memoryGrowth\":\((MemoryUsage.residentBytes ?? 0) - residentBytesBefore)")
  }

  /// Reports whether the attack search can rediscover known invariant violations.
  ///
  /// Each violation comes from a demo that disables a protocol rule. The search starts from the
  /// demo's configuration, without its commands. The rules in `rulesPreventingDivergence` have
  /// their own benchmark and are skipped.
  private func measureSearchForKnownViolations(_ name: String) throws {
    guard begins(name) else { return }
    for rule in Rule.allCases where !Self.rulesPreventingDivergence.contains(rule) {
      guard let demo = BuiltInScenario(named: "rules/\(rule.name)"),
        let scenario = try? Scenario(parsing: demo.text), let goal = scenario.expectedViolation
      else { continue }
      let (search, seconds): (AttackSearch, Double) = try Self.search(
        for: goal, scenario.configuration, SearchLimits(maxPlans: 20_000))
      Self.print(
        "\(name)-\(rule.name)", Double(search.planCount), "plans",
        extraFields: "\"goal\":\"\(goal.text)\",\"found\":\(search.attack != nil),"
          + "\"moves\":\(search.attack?.attackerMoveCount ?? 0),\"seconds\":\(Self.rounded(seconds))"
      )
    }
  }

  private static func search(
    for goal: Condition, _ configuration: Configuration, _ limits: SearchLimits,
    after commands: [Command] = [], jobs: Int = 2
  ) throws -> (search: AttackSearch, seconds: Double) {
    var world: World = World(configuration)
    for command in commands { _ = try world.perform(command) }
    let start: ContinuousClock.Instant = ContinuousClock.now
    var search: AttackSearch = try AttackSearch(
      for: goal, from: world, after: commands, limits: limits)
    search.runToCompletion(jobs: jobs)
    return (search, seconds(since: start))
  }
}

extension Scenario {
  /// The invariant violation that the scenario expects, if any.
  ///
  /// If several `expect` lines name a violation, the last line is used.
  fileprivate var expectedViolation: Condition? {
    func violation(in condition: Condition) -> Condition? {
      switch condition {
      case .violated: condition
      case .and(let left, let right): violation(in: left) ?? violation(in: right)
      default: nil
      }
    }
    return statements.compactMap {
      if case .expect(let condition) = $0 { violation(in: condition) } else { nil }
    }.last
  }
}
