import Cells
import GoldenSupport
import Language
import Simulation
import Testing

@testable import Screens

@Suite struct `Lesson highlights on the Quorums tab` {
  @Test(arguments: [(50, " PP R0"), (120, " PRE-PREPARE R0")])
  func `a lesson can highlight the table's PRE-PREPARE row on narrow and wide screens`(
    columns: Int, label: String
  ) throws {
    let lesson = try Lesson(Scenario(parsing: Checkout.text(of: "demos/13-falling-behind.pbft")))
    var model = Model(history: History(lesson.scenario.configuration), lesson: lesson)
    #expect(model.playLesson(to: 1) == nil)
    let size = Size(columns: columns, rows: 30)
    model.show(.quorums, at: size)
    let screen = draw(model, size)
    let y = try #require(
      screen.text.split(separator: "\n", omittingEmptySubsequences: false).firstIndex {
        $0.hasPrefix(label)
      })
    #expect(screen.row(y).contains { $0.style == $0.style.reverse.underline })
  }
}
