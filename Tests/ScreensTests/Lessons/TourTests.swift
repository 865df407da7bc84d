import Cells
import Language
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `The guided tour for new users` {
  private func startTour() throws -> ScreenDriver {
    var driver = try ScreenDriver("")
    driver.model.toggleTour()
    return driver
  }

  /// The keys of each step but the last, each followed by a run to its end.
  private static let keys = ["space", "c", "space", "U"]

  @Test func `each step is completed by following its instruction`() throws {
    var driver = try startTour()
    let instructions = ["1/5 Press space", "2/5 Now break it", "3/5 Run a request", "4/5 Press U"]
    for (key, instruction) in zip(Self.keys, instructions) {
      driver.expect(instruction)
      driver.pressKeys(key)
      #expect(driver.model.isRunning == (key == "space"))
      driver.runToEnd()
    }
    driver.expect("5/5 Press Ctrl-R")
    #expect(driver.model.world.faultCount == 0 && driver.commands.isEmpty)
    #expect(driver.press(.control("r")) == .startOver && driver.model.teachingAids.tour == nil)
  }

  @Test func `a user who is ahead of the tour skips its steps`() throws {
    var driver = try startTour()
    driver.command("crash R0")
    driver.expect("3/5")
    driver.pressKeys("U")
    driver.expect("5/5")
  }

  @Test(arguments: ["c 3 c", "e", "d", "down x n", "b q u o enter"])
  func `another fault leaves the tour`(keys: String) throws {
    var driver = try startTour()
    driver.pressKeys(keys + " space")
    #expect(driver.model.teachingAids.tour == nil && driver.model.isRunning)
  }

  @Test func `the user can leave the tour and restart it`() throws {
    var driver = try startTour()
    driver.press(.character("?"), .escape)
    #expect(driver.model.teachingAids.tour != nil, "a window is closed first")
    driver.press(.escape)
    #expect(driver.model.teachingAids.tour == nil && !driver.shows("/5 "))
    driver.press(.function(2))
    #expect(driver.shows("1/5"))
  }

  @Test(arguments: [(64, 20), (80, 24), (100, 28)])
  func `the tour's text is not truncated in terminals as small as 64x20`(
    _ columns: Int, _ rows: Int
  ) throws {
    var driver = try startTour()
    for key in Self.keys + [""] {
      let text = driver.render(columns, rows).text
      let tourText = text.split(separator: "\n").filter { $0.hasPrefix("▌") }
        .flatMap { $0.dropFirst().split(separator: " ") }.joined(separator: " ")
      #expect(tourText.hasSuffix("Esc leaves the tour."), "at \(columns)x\(rows):\n\(text)")
      driver.pressKeys(key)
      driver.runToEnd()
    }
  }

  @Test func `the tour cannot be started during a lesson`() throws {
    let scenario = try Scenario(parsing: "title \"A page\"\nrequest alice append x a\nstop\n")
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    driver.press(.function(2))
    #expect(driver.model.teachingAids.tour == nil && driver.shows("a lesson is open"))
  }
}
