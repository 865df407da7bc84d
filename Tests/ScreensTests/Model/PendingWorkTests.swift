import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

/// Tests that a long operation runs a little at a time, reports its progress and can be cancelled.
@Suite struct `Long-running operations` {
  private func driver(lesson: Lesson? = nil) throws -> ScreenDriver {
    var driver = try ScreenDriver(lesson: lesson)
    driver.resize(80, 24)
    driver.model.workQueue.runsWorkInSlices = true
    return driver
  }

  @Test func `a long run shows its progress without opening a pop-up window`() throws {
    var driver = try driver()
    driver.command("load 300ms")
    driver.command("run 99999s")
    #expect(driver.model.isWorking && driver.model.tickInterval == .seconds(0))
    let initialStep = driver.model.history.step
    driver.runPendingWork(milliseconds: 50)
    #expect(driver.model.history.step > initialStep && driver.model.tabTakesKeys)
    let stepText = driver.model.history.step.withThousandsSeparators
    #expect(driver.text.containsWords("running: step \(stepText), "))
    #expect(driver.text.containsWords("of 99,999 s") && driver.text.containsWords("Esc stops"))
    #expect(driver.text.containsWords("step \(driver.model.history.step)/"))
    // The displayed rate is the work done divided by the elapsed time.
    let rate = driver.model.workQueue.completedStepCount * 1_000 / 51
    #expect(
      driver.text.containsWords("\(rate.withThousandsSeparators) steps/s; Esc stops")
        && rate > 1_000)
    for (columns, rows) in [(60, 18), (200, 60)] {
      #expect(driver.render(columns, rows).text.contains("Esc"))
    }
    driver.model.preferences.glyphs = .ascii
    #expect(driver.text.containsWords("Esc stops"))
    driver.model.display.wantsBigMode = true
    #expect(driver.render(44, 16).text.contains("running: step"))
  }

  @Test(arguments: [Input.key(.escape), .key(.control("c")), .quit(.interrupt)])
  func `interrupting a run gives the same state as running only up to that point`(input: Input)
    throws
  {
    var driver = try driver()
    driver.command("load 300ms")
    driver.command("run 99999s")
    driver.runPendingWork(milliseconds: 20)
    let interruptedStep = driver.model.history.step
    #expect(driver.model.update(input) == .none)
    #expect(!driver.model.isWorking && driver.model.history.step == interruptedStep)
    #expect(
      driver.text.containsWords("stopped at step \(interruptedStep.withThousandsSeparators), "))
    let resumeCommand = try #require(
      driver.model.notice?.text.firstMatch(of: #/type `(run .+s)` to continue/#)?.output.1)
    var shorterRunDriver = try self.driver()
    shorterRunDriver.model.workQueue.runsWorkInSlices = false
    shorterRunDriver.command("load 300ms")
    shorterRunDriver.command("step \(interruptedStep - 2)")
    #expect(shorterRunDriver.model.world == driver.model.world)
    #expect(
      shorterRunDriver.model.history.branches.map(\.end) == driver.model.history.branches.map(\.end)
    )
    // The command suggested for resuming the interrupted run must reach the original end time.
    let remainingMicroseconds = 99_999_000_000 - driver.model.world.now.microseconds
    #expect(
      String(resumeCommand) == Command.run(Duration(microseconds: remainingMicroseconds)).text)
    // With no run in progress, Ctrl-C and the interrupt signal quit as usual.
    #expect(driver.model.update(input) == (input == .key(.escape) ? .none : .quit))
  }

  @Test func `during a long run, typing and clicks are ignored but a resize redraws the screen`()
    throws
  {
    var driver = try driver()
    driver.command("load 300ms")
    driver.command("run 20s")
    var driverWithoutInput = driver
    for character in "nq c?LT:crash R0" { driver.press(.character(character)) }
    driver.press(.enter, .up, .pageDown, .backspace)
    _ = driver.model.update(.paste("crash R1\ncrash R2\n"))
    _ = driver.model.update(.mouse(MouseEvent(.left, at: Position(x: 70, y: 23))))
    _ = driver.model.update(.tick)
    #expect(driver.model.update(.resize(Size(columns: 100, rows: 30))) == .redraw)
    #expect(driver.press(.control("l")) == .redraw)
    #expect(driver.model.isWorking && driver.model.display.size.columns == 100)
    driver.finishPendingWork()
    driverWithoutInput.finishPendingWork()
    #expect(driver.model.history.world == driverWithoutInput.model.history.world)
    driverWithoutInput.resize(100, 30)
    #expect(driver.render(100, 30) == driverWithoutInput.render(100, 30))
    #expect(driver.model.notice?.text == "run 20s")
  }

  /// A sequence of commands, most of which process many steps.
  ///
  /// Some search for a condition that never becomes true.
  private static let slowCommands = [
    "run 15s", "run until executed 90 at all correct", "run until executed 999 at R0 within 12s",
    "step 1500", "back until executed 2 at R1", "back 1s", "next violation",
    "break executed 70 at R2", "run 40s", "back 9s", "crash R0", "run 25s", "goto 0",
  ]

  @Test
  func `a slow command gives the same result whether it runs a little at a time or all at once`()
    throws
  {
    var incrementalDriver = try driver()
    var blockingDriver = incrementalDriver
    blockingDriver.model.workQueue.runsWorkInSlices = false
    for line in ["load 300ms"] + Self.slowCommands {
      blockingDriver.command(line)
      incrementalDriver.command(line)
      incrementalDriver.finishPendingWork()
      #expect(incrementalDriver.text == blockingDriver.text, "after \(line)")
      #expect(incrementalDriver.model.notice == blockingDriver.model.notice, "after \(line)")
      blockingDriver.press(.escape)
      incrementalDriver.press(.escape)
    }
    #expect(blockingDriver.model.history.branches.count == 2)
    // The keys that jump through the history must also give the same result in both drivers.
    for key: Key in [.character("("), .character(")"), .character("]"), .character("["), .home] {
      blockingDriver.press(key)
      incrementalDriver.press(key)
      incrementalDriver.finishPendingWork()
      #expect(incrementalDriver.text == blockingDriver.text, "after \(key)")
    }
  }

  @Test func `the user can interrupt a running lesson with Esc and resume it with Space`() throws {
    let source = """
      load 200ms
      run 5s
      stop "one"
      run 15s
      expect executed 20 at all correct
      stop "two"
      """
    var driver = try driver(lesson: Lesson(Scenario(parsing: source)))
    var blockingDriver = driver
    blockingDriver.model.workQueue.runsWorkInSlices = false
    driver.press(.character(" "))
    driver.finishPendingWork()
    let stepAtFirstLessonStop = driver.model.history.step
    driver.command("break executed 40 at R1")
    blockingDriver.press(.character(" "))
    blockingDriver.command("break executed 40 at R1")

    driver.press(.character(" "))
    driver.runPendingWork(milliseconds: 3)
    #expect(driver.model.isWorking)
    driver.press(.escape)
    #expect(driver.text.containsWords("interrupted before the lesson's next stop"))
    #expect(
      driver.model.history.step == stepAtFirstLessonStop
        && driver.model.history.breakpoints.count == 1)
    #expect(driver.model.lesson?.reachedStops.count == 1)

    driver.press(.character(" "))
    driver.finishPendingWork()
    blockingDriver.press(.character(" "))
    #expect(
      driver.text == blockingDriver.text && driver.text.containsWords("stopped at a breakpoint"))
    #expect(
      driver.model.lesson?.reachedStops.count == 2 && driver.model.history.branches.count == 1)
  }

  @Test
  func `interrupting a lesson's playback restores the breakpoints from before the playback`()
    throws
  {
    let source =
      "load 200ms\nbreak R1 crashed\nstop \"one\"\nbreak off\nbreak R2 crashed\nrun 90s\nstop \"two\""
    var driver = try driver(lesson: Lesson(Scenario(parsing: source)))
    driver.press(.character(" "))
    driver.finishPendingWork()
    driver.command("break R3 crashed")
    let breakpoints = driver.model.history.breakpoints
    #expect(breakpoints.count == 2)
    driver.press(.character(" "))
    driver.runPendingWork(milliseconds: 3)
    driver.press(.escape)
    #expect(
      driver.text.containsWords("interrupted before")
        && driver.model.history.breakpoints == breakpoints)
    driver.press(.character(" "))
    driver.finishPendingWork()
    #expect(driver.model.lesson?.reachedStops.count == 2)
    #expect(driver.model.history.breakpoints.map(\.text).sorted() == ["R2 crashed", "R3 crashed"])
  }

  @Test
  func `a lesson's saved progress stays correct after a branch of the history is deleted`()
    throws
  {
    let source = """
      request alice append x a
      step 3
      goto 2
      crash R3
      goto 2 of main
      crash R2
      stop "one"
      goto main
      forget crash-R3
      stop "two"
      """
    var driver = try driver(lesson: Lesson(Scenario(parsing: source)))
    driver.press(.character(" "))
    driver.finishPendingWork()
    let positionAtFirstLessonStop = driver.model.history.moment
    #expect(driver.model.history.branches.map(\.name) == ["main", "crash-R3", "crash-R2"])
    driver.press(.character(" "))
    driver.finishPendingWork()
    #expect(driver.model.history.branches.map(\.name) == ["main", "crash-R2"])
    #expect(
      driver.model.lesson?.stopPositionsToSave == [
        Simulation.Moment(branch: 1, step: positionAtFirstLessonStop.step),
        Simulation.Moment(branch: 0, step: driver.model.history.step),
      ])
  }

  @Test func `a command that simulates just 100 ms finishes immediately`() throws {
    var driver = try driver()
    driver.command("run 100ms")
    #expect(!driver.model.isWorking && driver.model.notice?.text == "run 100ms")
  }
}
