import Cells
import Language
import Scenarios
import Screens
import Simulation
import Testing

@Suite struct `Reading demos when they are needed` {
  @Test(arguments: [("c:cr", 0), ("R", 0), (":open ", 1), ("SCS", 1)])
  func `a demo is read only to list it, and only once`(keys: String, readCount: Int) async {
    await confirmation(expectedCount: readCount) { didRead in
      var model = Model(history: History(Configuration()))
      model.scenarioLibrary.demos = [
        DemoFile(name: "mine", path: "mine.pbft", kind: .lesson) {
          didRead()
          return "title \"Mine\"\nstep\n"
        }
      ]
      model.openFilePath = "mine.pbft"
      for key in keys {
        _ = model.update(.key(.character(key)))
        _ = draw(model, Size(columns: 80, rows: 24))
      }
    }
  }

  @Test func `the heading and the preview of every demo agree with the parser`() throws {
    let untidyText =
      "\u{FEFF}# Mine\r\n\r\n  world n=7\r\nTITLE “Mine”\r\ntopic watermarks\r\nstep\r\n"
      + "```\r\n:STOP“One”\r\n`say \"stop\"`\r\n\tstop\r\n# step\r\nkeywords \"a, b\""
    for text in try demoTexts() + [untidyText] {
      let scenario = try Scenario(parsing: text)
      let heading = ScenarioHeading(reading: text)
      #expect(heading.title == scenario.title && heading.topics == scenario.metadata.topics)
      let preview = ScenarioPreview(reading: text)
      let prose = preview.parseProse()
      #expect(preview.lessonStopCount == scenario.lessonStopCount, "\(heading.title)")
      #expect(prose.searchableTexts == scenario.searchableTexts)
      #expect(prose.metadata.keywords == scenario.metadata.keywords)
    }
  }

  @Test func `the preview counts the stops whichever statement comes last`() throws {
    for statement in try demoTexts().flatMap({ try Scenario(parsing: $0).statements }) {
      #expect(
        ScenarioPreview(reading: "stop\n\(statement.text)").lessonStopCount
          == (statement.belongsToPreviousLessonStop ? 1 : 2), "\(statement.text)")
    }
  }

  @Test func `a saved session has no count of stops, but a scenario with a mistake has one`() {
    #expect(ScenarioPreview(reading: "stop\nsession 2\nstep\n").lessonStopCount == nil)
    #expect(ScenarioPreview(reading: "stop\ncrsh R0\nstop\n").lessonStopCount == 2)
  }

  private func demoTexts() throws -> [String] {
    try
      (RepositoryFiles.demos() + RepositoryFiles.exercises() + RepositoryFiles.disabledRuleDemos())
      .map { try RepositoryFiles.text(of: $0) }
  }
}
