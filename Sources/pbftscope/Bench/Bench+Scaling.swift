internal import Platform

/// Benchmarks that run a subcommand on an input of the usual size and on one ten times as large.
extension Bench {
  func measureScaling(_ name: String) throws {
    let scratch: ScratchFolder = try ScratchFolder()
    func file(_ name: String, _ text: String) throws -> String {
      let file: OutputFile = try OutputFile(joinPath(scratch.path, name), isSession: true)
      file.write(text)
      try file.finishAndReport()
      return file.path
    }
    func run(_ steps: Int, _ settings: String = "n=4") throws -> String {
      try file("\(settings) \(steps).pbft", "world \(settings)\nload 50ms\nstep \(steps)\n")
    }
    func lesson(_ stops: Int) throws -> String {
      try file(
        "lesson \(stops).pbft",
        "load 50ms\nshow quorums\n" + (1...stops).map { "step 5\nstop \"Stop \($0).\"\n" }.joined())
    }
    func download(_ students: Int) throws -> String {
      try makeFolder(joinPath(scratch.path, "\(students)"))
      for id in 1_000..<1_000 + students {
        _ = try file("\(students)/student\(id)_\(id)_1\(id)_answer.txt", "Anna Example\n1. heal\n")
      }
      return joinPath(scratch.path, "\(students)")
    }
    func scale(_ suffix: String, from size: Int, _ arguments: (Int) throws -> [String]) throws {
      try compare("\(name)-\(suffix)", arguments(size), arguments(10 * size))
    }
    try scale("diff", from: 10_000) { try ["diff", run($0), run($0)] }
    try scale("check", from: 300) { try ["check", lesson($0)] }
    try scale("export", from: 1_000) { try ["export", run($0), "--format", "html"] }
    try scale("export-stops", from: 100) { try ["export", lesson($0), "--format", "html"] }
    try scale("export-n16", from: 1_000) {
      try ["export", run($0, "n=16 clients=64 scheme=ideal"), "--format", "html"]
    }
    try scale("grade", from: 100) { try ["grade", "exercises/2", download($0)] }
    for scheme in ["ed25519", "ideal"] where begins("\(name)-diff-to-run-\(scheme)") {
      let scenario: String = try run(10_000, "scheme=\(scheme)")
      try compare(
        "\(name)-diff-to-run-\(scheme)", ["run", scenario], ["diff", scenario, scenario])
    }
  }

  /// Runs two command lines alternately, three times each, and prints the ratio of the medians.
  private func compare(
    _ name: String, _ first: @autoclosure () throws -> [String],
    _ second: @autoclosure () throws -> [String]
  ) throws {
    guard begins(name) else { return }
    let commands: [[String]] = try [first(), second()]
    let rounds: [[Double]] = try (0..<3).map { _ in try commands.map(Self.seconds(toRun:)) }
    let medians: [Double] = commands.indices.map { index in Self.median(rounds.map { $0[index] }) }
    Self.print(
      name, medians[1] / medians[0], "times",
      extraFields: "\"seconds\":\(medians.map(Self.rounded))")
  }

  private static func seconds(toRun arguments: [String]) throws -> Double {
    let start: ContinuousClock.Instant = ContinuousClock.now
    guard ProcessLauncher(arguments).runDiscardingOutput() else {
      throw fail("`pbftscope \(arguments.joined(separator: " "))` failed")
    }
    return seconds(since: start)
  }
}
