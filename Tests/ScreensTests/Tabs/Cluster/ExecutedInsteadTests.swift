import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

/// The screen must show the request that a replica executed, even if it later accepts another
/// request at that sequence number.
@Suite struct `An executed request that a later proposal replaces` {
  @Test
  func `a replica that executed a request other than the one in its log is flagged`() throws
  {
    var driver = try ScreenDriver()
    // With the quorum rule off, R1 and R2 execute different requests, and view 1 re-proposes one of
    // them.
    for line in [
      "rule quorum off", "silence R0", "request bob append x b", "run 200ms",
      "forge R0>R1 PRE-PREPARE v0 n1 alice/1", "forge R0>R2 PRE-PREPARE v0 n1 bob/1",
      "forge R0>R1 COMMIT v0 n1 alice/1", "forge R0>R2 COMMIT v0 n1 bob/1", "run 12s",
    ] { driver.command(line) }
    var executed: [ReplicaID: [SequenceNumber: Digest]] = [:]
    var others = 0
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      for case .observed(.replica(let id), .executedBatch(let n, let digest)) in driver.model
        .history
        .recent.last?
        .map(\.kind) ?? []
      { executed[id, default: [:]][n] = digest }
      let world = driver.model.world
      for own in world.replicas {
        for slot in own.log.slots {
          guard let shown = slot.prePrepare?.digest, let done = executed[own.id]?[slot.sequence]
          else { continue }
          let other = world.executed(insteadOf: shown, at: slot.sequence, by: own.id)
          #expect(other == (done == shown ? nil : done), "\(own.id) at step \(step)")
          if other != nil { others += 1 }
        }
      }
    }
    #expect(others > 0)
    #expect(driver.picture(200, 45).text.contains("now holds "))
    driver.press(.character("Q"), .character("2"), .up)
    #expect(
      driver.picture(160, 45).text.contains(
        "R2 executed B at seq 1, although it has now accepted A")
    )
  }
}
