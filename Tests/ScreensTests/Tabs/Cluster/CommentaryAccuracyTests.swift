import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The status text about the last event and what the cluster is waiting for` {
  /// Presses the right arrow `count` times and returns the description of the last event after each
  /// press.
  private func stepAndCollectCommentary(_ driver: inout ScreenDriver, _ count: Int) -> [String] {
    (0..<count).map { _ in
      driver.press(.right)
      return driver.model.commentary.lastEventTexts[0]
    }
  }

  @Test func `the event description reports that two replies do not match`() throws {
    var driver = try ScreenDriver()
    driver.command("misbehave R3 lie-to-clients")
    let replyDescriptions = stepAndCollectCommentary(&driver, 28).filter {
      $0.hasPrefix("alice receives")
    }
    #expect(replyDescriptions.count { $0.contains("1 of the 2") } == 1)
    #expect(
      replyDescriptions.dropFirst().first?.hasSuffix(
        "R3 said \"LIE\" and R0 says \"a\", so no two match yet.")
        == true, "\(replyDescriptions)")
  }

  @Test func `the event description reports that two checkpoints do not match`() throws {
    var driver = try ScreenDriver(
      "K=1 L=2 W=1 latency=50ms", "forge R3>R1 CHECKPOINT n1 bogus", "request alice put x 1")
    #expect(
      stepAndCollectCommentary(&driver, 45).contains { $0.contains("R3 reported another state") })
  }

  @Test func `if the primary equivocates, the "Waiting for" line names a PREPARE that will count`()
    throws
  {
    var driver = try ScreenDriver()
    driver.pressKeys("e right right right right")
    #expect(
      driver.model.commentary.waitReasonTexts[0].contains(
        "1 more PREPARE for seq 1 at R1"))
    driver.pressKeys("1 y")
    #expect(driver.windowWords.contains(". R2 can still supply one."))
  }

  @Test func `if a partition heals during a view change, the status names the awaited VIEW-CHANGE`()
    throws
  {
    var driver = try ScreenDriver()
    for line in ["partition R0 R1 | R2 R3", "run 20s", "heal"] { driver.command(line) }
    #expect(
      driver.model.commentary.waitReasonTexts[0].contains(
        "1 more VIEW-CHANGE at R1"))
    #expect(!driver.model.commentary.waitReasonTexts[0].contains("alice"))
  }

  @Test func `the "Waiting for" line says that a restarted replica will fetch the state`() throws {
    var driver = try ScreenDriver()
    driver.pressKeys("3 c n n n n n n n n n n n n")
    driver.command("run 10s")
    driver.pressKeys("r right")
    driver.expect("Waiting for R3 to fetch the state of checkpoint 10")
  }

  @Test func `the event description reports that a lost NEW-VIEW is resent`()
    throws
  {
    var driver = try ScreenDriver()
    for line in ["crash R0", "run until R1 view 1", "drop each NEW-VIEW R1>*"] {
      driver.command(line)
    }
    let eventDescriptions = stepAndCollectCommentary(&driver, 9)
    let resendIndex = try #require(
      eventDescriptions.firstIndex { $0.contains("resends NEW-VIEW") }, "\(eventDescriptions)")
    #expect(
      eventDescriptions[resendIndex].contains(
        /^R1 .*: R. reports that it has not entered view 1 \(retransmission/))
    #expect(!eventDescriptions[..<resendIndex].contains { $0.contains("receives NEW-VIEW") })
  }

  @Test(arguments: ["protocol=pbft", "auth=macs", "protocol=vr"])
  func `during a view change, the right arrow key skips the messages that replicas ignore`(
    settings: String
  )
    throws
  {
    var driver = try ScreenDriver(settings, "request alice append x a", "crash R0")
    let eventDescriptions = stepAndCollectCommentary(&driver, 22)
    #expect(eventDescriptions.contains { $0.contains("enters view 1") })
    #expect(!eventDescriptions.contains { $0.contains("ignores") }, "\(eventDescriptions)")
  }

  @Test func `the screen explains that a backup requests the next view after an invalid NEW-VIEW`()
    throws
  {
    var driver = try ScreenDriver(
      "auth=macs latency=50ms", "request alice put x 1", "run 1s", "misbehave R1 omit-in-new-view",
      "fire R2 view-change", "fire R3 view-change", "run until R2 refused new-view-computed")
    driver.expect("R2 rejects NEW-VIEW for view 1 from R1", "requests view 2")
    driver.pressKeys("V")
    driver.expect("rejected v1")
  }
}
