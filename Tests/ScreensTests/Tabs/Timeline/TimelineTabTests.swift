import Cells
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `The Timeline tab` {
  @Test func `each history branch is drawn as a bar that forks from the bar of its parent`()
    throws
  {
    let driver = try ScreenDriver.withBranches()
    for (columns, rows) in [(60, 18), (80, 24), (120, 36)] {
      try expectGolden(driver.render(columns, rows), "timeline-\(columns)x\(rows)")
      let bars = driver.bars(columns, rows)
      let names = driver.model.history.branches.map(\.name)
      try #require(bars.map(\.name).sorted() == names.sorted(), "at \(columns)x\(rows)")
      let mainBar = try #require(bars.first)
      #expect(mainBar.name == "main" && mainBar.startOffset == 0)
      for bar in bars.dropFirst() {
        let branch = try #require(driver.model.history.branches.first { $0.name == bar.name })
        let parent = try #require(bars.first { $0.name == names[branch.parent ?? 0] })
        #expect(bar.startOffset > parent.startOffset && bar.startOffset <= parent.endOffset)
      }
      let lastSteps = bars.sorted { $0.endOffset < $1.endOffset }.map { bar in
        driver.model.history.branches.first { $0.name == bar.name }?.end ?? 0
      }
      #expect(lastSteps == lastSteps.sorted())
    }
    var asciiDriver = driver
    asciiDriver.press(.character("i"))
    let screen = asciiDriver.render(80, 24)
    #expect(screen.isASCII)
    try expectGolden(screen, "timeline-80x24-ascii")
  }

  @Test
  func `each branch's row summarises its final state, such as the view and any violations`()
    throws
  {
    let driver = try ScreenDriver.withBranches()
    let rows = driver.render(100, 36).text.split(separator: "\n")
    for (index, branch) in driver.model.history.branches.enumerated() {
      let world = driver.model.history.world(at: Simulation.Moment(branch: index, step: branch.end))
      let view = world.correctReplicas.map { world.replicas[$0.index].view.number }.max() ?? 0
      let lastExecutedSequence =
        world.correctReplicas.map { world.replicas[$0.index].lastExecuted.number }.max() ?? 0
      let row = try #require(
        rows.first {
          $0.contains(" \(driver.model.title(ofBranch: index)) ")
            && ($0.contains("├") || $0.contains("└"))
        })
      let statusFields = row.split(separator: " ").suffix(4).map(String.init)
      let safetyMark = world.violations.isEmpty ? "✓" : "!\(world.violations.count)"
      #expect(
        statusFields == ["\(branch.end)", "v\(view)", "\(lastExecutedSequence)", safetyMark],
        "\(row)")
    }
  }

  @Test func `the arrow keys select a branch, and Enter jumps to its last step`()
    throws
  {
    var driver = try ScreenDriver.withBranches()
    let currentBranch = driver.model.history.branch
    #expect(driver.model.tabs[TimelineTab.self].selectedBranch == currentBranch)
    let step = driver.model.history.step
    driver.press(.enter)
    #expect(driver.model.history.step == step && driver.showsNotice)
    var selectedBranches: Set<Int> = []
    for _ in driver.model.history.branches { driver.press(.up) }
    for _ in driver.model.history.branches {
      selectedBranches.insert(driver.model.tabs[TimelineTab.self].selectedBranch)
      driver.press(.down)
    }
    #expect(selectedBranches == Set(driver.model.history.branches.indices))
    for _ in driver.model.history.branches { driver.press(.up) }
    #expect(driver.model.tabs[TimelineTab.self].selectedBranch == 0)
    driver.press(.enter)
    #expect(
      driver.model.history.branch == 0 && driver.model.history.step == driver.model.history.end)
    #expect(driver.shows("R2 crashed: branch 1 of "))
    driver.press(.left)
    #expect(driver.model.history.step == driver.model.history.end - 1)
    driver.press(.character("o"))
    #expect(
      driver.model.history.branch == 1 && driver.model.tabs[TimelineTab.self].selectedBranch == 1)
    driver.press(.left, .character("n"))
    #expect(
      driver.model.tabs[TimelineTab.self].selectedBranch == driver.model.history.branches.count - 1)
  }

  @Test
  func `clicking a branch's bar jumps to the clicked step; clicking its name selects the branch`()
    throws
  {
    for (columns, rows) in [(60, 18), (80, 24), (120, 36)] {
      let driver = try ScreenDriver.withBranches()
      for bar in driver.bars(columns, rows) {
        let index = try #require(driver.model.history.branches.firstIndex { $0.name == bar.name })
        let branch = driver.model.history.branches[index]
        for x in [bar.startOffset, (bar.startOffset + bar.endOffset) / 2, bar.endOffset] {
          var driverCopy = driver
          driverCopy.resize(columns, rows)
          driverCopy.sendMouseEvent(.press, bar.originColumn + x, bar.row)
          #expect(
            driverCopy.model.history.branch == index
              && driverCopy.model.tabs[TimelineTab.self].selectedBranch == index)
          let step = driverCopy.model.history.step
          #expect((branch.forkStep...branch.end).contains(step))
          if x == bar.endOffset { #expect(step == branch.end) }
        }
        var driverCopy = driver
        driverCopy.resize(columns, rows)
        driverCopy.sendMouseEvent(.press, 4, bar.row)
        #expect(driverCopy.model.tabs[TimelineTab.self].selectedBranch == index)
        #expect(driverCopy.model.history.branch == driver.model.history.branch)
      }
    }
  }

  @Test func `the selected branch stays visible when there are more branches than rows`() throws {
    var driver = try ScreenDriver()
    driver.press(.step, times: 12)
    for number in 0..<30 {
      driver.press(.home, .home)
      driver.press(.step, times: 1 + number % 4)
      driver.command("delay R0>R1 \(number + 1)ms")
      driver.press(.step, times: 4)
    }
    try #require(driver.model.history.branches.count == 31, "\(driver.text)")
    driver.press(.character("T"))
    for (columns, rows) in ScreenRenderingTests.sizes + [(60, 18)] {
      for _ in 0..<31 { driver.press(.up) }
      for _ in 0..<31 {
        let name = driver.model.title(ofBranch: driver.model.tabs[TimelineTab.self].selectedBranch)
        let selectedRow = driver.render(columns, rows).text.split(separator: "\n").first {
          $0.hasPrefix(" ►")
        }
        #expect(selectedRow?.contains(name.prefix(5)) == true, "\(name) at \(columns)x\(rows)")
        driver.press(.down)
      }
    }
  }

  @Test
  func `the names of deeply nested branches stay readable`() throws {
    var driver = try ScreenDriver()
    driver.press(.step, times: 12)
    #expect(driver.timelineTabText(60, 18).contains("  branch 0"))
    for number in 1...30 {
      driver.press(.left)
      driver.command("delay R0>R1 \(number)ms")
      driver.command("name slow-link-\(number)")
      driver.press(.step, times: 3)
    }
    try #require(driver.model.history.branches.count == 31)
    for (columns, rows) in ScreenRenderingTests.sizes + [(60, 18)] {
      #expect(
        driver.timelineTabText(columns, rows).contains(" slow-link-30 "),
        "\(driver.timelineTabText(columns, rows))")
      #expect(driver.timelineTabText(columns, rows).contains(" slow-link-29 "))
    }
  }

  @Test func `the selected branch stays selected when another branch is deleted`() throws {
    var driver = try ScreenDriver.withBranches()
    driver.command("goto main")
    driver.press(.character("T"))
    while driver.model.history.branches[driver.model.tabs[TimelineTab.self].selectedBranch].name
      != "silence-R1"
    {
      driver.press(.down)
    }
    driver.command("forget crash-R0")
    #expect(driver.model.history.branches.count == 3)
    #expect(
      driver.model.history.branches[driver.model.tabs[TimelineTab.self].selectedBranch].name
        == "silence-R1"
    )
    driver.press(.enter)
    #expect(driver.shows("R1 silent: branch 3 of 3"), "\(driver.text)")
  }

  @Test func `the user's notes on the selected branch are listed with their step numbers`() throws {
    var driver = try ScreenDriver.withBranches()
    try driver.addNote("R2 stays up here")
    driver.press(.character("T"))
    #expect(driver.shows("\(driver.model.history.step)  \"R2 stays up here\""))
    driver.press(.up)
    #expect(!driver.shows("\(driver.model.history.step)  \"R2 stays up here\""))
  }
}

