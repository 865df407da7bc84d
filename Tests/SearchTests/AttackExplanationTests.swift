import Explanations
import PBFT
import Search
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

  @Test func `an attack's explanation lists each action, its effect and the violation in order`()
    throws
  {
    #expect(
      try explanationLines("without=prepared") == [
        "1. alice sends request A.", "2. bob sends request B.",
        "3. Byzantine R0 withholds its own proposals and sends a PRE-PREPARE for A to R1 and for B to R2 and R3, then a COMMIT for B to R3 (view 0, seq 1).",
        "4. In view 0, R1 prepares A at seq 1.",
        "5. In view 0, R2 and R3 prepare B at seq 1, and R3 executes it.",
        "6. R0 and R1 time out and ask for view 1.",
        "7. R1 becomes the primary in view 1 and proposes A at seq 1.",
        "8. In view 1, R1, R2 and R3 prepare A at seq 1, and R2 executes it.",
        "9. Agreement is violated at seq 1: correct replicas executed different requests (R2 has A, R3 has B).",
      ])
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
