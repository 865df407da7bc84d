internal import Cells
internal import Evidence
internal import PBFT
internal import Screens
internal import Simulation

/// Measures the work for an outcome with its causes, without a terminal.
extension Bench {
  private static let traffic: Command = .load(every: .milliseconds(300))

  /// Prints the time for a crash of the primary and its outcome, after a short and a long healthy run.
  func measureOutcomeAfterTraffic(_ name: String) throws {
    for stepCount in [1_000, 100_000] where begins("\(name)-\(stepCount)") {
      var history = History(Configuration())
      try history.perform(Self.traffic)
      _ = try history.countDeliveries(steppingTo: stepCount)
      let times: [Double] = try (0..<5).map { _ in
        var crashed = history
        let start = ContinuousClock.now
        try crashed.perform(.crash(ReplicaID(0)))
        var model = Model(history: crashed)
        _ = model.findOutcome()
        return Self.seconds(since: start) * 1_000
      }
      Self.print(
        "\(name)-\(stepCount)", medianOf: times, "ms", extraFields: "\"runs\":\(times.count)")
    }
  }

  /// Prints the times for all questions of the menu, asked on the first screen and under traffic.
  func measureMenuOutcomes(_ name: String) throws {
    if begins(name + "-first-screen") { try measureMenu(name + "-first-screen", after: []) }
    if begins(name + "-traffic") {
      try measureMenu(name + "-traffic", after: [Self.traffic, .run(.seconds(1))])
    }
  }

  private func measureMenu(_ name: String, after commands: [Command]) throws {
    let run = try SessionFile.makeInitialRun(Configuration(), History.defaultLimit)
    var history = run.history
    for command in commands { try history.perform(command) }
    var first = EventLoop(
      Model(history: history), on: run.scenario, journal: nil, maxSteps: History.defaultLimit)
    first.loadDemoList()
    let questions = first.model.menuQuestions
    var results: [(words: String, milliseconds: Double)] = []
    var undecided: [String] = []
    for question in questions {
      var loop = first
      guard let effect = loop.model.askMenuQuestion(at: question.index) else { continue }
      loop.perform(effect)
      let start = ContinuousClock.now
      guard let ending = loop.model.findOutcome() else { continue }
      results.append((question.words, Self.seconds(since: start) * 1_000))
      if case .undecided = ending { undecided.append(question.words) }
    }
    let slowest = results.sorted { $0.milliseconds > $1.milliseconds }.prefix(5).map {
      "\($0.words): \(Int($0.milliseconds)) ms"
    }
    let fields = [
      "\"entries\":\(results.count)", "\"unavailable\":\(questions.count - results.count)",
      "\"undecided\":\(Self.jsonArray(undecided))", "\"slowest\":\(Self.jsonArray(slowest))",
    ]
    Self.print(
      name, medianOf: results.map(\.milliseconds), "ms", extraFields: fields.joined(separator: ","))
  }

  /// The menu's words have no backslash or control character.
  private static func jsonArray(_ texts: [String]) -> String {
    "[" + texts.map { "\"" + $0.replacing("\"", with: "\\\"") + "\"" }.joined(separator: ",") + "]"
  }
}
