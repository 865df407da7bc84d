import Evidence
import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct SequenceDiagramRenderingTests {
  /// Returns a UI test driver whose simulation has run with message faults, such as loss, delay and
  /// duplication.
  static func driverWithFaults() throws -> ScreenDriver {
    var driver = try ScreenDriver()
    driver.press(.step, times: 6)
    driver.command("delay R0>R3 120ms")
    driver.command("hold R1>R2")
    driver.command("cut R3>R1")
    driver.command("silence R3")
    driver.command("run 60ms")
    driver.command("duplicate COMMIT R0>R1")
    driver.command("request bob append x b")
    driver.command("run 70ms")
    return driver
  }

  @Test func `a sequence diagram with many kinds of message fault matches its golden files`() throws
  {
    var driver = try Self.driverWithFaults()
    driver.press(.character("L"))
    try expectGolden(driver.render(80, 24), "ladder-faults-80x24")
    driver.press(.up, times: 4)
    try expectGolden(driver.render(100, 28), "ladder-selected-100x28")
    driver.press(.character("i"))
    try expectGolden(driver.render(64, 20), "ladder-faults-64x20-ascii")
  }

  @Test(arguments: [12, 120])
  func `the selected row of the sequence diagram shows a long timestamp without truncation`(
    _ seconds: Int
  ) throws {
    var driver = try ScreenDriver()
    driver.command("load 300ms")
    driver.command("run \(seconds)s")
    driver.press(.character("L"), .up, .up)
    let position = try #require(driver.model.ladderTabRows.selectedPosition)
    let diagram = driver.model.ladderTabDrawing.visibleSequenceDiagram(9)
    let diagramRow = try #require(diagram.diagramRows.first { $0.position == position })
    let time = diagramRow.time.roundedSecondsText
    #expect(
      time.columns >= 5 && driver.text.split(separator: "\n").contains { $0.contains("\(time)►") })
  }

  @Test func `the sequence diagram's filter window and filtered rows match their golden files`()
    throws
  {
    var driver = try Self.driverWithFaults()
    driver.press(.character("L"), .character("/"))
    driver.press(.down, .right, .down, .down, .down, .down, .down, .enter)
    try expectGolden(driver.render(100, 28), "ladder-filter-100x28")
    driver.press(.escape)
    try expectGolden(driver.render(80, 24), "ladder-only-80x24")
  }

  @Test func `a sequence diagram of 13 replicas on small screens matches its golden files`() throws
  {
    var driver = try ScreenDriver(replicas: 13)
    driver.press(.step, times: 40)
    driver.press(.character("L"))
    try expectGolden(driver.render(80, 24), "ladder-13-80x24")
    try expectGolden(driver.render(64, 20), "ladder-13-64x20")
  }
}
