import Cells
import Language
import Scenarios
import Simulation
import Testing

@testable import Screens

@Suite struct `The choices on the View change tab` {
  private func threeRequests() throws -> ScreenDriver {
    var driver = try ScreenDriver("")
    try driver.ask(#"O␛\\G\2gg%gg"#)
    return driver
  }

  @Test func `each request has a whole sentence, by sequence number`() throws {
    var driver = try threeRequests()
    driver.resize(200, 36)
    driver.expect(
      "R1 has 3 choices of which VIEW-CHANGEs to use, and all carry it: it has committed.",
      "so it cannot have committed. No choice carries it: nobody prepared it.",
      "so it could have committed. 2 of 3 choices carry it: those with R2.")
  }

  @Test func `a selected column makes room for its choices`() throws {
    var driver = try threeRequests()
    #expect(!driver.shows("choices"))
    driver.pressKeys("down down down down down")
    driver.expect("R1 has 3 choices of which VIEW-CHANGEs to use, and 2 carry it: those with R2.")
  }

  @Test func `Enter plays a choice with the other fate, and U returns`() throws {
    var driver = try threeRequests()
    driver.pressKeys("enter")
    try driver.click(on: "Play a choice of VIEW-CHANGEs that drops C")
    driver.expect("C is left out", "R1 uses the VIEW-CHANGEs of R0, R1 and R3")
    var answered = driver
    answered.type("O")
    answered.expectPhrases(["R2 prepared it, but the new primary R1 uses no VIEW-CHANGE from R2"])
    driver.type("U")
    driver.expect("C keeps seq 3")
  }

  @Test(arguments: [
    (
      "", "advance R1 prepared 1", "to use, and all carry it: R1 itself reports it.",
      "has committed"
    ),
    ("", "advance R2 prepared 1; crash R0", "A keeps seq 1", "choice"),
    (
      "", "advance R2 prepared 1; misbehave R2 hide-proofs",
      "R2 hides its certificate. R1 has 3 choices",
      "nobody prepared"
    ),
    (
      "", "advance R2 executed 1; misbehave R3 invent-proofs",
      "R3 made the signatures of R0, R1 and R2 in the certificate", "because it needs"
    ),
    ("auth=macs", "advance R2 executed 1; misbehave R3 invent-prepared", "A keeps seq 1", "choice"),
  ])
  func `it says only what holds`(settings: String, script: String, right: String, wrong: String)
    throws
  {
    var driver = try ScreenDriver(settings)
    for line in script.split(separator: "; ") + ["end-view", "run 1s"] {
      driver.command(String(line))
    }
    let text = driver.plainAnswer("view-change 1")
    #expect(text.contains(right) && !text.contains(wrong), "\(text)")
  }

  @Test(arguments: [
    ("stop \"Look.\"", true), ("task \"Go on.\"\ngoal alice/1 accepted", false),
    ("ask \"Which view?\"\nanswer 1", false),
    ("stop \"Look.\"\nrun 1ms\nask \"Which view?\"\nanswer 1", false),
  ])
  func `a task or a coming question hides them`(ending: String, isShown: Bool) throws {
    let text = "advance R2 prepared 1\nend-view\nrun 110ms\n" + ending
    var driver = try ScreenDriver(lesson: Lesson(Scenario(parsing: text)))
    driver.resize(80, 24)
    driver.type(" V")
    #expect(driver.viewChangeDetails.contains("choices") == isShown)
    #expect(driver.model.offeredActions.contains { $0.title.hasPrefix("Play a choice") } == isShown)
  }

  @Test func `with MACs, the event line does not count a VIEW-CHANGE before its acknowledgements`()
    throws
  {
    var driver = try ScreenDriver("auth=macs")
    driver.type("%g")
    driver.expectPhrases(["it counts once it is acknowledged"])
  }
}
