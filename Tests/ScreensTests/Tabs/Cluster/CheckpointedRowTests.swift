import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Sequence numbers below a stable checkpoint` {
  @Test func `a restarted replica lacks what the others have discarded`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.pressKeys("3 c n n n n n n n n n n n n")
    driver.command("run 10s")
    driver.pressKeys("r right")
    #expect(driver.logGrid.rows.map { $0[10]?.text.last } == ["▼", "▼", "▼", "□"])
    #expect(driver.logGrid[13].prefix(3) == ["M✓", "M✓", "M✓"])
    #expect(driver.logGrid.rows[3].words.hasSuffix("□] h=0 H=10 13 behind"))
    driver.pressKeys("+")
    #expect(driver.logGrid[13].prefix(3) == ["M✓", "M✓", "M✓"])
  }

  @Test func `log entries are not shown as discarded until the replica's checkpoint is stable`()
    throws
  {
    let driver = try ScreenDriver(
      "K=2 L=4", "cut CHECKPOINT *>R0", "run 1s", "request bob append x b", "run 1s")
    #expect(driver.logGrid[2] == ["B✓", "─", "─", "─"])
  }

  @Test
  func `a lagging replica's log shows an entry that other replicas have already discarded`()
    throws
  {
    let driver = try ScreenDriver("K=1 L=2", "cut COMMIT *>R3", "cut CHECKPOINT *>R3", "run 900ms")
    #expect(driver.logGrid[1] == ["─", "─", "─", "A="])
  }
}
