import Cells
import Evidence
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens

@Suite struct `A stop shows its title, its picture and its caption` {
  @Test func `the conflict fills the picture, and each client has its letter`() throws {
    let driver = try ScreenDriver.lecture(part: 6, stop: 4)
    let grid = driver.logGrid
    #expect(grid.columns.count == 1 && grid.heading.contains("seq 1 CONFLICT"), "\(driver.text)")
    #expect(grid.rows[0].words.hasSuffix("A to R1 B to R2 and R3"))
    #expect(grid.rows[1].words.contains(#/A pre-prepared.* 1 of 2 PREPAREs$/#))
    #expect(grid.rows[2].words.contains("B prepared") && grid.rows[3].words.contains("B prepared"))
    #expect(driver.words(of: "clients") == "alice A bob B" && driver.shows("R0 ★ EQUIVOCATES"))
    #expect(driver.words(of: "header").hasSuffix("4 of 6"))
    #expect(driver.words(of: "footer") == "space next ? help")
    for clutter in [
      "Network", "step ", "watermarks", "h=0", "view 0", "faulty 1", "paused", "timer", " = ",
    ] {
      #expect(!driver.shows(clutter), "\(clutter)\n\(driver.text)")
    }
  }

  @Test(arguments: [2, 8]) func `the count of faults never has a question mark`(part: Int) throws {
    for stop in 1...3 {
      var driver = try ScreenDriver.lecture(part: part, stop: stop)
      #expect(!driver.shows("faulty 0"))
      driver.type("Q")
      #expect(driver.words(of: "header").contains("faulty 0") && !driver.shows("faulty 0/?"))
    }
  }

  @Test func `views and watermarks stay from the first stop that changes them or points at them`()
    throws
  {
    var driver = try ScreenDriver(
      lesson: """
        world K=1 L=2; note "start"; stop "Neither."; point R1 view; stop "Views."; stop "Still."
        request alice get x; run 1s; stop "Both."; back note; stop "Still."
        """)
    var seen: [[Bool]] = []
    for _ in 1...5 {
      driver.type(" ")
      let row = driver.logGrid.rows[2].words
      seen.append([row.contains("view 0"), row.contains("H=")])
    }
    #expect(
      seen == [[false, false], [true, false], [true, false], [true, true], [true, true]])
  }

  @Test(arguments: [
    ("R2 timers", "timer ■"), ("time", "0.15 s"), ("faults", "0 faulty, 1 tolerated"),
    ("safety", "safe ✓"),
    ("members", "4 replicas"), ("legend", "• = in flight"), ("branches", "step"),
  ])
  func `an item appears only at the stop that points at it`(target: String, text: String) throws {
    var driver = try ScreenDriver(
      lesson:
        "request alice get x; run 150ms; stop \"A.\"; point \(target); stop \"B.\"; stop \"C.\"")
    for isPointedAt in [false, true, false] {
      driver.type(" ")
      #expect(driver.shows(text) == isPointedAt, "\(driver.text)")
      #expect(driver.highlightedText.isEmpty != isPointedAt)
    }
  }

  @Test(arguments: ["cluster", "network", "diagram"], [(80, 24), (44, 16)])
  func `a faulty replica and a violation are marked without a pointer`(
    tab: String, size: (Int, Int)
  )
    throws
  {
    var driver = try ScreenDriver(
      lesson: """
        rule quorum off; equivocate R0 alice/1>R1 bob/1>R2,R3 votes; request alice put x a
        request bob put x b; run 500ms; show \(tab); omit details; stop "Look."
        """, size.0, size.1)
    driver.type(" ")
    #expect(driver.words(of: "header").contains("VIOLATED"), "\(driver.screenText)")
    #expect(driver.screenText.contains(#/R0 ★(◆| EQUIVOCATES| FAULTY)/#), "\(driver.screenText)")
  }

  @Test func `the diagram has only the phases that the lesson uses`() throws {
    var driver = try ScreenDriver(
      lesson: """
        cut PREPARE *>*; request alice get x; run 30ms; stop "Sent."; run 300ms; stop "Stuck."
        """)
    for headings in ["request", "request pre-prepare prepare"] {
      driver.type(" ")
      let layout = ClusterLayout(BodyLayout(driver.scene).tabContent, driver.scene)
      let diagram = ClusterDrawing(scene: driver.scene).fittedDiagram(in: layout.diagramRegion).0
      #expect(diagram.columns.map(\.kind) == [.request, .prePrepare, .prepare])
      #expect(
        driver.lines(of: "diagram")[0].split(separator: " ").joined(separator: " ") == headings)
    }
  }

  @Test func `the rounds of an answer are stops, and its outcome brings the controls back`() throws
  {
    var driver = try ScreenDriver("")
    driver.type("cO")
    let outcome = driver.text
    driver.type(" ")
    let count = try #require(driver.model.presentation.answer).stops.count
    for round in 1..<count {
      #expect(driver.words(of: "header") == "What if the primary R0 crashes? \(round) of \(count)")
      #expect(driver.words(of: "footer") == "space next ? help" && !driver.shows("Waiting"))
      #expect(!driver.words(of: "lesson").isEmpty && driver.lines(of: "timeline").isEmpty)
      driver.type(" ")
    }
    #expect(driver.text.prefix(80) == outcome.prefix(80) && driver.model.openOutcome != nil)
  }

  @Test func `big mode has the same layout, with the keys of free play`() throws {
    var driver = try ScreenDriver("", "run until prepared 1 at all correct")
    driver.type("+")
    #expect(driver.lines(of: "pages").isEmpty && driver.lines(of: "timeline").isEmpty)
    #expect(
      driver.logGrid.rows.allSatisfy { $0.lines.count == 2 && $0.words.contains("A prepared") })
    #expect(
      !driver.lines(of: "diagram").isEmpty && driver.words(of: "footer").contains("c crash R0"))
  }
}
