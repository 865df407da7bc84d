import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

/// What takes long goes on piece by piece, tells how far it is, and can be stopped.
@Suite struct `While it computes` {
  private func stage(lesson: Lesson? = nil) throws -> Stage {
    var stage = try Stage(lesson: lesson)
    stage.resize(80, 24)
    stage.model.worksInPieces = true
    return stage
  }

  @Test func `it tells how far it is, and nothing lies over the picture`() throws {
    var stage = try stage()
    stage.command("load 300ms")
    stage.command("run 99999s")
    #expect(stage.model.isWorking && stage.model.tickInterval == .seconds(0))
    let steps = stage.model.history.step
    stage.goOn(milliseconds: 50)
    #expect(stage.model.history.step > steps && stage.model.overlay == nil)
    let step = stage.model.history.step.grouped
    #expect(stage.text.told("running: step \(step), "))
    #expect(stage.text.told("of 99,999 s") && stage.text.told("Esc stops"))
    // What is drawn is where it is.
    #expect(stage.text.told("step \(stage.model.history.step)/"))
    // That is the work of half a second.
    let rate = stage.model.effort * 1_000 / 51
    #expect(stage.text.told("\(rate.grouped) steps/s; Esc stops") && rate > 1_000)
    for (columns, rows) in [(60, 18), (200, 60)] {
      #expect(stage.picture(columns, rows).text.contains("Esc"))
    }
    stage.model.glyphs = .ascii
    #expect(stage.text.told("Esc stops"))
    stage.model.isLarge = true
    #expect(stage.picture(44, 16).text.contains("running: step"))
  }

