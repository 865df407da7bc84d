import Cells
import Foundation
import PBFT
import Screens
import Simulation
import Testing

/// What keys and the mouse do on the page View change.
extension ViewChangeTabTests {
  @Test func `rows are chosen and opened; a copy leads to the page Message`() throws {
    var driver = try Self.crash(stop: 6)
    driver.press(.down)
    #expect(driver.model.viewChange.item == .viewChange(ReplicaID(1), 0))
    let before = driver.text
    driver.press(.enter)
    #expect(
      driver.text != before
        && driver.shows("P has seq 1 = A, prepared in view 0 (PRE-PREPARE from R0"))
    driver.press(.down)
    guard case .copy(let id)? = driver.model.viewChange.item else {
      Issue.record("\(String(describing: driver.model.viewChange.item)) is no copy")
      return
    }
    driver.press(.enter)
    #expect(driver.model.tab == .message && driver.model.messageTab.id == id)
    driver.press(.escape)
    #expect(driver.model.tab == .viewChange)
    driver.press(.up, .enter)
    #expect(driver.text.contains("from sent"))
    // Down to the last row, and no further.
    driver.press(.down, times: 40)
    #expect(driver.model.viewChange.item == .replica(ReplicaID(3)))
    driver.press(.enter)
    #expect(driver.model.replica == ReplicaID(3), "a replica that is opened is focused")
  }

  @Test
  func `/ goes through the views that were asked for, and a click on one shows it`() throws {
    var driver = try Self.demo("rules/highest-view", stop: 3)
    #expect(driver.shows("VIEW CHANGE 1 ► 2") && driver.shows("1[2]"), "\(driver.text)")
    driver.press(.character("/"))
    #expect(driver.shows("VIEW CHANGE 0 ► 1") && driver.shows("[1] 2"), "\(driver.text)")
    driver.press(.character("/"))
    #expect(driver.shows("VIEW CHANGE 1 ► 2"))
    let lines = driver.text.split(separator: "\n", omittingEmptySubsequences: false)
    let row = try #require(lines.firstIndex { $0.contains("views") })
    let one = try #require(lines[row].range(of: " 1[2]"))
    let x = lines[row].distance(from: lines[row].startIndex, to: one.lowerBound) + 1
    driver.resize(80, 24)
    driver.mouse(.press, x, row)
    #expect(driver.shows("VIEW CHANGE 0 ► 1"), "\(driver.text)")
    // One view alone is no choice, and the key says so.
    var other = try Self.crash(stop: 6)
    other.press(.character("/"))
    #expect(other.shows("the change to view 1 is the only view change so far"))
  }

  @Test func `a click on a VIEW-CHANGE opens it, one on a mark shows its copy`() throws {
    var driver = try Self.crash(stop: 5)
    driver.resize(80, 24)
    let lines = driver.text.split(separator: "\n", omittingEmptySubsequences: false).map(Array.init)
    let row = try #require(lines.firstIndex { String($0).contains("R3   2.52 timer") })
    driver.mouse(.press, 2, row)
    #expect(driver.model.viewChange.opened == [.viewChange(ReplicaID(3), 0)])
    driver.mouse(.press, 2, row)
    #expect(driver.model.viewChange.opened.isEmpty)
    let mark = try #require(lines[row].firstIndex(of: "►"))
    driver.mouse(.press, mark, row)
    #expect(driver.model.tab == .message)
    let copy = driver.model.world.inFlight.first { $0.id == driver.model.messageTab.id }
    #expect(copy?.message.kind == .viewChange && copy?.from == .replica(ReplicaID(3)))
  }

  @Test
  func `the keys of a presenter's remote step and lead back; nothing traps at any size`() throws {
    for replicas in [4, 7, 13] {
      var driver = try ScreenDriver(replicas: replicas)
      driver.press(.step, times: 15)
      driver.command("crash R0")
      driver.command("request bob append x b")
      driver.press(.character("V"))
      for moment in 0..<4 {
        driver.command(moment == 0 ? "run 10ms" : moment == 3 ? "run 6s" : "run 1100ms")
        driver.press(.down, .enter, .down)
        for columns in [60, 80, 101, 160, 300] {
          for rows in [18, 24, 33, 100] {
            driver.resize(columns, rows)
            let text = driver.picture(columns, rows).text
            #expect(text.contains("VIEW CHANGE "), "n = \(replicas), \(columns)x\(rows)")
            #expect(text.contains("Time passes."), "n = \(replicas), \(columns)x\(rows)")
          }
        }
      }
      let step = driver.model.history.step
      driver.press(.pageUp)
      #expect(driver.model.history.step == step - 1 && driver.model.tab == .viewChange)
      driver.press(.pageDown)
      #expect(driver.model.history.step == step && driver.model.tab == .viewChange)
      driver.press(.escape)
      #expect(driver.model.tab == .cluster)
    }
  }

  @Test func `going back in time the page shows what was known then`() throws {
    var driver = try Self.crash(stop: 9)
    #expect(driver.shows("R1, R2 and R3 entered view 1"))
    driver.press(.home)
    #expect(driver.shows("No view change yet"))
    driver.press(.end)
    #expect(driver.shows("R1, R2 and R3 entered view 1"))
  }
}
