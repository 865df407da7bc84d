internal import ArgumentParser
internal import Platform
internal import Search

/// The options that spread the `search` and `soak` (random fault testing) commands over several
/// processors or machines.
struct ParallelOptions: ParsableArguments {
  @Option(help: "The number of parallel simulations. Default: one per processor.")
  var jobs: Int?

  @Option(
    help: ArgumentHelp(
      "Do only part I of N, counted from 1. The N parts together cover the whole search.",
      valueName: "I/N"))
  var shard: String?

  @Flag(help: "Print the result as one line of JSON.")
  var json: Bool = false

  /// How many processors this process may use.
  static var processorCount: Int { ProcessInfo.processInfo.activeProcessorCount }
  private static let maxJobs: Int = 1_000

  func validatedValues() throws -> (jobs: Int, shard: Shard) {
    let jobs: Int = jobs ?? Self.processorCount
    guard (1...Self.maxJobs).contains(jobs) else {
      throw fail("--jobs \(jobs): expected a number from 1 to \(Self.maxJobs)")
    }
    guard let shard else { return (jobs, .wholeSearch) }
    guard let parsedShard = Shard(shard) else {
      throw fail(
        "--shard \(shard): expected I/N with I from 1 to N, such as 2/4, and N up to \(Shard.maxCount)"
      )
    }
    return (jobs, parsedShard)
  }
}
