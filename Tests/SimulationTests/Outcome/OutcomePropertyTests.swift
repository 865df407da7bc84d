import Evidence
import Explanations
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@Suite struct `Outcomes of random runs` {
  /// Random faults seldom make quorums conflict, so every third run starts with an equivocation.
  private static let attacks = [
    "equivocate R0", "equivocate R0 votes", "equivocate R0; equivocate R1 with R0",
    "rule quorum off; equivocate R0 votes",
    "rule authentic off; equivocate R0 votes; misbehave R1 forge-sender R2",
    "rule proofs-in-view-change off; cut COMMIT *>R1 v0; cut COMMIT *>R2 v0",
    "load 700ms", "delay REPLY *>* 9s; cut COMMIT *>R1 v0; cut COMMIT *>R2 v0",
  ]

  @Test func `every fact and every member of a quorum agrees with the trace`() throws {
    var counts: [String: Int] = [:]
    for seed in Seeds.sweep(1...132) {
      let scenario = try RandomScenario(seed: seed, disablesRule: seed % 5 == 0)
      let attack =
        seed % 3 == 0
        ? Self.attacks[Int(seed / 3) % Self.attacks.count] + "; request bob put y 1" : ""
      let prefix = attack.split(separator: "; ").compactMap {
        try? Command(parsing: String($0), in: Vocabulary(scenario.configuration))
      }
      var history = History(scenario.configuration)
      let commands = (prefix + scenario.commands).filter { (try? history.perform($0)) != nil }
      let (outcome, causes) = try history.runToOutcome(inSlicesOf: 1 + Int(seed) % 500)
      let text = ([scenario.configuration.text] + commands.map(\.text)).joined(separator: "; ")
      let judge = OutcomeJudge(
        outcome: outcome, causes: causes, history: history, commands: commands
      ) {
        subject, holds in
        counts[subject, default: 0] += 1
        if !holds {
          fail("\(subject): \(text)\n\(OutcomeFormatter(outcome, causes).sentences)", seed)
        }
      }
      try judge.checkAll()
    }
    if Seeds.fromEnvironment != nil { return }
    if Sweep.isExtended {
      print(counts.sorted(by: <).map { "\($0.key) \($0.value)" }.joined(separator: ", "))
    }
    for subject in [
      "settled", "stalled", "violated", "remedy", "without faults", "left behind", "vote", "COMMIT",
      "view start",
    ] {
      #expect(counts[subject, default: 0] > 0, "no run has tested: \(subject)")
    }
  }
}
