import Cells
import Evidence
import Foundation
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Tests of keys and mouse input on the View change tab.
extension ViewChangeTabTests {
  @Test
  func `on the View change tab, the Down key selects each message and sequence number in turn`()
    throws
  {
    var driver = try Self.crashLessonDriver(stop: 6)
    var names: [String] = []
    for _ in 0..<12 {
      driver.press(.down)
      names.append(driver.model.selection.name)
    }
    #expect(
      names[0] == "the NEW-VIEW from R1 to R2" && names[11] == names[0] && Set(names).count == 11,
      "\(names)")
    #expect(names.contains("seq 3") && names.contains("the VIEW-CHANGE from R3 to R1"))
    driver.press(.tab)
    #expect(driver.model.selection.name == "the NEW-VIEW from R1 to R3")
    driver.press(.tab)
    #expect(driver.model.selection.name == "seq 1")
    driver.pressKeys("2 tab")
    #expect(driver.model.selection == .replica(ReplicaID(3)))
  }

  @Test func `M opens the selected message, and Esc returns to the View change tab`() throws {
    var driver = try Self.crashLessonDriver(stop: 6)
    driver.pressKeys("3 down M")
    #expect(
      driver.model.tab == .message && driver.model.selection.name == "the NEW-VIEW from R1 to R3")
    driver.press(.escape)
    #expect(driver.model.tab == .viewChange)
  }

  @Test(arguments: ["vr", "paxos"])
  func `other protocols keep their window of details`(name: String) throws {
    var driver = try Self.driverInState(name)
    driver.pressKeys("enter enter")
    driver.expect("Details of R0", "seq 2 gets B")
  }

  @Test
  func `the / key cycles through the view changes, and a click selects one`() throws {
    var driver = try Self.lessonDriver("rules/highest-view", stop: 3)
    #expect(driver.shows("Change to view 2") && driver.shows("1 [2]"), "\(driver.text)")
    driver.press(.character("/"))
    #expect(driver.shows("Change to view 1") && driver.shows("[1] 2"), "\(driver.text)")
    driver.press(.character("/"))
    #expect(driver.shows("Change to view 2"))
    let lines = driver.text.split(separator: "\n", omittingEmptySubsequences: false)
    let row = try #require(lines.firstIndex { $0.contains("views") })
    let viewSelectorRange = try #require(lines[row].range(of: " 1 [2]"))
    let x = lines[row].distance(from: lines[row].startIndex, to: viewSelectorRange.lowerBound) + 1
    driver.resize(80, 24)
    driver.sendMouseEvent(.press, x, row)
    #expect(driver.shows("Change to view 1"), "\(driver.text)")
    // If there has been only one view change, pressing `/` just shows a message that says so.
    var singleViewChangeDriver = try Self.crashLessonDriver(stop: 6)
    singleViewChangeDriver.press(.character("/"))
    #expect(singleViewChangeDriver.shows("the change to view 1 is the only view change so far"))
  }

  @Test(arguments: ["", "auth=macs", "protocol=vr", "protocol=paxos", "n=16"])
  func `a view change can be completed by delivering its messages manually`(_ settings: String)
    throws
  {
    var driver = try ScreenDriver(settings, "run 500ms", "crash R0", "request bob append x b")
    driver.pressKeys("V")
    for id in driver.model.world.machines.dropFirst().prefix(settings == "protocol=paxos" ? 1 : 15)
    {
      driver.command("fire \(id) view-change")
    }
    for _ in 0..<300 where driver.model.viewChangeTable.completedStageCount < 4 {
      driver.pressKeys("0 down")
      // Deliver the selected message with `g`. If none is selected, step forward instead, because
      // VIEW-CHANGE-ACKs cannot be selected in the table.
      driver.pressKeys(
        driver.model.offeredActions.contains { $0.action == .deliver } ? "g" : "right")
    }
    #expect(
      driver.model.viewChangeTable.completedStageCount >= 4
        && driver.commands.contains { $0.hasPrefix("deliver #") }, "\(driver.text)")
    #expect(settings == "auth=macs" || driver.model.world.now == Instant(microseconds: 500_000))
  }

  @Test
  func `the View change tab renders at terminal sizes from 60x18 to 300x100`() throws {
    for replicaCount in [4, 7, 13] {
      var driver = try ScreenDriver(replicas: replicaCount)
      driver.press(.step, times: 15)
      driver.command("crash R0")
      driver.command("request bob append x b")
      driver.press(.character("V"))
      for stage in 0..<4 {
        driver.command(stage == 0 ? "run 10ms" : stage == 3 ? "run 6s" : "run 1100ms")
        driver.press(.down, .down)
        for columns in Sweep.sample([60, 80, 101, 160, 300], offset: replicaCount + stage) {
          for rows in [18, 24, 33, 100] {
            driver.resize(columns, rows)
            let text = driver.render(columns, rows).text
            #expect(text.contains("NEW-VIEW"), "n = \(replicaCount), \(columns)x\(rows)")
            #expect(
              text.contains(#/At [\d.]+ s: |Time passes/#),
              "n = \(replicaCount), \(columns)x\(rows)")
          }
        }
      }
      // Page Up and Page Down, the keys of a presentation remote, move one step without leaving the
      // tab.
      let step = driver.model.history.step
      driver.press(.pageUp)
      #expect(driver.model.history.step == step - 1 && driver.model.tab == .viewChange)
      driver.press(.pageDown)
      #expect(driver.model.history.step == step && driver.model.tab == .viewChange)
      // The first Esc clears the selection.
      driver.press(.escape, .escape)
      #expect(driver.model.tab == .cluster)
    }
  }

  @Test func `the View change tab shows only what had happened by the current step`() throws {
    var driver = try Self.crashLessonDriver(stop: 8)
    #expect(driver.shows("✓ resume"))
    driver.press(.home)
    #expect(driver.shows("Next change to view 1"))
    driver.press(.end)
    #expect(driver.shows("✓ resume"))
  }
}
