internal import Language
internal import RunExport
internal import Scenarios
internal import Screens

/// Benchmarks for playing a lesson and exporting it as a web page.
extension Bench {
  private struct ExportMeasurement {
    let stepCount: Int
    let milliseconds: Double
    let byteCount: Int
  }

  /// Measures how long it takes to export each built-in lesson of at most 1,000 steps as a web
  /// page.
  ///
  /// The benchmark also exports a run with a primary crash, for several run lengths, cluster sizes
  /// and protocols.
  func measureExport(_ name: String) throws {
    if begins("\(name)-lessons") {
      let measurements: [ExportMeasurement] = try BuiltInScenario.lessons.map {
        try measureWebPageExport(of: $0.text)
      }
      .filter { $0.stepCount <= 1_000 }
      Self.print(
        "\(name)-lessons", medianOf: measurements.map(\.milliseconds), "ms",
        extraFields:
          "\"lessons\":\(measurements.count),\"mostBytes\":\(measurements.map(\.byteCount).max() ?? 0)"
      )
    }
    if begins("\(name)-lost-checkpoints") {
      let model: Model = try Self.makeModel(afterKeys: "blose check\rO")
      let start: ContinuousClock.Instant = ContinuousClock.now
      let page: String = try RunExporter(
        model.history, lesson: nil, name: "run", options: ExportOptions()
      ).export(as: .html).text
      Self.print(
        "\(name)-lost-checkpoints", Self.seconds(since: start) * 1_000, "ms",
        extraFields: "\"bytes\":\(page.utf8.count)")
    }
    for copies in [1, 10] where begins("\(name)-lecture-\(copies)x") {
      try measureLecture("\(name)-lecture-\(copies)x", copies: copies)
    }
    let runs: [(name: String, settings: String, steps: Int)] = [
      ("1000", "n=4", 1_000), ("10000", "n=4", 10_000), ("vr", "protocol=vr", 1_000),
      ("n7", "n=7", 1_000),
      ("n16", "n=16", 1_000),
    ]
    for run in runs where begins("\(name)-\(run.name)") {
      let measurement: ExportMeasurement = try measureWebPageExport(
        of:
          "world \(run.settings) clients=2\nload 300ms\nstep 298\nstop\ncrash R0\nstep \(run.steps - 300)\nstop"
      )
      Self.print(
        "\(name)-\(run.name)", measurement.milliseconds, "ms",
        extraFields: "\"steps\":\(measurement.stepCount),\"bytes\":\(measurement.byteCount)")
    }
  }

  /// Reads a lecture that repeats the built-in one, and exports it as a web page.
  private func measureLecture(_ name: String, copies: Int) throws {
    let start: ContinuousClock.Instant = ContinuousClock.now
    let text: String = String(repeating: "part pbft-in-50-minutes\n", count: copies)
    let lecture: Lecture = try LectureReader.onDisk.read(
      LectureReader.File(path: name, source: .builtIn(name: name), text: text))
    let readingMilliseconds: Int = Int(Self.seconds(since: start) * 1_000)
    var list: PartList = PartList()
    list.open(lecture, at: name)
    let page: String = try LectureExporter(list, options: ExportOptions()).webPage { _ in true }
      .text
    Self.print(
      name, Self.seconds(since: start) * 1_000, "ms",
      extraFields: "\"readingMs\":\(readingMilliseconds),\"bytes\":\(page.utf8.count)")
  }

  /// Plays and exports a scenario three times, and returns the measurement with the median time.
  private func measureWebPageExport(of text: String) throws -> ExportMeasurement {
    let measurements: [ExportMeasurement] = try (0..<3).map { _ in
      let start: ContinuousClock.Instant = ContinuousClock.now
      let exporter: RunExporter = try RunExporter(
        playing: Scenario(parsing: text), name: "lesson", options: ExportOptions())
      let page: String = try exporter.export(as: .html).text
      return ExportMeasurement(
        stepCount: exporter.stepCount, milliseconds: Self.seconds(since: start) * 1_000,
        byteCount: page.utf8.count)
    }
    return measurements.sorted { $0.milliseconds < $1.milliseconds }[1]
  }
}
