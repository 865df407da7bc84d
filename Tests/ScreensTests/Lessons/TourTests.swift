import Cells
import Language
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `The guided tour for new users` {
  private func startTour() throws -> ScreenDriver {
    var driver = try ScreenDriver()
    driver.model.toggleTour()
    return driver
  }

  @Test func `each of the tour's five steps is completed by following its instruction`() throws {
    var driver = try startTour()
    for (keys, instruction) in [
      ("", "1/5 Press b"), ("b", "1/5"), ("enter", "2/5 Press Z"), ("Z", "3/5 Press O"),
      ("O", "4/5"), ("space space", "2/10"), ("y", "5/5 Press U"),
    ] {
      driver.pressKeys(keys)
      #expect(driver.shows(instruction), "\(driver.text)")
    }
    driver.type("U")
    #expect(driver.model.world.faultCount == 0)
    #expect(driver.model.teachingAids.tour == nil)
    #expect(driver.shows("end of the tour"))
  }

  @Test func `the Space key skips a tour step, and Backspace goes back`() throws {
    var driver = try startTour()
    driver.press(.character(" "), times: 2)
    #expect(driver.shows("3/5") && driver.model.history.step == 1)
    driver.press(.backspace)
    #expect(driver.shows("2/5"))
    driver.press(.backspace, times: 2)
    #expect(driver.shows("1/5") && driver.shows("this is the first step of the tour"))
    driver.press(.character(" "), times: 5)
    #expect(driver.model.teachingAids.tour == nil)
  }

  @Test(arguments: ["c 3 c", "e", "d", "n", "down x", "b q u o enter", "space space space e"])
  func `acting on the cluster leaves the tour, and Space then runs`(keys: String) throws {
    var driver = try startTour()
    driver.pressKeys(keys + " space")
    #expect(driver.model.teachingAids.tour == nil && driver.model.isRunning)
  }

  @Test(arguments: 0..<5)
  func `the user can quit the tour at any point and restart it`(_ step: Int) throws {
    var driver = try startTour()
    driver.press(.character(" "), times: step)
    #expect(driver.shows("\(step + 1)/5"))
    driver.press(.character("?"), .escape)
    #expect(driver.model.teachingAids.tour != nil, "what lies over the page is closed first")
    driver.press(.escape)
    #expect(driver.model.teachingAids.tour == nil && !driver.shows("/5 "))
    driver.press(.function(2))
    #expect(driver.shows("1/5"))
  }

  @Test(arguments: [(64, 20), (80, 24), (100, 28)])
  func `the tour's text is not truncated in terminals as small as 64x20`(
    _ columns: Int, _ rows: Int
  )
    throws
  {
    var driver = try startTour()
    for step in 0..<5 {
      let text = driver.render(columns, rows).text
      let tourText = text.split(separator: "\n").filter { $0.hasPrefix("▌") }
        .flatMap { $0.dropFirst().split(separator: " ") }.joined(separator: " ")
      #expect(
        tourText.hasSuffix("Esc leaves the tour."),
        "step \(step + 1) at \(columns)x\(rows):\n\(text)")
      driver.press(.character(" "))
    }
  }

  @Test func `the tour cannot be started during a lesson`() throws {
    let scenario = try Scenario(parsing: "title \"A page\"\nrequest alice append x a\nstop\n")
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    driver.press(.function(2))
    #expect(driver.model.teachingAids.tour == nil && driver.shows("a lesson is open"))
  }
}
