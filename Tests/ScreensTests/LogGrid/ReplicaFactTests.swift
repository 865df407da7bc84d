import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The facts about a replica` {
  @Test(
    arguments: [
      ("R1 values", "x = a"), ("R1 timeout", "timeout 2s"), ("R1 timers", "timer ■"),
      ("R0 timers", "timer off"), ("R1 links", "slow +100ms to R2"),
      ("R1 event", "sent COMMIT for B at seq 2"),
    ], [(80, 24), (120, 36), (44, 16)])
  func `a stop writes what it points at beside or below the logs`(
    pointer: (target: String, text: String), size: (Int, Int)
  ) throws {
    var driver = try ScreenDriver(
      lesson: """
        request alice append x a; run until alice/1 accepted; delay R1>R2 100ms
        request alice get x; run until R1 prepared 2; stop "Before."
        point \(pointer.target); stop "Look."
        """, size.0, size.1)
    driver.type(" ")
    let before = driver.logGrid
    #expect(!before.screen.text.contains(pointer.text))
    driver.type(" ")
    #expect(driver.highlightedText.contains(pointer.text), "\(driver.screenText)")
    #expect(driver.logGrid.rows.map(\.y) == before.rows.map(\.y))
    #expect(size.0 < 80 || !driver.lines(of: "diagram").isEmpty)
  }

  @Test func `selecting a replica puts its facts in the legend's place, until Esc`() throws {
    var driver = try ScreenDriver(
      "", "run until alice/1 accepted", "request alice get x", "run until R1 prepared 2")
    let screen = driver.text
    driver.type("0")
    #expect(driver.words(of: "log legend").hasPrefix("R0 ") && driver.model.notice == nil)
    driver.press(.escape)
    #expect(driver.text == screen)
    driver.type("1")
    let facts = driver.words(of: "log legend")
    #expect(facts.hasPrefix("R1 1 of 3 COMMITs x = a sent COMMIT for B at seq 2 timer"), "\(facts)")
  }

  @Test func `a backup counts the VIEW-CHANGEs that it has`() throws {
    let driver = try ScreenDriver("", "crash R0", "step 46")
    #expect(driver.facts(ofReplica: 2).contains("2 of 3 VIEW-CHANGEs"))
    #expect(driver.facts(ofReplica: 2).contains("got VIEW-CHANGE for view 1 from R1"))
  }

  @Test func `the values command shows each replica's stored values in free play`() throws {
    var driver = try ScreenDriver("", "run 1s", "values on")
    #expect(driver.logGrid.rows.allSatisfy { $0.words.hasSuffix("x = a") }, "\(driver.text)")
    driver.command("values off")
    #expect(!driver.shows("x = a"))
  }

  @Test func `the state window has the timers, the links, the votes and the recent events`() throws
  {
    var driver = try ScreenDriver("", "delay R1>R2 100ms", "run until R1 prepared 1")
    let state = driver.state(ofReplica: 1)
    for text in [
      "timeout 2s", "view-change expires at", "links", "seq 1 A prepared; 1 of 3 COMMITs",
      "got PRE-PREPARE for A at seq 1 from R0",
    ] {
      #expect(state.contains(text), "\(text): \(state)")
    }
    driver.command("log R1")
    driver.expect("State of R1", "sent COMMIT for A at seq 1")
  }

  @Test func `a recent event says why a message was not counted`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("e")
    driver.press(.right, times: 9)
    #expect(driver.state(ofReplica: 1).contains("got PREPARE for B at seq 1 from R3: "))
    driver = try ScreenDriver("", "crash R0", "cut NEW-VIEW *>*")
    driver.pressKeys(") ) )")
    #expect(driver.state(ofReplica: 1).contains(#/rejected \S+ .*view/#))
  }
}
