internal import FileFormats
internal import Language
internal import PBFT
internal import Search
internal import Simulation
internal import SoakTest

/// The report of a soak test (many runs with random faults), as lines of text or as JSON.
struct SoakReport {
  private let totals: RandomWalkStatistics
  private let failure: RandomWalkOutcome?
  private let firstSeed: UInt64
  /// The share of the seeds that this process tested.
  ///
  /// A search can be split across several machines.
  private let shard: Shard
  private let elapsedSeconds: Double
  private let rulesOff: [Rule]
  /// A shortened version of the failing run that still reproduces the failure.
  var minimisedFailure: RandomWalkOutcome?
  /// The path of the file in which the minimised failure was saved.
  var savedScenarioPath: String?
  /// Whether SIGTERM cut the search or the minimisation short.
  var wasInterrupted: Bool = false

  init(
    _ campaign: FuzzCampaign, firstSeed: UInt64, shard: Shard, elapsedSeconds: Double,
    rulesOff: [Rule]
  ) {
    (totals, failure) = (campaign.statistics, campaign.failure)
    (self.firstSeed, self.shard, self.elapsedSeconds, self.rulesOff) = (
      firstSeed, shard, elapsedSeconds, rulesOff
    )
  }

  /// The summary lines: a heading, and one line for each statistic.
  var statisticsLines: [String] {
    var labelledValues: [(String, String)] = []
    if !rulesOff.isEmpty {
      labelledValues.append(("without", rulesOff.map(\.name).joined(separator: ", ")))
    }
    labelledValues += [
      ("simulations", "\(totals.runCount)"), ("steps", "\(totals.stepCount)"),
      ("deliveries", "\(totals.deliveryCount)"), ("executions", "\(totals.executionCount)"),
      ("views entered", "\(totals.enteredViewCount), the highest \(totals.highestView)"),
      ("violations", "\(totals.violationCount)"),
      ("liveness failures", "\(totals.livenessFailureCount)"),
    ]
    labelledValues += [
      ("replica behind after an unnoticed loss", "\(totals.runsWithLagAfterMessageLoss)"),
      ("replica behind, alone in a view change", "\(totals.runsWithUnilateralViewChange)"),
    ]
    if totals.timelyRunCount > 0 {
      labelledValues.append(("further simulations on timely links", "\(totals.timelyRunCount)"))
    }
    if totals.crashPointCount > 0 {
      labelledValues.append(("crash points", "\(totals.crashPointCount)"))
    }
    if totals.abandonedRunCount > 0 {
      labelledValues.append(("abandoned", "\(totals.abandonedRunCount)"))
    }
    let rejections = totals.rejections
    labelledValues.append(
      ("rejections", "\(rejections.reduce(0) { $0 + $1.count }) by \(rejections.count) rules"))
    labelledValues += rejections.map { ("  \($0.rule.name)", "\($0.count)") }
    let width: Int = (labelledValues.map(\.0.count).max() ?? 0) + 2
    let shardSuffix: String = shard == .wholeSearch ? "" : ", shard \(shard)"
    return ["soak: \(Bench.rounded(elapsedSeconds)) s, first seed \(firstSeed)\(shardSuffix)"]
      + labelledValues.map { $0.padded(width) + $1 }
  }

  /// The lines that describe the failure and say where its scenario was saved; empty until
  /// `minimisedFailure` is set.
  var failureLines: [String] {
    guard let failure, let minimisedFailure else { return [] }
    let minimisationSummary: String =
      "\(minimisedFailure.commands.count) of \(failure.commands.count) commands reproduce the failure"
    return (minimisedFailure.problemDescriptions + [minimisationSummary]).map {
      "seed \(failure.seed): \($0)"
    }
      + (savedScenarioPath.map { ["saved the scenario as \($0); open it with: pbftscope \($0)"] }
        ?? [])
  }

  var json: JSON {
    let failureJSON: JSON? = minimisedFailure.map { minimisedRun in
      .object([
        ("seed", .string("\(minimisedRun.seed)")),
        ("problems", .array(minimisedRun.problemDescriptions.map(JSON.string))),
        ("file", savedScenarioPath.map(JSON.string) ?? .null),
        ("scenario", .string(minimisedRun.scenario.text)),
      ])
    }
    return .object([
      ("seed", .string("\(firstSeed)")), ("shard", .string(shard.description)),
      ("without", .array(rulesOff.map { .string($0.name) })),
      ("simulations", .number(totals.runCount)), ("steps", .number(totals.stepCount)),
      ("abandoned", .number(totals.abandonedRunCount)),
      ("crashPoints", .number(totals.crashPointCount)),
      ("milliseconds", .number(Int(elapsedSeconds * 1_000))),
      ("failure", failureJSON ?? .null), ("interrupted", .bool(wasInterrupted)),
    ])
  }
}
