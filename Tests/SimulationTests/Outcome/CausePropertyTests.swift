import Evidence
import Explanations
import Foundation
import PBFT
import SeedSupport
import Simulation
import Testing

/// `PBFT_OUTCOME_FOLDER` names a folder to write the runs to.
@Suite struct `Causes of random runs` {
  private static let environment = ProcessInfo.processInfo.environment

  @Test
  func `the named faults are enough and needed, and the trace shows each act, check and rescue`()
    throws
  {
    var counts: [String: Int] = [:]
    let seeds = Seeds.sweep(1...132, atLeast: 27)
    for seed in seeds {
      let run = try FaultyRun(seed: seed, faultCount: 1 + Int(seed % 3))
      var history = run.history
      let (outcome, causes) = try history.runToOutcome(inSlicesOf: 100 + Int(seed) % 900)
      let words = OutcomeFormatter(outcome, causes)
      func check(_ subject: String, _ holds: Bool) {
        counts[subject, default: 0] += 1
        if !holds {
          fail("\(subject): \(run.lines.joined(separator: "; "))\n\(words.sentences)", seed)
        }
      }
      CauseJudge(
        run: run, outcome: outcome, causes: causes,
        trace: Array(history.traceEvents(in: 1...history.step).joined()), check: check
      ).checkAll()
      let points = words.turningPoints.map(\.event)
      for fault in causes.attribution?.named.faults ?? [] {
        check("turning point", causes.faults[fault].commandEvents.allSatisfy(points.contains))
      }
      counts[
        causes.attribution == nil || words.sentences.count < 2 ? "no reason" : "a reason",
        default: 0] += 1
      if causes.attribution?.decisive.isConfirmed == false {
        counts["depends on timing", default: 0] += 1
      }
      if causes.result.ending == .undecided { counts["undecided", default: 0] += 1 }
      if let folder = Self.environment["PBFT_OUTCOME_FOLDER"] {
        let lines = words.sentences.map { "# " + $0 } + run.lines + [""]
        try lines.joined(separator: "\n").write(
          toFile: "\(folder)/\(seed).pbft", atomically: false, encoding: .utf8)
      }
    }
    if Seeds.fromEnvironment != nil { return }
    if Sweep.isExtended {
      print(counts.sorted(by: <).map { "\($0.key) \($0.value)" }.joined(separator: ", "))
    }
    #expect(counts["no reason", default: 0] * 20 < seeds.count)
    for subject in [
      "not spare", "alternative", "false message", "no message affected", "check", "false replies",
      "other votes", "rescue by view change", "rescue by client", "rescue by replica",
    ] {
      #expect(counts[subject, default: 0] > 0, "no run has tested: \(subject)")
    }
  }

  @Test(arguments: [(0, false), (150, true)]) func `the limit leaves only what has been tested`(
    maxSteps: Int, hasCause: Bool
  ) throws {
    var history = History(Configuration(scheme: .ideal))
    let delay = Command.delay(
      LinkPattern(from: .replica(ReplicaID(2)), to: nil), by: .milliseconds(500))
    for command in [
      .request(ClientID(0), .append(key: "x", value: "a")), .crash(ReplicaID(0)), delay,
    ] { try history.perform(command) }
    let (outcome, causes) = try history.runToOutcome(inSlicesOf: 100, maxSteps: maxSteps)
    let words = OutcomeFormatter(outcome, causes)
    let details = words.evidence.flatMap(\.lines).joined(separator: " ")
    #expect(
      words.sentences[1].contains("R0 crashes") && details.contains("reached their limit"),
      "\(details)")
    #expect(!details.contains("lengthens"), "\(details)")
    #expect(
      details.contains("Without any fault") == hasCause
        && details.contains("latencies were not tried") == hasCause, "\(details)")
  }

  @Test(arguments: Seeds.sweep(1...8))
  func `the size of the slices changes nothing`(seed: UInt64) throws {
    let texts = try [7, 100_000].map { size in
      var history = try FaultyRun(seed: seed, faultCount: 3).history
      let (outcome, causes) = try history.runToOutcome(inSlicesOf: size)
      let words = OutcomeFormatter(outcome, causes)
      return words.sentences + words.evidence.flatMap(\.lines)
    }
    #expect(texts[0] == texts[1])
  }
}

extension History {
  mutating func runToOutcome(inSlicesOf size: Int, maxSteps: Int = 1_000_000) throws -> (
    Outcome, OutcomeCauses
  ) {
    var trial = OutcomeTrial(self)
    while true {
      guard let outcome = trial.advance(events: size) else { continue }
      #expect(outcome.world.step >= step)
      while step < outcome.world.step { try perform(.step) }
      var search = CauseSearch(for: outcome, in: self, maxSteps: maxSteps)
      while true { if let causes = search.advance(steps: size) { return (outcome, causes) } }
    }
  }
}
