internal import ArgumentParser
internal import Language
internal import PBFT
internal import Platform
internal import Search
internal import Simulation

/// `pbftscope soak`: random walks until the time is up.
struct Soak: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Search for protocol violations with random faults.",
    discussion: """
      Each simulation injects random faults. Messages are lost, delayed, held back, duplicated or corrupted, \
      links are cut, the network is partitioned, and replicas crash. Up to f replicas are Byzantine, and a client \
      may be too. Then the faults stop, and every waiting request must be executed.

      The first failing simulation is reduced to the commands that matter and saved as a new scenario file. \
      The reduction has the same time limit as the search.

      A simulation counts as abandoned, not failed, if it is still running when the time is up, or if it takes more than \
      \(Trial.mostSteps) steps (\(Trial.mostMixedSteps) with --mixed).

      The exit code is 0 if all invariants held and all requests were executed, 1 if not, and 2 for an invalid \
      argument.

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

  @Option(
    help: "The number of parallel simulations. Default: one per processor.")
  var jobs: Int?

  @Option(
    name: .customLong("protocol"),
    help: "pbft, vr or paxos. VR and Multi-Paxos get no Byzantine faults.",
    completion: .list(ReplicationProtocol.allCases.map(\.rawValue)))
  var protocolName = ReplicationProtocol.pbft.rawValue

  @Flag(help: "Add and remove replicas during each simulation.")
  var members = false

  @Flag(
    help:
      "Also test the optional features, such as reconfiguration, MACs and fast reads, with message loss aimed at one replica."
  )
  var mixed: Bool = false

  @Flag(help: "Print a failing scenario instead of writing soak-SEED.pbft.")
  var print = false

  func run() throws {
    guard (1...1_000_000).contains(seconds) else {
      throw fail("--seconds \(seconds): expected a number from 1 to 1000000")
    }
    let jobs = jobs ?? Self.processors
    guard (1...Self.mostJobs).contains(jobs) else {
      throw fail("--jobs \(jobs): expected a number from 1 to \(Self.mostJobs)")
    }
    guard let known = ReplicationProtocol(rawValue: protocolName.lowercased()) else {
      throw fail("--protocol \(protocolName): expected pbft, vr or paxos")
    }
    if members, !known.hasReconfiguration {
      throw fail("--members: \(known.name) has no reconfiguration here; leave this flag out")
    }
    if mixed, known.toleratesOnlyCrashes || members {
      throw fail(
        members
          ? "--mixed includes reconfiguration; leave --members out"
          : "--mixed combines features that only PBFT has; leave it or --protocol out")
    }
    var configuration = Configuration(settings: Settings(of: known))
    try configuration.disableRules(without)
    let rulesOff = configuration.settings.rulesOff
    let start = ContinuousClock.now
    var campaign = Campaign(of: known, rulesOff: rulesOff, changingMembers: members, mixed: mixed)
    var progress = Progress()
    campaign.search(from: seed, jobs: jobs) { campaign in
      let elapsed = Bench.seconds(since: start)
      progress.show(campaign.tally, Int(elapsed), of: seconds)
      return elapsed >= Double(seconds)
    }
    progress.clear()
    var output = LineWriter()
    let elapsed = Bench.rounded(Bench.seconds(since: start))
    output.write("soak: \(elapsed) s, first seed \(seed)")
    for line in SoakReport.lines(campaign.tally, configuration.settings.takenAway) {
      output.write(line)
    }
    if let failure = campaign.failure {
      progress.say("a simulation failed; reducing it to a short scenario")
      let found = ContinuousClock.now
      let shortest = Minimiser.minimised(failure) { Bench.seconds(since: found) >= Double(seconds) }
      progress.clear()
      try report(failure, shortest, to: &output)
    }
    try output.finish()
    guard campaign.failure == nil else { throw ExitCode(1) }
  }

  /// How many processors this process may use.
  static var processors: Int { ProcessInfo.processInfo.activeProcessorCount }
  private static let mostJobs = 1_000

  /// Says what went wrong, and keeps the shortest way to it that was found.
  private func report(
    _ failure: WalkOutcome, _ shortest: WalkOutcome, to output: inout LineWriter
  ) throws {
    for complaint in shortest.complaints { output.write("seed \(failure.seed): \(complaint)") }
    output.write(
      "seed \(failure.seed): \(shortest.commands.count) of \(failure.commands.count) "
        + "commands reproduce the failure")
    if print { return output.write(lines: String(shortest.scenario.text.dropLast())) }
    // It reports the find even where it can write no file, and writes the file even where nobody reads the report.
    let page = Result {
      try OutputFile.create("soak-\(failure.seed)", in: ".", [(".pbft", shortest.scenario.text)])[0]
    }
    if let path = try? page.get() {
      output.write("saved the scenario as \(path); open it with: pbftscope \(path)")
    }
    try output.finish()
    if case .failure(let error) = page {
      let reason = (error as? FileError)?.line ?? "\(error)"
      throw fail("\(reason); run the same seed with --print to get the scenario on stdout")
    }
  }
}

/// One line on a terminal that says how far a search is; none where nobody watches.
private struct Progress {
  private let isShown = isatty(STDERR_FILENO) == 1
  private var last = -1

  mutating func show(_ tally: WalkStatistics, _ elapsed: Int, of seconds: Int) {
    guard isShown, elapsed != last else { return }
    last = elapsed
    say("\(elapsed) of \(seconds) s: \(tally.worlds) simulations, \(tally.steps) steps")
  }

  func say(_ text: String) { if isShown { StandardStreams.send("\r\(text)\u{1b}[K") } }

  func clear() { if isShown { StandardStreams.send("\r\u{1b}[K") } }
}

/// The figures of a search, one line each.
enum SoakReport {
  static func lines(_ tally: WalkStatistics, _ rulesOff: [Rule]) -> [String] {
    var figures: [(String, String)] = []
    if !rulesOff.isEmpty {
      figures.append(("without", rulesOff.map(\.name).joined(separator: ", ")))
    }
    figures += [
      ("simulations", "\(tally.worlds)"), ("steps", "\(tally.steps)"),
      ("deliveries", "\(tally.deliveries)"), ("executions", "\(tally.executions)"),
      ("views entered", "\(tally.viewsEntered), the highest \(tally.highestView)"),
      ("violations", "\(tally.violations)"), ("liveness failures", "\(tally.unsettled)"),
    ]
    figures += [
      ("replica behind after an unnoticed loss", "\(tally.apartByLoss)"),
      ("replica behind, alone in a view change", "\(tally.apartAlone)"),
    ]
    if tally.givenUp > 0 { figures.append(("abandoned", "\(tally.givenUp)")) }
    let refusals = tally.refusals
    figures.append(
      ("rejections", "\(refusals.reduce(0) { $0 + $1.count }) by \(refusals.count) rules"))
    figures += refusals.map { ("  \($0.rule.name)", "\($0.count)") }
    let width = (figures.map(\.0.count).max() ?? 0) + 2
    return figures.map { $0.padded(width) + $1 }
  }
}
