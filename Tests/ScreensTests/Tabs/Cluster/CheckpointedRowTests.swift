import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Sequence numbers below a stable checkpoint` {
  @Test func `a replica's pane shows all checkpointed sequence numbers as a single row`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.pressKeys("3 c n n n n n n n n n n n n")
    driver.command("run 10s")
    driver.pressKeys("r right")
    for name in ["R0", "R1", "R2"] {
      #expect(
        driver.words(of: name).contains(
          #/1-10 discarded\W+11 K executed\W+12 L executed\W+13 M executed/#), "\(driver.text)")
    }
    #expect(driver.words(of: "R3").contains("1-10 not executed") && !driver.shows("hidden"))
    driver.pressKeys("+")
    #expect(driver.words(of: "number").hasPrefix("seq 11 "))
  }

  @Test func `log entries are not labelled "discarded" until the replica's checkpoint is stable`()
    throws
  {
    let driver = try ScreenDriver(
      "K=2 L=4", "cut CHECKPOINT *>R0", "run 1s", "request bob append x b", "run 1s")
    #expect(driver.words(of: "R0").contains("1-2 executed"), "\(driver.text)")
    #expect(driver.words(of: "R1").contains("1-2 discarded"), "\(driver.text)")
  }

  @Test
  func `a lagging replica's pane shows a log entry that other replicas have already discarded`()
    throws
  {
    let driver = try ScreenDriver("K=1 L=2", "cut COMMIT *>R3", "cut CHECKPOINT *>R3", "run 900ms")
    #expect(
      driver.words(of: "R3").contains("1 A prepared") && !driver.shows("not executed"),
      "\(driver.text)")
    #expect(
      driver.words(of: "R1").contains("1 discarded") && !driver.shows("A  executed"),
      "\(driver.text)")
  }
}
