import Cells
import Evidence
import PBFT
import Screens
import Simulation
import Testing

/// The keys of the page Quorums.
extension QuorumsPageTests {
  @Test func `up and down choose a number, which stays while time moves`() throws {
    var stage = try Stage()
    for letter in "bc" { stage.command("request bob append x \(letter)") }
    stage.command("run 2s")
    stage.press(.character("Q"))
    let last = stage.model.shownNumber
    #expect(last == SequenceNumber(3) && stage.shows(" seq 3 "))
    stage.press(.up)
    #expect(stage.model.shownNumber == SequenceNumber(2) && stage.shows("append x b"))
    stage.press(.stepBack, times: 8)
    #expect(stage.model.shownNumber == SequenceNumber(2))
    stage.press(.end)
    stage.press(.up, .up)
    #expect(stage.shows("seq 1 is the lowest sequence number"))
    stage.press(.down, .down)
    #expect(stage.model.quorums.sequence == SequenceNumber(3))
    stage.press(.character("j"))
    #expect(
      stage.model.quorums.sequence == nil
        && stage.shows("following the sequence number in progress"))
    stage.press(.down)
    #expect(stage.shows("seq 3 is the highest sequence number"))
  }

  @Test
  func `a slash goes through every lamp of the focused replica, and tells of it`() throws {
    var stage = try Sight.equivocation.stage()
    stage.press(.character("3"), .character("/"))
    #expect(stage.shows("R3 counts R0's PRE-PREPARE v0 seq 1 B"))
    stage.press(.character("/"))
    #expect(
      stage.text.told(
        "R3 stores R1's PREPARE v0 seq 1 A but does not count it, because it accepted B"))
    var rows: [LampRow] = []
    while let row = stage.model.quorums.lamp, rows.count < 50 {
      rows.append(row)
      for (columns, height) in PictureTests.sizes {
        #expect(stage.picture(columns, height).text.contains("\n vote  "), "\(row)")
      }
      stage.press(.character("/"))
    }
    // After its first two: two PREPAREs, four COMMITs, and the replies to two requests.
    #expect(rows.count == 1 + 2 + 4 + 2 && stage.lacks("R3 needs 1 more"))
  }

  @Test func `a refused vote tells the rule`() throws {
    var stage = try Sight.refused.stage()
    stage.press(.character("1"))
    #expect(stage.picture(160, 45).text.contains("✗"))
    let lamps = stage.table.prepares.rows.flatMap(\.lamps)
    let refusals = lamps.compactMap { lamp in
      lamp.state.fate?.refusal?.rule ?? lamp.second?.finding.rule
    }
    #expect(refusals.contains(.oneVote), "\(refusals)")
  }

  @Test func `Enter asks why, of this number and this replica`() throws {
    var stage = try Sight.equivocation.stage()
    stage.press(.character("3"), .enter)
    #expect(stage.shows("Why R3 has not prepared seq 1"))
    stage.press(.escape, .character("C"), .character("y"))
    #expect(stage.shows("R3 has not prepared seq 1"))
  }

  @Test func `every key of the page acts, and those of time go on as ever`() throws {
    var stage = try Sight.equivocation.stage()
    let entries = Keys.table.filter { $0.group == .page(.quorums) }
    #expect(entries.count == 4)
    let step = stage.model.history.step
    stage.press(.left)
    #expect(stage.model.history.step == step - 1)
    stage.press(.right)
    #expect(stage.model.history.step == step && stage.model.page == .quorums)
    stage.press(.escape)
    #expect(stage.model.page == .cluster)
  }
}
