internal import ArgumentParser
internal import AttackExplanations
internal import Explanations
internal import FileFormats
internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// `pbftscope search FILE --goal CONDITION`: runs a headless search for faults that make the goal
/// condition true.
struct SearchSubcommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "search",
    abstract: "Search for faults that lead from the end of a scenario to a goal.",
    discussion: """
      The search tries plans of a few moves, such as lost votes, view changes, restarts and Byzantine \
      behaviour. It minimises the result, explains it, and can save it as a scenario. The same seed and \
      number of plans give the same result with any number of jobs.

      The exit code is 0 if an attack was found, 1 if not, and 2 for an invalid file or argument. On SIGTERM, the \
      result so far is printed first.

      EXAMPLES:
        pbftscope search --without committed -o found.pbft
        pbftscope search 1-normal-case --byzantine 2
        pbftscope search my.pbft --goal "view 3" --plans 5000
      """)

  @Argument(
    help:
      "A scenario file, the name or number of a demo, or a saved session. Default: a new cluster.",
    completion: .scenario, transform: resolveScenarioPath)
  var file: String?

  @Option(help: ArgumentHelp("The condition to make true.", valueName: "condition"))
  var goal: String = SearchCommand.defaultGoal.text

  @Option(help: "The settings of the new cluster, such as \"protocol=vr n=5\".")
  var world: String?

  @Option(
    help: "Protocol rules to disable for the search, separated by commas.", completion: .rule)
  var without: [String] = []

  @Option(help: "How many replicas may be Byzantine. Default: as many as the protocol tolerates.")
  var byzantine: Int?

  // The maximum number of attacker actions, such as faults or view changes, in one attempted
  // attack.
  @Option(help: "The most faults and view changes in one plan.")
  var moves: Int = SearchLimits.defaultMaxMovesPerPlan

  @Option(help: "The time limit. Default: \(SearchLimits.defaultMaxSeconds), or none with --plans.")
  var seconds: Int?

  // The maximum number of attacks to try; the help text calls each attempt a "plan".
  @Option(help: "How many plans to try, counted over all shards.")
  var plans: Int?

  @Option(help: "The seed from which the plans are drawn.")
  var seed: UInt64 = 1

  @OptionGroup var parallel: ParallelOptions

  @Option(
    name: [.short, .long], help: "Save the attack as this scenario file.", completion: .file())
  var output: String?

  func run() throws {
    let (jobs, shard): (Int, Shard) = try parallel.validatedValues()
    // Open the output first, so that a bad path fails before the possibly slow search.
    let scenarioFile: OutputFile? = try output.map(outputFile)
    let startingState: InitialSearchState = try InitialSearchState(
      file: file, settings: world, rulesOff: without)
    let limits: SearchLimits = SearchLimits(
      maxByzantine: byzantine, maxMovesPerPlan: moves, maxPlans: plans, maxSeconds: seconds,
      seed: seed)
    var search: AttackSearch = try makeSearch(from: startingState, limits)
    let elapsedSeconds: Double = runToCompletion(
      &search, shard: shard, jobs: jobs, seconds: limits.maxSeconds)
    let explanation: AttackExplanation? = search.attack.map {
      AttackExplanation($0, from: startingState.world, namesSteps: false)
    }
    var scenarioText: String?
    if let attack = search.attack, let explanation {
      scenarioText = startingState.scenario(with: attack, explanation).text
    }
    let analysis: MissAnalysis? = analyseMiss(of: search)
    var lines: [String] = [search.summary] + (explanation?.lines ?? analysis?.lines ?? [])
    if let miss = analysis?.nearestMiss {
      lines.append("To see it, repeat the search with --goal \(shellQuoted(miss.goal.text))")
    }
    var savedPath: String?
    if let scenarioFile, let scenarioText {
      scenarioFile.write(scenarioText)
      try scenarioFile.finishAndReport()
      savedPath = scenarioFile.path
      lines.append(
        "saved the scenario as \(scenarioFile.path); open it with: pbftscope \(shellQuoted(scenarioFile.path))"
      )
    }
    if parallel.json {
      let attackJSON: JSON? = search.attack.map { attack in
        .object([
          ("plan", .number(attack.attemptNumber)), ("moves", .number(attack.attackerMoveCount)),
          ("otherSeeds", .number(attack.otherSeedCount)),
          ("failedSeeds", .number(attack.failedSeedCount)),
          ("explanation", .array((explanation?.lines ?? []).map(JSON.string))),
          ("file", savedPath.map(JSON.string) ?? .null),
          ("scenario", scenarioText.map(JSON.string) ?? .null),
        ])
      }
      let result: JSON = .object([
        ("goal", .string(search.goal.text)), ("seed", .string("\(seed)")),
        ("shard", .string(shard.description)), ("plans", .number(search.planCount)),
        ("steps", .number(search.stepCount)),
        ("milliseconds", .number(Int(elapsedSeconds * 1_000))),
        ("attack", attackJSON ?? .null), ("interrupted", .bool(DeferredTermination.isRequested)),
        ("miss", analysis.map(json) ?? .null),
      ])
      lines = [result.text]
    }
    var writer: LineWriter = LineWriter()
    for line in lines { writer.write(line) }
    try writer.finish()
    guard search.attack != nil else { throw ExitCode(1) }
  }

  /// Returns nil if the search has found an attack, had no plans to try, or was interrupted.
  private func analyseMiss(of search: AttackSearch) -> MissAnalysis? {
    guard search.attack == nil, search.planCount > 0 else { return nil }
    var analysis: MissAnalysis = MissAnalysis(of: search)
    while !analysis.isFinished {
      if DeferredTermination.isRequested { return nil }
      analysis.advance()
    }
    return analysis
  }

  private func json(_ analysis: MissAnalysis) -> JSON {
    .object([
      ("explanation", .array(analysis.lines.map(JSON.string))),
      ("nearestGoal", analysis.nearestMiss.map { .string($0.goal.text) } ?? .null),
    ])
  }

  private func outputFile(_ path: String) throws -> OutputFile {
    try OutputFile(path, isSession: true, sparing: [file].compactMap { $0 })
  }

  private func makeSearch(from start: InitialSearchState, _ limits: SearchLimits) throws
    -> AttackSearch
  {
    let condition: Condition
    do throws(LanguageError) {
      condition = try Condition(parsing: goal, in: Vocabulary(start.world.configuration))
    } catch { throw fail("--goal: \(error.message)") }
    do throws(CommandError) {
      return try AttackSearch(
        for: condition, from: start.world, after: start.commands, limits: limits)
    } catch { throw fail(error.description) }
  }

  /// Runs the search with a progress line, and returns how many seconds it took.
  private func runToCompletion(
    _ search: inout AttackSearch, shard: Shard, jobs: Int, seconds limit: Int?
  )
    -> Double
  {
    let startTime: ContinuousClock.Instant = ContinuousClock.now
    DeferredTermination.begin()
    search.runToCompletion(shard: shard, jobs: jobs) { search in
      let elapsedSeconds: Int = Int(Bench.seconds(since: startTime))
      ProgressLine.report("searching: \(search.planCount.withThousandsSeparators) plans tried")
      return elapsedSeconds >= limit ?? .max || DeferredTermination.isRequested
    }
    return Bench.seconds(since: startTime)
  }
}
