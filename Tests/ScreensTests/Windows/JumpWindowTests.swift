import Cells
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `Jumping to events, and playback in both directions` {
  @Test(arguments: [("]", "["), ("}", "{"), (")", "(")] as [(Character, Character)])
  func `jumping from event to event visits the same steps backward as forward`(
    _ forwardKey: Character, _ backwardKey: Character
  ) throws {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.home)
    var forwardSteps: [Int] = []
    let lastStep = driver.model.history.end
    while true {
      driver.press(.character(forwardKey))
      guard driver.model.history.step <= lastStep, driver.model.notice == nil else { break }
      forwardSteps.append(driver.model.history.step)
    }
    try #require(!forwardSteps.isEmpty && forwardSteps.allSatisfy { $0 > 0 })
    var backwardSteps: [Int] = []
    driver.press(.end)
    while driver.model.history.step > 0, backwardSteps.count < 1_000 {
      driver.press(.character(backwardKey))
      if driver.model.notice?.isError == true { break }
      backwardSteps.append(driver.model.history.step)
    }
    #expect(driver.text.contains(#/there is no .* before step/#))
    #expect(
      backwardSteps.filter { $0 <= lastStep }.reversed()
        == forwardSteps.filter { $0 < driver.model.history.end })
  }

  @Test func `the jump window counts the events of each kind before and after the current step`()
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.character("3"), .home, .character("p"))
    let text = driver.render(120, 50).text
    for target in NavigationTarget.withoutArguments {
      #expect(text.contains(" \(target.keyword) "))
    }
    #expect(text.contains("at R3") && text.contains("before  after"))
    #expect(text.firstMatch(of: #/view +· +1 /#) != nil, "\(text)")
    #expect(text.firstMatch(of: #/fault +· +1 /#) != nil)
    driver.press(.escape, .end, .character("p"))
    let textAtEnd = driver.render(120, 50).text
    #expect(textAtEnd.firstMatch(of: #/view +1 +· /#) != nil, "\(textAtEnd)")
  }

  @Test func `the arrow keys jump to a chosen kind of event and leave the jump window open`() throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.home, .character("p"), .down, .down)
    driver.press(.right)
    let viewChangeStep = driver.model.history.step
    #expect(driver.model.shownWindow(JumpWindow.self)?.selectedItemIndex == 2 && viewChangeStep > 0)
    #expect(driver.model.history.eventFlags(of: viewChangeStep).contains(.view))
    driver.press(.end, .home, .up, .down)
    #expect(driver.model.shownWindow(JumpWindow.self)?.selectedItemIndex == 1)
    driver.press(.character("p"))
    #expect(driver.model.tabTakesKeys)
  }

  @Test
  func `counting the events of one kind agrees with jumping through them one by one`()
    throws
  {
    let driver = try ScreenshotState.changed.driver()
    let lastStep = driver.model.history.end
    for step in [0, 1, lastStep / 2, lastStep] {
      var history = driver.model.history
      history.seek(step)
      let targets = NavigationTarget.withoutArguments + [.at(ReplicaID(2))]
      let counts = history.eventCounts(for: targets)
      for (target, count) in zip(targets, counts) {
        var earlierCount = 0, laterCount = 0
        var historyCopy = history
        while (try? historyCopy.perform(TimeCommand.previous(target))) != nil { earlierCount += 1 }
        historyCopy = history
        while (try? historyCopy.perform(TimeCommand.next(target))) != nil,
          historyCopy.step <= lastStep
        {
          laterCount += 1
        }
        #expect(count == (earlierCount, laterCount), "\(target.keyword) at \(step)")
      }
    }
  }

  @Test func `playback and jumps stop at a breakpoint in either direction`() throws {
    var driver = try ScreenshotState.changed.driver()
    let condition = Condition.changing(View(1), .replica(ReplicaID(1)))
    try driver.perform(.breakAt(condition))
    let lastStep = driver.model.history.end
    let breakpointMoment = try #require(
      driver.model.history.latestMoment(becoming: [condition], before: lastStep))
    driver.press(.end, .character(","))
    #expect(driver.model.isRunning)
    for _ in 0..<lastStep where driver.model.isRunning { driver.tickToNextEvent() }
    #expect(driver.model.history.step == breakpointMoment.step)
    #expect(driver.shows("stopped at a breakpoint: R1 changing 1"))
    driver.press(.home, .character("."))
    for _ in 0..<lastStep where driver.model.isRunning { driver.tickToNextEvent() }
    #expect(driver.model.history.step == breakpointMoment.step)
    #expect(driver.shows("stopped at a breakpoint: R1 changing 1"))
    driver.press(.home, .character("p"))
    for _ in 0..<20 { driver.press(.down) }
    #expect(driver.shows("R1 changing 1"))
    driver.press(.right)
    #expect(driver.model.history.step == breakpointMoment.step)
    driver.press(.escape, .end, .character("p"))
    for _ in 0..<20 { driver.press(.down) }
    driver.press(.left)
    #expect(driver.model.history.step == breakpointMoment.step)
  }

  @Test
  func `backward playback can be paused or reversed, and stops at the first step`() throws {
    var driver = try ScreenshotState.request.driver()
    let step = driver.model.history.step
    driver.press(.character(","))
    driver.tickToNextEvent()
    #expect(driver.model.history.step == step - 1 && driver.shows("◄ back x1"))
    driver.press(.character(","))
    #expect(!driver.model.isRunning)
    driver.press(.character(","), .character("."))
    driver.tickToNextEvent()
    #expect(driver.model.history.step == step)
    driver.press(.character(","))
    for _ in 0..<step { driver.tickToNextEvent() }
    #expect(driver.model.history.step == 0 && !driver.model.isRunning)
    driver.press(.character(","))
    #expect(driver.shows("already at the first step"))
  }

  @Test
  func `forward and backward playback pause at the same invariant violations`() throws {
    var driver = try ScreenDriver()
    for line in ["rule committed off", "rule prepared off", "equivocate R0"] {
      driver.command(line)
    }
    for _ in 0..<6 { driver.press(.character("n")) }
    for _ in 0..<3 { driver.press(.character("*")) }
    func stepsWherePlaybackPauses(_ key: Character, maxPauses stopLimit: Int) -> [Int] {
      var pauseSteps: [Int] = []
      for _ in 0..<stopLimit {
        driver.press(.character(key))
        for _ in 0..<200 where driver.model.isRunning { driver.tickToNextEvent() }
        guard driver.shows("✗ paused: ") else { break }
        pauseSteps.append(driver.model.history.step)
      }
      return pauseSteps
    }
    let forwardPauseSteps = stepsWherePlaybackPauses(".", maxPauses: 3)
    try #require(forwardPauseSteps.count > 1)
    driver.press(.end)
    // Backward playback does not pause at the step from which it starts.
    let backwardPauseSteps = stepsWherePlaybackPauses(",", maxPauses: 4)
    let pauseStepsBeforeEnd = forwardPauseSteps.filter { $0 < driver.model.history.end }
    #expect(backwardPauseSteps == pauseStepsBeforeEnd.reversed())
    #expect(driver.model.history.step == 0)
  }
}

extension ScreenDriver {
  /// Applies a command to the history, such as adding a breakpoint or a note, and rebuilds the
  /// model from that history.
  mutating func perform(_ command: TimeCommand) throws {
    var history = model.history
    try history.perform(command)
    let (size, glyphs) = (model.display.size, model.preferences.glyphs)
    model = Model(history: history, glyphs: glyphs)
    if !size.isEmpty { _ = model.update(.resize(size)) }
  }

  mutating func addNote(_ text: String) throws { try perform(.note(text)) }
}
