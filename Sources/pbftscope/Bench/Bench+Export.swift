internal import Language
internal import RunExport

/// Benchmarks for playing a lesson and exporting it as a web page.
extension Bench {
  private struct PageCost {
    let steps: Int
    let milliseconds: Double
    let bytes: Int
  }

  /// Measures web page exports of the built-in lessons that have at most 1,000 steps.
  ///
  /// It also exports a run with a primary crash, for several run lengths, cluster sizes and
  /// protocols.
  func measureExport(_ name: String) throws {
    if isWanted("\(name)-lessons") {
      let costs: [PageCost] = try BuiltInScenario.lessons.map { try pageCost(of: $0.text) }
        .filter { $0.steps <= 1_000 }
      Self.print(
        "\(name)-lessons", medianOf: costs.map(\.milliseconds), "ms",
        extraFields: "\"lessons\":\(costs.count),\"mostBytes\":\(costs.map(\.bytes).max() ?? 0)")
    }
    let runs: [(name: String, settings: String, steps: Int)] = [
      ("1000", "n=4", 1_000), ("10000", "n=4", 10_000), ("vr", "protocol=vr", 1_000),
      ("n7", "n=7", 1_000),
      ("n16", "n=16", 1_000),
    ]
    for run in runs where isWanted("\(name)-\(run.name)") {
      let cost: PageCost = try pageCost(
        of:
          "world \(run.settings) clients=2\nload 300ms\nstep 298\nstop\ncrash R0\nstep \(run.steps - 300)\nstop"
      )
      Self.print(
        "\(name)-\(run.name)", cost.milliseconds, "ms",
        extraFields: "\"steps\":\(cost.steps),\"bytes\":\(cost.bytes)")
    }
  }

  /// Plays and exports a scenario three times, and returns the measurement with the median time.
  private func pageCost(of text: String) throws -> PageCost {
    let costs: [PageCost] = try (0..<3).map { _ in
      let start: ContinuousClock.Instant = ContinuousClock.now
      let exporter: RunExporter = try RunExporter(
        playing: Scenario(parsing: text), name: "lesson", options: ExportOptions())
      let page: String = try exporter.export(as: .html).text
      return PageCost(
        steps: exporter.stepCount, milliseconds: Self.seconds(since: start) * 1_000,
        bytes: page.utf8.count)
    }
    return costs.sorted { $0.milliseconds < $1.milliseconds }[1]
  }
}
