import Cells
import Language
import PBFT
import SeedSupport
@testable import Screens
import Simulation
import Testing

@Suite struct `User notes, breakpoints and lesson progress in the history` {
  @Test func `when stepping manually, a note is shown only at the step where it was added`() throws
  {
    var driver = try ScreenDriver()
    driver.press(.step, times: 5)
    try driver.addNote("R2 votes first")
    for (columns, rows) in ScreenRenderingTests.sizes + [(60, 18)] {
      #expect(driver.render(columns, rows).text.contains(" note  \"R2 votes first\""))
    }
    driver.press(.right)
    #expect(!driver.shows("R2 votes first"))
    driver.press(.left)
    #expect(driver.shows("R2 votes first"))
    driver.press(.left)
    #expect(!driver.shows("R2 votes first"))
  }

  @Test
  func `during playback, a note stays on screen after its step has passed`() throws {
    for key: Key in [.character("."), .character(",")] {
      for speed in Sweep.sample(0...3, offset: 3) {
        var driver = try ScreenshotState.changed.driver()
        let end = driver.model.history.end
        driver.press(.home, .home)
        driver.press(.step, times: 45)
        try driver.addNote("R2 votes first")
        driver.press(key == .character(".") ? .home : .end, key == .character(".") ? .home : .end)
        for _ in 0..<speed { driver.press(.character("*")) }
        driver.press(key)
        for _ in 0..<end where driver.model.isRunning && !driver.shows("R2 votes first") {
          driver.tickToNextEvent()
        }
        for _ in 0..<3 { driver.tickToNextEvent() }
        #expect(abs(driver.model.history.step - 45) >= 3 && driver.model.isRunning)
        #expect(driver.shows("step 45: \"R2 votes first\""), "\(key) \(speed)")
        driver.press(key)
        #expect(!driver.shows("R2 votes first"))
      }
    }
  }

