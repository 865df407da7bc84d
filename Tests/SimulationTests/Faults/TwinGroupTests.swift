import PBFT
import Testing

@testable import Simulation

@Suite struct `Changing which peers each copy of a twinned replica reaches` {
  private let setting = "latency=60ms scheme=ideal clients=2"

  @Test func `changing a twin's groups preserves the state and timers of both copies`() throws {
    var page = try ScenarioHarness(
      setting,
      """
      twin R3 R1 alice | R0 R2 bob
      request alice append x a
      run 400ms
      """)
    let (first, second) = (page.world.replicas[3], page.world.twin(of: ReplicaID(3)))
    let alarms = page.world.pendingTimers
    #expect(first != second)
    #expect(throws: CommandError.self) { try page.play("twin R3 R1 alice | R0 R2 bob") }
    try page.play("twin R3 R0 R2 bob | R1 alice")
    #expect(page.world.replicas[3] == first && page.world.twin(of: ReplicaID(3)) == second)
    #expect(page.world.pendingTimers == alarms && page.world.faultCount == 1)

    // After the swap, R0 and R2 reach the first copy of R3.
    try page.play("request bob append x b\nrun until bob/1 accepted within 60s\nrun 200ms")
    #expect(page.world.replicas[3].log.slots.contains { !$0.commits.isEmpty })
    #expect(page.world.violations.isEmpty)
    try page.play("twin R3")
    #expect(page.world.twin(of: ReplicaID(3)) != nil)
  }

  @Test func `a link fault can target one twin copy and is removed with that copy`() throws {
    #expect(throws: CommandError.self) { _ = try ScenarioHarness(setting, "cut R0>R3'") }
    var page = try ScenarioHarness(
      setting, "twin R3\ncut R0>R3'\nrequest alice append x a\nrun 200ms")
    let proposals = page.traceEvents.filter {
      if case .receive(_, .prePrepare, _, .replica(ReplicaID(3)), _) = $0.kind.ofEither {
        true
      } else {
        false
      }
    }
    #expect(proposals.count == 1)
    #expect(page.world.replicas[3].log[SequenceNumber(1)]?.prePrepare != nil)
    #expect(page.world.twin(of: ReplicaID(3))?.log[SequenceNumber(1)]?.prePrepare == nil)
    #expect(page.faults == ["cut R0>R3'"] && page.world.linkFaults.isEmpty)

    // A link fault that names R3 applies to both of its copies.
    try page.play("cut R1>R3\nheal R1>R3'")
    #expect(
      page.world.networkFaults.last?.links == [Link(.replica(ReplicaID(1)), .replica(ReplicaID(3)))]
    )
    try page.play("honest R3")
    #expect(page.faults == ["cut R1>R3"])
    try page.play("twin R3")
    #expect(page.world.networkFaults.last?.links.count == 2)
  }
}
