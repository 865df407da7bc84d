import Cells
import Evidence
import GoldenSupport
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The picture of a view change` {
  /// A is executed, B is only pre-prepared, and R2 alone has prepared C.
  private func byHand(_ columns: Int = 80, _ rows: Int = 24) throws -> ScreenDriver {
    var driver = try ScreenDriver("")
    driver.resize(columns, rows)
    try driver.ask(#"O␛\\G\2gg%g"#)
    return driver
  }

  @Test func `the table has the cells of the logs`() throws {
    var driver = try byHand()
    driver.type("g")
    let cells = try driver.roles(inRowWith: "R2 timed out")
    #expect([.executedCell, .prePreparedCell, .preparedCell].allSatisfy(cells.contains))
    #expect(try driver.roles(inRowWith: "null request").contains(.newViewCell))
  }

  @Test(arguments: [("", "highest view", "B"), (" without=highest-view", "lowest view", "A")])
  func `of two certificates, the line names the view that decides`(
    setting: String, grounds: String, entry: String
  ) throws {
    let demo = try Checkout.text(of: "demos/rules/highest-view.pbft")
    let lines = demo.replacing(" without=highest-view", with: setting).split(separator: "\n")
    let commands = lines.filter { !$0.contains(#/^(title|say|stop|expect|control)/#) }
    try ScreenDriver(playing: commands.joined(separator: "; "), keys: "V")
      .expect("▼ " + grounds, "NEW-VIEW (O) " + entry)
  }

  @Test func `a very large screen draws the messages below the table, and a click selects one`()
    throws
  {
    #expect(try byHand(120, 36).lines(of: "diagram").isEmpty)
    var driver = try byHand(120, 50)
    let diagram = driver.words(of: "diagram")
    #expect(["view-change", "new-view", "R0", "R3"].allSatisfy(diagram.contains))
    let region = try #require(parts(of: driver.model, driver.size).first { $0.name == "diagram" })
    let targets = (region.region.y..<region.region.endY).flatMap { y in
      (0..<120).compactMap { region.target(at: Position(x: $0, y: y)) }
    }
    #expect(targets.contains { if case .selectableItem = $0 { true } else { false } })
    driver.type("g")
    #expect(parts(of: driver.model, driver.size).contains { $0.region == region.region })
  }

  @Test func `the forecast counts on the new primary's own VIEW-CHANGE`() throws {
    let driver = try ScreenDriver(
      playing: "request alice append x a; advance R1 prepared 1; fire R2 view-change; "
        + "deliver VIEW-CHANGE R2>R1", keys: "V")
    driver.expect(
      "So far, A keeps seq 1: R1 prepared it, and always uses its own VIEW-CHANGE.",
      "NEW-VIEW (O) A",
      "► collect 3 VIEW-CHANGEs")
  }

  @Test(arguments: ["V", "O esc V"])
  func `a VIEW-CHANGE that was never sent has no row`(keys: String) throws {
    let driver = try ScreenDriver(
      playing:
        "request alice append x a; advance R2 prepared 1; misbehave R2 hide-proofs; end-view",
      keys: keys)
    #expect(driver.lines(of: "page").count { $0.hasPrefix(" R2 ◆") } == 1)
    driver.expect("R2 ◆ altered A not reported")
  }
}
