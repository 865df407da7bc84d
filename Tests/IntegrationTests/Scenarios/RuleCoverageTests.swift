import Evidence
import Explanations
import Foundation
import GoldenSupport
import PBFT
import Search
import Simulation
import Testing

@Suite struct `The rules` {
  @Test func `have each accepted something and held something back`() {
    let coverage = ScenarioCorpus.all.coverage
    for rule in Rule.allCases {
      let (accepted, heldBack) = coverage[rule]
      if accepted == 0 { Issue.record("\(rule.name) has accepted nothing") }
      if heldBack == 0 { Issue.record("\(rule.name) has held nothing back") }
    }
  }

  @Test func `rest on the quantities that the catalogue declares for each, and on no others`() {
    var carried = ScenarioCorpus.all.carried
    for seed in UInt64(1)...60 {
      var walk = RandomWalk(seed: seed, keepingTraceEvents: true)
      walk.finish()
      for traceEvent in walk.trial.traceEvents { carried.note(traceEvent) }
    }
    for (rule, values) in carried.misfits {
      Issue.record("\(rule.name) declares \(rule.quantities), and carries \(values)")
    }
    for rule in Rule.allCases {
      let unused = Set(rule.quantities).subtracting(carried[rule])
      #expect(unused.isEmpty, "\(rule.name)")
    }
  }

  @Test func `tell what they do, in every story as it expects`() {
    #expect(ScenarioCorpus.all.failures == [])
  }

  @Test func `say what they refuse in sentences of their own`() {
    let examples = ScenarioCorpus.all.examples
    for rule in Rule.allCases {
      let held = [Verdict.kept, .refused, .notYet, .nothingNew].compactMap { examples[rule, $0] }
      if held.isEmpty { Issue.record("\(rule.name) has never told that it holds something back") }
      for sentence in held + [examples[rule, .accepted]].compactMap(\.self) {
        // The words of the catalogue are for findings without values.
        #expect(!sentence.contains(rule.sentence.dropLast()), "\(rule.name): \(sentence)")
        #expect(!sentence.contains("nil") && !sentence.contains("…"), "\(rule.name): \(sentence)")
      }
    }
  }

  @Test func `are on the page of the documentation as they speak now`() throws {
    let page = try RuleCatalogue.markdown(
      ScenarioCorpus.all.examples, scenarios: RepositoryFiles.ablations())
    let name = "Sources/pbftscope/Manual.docc/Rules.md"
    try expectGolden(page, at: name)
  }

  @Test func `and the reasons for waiting have all been given`() {
    for topic in Reason.Topic.allCases where ScenarioCorpus.all.examples[topic] == nil {
      Issue.record("nobody has waited for: \(topic.sentence)")
    }
  }
}
