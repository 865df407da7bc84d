import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@testable import pbftscope

@Suite struct `Random runs (§3, §4.5)` {
  static let parts = 8
  static let seedCount = 1000

  @Test(arguments: 0..<parts)
  func `random runs stay safe during faults and complete all requests afterwards`(part: Int) {
    var executions = 0
    var viewsEntered = 0
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.seedCount) {
      var walk = RandomWalk(seed: seed, keepingTraceEvents: true)
      walk.finish()
      let outcome = walk.outcome
      for problem in outcome.problemDescriptions { fail(problem, seed) }
      if outcome.statistics.abandonedRuns > 0 {
        fail("given up after \(outcome.statistics.steps) steps", seed)
      }
      let violations = outcome.violations
      let reference = ReferenceProtocolChecker(walk)
      let violatedInReference = reference.violatedInvariants(in: walk.world.cluster)
      let violated = Invariant.allCases.filter { invariant in
        violations.contains { $0.invariant == invariant }
      }
      if violatedInReference != violated {
        fail("the facts say \(violatedInReference), the judge says \(violated)", seed)
      }
      executions += reference.executions
      viewsEntered += reference.viewsEntered
    }
    // Require some activity, because an idle simulator would pass the checks above.
    guard Seeds.fromEnvironment == nil else { return }
    #expect(executions > 0 && viewsEntered > 0)
  }

  @Test(arguments: [Rule.committed, .proofsInViewChange])
  func `with a safety rule off, both invariant checkers find the same violations`(rule: Rule) {
    var violatingRuns = 0
    for seed in UInt64(1)...300 {
      var rules = RuleSet()
      rules.insert(rule)
      var walk = RandomWalk(seed: seed, rulesOff: rules, keepingTraceEvents: true)
      walk.injectFaults()
      let violated = Invariant.allCases.filter { invariant in
        walk.world.violations.contains { $0.invariant == invariant }
      }
      if ReferenceProtocolChecker(walk).violatedInvariants(in: walk.world.cluster) != violated {
        fail("the facts disagree with the judge without \(rule.name)", seed)
      }
      if !violated.isEmpty { violatingRuns += 1 }
      if violatingRuns == 5 { return }
    }
    Issue.record("without \(rule.name) only \(violatingRuns) of 300 runs went wrong")
  }
}
