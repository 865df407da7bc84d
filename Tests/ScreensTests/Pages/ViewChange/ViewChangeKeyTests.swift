import Cells
import Foundation
import PBFT
import Screens
import Simulation
import Testing

/// What keys and the mouse do on the page View change.
extension ViewChangePageTests {
  @Test func `rows are chosen and opened; a copy leads to the page Message`() throws {
    var stage = try Self.crash(stop: 6)
    stage.press(.down)
    #expect(stage.model.viewChange.item == .viewChange(ReplicaID(1), 0))
    let before = stage.text
    stage.press(.enter)
    #expect(
      stage.text != before
        && stage.shows("P has seq 1 = A, prepared in view 0 (PRE-PREPARE from R0"))
    stage.press(.down)
    guard case .copy(let id)? = stage.model.viewChange.item else {
      Issue.record("\(String(describing: stage.model.viewChange.item)) is no copy")
      return
    }
    stage.press(.enter)
    #expect(stage.model.page == .message && stage.model.inspected.id == id)
    stage.press(.escape)
    #expect(stage.model.page == .viewChange)
    stage.press(.up, .enter)
    #expect(stage.text.contains("from sent"))
    // Down to the last row, and no further.
    stage.press(.down, times: 40)
    #expect(stage.model.viewChange.item == .replica(ReplicaID(3)))
    stage.press(.enter)
    #expect(stage.model.replica == ReplicaID(3), "a replica that is opened is focused")
  }

  @Test
  func `/ goes through the views that were asked for, and a click on one shows it`() throws {
    var stage = try Self.demo("rules/highest-view", stop: 3)
    #expect(stage.shows("VIEW CHANGE 1 ► 2") && stage.shows("1[2]"), "\(stage.text)")
    stage.press(.character("/"))
    #expect(stage.shows("VIEW CHANGE 0 ► 1") && stage.shows("[1] 2"), "\(stage.text)")
    stage.press(.character("/"))
    #expect(stage.shows("VIEW CHANGE 1 ► 2"))
    let lines = stage.text.split(separator: "\n", omittingEmptySubsequences: false)
    let row = try #require(lines.firstIndex { $0.contains("views") })
    let one = try #require(lines[row].range(of: " 1[2]"))
    let x = lines[row].distance(from: lines[row].startIndex, to: one.lowerBound) + 1
    stage.resize(80, 24)
    stage.mouse(.press, x, row)
    #expect(stage.shows("VIEW CHANGE 0 ► 1"), "\(stage.text)")
    // One view alone is no choice, and the key says so.
    var other = try Self.crash(stop: 6)
    other.press(.character("/"))
    #expect(other.shows("the change to view 1 is the only view change so far"))
  }

  @Test func `a click on a VIEW-CHANGE opens it, one on a mark shows its copy`() throws {
    var stage = try Self.crash(stop: 5)
    stage.resize(80, 24)
    let lines = stage.text.split(separator: "\n", omittingEmptySubsequences: false).map(Array.init)
    let row = try #require(lines.firstIndex { String($0).contains("R3   2.52 timer") })
    stage.mouse(.press, 2, row)
    #expect(stage.model.viewChange.opened == [.viewChange(ReplicaID(3), 0)])
    stage.mouse(.press, 2, row)
    #expect(stage.model.viewChange.opened.isEmpty)
    let mark = try #require(lines[row].firstIndex(of: "►"))
    stage.mouse(.press, mark, row)
    #expect(stage.model.page == .message)
    let copy = stage.model.world.inFlight.first { $0.id == stage.model.inspected.id }
    #expect(copy?.message.kind == .viewChange && copy?.from == .replica(ReplicaID(3)))
  }

  @Test
  func `the keys of a presenter's remote step and lead back; nothing traps at any size`() throws {
    for replicas in [4, 7, 13] {
      var stage = try Stage(replicas: replicas)
      stage.press(.step, times: 15)
      stage.command("crash R0")
      stage.command("request bob append x b")
      stage.press(.character("V"))
      for moment in 0..<4 {
        stage.command(moment == 0 ? "run 10ms" : moment == 3 ? "run 6s" : "run 1100ms")
        stage.press(.down, .enter, .down)
        for columns in [60, 80, 101, 160, 300] {
          for rows in [18, 24, 33, 100] {
            stage.resize(columns, rows)
            let text = stage.picture(columns, rows).text
            #expect(text.contains("VIEW CHANGE "), "n = \(replicas), \(columns)x\(rows)")
            #expect(text.contains("Time passes."), "n = \(replicas), \(columns)x\(rows)")
          }
        }
      }
      let step = stage.model.history.step
      stage.press(.pageUp)
      #expect(stage.model.history.step == step - 1 && stage.model.page == .viewChange)
      stage.press(.pageDown)
      #expect(stage.model.history.step == step && stage.model.page == .viewChange)
      stage.press(.escape)
      #expect(stage.model.page == .cluster)
    }
  }

  @Test func `going back in time the page shows what was known then`() throws {
    var stage = try Self.crash(stop: 9)
    #expect(stage.shows("R1, R2 and R3 entered view 1"))
    stage.press(.home)
    #expect(stage.shows("No view change yet"))
    stage.press(.end)
    #expect(stage.shows("R1, R2 and R3 entered view 1"))
  }
}
