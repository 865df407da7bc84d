import Cells
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `An outcome is a caption` {
  /// Checks that the caption covers nothing, and that its verdict and the rest can be read.
  private func checkCaption(_ driver: ScreenDriver, _ context: String) throws {
    let shown = try #require(driver.model.openOutcome?.shown, "\(context)\n\(driver.text)")
    let (screen, all) = (draw(driver.model, driver.size), parts(of: driver.model, driver.size))
    let comment: Comment = "\(context)\n\(screen.text)"
    #expect(all.allSatisfy { !$0.isOverlay }, comment)
    expectDisjoint(all, driver.size, context)
    for part in all where !part.region.isEmpty {
      var alone = CellBuffer(size: driver.size)
      part.draw(&alone)
      #expect(alone.lines(of: part.region) == screen.lines(of: part.region), comment)
    }
    #expect(driver.lines(of: "outcome").count + driver.lines(of: "commentary").count <= 4, comment)
    let caption = driver.outcomeWords
    #expect(caption.hasPrefix(String(shown.sentences[0].prefix(60))), comment)
    guard caption != shown.sentences.joined(separator: " ") else { return }
    var opened = driver
    opened.type("y")
    let window = try #require(opened.model.window as? EvidenceWindow)
    let lines = window.lines(for: BodyLayout(opened.scene).tabArea, opened.scene)
    #expect(
      lines.map(\.text).joined(separator: " ").containsWords(
        shown.sentences.joined(separator: " ")), comment)
  }

  /// Checks that each replica has a row of its own in the logs, or is named in a folded one.
  private func checkLogs(_ driver: ScreenDriver, _ context: String) {
    guard driver.model.tab == .cluster else { return }
    let screen = draw(driver.model, driver.size)
    let rows = parts(of: driver.model, driver.size).filter { $0.name == "logs" }.flatMap {
      screen.lines(of: $0.region).dropFirst().filter { $0.contains(#/^(R\d|\d+ replicas)/#) }
    }
    let counts = rows.map { row -> Int in
      if let match = row.prefixMatch(of: #/(\d+) replicas/#) { return Int(match.1) ?? 0 }
      let ranges = row.matches(of: #/R(\d+)(?:-R(\d+))?/#)
      return max(ranges.reduce(0) { $0 + (Int($1.2 ?? $1.1) ?? 0) - (Int($1.1) ?? 0) + 1 }, 1)
    }
    #expect(counts.reduce(0, +) == driver.model.totalReplicaCount, "\(context)\n\(screen.text)")
  }

  @Test func `no entry of the menu draws its outcome over a log or a picture`() throws {
    try ScreenDriver.forEachOutcomeOfMenu { name, driver in
      for (columns, rows) in Sweep.sample([(80, 24), (120, 36), (44, 16)], offset: name.count) {
        driver.resize(columns, rows)
        try checkCaption(driver, name)
        checkLogs(driver, name)
      }
    }
  }

  @Test func `after a repaired fork, every log and both quorums are visible`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("btwo byz\nObR0 and R1 honest\nO")
    try checkCaption(driver, "fork")
    let logs = driver.lines(of: "logs")
    #expect(logs.count == 5 && logs[3].contains("A !executed") && logs[4].contains("B !executed"))
    #expect(driver.words(of: "quorums").hasPrefix("Why R2 and R3 disagree at seq 1"))
  }

  @Test(arguments: [(80, 24), (120, 36)])
  func `the slash swaps the quorums with the diagram, and the outcome stays`(
    columns: Int, rows: Int
  ) throws {
    var driver = try ScreenDriver("")
    driver.resize(columns, rows)
    driver.type("eO")
    let (logs, caption) = (driver.lines(of: "logs"), driver.outcomeWords)
    #expect(driver.lines(of: "diagram").isEmpty && driver.words(of: "footer").contains("/ diagram"))
    driver.type("/")
    #expect(driver.lines(of: "quorums").isEmpty && driver.words(of: "diagram").contains("new-view"))
    #expect(driver.lines(of: "logs") == logs && driver.outcomeWords == caption)
    try driver.click(on: "/ quorums")
    #expect(driver.words(of: "quorums").hasPrefix("Why A and B cannot both prepare"))
  }

  @Test func `equal logs are folded to make room, and one that differs is not`() throws {
    var driver = try ScreenDriver("n=16", "crash R7")
    driver.type("eO")
    let names = driver.lines(of: "logs").dropFirst().map { row in
      row.prefix { $0 != "[" }.split(separator: " ").joined(separator: " ")
    }
    #expect(names == ["R0 ◆ v1", "R1-R6 R8-R15 v1", "R7 ✗ v0"], "\(driver.text)")
    #expect(!driver.lines(of: "quorums").isEmpty)
  }

  @Test func `quorums that do not fit are behind y`() throws {
    var driver = try ScreenDriver("")
    driver.resize(44, 16)
    driver.type("eO/")
    driver.expect("the quorums do not fit")
    driver.type("y")
    #expect(driver.wholeWindowText.containsWords("Why A and B cannot both prepare"))
  }
}
