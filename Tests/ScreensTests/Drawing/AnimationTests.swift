import Evidence
import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Message and timer animation` {
  private func runningDriver() throws -> ScreenDriver {
    var driver = try ScreenshotState.request.driver()
    driver.press(.home, .character("L"), .right)
    driver.press(.step, times: 3)
    driver.press(.character("."))
    return driver
  }

  /// Returns the x positions of the moving message markers in the sequence diagram, keyed by screen
  /// row.
  private func markerPositions(_ driver: ScreenDriver) -> [Int: [Int]] {
    var unanimatedDriver = driver
    unanimatedDriver.model.preferences.showsAnimations = false
    let (animatedScreen, staticScreen) = (driver.render(160, 45), unanimatedDriver.render(160, 45))
    var positions: [Int: [Int]] = [:]
    for y in 0..<45 {
      for x in 0..<160 where y > 0 && animatedScreen[x, y] != staticScreen[x, y] {
        #expect(animatedScreen[x, y].glyph == "•")
        positions[y, default: []].append(x)
      }
    }
    return positions
  }

  /// Computes where the markers of the in-flight messages should be in the current animation frame.
  private func expectedPositions(_ driver: ScreenDriver) throws -> [Int: Set<Int>] {
    let scene = Scene(driver.model.resized(to: Size(columns: 160, rows: 45)))
    let now = try #require(driver.model.shownInstant)
    let layout = LadderTabLayout(BodyLayout(scene).tabContent, hasHeading: false)
    let diagram = driver.model.ladderTabDrawing.visibleSequenceDiagram(layout.rowsRegion.rows)
    let lanes = driver.model.ladderTabDrawing.laneLayout(layout.rowsRegion, diagram.diagramRows)
    var expected: [Int: Set<Int>] = [:]
    for (row, diagramRow) in diagram.diagramRows.enumerated() {
      for copy in diagramRow.recipientCopies {
        guard let envelope = scene.inFlight.first(where: { $0.id == copy.id }),
          let arrivalTime = envelope.due, let senderLane = lanes.lane(of: envelope.from),
          let recipientLane = lanes.lane(of: envelope.to)
        else { continue }
        let fraction =
          Double(now.microseconds - envelope.sent.microseconds)
          / Double(arrivalTime.microseconds - envelope.sent.microseconds)
        let x =
          lanes.screenColumn(ofLane: senderLane)
          + Int(
            (Double(
              lanes.screenColumn(ofLane: recipientLane) - lanes.screenColumn(ofLane: senderLane))
              * fraction).rounded(.towardZero))
        #expect((0...1).contains(fraction))
        if x != lanes.screenColumn(ofLane: senderLane),
          x != lanes.screenColumn(ofLane: recipientLane)
        {
          expected[layout.rowsRegion.y + row, default: []].insert(x)
        }
      }
    }
    return expected
  }

  @Test
  func `animation moves each message marker towards its recipient and changes nothing else`()
    throws
  {
    var driver = try runningDriver()
    var distinctFrames: Set<[Int: [Int]]> = []
    for _ in 0..<40 {
      if driver.model.shownInstant != nil {
        let positions = markerPositions(driver)
        #expect(positions.mapValues { Set($0) } == (try expectedPositions(driver)))
        distinctFrames.insert(positions)
      }

      _ = driver.model.update(.tick)
    }
    // Most of the 40 frames must differ, which shows that the markers keep moving.
    #expect(distinctFrames.count > 25)
  }

  @Test func `the time shown during an animation never decreases and never passes the next event`()
    throws
  {
    var driver = try runningDriver()
    var flightTimeByMessageID: [Int: Int] = [:]
    for _ in 0..<40 {
      let now = driver.model.shownInstant ?? driver.model.world.now
      #expect(now >= driver.model.world.now)
      if let nextEventTime = driver.model.playback.animation?.end { #expect(now <= nextEventTime) }
      for envelope in driver.model.world.inFlight {
        let elapsed = now.microseconds - envelope.sent.microseconds
        #expect(elapsed >= flightTimeByMessageID[envelope.id] ?? 0)
        flightTimeByMessageID[envelope.id] = elapsed
      }
      _ = driver.model.update(.tick)
      guard driver.model.playback.direction != nil else { break }
    }
    #expect(flightTimeByMessageID.count > 5)
  }

  @Test(arguments: Speed.allCases)
  func `playback takes the same time with and without animation`(_ speed: Speed) throws {
    let playbackDurations = try [true, false].map { hasMotion in
      var driver = try ScreenDriver("")
      (driver.model.preferences.speed, driver.model.preferences.showsAnimations) = (
        speed, hasMotion
      )
      driver.type("Nc ")
      return driver.measurePlaybackSeconds { $0.model.history.step >= 62 }
    }
    #expect(playbackDurations[0] > 0 && abs(playbackDurations[0] - playbackDurations[1]) < 0.01)
  }

  @Test func `pausing freezes animated messages in place and stops the animation timer`() throws {
    var driver = try ScreenDriver("", "step 1")
    driver.model.preferences.showsAnimations = true
    driver.type("N ")
    let initialLines = driver.lines(of: "page")
    for _ in 0..<10 {
      #expect(driver.model.tickInterval == .milliseconds(33))
      _ = driver.model.update(.tick)
    }
    let linesDuringAnimation = driver.lines(of: "page")
    driver.type(" ")
    #expect(
      linesDuringAnimation != initialLines && driver.lines(of: "page") == linesDuringAnimation
        && driver.model.tickInterval == nil)
  }

  @Test func `when the user single-steps, the animation is brief and does not delay key presses`()
    throws
  {
    var (driver, unanimatedDriver) = (
      try ScreenDriver("", "step 1"), try ScreenDriver("", "step 1")
    )
    driver.model.preferences.showsAnimations = true
    for key in [Key.character("N"), .right, .right, .right, .left] {
      driver.press(key)
      unanimatedDriver.press(key)
      #expect(
        driver.model.history.step == unanimatedDriver.model.history.step
          && unanimatedDriver.model.tickInterval == nil)
    }
    #expect(driver.text != unanimatedDriver.text)
    #expect(driver.measurePlaybackSeconds { _ in false } < 0.25)
    #expect(driver.text == unanimatedDriver.text)
  }

  @Test func `a timer's countdown bar shrinks gradually while playback waits for a timeout`()
    throws
  {
    var driver = try ScreenDriver("", "crash R0", "run 1200ms").withTallLogs
    driver.model.preferences.showsAnimations = true
    driver.type(" ")
    var barLengths: [Int] = []
    let seconds = driver.measurePlaybackSeconds {
      barLengths.append($0.logGrid.rows[1].lines[1].count { $0 == "■" })
      return $0.model.world.now > Instant(microseconds: 3_000_000)
    }
    #expect(seconds < 1.5 && barLengths == barLengths.sorted(by: >) && Set(barLengths).count >= 4)
  }

  @Test func `animated playback produces the same state as single-stepping`() throws {
    var (playbackDriver, steppingDriver) = (
      try ScreenDriver("", "crash R0"), try ScreenDriver("", "crash R0")
    )
    playbackDriver.model.preferences.showsAnimations = true
    playbackDriver.type(" ")
    _ = playbackDriver.measurePlaybackSeconds { $0.model.history.step >= 20 }
    steppingDriver.press(.step, times: playbackDriver.model.history.step - 2)
    playbackDriver.type("n")
    steppingDriver.type("n")
    _ = playbackDriver.measurePlaybackSeconds { $0.model.history.step >= 90 }
    steppingDriver.press(
      .step, times: playbackDriver.model.history.step - steppingDriver.model.history.step)
    #expect(
      playbackDriver.model.history.step >= 90
        && playbackDriver.model.world == steppingDriver.model.world)
  }
}
