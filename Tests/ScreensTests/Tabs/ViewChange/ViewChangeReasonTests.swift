import Cells
import Evidence
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The view-change table shows why` {
  private typealias Situation = ViewChangeSituation

  @Test func `a gap has no certificate, and gets the null request`() throws {
    try ScreenDriver(pressing: Situation.gap, "g g").expect(
      "min-s = 0 max-s = 3", "R2 timed out A in view 0 ✓ B pre-prepared C in view 0",
      "3 certificates no certificate 1 certificate", "NEW-VIEW (O) A null request C")
  }

  @Test func `a certificate that a later view beats is faint`() throws {
    let driver = try ScreenDriver(pressing: Situation.rivals, "g down g")
    driver.expect("▼ highest view", "NEW-VIEW (O) B")
    #expect(try !driver.roles(inRowWith: "A prepared in view 0").contains(.preparedCell))
    #expect(try driver.roles(inRowWith: "B prepared in view 1").contains(.preparedCell))
  }

  @Test func `a certificate outside V is faint`() throws {
    let driver = try ScreenDriver(pressing: #"\ 2 g g % g down g"#)
    driver.expect("R2 not in V A prepared in view 0", "▼ no certificate", "min-s = max-s = 0")
    #expect(try !driver.roles(inRowWith: "R2 not in V").contains(.preparedCell))
  }

  @Test func `the checkpoint has a column if a replica is behind it`() throws {
    try ScreenDriver(pressing: Situation.laggard, "down g g").expect(
      "min-s = 5 max-s = 6", "R2 timed out 5 checkpointed F prepared in view 0",
      "R3 timed out 0 · ·", "checkpoint 2 certificates", "NEW-VIEW (O) · F",
      "R3 is behind checkpoint 5, and must fetch its state.")
  }

  @Test(arguments: ["", " auth=macs"])
  func `a full log names its rules and its bounds`(settings: String) throws {
    var driver = try ScreenDriver("clients=10 W=10" + settings, "cut CHECKPOINT *>*")
    for n in 1...10 { driver.command("advance all prepared \(n)") }
    driver.type("%")
    driver.pressKeys(settings.isEmpty ? "g g" : "g g g g")
    driver.expect("◄ 1 more", "NEW-VIEW", "B C D E F G H I J")
    driver.expect(settings.isEmpty ? "each: 3 certificates" : "each: 3 claims")
    driver.expect(settings.isEmpty ? "min-s = 0 max-s" : "h = 0")
  }

  @Test func `on a large screen, the cells are as large as those of the logs`() throws {
    var driver = try ScreenDriver(pressing: Situation.crashedPrimary, "g g")
    driver.resize(120, 36)
    func preparedArea() -> Int {
      let screen = draw(driver.model, driver.size)
      return (0..<36).flatMap(screen.row).count { $0.style.role == .preparedCell }
    }
    let tableArea = preparedArea()
    driver.pressKeys("U U U C")
    #expect(preparedArea() > 100 && tableArea >= preparedArea())
  }

  @Test(arguments: [(80, 24), (120, 36)])
  func `no cell moves while the view changes`(columns: Int, rows: Int) throws {
    var driver = try ScreenDriver("", "load 200ms", "run 900ms")
    driver.resize(columns, rows)
    driver.type("%")
    func layout() throws -> [Int] {
      let lines = driver.lines(of: "page")
      let y = try #require(lines.firstIndex { $0.hasPrefix(" VIEW-CHANGE") })
      let lastY = try #require(lines.firstIndex { $0.hasPrefix(" R3") })
      return [y, lastY, lines[y].prefix { $0 != "│" }.hashValue]
    }
    let first = try layout()
    var columnCounts: Set<Int> = []
    for key in "down down down down g up up up up g g g g g g g g".split(separator: " ") {
      driver.pressKeys(String(key))
      #expect(try layout() == first, "\(draw(driver.model, driver.size).text)")
      let heading = try #require(driver.lines(of: "page").first { $0.hasPrefix(" VIEW-CHANGE") })
      columnCounts.insert(heading.matches(of: #/R\d/#).count)
    }
    #expect(columnCounts == [1, 2])
  }

  @Test(arguments: [Situation.gap, Situation.rivals, #"\ 2 g g %"#])
  func `a choice is explained wherever it is counted`(keys: String) throws {
    var driver = try ScreenDriver(pressing: keys)
    var mentionCount = 0
    for key in "g g up up g g g down g g".split(separator: " ") {
      driver.pressKeys(String(key))
      for (columns, rows) in [(80, 24), (200, 36)] {
        let text = driver.render(columns, rows).text.split(whereSeparator: \.isWhitespace).joined(
          separator: " ")
        guard let mention = text.firstRange(of: #/choice/#) else { continue }
        mentionCount += 1
        #expect(
          text[mention.lowerBound...].hasPrefix("choices of which VIEW-CHANGEs to use"), "\(text)")
      }
    }
    #expect(mentionCount > 0)
  }

  @Test func `the outcome says that the new primary fetches a request`() throws {
    try ScreenDriver(pressing: #"\ 1 x G G G % O"#).expectPhrases(["and R1 fetches it."])
  }
}
