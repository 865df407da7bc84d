internal import FileFormats
internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// The result of the `soak` command's random fault testing, as lines of text or as JSON.
struct SoakReport {
  private let tally: WalkStatistics
  private let failure: WalkOutcome?
  private let firstSeed: UInt64
  private let shard: Shard
  private let seconds: Double
  private let rulesOff: [Rule]
  /// The failing run, reduced to the commands that are needed to reproduce the failure.
  var minimisedFailure: WalkOutcome?
  /// The path of the file in which the minimised failure was saved.
  var path: String?

  init(_ campaign: Campaign, firstSeed: UInt64, shard: Shard, seconds: Double, rulesOff: [Rule]) {
    (tally, failure) = (campaign.statistics, campaign.failure)
    (self.firstSeed, self.shard, self.seconds, self.rulesOff) = (
      firstSeed, shard, seconds, rulesOff
    )
  }

  /// The summary lines: a heading, and one line for each statistic.
  var statistics: [String] {
    var figures: [(String, String)] = []
    if !rulesOff.isEmpty {
      figures.append(("without", rulesOff.map(\.name).joined(separator: ", ")))
    }
    figures += [
      ("simulations", "\(tally.runCount)"), ("steps", "\(tally.steps)"),
      ("deliveries", "\(tally.deliveries)"), ("executions", "\(tally.executions)"),
      ("views entered", "\(tally.viewsEntered), the highest \(tally.highestView)"),
      ("violations", "\(tally.violations)"), ("liveness failures", "\(tally.livenessFailures)"),
    ]
    figures += [
      ("replica behind after an unnoticed loss", "\(tally.divergedByLoss)"),
      ("replica behind, alone in a view change", "\(tally.divergedByLoneViewChange)"),
    ]
    if tally.abandonedRuns > 0 { figures.append(("abandoned", "\(tally.abandonedRuns)")) }
    let rejections = tally.rejections
    figures.append(
      ("rejections", "\(rejections.reduce(0) { $0 + $1.count }) by \(rejections.count) rules"))
    figures += rejections.map { ("  \($0.rule.name)", "\($0.count)") }
    let width: Int = (figures.map(\.0.count).max() ?? 0) + 2
    let shardSuffix: String = shard == .wholeSearch ? "" : ", shard \(shard)"
    return ["soak: \(Bench.rounded(seconds)) s, first seed \(firstSeed)\(shardSuffix)"]
      + figures.map { $0.padded(width) + $1 }
  }

  /// The lines that describe the failure and name its saved scenario; empty if no simulation
  /// failed.
  var failureLines: [String] {
    guard let failure, let minimisedFailure else { return [] }
    let size: String =
      "\(minimisedFailure.commands.count) of \(failure.commands.count) commands reproduce the failure"
    return (minimisedFailure.problemDescriptions + [size]).map { "seed \(failure.seed): \($0)" }
      + (path.map { ["saved the scenario as \($0); open it with: pbftscope \($0)"] } ?? [])
  }

  var json: JSON {
    let failureJSON: JSON? = minimisedFailure.map { shortest in
      .object([
        ("seed", .string("\(shortest.seed)")),
        ("problems", .array(shortest.problemDescriptions.map(JSON.string))),
        ("file", path.map(JSON.string) ?? .null), ("scenario", .string(shortest.scenario.text)),
      ])
    }
    return .object([
      ("seed", .string("\(firstSeed)")), ("shard", .string(shard.description)),
      ("without", .array(rulesOff.map { .string($0.name) })),
      ("simulations", .number(tally.runCount)), ("steps", .number(tally.steps)),
      ("abandoned", .number(tally.abandonedRuns)), ("milliseconds", .number(Int(seconds * 1_000))),
      ("failure", failureJSON ?? .null),
    ])
  }
}
