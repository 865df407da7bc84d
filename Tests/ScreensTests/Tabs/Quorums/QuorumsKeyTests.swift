import Cells
import Evidence
import PBFT
@testable import Screens
import Simulation
import Testing

/// Tests the keyboard shortcuts of the Quorums tab.
extension QuorumsTabTests {
  @Test func `the selected sequence number does not change when the simulation steps backwards`()
    throws
  {
    var driver = try ScreenDriver()
    for letter in "bc" { driver.command("request bob append x \(letter)") }
    driver.command("run 2s")
    driver.press(.character("Q"))
    let highestSequence = driver.model.shownSequence
    #expect(highestSequence == SequenceNumber(3) && driver.shows(" seq 3 "))
    driver.press(.up)
    #expect(driver.model.shownSequence == SequenceNumber(2) && driver.shows(#"append "b" to x"#))
    driver.press(.stepBack, times: 8)
    #expect(driver.model.shownSequence == SequenceNumber(2))
    driver.press(.end)
    driver.press(.up, .up)
    #expect(driver.shows("seq 1 is the lowest sequence number"))
    driver.press(.down, .down)
    #expect(driver.model.cursor.sequence == SequenceNumber(3))
    driver.press(.character("j"))
    #expect(
      driver.model.cursor.sequence == nil
        && driver.shows("following the sequence number in progress"))
    driver.press(.down)
    #expect(driver.shows("seq 3 is the highest sequence number"))
  }

  @Test
  func `each press of the slash key selects the next vote and explains it`() throws {
    var driver = try Fixture.equivocation.driver()
    driver.press(.character("3"), .character("/"))
    #expect(driver.shows("R3 counts R0's PRE-PREPARE v0 seq 1 B"))
    driver.press(.character("/"))
    #expect(
      driver.text.containsWords(
        "R3 stores R1's PREPARE v0 seq 1 A but does not count it, because it accepted B"))
    var rows: [VoteRow] = []
    while let row = driver.model.tabs[QuorumsTab.self].selectedVoteRow, rows.count < 50 {
      rows.append(row)
      for (columns, height) in ScreenRenderingTests.sizes {
        #expect(driver.render(columns, height).text.contains("\n vote  "), "\(row)")
      }
      driver.press(.character("/"))
    }
    // The loop visits nine rows: three for PREPAREs, four for COMMITs and two for replies.
    #expect(rows.count == 1 + 2 + 4 + 2 && driver.quorumStatusContains("R3 needs 1 more"))
  }

  @Test func `the Quorums tab marks a rejected vote and identifies the rule that it broke`() throws
  {
    var driver = try Fixture.refused.driver()
    driver.press(.character("1"))
    #expect(driver.render(160, 45).text.contains("✗"))
    let voteStatuses = driver.quorumTable.prepares.rows.flatMap(\.statuses)
    let rejectingRules = voteStatuses.compactMap { voteStatus in
      voteStatus.state.deliveryStatus?.rejection?.rule ?? voteStatus.conflictingVote?.result.rule
    }
    #expect(rejectingRules.contains(.oneVote), "\(rejectingRules)")
  }

  @Test func `pressing Enter twice explains why the selected replica has not prepared a request`()
    throws
  {
    var driver = try Fixture.equivocation.driver()
    driver.press(.character("3"), .enter, .enter)
    #expect(driver.shows("Why R3 has not prepared seq 1"))
    driver.press(.escape, .character("C"), .character("y"))
    #expect(driver.shows("R3 has not prepared seq 1"))
  }

  @Test
  func `the Left and Right keys move the simulation by one step on the Quorums tab`()
    throws
  {
    var driver = try Fixture.equivocation.driver()
    let bindings = KeyTable.table.filter { $0.group == .tab(.quorums) }
    #expect(bindings.count == 3)
    let step = driver.model.history.step
    driver.press(.left)
    #expect(driver.model.history.step == step - 1)
    driver.press(.right)
    #expect(driver.model.history.step == step && driver.model.tab == .quorums)
    driver.press(.escape)
    #expect(driver.model.tab == .cluster)
  }
}
