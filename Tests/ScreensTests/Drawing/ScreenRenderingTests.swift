import Cells
import Language
import PBFT
import Screens
import SeedSupport
import Simulation
import Testing

@Suite struct ScreenRenderingTests {
  static let sizes = [(64, 20), (80, 24), (100, 28), (120, 36), (160, 45)]

  @Test(arguments: ScreenshotState.allCases)
  func `the Cluster tab matches its golden files`(_ state: ScreenshotState) throws {
    var driver = try state.driver()
    for (columns, rows) in Self.sizes.dropLast() {
      try expectGolden(
        driver.render(columns, rows), "cluster-\(state.rawValue)-\(columns)x\(rows)")
    }
    driver.press(.character("i"))
    let asciiScreen = driver.render(80, 24)
    #expect(asciiScreen.isASCII)
    try expectGolden(asciiScreen, "cluster-\(state.rawValue)-80x24-ascii")
  }

  @Test(arguments: [7, 13])
  func `the Cluster tab matches its golden files with 7 and 13 replicas`(_ replicaCount: Int) throws
  {
    var driver = try ScreenDriver(replicas: replicaCount)
    driver.press(.step, times: 60)
    driver.press(.character("5"))
    try expectGolden(driver.render(80, 24), "cluster-\(replicaCount)-80x24")
  }

  @Test func `the screen of a lesson with two faulty replicas matches its golden files`() throws {
    let scenario = try Scenario(
      parsing: """
        title "An equivocating primary"
        equivocate R0
        request alice append x a
        request bob append x b
        say "R0 tells R1 and R2 one thing and R3 another. Watch who prepares what: no digest gets 2f + 1 votes."
        run 260ms
        silence R3
        stop
        """)
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    driver.press(.character(" "))
    try expectGolden(driver.render(80, 24), "lesson-80x24")
    try expectGolden(driver.render(64, 20), "lesson-64x20")
    try expectGolden(driver.render(120, 36), "lesson-120x36")
  }

