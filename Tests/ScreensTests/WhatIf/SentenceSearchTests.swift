import Cells
import Explanations
import GoldenSupport
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `The menu ranks whole sentences` {
  private func menu(_ text: String, in driver: ScreenDriver) -> WhatIfWindow {
    WhatIfWindow(about: driver.model.selection, in: driver.model, searching: text)
  }

  @Test(arguments: [
    ("a backup hides a prepared request in its view-change", "misbehave R3 hide-proofs"),
    ("two prepared certificates from different views", #"open "demos/rules/highest-view.pbft""#),
    ("there is no prepare round", #"open "demos/rules/prepare-round.pbft""#),
    ("the primary picks a huge sequence number", "misbehave R0 beyond-window"),
    ("the primary invents a request that no client sent", "misbehave R0 invent-request"),
  ])
  func `the right entry comes first`(text: String, firstLine: String) throws {
    #expect(menu(text, in: try ScreenDriver.withRuleDemos()).plan?.lines.first == firstLine)
  }

  @Test(arguments: [
    ("the client quickly resends its request", "duplicate REQUESTs from alice"),
    ("the client never quickly resends its request", "the client never resends its request"),
    (
      "sadly the primary crashes after sending its proposal",
      "the primary R0 crashes when R0 has proposed A"
    ),
    (
      "sadly the primary crashes before sending its proposal",
      "the primary R0 crashes just before R0 proposes A"
    ),
  ])
  func `a negation or a word of order changes the first entry`(text: String, words: String) throws {
    let driver = try ScreenDriver("")
    #expect(menu(text, in: driver).selectedItem?.words(in: driver.model.world) == words)
  }

  @Test(arguments: [
    ("R1 sneakily hides a certificate", "backup R1 hides prepared certificates"),
    ("the primary clumsily forgets its whole disk", "the primary R0 restarts with an empty disk"),
    (
      "the primary meanly leaves out pre-prepares to R2",
      "the primary R0 withholds PRE-PREPAREs from R2"
    ),
    ("the reply to alice gets lost on the way back", "lose replies to alice once"),
    ("replicas execute tentatively, like in section 5.1", "replicas execute tentatively"),
    ("the primary meanly ignores bob", "the primary R0 censors client bob"),
    (
      "R2 sadly votes for a wrong digest for 5 s",
      "backup R2 sends votes with a wrong digest to everyone for 5 s"
    ),
    (
      "the primary picks a huge sequence number after R1 has prepared",
      "the primary R0 proposes above the high watermark when R1 has prepared A"
    ),
    (
      "with 7 replicas, R5 sneakily hides a certificate",
      "with 7 replicas, backup R5 hides prepared certificates"
    ),
  ])
  func `replicas, numbers and the moment go into the fields of a guess`(text: String, words: String)
    throws
  {
    let driver = try ScreenDriver("")
    let menu = menu(text, in: driver)
    #expect(menu.selectedItem?.words(in: driver.model.world) == words)
    #expect(menu.listing.choices[0].unusedWords.allSatisfy { !$0.contains(#/\d|bob|alice/#) })
  }

  @Test func `a student's question has its entry among the first three`() throws {
    let driver = try ScreenDriver.withRuleDemos()
    let context = driver.model.questionContext
    let text = try Checkout.text(of: "Tests/ScreensTests/Golden/student-questions.tsv")
    let rows = text.split(separator: "\n").filter { !$0.hasPrefix("#") }
    #expect(rows.count > 30)
    for row in Sweep.sample(rows) {
      let columns = row.split(separator: "\t").map(String.init)
      let items = menu(columns[0], in: driver).items.prefix(3)
      let commands = items.map { $0.plan(in: context).lines.joined(separator: "; ") }
      #expect(commands.contains { $0.contains(columns[1]) }, "\(columns[0])")
    }
  }

  @Test func `each phrasing finds its own entry, or one that does the same`() throws {
    let context = try ScreenDriver("").model.questionContext
    let items = MenuCatalogue(.init(replica: ReplicaID(0)), in: context).items
    var reader = ClauseReader(items, in: context.world)
    let phrasings = items.flatMap { item in item.searchWords.phrasings.map { (item, $0) } }
    #expect(phrasings.count > 300)
    for (item, tokens) in Sweep.sample(phrasings) {
      let clauses = reader.clauses(in: tokens)
      let found = clauses[0].candidates.filter { $0.precedence != nil }.map(\.item)
      let isFound = found.contains { $0 == item || $0.family != nil && $0.family == item.family }
      #expect(isFound || clauses.allSatisfy(\.isSure), "\(tokens.map(\.typed))")
    }
  }

  @Test(arguments: ReplicationProtocol.allCases)
  func `each rule's row says what then happens, and its title finds it`(name: ReplicationProtocol)
    throws
  {
    let driver = try ScreenDriver("protocol=\(name.rawValue)")
    let settings = driver.model.world.settings
    let context = driver.model.questionContext
    var reader = MenuReader(about: .init(replica: ReplicaID(0)), in: context)
    let rows = reader.items.filter {
      $0.group == .rules && !$0.isRepair
    }
    #expect(rows.count > 10 && Set(rows.map(\.title)).count == rows.count)
    for row in rows {
      guard case .rule(let rule, _)? = row.commands.first else { continue }
      #expect(rule.effectOfDisabling != nil && !row.title.contains("rule"), "\(rule.name)")
      let found = reader.choices(for: rule.title(under: settings)).prefix(3)
      #expect(found.contains { $0.isSure && $0.item.commands == row.commands }, "\(rule.name)")
    }
  }

  @Test func `the rows for "disk" say what a replica then does`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bdisk")
    driver.expect(
      "a crash erases prepared certificates", "a restarted replica returns to its old view")
    #expect(!driver.shows("without the rule"))
  }

  @Test func `a typed character is echoed before the search`() throws {
    var driver = try ScreenDriver("")
    #expect(driver.model.echoing(.key(.character("b"))) == nil)
    try driver.ask("bdis")
    let echo = try #require(driver.model.echoing(.key(.character("c"))))
    #expect(draw(echo, driver.size).text.contains("What if: disc"))
    #expect((echo.window as? WhatIfWindow)?.items == driver.menu?.items)
  }
}