extension ScreenDriver {
  /// Returns a driver on the Timeline tab with the main branch and three others, one of them
  /// nested.
  static func withBranches() throws -> ScreenDriver {
    var driver = try ScreenDriver()
    driver.command("crash R2")
    driver.command("request bob append x b")
    driver.press(.step, times: 70)
    driver.press(.home, .home)
    driver.press(.step, times: 20)
    driver.command("restart R2")
    driver.press(.step, times: 90)
    driver.press(.stepBack, times: 40)
    driver.command("crash R0")
    driver.press(.step, times: 60)
    driver.press(.home, .home)
    driver.press(.step, times: 6)
    driver.command("silence R1")
    driver.press(.step, times: 30)
    driver.press(.character("T"))
    return driver
  }

  /// Returns the text of the Timeline tab at the given size.
  func timelineTabText(_ columns: Int, _ rows: Int) -> String {
    var driver = self
    driver.press(.character("T"))
    return driver.render(columns, rows).text
  }

  struct Bar {
    let name: String
    let originColumn: Int
    let row: Int
    /// The number of columns from step 0 of the timeline to the start of the bar.
    let startOffset: Int
    let endOffset: Int
  }

  /// Returns the branch bars of the Timeline tab, parsed from the screen.
  func bars(_ columns: Int, _ rows: Int) -> [Bar] {
    let lines = render(columns, rows).text.split(separator: "\n", omittingEmptySubsequences: false)
    let branches = model.history.branches
    guard let heading = lines.first(where: { $0.contains("branch ") && $0.contains(" exec") }),
      let originColumn = Array(heading).firstIndex(of: "0")
    else { return [] }
    return lines.enumerated().compactMap { y, line in
      let cells = Array(line)
      let title = String(cells.prefix(originColumn))
      let name = branches.indices.first { title.contains(" \(model.title(ofBranch: $0)) ") }.map {
        branches[$0].name
      }
      guard let name, line.contains(" v"), y < rows - 5, cells.count > originColumn,
        let start = cells.indices.first(where: { $0 >= originColumn && "├└".contains(cells[$0]) }),
        let end = cells.indices.last(where: { $0 > start && "┤●".contains(cells[$0]) })
      else { return nil }
      return Bar(
        name: name, originColumn: originColumn, row: y, startOffset: start - originColumn,
        endOffset: end - originColumn)
    }
  }
}
