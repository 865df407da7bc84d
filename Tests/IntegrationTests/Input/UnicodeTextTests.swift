import Cells
import Foundation
import Language
import Scenarios
import Simulation
import Testing

@Suite struct `Unicode text in output files` {
  static let scenarioPath = "Tests/ScreensTests/Golden/texts.pbft"

  @Test func `Unicode text appears unchanged in plain output and in the trace`() throws {
    let scratch = try ScratchDirectory()
    let result = try Program.run("run \(Self.scenarioPath) --plain --trace \(scratch.path)/x.jsonl")
    let trace = try scratch.text(of: "x.jsonl")

    #expect(result.status == 0)
    #expect(result.output.contains(#"alice/1  put "键" "值😀é""#))
    #expect(result.output.contains("שָׁלוֹם עולם (12), مرحبا."))
    #expect(trace.contains(#""operation":"append שם שלום""#))
  }

  @Test func `Unicode text survives saving and loading a session`() throws {
    let scenario = try Scenario(parsing: RepositoryFiles.text(of: Self.scenarioPath))
    var player = ScenarioPlayer(scenario)
    try player.play()
    let session = SessionWriter.fileContents(scenario, player.history, reached: [], program: "0.1")

    let loadedSession = try SessionReader.read(session)

    #expect(loadedSession.history.world == player.history.world)
    #expect(loadedSession.history.branches.map(\.name) == ["主崩溃"])
    let resavedFile = SessionWriter.fileContents(
      loadedSession.scenario, loadedSession.history, reached: [], program: "0.1")
    #expect(resavedFile.utf8.elementsEqual(session.utf8))
  }

  @Test(arguments: ["cluster", "ladder", "message", "timeline", "start"])
  func `Unicode text in an SVG screenshot is placed at the right columns`(tab: String) throws {
    let scratch = try ScratchDirectory()
    let screenshotCommand = "shot \(Self.scenarioPath) --stop 1 --size 100x28 --tab \(tab)"
    let rows = try Program.run(screenshotCommand).output.split(
      separator: "\n", omittingEmptySubsequences: false)
    #expect(try Program.run("\(screenshotCommand) -o \(scratch.path)/x.svg").status == 0)
    let svg = try scratch.text(of: "x.svg")

    let words = svg.matches(
      of: #/<text x="(\d+)" y="(\d+)"(?: textLength="(\d+)")?[^>]*>([^<]*)</text>/#)
    #expect(words.contains { $0.output.4.contains("主") })
    for word in words {
      let (x, y) = (Int(word.output.1) ?? 0, Int(word.output.2) ?? 0)
      let width = word.output.3.flatMap { Int($0) } ?? 18
      let text = word.output.4.replacing("&quot;", with: "\"").replacing("&gt;", with: ">")
      let row = String(rows[(y - 27) / 36])
      #expect(row.prefix(columns: (x + width) / 18).suffix(columns: width / 18) == text)
    }
  }
}
