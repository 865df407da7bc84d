import Cells
import Explanations
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Rejected votes and votes for invented digests on the Quorums tab` {
  @Test func `a vote that arrives during a view change is labelled "rejected: changing view"`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver("")
    driver.press(.right, times: 8)
    driver.pressKeys("1 f")
    driver.press(.right, times: 14)
    driver.pressKeys("Q")
    driver.expect("✗changing view", "R1 is changing to view 1, so it accepts no votes")
    #expect(!driver.shows("active"))
    driver.resize(120, 36)
    driver.expect("✗ A changing view")
  }

  @Test func `a vote above the high watermark is shown as out of range`() throws {
    var driver: ScreenDriver = try ScreenDriver(
      "K=2 L=2 W=2", "cut CHECKPOINT *>R3", "run 1s", "request alice append x b", "run 1s",
      "request alice append x c", "run 400ms")
    driver.pressKeys("3 Q")
    driver.expect("✗ out of range", "seq 3 is above R3's high watermark")
    #expect(!driver.shows("within-"))
  }

  @Test func `a digest that matches no request is shown as "made-up", not in hexadecimal`() throws {
    var driver: ScreenDriver = try ScreenDriver("")
    driver.pressKeys("2 e right right")
    #expect(driver.state(ofReplica: 2).contains("sent PREPARE for made-up"))
    driver.pressKeys("Q")
    driver.expect("made-up = no request", "► made-up #7")
    let world: World = driver.model.world
    let digest: Digest = try #require(world.digest(of: .bogus))
    #expect(world.formatter.phrase(for: digest) == "a made-up digest")
    #expect(!driver.shows(String(digest.description.prefix(4))))
  }
}
