import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

/// A long operation runs in slices, reports its progress and can be cancelled.
@Suite struct `Long-running operations` {
  private func driver(lesson: Lesson? = nil) throws -> ScreenDriver {
    var driver = try ScreenDriver(lesson: lesson)
    driver.resize(80, 24)
    driver.model.pending.runsWorkInSlices = true
    return driver
  }

  @Test func `a long run shows its progress without covering the screen`() throws {
    var driver = try driver()
    driver.command("load 300ms")
    driver.command("run 99999s")
    #expect(driver.model.isWorking && driver.model.tickInterval == .seconds(0))
    let steps = driver.model.history.step
    driver.runPendingWork(milliseconds: 50)
    #expect(driver.model.history.step > steps && driver.model.overlay == nil)
    let step = driver.model.history.step.grouped
    #expect(driver.text.containsWords("running: step \(step), "))
    #expect(driver.text.containsWords("of 99,999 s") && driver.text.containsWords("Esc stops"))
    // The screen shows the step that the run has reached.
    #expect(driver.text.containsWords("step \(driver.model.history.step)/"))
    // The displayed rate is the work done divided by the elapsed time.
    let rate = driver.model.pending.completedSteps * 1_000 / 51
    #expect(driver.text.containsWords("\(rate.grouped) steps/s; Esc stops") && rate > 1_000)
    for (columns, rows) in [(60, 18), (200, 60)] {
      #expect(driver.render(columns, rows).text.contains("Esc"))
    }
    driver.model.preferences.glyphs = .ascii
    #expect(driver.text.containsWords("Esc stops"))
    driver.model.display.isLarge = true
    #expect(driver.render(44, 16).text.contains("running: step"))
  }

  @Test(arguments: [Input.key(.escape), .key(.control("c")), .quit(.interrupt)])
  func `an interrupted run ends in the same state as a shorter run`(input: Input) throws {
    var driver = try driver()
    driver.command("load 300ms")
    driver.command("run 99999s")
    driver.runPendingWork(milliseconds: 20)
    let steps = driver.model.history.step
    #expect(driver.model.update(input) == .none)
    #expect(!driver.model.isWorking && driver.model.history.step == steps)
    #expect(driver.text.containsWords("stopped at step \(steps.grouped), "))
    let resumeCommand = try #require(
      driver.model.notice?.text.firstMatch(of: #/type `(run .+s)` to continue/#)?.output.1)
    var shorter = try self.driver()
    shorter.model.pending.runsWorkInSlices = false
    shorter.command("load 300ms")
    shorter.command("step \(steps - 2)")
    #expect(shorter.model.world == driver.model.world)
    #expect(shorter.model.history.branches.map(\.end) == driver.model.history.branches.map(\.end))
    // The suggested command runs to the original end time.
    let remainingMicroseconds = 99_999_000_000 - driver.model.world.now.microseconds
    #expect(
      String(resumeCommand) == Command.run(Duration(microseconds: remainingMicroseconds)).text)
    // With no run in progress, Ctrl-C and the interrupt signal quit as usual.
    #expect(driver.model.update(input) == (input == .key(.escape) ? .none : .quit))
  }

  @Test func `a long run discards keys, clicks and pastes, but handles a resize`() throws {
    var driver = try driver()
    driver.command("load 300ms")
    driver.command("run 20s")
    var undisturbed = driver
    for character in "nq c?LT:crash R0" { driver.press(.character(character)) }
    driver.press(.enter, .up, .pageDown, .backspace)
    _ = driver.model.update(.paste("crash R1\ncrash R2\n"))
    _ = driver.model.update(.mouse(Mouse(.left, at: Position(x: 70, y: 23))))
    _ = driver.model.update(.tick)
    #expect(driver.model.update(.resize(Size(columns: 100, rows: 30))) == .redraw)
    #expect(driver.press(.control("l")) == .redraw)
    #expect(driver.model.isWorking && driver.model.display.size.columns == 100)
    driver.finishPendingWork()
    undisturbed.finishPendingWork()
    #expect(driver.model.history.world == undisturbed.model.history.world)
    undisturbed.resize(100, 30)
    #expect(driver.render(100, 30) == undisturbed.render(100, 30))
    #expect(driver.text.containsWords("run 20s"))
  }

