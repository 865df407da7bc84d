import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@testable import pbftscope

@Suite struct `Random runs (§3, §4.5)` {
  static let parts = 8
  static let count = 1000

  @Test(arguments: 0..<parts)
  func `random runs stay safe during faults and complete all requests afterwards`(part: Int) {
    var executions = 0
    var viewsEntered = 0
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.count) {
      var walk = RandomWalk(seed: seed, keepingTraceEvents: true)
      walk.finish()
      let outcome = walk.outcome
      for complaint in outcome.complaints { fail(complaint, seed) }
      if outcome.tally.givenUp > 0 { fail("given up after \(outcome.tally.steps) steps", seed) }
      let violations = outcome.violations
      let facts = ReferenceProtocolChecker(walk)
      let broken = facts.broken(in: walk.world.cluster)
      let judged = Invariant.allCases.filter { one in violations.contains { $0.invariant == one } }
      if broken != judged {
        fail("the facts say \(broken), the judge says \(judged)", seed)
      }
      executions += facts.executions
      viewsEntered += facts.viewsEntered
    }
    // Require some activity, because an idle simulator would pass the checks above.
    guard Seeds.chosen == nil else { return }
    #expect(executions > 0 && viewsEntered > 0)
  }

  @Test(arguments: [Rule.committed, .proofsInViewChange])
  func `random runs detect a disabled rule, and the reference checker agrees`(rule: Rule) {
    var caught = 0
    for seed in UInt64(1)...300 {
      var rules = RuleSet()
      rules.insert(rule)
      var walk = RandomWalk(seed: seed, rulesOff: rules, keepingTraceEvents: true)
      walk.injectFaults()
      let judged = Invariant.allCases.filter { one in
        walk.world.violations.contains { $0.invariant == one }
      }
      if ReferenceProtocolChecker(walk).broken(in: walk.world.cluster) != judged {
        fail("the facts disagree with the judge without \(rule.name)", seed)
      }
      if !judged.isEmpty { caught += 1 }
      if caught == 5 { return }
    }
    Issue.record("without \(rule.name) only \(caught) of 300 runs went wrong")
  }
}