  @Test func `when playback stops at a breakpoint, the user's note for that step is still shown`()
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    let condition = Condition.changing(View(1), .replica(ReplicaID(1)))
    try driver.perform(.backUntil(condition))
    try driver.addNote("now R1 has lost its patience")
    try driver.perform(.breakAt(condition))
    driver.press(.home, .character("."))
    while driver.model.isRunning { driver.tickToNextEvent() }
    for (columns, rows) in ScreenRenderingTests.sizes + [(60, 18)] {
      let text = driver.render(columns, rows).text
      let unwrappedText = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      #expect(
        unwrappedText.contains("breakpoint: R1 changing 1")
          && unwrappedText.contains("note \"now R1 has lost its patience\""),
        "\(text)")
    }
  }

  @Test func `the screen lists an invariant violation first and the user's note below it`() throws {
    var driver = try ScreenDriver()
    driver.command("rule committed off")
    driver.command("rule prepared off")
    driver.command("equivocate R0")
    for _ in 0..<6 { driver.press(.character("n")) }
    for _ in 0..<400 where driver.model.world.violations.isEmpty { driver.press(.right) }
    try #require(!driver.model.world.violations.isEmpty)
    try driver.addNote("here it breaks")
    let text = driver.render(120, 36).text
    let violationRange = try #require(text.firstRange(of: "is violated"))
    let noteRange = try #require(text.firstRange(of: "\"here it breaks\""))
    #expect(violationRange.upperBound < noteRange.lowerBound)
  }

  @Test func `the quote key opens the command prompt, prefilled with the note command`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("\""))
    #expect(driver.model.isPromptOpen && driver.model.prompt.text == "note \"")
  }

  @Test
  func `a note that wraps onto a second line is shown in full, but a very long one is truncated`()
    throws
  {
    let sentence =
      "R2 votes before the others, for its link is faster; look at R1, which will lack a vote."
    var driver = try ScreenDriver()
    driver.press(.step, times: 5)
    try driver.addNote(sentence)
    for (columns, rows) in ScreenRenderingTests.sizes + [(60, 18)] {
      let text = driver.render(columns, rows).text
      let unwrappedText = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      #expect(unwrappedText.contains("note \"\(sentence)\""), "\(text)")
    }
    try driver.addNote(String(repeating: "a word ", count: 142) + "end.")
    for replicas in [4, 13] {
      for (columns, rows) in ScreenRenderingTests.sizes + [(60, 18)] {
        let text = driver.render(columns, rows).text
        #expect(
          text.contains("a word") && text.contains("…")
            && text.contains(#/receives|sends|requests/#))
        #expect(text.contains("R0 ") && text.contains("logs"), "\(text)")
      }
      guard replicas == 4 else { break }
      driver = try ScreenDriver(replicas: 13)
      driver.press(.step, times: 5)
      try driver.addNote(String(repeating: "a word ", count: 142) + "end.")
    }
  }

  @Test func `the user can interrupt playback to paste a note of the maximum length`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.character("."))
    driver.tickToNextEvent()
    let step = driver.model.history.step
    driver.press(.character("\""))
    for _ in 0..<5 { driver.tickToNextEvent() }
    let note = String(repeating: "n", count: Note.maxTextLength)
    _ = driver.model.update(.paste(note))
    driver.press(.character("\""), .enter)
    #expect(driver.model.tabTakesKeys && !driver.model.isRunning)
    #expect(driver.model.history.step == step && driver.model.history.note(at: step) == note)
  }

  @Test func `the end of a long status message is visible even on small screens`()
    throws
  {
    var driver = try ScreenDriver()
    let shortNotice = "there is no new phase before step 1"
    let noticeEnding = "lesson is open; press S to list the demos"
    driver.press(.character("["))
    #expect(driver.shows(shortNotice))
    driver.model.updateTabs { $1.request(.goToPreviousLessonStop) }
    for (columns, rows) in ScreenRenderingTests.sizes + [(60, 18)] {
      let text = driver.render(columns, rows).text
      let unwrappedText = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      #expect(unwrappedText.contains(noticeEnding) && text.contains("alice asks"), "\(text)")
    }
  }

  static let lessonSource = """
    title "Two stops"
    say "A request arrives."
    request alice append x a
    stop "The first."
    run until R0 pre-prepared 1
    stop "The second."
    run until alice/1 accepted
    say "Done."
    """

  @Test(arguments: 0...3)
  func `a resumed lesson shows the same screens as one that was never interrupted`(
    _ reachedStopCount: Int
  ) throws {
    let scenario = try Scenario(parsing: Self.lessonSource)
    var originalDriver = try ScreenDriver(lesson: Lesson(scenario))
    for _ in 0..<reachedStopCount { originalDriver.press(.character(" ")) }
    let lessonStopPositions = try #require(originalDriver.model.lesson).stopPositionsToSave
    #expect(lessonStopPositions.count == reachedStopCount)
    var restoredDriver = originalDriver
    restoredDriver.model = Model(
      history: originalDriver.model.history,
      lesson: Lesson(scenario, reachedStops: lessonStopPositions))
    #expect(restoredDriver.text == originalDriver.text)
    for _ in reachedStopCount..<3 {
      originalDriver.press(.character(" "))
      restoredDriver.press(.character(" "))
      #expect(restoredDriver.text == originalDriver.text)
    }
    for _ in 0..<3 {
      originalDriver.press(.backspace)
      restoredDriver.press(.backspace)
      #expect(restoredDriver.text == originalDriver.text)
    }
  }

  @Test
  func `a lesson's saved position survives the deletion of an unrelated history branch`()
    throws
  {
    var history = History(Configuration(scheme: .ideal))
    try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    try history.perform(.run(.seconds(1)))
    for replica in [1, 2] {
      history.go(to: 0, step: 5)
      try history.perform(.crash(ReplicaID(replica)))
      try history.perform(.run(.milliseconds(100)))
    }
    let (end, name) = (history.end, history.branches[2].name)
    history.go(to: 0, step: 0)
    let scenario = try Scenario(parsing: Self.lessonSource)
    let lessonStopPositions = [Simulation.Moment(branch: 2, step: end)]
    var driver = try ScreenDriver()
    driver.model = Model(
      history: history, lesson: Lesson(scenario, reachedStops: lessonStopPositions))
    driver.command("forget crash-R1")
    #expect(driver.shows("deleted branch crash-R1") && driver.model.history.branches.count == 2)
    driver.press(.character(" "))
    #expect(driver.model.history.step == end)
    #expect(driver.model.history.branches[driver.model.history.branch].name == name)
    driver.command("goto 0 of main")
    driver.command("forget crash-R2")
    driver.press(.character(" "))
    #expect(driver.shows("the branch with this stop was deleted") && driver.model.history.step == 0)
  }

  @Test
  func `the note, breakpoint and branch commands show a confirmation or an error`() throws {
    var driver = try ScreenDriver()
    driver.press(.step, times: 6)
    driver.command("note \"look\"")
    #expect(driver.shows(" note  \"look\"") && driver.model.tabTakesKeys)
    driver.command("break R1 prepared 1")
    #expect(driver.shows("breakpoint set: R1 prepared 1"))
    driver.command("name calm")
    #expect(driver.shows("this branch is now called calm") && driver.shows(" calm step 7/7 "))
    driver.command("forget calm")
    #expect(driver.model.isPromptOpen && driver.shows("the first branch cannot be deleted"))
    driver.press(.escape, .home, .character("."))
    for _ in 0..<60 where driver.model.isRunning { driver.tickToNextEvent() }
    #expect(driver.shows("stopped at a breakpoint: R1 prepared 1"))
    driver.command("break off")
    #expect(driver.shows("all breakpoints removed"))
  }

  @Test
  func `pressing Space resumes a lesson that a breakpoint has interrupted`()
    throws
  {
    var baselineDriver = try ScreenDriver(
      lesson: Lesson(try Scenario(parsing: Self.lessonSource)))
    baselineDriver.press(.character(" "), times: 3)
    let end = baselineDriver.model.history.step
    var driver = try ScreenDriver(lesson: Lesson(try Scenario(parsing: Self.lessonSource)))
    driver.press(.character(" "), times: 2)
    driver.command("break R1 prepared 1")
    driver.press(.character(" "))
    let step = driver.model.history.step
    #expect(step < end && driver.shows("stopped at a breakpoint: R1 prepared 1"))
    #expect(
      driver.model.history.latestMoment(becoming: driver.model.history.breakpoints, before: end)?
        .step
        == step)
    driver.press(.character(" "))
    #expect(driver.model.history.step == end && driver.showsStop("3/3 Done."))
    #expect(driver.model.history.breakpoints.count == 1 && driver.model.history.branches.count == 1)
  }

  @Test
  func `resuming a lesson fails if its saved position is on a deleted history branch`()
    throws
  {
    let scenario = try Scenario(parsing: Self.lessonSource)
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    driver.press(.character(" "), .character(" "))
    let history = driver.model.history
    // Put the lesson's saved positions on branch 7, which does not exist.
    let lessonStopPositions = [1, 2].map { Simulation.Moment(branch: 7, step: history.end + $0) }
    driver.model = Model(
      history: history, lesson: Lesson(scenario, reachedStops: lessonStopPositions))
    driver.press(.home, .character(" "))
    #expect(driver.shows("the branch with this stop was deleted"))
    driver.press(.backspace, .end, .character(" "))
    _ = driver.render(80, 24)
  }
}
