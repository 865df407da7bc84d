import AttackExplanations
import Explanations
import PBFT
@testable import Search
import Simulation
import Testing

@Suite struct `The explanation of an attack` {
  private func explanationLines(
    _ settings: String, goal: String = "violated agreement", byzantineCount: Int? = nil
  )
    throws -> [String]
  {
    let world = try playScenario(settings).world
    return try AttackExplanation(
      #require(world.search(goal, byzantine: byzantineCount).attack), from: world
    ).lines
  }

  /// Explains a given attack, in which a bar separates the moves.
  private func explain(
    _ settings: String, _ moves: String, after lines: String = "",
    goal: String = "violated agreement"
  )
    throws -> AttackExplanation
  {
    let world = try Opening("latency=50ms \(settings)", lines).world()
    let steps = try (moves + "|run until \(goal)").split(separator: "|").enumerated().flatMap {
      index, move in
      try Opening(settings, String(move)).commands.map {
        Attack.Step($0, attackerMoveID: move.hasPrefix("run") ? nil : index)
      }
    }
    return try AttackExplanation(
      Attack(
        goal: world.condition(goal), steps: steps, attackerMoveCount: 2, attemptNumber: 1,
        otherSeedCount: 0, failedSeedCount: 0), from: world)
  }

  private let onlyR3Prepares =
    "cut PREPARE *>R0 v0;cut PREPARE *>R1 v0;cut PREPARE *>R2 v0|request alice put x 1|cut REQUEST *>R0;request bob put x 2;fire bob retry|run 300ms"
  private let allTimeOut = "fire R0 view-change;fire R2 view-change;fire R3 view-change"

