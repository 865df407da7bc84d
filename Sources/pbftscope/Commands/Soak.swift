internal import ArgumentParser
internal import Language
internal import PBFT
internal import Platform
internal import Search
internal import Simulation

/// `pbftscope soak`: random walks until the time is up.
struct Soak: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Search for a violation: random faults in random worlds, on all processors.",
    discussion: """
      Each world suffers lost, late, held, doubled and corrupt messages, cut links, partitions, crashes, at \
      most f replicas that lie in every way there is, and perhaps a client that does; then the faults stop, \
      and every request that waits must be executed. Exit code 0 when every \
      invariant held and every request was done, 1 when not: the first such world is then cut down to the \
      commands that matter, for as long again at most, and written as a page of the language under a new \
      name. 2 for a mistake in the arguments. What the last worlds would have come to when the time is up is \
      not known: they are counted as given up, as is one that takes more than \(Trial.mostSteps) steps \
      (\(Trial.mostMixedSteps) with --mixed).
      """)

  @Option(help: "How long to search, in seconds.")
  var seconds = 60

  @Option(help: "The seed of the first world; the next ones follow it.")
  var seed: UInt64 = 1

  @Option(
    help: "Rules to switch off, as in join,back-off; then a violation is what you look for.",
    completion: .rule)
  var without: [String] = []

  @Option(
    help: "How many worlds to search at once; without it, as many as there are processors.")
  var jobs: Int?

  @Option(
    name: .customLong("protocol"),
    help: "What the replicas go by: pbft, or vr or paxos, where nobody lies.",
    completion: .list(ReplicationProtocol.allCases.map(\.rawValue)))
  var protocolName = ReplicationProtocol.pbft.rawValue

  @Flag(help: "Let replicas join and leave all the time.")
  var members = false

  @Flag(
    help:
      "Combine reconfiguration, several outstanding requests, clocks and batches, with losses aimed at one replica."
  )
  var mixed: Bool = false

  @Flag(help: "Print the page of a failing world instead of writing soak-SEED.pbft.")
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
    if members, known.isBenign {
      throw fail("--members: the members of \(known.name) never change; leave it out")
    }
    if mixed, known.isBenign || members {
      throw fail(
        members
          ? "--mixed includes reconfiguration; leave --members out"
          : "--mixed combines features that only PBFT has; leave it or --protocol out")
    }
    var configuration = Configuration(settings: Settings(of: known))
    try configuration.takeAway(without)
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
      progress.say("a world failed; looking for the shortest way there")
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
    _ failure: Outcome, _ shortest: Outcome, to output: inout LineWriter
  ) throws {
    for complaint in shortest.complaints { output.write("seed \(failure.seed): \(complaint)") }
    output.write(
      "seed \(failure.seed): \(shortest.commands.count) of \(failure.commands.count) "
        + "commands are enough")
    if print { return output.write(lines: String(shortest.script.text.dropLast())) }
    // It reports the find even where it can write no file, and writes the file even where nobody reads the report.
    let page = Result {
      try NewFile.create("soak-\(failure.seed)", in: ".", [(".pbft", shortest.script.text)])[0]
    }
    if let path = try? page.get() {
      output.write("the page is in \(path): pbftscope \(path) shows it")
    }
    try output.finish()
    if case .failure(let error) = page {
      let reason = (error as? Mistake)?.line ?? "\(error)"
      throw fail("\(reason); with --print the same seed gives the page on stdout")
    }
  }
}

/// One line on a terminal that says how far a search is; none where nobody watches.
private struct Progress {
  private let isShown = isatty(STDERR_FILENO) == 1
  private var last = -1

  mutating func show(_ tally: Tally, _ elapsed: Int, of seconds: Int) {
    guard isShown, elapsed != last else { return }
    last = elapsed
    say("\(elapsed) of \(seconds) s: \(tally.worlds) worlds, \(tally.steps) steps")
  }

  func say(_ text: String) { if isShown { Standard.send("\r\(text)\u{1b}[K") } }

  func clear() { if isShown { Standard.send("\r\u{1b}[K") } }
}

/// The figures of a search, one line each.
enum SoakReport {
  static func lines(_ tally: Tally, _ rulesOff: [Rule]) -> [String] {
    var figures: [(String, String)] = []
    if !rulesOff.isEmpty {
      figures.append(("without", rulesOff.map(\.name).joined(separator: ", ")))
    }
    figures += [
      ("worlds", "\(tally.worlds)"), ("steps", "\(tally.steps)"),
      ("deliveries", "\(tally.deliveries)"), ("executions", "\(tally.executions)"),
      ("views entered", "\(tally.viewsEntered), the highest \(tally.highestView)"),
      ("violations", "\(tally.violations)"), ("unsettled", "\(tally.unsettled)"),
    ]
    figures += [
      ("apart by a loss that nobody missed", "\(tally.apartByLoss)"),
      ("apart, one alone in a view change", "\(tally.apartAlone)"),
    ]
    if tally.givenUp > 0 { figures.append(("given up", "\(tally.givenUp)")) }
    let refusals = tally.refusals
    figures.append(
      ("refusals", "\(refusals.reduce(0) { $0 + $1.count }) by \(refusals.count) rules"))
    figures += refusals.map { ("  \($0.rule.name)", "\($0.count)") }
    let width = (figures.map(\.0.count).max() ?? 0) + 2
    return figures.map { $0.padded(width) + $1 }
  }
}
