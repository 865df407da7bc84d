import Evidence
import Explanations
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@Suite struct `The numbers in a caption` {
  private func captionAndJudge(_ commands: [Command], _ configuration: Configuration) throws -> (
    String, NumberJudge
  ) {
    var history = History(configuration)
    for command in commands { try history.perform(command) }
    let (outcome, causes) = try history.runToOutcome(inSlicesOf: 1_000)
    var clean = History(configuration)
    for command in commands + [.run(.seconds(5))] where command.role == .neither {
      try clean.perform(command)
    }
    return (
      OutcomeFormatter(outcome, causes).sentences.joined(separator: " "),
      NumberJudge(
        facts: TraceNumbers(history, after: outcome.report.startStep), clean: TraceNumbers(clean))
    )
  }

  @Test func `each one agrees with the trace, and one or two faults take few words`() throws {
    var captions: [String] = []
    var counts: [String: Int] = [:]
    // A smaller sample says too little about a median and a share of 95%.
    for seed in Seeds.sweep(1...132, atLeast: 132) {
      let faultCount = 1 + Int(seed % 3)
      let run = try FaultyRun(seed: seed, faultCount: faultCount)
      let (caption, judge) = try captionAndJudge(run.commands.map(\.command), run.configuration)
      try judge.checkAll(caption) { subject, holds in
        counts[subject, default: 0] += 1
        if !holds { fail("\(subject): \(run.lines.joined(separator: "; "))\n\(caption)", seed) }
      }
      #expect(!caption.contains(#/`|\b[OV]\b/#), "\(caption)")
      if faultCount <= 2 { captions.append(caption) }
    }
    if Seeds.fromEnvironment != nil { return }
    let median = captions.map { $0.split(separator: " ").count }.sorted()[captions.count / 2]
    let fittingCount = captions.count { rowCount(of: $0) <= 4 }
    if Sweep.isExtended {
      print(
        "\(captions.count) captions, median \(median), \(fittingCount) fit; \(counts.values.reduce(0, +)) checks"
      )
    }
    #expect(median <= 35 && fittingCount * 100 >= captions.count * 95)
    for subject in ["latency", "usual latency", "timeout", "quorum", "votes", "rescue"] {
      #expect(counts[subject, default: 0] > 0, "no run has tested: \(subject)")
    }
  }

  /// A caption has 77 of 80 columns.
  private func rowCount(of caption: String) -> Int {
    caption.matches(of: #/\S.{0,76}(?= |$)/#).count
  }

  @Test(arguments: [
    ("crash R0", "after 3.59 s", "after 3.49 s", "latency"),
    ("crash R0", "in view 1", "in view 2", "final view"),
    ("crash R0", "resends after 1 s", "resends after 1.5 s", "resend"),
    ("crash R0", "out 2 s later", "out 4 s later", "timeout"),
    ("silence R0", "3 VIEW-CHANGEs", "4 VIEW-CHANGEs", "takeover"),
    ("delay R0>* 3s", "out at 3.14 s", "out at 3.04 s", "expiry"),
    ("delay R0>* 3s", "arrives at 3.17 s", "arrives at 3.27 s", "arrival"),
    ("delay R0>* 2500ms", "instead of 0.37 s", "instead of 0.47 s", "usual latency"),
    ("delay *>* 500ms", "4 delays", "5 delays", "delays"),
    ("cut COMMIT *>* v0", "has 1 of", "has 2 of", "votes"),
    ("crash R3", "quorum of 3", "quorum of 2", "quorum"),
    ("crash R3", "is down", "is down for 7 s", "every number is read"),
  ])
  func `the judge catches a deliberate error`(
    fault: String, right: String, wrong: String, subject: String
  ) throws {
    let configuration = Configuration(scheme: .ideal)
    let commands = try ["request alice append x a", fault].map {
      try Command(parsing: $0, in: Vocabulary(configuration))
    }
    let (caption, judge) = try captionAndJudge(commands, configuration)
    func objections(to text: String) throws -> [String] {
      var subjects: [String] = []
      try judge.checkAll(text) { if !$1 { subjects.append($0) } }
      return subjects
    }
    #expect(try objections(to: caption) == [], "\(caption)")
    #expect(
      try objections(to: caption.replacing(right, with: wrong)).contains(subject), "\(caption)")
  }
}
