import Scenarios
import Language
import Cells
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `The Start tab` {
  static let sizes = [(64, 20), (80, 24), (100, 28), (160, 45)]

  @Test(arguments: sizes.dropLast())
  func `the Start tab, with its demos and settings, matches its golden files`(
    _ columns: Int, _ rows: Int
  ) throws {
    var driver = try ScreenDriver.onStartTab()
    try expectGolden(driver.render(columns, rows), "start-\(columns)x\(rows)")
    guard columns == 80 else { return }
    driver.press(.down, times: 5)
    driver.press(.enter)
    try expectGolden(driver.render(columns, rows), "start-setting-80x24")
    driver.press(.escape, .character("i"))
    try expectGolden(driver.render(columns, rows), "start-ascii-80x24")
  }

  @Test
  func `every Start tab row can be selected and is then visible, in small and large terminals`()
    throws
  {
    for (columns, rows) in Self.sizes + [(60, 18), (300, 100)] {
      var driver = try ScreenDriver.onStartTab()
      let rowPrefixes =
        ["normal", "crash", "+ Rule demos"]
        + ["n ", "K ", "L ", "W ", "batch ", "T ", "client-timeout ", "clients "]
        + [
          "seed ", "latency ", "primaries ", "idle ", "rotate ", "spare ", "outstanding ", "order ",
          "vote-wait ",
        ]
        + ["clock ", "skew ", "timer-spread ", "scheme ", "auth "]
        + ["tentative ", "reads ", "replies ", "digest-replies ", "pace ", "Start the new cluster"]
      driver.press(.pageUp, times: 3)
      for rowPrefix in rowPrefixes {
        let screen = driver.render(columns, rows)
        let line = screen.text.split(separator: "\n").first { $0.contains("►\(rowPrefix)") }
        #expect(line != nil, "\(rowPrefix) at \(columns)x\(rows):\n\(screen.text)")
        driver.press(.down)
      }
      driver.press(.down, .pageDown, times: 3)
      #expect(driver.render(columns, rows).text.contains("►Start the new cluster"))
    }
  }

  @Test func `pressing Enter opens the selected demo, or restarts it if it is already open`() throws
  {
    var driver = try ScreenDriver.onStartTab()
    #expect(
      driver.shows("►crash") && driver.shows("open now") && driver.shows("Enter restarts this demo")
    )
    #expect(driver.press(.enter) == .open("demos/crash.pbft"))
    driver.press(.up)
    #expect(driver.shows(": open normal"))
    #expect(driver.press(.enter) == .open("demos/normal.pbft"))
    driver.press(.down, .down, .enter, .down)
    #expect(driver.press(.enter) == .open("demos/rules/one-vote.pbft"))
  }

  @Test func `the Tab key jumps between the Start tab's sections and wraps around at both ends`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver.onStartTab()
    for row in ["+ Rule demos", "n ", "normal"] {
      driver.press(.tab)
      #expect(driver.shows("►\(row)"), "\(driver.text)")
    }
    driver.press(.backTab)
    #expect(driver.shows("►n "), "\(driver.text)")
  }

  @Test func `the Start tab lists the open file even if it is not a demo, and Enter reopens it`()
    throws
  {
    var driver = try ScreenDriver.onStartTab()
    driver.model.openFilePath = "/lectures/monday.pbft"
    #expect(driver.shows("The open file") && driver.shows("►/lectures/monday.pbft  open now"))
    #expect(driver.press(.enter) == .open("/lectures/monday.pbft"))
  }

  @Test
  func `with no demos, the Start tab shows a message, and pressing "/" asks for a file to open`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.character("S"))
    #expect(driver.shows("No scenarios were found") && driver.shows("►n "))
    driver.press(.character("/"))
    #expect(driver.shows(": open _"))
  }

  @Test func `edited settings are used to start the new cluster`() throws {
    var driver = try ScreenDriver.onStartTab()
    for (setting, downPresses) in [("n", 3), ("K", 0), ("seed", 1)] {
      driver.goToRow(setting)
      driver.press(.enter)
      driver.press(.down, times: downPresses)
      if setting == "K" { driver.press(.up) }
      driver.press(.enter)
      #expect(driver.model.tabTakesKeys)
    }
    driver.goToRow("latency")
    driver.press(.enter)
    driver.type("20ms..300ms")
    #expect(driver.shows("other value: 20ms..300ms_"))
    #expect(driver.render(80, 24).caret.map { driver.render(80, 24)[$0.x, $0.y].glyph } == "_")
    driver.press(.enter)
    driver.goToRow("Start the new cluster")
    #expect(driver.shows("Start the new cluster with n=7 K=2 L=10 "))
    var expectedConfiguration = driver.model.world.configuration
    expectedConfiguration.settings.cluster = try #require(Cluster(replicaCount: 7))
    expectedConfiguration.settings.checkpointInterval = 2
    expectedConfiguration.seed = 2
    expectedConfiguration.leastLatency = .milliseconds(20)
    expectedConfiguration.mostLatency = .milliseconds(300)
    #expect(driver.press(.enter) == .startCluster(expectedConfiguration))
  }

  @Test(arguments: [
    ("K", "20", "expected a log size from K = 20 to 4000", "try K=10"),
    ("L", "3", "L = 3: expected a log size from K = 5", "try L=10"),
    ("W", "99", "expected a window from 1 to the log size (L = 10)", "try W=10"),
    ("n", "17", "n = 17 is not a valid cluster size", "try n=16"),
    ("T", "1ms", "expected a timeout from 2 ms to 3600 s", "try T=2s"),
    ("clients", "0", "expected a number from 1 to 64", "try clients=1"),
    ("latency", "9ms..3ms", "the smaller one first", "try latency="),
    ("seed", "7x", "is not a valid seed", "try seed=7"),
  ])
  func `an invalid setting is rejected with a reason and a suggested value`(
    _ setting: String, _ value: String, _ reason: String, _ suggestion: String
  ) throws {
    var driver = try ScreenDriver.onStartTab()
    driver.goToRow(setting)
    driver.press(.enter)
    driver.type(value)
    let screenText = driver.flattenedText(160, 45)
    #expect(
      screenText.contains("not possible: ") && screenText.contains(reason)
        && screenText.contains(suggestion))
    let modelBefore = driver.model
    driver.press(.enter)
    #expect(
      driver.model.windowStateDump == modelBefore.windowStateDump
        && driver.model.notice?.isError == true)
    driver.press(.escape)
    driver.goToRow("Start the new cluster")
    #expect(driver.press(.enter) == .startCluster(driver.model.world.configuration))
  }

  @Test func `the Start tab's settings can enable MACs and the read-only optimisation`() throws {
    var driver = try ScreenDriver.onStartTab()
    #expect(!driver.shows("key-refresh"))
    for setting in ["auth", "reads"] {
      driver.goToRow(setting)
      driver.press(.enter, .down, .enter)
    }
    #expect(driver.shows("replies        quorum") && driver.shows("key-refresh    10s"))
    driver.goToRow("Start the new cluster")
    #expect(driver.render(80, 24).text.contains("auth=macs reads=fast"))
    var expectedConfiguration = driver.model.world.configuration
    (expectedConfiguration.settings.usesMACs, expectedConfiguration.settings.hasFastReads) = (
      true, true
    )
    #expect(driver.press(.enter) == .startCluster(expectedConfiguration))
  }

  @Test func `a change of playback speed takes effect at once`() throws {
    var driver = try ScreenDriver.onStartTab()
    driver.goToRow("pace")
    driver.press(.enter, .down, .enter)
    #expect(driver.model.preferences.speed == .fast && driver.shows("pace           x2"))
  }

  @Test
  func `the simulation can be stepped from the Start tab, and Esc returns to the Cluster tab`()
    throws
  {
    var driver = try ScreenDriver.onStartTab()
    driver.press(.right, .right)
    #expect(driver.model.history.step == 3 && driver.model.tab == .start)
    driver.press(.left, .escape)
    #expect(driver.model.history.step == 2 && driver.model.tab == .cluster)
  }

  @Test
  func `commands typed at the prompt can open a demo, open a file or start a new cluster`()
    throws
  {
    var driver = try ScreenDriver.onStartTab()
    driver.type(":open cra")
    #expect(driver.shows("crash") && driver.shows("The primary crashes"))
    driver.press(.tab)
    #expect(driver.press(.enter) == .open("demos/crash.pbft"))
    for (line, response) in [
      ("open again", UpdateEffect.open("demos/crash.pbft")),
      ("open NORMAL", .open("demos/normal.pbft")),
      ("open \"a b.pbft\"", .open("a b.pbft")), ("open ./x", .open("./x")),
      ("world", .none), ("open lecture", .open("lecture")), ("world n=17", .none),
    ] {
      driver.press(.escape, .escape)
      driver.type(":" + line)
      #expect(driver.press(.enter) == response, "\(line)")
    }
    #expect(driver.shows("n = 17 is not a valid cluster size"))
    driver.press(.control("u"))
    driver.type("world n=7 K=2 seed=9")
    var expectedConfiguration = Configuration(seed: 9)
    expectedConfiguration.settings.cluster = try #require(Cluster(replicaCount: 7))
    expectedConfiguration.settings.checkpointInterval = 2
    #expect(driver.press(.enter) == .startCluster(expectedConfiguration))
    // With no file open, `open again` restarts the simulation with the same configuration.
    driver.model.openFilePath = nil
    driver.press(.control("u"))
    driver.type("open again")
    #expect(driver.press(.enter) == .startCluster(driver.model.world.configuration))
  }

  @Test
  func `one click selects a demo or a setting's value, and a second click confirms the choice`()
    throws
  {
    for (columns, rows) in Self.sizes {
      var driver = try ScreenDriver.onStartTab()
      driver.size = Size(columns: columns, rows: rows)
      _ = driver.model.update(.resize(driver.size))
      let demoPosition = try #require(driver.firstPosition(of: "normal"))
      #expect(
        driver.click(demoPosition) == .none && driver.render(columns, rows).text.contains("►normal")
      )
      #expect(driver.click(demoPosition) == .open("demos/normal.pbft"))
      driver.goToRow("n")
      driver.press(.enter)
      let valuePosition = try #require(driver.firstPosition(of: "5   f = 1"))
      driver.click(valuePosition)
      #expect(!driver.model.tabTakesKeys)
      driver.click(valuePosition)
      #expect(driver.model.tabTakesKeys)
      #expect(driver.render(columns, rows).text.contains("n              5"))
    }
  }

  @Test func `opening another scenario keeps the display preferences and the demo list`() throws {
    var driver = try ScreenDriver.onStartTab()
    driver.pressKeys("C t i + m * S")
    let modelBefore = driver.model
    driver.model.open(History(Configuration(scheme: .ideal)), nil)
    let modelAfter = driver.model
    #expect(
      modelAfter.preferences.theme.name == modelBefore.preferences.theme.name
        && modelAfter.preferences.glyphs.isASCII
        && modelAfter.display.isBigMode)
    #expect(
      modelAfter.preferences.capturesMouse == modelBefore.preferences.capturesMouse
        && modelAfter.preferences.speed == modelBefore.preferences.speed
        && modelAfter.scenarioLibrary.demos == modelBefore.scenarioLibrary.demos)
    #expect(modelAfter.tab == .cluster && modelAfter.history.step == 0)
  }

  @Test func `the Start tab says whether the session is autosaved`() throws {
    var driver = try ScreenDriver.onStartTab()
    #expect(driver.shows("is autosaved (pbftscope resume --list)"))
    driver.model.scenarioLibrary.isAutosaved = false
    #expect(driver.shows("is not autosaved. To keep it, type :save"))
  }

  @Test(arguments: [(" S", "normal"), ("  S", "crash"), (" SC S", "crash")])
  func `the next lesson is selected once the open one has ended`(keys: String, name: String) throws
  {
    var driver = try ScreenDriver(
      lesson: Lesson(Scenario(parsing: "stop \"a\"\ncrash R0\nstop \"b\"")))
    driver.model.scenarioLibrary.demos = try ScreenDriver.onStartTab().model.scenarioLibrary.demos
    driver.model.openFilePath = "demos/normal.pbft"
    driver.type(keys)
    #expect(driver.press(.enter) == .open("demos/\(name).pbft"))
    driver.press(.up)
    #expect(driver.press(.enter) == .open("demos/normal.pbft"))
  }
}