  @Test func `the sequence diagram (Ladder tab) matches its golden files`() throws {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.character("L"))
    try expectGolden(driver.render(100, 28), "ladder-100x28")
    driver.press(.character("i"))
    try expectGolden(driver.render(80, 24), "ladder-80x24-ascii")
  }

  @Test func `the help window, the State window and the command palette match their golden files`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("?"))
    try expectGolden(driver.render(100, 28), "help-100x28")
    driver.press(.escape, .character("k"))
    try expectGolden(driver.render(80, 24), "state-80x24")
    driver.press(.escape)
    driver.type(":de")
    try expectGolden(driver.render(80, 24), "palette-80x24")
    driver.type("loy")
    driver.press(.enter)
    try expectGolden(driver.render(80, 24), "palette-mistake-80x24")
  }

  @Test
  func `the screens that list faults, explanations and protocol rules match their golden files`()
    throws
  {
    let windows: [(name: String, keys: [Key])] = [
      ("faults", [.character("1"), .character("b"), .pageDown]),
      ("why", [.escape, .character("y")]),
      ("rules", [.escape, .character("R"), .pageDown, .pageDown, .enter]),
    ]
    var driver = try ScreenshotState.changing.driver()
    for window in windows {
      for key in window.keys { driver.press(key) }
      for (columns, rows) in [(64, 20), (80, 24), (100, 28)] {
        try expectGolden(driver.render(columns, rows), "\(window.name)-\(columns)x\(rows)")
      }
      driver.press(.character("i"))
      try expectGolden(driver.render(80, 24), "\(window.name)-80x24-ascii")
      driver.press(.character("i"))
    }
  }

  @Test func `an agreement violation is reported at every screen size`() throws {
    let scenario = try Scenario(
      parsing: """
        title "Two faulty replicas of four"
        equivocate R0 alice/1>R1 bob/1>R2,R3 votes
        request alice append x a
        request bob append x b
        silence R3
        run 300ms
        forge R3>R1 PREPARE v0 n1 alice/1
        forge R3>R1 COMMIT v0 n1 alice/1
        forge R3>R2 PREPARE v0 n1 bob/1
        forge R3>R2 COMMIT v0 n1 bob/1
        run 300ms
        stop "What is left?"
        """)
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    driver.press(.character(" "))
    #expect(!driver.model.world.violations.isEmpty)
    var steppedDriver = driver
    steppedDriver.press(.step)
    for (columns, rows) in Self.sizes + [(60, 18)] {
      let text = driver.render(columns, rows).text
      let header = text.split(separator: "\n")[0]
      #expect(header.contains("VIOLATED"), "at \(columns)x\(rows)")
      let afterStop = steppedDriver.render(columns, rows).text
      #expect(afterStop.contains("2/1"), "at \(columns)x\(rows)")
      #expect(afterStop.contains("agreement is violated at seq 1:"), "at \(columns)x\(rows)")
    }
    try expectGolden(driver.render(64, 20), "violated-64x20")
    try expectGolden(driver.render(80, 24), "violated-80x24")
  }

  @Test(arguments: [4, 7, 13])
  func `tabs and windows draw at exactly the requested screen size`(_ replicaCount: Int) throws {
    var driver = try ScreenDriver(replicas: replicaCount)
    driver.press(.step, times: 20)
    driver.press(.character("c"))
    var drivers = [driver]
    for keys: [Key] in [
      [.character("L")], [.character("?")], [.character(":")], [.enter], [.character("k")],
      [.character("R")], [.character("R"), .down, .enter], [.character("b")],
      [.character("b"), .end], [.character("y")], [.character("y"), .left, .up, .pageDown],
      [.character("p")], [.character("p"), .end, .right],
      [.character("T")], [.left, .character("c"), .character("T"), .up],
      [.left, .character("c"), .character("v"), .pageDown],
    ] {
      var driverCopy = driver
      for key in keys { driverCopy.press(key) }
      drivers.append(driverCopy)
    }
    for columns in Sweep.sample(stride(from: 0, through: 130, by: 7), offset: replicaCount) {
      for rows in stride(from: 0, through: 50, by: 3) {
        // Each tab or window is rendered at only a third of the sizes.
        for (index, driver) in drivers.enumerated() where (columns + rows / 3 + index) % 3 == 0 {
          let screen = driver.render(columns, rows)
          #expect(screen.size == Size(columns: columns, rows: rows))
        }
      }
    }
    #expect(driver.render(43, 15).text.contains("44x16"))
    #expect(driver.render(300, 100).text.contains("quit"))
  }

  @Test func `tabs and windows contain only ASCII characters in ASCII mode`() throws {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.character("i"))
    for keys: [Key] in [
      [], [.character("L")], [.character("R")], [.character("T")], [.character("p")],
      [.character("b")],
      [.character("b"), .character("y")],
      [.escape, .character("?")], [.escape, .character(":")],
    ] {
      for key in keys { driver.press(key) }
      for (columns, rows) in Self.sizes {
        let text = driver.render(columns, rows).text
        #expect(text.unicodeScalars.allSatisfy { $0.isASCII }, "\(text.filter { !$0.isASCII })")
      }
    }
  }

  @Test func `the footer always shows the help key, and the quit key on a wide screen`() throws {
    let driver = try ScreenshotState.request.driver()
    for columns in 60...200 {
      let footer = driver.render(columns, 24).text.split(separator: "\n").last ?? ""
      #expect(
        footer.contains("? help") && footer.contains("q quit") == (columns >= 100), "at \(columns)")
    }
  }

  @Test
  func `small and large screens both show the last event and what the cluster is waiting for`()
    throws
  {
    let driver = try ScreenshotState.changed.driver()
    for columns in Sweep.sample(stride(from: 60, through: 160, by: 5), offset: 4) {
      for rows in 18...50 {
        let text = driver.render(columns, rows).text
        #expect(
          text.contains("accepts the result") && text.contains(#/[Ww]aiting/#),
          "at \(columns)x\(rows)")
      }
    }
  }
}
