import Cells
import PBFT
import Screens
import Simulation
import Testing

/// Tests big mode, the enlarged layout for projectors, which shows fewer items so that they can be
/// read from the back of a room.
@Suite struct BigModeTests {
  /// Terminal sizes (columns, rows) to test: first those of a projector that uses a 28-point font,
  /// then larger ones.
  static let sizes = [(44, 16), (55, 17), (83, 22), (100, 28), (160, 45), (300, 100)]

  @Test(arguments: ScreenshotState.allCases)
  func `big mode (for projectors) matches its golden files at several screen sizes`(
    _ state: ScreenshotState
  ) throws {
    var driver = try state.driver()
    driver.press(.character("+"))
    driver.dismissNotice()
    for (columns, rows) in Self.sizes.dropLast(2) {
      try expectGolden(
        driver.render(columns, rows), "big-\(state.rawValue)-\(columns)x\(rows)")
    }
    driver.press(.character("i"))
    let asciiScreen = driver.render(83, 22)
    #expect(asciiScreen.isASCII)
    try expectGolden(asciiScreen, "big-\(state.rawValue)-83x22-ascii")
  }

  @Test func `the timeline responds to the mouse on a very small screen`()
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    let end = driver.model.history.step
    _ = driver.model.update(.resize(Size(columns: 55, rows: 17)))
    func drag(_ driver: inout ScreenDriver) {
      _ = driver.model.update(.mouse(MouseEvent(.left, .press, at: Position(x: 30, y: 15))))
      _ = driver.model.update(.mouse(MouseEvent(.left, .drag, at: Position(x: 26, y: 15))))
    }
    var narrowScreenDriver = driver
    _ = narrowScreenDriver.model.update(.resize(Size(columns: 43, rows: 17)))
    drag(&narrowScreenDriver)
    #expect(
      narrowScreenDriver.model.history.step == end, "a screen that is too small shows no timeline")
    drag(&driver)
    let step = driver.model.history.step
    #expect(step > 0 && step < end)
    _ = driver.model.update(.mouse(MouseEvent(.left, .release, at: Position(x: 26, y: 15))))
    _ = driver.model.update(.mouse(MouseEvent(.wheelUp, at: Position(x: 26, y: 15))))
    #expect(driver.model.history.step < step)
  }

  @Test
  func `big mode (for projectors) shows each replica's phase graphically and in words`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("+"))
    var phasesSeen: Set<String> = []
    for _ in 0..<60 {
      driver.press(.right)
      let world = driver.model.world
      let screenText = driver.render(160, 45).text
      let grid = ParsedLogGrid(driver.model, Size(columns: 160, rows: 45))
      for replica in world.replicas {
        let n = SequenceNumber(1)
        let slot = replica.log[n]
        let isExecuted = n <= replica.lastExecuted
        let phase = slot?.phase(in: world.settings) ?? .empty
        let phaseName = isExecuted ? "executed" : phase == .empty ? "no proposal" : phase.name
        phasesSeen.insert(phaseName)
        let cell = try #require(grid.rows[replica.id.index][1])
        try #require(cell.details.count > 1, "\(screenText)")
        #expect(
          cell.details[0] == (phase == .empty && !isExecuted ? "" : phaseName),
          "\(replica.id): \(phaseName)\n\(screenText)")
        if phaseName == "pre-prepared" {
          let voteCount = slot?.matchingPrepareCount(in: world.settings) ?? 0
          #expect(cell.details[1] == "prepares " + ["○○", "●○"][voteCount])
        }
        if phaseName == "prepared" {
          let voteCount = slot?.matchingCommitCount() ?? 0
          #expect(cell.details[1] == "commits " + ["○○○", "●○○", "●●○"][voteCount])
          #expect(cell.styles.count >= 12 && cell.styles.allSatisfy { $0.role == .preparedCell })
        }
      }
    }
    #expect(phasesSeen.isSuperset(of: ["no proposal", "pre-prepared", "prepared", "executed"]))
  }

  @Test func `big mode (for projectors) shows a crash and a view change`() throws {
    var driver = try ScreenshotState.changing.driver()
    driver.press(.character("+"))
    let rows = driver.logGrid.rows
    #expect(rows[0].words.contains("CRASHED"))
    #expect(rows[1].label == "R1 view 0►1" && rows[1].words.contains("view-changes ●○○"))
    #expect(driver.model.world.replicas[1].viewChanges.count { $0.view == View(1) } == 1)
  }

  @Test(arguments: [4, 7, 13])
  func `big mode (for projectors) keeps the selected replica visible at each screen size`(
    _ replicaCount: Int
  )
    throws
  {
    var driver = try ScreenDriver(replicas: replicaCount)
    driver.press(.step, times: 20)
    driver.press(.character("+"))
    for _ in 0..<replicaCount {
      for (columns, rows) in Self.sizes {
        driver.resize(columns, rows)
        let name = "\(driver.model.replica)"
        let line = driver.logGrid.rows[driver.model.replica.index].line
        #expect(line.contains(name + " "), "\(columns)x\(rows)")
      }
      driver.press(.tab)
    }
  }

  @Test
  func `the plus and minus keys switch big mode (for projectors) on and off`()
    throws
  {
    var driver = try ScreenDriver()
    #expect(driver.render(43, 16).text.contains("The terminal is too small"))
    driver.press(.character("-"))
    #expect(driver.model.notice?.isError == true && driver.shows("already at normal size"))
    driver.press(.character("+"))
    #expect(driver.model.display.isBigMode && driver.render(44, 16).text.contains("R0"))
    driver.press(.character("+"))
    #expect(driver.model.display.isBigMode && driver.shows("already large"))
    driver.press(.character("-"))
    #expect(!driver.model.display.isBigMode && driver.model.notice?.isError == false)
  }

  @Test func `big mode (for projectors) shows the last event and what the cluster is waiting for`()
    throws
  {
    var driver = try ScreenshotState.changing.driver()
    driver.press(.character("+"), .left, .right)
    for (columns, rows) in Self.sizes {
      let text = driver.render(columns, rows).text
      #expect(
        text.contains("requests view 1") && text.contains("Waiting for 2 more VIEW-CHANGEs"),
        "\(columns)x\(rows)")
    }
  }

  @Test func `a click selects a replica's row in big mode (for projectors)`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("+"))
    driver.resize(100, 28)
    let position = Position(x: 3, y: driver.logGrid.rows[2].y + 1)
    _ = driver.model.update(.mouse(MouseEvent(.left, at: position)))
    #expect(driver.model.replica == ReplicaID(2))
  }
}

extension ScreenDriver {
  /// Returns the region of the label of a replica's lane at the given screen size.
  func pane(of replica: ReplicaID, _ columns: Int, _ rows: Int) -> Region? {
    parts(of: model, Size(columns: columns, rows: rows)).first { $0.name == "\(replica)" }?.region
  }
}
