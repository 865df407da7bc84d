internal import FileFormats
internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// The result of `soak`, as lines of text or as JSON.
struct SoakReport {
  private let tally: WalkStatistics
  private let failure: WalkOutcome?
  private let firstSeed: UInt64
  private let shard: Shard
  private let seconds: Double
  private let rulesOff: [Rule]
  /// The failure after it was minimised.
  var shortest: WalkOutcome?
  /// The path of the file in which the minimised failure was saved.
  var path: String?

  init(_ campaign: Campaign, firstSeed: UInt64, shard: Shard, seconds: Double, rulesOff: [Rule]) {
    (tally, failure) = (campaign.tally, campaign.failure)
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
    let width: Int = (figures.map(\.0.count).max() ?? 0) + 2
    let part: String = shard == .whole ? "" : ", shard \(shard)"
    return ["soak: \(Bench.rounded(seconds)) s, first seed \(firstSeed)\(part)"]
      + figures.map { $0.padded(width) + $1 }
  }

  /// The lines that describe the failure and name its saved scenario; empty if no simulation
  /// failed.
  var failureLines: [String] {
    guard let failure, let shortest else { return [] }
    let size: String =
      "\(shortest.commands.count) of \(failure.commands.count) commands reproduce the failure"
    return (shortest.complaints + [size]).map { "seed \(failure.seed): \($0)" }
      + (path.map { ["saved the scenario as \($0); open it with: pbftscope \($0)"] } ?? [])
  }

  var json: JSON {
    let found: JSON? = shortest.map { shortest in
      .object([
        ("seed", .string("\(shortest.seed)")),
        ("problems", .array(shortest.complaints.map(JSON.string))),
        ("file", path.map(JSON.string) ?? .null), ("scenario", .string(shortest.scenario.text)),
      ])
    }
    return .object([
      ("seed", .string("\(firstSeed)")), ("shard", .string(shard.description)),
      ("without", .array(rulesOff.map { .string($0.name) })),
      ("simulations", .number(tally.worlds)), ("steps", .number(tally.steps)),
      ("abandoned", .number(tally.givenUp)), ("milliseconds", .number(Int(seconds * 1_000))),
      ("failure", found ?? .null),
    ])
  }
}
