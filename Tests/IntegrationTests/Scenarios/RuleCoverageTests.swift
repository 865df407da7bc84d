import Evidence
import Explanations
import Foundation
import GoldenSupport
import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

@Suite struct `Rule coverage of the test scenarios` {
  @Test func `the scenarios exercise both the passing and the failing case of every protocol rule`()
  {
    let coverage = ScenarioCorpus.combinedResults.coverage
    for rule in Rule.allCases {
      let (acceptedCount, heldBackCount) = coverage[rule]
      if acceptedCount == 0 { Issue.record("\(rule.name) has accepted nothing") }
      if heldBackCount == 0 { Issue.record("\(rule.name) has held nothing back") }
    }
  }

  /// Traces have these values, so their readers depend on them.
  @Test func `each rule reports its usual values, such as a vote count`() throws {
    var reportedValueKinds = ScenarioCorpus.combinedResults.ruleValueRecorder
    for seed in Seeds.sweep(1...60) {
      var randomRun = RandomWalk(seed: seed, keepingTraceEvents: true)
      randomRun.runToCompletion()
      for traceEvent in randomRun.soakRun.traceEvents { reportedValueKinds.record(traceEvent) }
    }
    try expectGolden(
      reportedValueKinds.lines.joined(separator: "\n") + "\n",
      at: "Tests/IntegrationTests/Exports/Golden/rule-values.txt")
  }

  @Test func `the assertions in every test scenario hold`() {
    #expect(ScenarioCorpus.combinedResults.failures == [])
  }

  @Test
  func `the explanation of a rule's result does not repeat the rule's definition`() {
    let examples = ScenarioCorpus.combinedResults.sampleExplanations
    for rule in Rule.allCases {
      let failureExplanations = [Verdict.kept, .refused, .notYet, .nothingNew].compactMap {
        examples[rule, $0]
      }
      if failureExplanations.isEmpty {
        Issue.record("\(rule.name) has never told that it holds something back")
      }
      for sentence in failureExplanations + [examples[rule, .accepted]].compactMap(\.self) {
        #expect(!sentence.contains(rule.sentence.dropLast()), "\(rule.name): \(sentence)")
        #expect(!sentence.contains("nil") && !sentence.contains("…"), "\(rule.name): \(sentence)")
      }
    }
  }

  @Test func `the manual's list of protocol rules is up to date`() throws {
    try expectGolden(RuleCatalogue.markdown, at: "Sources/Manual/Rules.md")
  }

  @Test func `the scenarios cover every reason that the program can give for a stalled request`() {
    for topic in Reason.Topic.allCases
    where ScenarioCorpus.combinedResults.sampleExplanations[topic] == nil {
      Issue.record("nobody has waited for: \(topic)")
    }
  }
}
