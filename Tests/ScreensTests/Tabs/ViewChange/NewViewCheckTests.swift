import Cells
import Evidence
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens

@Suite struct `The class plays the new primary, and the backups check` {
  private typealias Situation = ViewChangeSituation

  /// Chooses the line of the actions menu that ends with some words.
  private func choose(_ words: String, in driver: inout ScreenDriver) throws {
    driver.press(.enter)
    let menu = try #require(driver.model.window as? ActionsMenu)
    let titles = menu.availableActions(in: driver.model.world).map(\.title)
    let index = try #require(titles.firstIndex { $0.hasSuffix(words) }, "\(titles)")
    driver.press(.down, times: index)
    driver.press(.enter)
  }

  @Test func `a backup's O stands below the O that it was sent`() throws {
    var driver = try ScreenDriver(pressing: Situation.gap, "g g")
    driver.expect("backups' check not yet")
    driver.type("g")
    driver.expect("NEW-VIEW (O) A null request C R0 computes O A null request C ✓ agrees")
  }

  @Test(arguments: [("null", "A null request null ✗"), ("B", "A null request B ✗")])
  func `Enter on an entry replaces it in every copy, and all backups reject that`(
    replacement: String, sentRow: String
  ) throws {
    var driver = try ScreenDriver(pressing: Situation.gap, "g g 0 up")
    #expect(driver.model.selection.name == "seq 3")
    try choose("replace C at seq 3 with \(replacement)", in: &driver)
    let alterations = [0, 2, 3].map { "alter NEW-VIEW R1>R\($0) v1 O 3 digest \(replacement)" }
    #expect(Set(driver.commands.suffix(4)) == Set(["misbehave R1 by-hand"] + alterations))
    driver.pressKeys("0 down g g g")
    driver.expect(
      "NEW-VIEW (O) \(sentRow) backups compute A null request C ✗ differs", "✗ backups check",
      "R0: rejected R2: rejected R3:[rejected]", "but V requires C")
    #expect(!driver.viewChangeDetails.contains("keeps seq"))
  }

  @Test func `one undo takes the lie back`() throws {
    var driver = try ScreenDriver(pressing: Situation.gap, "g g")
    try choose("replace A at seq 1 with null", in: &driver)
    driver.expect("R1 is Byzantine, and tries to replace A at seq 1 with null")
    driver.pressKeys("U g")
    driver.expect("✓ agrees", "A keeps seq 1")
    #expect(!driver.model.world.isFaulty(ReplicaID(1)))
  }

  @Test
  func `with MACs, the check stays on the screen when a rejection starts the next view change`()
    throws
  {
    var driver = try ScreenDriver("auth=macs", pressing: #"\ G G % g g g g"#)
    try choose("replace A at seq 1 with null", in: &driver)
    for _ in 0..<3 {
      driver.type("g")
      driver.expect("Change to view 1", "NEW-VIEW (X) null ✗", "A ✗ differs")
    }
    driver.press(.right)
    driver.expect("Change to view 2")
  }

  @Test func `without the rule, the backups accept the lie unchecked`() throws {
    var driver = try ScreenDriver("without=new-view-computed", pressing: #"\ G G % g g"#)
    try choose("replace A at seq 1 with null", in: &driver)
    driver.pressKeys("g g g")
    driver.expect("✗ not checked", "log in view 1")
  }

  @Test func `a lie in place of an executed request commits, and is not executed`() throws {
    var driver = try ScreenDriver("without=new-view-computed", pressing: #"\ G G G % g g"#)
    try choose("replace A at seq 1 with null", in: &driver)
    driver.pressKeys("g g g g g")
    driver.expect("log in view 1 null committed")
  }

  @Test(arguments: [("", "certificate", "g g"), ("auth=macs", "claim", "g g g g")])
  func `Enter on a VIEW-CHANGE hides a certificate, which no backup can notice`(
    settings: String, report: String, deliveries: String
  ) throws {
    var driver = try ScreenDriver(settings, pressing: #"\ 2 g g % down"#)
    try choose("hide its \(report) for A at seq 1", in: &driver)
    #expect(driver.commands.count { $0.hasSuffix("P 1 drop") } == 3)
    driver.pressKeys(deliveries + " g")
    driver.expect("R2 ◆ altered A not reported", "✓ agrees")
    #expect(driver.viewChangeDetails.contains("A is left out: R2 hides its certificate"))
  }

  @Test func `a message that has arrived everywhere offers no lie`() throws {
    let driver = try ScreenDriver(pressing: Situation.gap, "g g G 0 up")
    #expect(driver.model.selection.name == "seq 3")
    #expect(driver.model.offeredActions.allSatisfy { $0.commands.isEmpty })
  }

  @Test func `a web page has the stages, the rules, the bounds and the check`() throws {
    let driver = try ScreenDriver(pressing: Situation.gap, "g g g")
    let summary = try #require(driver.model.tabs[ViewChangeTab.self].summary(in: driver.scene))
    let grid = summary.grids[0]
    let rows = (grid.headings + grid.rows).map { $0.map(\.spans.text).joined(separator: " ") }
    let text = (summary.titleLines.map(\.text) + rows).joined(separator: " ")
    for words in [
      "✓ compute O ► backups check", "min-s = 0 max-s = 3", "C in view 0", "no certificate",
      "NEW-VIEW (O) A null request C", "R0 computes O A null request C",
    ] { #expect(text.containsWords(words), "\(words): \(text)") }
    #expect(summary.grids[1].rows.joined().contains { $0.spans.text == "✓ agrees" })
  }
}