  /// Commands that take long to run, or fail only at the end.
  private static let lines = [
    "run 15s", "run until executed 90 at all correct", "run until executed 999 at R0 within 12s",
    "step 1500", "back until executed 2 at R1", "back 1s", "next violation",
    "break executed 70 at R2", "run 40s", "back 9s", "crash R0", "run 25s", "goto 0",
  ]

  @Test func `commands give the same result whether run in slices or all at once`() throws {
    var sliced = try driver()
    var unsliced = sliced
    unsliced.model.pending.runsWorkInSlices = false
    for line in ["load 300ms"] + Self.lines {
      unsliced.command(line)
      sliced.command(line)
      sliced.finishPendingWork()
      #expect(sliced.text == unsliced.text, "after \(line)")
      #expect(sliced.model.notice == unsliced.model.notice, "after \(line)")
      unsliced.press(.escape)
      sliced.press(.escape)
    }
    #expect(unsliced.model.history.branches.count == 2)
    // Also compare the keys that search for an event, and Home.
    for key: Key in [.character("("), .character(")"), .character("]"), .character("["), .home] {
      unsliced.press(key)
      sliced.press(key)
      sliced.finishPendingWork()
      #expect(sliced.text == unsliced.text, "after \(key)")
    }
  }

  @Test func `advancing a lesson can be interrupted and started again`() throws {
    let source = """
      load 200ms
      run 5s
      stop "one"
      run 15s
      expect executed 20 at all correct
      stop "two"
      """
    var driver = try driver(lesson: Lesson(Scenario(parsing: source)))
    var unsliced = driver
    unsliced.model.pending.runsWorkInSlices = false
    driver.press(.character(" "))
    driver.finishPendingWork()
    let first = driver.model.history.step
    driver.command("break executed 40 at R1")
    unsliced.press(.character(" "))
    unsliced.command("break executed 40 at R1")

    driver.press(.character(" "))
    driver.runPendingWork(milliseconds: 3)
    #expect(driver.model.isWorking)
    driver.press(.escape)
    #expect(driver.text.containsWords("interrupted before the lesson's next stop"))
    #expect(driver.model.history.step == first && driver.model.history.breakpoints.count == 1)
    #expect(driver.model.lesson?.reachedStops.count == 1)

    driver.press(.character(" "))
    driver.finishPendingWork()
    unsliced.press(.character(" "))
    #expect(driver.text == unsliced.text && driver.text.containsWords("stopped at a breakpoint"))
    #expect(
      driver.model.lesson?.reachedStops.count == 2 && driver.model.history.branches.count == 1)
  }

  @Test func `interrupting a lesson while it advances restores the earlier breakpoints`() throws {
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

  @Test func `a lesson that deletes a branch keeps its recorded pauses on the other branches`() throws {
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
    let moment = driver.model.history.moment
    #expect(driver.model.history.branches.map(\.name) == ["main", "crash-R3", "crash-R2"])
    driver.press(.character(" "))
    driver.finishPendingWork()
    #expect(driver.model.history.branches.map(\.name) == ["main", "crash-R2"])
    #expect(
      driver.model.lesson?.reachedMoments == [
        Simulation.Moment(branch: 1, step: moment.step),
        Simulation.Moment(branch: 0, step: driver.model.history.step),
      ])
  }

  @Test func `a short run finishes at once and leaves no pending work`() throws {
    var driver = try driver()
    driver.command("run 100ms")
    #expect(!driver.model.isWorking && driver.text.containsWords("run 100ms"))
  }
}
