import PBFT
import Testing

@testable import Simulation

@Suite struct `Network connections of a replica that runs as two copies` {
  private let settings = "latency=60ms scheme=ideal clients=2"

  @Test func `the two copies of a replica keep their state when their connections are swapped`()
    throws
  {
    var harness = try ScenarioHarness(
      settings,
      """
      twin R3 R1 alice | R0 R2 bob
      request alice append x a
      run 400ms
      """)
    let (firstCopy, secondCopy) = (harness.world.replicas[3], harness.world.twin(of: ReplicaID(3)))
    let timers = harness.world.pendingTimers
    #expect(firstCopy != secondCopy)
    #expect(throws: CommandError.self) { try harness.play("twin R3 R1 alice | R0 R2 bob") }
    try harness.play("twin R3 R0 R2 bob | R1 alice")
    #expect(
      harness.world.replicas[3] == firstCopy && harness.world.twin(of: ReplicaID(3)) == secondCopy)
    #expect(harness.world.pendingTimers == timers && harness.world.faultCount == 1)

    // R0 and R2 are now connected to the first copy of R3 instead of the second.
    try harness.play("request bob append x b\nrun until bob/1 accepted within 60s\nrun 200ms")
    #expect(harness.world.replicas[3].log.slots.contains { !$0.commits.isEmpty })
    #expect(harness.world.violations.isEmpty)
    try harness.play("twin R3")
    #expect(harness.world.twin(of: ReplicaID(3)) != nil)
  }

  @Test func `removing a replica's second copy also removes the faults on that copy's links`()
    throws
  {
    #expect(throws: CommandError.self) { _ = try ScenarioHarness(settings, "cut R0>R3'") }
    var harness = try ScenarioHarness(
      settings, "twin R3\ncut R0>R3'\nrequest alice append x a\nrun 200ms")
    let proposals = harness.traceEvents.filter {
      if case .receive(_, .prePrepare, _, .replica(ReplicaID(3)), _) = $0.kind.unwrappingTwin {
        true
      } else {
        false
      }
    }
    #expect(proposals.count == 1)
    #expect(harness.world.replicas[3].log[SequenceNumber(1)]?.prePrepare != nil)
    #expect(harness.world.twin(of: ReplicaID(3))?.log[SequenceNumber(1)]?.prePrepare == nil)
    #expect(harness.networkFaultCommands == ["cut R0>R3'"] && harness.world.linkFaults.isEmpty)

    // A link fault that names R3 applies to both of its copies.
    try harness.play("cut R1>R3\nheal R1>R3'")
    #expect(
      harness.world.networkFaults.last?.links == [
        Link(.replica(ReplicaID(1)), .replica(ReplicaID(3)))
      ]
    )
    try harness.play("honest R3")
    #expect(harness.networkFaultCommands == ["cut R1>R3"])
    try harness.play("twin R3")
    #expect(harness.world.networkFaults.last?.links.count == 2)
  }
}
