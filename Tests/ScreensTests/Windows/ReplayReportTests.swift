import Cells
import Screens
import Simulation
import Testing

@Suite struct `The report on a replayed session` {
  @Test func `the user is warned about saved commands that are skipped during a replay`() throws {
    var history = History(Configuration())
    try history.skip(.heal(nil))
    try history.skip(.step)
    history.seek(1)
    var model = Model(history: history)
    _ = model.update(.key(.character("#")))
    let text = draw(model, Size(columns: 120, rows: 45)).text
    #expect(text.contains("`heal` was skipped") && text.contains("`step` will be skipped"))
  }

  @Test func `the replay report scrolls to its last line and closes with Esc`() {
    let size = Size(columns: 80, rows: 24)
    var model = Model(history: History(Configuration()))
    _ = model.update(.resize(size))
    func screenContains(_ text: String) -> Bool { draw(model, size).text.contains(text) }
    model.show(report: (1...30).map { "line \($0) is skipped" })
    #expect(screenContains("line 1 is") && !screenContains("line 30 is"))
    for _ in 0..<6 { _ = model.update(.key(.pageDown)) }
    #expect(!screenContains("line 1 is") && screenContains("line 30 is"))
    _ = model.update(.key(.escape))
    #expect(!screenContains("is skipped"))
  }
}
