import Evidence
import Explanations
import PBFT
import Simulation
import Testing

private let digestA = Digest(of: [1])
private let digestB = Digest(of: [2])
private let formatter = EventFormatter(labelledDigests: [digestA, digestB])

@Suite struct `Descriptions of invariant violations and of how many faults are tolerated` {
  @Test func `an agreement violation names the replicas that disagree`() {
    let violation = Violation(
      .agreement, SequenceNumber(1), View(0),
      [.init(ReplicaID(1), digestA), .init(ReplicaID(3), digestB)])
    #expect(
      formatter.sentence(violation)
        == "agreement is violated at seq 1: correct replicas executed different requests (R1 has A, R3 has B)"
    )
  }

  @Test func `a violation's description names the invariant and says what went wrong`() {
    let executionAtR1 = Violation.Witness(
      ReplicaID(1), digestA, result: "a", at: SequenceNumber(1))
    let executionAtR3 = Violation.Witness(
      ReplicaID(3), digestA, result: "ba", at: SequenceNumber(2))
    let request = RequestName(ClientID(0), Timestamp(1))
    func violationSentence(
      _ invariant: Invariant, _ witnesses: [Violation.Witness], accepted: String? = nil,
      window: Violation.Window? = nil
    ) -> String {
      formatter.sentence(
        Violation(
          invariant, SequenceNumber(2), View(0), witnesses, request: request, accepted: accepted,
          window: window))
    }
    #expect(
      violationSentence(.oneResult, [executionAtR1, executionAtR3])
        == "one-result is violated for alice/1: correct replicas got different results for the same request (R1 executed it at seq 1 with result a, R3 executed it at seq 2 with result ba)"
    )
    #expect(
      violationSentence(.exactlyOnce, [executionAtR1, executionAtR3])
        == "exactly-once is violated: R1 executed alice/1 twice, at seq 1 with result a and seq 2 with result ba"
    )
    #expect(
      violationSentence(.onlyRequested, [executionAtR1])
        == "only-requested is violated: R1 executed alice/1 at seq 2, but alice never sent that request"
    )
    #expect(
      violationSentence(.checkpointsEqual, [executionAtR1, .init(ReplicaID(2), digestB)])
        == "checkpoints-equal is violated at seq 2: correct replicas took different checkpoints (R1 has A, R2 has B)"
    )
    #expect(
      violationSentence(
        .withinWindow, [executionAtR1],
        window: Violation.Window(low: SequenceNumber(5), high: SequenceNumber(15)))
        == "within-window is violated: R1 accepted or executed seq 2 outside its watermarks (h = 5, H = 15)"
    )
    #expect(
      violationSentence(.clientAgrees, [executionAtR1], accepted: "LIE")
        == "client-agrees is violated: alice accepted LIE for alice/1, but R1 executed it at seq 1 with result a"
    )
    #expect(
      violationSentence(.clientAgrees, [], accepted: "LIE").hasSuffix(
        "but no correct replica had executed it"))
  }

  @Test func `the fault summary compares the fault count with f and names the faulty replicas`()
    throws
  {
    var world = World(Configuration(scheme: .ideal))
    #expect(formatter.guaranteeSentence(world) == "0 faulty, 1 tolerated")
    _ = try world.perform(.crash(ReplicaID(3)))
    #expect(
      formatter.guaranteeSentence(world)
        == "1 faulty, 1 tolerated: the guarantee holds (R3 has crashed)")
    _ = try world.perform(.equivocate(ReplicaID(0), Equivocation()))
    #expect(
      formatter.guaranteeSentence(world)
        == "2 faulty, 1 tolerated: safe, but may stall (R0 equivocates, R3 has crashed)")
    _ = try world.perform(.honest(ReplicaID(0)))
    _ = try world.perform(.restart(ReplicaID(3)))
    #expect(
      formatter.guaranteeSentence(world)
        == "1 faulty, 1 tolerated: the guarantee holds (R0 misbehaved earlier)")
    _ = try world.perform(.silence(ReplicaID(3)))
    #expect(
      world.guarantee.exceedsTolerance && world.guarantee.faults.allSatisfy(\.wasEverByzantine))
  }
}
