import Cells
import Language
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `Whoever is here for the first time` {
  private func toured() throws -> Stage {
    var stage = try Stage()
    stage.model.toggleTour()
    return stage
  }

  @Test func `each of the five steps is passed by doing what it says`() throws {
    var stage = try toured()
    #expect(stage.shows("1/5 Press → (the right arrow)"))
    stage.press(.right)
    #expect(stage.shows("2/5") && stage.shows("Press N"))
    stage.type("N")
    #expect(stage.shows("2/5"), "the tour waits for the step")
    stage.press(.right)
    #expect(stage.shows("3/5") && stage.shows("Press D"))
    stage.type("D]")
    #expect(stage.shows("4/5") && stage.shows("Press c to crash"))
    stage.type("c")
    #expect(stage.shows("4/5") && stage.shows("then n"), "a crash alone is not yet the step")
    stage.type("nV")
    #expect(
      stage.shows("5/5") && stage.shows("then )") && stage.shows("its timer for alice/1 expires at")
    )
    stage.press(.character(")"))
    #expect(stage.shows("view 1  primary R1") && stage.shows("A is the only prepared request"))
    #expect(stage.model.tour == nil)
    #expect(stage.shows("end of the tour"))
  }

  @Test func `space goes on without doing it, Backspace goes back`() throws {
    var stage = try toured()
    stage.press(.character(" "), times: 2)
    #expect(stage.shows("3/5") && stage.model.history.step == 1)
    stage.press(.backspace)
    #expect(stage.shows("2/5"))
    stage.press(.backspace, times: 2)
    #expect(stage.shows("1/5") && stage.shows("this is the first step of the tour"))
    stage.press(.character(" "), times: 5)
    #expect(stage.model.tour == nil)
  }

  @Test(arguments: 0..<5)
  func `it can be left at any time, and begun again`(_ step: Int) throws {
    var stage = try toured()
    stage.press(.character(" "), times: step)
    #expect(stage.shows("\(step + 1)/5"))
    stage.press(.character("?"), .escape)
    #expect(stage.model.tour != nil, "what lies over the page is closed first")
    stage.press(.escape)
    #expect(stage.model.tour == nil && !stage.shows("/5 "))
    stage.press(.function(2))
    #expect(stage.shows("1/5"))
  }

  @Test(arguments: [(64, 20), (80, 24), (100, 28)])
  func `its sentences are whole at the sizes of projectors`(_ columns: Int, _ rows: Int) throws {
    var stage = try toured()
    for step in 0..<5 {
      let text = stage.picture(columns, rows).text
      let said = text.split(separator: "\n").filter { $0.hasPrefix("▌") }
        .flatMap { $0.dropFirst().split(separator: " ") }.joined(separator: " ")
      #expect(
        said.hasSuffix("Esc leaves the tour."), "step \(step + 1) at \(columns)x\(rows):\n\(text)")
      stage.press(.character(" "))
    }
  }

  @Test func `during a lesson there is no tour`() throws {
    let script = try Script(parsing: "title \"A page\"\nrequest alice append x a\nstop\n")
    var stage = try Stage(lesson: Lesson(script))
    stage.press(.function(2))
    #expect(stage.model.tour == nil && stage.shows("a lesson is open"))
  }
}
