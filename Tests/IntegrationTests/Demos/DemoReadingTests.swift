import Cells
import Language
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

  @Test func `the heading of every demo is the same as after parsing all of it`() throws {
    let paths =
      try RepositoryFiles.demos() + RepositoryFiles.exercises()
      + RepositoryFiles.disabledRuleDemos()
    let untidyText =
      "\u{FEFF}# Mine\r\n\r\n  world n=7\r\nTITLE “Mine”\r\ntopic watermarks\r\nstep\r\n"
    for text in try paths.map({ try RepositoryFiles.text(of: $0) }) + [untidyText] {
      let scenario = try Scenario(parsing: text)
      let heading = ScenarioHeading(reading: text)
      #expect(heading.title == scenario.title && heading.topics == scenario.metadata.topics)
    }
  }
}
