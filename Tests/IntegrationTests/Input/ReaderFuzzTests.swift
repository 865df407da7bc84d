import FileFormats
import Foundation
import Language
import PBFT
import Scenarios
import Screens
import SeedSupport
import Simulation
import Teaching
import Testing

/// The parsers must accept or reject a damaged file without trapping or hanging.
///
/// Each random seed produces one damaged file. Two environment variables choose the seeds:
///
/// - `PBFT_FUZZ_SECONDS=600` tries seeds for 600 seconds, and prints each seed before trying it.
/// - `PBFT_SEED=7` tries only seed 7, and prints the damaged file. If both variables are set, the
///   timed run starts at seed 7.
@Suite struct `Fuzzing the file parsers` {
  private static let fuzzingSeconds = ProcessInfo.processInfo.environment["PBFT_FUZZ_SECONDS"]
    .flatMap { Int($0) }

  /// Passes randomly damaged copies of the samples to `read`, which returns whether it accepted the
  /// copy.
  private func fuzz(
    _ samples: [String], count: Int, atLeast minimumCount: Int = 1, read: ([UInt8], UInt64) -> Bool
  ) {
    let samples = samples.map { Array($0.utf8) }
    let start = ContinuousClock.now
    let isSingleSeed = Seeds.fromEnvironment != nil && Self.fuzzingSeconds == nil
    var (triedCount, acceptedCount) = (0, 0)
    while Self.fuzzingSeconds.map({ start.duration(to: .now) < .seconds($0) })
      ?? (triedCount < Sweep.count(count, atLeast: minimumCount))
    {
      let seed = (Seeds.fromEnvironment ?? 1) + UInt64(triedCount)
      triedCount += 1
      if Self.fuzzingSeconds != nil {
        FileHandle.standardError.write(Data("PBFT_SEED=\(seed)\n".utf8))
      }
      var mutator = FileMutator(samples, seed: seed)
      let file = mutator.nextFile()
      if isSingleSeed { FileHandle.standardError.write(Data(file)) }
      if read(file, seed) { acceptedCount += 1 }
      if isSingleSeed { return }
    }
    if Self.fuzzingSeconds != nil {
      print("fuzzed \(triedCount) files, of which \(acceptedCount) were accepted")
    }
    #expect(
      acceptedCount > triedCount / 20 && acceptedCount < triedCount,
      "\(acceptedCount) of \(triedCount) were accepted")
  }

  @Test func fuzzScenarios() throws {
    let samples = try
      (RepositoryFiles.demos() + RepositoryFiles.exercises() + RepositoryFiles.disabledRuleDemos())
      .map(
        RepositoryFiles.text)
    fuzz(samples, count: 120) { bytes, seed in
      let text = String(decoding: bytes, as: UTF8.self)
      guard var scenario = try? Scenario(parsing: text) else { return false }
      if (try? Scenario(parsing: scenario.text))?.statements != scenario.statements {
        fail("the scenario changes when it is written and read again", seed)
      }
      scenario.configuration.scheme = .ideal
      var player = ScenarioPlayer(scenario, limit: 100)
      try? player.play()
      return true
    }
  }

  /// Reproduces a case that the fuzzer found: a replica accepts the proof of a membership change
  /// without having the proof of the previous change.
  @Test
  func `the program does not trap when a replica skips a membership change and accepts the next`()
    throws
  {
    let demo = try RepositoryFiles.text(of: "demos/rules/change-at-checkpoint.pbft")
    var player = ScenarioPlayer(
      try Scenario(parsing: demo.replacing("hold every COMMIT *>* n1", with: "")))
    try player.play()
    #expect(player.outcomes.first?.reasons.joined().contains("not a member in epoch 1") == true)
  }

  @Test func fuzzSessions() throws {
    let sessionsFromPastReleases = try ["4009fe6", "07f9d94"].flatMap { release in
      let folder = "Tests/Released/\(release)/sessions"
      return try RepositoryFiles.entryNames(in: folder).map {
        try RepositoryFiles.text(of: "\(folder)/\($0)")
      }
    }
    // Use simulated signatures, because real ones would dominate the test's running time.
    var samples = sessionsFromPastReleases.map {
      $0.replacing("scheme=ed25519", with: "scheme=ideal")
    }
    for text in samples.prefix(12) {
      guard let session = try? SessionReader.read(text, limit: 300) else { continue }
      samples.append(SessionWriter.fileContents(session.scenario, session.history, program: "0.1"))
    }
    try #require(
      samples.count > sessionsFromPastReleases.count, "some samples are in the current format")
    fuzz(samples, count: 120) { bytes, seed in
      let text = String(decoding: bytes, as: UTF8.self)
      do throws(SessionProblem) {
        _ = try SessionReader.read(text, limit: 300)
        return true
      } catch {
        if !error.description.hasPrefix("line ") { fail("no line in \(error)", seed) }
        return false
      }
    }
  }

  /// The grader must not crash on any submission, because one crash would leave all students
  /// without grades.
  @Test func fuzzSubmissions() throws {
    let scenarios = try RepositoryFiles.exercises().map {
      try Scenario(parsing: RepositoryFiles.text(of: $0))
    }
    // Remove the exercises' `allow` and `limit` lines, which would keep fuzzed commands from
    // running.
    let exercises = try scenarios.map { scenario in
      let lines = scenario.text.split(separator: "\n").filter {
        !$0.hasPrefix("allow ") && !$0.hasPrefix("limit ")
      }
      return try Exercise(Scenario(parsing: lines.joined(separator: "\n")))
    }
    let demoCommands = try RepositoryFiles.disabledRuleDemos().map {
      try Scenario(parsing: RepositoryFiles.text(of: $0)).commands
    }
    let samples =
      (exercises.map(\.assignment.solution) + demoCommands).map {
        $0.prefix(6).map { $0.text + "\n" }.joined()
      } + ["kill primary\ndelay 0 1 500 ms\nput x 1\nsplit {0,1} {2,3}\nwait 2 seconds\n"]
    fuzz(samples, count: 60, atLeast: 20) { bytes, seed in
      let exercise = exercises[Int(seed % UInt64(exercises.count))]
      let text = String(decoding: bytes, as: UTF8.self)
      let grade = exercise.grade(Submission("anna", parsing: text, in: exercise.history.world))
      if !(0...grade.maxPoints).contains(grade.points) { fail("\(grade.points) points", seed) }
      return grade.submissionError == nil
    }
  }

  @Test func fuzzSettings() {
    let samples = [
      "# for lectures\ntheme light\nascii on\nmotion off\nmouse off\npace x1/2\n",
      "key F6 step\nkey x drop\nkey ctrl-b stop back\nkey \"\\\"\" page-ladder\nkey * crash\n",
    ]
    fuzz(samples, count: 300, atLeast: 90) { bytes, seed in
      let text = String(decoding: bytes, as: UTF8.self)
      let errors = DisplayPreferences(parsing: text).parseErrors
      let validLineNumbers = 1...max(1, Array(TextLines(text)).count)
      if !errors.allSatisfy({ validLineNumbers.contains($0.line) }) {
        fail("a line does not exist", seed)
      }
      return errors.isEmpty
    }
  }

  @Test func fuzzTraces() throws {
    let scratch = try ScratchDirectory()
    let originalPath = "Tests/Released/07f9d94/short.jsonl"
    let firstLines = try RepositoryFiles.text(of: originalPath).split(separator: "\n").prefix(12)
    fuzz([firstLines.map { $0 + "\n" }.joined()], count: 100) { bytes, seed in
      // Starting the executable is slow, so only every fifth file is passed to `diff`.
      if seed.isMultiple(of: 5) {
        let path = "\(scratch.path)/fuzzed.jsonl"
        try? Data(bytes).write(to: URL(fileURLWithPath: path))
        let result = try? Program.run("diff \(originalPath) \(path)")
        if ![1, 2].contains(result?.status) { fail("diff: \(String(describing: result))", seed) }
      }
      let text = String(decoding: bytes, as: UTF8.self)
      let values = TextLines(text).map { try? JSON(parsing: Array($0.utf8)) }
      for case let value? in values where (try? JSON(parsing: Array(value.text.utf8))) != value {
        fail("a value changes when it is written and read again", seed)
      }
      return !values.contains(nil)
    }
  }
}
