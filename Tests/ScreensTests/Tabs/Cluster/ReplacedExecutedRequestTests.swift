import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

/// The screen must show the request that a replica executed, even if the replica later accepts
/// another request at that sequence number.
@Suite struct `An executed request that a later proposal replaces` {
  @Test
  func `the screen reports that a request was replaced in the log after the replica executed it`()
    throws
  {
    var driver = try ScreenDriver()
    // With the quorum rule off, R1 and R2 execute different requests, and view 1 re-proposes one of
    // them.
    for line in [
      "rule quorum off", "silence R0", "request bob append x b", "run 200ms",
      "forge R0>R1 PRE-PREPARE v0 n1 alice/1", "forge R0>R2 PRE-PREPARE v0 n1 bob/1",
      "forge R0>R1 COMMIT v0 n1 alice/1", "forge R0>R2 COMMIT v0 n1 bob/1", "run 12s",
    ] { driver.command(line) }
    var executedDigests: [ReplicaID: [SequenceNumber: Digest]] = [:]
    var mismatchCount = 0
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      for case .observed(.replica(let id), .executedBatch(let n, let digest)) in driver.model
        .history
        .recentEvents.last?
        .map(\.kind) ?? []
      { executedDigests[id, default: [:]][n] = digest }
      let world = driver.model.world
      for replica in world.replicas {
        for slot in replica.log.slots {
          guard let loggedDigest = slot.prePrepare?.digest,
            let executedDigest = executedDigests[replica.id]?[slot.sequence]
          else { continue }
          let conflictingDigest = world.executedDigest(
            insteadOf: loggedDigest, at: slot.sequence, by: replica.id)
          #expect(
            conflictingDigest == (executedDigest == loggedDigest ? nil : executedDigest),
            "\(replica.id) at step \(step)")
          if conflictingDigest != nil { mismatchCount += 1 }
        }
      }
    }
    #expect(mismatchCount > 0)
    #expect(driver.state(ofReplica: 2).contains("now holds A"), "\(driver.state(ofReplica: 2))")
    driver.press(.character("Q"), .character("2"), .up)
    #expect(
      driver.render(160, 45).text.contains(
        "R2 executed B at seq 1, although it has now accepted A")
    )
  }
}
