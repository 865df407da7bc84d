import Cells
import Evidence
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The Diagram tab` {
  @Test func `stepping through the normal case gradually draws the paper's message diagram`() throws
  {
    var driver = try ScreenDriver("")
    driver.type("D")
    for _ in 0..<29 {
      #expect(driver.model.shownDiagram.arrows.count == driver.model.world.copiesSent)
      driver.press(.step)
    }
    let diagram = driver.model.shownDiagram
    #expect(
      diagram.columns.map { column in diagram.arrows.count { $0.message.kind == column.kind } } == [
        1, 3, 9, 12, 4,
      ])
    #expect(driver.words(of: "page").hasPrefix("request pre-prepare prepare commit reply"))
  }

  @Test(arguments: [
    ("", "view-change new-view"), ("protocol=vr", "start-view-change do-view-change start-view"),
    ("protocol=paxos", "prepare promise"),
  ])
  func `pressing Up goes back from a request's diagram to that of the preceding view change`(
    _ cluster: String, _ headings: String
  ) throws {
    var driver = try ScreenDriver(cluster, "crash R0", "run 3200ms")
    driver.pressKeys("D up")
    #expect(driver.words(of: "page").hasPrefix(headings))
    driver.press(.escape)
    driver.command("run until alice/1 accepted")
    driver.press(.up)
    #expect(driver.shows("Seq 1 in"))
    driver.press(.up)
    #expect(driver.words(of: "page").hasPrefix(headings))
    driver.press(.escape)
    #expect(driver.shows("Request 1 of alice"))
  }

  @Test func `a checkpoint adds a column to the diagram`() throws {
    var driver = try ScreenDriver("K=1 L=2", "run 1s")
    driver.type("D")
    #expect(
      driver.words(of: "page").hasPrefix("request pre-prepare prepare commit reply checkpoint"))
  }

  @Test func `when the horizontal axis shows time, a delayed message has a longer arrow`() throws {
    var driver = try ScreenDriver("", "delay R0>R3 500ms", "run 1s")
    driver.type("D/")
    let diagram = driver.model.shownDiagram
    let widths = diagram.arrows.filter { $0.message.kind == .prePrepare }.map {
      diagram.span(of: $0, on: .time)
    }.map { $0.upperBound - $0.lowerBound }
    #expect(widths[2] > 5 * widths[0] && driver.words(of: "page").hasPrefix("0.00 s"))
    try expectGolden(driver.render(80, 24), "diagram-time-80x24")
  }

  @Test func `the diagram distinguishes lost, rejected and conflicting messages`() throws {
    var driver = try ScreenDriver(
      "", "equivocate R0", "request bob append x b", "cut R1>R2", "run 200ms",
      "forge R0>R3 PREPARE v0 n1 A", "run 200ms")
    driver.type("D")
    let screen = driver.render(120, 36)
    #expect(["conflict:", "⊘ = lost", "✗ = rejected"].allSatisfy { screen.text.contains($0) })
    let arrowColourRoles = screen.cells.filter { Braille.codePoints.contains($0.glyph.value) }.map(
      \.style.role)
    #expect(Set(arrowColourRoles).isSuperset(of: [.requestA, .requestB, .fault]))
    driver.type("i")
    #expect(!driver.words(of: "page").contains("?"))
    try expectGolden(driver.render(120, 36), "diagram-faults-120x36-ascii")
  }
}
