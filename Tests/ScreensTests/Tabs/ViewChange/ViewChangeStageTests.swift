import Cells
import Evidence
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The stages of a view change` {
  private typealias Situation = ViewChangeSituation

  /// Presses `g` until the strip has no present stage, and returns the stages on the way.
  private func stepThrough(_ driver: inout ScreenDriver) throws -> [String] {
    var stages: [String] = []
    while let stage = driver.presentStage {
      stages.append(stage)
      driver.type("g")
      try #require(driver.model.notice?.isError != true && stages.count < 40, "\(driver.text)")
    }
    return stages
  }

  @Test(arguments: [
    ("", Situation.crashedPrimary, 3, "O"), ("", Situation.gap, 3, "O"),
    ("", Situation.rivals, 3, "O"), ("", Situation.laggard + " down", 3, "O"),
    ("auth=macs", Situation.crashedPrimary, 3, "X"), ("auth=macs", Situation.gap, 3, "X"),
    ("n=7", Situation.gap, 5, "O"), ("tentative=on", Situation.crashedPrimary, 3, "O"),
  ])
  func `g goes through every stage, until the requests are executed`(
    settings: String, keys: String, quorum: Int, letter: String
  ) throws {
    var driver = try ScreenDriver(settings, pressing: keys)
    let time = driver.model.world.now
    let names = [
      "time out", "collect \(quorum) VIEW-CHANGEs", "compute \(letter)", "backups check", "resume",
    ]
    #expect(try stepThrough(&driver).uniqued() == names)
    driver.expect(names.map { "✓ " + $0 }.joined(separator: " "), "[done]")
    let world = driver.model.world
    let last = try #require(driver.model.viewChangeTable.sequences.last)
    #expect(world.machines.allSatisfy { world.isCrashed($0) || world.lastExecuted(of: $0) >= last })
    #expect(world.now == time)
  }

  @Test func `the keys also finish a view change that follows a run`() throws {
    var driver = try ScreenDriver("", "run 1s")
    driver.pressKeys("V % g g")
    #expect(driver.presentStage == "compute O")
    #expect(!driver.timeline().contains("…"))
    #expect(
      driver.viewChangeDetails.contains("VIEW-CHANGEs (done), compute O (now), backups check,"))
    #expect(try stepThrough(&driver).last == "resume")
  }

  @Test func `each press takes the re-proposed requests one phase further`() throws {
    var driver = try ScreenDriver(pressing: Situation.crashedPrimary, "g g g g")
    driver.expect("log in view 1 A pre-prepared [next: PREPAREs]")
    driver.type("g")
    driver.expect("log in view 1 A prepared [next: COMMITs]", "R1, R2 and R3 have prepared A")
    driver.type("g")
    driver.expect("log in view 1 A executed [done]")
    driver.type("U")
    driver.expect("log in view 1 A prepared [next: COMMITs]")
  }

  @Test func `the outcome after the last press is about the whole view change`() throws {
    var driver = try ScreenDriver(pressing: Situation.crashedPrimary)
    _ = try stepThrough(&driver)
    driver.type("O")
    driver.expectWholeOutcome(["alice gets a result", "A keeps seq 1"])
    let stops = driver.model.answerStops(ofQuestion: 1)
    #expect(stops.first?.title?.contains("the view changes") == true)
    driver.type("U")
    #expect(driver.model.world.highestViews.requested == View(0))
  }

  @Test func `a request that has lost its number is resumed at its new one`() throws {
    var driver = try ScreenDriver(pressing: #"\ G \ G G % g g"#)
    driver.expect("NEW-VIEW (O) null request B", "R1 proposes it again at seq 3.")
    _ = try stepThrough(&driver)
    #expect(driver.model.world.lastExecuted(of: ReplicaID(2)) == SequenceNumber(3))
  }

  @Test func `a message that is held back stays in flight`() throws {
    var driver = try ScreenDriver(pressing: Situation.gap, "g g")
    driver.command("hold every COMMIT *>R3")
    _ = try stepThrough(&driver)
    let executed = driver.model.world.machines.map {
      driver.model.world.lastExecuted(of: $0).number
    }
    #expect(executed == [4, 4, 4, 1])
  }

  @Test func `a session reopens with the resumed requests selected`() throws {
    let driver = try ScreenDriver(pressing: Situation.crashedPrimary, "g g g g")
    var screen = ShownScreen(tab: "view-change", replica: ReplicaID(0))
    driver.model.tabs[ViewChangeTab.self].save(to: &screen, in: driver.model)
    var tab = ViewChangeTab()
    tab.restore(screen, in: driver.model)
    #expect(tab.tableSelection == .resumption)
  }
}
