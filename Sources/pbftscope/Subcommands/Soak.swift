internal import ArgumentParser
internal import FileFormats
internal import Language
internal import PBFT
internal import Platform
internal import Search
internal import Simulation
internal import SoakTest

/// `pbftscope soak`: runs simulations with random faults until one fails, or a limit on time or
/// seeds is reached.
struct Soak: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Search for protocol violations with random faults.",
    discussion: """
      Each simulation injects random faults. Messages are lost, delayed, held back, duplicated or corrupted, \
      links are cut, the network is partitioned, and replicas crash. Up to f replicas are Byzantine, and a client \
      may be too. Then the faults stop, and every waiting request must be executed. With --mixed, Byzantine replicas \
      also keep attacking after the network heals, and a request must execute within f + 1 further views.

      With every rule on, each seed also gets a simulation with crash points: at random steps, a copy of the cluster loses \
      as many replicas as it tolerates, and must keep serving. In PBFT, a third simulation runs on timely links, where no \
      correct replica may time out on a correct primary.

      The first failing simulation is reduced to the commands that matter and saved as a new scenario file. \
      The reduction has the same time limit as the search.

      A simulation counts as abandoned, not failed, if it is still running when the time is up, or if it takes more than \
      \(SoakRun.maxSteps) steps (\(SoakRun.maxStepsWithOptionalFeatures) with --mixed).

      The exit code is 0 if no simulation failed, 1 if one did, and 2 for an invalid \
      argument. On SIGTERM, the result so far is printed first.

      EXAMPLE:
        pbftscope soak --seconds 10 --without committed
      """)

  @Option(help: "How long to search, in seconds.")
  var seconds = 60

  @Option(help: "The seed of the first simulation. Later ones count up from it.")
  var seed: UInt64 = 1

  @Option(
    help: "Protocol rules to disable, separated by commas. `pbftscope rules` lists them.",
    completion: .rule)
  var without: [String] = []

  @Option(help: "Stop after this many seeds, counted over all shards.")
  var simulations: Int?

  @OptionGroup var parallel: ParallelOptions

  @Option(
    name: .customLong("protocol"),
    help: "pbft, vr or paxos. VR and Multi-Paxos get no Byzantine faults.",
    completion: .list(ReplicationProtocol.allCases.map(\.rawValue)))
  var protocolName = ReplicationProtocol.pbft.rawValue

  @Flag(help: "Add and remove replicas during each simulation.")
  var members = false

  @Flag(
    help:
      "Also test the optional features, such as reconfiguration, MACs, fast reads and regular view changes, with message loss aimed at one replica."
  )
  var mixed: Bool = false

  @Flag(help: "Print a failing scenario instead of writing soak-SEED.pbft.")
  var print = false

  func run() throws {
    guard (1...1_000_000).contains(seconds) else {
      throw fail("--seconds \(seconds): expected a number from 1 to 1000000")
    }
    if let simulations, simulations < 1 {
      throw fail("--simulations \(simulations): expected a number from 1")
    }
    let (jobs, shard): (Int, Shard) = try parallel.validatedValues()
    guard let replicationProtocol = ReplicationProtocol(rawValue: protocolName.lowercased()) else {
      throw fail("--protocol \(protocolName): expected pbft, vr or paxos")
    }
    if members, !replicationProtocol.hasReconfiguration {
      throw fail(
        "--members: \(replicationProtocol.name) has no reconfiguration here; leave this flag out")
    }
    if mixed, replicationProtocol.toleratesOnlyCrashes || members {
      throw fail(
        members
          ? "--mixed includes reconfiguration; leave --members out"
          : "--mixed combines features that only PBFT has; leave it or --protocol out")
    }
    var configuration = Configuration(settings: Settings(of: replicationProtocol))
    try configuration.disableRules(without)
    let rulesOff = configuration.settings.rulesOff
    let start = ContinuousClock.now
    var faultSearch = FuzzCampaign(
      of: replicationProtocol, rulesOff: rulesOff, changingMembers: members, mixed: mixed)
    DeferredTermination.begin()
    faultSearch.search(from: seed, count: simulations ?? .max, shard: shard, jobs: jobs) {
      faultSearch in
      let (elapsedSeconds, statistics): (Double, RandomWalkStatistics) = (
        Bench.seconds(since: start), faultSearch.statistics
      )
      ProgressLine.report(
        "searching for \(seconds) s: \(statistics.runCount) simulations, \(statistics.stepCount) steps"
      )
      return elapsedSeconds >= Double(seconds) || DeferredTermination.isRequested
    }
    var report: SoakReport = SoakReport(
      faultSearch, firstSeed: seed, shard: shard, elapsedSeconds: Bench.seconds(since: start),
      rulesOff: configuration.settings.rulesDisabledByUser)
    var output: LineWriter = LineWriter()
    if !parallel.json { for line in report.statisticsLines { output.write(line) } }
    var saveError: (any Error)?
    if let failure = faultSearch.failure {
      let minimisationStartTime: ContinuousClock.Instant = ContinuousClock.now
      let minimisedFailure: RandomWalkOutcome = Minimiser.minimised(failure) {
        ProgressLine.report("a simulation failed; reducing it to a short scenario")
        return Bench.seconds(since: minimisationStartTime) >= Double(seconds)
          || DeferredTermination.isRequested
      }
      report.minimisedFailure = minimisedFailure
      // Save the scenario before printing, in case printing fails. If saving fails, throw that
      // error only after the report is printed.
      do { report.savedScenarioPath = print ? nil : try save(minimisedFailure) } catch {
        saveError = error
      }
    }
    report.wasInterrupted = DeferredTermination.isRequested
    if parallel.json {
      output.write(report.json.text)
    } else {
      for line in report.failureLines { output.write(line) }
      if print, let minimisedFailure = report.minimisedFailure {
        output.write(lines: String(minimisedFailure.scenario.text.dropLast()))
      }
    }
    try output.finish()
    if let saveError {
      let reason: String = (saveError as? FileError)?.message ?? "\(saveError)"
      throw fail("\(reason); run the same seed with --print to get the scenario on stdout")
    }
    guard faultSearch.failure == nil else { throw ExitCode(1) }
  }

  private func save(_ failure: RandomWalkOutcome) throws -> String {
    try OutputFile.create("soak-\(failure.seed)", in: ".", [(".pbft", failure.scenario.text)])[0]
  }
}
