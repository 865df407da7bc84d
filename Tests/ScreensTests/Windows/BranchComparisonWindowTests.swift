import Cells
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `The branch comparison window` {
  @Test func `the window marks the differences between two branches at several screen sizes`()
    throws
  {
    var driver = try ScreenDriver.withBranches()
    driver.press(.character("v"))
    for (columns, rows) in [(60, 18), (80, 24), (120, 36)] {
      try expectGolden(driver.render(columns, rows), "compare-\(columns)x\(rows)")
      let text = driver.render(columns, rows).text
      #expect(text.contains("R1 silent and R2 crashed, which split after step 6"))
      #expect(text.contains("≠") && text.contains("R1 silent"))
    }
    let wideScreenText = driver.render(120, 50).text
    let rows = wideScreenText.split(separator: "\n").map(String.init)
    let replicaHeading = try #require(
      rows.first { $0.contains("┃ ") && $0.prefix(8).contains(" R1 ") })
    #expect(
      replicaHeading.contains("≠ R1") && replicaHeading.contains("≠◆ faulty"), "\(replicaHeading)")
    driver.press(.character("i"))
    let asciiScreen = driver.render(80, 24)
    #expect(asciiScreen.isASCII)
    try expectGolden(asciiScreen, "compare-80x24-ascii")
  }

  @Test
  func `the arrow keys step through both compared branches together`() throws {
    var driver = try ScreenDriver.withBranches()
    let history = driver.model.history
    let forkStep = history.branches[history.branch].forkStep
    driver.press(.character("v"), .home)
    #expect(!driver.shows("≠") && driver.shows("step \(forkStep) (+0)"))
    driver.press(.left)
    #expect(driver.shows("the two branches split at this step"))
    driver.press(.right)
    #expect(driver.shows("≠") && driver.shows("step \(forkStep + 1) (+1)"))
    let headingRow = driver.text.split(separator: "\n").first { $0.contains("(+1)") } ?? ""
    #expect(headingRow.split(separator: "step \(forkStep + 1) (+1)").count == 3, "\(headingRow)")
    driver.press(.end, .right)
    #expect(driver.shows("neither branch has a later step"))
    driver.press(.left)
    #expect(driver.model.history.step == history.step, "the present moment has not moved")
  }

  @Test func `the user can cycle through the other branches and switch to one of them`()
    throws
  {
    var driver = try ScreenDriver.withBranches()
    driver.press(.character("v"))
    var comparedBranches: Set<Int> = []
    for _ in 0..<6 {
      guard let window = driver.model.shownWindow(BranchComparisonWindow.self) else {
        Issue.record("the window has gone")
        return
      }
      comparedBranches.insert(window.otherBranch)
      driver.press(.down)
    }
    #expect(
      comparedBranches
        == Set(driver.model.history.branches.indices.filter { $0 != driver.model.history.branch }))
    driver.press(.home, .right, .right)
    guard let window = driver.model.shownWindow(BranchComparisonWindow.self) else { return }
    let forkStep = driver.model.history.lastCommonStep(
      driver.model.history.branch, window.otherBranch)
    driver.press(.enter)
    #expect(driver.model.tabTakesKeys && driver.model.history.branch == window.otherBranch)
    #expect(driver.model.history.step == forkStep + 2)
  }

  @Test
  func `pressing "v" on the Timeline tab compares the current branch with the selected one`()
    throws
  {
    var driver = try ScreenDriver.withBranches()
    driver.press(.up, .character("v"))
    guard let window = driver.model.shownWindow(BranchComparisonWindow.self) else {
      Issue.record("there is no window")
      return
    }
    #expect(
      window.otherBranch == driver.model.tabs[TimelineTab.self].selectedBranch
        && window.otherBranch != driver.model.history.branch)
    driver.press(.character("v"))
    #expect(driver.model.tabTakesKeys)
  }

  @Test func `the comparison window does not open if the history has only one branch`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("v"))
    #expect(
      driver.model.tabTakesKeys
        && driver.shows("there is only one branch; go back, do something different"))
  }

  @Test func `on the smallest screen, scrolling the window reveals every replica and client`()
    throws
  {
    var driver = try ScreenDriver.withBranches()
    driver.resize(60, 18)
    driver.press(.character("v"))
    var scrolledText = ""
    for _ in 0..<10 {
      scrolledText += driver.render(60, 18).text
      driver.press(.pageDown)
    }
    // Pressing Page Down at the bottom must have no effect, so one Page Up is enough to scroll up
    // again.
    let screenAtBottom = driver.render(60, 18)
    driver.press(.pageDown, times: 9)
    #expect(driver.render(60, 18) == screenAtBottom)
    driver.press(.pageUp)
    #expect(driver.render(60, 18) != screenAtBottom)
    for name in ["R0", "R1", "R2", "R3", "alice", "bob"] {
      #expect(scrolledText.contains(" \(name) "))
    }
  }
}
