import Cells
import Evidence
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The diagram of a whole request` {
  @Test(arguments: [
    ("c", "request 1s resend 2s view-change new-view pre-prepare prepare commit reply"),
    ("d", "request pre-prepare 0.6s late prepare commit reply 0.4s late"),
    (
      "e",
      "request pre-prepare prepare commit 0.7s resend 1s view-change new-view pre-prepare prepare commit reply"
    ),
  ])
  func `it has a column for each round and wait`(key: String, headings: String) throws {
    var driver = try ScreenDriver("")
    driver.resize(140, 30)
    driver.type(key + "OD")
    #expect(driver.words(of: "page").hasPrefix(headings))
  }

  @Test(arguments: [("c", "request"), ("e", "pre-prep"), ("nnnnnnnnnc", "request")], ["␛", "D"])
  func `folding keeps the fault and the view change`(question: (String, String), tab: String) throws
  {
    var driver = try ScreenDriver("")
    try driver.ask(question.0 + "O" + tab)
    let headings = driver.lines(of: tab == "D" ? "page" : "diagram")[0]
    #expect(
      [question.1, "view-ch", "new-view", "reply"].allSatisfy { headings.contains($0) },
      "\(driver.text)")
  }

  @Test func `a restarted replica catches up in columns of its own, with its quorums`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("cO␛cO")
    let (diagram, node) = (driver.model.shownDiagram, Principal.replica(ReplicaID(0)))
    let outage = diagram.span(of: try #require(diagram.outages.first), on: .phases)
    let received = diagram.arrows.filter { $0.to == node && $0.status.hasArrived }
    #expect(received.count { $0.message.kind == .commit } >= 2)
    for arrow in received + diagram.arrows.filter({ $0.from == node }) {
      #expect(diagram.span(of: arrow, on: .phases).upperBound > outage.upperBound)
    }
    for arrow in diagram.arrows where arrow.status == .lost(.crashed) {
      #expect(diagram.span(of: arrow, on: .phases).lowerBound < outage.upperBound)
    }
  }

  @Test(arguments: [("run until alice sent REQUEST >= 2", true), ("run 900ms", false)])
  func `a crash is drawn on its side of a timeout, even at the same time`(
    run: String, isAfterTimeout: Bool
  ) throws {
    let driver = try ScreenDriver("", "cut alice>R0; drop #1", run, "crash R2", "run 200ms")
    let diagram = driver.model.shownDiagram
    let outage = diagram.span(of: try #require(diagram.outages.first), on: .phases)
    let resend = try #require(diagram.columns.firstIndex { $0.content == .resend })
    #expect((outage.lowerBound >= diagram.span(ofColumn: resend).lowerBound) == isAfterTimeout)
  }

  @Test func `it says what a Byzantine replica or a large cluster leaves out`() throws {
    var (small, large) = (try ScreenDriver(""), try ScreenDriver("n=7"))
    small.type("eZZZ")
    small.expect("= withheld")
    large.type("c1cOD")
    large.expect("only votes to or from R2")
  }

  @Test func `a relay that is withheld in a later view leaves the first column unmarked`() throws {
    var driver = try ScreenDriver("")
    driver.type("eO")
    let diagram = driver.model.shownDiagram
    let marked = diagram.arrows.filter { diagram.withheld.map(\.besideArrow).contains($0.id) }
    #expect(Set(marked.map(\.message.kind)) == [.prepare, .commit, .reply, .viewChange])
  }

  @Test(arguments: [(80, 24), (120, 36), (200, 60)])
  func `a proposal's letter reaches a backup's line only when it arrives`(columns: Int, rows: Int)
    throws
  {
    var driver = try ScreenDriver("")
    driver.resize(columns, rows)
    driver.type("eZ")
    for arrivalCount in 0...3 {
      let lines = driver.lines(of: "diagram").filter { $0.contains("───") }
      #expect(lines.count { $0.contains(#/[AB]/#) } == arrivalCount, "\(driver.text)")
      driver.press(.right)
    }
  }

  @Test func `a slow replica's PREPAREs and COMMITs end in different columns`() throws {
    var driver = try ScreenDriver("")
    driver.type("2c3dO")
    let diagram = driver.model.shownDiagram
    let votes = diagram.arrows.filter {
      $0.from == .replica(ReplicaID(3)) && $0.to == .replica(ReplicaID(1))
    }
    #expect(votes.map(\.message.kind) == [.prepare, .commit])
    #expect(Set(votes.map(diagram.endColumn)).count == 2)
  }

  @Test func `at 80x24 a label has a name and a phase, and a click selects it`() throws {
    var driver = try ScreenDriver("")
    driver.type("cZZZZZ")
    #expect(driver.words(of: "R2") == "R2 A pre-prep.")
    try expectGolden(driver.render(80, 24), "rounds-crash-80x24")
    try driver.click(on: "R3   A pre-prep.")
    #expect(driver.model.selection == .replica(ReplicaID(3)))
    try driver.click(on: "•")
    #expect(driver.model.cursor.focus == .messages)
    try driver.click(on: "alice")
    #expect(driver.model.cursor.client == ClientID(0))
    driver.type("/")
    #expect(driver.lines(of: "diagram").isEmpty)
    driver.type("/i")
    try expectGolden(driver.render(80, 24), "rounds-crash-80x24-ascii")
  }

  @Test func `a large cluster has the diagram only on a large screen`() throws {
    var driver = try ScreenDriver("n=10")
    #expect(driver.lines(of: "diagram").isEmpty)
    driver.resize(120, 36)
    driver.expect("pre-prepare prepare commit")
  }
}
