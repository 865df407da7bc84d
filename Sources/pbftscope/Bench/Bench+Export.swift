internal import Language
internal import Publishing
internal import Screens
internal import Simulation

/// What it costs to play a lesson and export it as a web page.
extension Bench {
  private struct PageCost {
    let steps: Int
    let milliseconds: Double
    let bytes: Int
  }

  /// The built-in lessons of up to 1,000 steps, and a view change under load of 1,000 and 10,000 steps.
  func measureExport(_ name: String) throws {
    if isWanted("\(name)-lessons") {
      let costs: [PageCost] = try BuiltInScenario.lessons.map { try pageCost(of: $0.text) }
        .filter { $0.steps <= 1_000 }
      Self.print(
        "\(name)-lessons", medianOf: costs.map(\.milliseconds), "ms",
        more: "\"lessons\":\(costs.count),\"mostBytes\":\(costs.map(\.bytes).max() ?? 0)")
    }
    for steps in [1_000, 10_000] where isWanted("\(name)-\(steps)") {
      let cost: PageCost = try pageCost(
        of: "world clients=2\nload 300ms\nstep 297\nstop\ncrash R0\nstep \(steps - 299)\nstop")
      Self.print(
        "\(name)-\(steps)", cost.milliseconds, "ms",
        more: "\"steps\":\(cost.steps),\"bytes\":\(cost.bytes)")
    }
  }

  /// The median of three runs.
  private func pageCost(of text: String) throws -> PageCost {
    let costs: [PageCost] = try (0..<3).map { _ in
      let start: ContinuousClock.Instant = ContinuousClock.now
      let scenario: Scenario = try Scenario(parsing: text)
      var model: Model = Model(history: History(scenario.configuration), lesson: Lesson(scenario))
      if let problem = model.playLesson() { throw fail(problem) }
      let page: String = try RunExporter(
        model.history, lesson: model.lesson, name: "", options: ExportOptions()
      ).export(as: .html).text
      return PageCost(
        steps: model.history.stepCount, milliseconds: Self.seconds(since: start) * 1_000,
        bytes: page.utf8.count)
    }
    return costs.sorted { $0.milliseconds < $1.milliseconds }[1]
  }
}
