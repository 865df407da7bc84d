import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `What the screen leaves out` {
  private func driver(_ keys: String, _ columns: Int = 80, _ rows: Int = 24) throws -> ScreenDriver
  {
    var driver = try ScreenDriver("")
    driver.resize(columns, rows)
    try driver.ask(keys)
    return driver
  }

  @Test(arguments: [80, 200])
  func `the bar has five tabs and the current one`(columns: Int) throws {
    #expect(
      try driver("", columns).words(of: "pages")
        == "Cluster View change Quorums Network Start @ more…"
    )
    #expect(try driver("L", columns).words(of: "pages").hasSuffix("Start Ladder @ more…"))
  }

  @Test func `a click on more lists the other tabs with their keys`() throws {
    var driver = try driver("")
    try driver.click(on: "more…")
    #expect(driver.model.tab == .cluster)
    driver.expect("D Diagram", "L Ladder", "M Message", "R Rules", "T Timeline", "B Compare")
    var (byKey, byEnter) = (driver, driver)
    byKey.type("T")
    byEnter.press(.down, .enter)
    try driver.click(on: "Rules")
    #expect([driver, byKey, byEnter].map(\.model.tab) == [.rules, .timeline, .ladder])
    #expect([driver, byKey, byEnter].allSatisfy { $0.model.tabTakesKeys })
  }

  @Test func `messages are short marks on their links, and only the selected one has a label`()
    throws
  {
    var driver = try driver("ZZZN")
    #expect(driver.network.labels.count == driver.model.world.inFlight.count)
    #expect(driver.network.labels.allSatisfy { $0.region.columns == 2 })
    driver.expect("p = PREPARE", "c = COMMIT")
    driver.press(.down)
    let labels = driver.network.labels.filter { $0.region.columns > 2 }
    #expect(labels.map { $0.message?.id } == [driver.model.cursor.selectedMessageID])
    #expect(labels[0].spans.text.contains("[PREPARE A R"))
  }

  @Test func `a slow link keeps its label among many messages`() throws {
    try driver("N/dnnnZZ").expect("slow +500ms")
  }

  @Test func `the View change tab uses words, and only the new primary's column`() throws {
    var driver = try driver(#"O␛\\G\2gg%gg"#)
    driver.expect(
      "R2 timed out A in view 0 ✓ B pre-prepared C in view 0 arrived",
      "R3 not in V A in view 0 ✓ B pre-prepared · in flight",
      "R2: in flight R3: in flight")
    #expect(!driver.words(of: "page").contains(#/[−≡●]/#))
    let sentences = (driver.lines(of: "page") + driver.lines(of: "commentary")).filter {
      $0.contains(#/\. *$/#)
    }
    #expect(sentences.count == 4)
    #expect(!driver.lines(of: "page")[3].contains("R0"))
    driver.type("#")
    #expect(driver.lines(of: "page")[3].contains("R0"))
  }

  @Test func `a backup's column appears when it is selected or has a fault`() throws {
    var driver = try driver("O␛%")
    func headings() -> String { driver.lines(of: "page")[3] }
    #expect(!headings().contains("to R2"))
    driver.press(.tab)
    #expect(headings().contains("to R2") && !headings().contains("to R3"))
    driver.type("x3")
    #expect(headings().contains("to R2") && driver.words(of: "page").contains("lost"))
  }

  @Test(arguments: [(80, 24), (120, 36)])
  func `generated names, the state hash and the seed need the Timeline tab or the details`(
    columns: Int, rows: Int
  ) throws {
    var driver = try driver("", columns, rows)
    for keys in ["", "cO", "U", "eO", "U", "Z"] {
      try driver.ask(keys)
      let text = driver.render(columns, rows).text
      #expect(!text.contains(#/no-crash|no-equiv|\bmain\b|seed \d|~[0-9a-f]{4}/#), "\(text)")
    }
    driver.type("#")
    #expect(driver.timeline(columns, rows).contains(#/^ no-.* ~[0-9a-f]{4} seed 1/#))
    driver.type("#T")
    driver.expect("no-crash-R0", "no-equivocate-R0")
  }

  @Test(arguments: ["dc", "dc1c2e", "N/d/xCc."], [44, 60, 80, 120])
  func `the header always says whether the cluster runs`(keys: String, columns: Int) throws {
    #expect(
      try driver(keys, columns).words(of: "header").contains(
        keys.hasSuffix(".") ? "running" : "paused"))
  }

  @Test func `the header names no epoch before a reconfiguration`() throws {
    for cluster in ["n=16 auth=macs", "spare=1"] {
      let header = try ScreenDriver(cluster, "partition R0 R1 | R2 R3").words(of: "header")
      #expect(!header.contains(#/e0|epoch/#), "\(header)")
    }
  }

  @Test func `a fault has the same word beside the log and on the lane`() throws {
    let driver = try driver("eO␛", 120, 36)
    #expect(driver.logGrid.rows[0].lines[1].hasPrefix("EQUIVOCATES"))
    #expect(driver.words(of: "R0") == "R0 ◆ EQUIVOCATES")
  }

  @Test func `the Quorums tab leaves no row blank while it hides votes`() throws {
    for rows in 22...25 {
      let lines = try driver("cZZZZQ", 80, rows).lines(of: "page").map(\.trimmed)
      let table = lines.prefix { !$0.hasPrefix("now") }
      #expect(table.count { $0.hasPrefix("R3") } == 2 || !table.contains(""), "\(lines)")
    }
  }

  @Test(arguments: ["", "Z", "ZZZ", "ZZZ/", "cZZ", "cO␛", "ZZZN", "ZZZQ", "cZZZZV"])
  func `the marks that new users did not understand are gone`(keys: String) throws {
    let driver = try driver(keys)
    #expect(
      !driver.text.contains(#/replies ○|key:|append x a|T ?\d\.\ds| \+\d+ R/#),
      "\(driver.text)")
    let bar = driver.timeline().drop { $0 != "├" }.replacing("view 1", with: "")
    #expect(!bar.contains { $0.isLetter || $0.isNumber })
  }

  @Test func `a lane's status is level with the lane`() throws {
    let driver = try driver("ZZZ")
    for id in driver.model.world.machines {
      let line = try #require(driver.text.split(separator: "\n").last { $0.hasPrefix(" \(id)") })
      #expect(
        line.contains("A prepared") && line.contains("─") && driver.lines(of: "\(id)").count == 1)
    }
  }
}