  @Test(arguments: [Input.key(.escape), .key(.control("c")), .quit(.interrupt)])
  func `it is stopped where it is, and is then a shorter run`(input: Input) throws {
    var stage = try stage()
    stage.command("load 300ms")
    stage.command("run 99999s")
    stage.goOn(milliseconds: 20)
    let steps = stage.model.history.step
    #expect(stage.model.update(input) == .none)
    #expect(!stage.model.isWorking && stage.model.history.step == steps)
    #expect(stage.text.told("stopped at step \(steps.grouped), "))
    let rest = try #require(
      stage.model.notice?.text.firstMatch(of: #/type `(run .+s)` to continue/#)?.output.1)
    var shorter = try self.stage()
    shorter.model.worksInPieces = false
    shorter.command("load 300ms")
    shorter.command("step \(steps - 2)")
    #expect(shorter.model.world == stage.model.world)
    #expect(shorter.model.history.branches.map(\.end) == stage.model.history.branches.map(\.end))
    // What is offered ends where the run was to end.
    let left = 99_999_000_000 - stage.model.world.now.microseconds
    #expect(String(rest) == Command.run(Duration(microseconds: left)).text)
    // Where nothing is under way it quits as ever.
    #expect(stage.model.update(input) == (input == .key(.escape) ? .none : .quit))
  }

  @Test func `keys, clicks and pastes do nothing, now or afterwards; a new size does`() throws {
    var stage = try stage()
    stage.command("load 300ms")
    stage.command("run 20s")
    var other = stage
    for character in "nq c?LT:crash R0" { stage.press(.character(character)) }
    stage.press(.enter, .up, .pageDown, .backspace)
    _ = stage.model.update(.paste("crash R1\ncrash R2\n"))
    _ = stage.model.update(.mouse(Mouse(.left, at: Position(x: 70, y: 23))))
    _ = stage.model.update(.tick)
    #expect(stage.model.update(.resize(Size(columns: 100, rows: 30))) == .redraw)
    #expect(stage.press(.control("l")) == .redraw)
    #expect(stage.model.isWorking && stage.model.size.columns == 100)
    stage.finish()
    other.finish()
    #expect(stage.model.history.world == other.model.history.world)
    other.resize(100, 30)
    #expect(stage.picture(100, 30) == other.picture(100, 30))
    #expect(stage.text.told("run 20s"))
  }

  /// Lines that take long, or are wrong only at their end.
  private static let lines = [
    "run 15s", "run until executed 90 at all correct", "run until executed 999 at R0 within 12s",
    "step 1500", "back until executed 2 at R1", "back 1s", "next violation",
    "break executed 70 at R2", "run 40s", "back 9s", "crash R0", "run 25s", "goto 0",
  ]

  @Test func `in pieces everything comes out as at once`() throws {
    var sliced = try stage()
    var whole = sliced
    whole.model.worksInPieces = false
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
    // Keys that look for something, and a run backwards.
    for key: Key in [.character("("), .character(")"), .character("]"), .character("["), .home] {
      whole.press(key)
      sliced.press(key)
      sliced.finish()
      #expect(sliced.text == whole.text, "after \(key)")
    }
  }

  @Test func `a lesson's way to its next stop can be stopped, and is set out on again`() throws {
    let page = """
      load 200ms
      run 5s
      stop "one"
      run 15s
      expect executed 20 at all correct
      stop "two"
      """
    var stage = try stage(lesson: Lesson(Script(parsing: page)))
    var whole = stage
    whole.model.worksInPieces = false
    stage.press(.character(" "))
    stage.finish()
    let first = stage.model.history.step
    stage.command("break executed 40 at R1")
    whole.press(.character(" "))
    whole.command("break executed 40 at R1")

    stage.press(.character(" "))
    stage.goOn(milliseconds: 3)
    #expect(stage.model.isWorking)
    stage.press(.escape)
    #expect(stage.text.told("interrupted before the lesson's next stop"))
    #expect(stage.model.history.step == first && stage.model.history.breakpoints.count == 1)
    #expect(stage.model.lesson?.reached.count == 1)

    stage.press(.character(" "))
    stage.finish()
    whole.press(.character(" "))
    #expect(stage.text == whole.text && stage.text.told("stopped at a breakpoint"))
    #expect(stage.model.lesson?.reached.count == 2 && stage.model.history.branches.count == 1)
  }

  @Test func `who turns back on the way to a stop has the breakpoints that there were`() throws {
    let page =
      "load 200ms\nbreak R1 crashed\nstop \"one\"\nbreak off\nbreak R2 crashed\nrun 90s\nstop \"two\""
    var stage = try stage(lesson: Lesson(Script(parsing: page)))
    stage.press(.character(" "))
    stage.finish()
    stage.command("break R3 crashed")
    let breakpoints = stage.model.history.breakpoints
    #expect(breakpoints.count == 2)
    stage.press(.character(" "))
    stage.goOn(milliseconds: 3)
    stage.press(.escape)
    #expect(stage.text.told("interrupted before") && stage.model.history.breakpoints == breakpoints)
    stage.press(.character(" "))
    stage.finish()
    #expect(stage.model.lesson?.reached.count == 2)
    #expect(stage.model.history.breakpoints.map(\.text).sorted() == ["R2 crashed", "R3 crashed"])
  }

  @Test func `a lesson that forgets a branch leads back to its stops on the others`() throws {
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
    var stage = try stage(lesson: Lesson(Script(parsing: page)))
    stage.press(.character(" "))
    stage.finish()
    let moment = stage.model.history.moment
    #expect(stage.model.history.branches.map(\.name) == ["main", "crash-R3", "crash-R2"])
    stage.press(.character(" "))
    stage.finish()
    #expect(stage.model.history.branches.map(\.name) == ["main", "crash-R2"])
    #expect(
      stage.model.lesson?.reachedMoments == [
        Simulation.Moment(branch: 1, step: moment.step),
        Simulation.Moment(branch: 0, step: stage.model.history.step),
      ])
  }

  @Test func `what is short leaves no trace of having been under way`() throws {
    var stage = try stage()
    stage.command("run 100ms")
    #expect(!stage.model.isWorking && stage.text.told("run 100ms"))
  }
}
