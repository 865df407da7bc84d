import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Faults in the header` {
  @Test(arguments: [
    ("", "c 1 c", "no progress", "safe, but no progress"),
    ("", "e 1 c", "may stall", "safe, but may stall"),
    ("", "e 1 e", "no guarantee", "no guarantee"),
    ("protocol=vr", "c 1 c", "no progress", "safe, but no progress"),
    ("protocol=paxos", "c 1 c", "no progress", "safe, but no progress"),
  ])
  func `with more than f faults, the header says whether progress or safety is at risk`(
    _ settings: String, _ keys: String, _ warning: String, _ phrase: String
  ) throws {
    var driver = try ScreenDriver(settings)
    driver.pressKeys(keys)
    #expect(driver.words(of: "header").replacing(":", with: "").contains("2/1 \(warning)"))
    #expect(
      driver.model.commentary.statusReportLines.contains { $0.contains(": \(phrase) (R0 ") }
    )
  }

  @Test
  func `with the quorum lowered to 2f, two crashes make the header say 'no guarantee'`()
    throws
  {
    try ScreenDriver("", "rule quorum off", "crash R0", "crash R1").expect("no guarantee")
  }

  @Test(arguments: [
    (["lose COMMIT *>R3"], "COMMITs to R3 lost"),
    (["lose COMMIT *>R0", "lose COMMIT *>R1", "lose COMMIT *>R2"], "COMMITs to R0-R2 lost"),
    (["cut COMMIT *>* v0", "hold every PREPARE *>* v1"], "v0 COMMITs cut, v1 PREPAREs held"),
    (["delay R0>* 1s", "delay R1>* 1s"], "R0 R1 slow"),
    (["cut R0>R1", "cut R0>R2", "cut R1>R3"], "some links cut"),
    (["cut R0>R1", "delay R2>* 1s", "hold R3>R1"], "R0 to R1 cut, R3 to R1 held, R2 slow"),
    (["cut R0>R1", "delay R2>* 1s", "hold R3>R1", "lose COMMIT *>R2 50%"], "4 link faults"),
  ])
  func `the header summarises link faults in a phrase such as 'COMMITs to R3 lost'`(
    _ commands: [String], _ label: String
  ) throws {
    var driver = try ScreenDriver("")
    driver.resize(100, 24)
    for command in commands { driver.command(command) }
    #expect(driver.words(of: "header").contains(label), "\(driver.text)")
  }
}
