import Cells
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `The branch comparison window` {
  @Test func `the window shows the logs of both branches at several screen sizes`()
    throws
  {
    var driver = try ScreenDriver.withBranches()
    driver.press(.character("v"))
    for (columns, rows) in [(60, 18), (80, 24), (120, 36)] {
      try expectGolden(driver.render(columns, rows), "compare-\(columns)x\(rows)")
      let text = driver.render(columns, rows).text
      for words in ["split after step 6", "┃ R1 silent ", "┃ R2 crashed "] {
        #expect(text.contains(words))
      }
    }
    driver.press(.character("i"))
    let asciiScreen = driver.render(80, 24)
    #expect(asciiScreen.isASCII)
    try expectGolden(asciiScreen, "compare-80x24-ascii")
  }

  @Test(arguments: ["", "protocol=vr", "protocol=paxos", "auth=macs"])
  func `each branch has the rows of its Cluster tab, and the name of its Timeline row`(
    settings: String
  ) throws {
    var driver = try ScreenDriver(settings, pressing: "O esc : 1 enter 1 c O esc")
    func logRows(_ text: String) -> [String] {
      text.split(separator: "\n").map { $0.split { " ┃".contains($0) }.joined(separator: " ") }
        .filter { $0.prefixMatch(of: #/R\d (\S )?[vb]\d/#) != nil }
    }
    var other = driver
    other.pressKeys("o")
    let expected = logRows(driver.text) + logRows(other.text)
    driver.pressKeys("v")
    #expect(expected.count >= 6 && logRows(driver.text) == expected)
    #expect(driver.shows("┃ main  step") && driver.shows("┃ R1 crashed  step"))
    #expect(driver.shows(settings == "protocol=paxos" ? "s): ballot 0," : "s): view 0,"))
    driver.pressKeys("T")
    #expect(driver.shows(" main ") && driver.shows(" R1 crashed "))
  }

  @Test func `a letter means the same request on both branches`() throws {
    var driver = try ScreenDriver(
      "", "run 1s", "request bob put y 1", "run 1s", "goto 1", "crash R3", "run 1s",
      "request bob put y 2", "run 1s")
    driver.press(.character("v"))
    #expect(driver.text.ranges(of: "B executed").count == 3)
    #expect(driver.text.ranges(of: "C executed").count == 4)
    #expect(driver.shows("y = 1") && driver.shows("y = 2"))
  }

  @Test
  func `the arrow keys step through both compared branches together`() throws {
    var driver = try ScreenDriver.withBranches()
    let history = driver.model.history
    let forkStep = history.branches[history.branch].forkStep
    driver.press(.character("v"), .home)
    #expect(driver.text.ranges(of: "  step \(forkStep) (").count == 2)
    driver.press(.left)
    #expect(driver.shows("the two branches split at this step"))
    driver.press(.right)
    #expect(driver.text.ranges(of: "  step \(forkStep + 1) (").count == 2)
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

  @Test func `on the smallest screen, scrolling the window reveals every replica`()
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
    for name in ["R0", "R1", "R2", "R3"] {
      #expect(scrolledText.contains(" \(name) "))
    }
  }
}
