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
    driver.goOn(milliseconds: 50)
    #expect(driver.model.history.step > steps && driver.model.overlay == nil)
    let step = driver.model.history.step.grouped
    #expect(driver.text.told("running: step \(step), "))
    #expect(driver.text.told("of 99,999 s") && driver.text.told("Esc stops"))
    // The screen shows the step that the run has reached.
    #expect(driver.text.told("step \(driver.model.history.step)/"))
    // The displayed rate is the work done divided by the elapsed time.
    let rate = driver.model.pending.effort * 1_000 / 51
    #expect(driver.text.told("\(rate.grouped) steps/s; Esc stops") && rate > 1_000)
    for (columns, rows) in [(60, 18), (200, 60)] {
      #expect(driver.picture(columns, rows).text.contains("Esc"))
    }
    driver.model.preferences.glyphs = .ascii
    #expect(driver.text.told("Esc stops"))
    driver.model.display.isLarge = true
    #expect(driver.picture(44, 16).text.contains("running: step"))
  }

  @Test(arguments: [Input.key(.escape), .key(.control("c")), .quit(.interrupt)])
  func `an interrupted run ends in the same state as a shorter run`(input: Input) throws {
    var driver = try driver()
    driver.command("load 300ms")
    driver.command("run 99999s")
    driver.goOn(milliseconds: 20)
    let steps = driver.model.history.step
    #expect(driver.model.update(input) == .none)
    #expect(!driver.model.isWorking && driver.model.history.step == steps)
    #expect(driver.text.told("stopped at step \(steps.grouped), "))
    let rest = try #require(
      driver.model.notice?.text.firstMatch(of: #/type `(run .+s)` to continue/#)?.output.1)
    var shorter = try self.driver()
    shorter.model.pending.runsWorkInSlices = false
    shorter.command("load 300ms")
    shorter.command("step \(steps - 2)")
    #expect(shorter.model.world == driver.model.world)
    #expect(shorter.model.history.branches.map(\.end) == driver.model.history.branches.map(\.end))
    // The suggested command runs to the original end time.
    let left = 99_999_000_000 - driver.model.world.now.microseconds
    #expect(String(rest) == Command.run(Duration(microseconds: left)).text)
    // With no run in progress, Ctrl-C and the interrupt signal quit as usual.
    #expect(driver.model.update(input) == (input == .key(.escape) ? .none : .quit))
  }

  @Test func `a long run discards keys, clicks and pastes, but handles a resize`() throws {
    var driver = try driver()
    driver.command("load 300ms")
    driver.command("run 20s")
    var other = driver
    for character in "nq c?LT:crash R0" { driver.press(.character(character)) }
    driver.press(.enter, .up, .pageDown, .backspace)
    _ = driver.model.update(.paste("crash R1\ncrash R2\n"))
    _ = driver.model.update(.mouse(Mouse(.left, at: Position(x: 70, y: 23))))
    _ = driver.model.update(.tick)
    #expect(driver.model.update(.resize(Size(columns: 100, rows: 30))) == .redraw)
    #expect(driver.press(.control("l")) == .redraw)
    #expect(driver.model.isWorking && driver.model.display.size.columns == 100)
    driver.finish()
    other.finish()
    #expect(driver.model.history.world == other.model.history.world)
    other.resize(100, 30)
    #expect(driver.picture(100, 30) == other.picture(100, 30))
    #expect(driver.text.told("run 20s"))
  }

  /// Commands that take long to run, or fail only at the end.
  private static let lines = [
    "run 15s", "run until executed 90 at all correct", "run until executed 999 at R0 within 12s",
    "step 1500", "back until executed 2 at R1", "back 1s", "next violation",
    "break executed 70 at R2", "run 40s", "back 9s", "crash R0", "run 25s", "goto 0",
  ]

  @Test func `commands give the same result whether run in slices or all at once`() throws {
    var sliced = try driver()
    var whole = sliced
    whole.model.pending.runsWorkInSlices = false
    for line in ["load 300ms"] + Self.lines {
      whole.command(line)
      sliced.command(line)
      sliced.finish()
      #expect(sliced.text == whole.text, "after \(line)")
      #expect(sliced.model.notice == whole.model.notice, "after \(line)")
      whole.press(.escape)
      sliced.press(.escape)
    }
    #expect(whole.model.history.branches.count == 2)
    // Also compare the keys that search for an event, and Home.
    for key: Key in [.character("("), .character(")"), .character("]"), .character("["), .home] {
      whole.press(key)
      sliced.press(key)
      sliced.finish()
      #expect(sliced.text == whole.text, "after \(key)")
    }
  }

  @Test func `a lesson's run to its next stop can be interrupted and started again`() throws {
    let page = """
      load 200ms
      run 5s
      stop "one"
      run 15s
      expect executed 20 at all correct
      stop "two"
      """
    var driver = try driver(lesson: Lesson(Scenario(parsing: page)))
    var whole = driver
    whole.model.pending.runsWorkInSlices = false
    driver.press(.character(" "))
    driver.finish()
    let first = driver.model.history.step
    driver.command("break executed 40 at R1")
    whole.press(.character(" "))
    whole.command("break executed 40 at R1")

    driver.press(.character(" "))
    driver.goOn(milliseconds: 3)
    #expect(driver.model.isWorking)
    driver.press(.escape)
    #expect(driver.text.told("interrupted before the lesson's next stop"))
    #expect(driver.model.history.step == first && driver.model.history.breakpoints.count == 1)
    #expect(driver.model.lesson?.reached.count == 1)

    driver.press(.character(" "))
    driver.finish()
    whole.press(.character(" "))
    #expect(driver.text == whole.text && driver.text.told("stopped at a breakpoint"))
    #expect(driver.model.lesson?.reached.count == 2 && driver.model.history.branches.count == 1)
  }

  @Test func `interrupting a lesson's run to its next stop restores the breakpoints`() throws {
    let page =
      "load 200ms\nbreak R1 crashed\nstop \"one\"\nbreak off\nbreak R2 crashed\nrun 90s\nstop \"two\""
    var driver = try driver(lesson: Lesson(Scenario(parsing: page)))
    driver.press(.character(" "))
    driver.finish()
    driver.command("break R3 crashed")
    let breakpoints = driver.model.history.breakpoints
    #expect(breakpoints.count == 2)
    driver.press(.character(" "))
    driver.goOn(milliseconds: 3)
    driver.press(.escape)
    #expect(
      driver.text.told("interrupted before") && driver.model.history.breakpoints == breakpoints)
    driver.press(.character(" "))
    driver.finish()
    #expect(driver.model.lesson?.reached.count == 2)
    #expect(driver.model.history.breakpoints.map(\.text).sorted() == ["R2 crashed", "R3 crashed"])
  }

  @Test func `a lesson that deletes a branch keeps its stops on the other branches`() throws {
    let page = """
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
    var driver = try driver(lesson: Lesson(Scenario(parsing: page)))
    driver.press(.character(" "))
    driver.finish()
    let moment = driver.model.history.moment
    #expect(driver.model.history.branches.map(\.name) == ["main", "crash-R3", "crash-R2"])
    driver.press(.character(" "))
    driver.finish()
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
    #expect(!driver.model.isWorking && driver.text.told("run 100ms"))
  }
}
