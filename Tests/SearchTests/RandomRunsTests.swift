import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

@testable import pbftscope

@Suite struct `Random runs (§3, §4.5)` {
  @Test
  func `random runs stay safe during faults and complete all requests once the network heals`() {
    var executionCount = 0
    var enteredViewCount = 0
    // Seed 1,628 has found a stall: the new primary lacked a VIEW-CHANGE of a correct replica.
    for seed in Seeds.sweep(1...1_000, keeping: [1_628]) {
      var randomRun = RandomWalk(seed: seed, keepingTraceEvents: true)
      randomRun.runToCompletion()
      let outcome = randomRun.outcome
      for problem in outcome.problemDescriptions { fail(problem, seed) }
      if outcome.statistics.abandonedRunCount > 0 {
        fail("given up after \(outcome.statistics.stepCount) steps", seed)
      }
      let violations = outcome.violations
      let referenceChecker = ReferenceProtocolChecker(randomRun)
      let expectedViolations = referenceChecker.violatedInvariants(in: randomRun.world.cluster)
      let violatedInvariants = Invariant.allCases.filter { invariant in
        violations.contains { $0.invariant == invariant }
      }
      if expectedViolations != violatedInvariants {
        fail("the facts say \(expectedViolations), the judge says \(violatedInvariants)", seed)
      }
      executionCount += referenceChecker.executionCount
      enteredViewCount += referenceChecker.enteredViewCount
    }
    guard Seeds.fromEnvironment == nil else { return }
    // Require some activity, because an idle simulator would pass the checks above.
    #expect(executionCount > 0 && enteredViewCount > 0)
  }

  @Test(arguments: [Rule.committed, .proofsInViewChange])
  func `in runs of a deliberately unsafe PBFT, two independent checkers find the same violations`(
    rule: Rule
  ) {
    var violatingRunCount = 0
    for seed in UInt64(1)...300 {
      var disabledRules = RuleSet()
      disabledRules.insert(rule)
      var randomRun = RandomWalk(seed: seed, rulesOff: disabledRules, keepingTraceEvents: true)
      randomRun.injectFaults()
      let violatedInvariants = Invariant.allCases.filter { invariant in
        randomRun.world.violations.contains { $0.invariant == invariant }
      }
      if ReferenceProtocolChecker(randomRun).violatedInvariants(in: randomRun.world.cluster)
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
