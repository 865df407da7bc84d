import Cells
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens

@Suite struct `Leaving a lesson's script` {
  @Test(arguments: ["c", "right", "Z", "left", "Q", "2", "tab", "down", "\\", "n"])
  func `a key that changes the run, the tab or the selection brings the full controls`(key: String)
    throws
  {
    var driver = try ScreenDriver.lecture(part: 2, stop: 3)
    #expect(!driver.hasFullControls)
    driver.pressKeys(key)
    #expect(driver.hasFullControls, "\(driver.text)")
    driver.type(" ")
    #expect(driver.scene.followsScript && driver.model.isAtLatestStop, "\(driver.text)")
  }

  @Test(arguments: ["t", "i", "? esc", "k esc", "y esc", "b esc", "*", "/"])
  func `a key that changes none of them keeps the stop as it is`(keys: String) throws {
    var driver = try ScreenDriver.lecture(part: 2, stop: 3)
    driver.pressKeys(keys)
    #expect(driver.words(of: "footer") == "space next ? help", "\(driver.text)")
  }

  @Test(arguments: [(1, 2), (2, 1), (2, 3), (8, 1)])
  func `each event is narrated as in free play, whatever the stop omits`(part: Int, stop: Int)
    throws
  {
    var driver = try ScreenDriver.lecture(part: part, stop: stop)
    driver.pressKeys(part == 1 ? "n right" : "right")
    var free = driver
    free.model = Model(history: driver.model.history)
    free.resize(80, 24)
    let event = free.model.commentary.lastEventTexts
    #expect(event.contains { driver.text.containsWords($0) }, "\(event)\n\(driver.text)")
  }

  @Test(arguments: [(80, 24), (44, 16)], 1...4)
  func `no notice displaces a caption`(size: (Int, Int), noticeRows: Int) throws {
    let stop = try ScreenDriver.lecture(part: 4, stop: 2)
    var outcome = try ScreenDriver("n=7")
    outcome.type("O")
    var task = try ScreenDriver.demo("demos/exercises/04-wrong-result.pbft")
    task.type("  ")
    for (original, part) in [(stop, "lesson"), (outcome, "outcome"), (task, "lesson")] {
      var driver = original
      driver.resize(size.0, size.1)
      let caption = driver.words(of: part)
      let words = Array(repeating: "news", count: noticeRows * (size.0 / 5 - 1))
      driver.model.notice = Notice(words.joined(separator: " "), .lasting)
      #expect(driver.words(of: part) == caption, "\(driver.screenText)")
      #expect(
        driver.words(of: "commentary") == words.joined(separator: " "), "\(driver.screenText)")
      expectDisjoint(parts(of: driver.model, driver.size), driver.size, part)
    }
  }

  @Test func `a number selects a stop in the list, and at the prompt`() throws {
    var driver = try ScreenDriver.demo("demos/2-primary-crash.pbft")
    for (keys, stop) in [("p 2 enter", 2), ("p 1 2 enter", 12), ("p 9 3 enter", 3)] {
      driver.pressKeys(keys)
      #expect(driver.model.latestStopIndex == stop - 1, "\(keys)")
    }
    driver.command("stop 2")
    #expect(driver.model.latestStopIndex == 1 && !driver.model.world.isCrashed(ReplicaID(2)))
    driver.command("stop 99")
    driver.expect("there is no stop 99")
  }

  @Test func `a crash that an earlier stop also shows does not send the lesson back`() throws {
    var driver = try ScreenDriver(
      lesson: "stop \"One.\"; crash R0; stop \"Two.\"; back 1; stop \"Three.\"; stop \"Four.\"")
    driver.type("   c ")
    #expect(driver.showsStop("4/4 Four."), "\(driver.screenText)")
  }

  @Test func `an exercise shows its task once, and then its goals or the hint above the diagram`()
    throws
  {
    var driver = try ScreenDriver.demo("demos/exercises/04-wrong-result.pbft")
    let (task, goal, hint) = (
      "Make her accept", "· alice accepts a wrong result (3 points)", "Esc shows the goals."
    )
    func shown() -> [String] {
      #expect(!driver.lines(of: "diagram").isEmpty, "\(driver.text)")
      return [task, goal, hint].filter(driver.text.containsWords)
    }
    driver.type(" ")
    #expect(shown() == [task] && driver.words(of: "footer") == "space start ? help")
    let step = driver.model.history.step
    driver.type(" ")
    #expect(shown() == [goal] && driver.hasFullControls && !driver.model.isRunning)
    #expect(driver.lines(of: "lesson").count { $0.contains("point") } == 3)
    driver.command("hint")
    #expect(shown() == [hint])
    driver.press(.escape)
    #expect(shown() == [goal])
    driver.press(.backspace)
    #expect(shown() == [task] && driver.model.history.step == step)
    driver.command("hint")
    #expect(shown() == [hint])
  }
}
