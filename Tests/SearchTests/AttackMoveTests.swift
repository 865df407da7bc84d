import AttackExplanations
import Explanations
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Search

@Suite struct `The moves of the attack search` {
  private static let request = "request alice put y 1;run 1s;"

  @Test(
    arguments: Sweep.sample(forkRules),
    [
      request, String(repeating: request, count: 5),
      request + "fire R1 view-change;fire R2 view-change;run 1s",
    ])
  func `a repeatable fork is found after a request, a checkpoint or a view change`(
    rule: String, lines: String
  ) throws {
    let opening = try Opening("without=\(rule) seed=41", lines)
    let attack = try opening.attack()
    #expect(opening.replayCount(of: attack) >= 9)
    let explanation = try AttackExplanation(attack, from: opening.world())
    #expect(explanation.lines[0].hasPrefix("The attack needs the rule \(rule) ("))
    #expect(explanation.cause != nil)
  }

  @Test(
    arguments: Sweep.sample([
      ("checkpoint-vouched", "K=1 L=2 W=1 clients=1", "checkpoints-equal"),
      ("digest-matches", "", "agreement"), ("stable-proof", "", "exactly-once"),
      ("authentic", "", "agreement"), ("same-view", "", "agreement"),
      ("new-view-current", "", "agreement"),
      ("new-view-from-primary", "", "prepared-unique"),
      ("least-members", "K=1 L=2 W=1 spare=1", "agreement"),
      ("old-votes-void", "K=2 L=4 W=4 spare=3", "agreement"),
      ("replies-of-epoch", "K=2 L=4 spare=1", "client-agrees"),
      ("write-quorum", "reads=fast", "linearizable"),
      ("log-in-order", "protocol=vr clients=3", "agreement"),
      ("start-view-once", "protocol=vr", "agreement"),
      ("recovery-nonce", "protocol=vr", "agreement"),
    ]))
  func `each kind of move finds an attack that only its rule prevents`(
    rule: String, settings: String, invariant: String
  ) throws {
    let opening = try Opening("\(settings) latency=50ms without=\(rule)")
    let attack = try opening.attack("violated \(invariant)")
    #expect(try opening.world().replayAndVerify(attack) <= 1 && attack.attackerMoveCount <= 6)
    let explanation = try AttackExplanation(attack, from: opening.world())
    #expect(explanation.cause != nil)
    let texts = explanation.sentences.map { $0.text.drop { $0 != " " } }
    #expect(Set(texts).count == texts.count)
  }

  @Test(arguments: [
    ("", "R0 stable 5 and not R3 executed 1"),
    ("request alice put x 1", "time 10s and not alice/1 accepted"),
    ("request alice put x 1", "time 90s and not alice/1 accepted"),
  ])
  func `one lasting fault leaves a replica behind or stalls a client`(lines: String, goal: String)
    throws
  {
    let opening = try Opening("", lines)
    let attack = try opening.attack(goal)
    #expect(attack.attackerMoveCount == 1 && opening.replayCount(of: attack) == 10)
  }

  @Test(arguments: ["LIE", "42"])
  func `two Byzantine replicas make a client accept any result, without a link fault`(
    result: String
  ) throws {
    let attack = try Opening("").attack("alice/1 accepted \(result)", byzantine: 2)
    #expect(attack.attackerMoveCount == 2 && attack.commands.allSatisfy { $0.faultyLinks == nil })
  }

  @Test func `an attack is repeatable even if requests race before the search begins`() throws {
    let opening = try Opening(
      "W=1 batch=4 clients=3 without=committed",
      "request alice put x 1;request bob put y 1;request carol put z 1;run 120ms")
    #expect(try opening.replayCount(of: opening.attack()) >= 9)
  }

  @Test func `a race that a plan wins by luck becomes an explicit link fault`() throws {
    let opening = try Opening("", "request alice put x 1;request bob put x 2")
    let start = World(opening.configuration)
    let end = try opening.world(then: [.run(.seconds(1))])
    let goal = try #require(
      ["alice", "bob"].map { try end.condition("R1 executed 1 \($0)/1 and R1 executed 2") }.first(
        where: end.holds))
    let actions = opening.commands.enumerated().map {
      AttackPlan.Action(move: .init(id: $0, countsTowardsLimit: false), tick: 0, command: $1)
    }
    let space = SearchSpace(for: goal, from: start, after: nil, limits: SearchLimits())
    let seeds = LatencySeeds(in: space, forRunsOf: 100)
    var repair = TimingRepair(
      TestedPlan(successful: AttackPlan(stages: [.init(actions: actions)]), with: seeds, in: space),
      with: seeds)
    #expect((16...48).contains(repair.best.failureCount))
    #expect(
      AttackExplanation(repair.best.attack(on: goal, planNumber: 1), from: start).lines.last?
        .hasPrefix("The timing matters") == true)
    while !repair.isFinished { repair.tryNextEdit(in: space) }
    #expect(repair.best.failureCount == 0)
    #expect(repair.best.run.steps.compactMap(\.command.faultyLinks?.filter.kind) == [.request])
  }
}