  @Test
  func
    `an explanation names the rule, the step at which it matters and what the new primary missed`()
    throws
  {
    let explanation = try explain(
      "without=committed", "\(onlyR3Prepares)|delay VIEW-CHANGE R3>R1 1s|\(allTimeOut)")
    #expect(
      explanation.lines == [
        "The attack needs the rule committed (section 4.2) to be disabled: \"\(Rule.committed.sentence)\"",
        "PBFT runs on 4 replicas (f = 1), and R0 is the primary of view 0.",
        "1. From now on, PREPAREs of view 0 to R0, R1 and R2 are lost.",
        "2. alice sends request A.",
        "3. bob sends request B to all replicas, but this and all later requests to R0 are lost.",
        "4. In view 0, R3 executes A at seq 1.",
        "5. This is where the rule first matters: at step 15, when R3 receives PREPARE for A from R1. With the rule, R3 would not execute A at seq 1: it has only 1 of the 3 COMMITs that it needs, counting its own.",
        "6. From now on, VIEW-CHANGEs from R3 to R1 take 1s longer.",
        "7. R0, R2 and R3 time out and ask for view 1.",
        "8. R1 starts view 1 from the VIEW-CHANGEs of R0, R1 and R2 (R1 joined without timing out). At seq 1, no request is reported, so R1 may propose any request there. The new view misses A: R3 prepared it, but its VIEW-CHANGE is still in flight.",
        "9. In view 1, R2 executes B at seq 1.",
        "10. Agreement is violated: seq 1 is B at R2, but A at R3.",
        "Why R2 and R3 disagree at seq 1. Had prepared A when R3 executed it: R3. VIEW-CHANGEs that start view 1: R0, R1 and R2. The quorums share no replica. Disabled rule: committed (3 votes required).",
        "A correct replica in both quorums would have reported the request to the new primary.",
        "With the rule, the same moves do not reach `violated agreement`: R0, R1, R2 and R3 execute B at seq 1, as proposed in view 1.",
      ])
    #expect(
      explanation.cause?.sentenceIndex == 4 && explanation.cause?.node == .replica(ReplicaID(3)))
  }

  @Test
  func
    `an explanation blames only the rule that is needed, and only at the attacked sequence number`()
    throws
  {
    let lines = try explain(
      "without=authentic,committed",
      "request alice put y 1|run 1s|\(onlyR3Prepares)|cut VIEW-CHANGE R3>R1|\(allTimeOut)"
    ).lines.joined()
    #expect(
      lines.contains("R3 would not execute B at seq 2") && lines.contains("its VIEW-CHANGE is lost")
    )
    #expect(!lines.contains("authentic"))
  }

  @Test func `with too many Byzantine replicas, the cause is the quorums and not a disabled rule`()
    throws
  {
    let explanation = try explain(
      "without=highest-view",
      "equivocate R0|equivocate R3 with R0|request alice put x 1|request bob put x 2")
    #expect(explanation.cause == nil && explanation.introduction.count == 1)
    for text in [
      "execute A: R0, R1 and R3", "execute B: R0, R2 and R3",
      "The quorums share only Byzantine R0 and R3",
    ] {
      #expect(explanation.lines.joined().contains(text))
    }
    #expect(
      explanation.conclusion[1] == "Enabling highest-view before these moves does not stop them.")
  }

  @Test(arguments: [
    ("without=durable-prepared", "prepared it, but lost it in a restart"),
    ("without=active", "it only after sending"),
    ("auth=macs without=own-words", " forged"),
    ("protocol=vr without=recovery-nonce", "logged it, but lost it in a restart"),
    ("protocol=vr without=start-view-once", "logged it, but discarded it"),
    ("protocol=paxos without=promise-tells", " it out"),
  ])
  func `an explanation says why a replica did not report its request`(
    settings: String, reason: String
  ) throws {
    let text = try explanationLines("latency=60ms \(settings)").joined(separator: " ")
    #expect(text.contains(reason))
  }

  @Test func `a VIEW-CHANGE from before the attack is not called unsent`() throws {
    let earlier =
      onlyR3Prepares.split(separator: "|").joined(separator: ";")
      + ";cut VIEW-CHANGE R3>*;fire R3 view-change"
    let text = try explain(
      "without=committed", "fire R0 view-change;fire R2 view-change", after: earlier
    ).lines.joined()
    #expect(text.contains("R3 prepared it, but its VIEW-CHANGE is not used"))
  }

  @Test func `an explanation says whose replies a client accepted, or why it still waits`() throws {
    let lie = try explain(
      "",
      "misbehave R2 lie-to-clients|misbehave R3 lie-to-clients|cut REPLY R0>*|request alice put x 1",
      goal: "violated client-agrees")
    #expect(
      lie.lines.contains {
        $0.hasSuffix(
          "alice accepts \"LIE\" for alice/1 on 2 replies, from Byzantine R2 and R3, so no correct replica vouches for it."
        )
      })
    let stall = try explain(
      "", "cut PREPARE *>*|request alice put x 1", goal: "time 60s and not alice/1 accepted")
    #expect(stall.lines.count == 5 && stall.lines[2].contains("keep timing out"))
    #expect(stall.lines[3].hasSuffix("has no reply, as no correct replica has executed it."))
  }

  @Test func `an explanation warns if the attack uses more faults than the cluster tolerates`()
    throws
  {
    #expect(
      try explanationLines("", byzantineCount: 2).last
        == "This run has 2 faulty replicas, but the cluster tolerates 1.")
    #expect(
      try explanationLines("protocol=paxos", byzantineCount: 1).last?.hasSuffix(
        "Multi-Paxos tolerates only crashes.") == true)
  }

  @Test func `an attack explanation describes a series of client requests in a single sentence`()
    throws
  {
    let lines = try explanationLines("", goal: "R1 executed 7")
    #expect(lines.count == 2 && lines[0] == "1. alice sends 7 requests, one after the other.")
    #expect(
      lines.last?.contains(#/^2\. R1 receives COMMIT.* Now `R1 executed 7` is true\.$/#) == true)
  }
}
