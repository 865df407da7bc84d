import Cells
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `Replicas on the Cluster tab` {
  @Test(arguments: Sweep.sample(4..<16) + [16])
  func `the Cluster tab shows the log, view and watermarks of every replica, for 4 to 16 replicas`(
    _ replicaCount: Int
  ) throws {
    var driver = try ScreenDriver("n=\(replicaCount)", "run until pre-prepared 1 at all correct")
    for (columns, rows) in [(44, 16), (60, 18), (80, 24), (120, 36), (200, 60)] {
      // Two grids side by side are too narrow for the watermarks.
      guard replicaCount + 6 <= rows else { continue }
      driver.resize(columns, rows)
      #expect(driver.logGrid[1].count { $0 == "A−" || $0 == "A=" } == replicaCount)
      for row in driver.logGrid.rows {
        #expect(row.label.contains(#/v0|view 0/#), "\(columns)x\(rows): \(row.line)")
        #expect(row.words.contains(#/h=0.*H=10|0-10/#), "\(columns)x\(rows): \(row.line)")
      }
    }
  }

  @Test(arguments: ["", "O", "c Z Z", "a"])
  func `seven replicas get a diagram at 80x24, with a row for each lane`(keys: String) throws {
    var driver = try ScreenDriver("n=7")
    driver.pressKeys(keys)
    let lanes = (0..<7).compactMap { driver.pane(of: ReplicaID($0), 80, 24)?.y }
    #expect(lanes.count == 7 && lanes == Array(lanes[0]..<lanes[0] + 7), "\(driver.text)")
    #expect(driver.words(of: "clients").hasPrefix("alice") && driver.logGrid.rows.count == 7)
    #expect(driver.words(of: "diagram").contains("request"), "\(driver.text)")
  }

  @Test func `a replica added by reconfiguration gets a log on the Cluster tab`() throws {
    let driver = try ScreenDriver("spare=1 K=4 L=8", "request admin members 0: +R4", "run 3s")
      .withTallLogs
    #expect(driver.logGrid.rows[4].words.contains(#/^R4 .* backup/#))
  }

  @Test func `a vote tally such as "10/11" never shows more votes than are needed`() throws {
    var driver = try ScreenDriver("n=16", "run until R12 prepared 1")
    for key in "QCy" {
      driver.press(.character(key))
      driver.model.inspectReplica(ReplicaID(12))
      let tallies = driver.text.split(separator: "\n")[2..<20].joined(separator: "\n").matches(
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

  @Test func `a request has the same colour on every tab`() throws {
    var driver = try ScreenDriver("", "run 1s", "request bob append x b", "run until R1 prepared 2")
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
      #expect(grid.rows[1].words.contains(" prepared") && grid.rows[3].words.contains("pre-prep"))
      #expect(grid.rows[1].words.contains(#/■·* 1.7s/#) && grid.rows[0].words.contains("H=4"))
    }
  }

  @Test func `the details wait behind a key`() throws {
    var driver = try ScreenDriver("", "run 400ms", "request bob append x b", "step 9")
    #expect(
      !driver.shows("seed 1") && driver.lines(of: "next").isEmpty)
    // On a small screen, the # key shows more detail, such as the messages in flight.
    driver.type("#")
    #expect(
      driver.shows("seed 1") && driver.shows(" next ")
        && driver.words(of: "in flight").contains("#"))
  }

  @Test func `the Compare tab shows the replicas, message diagram and violations of each protocol`()
    throws
  {
    var driver = try ScreenDriver("", "crash R0", "run 3290ms")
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
    )
    driver.type("B")
    #expect(
      driver.model.world.violations.isEmpty
        && driver.words(of: "header").hasSuffix("VIOLATED in VR, Multi-Paxos"))
  }
}
