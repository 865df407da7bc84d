import Cells
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `The record of a question` {
  @Test(arguments: [
    (
      "O␛bclient cannot reach prim\nO",
      ["alice sends B at 0.38 s and gets a result", "REQUESTs from alice"]
    ),
    ("O␛:cut alice>R0\nnO", ["alice sends B at 0.38 s and gets a result", "REQUESTs from alice"]),
    (":cut bob>R0\nO", ["bob had no request waiting", "REQUESTs from bob"]),
    ("cO␛0r1cO", ["bob sends B", "in view 2"]),
    ("cO␛0r1cllO", ["bob sends B", "in view 2"]),
  ])
  func `the outcome sends the request that the question needs`(keys: String, answer: [String])
    throws
  {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    driver.expectPhrases(answer)
  }

  @Test func `a follow-up runs on after a fork, and says that it remains`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bcoll\nO")
    let time = driver.model.world.now
    try driver.ask(":honest R0; honest R1\nO")
    #expect(driver.model.world.now > time && !driver.shows("Safe"))
    driver.expectPhrases(["The fork remains"])
    try driver.ask("UU")
    #expect(driver.model.world.violations.isEmpty && driver.model.world.faultCount == 0)
  }

  @Test func `a rule's demo opens before its fault, and the left arrow returns there`() throws {
    var driver = try ScreenDriver.withRuleDemos()
    try driver.ask("b3 rep\n")
    #expect(driver.model.cluster.replicaCount == 3 && driver.model.world.faultCount == 0)
    try driver.ask("O")
    driver.expectPhrases(["The replicas fork"])
    driver.press(.left)
    #expect(driver.model.world.faultCount == 0)
    driver.type(" ")
    driver.expectPhrases(["There are only 3 replicas"])
    #expect(driver.press(.character("U")) == .returnToEarlierSession)
  }

  @Test func `each branch of the tutorial is shown under its question, and keeps its name`() throws
  {
    var driver = try ScreenDriver("")
    try driver.ask("b\nOUeOyUbquo\nOUV2f3fT")
    let titles = [
      "the primary R0 crashes", "R0 equivocates", "a quorum is 2 instead of 3",
      "R2's timer fired, R3's timer fired",
    ]
    #expect(driver.titles == titles)
    #expect(try driver.reopened().titles == titles)
    driver.expectPhrases(titles.prefix(2) + ["a quorum is 2", "no-quorum-off"])
    try driver.ask("C:goto no-crash-R0\n")
    #expect(driver.timeline().hasPrefix(" R0 equivocates, step"))
    try driver.ask(":name no-quorum\n")
    #expect(driver.timeline().hasPrefix(" no-quorum step"))
  }

  @Test func `a lesson goes on as the lesson after a question`() throws {
    var driver = try ScreenDriver.demo("demos/2-primary-crash.pbft")
    try driver.ask("    blose new\nO ")
    #expect(driver.titles == ["lose NEW-VIEWs in view 1", "the lesson"])
    driver.dismissNotice()
    driver.type("0")
    #expect(driver.timeline().hasPrefix(" the lesson, step") && driver.model.currentQuestion == nil)
  }

  @Test func `in a lesson, the outcome covers the question and not what came before`() throws {
    var driver = try ScreenDriver.demo("demos/2-primary-crash.pbft")
    #expect(driver.model.playLesson(to: 14) == nil)
    try driver.ask("0f3fO")
    driver.expectPhrases(["the cluster moves to view 2", "R0 and R3"])
    #expect(!driver.shows("crashed"))
  }

  @Test(arguments: [" 2rOU", " 2rU"])
  func `in an exercise, only the student's commands are taken back`(keys: String) throws {
    var driver = try ScreenDriver.demo("demos/exercises/09-choose-a-restart.pbft")
    try driver.ask(keys)
    driver.expectPhrases(["undid \"R2 restarts\"", "1 command left"])
    try driver.ask("U")
    #expect(driver.model.tabTakesKeys && driver.model.world.faultCount == 2)
    try driver.ask("3rO")
    #expect(driver.model.hasSolvedTask)
  }

  @Test(arguments: [
    ("2c3c", "crash R2; crash R3", ""), ("2cO␛3c", "crash R3", ""), ("2cl3c", "crash R3", ""),
    ("2cO:restart R2\n", "crash R2; restart R2", ""),
    ("blose new\n", "cut NEW-VIEW *>* v1", "crash R0"),
    ("2cO:restart R2\n:goto 3\nn", "crash R2; request bob append x 2", ""),
  ])
  func `it has the commands of its follow-ups, apart from its set-up`(
    keys: String, own: String, setUp: String
  ) throws {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    let commands = driver.model.history.commands(of: try #require(driver.model.currentQuestion))
    #expect(commands.own.summary == own && commands.setUp.summary == setUp)
  }

  @Test(arguments: [
    "bfalls behind\n", "O␛bclient cannot reach prim\n", "2c3cO\n\n", "bbatch\n", "btwo cr\n",
  ])
  func `a reopened session gives the same outcome, and takes the same back`(keys: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    var reopened = try driver.reopened()
    let question = try #require(driver.model.currentQuestion)
    #expect(reopened.model.currentQuestion == question)
    #expect(reopened.plainAnswer("outcome") == driver.plainAnswer("outcome"))
    _ = (reopened.plainAnswer("take-back"), driver.plainAnswer("take-back"))
    #expect(reopened.model.world == driver.model.world)
  }

  @Test(arguments: [("b\nOUbsucc\nOoUO", 0), ("bsucc\nO:goto 1\nb\nO", 1)])
  func `it does not run into the commands of another question`(keys: String, faultCount: Int) throws
  {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    #expect(driver.model.world.faultCount == faultCount && driver.shows("alice gets a result"))
    #expect(try driver.reopened().titles == driver.titles)
  }

  @Test func `a set-up in the past ignores breakpoints and the commands that lie ahead`() throws {
    var driver = try ScreenDriver("", "step", "crash R2", "break R1 pre-prepared 1", "goto 1")
    try driver.ask("bthe primary crashes in the middle of a request\n")
    #expect(
      driver.model.world.faultCount == 1 && driver.model.world.now > .start + .milliseconds(200))
  }
}

extension ScreenDriver {
  fileprivate var titles: [String] { model.history.branches.indices.map(model.title(ofBranch:)) }

  fileprivate func reopened() throws -> ScreenDriver {
    let scenario = Scenario(configuration: model.history.world(at: 0).configuration, lines: [])
    let text = SessionWriter.fileContents(scenario, model.history, program: "0.6")
    var driver = self
    driver.model.open(try SessionReader.read(text).history, nil)
    return driver
  }
}
