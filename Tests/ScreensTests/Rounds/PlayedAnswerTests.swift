import Cells
import Evidence
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Playing an answer` {
  @Test(arguments: ["", "c", "d", "e", "blose new\n", "bquo\n", "bomi\n", "c1c", "nnnnnnnnn3d0e"])
  func `it goes once from the question to the outcome, and back`(keys: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask(keys + "O")
    let (outcome, stepCount) = (
      try #require(driver.model.shownOutcome), driver.model.history.stepCount
    )
    var steps: [Int] = []
    repeat {
      driver.press(steps.count.isMultiple(of: 2) ? .character(" ") : .pageDown)
      steps.append(driver.model.history.step)
    } while driver.model.tabTakesKeys && steps.count < 20
    #expect((4...14).contains(steps.count) && steps == steps.sorted())
    driver.expectWholeOutcome(outcome.sentences + (outcome.overlap == nil ? [] : ["in both"]))
    #expect(
      driver.lines(of: "logs").map { $0.prefix(3) } == ["log", "R0 ", "R1 ", "R2 ", "R3 "],
      "\(driver.text)")
    #expect(!driver.shows("Time passes") && !driver.shows("ignores"))
    driver.press(.pageDown)
    driver.expect("this is the end of the answer")
    for step in steps.dropLast().reversed() {
      driver.press(.pageUp)
      #expect(driver.model.history.step == step)
    }
    #expect(driver.model.history.stepCount == stepCount)
  }

  @Test func `single steps stay in the answer, and a command or Esc leaves it`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("c O space space right space")
    #expect(driver.showsStop("3/10 After 1 s"))
    for keys in ["esc", "1 c", "U"] {
      var copy = driver
      copy.pressKeys(keys)
      #expect(copy.model.presentation.answer == nil, "\(keys)")
    }
  }

  @Test func `a lesson keeps its keys, and Enter offers the answer`() throws {
    var driver = try ScreenDriver(
      lesson: Lesson(
        Scenario(parsing: "request alice get x\nstop \"First.\"\nrun 1s\nstop \"Second.\"")))
    driver.resize(80, 24)
    driver.pressKeys("space c O")
    var copy = driver
    copy.pressKeys("space")
    copy.expect("Second.")
    driver.pressKeys("enter enter space")
    #expect(driver.showsStop("2/10 alice's REQUEST is lost"))
    driver.press(.pageDown, times: 9)
    driver.expect("Second.")
  }

  @Test(arguments: [["cO", "UeO", "UdO"], ["c1cO", "␛1cO", "␛2dO"], [":cut *>R3\nO", "␛cO"]])
  func `each question of a session plays with the outcome that it had`(questions: [String]) throws {
    var driver = try ScreenDriver("")
    let outcomes = try questions.map { keys in
      try driver.ask(keys)
      return driver.model.shownOutcome?.sentences
    }
    let stepCount = driver.model.history.stepCount
    for (index, outcome) in outcomes.enumerated() {
      driver.command("play-answer \(index + 1)")
      driver.expect("What if ")
      #expect(outcome != nil && driver.model.presentation.answer?.outcome.sentences == outcome)
    }
    #expect(driver.model.history.stepCount == stepCount)
    driver.command("play-answer 9")
    driver.expect("there is no question 9; expected 1 to \(questions.count)")
  }

  @Test func `plain mode prints the stops`() throws {
    var driver = try ScreenDriver("", "crash R0")
    #expect(
      driver.plainAnswer("outcome", "play-answer").hasPrefix(
        "# stop 1 of 10: What if the primary R0 crashes?"))
    #expect(
      driver.plainAnswer("", "", "previous").hasPrefix("# stop 2 of 10: alice's REQUEST is lost"))
    #expect(
      driver.plainAnswer("", "", "", "", "", "", "", "").hasPrefix(
        "# stop 10 of 10: Outcome: alice gets"))
    #expect(driver.plainAnswer("take-back", "questions") == "play-answer 1  # crash R0")
  }

  @Test func `a run that ends in a wait shows its last significant event`() throws {
    try ScreenDriver("", "run 5s").expect("At 0.37 s: alice receives REPLY from R0 and accepts")
    #expect(try !ScreenDriver("", "crash R0", "crash R1", "run 200s").shows("Time passes"))
    var driver = try ScreenDriver("")
    driver.type("cOYY")
    driver.press(.end)
    driver.expect("accepts the result")
  }

  @Test func `a forged request is marked, and keeps its letter`() throws {
    var driver = try ScreenDriver("", "misbehave R0 invent-request")
    driver.type("O")
    driver.expectWholeOutcome(["A is forged, and B is genuine.", "[ B executed"])
    driver.press(.escape)
    driver.expect("A◆ is forged")
  }
}
