import Cells
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite
struct `The highlighting of changes does not depend on how a step was reached` {
  /// Returns renderings of the current step.
  ///
  /// To keep the test fast, most steps are rendered only at 80x24. Every 11th step is also rendered
  /// at other sizes, with windows open, and on the Rules tab.
  private static func screens(_ driver: ScreenDriver) -> [CellBuffer] {
    var screens = [driver.withTallLogs.render(80, 24), driver.render(80, 24)]
    guard driver.model.history.step % 11 == 0 else { return screens }
    screens += [driver.render(60, 18), driver.render(120, 36)]
    var driverCopy = driver
    for key: Key in [.character("k"), .character("y"), .escape, .character("R")] {
      driverCopy.press(key)
      screens.append(driverCopy.render(80, 24))
    }
    return screens
  }

  @Test(arguments: Sweep.sample(Demo.allCases))
  func `the screen is the same whether a step is reached by advancing, rewinding or jumping`(
    _ demo: Demo
  ) throws {
    var driver = try demo.driverAfterPlaying()
    let lastStep = driver.model.history.end
    driver.press(.home)
    var expectedScreensByStep = [Self.screens(driver)]
    while driver.model.history.step < lastStep {
      driver.press(.step)
      expectedScreensByStep.append(Self.screens(driver))
    }
    #expect(expectedScreensByStep.count > 50)
    #expect(
      expectedScreensByStep.contains { !$0[1].changeMarks.isEmpty })
    for step in stride(from: lastStep - 1, through: 0, by: -1) {
      driver.press(.stepBack)
      try #require(driver.model.history.step == step)
      #expect(Self.screens(driver) == expectedScreensByStep[step], "step \(step)")
    }
    // The bracket keys jump over several steps at once.
    for (start, keys): (Key, [Key]) in [
      (.end, [.character("["), .character("{")]), (.home, [.character("]"), .character("}")]),
    ] {
      driver.press(start)
      for key in keys + keys + keys + keys {
        driver.press(key)
        let step = driver.model.history.step
        // There is no screen to compare with if a status message has appeared, or if the jump went
        // beyond the steps recorded above.
        guard driver.model.notice == nil, driver.model.history.end == lastStep else { break }
        #expect(Self.screens(driver) == expectedScreensByStep[step], "step \(step) by \(key)")
      }
    }
  }

  @Test
  func `returning to a step in a lesson highlights the same texts as the first visit`() throws {
    for demo in Sweep.sample(Demo.allCases, offset: 1) {
      // Real signatures are computed only on the first visit to a step, which must not affect the
      // highlighting. Avoid `ScreenDriver`, because it turns real signatures off.
      let lesson = try demo.lesson
      var model = Model(history: History(lesson.scenario.configuration), lesson: lesson)
      var firstVisits: [(step: Int, marks: [String])] = []
      for _ in 0..<30 {
        _ = model.update(.key(.character(" ")))
        firstVisits.append((model.history.step, Self.changedTexts(model)))
      }
      for (step, expectedLines) in Sweep.sample(firstVisits, offset: 9) {
        _ = model.update(.key(.home))
        while model.history.step < step { _ = model.update(.key(.step)) }
        #expect(Self.changedTexts(model) == expectedLines, "\(demo) step \(step)")
      }
    }
  }

  @Test(arguments: Seeds.sweep(1...8))
  func `after random key presses, the cached highlighting matches a fresh computation`(
    _ seed: UInt64
  )
    throws
  {
    var random = SplitMix64(seed)
    var driver = try ScreenshotState.request.driver()
    let keys: [Key] = [
      .step, .step, .step, .stepBack, .stepBack, .character("]"), .character("["), .character("}"),
      .character("{"), .character("o"), .home, .end, .character("c"), .character("n"),
    ]
    var (maxBranchCount, highlightedCount) = (0, 0)
    for _ in 0..<60 {
      let key = keys[Int.random(in: keys.indices, using: &random)]
      driver.press(key)
      // A new model has nothing cached, so it computes the highlighting from the history alone.
      let expectedLines = Self.changedTexts(Model(history: driver.model.history))
      #expect(Self.changedTexts(driver.model) == expectedLines, "seed \(seed), \(key)")
      maxBranchCount = max(maxBranchCount, driver.model.history.branches.count)
      highlightedCount += expectedLines.isEmpty ? 0 : 1
    }
    #expect(
      maxBranchCount > 1 && highlightedCount > 10,
      "seed \(seed): \(maxBranchCount) branches, \(highlightedCount) marked")
  }

  /// Returns what the Cluster tab underlines as changed.
  private static func changedTexts(_ model: Model) -> [String] {
    var model = model
    _ = model.update(.key(.character("C")))
    model.presentation.leaveScript()
    let size = Size(columns: 100, rows: 28)
    return draw(model, size).changeMarks.map(\.text)
  }
}