extension ScreenDriver {
  /// Returns a driver on the Start tab with a few demos, the second of which is open.
  static func onStartTab() throws -> ScreenDriver {
    var driver = try ScreenDriver()
    driver.model.scenarioLibrary.demos =
      [("normal", "The normal case", 8), ("crash", "The primary crashes", 9)].map {
        DemoFile(
          name: $0.0, path: "demos/\($0.0).pbft", title: $0.1, lessonStopCount: $0.2, kind: .lesson)
      }
      + [("join", "nobody follows f + 1 others", 2), ("one-vote", "each copy of a vote counts", 1)]
      .map {
        DemoFile(
          name: $0.0, path: "demos/rules/\($0.0).pbft", title: "Without \($0.0): \($0.1)",
          lessonStopCount: $0.2, kind: .rule)
      }
    driver.model.openFilePath = "demos/crash.pbft"
    driver.press(.character("S"))
    return driver
  }

  /// Selects the Start tab's row that begins with `word`.
  fileprivate mutating func goToRow(_ word: String) {
    press(.character("S"))
    press(.pageUp, times: 3)
    for _ in 0..<40 where !render(160, 45).text.contains("►\(word) ") { press(.down) }
  }

  /// Returns the screen's text without window borders and line breaks.
  fileprivate func flattenedText(_ columns: Int, _ rows: Int) -> String {
    // In rows that a window covers, keep only the window's text.
    render(columns, rows).text.split(separator: "\n").flatMap { row in
      let parts = row.split(separator: "┃", omittingEmptySubsequences: false)
      return (parts.count > 2 ? parts[1] : row).split(whereSeparator: \.isWhitespace)
    }.joined(separator: " ")
  }

  @discardableResult
  fileprivate mutating func click(_ position: Position) -> UpdateEffect {
    model.update(.mouse(MouseEvent(.left, at: position)))
  }

  /// Returns the position of the first occurrence of `text` below the tab bar.
  fileprivate func firstPosition(of text: String) -> Position? {
    let rows = draw(model, size).text.split(separator: "\n", omittingEmptySubsequences: false)
    for (y, line) in rows.enumerated() where y > 1 {
      let start = line.indices.first { line[$0...].hasPrefix(text) }
      if let start { return Position(x: line.distance(from: line.startIndex, to: start), y: y) }
    }
    return nil
  }
}
