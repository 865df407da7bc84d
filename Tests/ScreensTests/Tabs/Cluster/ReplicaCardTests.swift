import Cells
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `Replica panes and rows on the Cluster tab` {
  @Test(arguments: Sweep.sample(4..<16) + [16])
  func `the Cluster tab shows every replica and its phase, for 4 to 16 replicas`(
    _ replicaCount: Int
  ) throws {
    var driver = try ScreenDriver("n=\(replicaCount)", "run until pre-prepared 1 at all correct")
    for (columns, rows) in [(60, 18), (80, 24), (120, 36), (200, 60)] {
      driver.resize(columns, rows)
      #expect(driver.logGrid[1].count { $0 == "A−" || $0 == "A=" } == replicaCount)
      // The smallest screen has room only for the logs of a large cluster.
      for id in driver.model.world.machines where rows > 18 || replicaCount < 12 {
        let paneText = driver.withCards.words(of: "\(id)")
        #expect(
          paneText.contains("\(id) ") && paneText.contains("prepared") && !paneText.contains("…"),
          "\(columns): \(paneText)")
      }
    }
  }

  @Test func `a replica added by reconfiguration gets a pane on the Cluster tab`() throws {
    let driver = try ScreenDriver("spare=1 K=4 L=8", "request admin members 0: +R4", "run 3s")
      .withCards
    #expect(driver.words(of: "R4").contains("R4 backup"))
  }

  @Test func `a vote tally such as "10/11" never shows more votes than are needed`() throws {
    var driver = try ScreenDriver("n=16", "run until R12 prepared 1").withCards
    for key in "CQCzy" {
      driver.press(.character(key))
      let tallies = driver.text.split(separator: "\n")[2..<19].joined(separator: "\n").matches(
        of: #/(\d+)(?:/| of )(\d+)/#)
      #expect(!tallies.isEmpty)
      for tally in tallies where tally.2 != "2" {
        #expect(
          ["6", "10", "11"].contains(tally.2) && Int(tally.1) ?? 0 <= Int(tally.2) ?? 0,
          "\(driver.text)")
      }
      driver.press(.step, times: 20)
    }
  }

  @Test
  func `a crashed primary's pane is dimmed while a backup's pane counts VIEW-CHANGE messages`()
    throws
  {
    let driver = try ScreenDriver("", "crash R0", "step 46").withCards
    #expect(
      driver.words(of: "R2").contains("VIEW-CHANGE v1 R1")
        && driver.words(of: "R2").contains("view-changes ●●○"))
    let screen = driver.render(80, 24)
    #expect((9..<17).allSatisfy { screen[1, $0].style == Style(.frame) })
  }

  @Test func `a request has the same colour on every tab`() throws {
    var driver = try ScreenDriver("", "run 1s", "request bob append x b", "run until R1 prepared 2")
      .withCards
    for tab in "CNDLQMB" {
      driver.press(.character(tab))
      let colouredCells = driver.render(100, 30).cells.filter {
        [.requestA, .requestB, .requestC, .requestD].contains($0.style.role)
      }
      #expect(
        Set(colouredCells.filter { $0.glyph == "B" }.map(\.style.role)) == [.requestB], "\(tab)")
    }
  }

  @Test
  func `the enlarged layout shows which of two conflicting requests each backup accepted`()
    throws
  {
    var driver = try ScreenDriver(
      "K=2 L=4 W=4 seed=3", "equivocate R0 alice/1>R1,R2 bob/1>R3", "request bob append x b",
      "run 570ms")
    driver.type("+")
    for (columns, rows) in BigModeTests.sizes {
      driver.resize(columns, rows)
      let grid = driver.logGrid
      #expect(grid.heading.contains(#/1≠|1 CONFLICT/#), "\(driver.render(columns, rows).text)")
      #expect(grid[1].dropFirst() == ["A=", "A=", "B−"])
      guard rows >= 24 else { continue }
      #expect(grid.rows[1][1]?.details.contains("prepared") == true)
      #expect(grid.rows[3][1]?.details.contains("pre-prepared") == true)
      #expect(grid.rows[1].words.contains(#/■·* 1.7s/#) && grid.rows[0].words.contains("H=4"))
    }
  }

  @Test func `a large screen keeps the network behind a key, and gives the cards more rows`()
    throws
  {
    var driver = try ScreenDriver("", "run 400ms", "request bob append x b", "step 9").withCards
    #expect(
      !driver.shows("seed 1") && driver.lines(of: "next").isEmpty
        && driver.lines(of: "network").isEmpty)
    // On a small screen, the # key shows more detail, such as the messages in flight.
    driver.type("#")
    #expect(
      driver.shows("seed 1") && driver.shows(" next ")
        && driver.words(of: "in flight").contains("#"))
    driver.type("#")
    driver.resize(120, 36)
    let height = driver.lines(of: "R1").count
    driver.type("/")
    #expect(driver.words(of: "network").contains("◄p"))
    driver.type("/")
    #expect(
      driver.lines(of: "network").isEmpty && driver.words(of: "diagram").contains("pre-prepare"))
    driver.resize(200, 60)
    #expect(driver.lines(of: "network").isEmpty && !driver.lines(of: "diagram").isEmpty)
    #expect(driver.withCards.lines(of: "R1").count > height)
  }

  @Test func `the Compare tab shows the replicas, message diagram and violations of each protocol`()
    throws
  {
    var driver = try ScreenDriver("", "crash R0", "run 3290ms").withCards
    driver.type("B")
    for (name, count) in [("PBFT", 4), ("VR", 3), ("Multi-Paxos", 3)] {
      let paneText = driver.words(of: name)
      #expect(
        paneText.contains("R0 ✗ CRASHED") && (0..<count).allSatisfy { paneText.contains("R\($0) ") }
      )
      #expect(paneText.unicodeScalars.contains { Braille.codePoints.contains($0.value) })
    }
    driver = try ScreenDriver(
      "", "equivocate R0 alice/1>R1 bob/1>R2 votes", "request bob append x b", "run 1s"
    ).withCards
    driver.type("B")
    #expect(
      driver.model.world.violations.isEmpty
        && driver.words(of: "header").hasSuffix("VIOLATED in VR, Multi-Paxos"))
  }
}
