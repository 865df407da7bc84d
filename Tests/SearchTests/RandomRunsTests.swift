import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@testable import pbftscope

@Suite struct `Random runs (§3, §4.5)` {
  static let partCount = 8
  static let seedCount = 1000

  @Test(arguments: 0..<partCount)
  func `random runs stay safe during faults and complete all requests afterwards`(part: Int) {
    var executionCount = 0
    var enteredViewCount = 0
    for seed in Seeds.part(part, of: Self.partCount, outOf: Self.seedCount) {
      var walk = RandomWalk(seed: seed, keepingTraceEvents: true)
      walk.finish()
      let outcome = walk.outcome
      for problem in outcome.problemDescriptions { fail(problem, seed) }
      if outcome.statistics.abandonedRunCount > 0 {
        fail("given up after \(outcome.statistics.stepCount) steps", seed)
      }
      let violations = outcome.violations
      let referenceChecker = ReferenceProtocolChecker(walk)
      let violatedInReference = referenceChecker.violatedInvariants(in: walk.world.cluster)
      let violatedInvariants = Invariant.allCases.filter { invariant in
        violations.contains { $0.invariant == invariant }
      }
      if violatedInReference != violatedInvariants {
        fail("the facts say \(violatedInReference), the judge says \(violatedInvariants)", seed)
      }
      executionCount += referenceChecker.executionCount
      enteredViewCount += referenceChecker.enteredViewCount
    }
    // Require some activity, because an idle simulator would pass the checks above.
    guard Seeds.fromEnvironment == nil else { return }
    #expect(executionCount > 0 && enteredViewCount > 0)
  }

  @Test(arguments: [Rule.committed, .proofsInViewChange])
  func `with a safety rule off, InvariantChecker agrees with a naive reference checker`(rule: Rule)
  {
    var violatingRunCount = 0
    for seed in UInt64(1)...300 {
      var disabledRules = RuleSet()
      disabledRules.insert(rule)
      var walk = RandomWalk(seed: seed, rulesOff: disabledRules, keepingTraceEvents: true)
      walk.injectFaults()
      let violatedInvariants = Invariant.allCases.filter { invariant in
        walk.world.violations.contains { $0.invariant == invariant }
      }
      if ReferenceProtocolChecker(walk).violatedInvariants(in: walk.world.cluster)
        != violatedInvariants
      {
        fail("the facts disagree with the judge without \(rule.name)", seed)
      }
      if !violatedInvariants.isEmpty { violatingRunCount += 1 }
      if violatingRunCount == 5 { return }
    }
    Issue.record("without \(rule.name) only \(violatingRunCount) of 300 runs went wrong")
  }
}
