import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `The menu lists the faults in force first` {
  @Test func `it marks the link that is slow, and no other line`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("N/dCb")
    #expect(driver.faultsInForce == ["delay R0<>R1 500ms"])
    driver.expectPhrases(["● the link [between] [R0] and [R1] is [500 ms] slower"])
    #expect(driver.menu?.items.count(where: \.isActive) == 1)
  }

  @Test func `b and Enter still crash the selected replica`() throws {
    var driver = try ScreenDriver("", "delay R1>* 1s", "silence R3")
    try driver.ask("2b\n")
    #expect(driver.commands.last == "crash R2")
  }

  @Test(arguments: [
    ("crash R2", "backup R2 crashes"), ("silence R0", "the primary R0 sends nothing"),
    ("equivocate R0 votes", "the primary R0 proposes A to R1 R2 and B to R3"),
    ("equivocate R0 alice/1>R2 bob/1>R1,R3", "the primary R0 proposes A to R2 and B to R1 R3"),
    ("delay R1>R2 1s", "the link from R1 to R2 is 1 s slower"),
    ("misbehave R2 withhold PREPARE to R1,R3", "backup R2 withholds PREPAREs from R1 and R3"),
    ("misbehave R0 slow 700ms", "the primary R0 proposes slowly, 700 ms late"),
    ("twin R3 R0 | R1 R2", "backup R3 runs as two copies"),
    ("misbehave bob slow 2s", "client bob sends 2 s late"),
    ("cut R3<>*", "backup R3 is cut off"), ("cut R1<>R2", "the link between R1 and R2 breaks"),
    ("delay R2>* 3s", "the links from backup R2 are 3 s slower"),
    ("lose COMMIT R1>R2 20%", "lose COMMITs from R1 to R2 20% at random"),
    ("cut NEW-VIEW *>* v3", "lose NEW-VIEWs from anyone to anyone in view 3"),
    ("hold alice<>R0", "hold messages from alice to R0 and back always"),
    ("jitter *>* 1s", "messages are delayed at random, by up to 1 s"),
    ("partition R0 | R1 R2 R3", "the network splits into R0 | R1 R2 R3"),
    ("timeout R2 500ms", "R2 has a timeout of 500 ms"),
    ("rule join off", "the rule join is disabled"),
  ])
  func `a line has the present values, and Enter repairs it`(fault: String, words: String) throws {
    var driver = try ScreenDriver("", fault)
    try driver.ask("b")
    driver.press(.up)
    #expect(driver.sentence == words && driver.shows("Enter: repair"))
    try driver.ask("\n")
    #expect(driver.model.tabTakesKeys && driver.faultsInForce == [])
  }

  @Test(arguments: [
    ("delay R1>* 1s; cut R1>R2", "1 s slower", ["cut R1>R2"]),
    ("partition R0 R1 | R2 R3; delay R0<>R1 1s", "splits", ["delay R0<>R1 1s"]),
    (
      "misbehave R2 withhold COMMIT; misbehave R2 lie-to-clients", "withholds",
      ["misbehave R2 lie-to-clients"]
    ),
  ])
  func `a repair leaves the other faults in force`(faults: String, words: String, left: [String])
    throws
  {
    var driver = try ScreenDriver("", faults)
    try driver.ask("b")
    try driver.select(words)
    try driver.ask("\n")
    #expect(driver.faultsInForce == left)
  }

  @Test func `a fault that is left on only some links says so, and stays on only those`() throws {
    var driver = try ScreenDriver("", "delay R1>* 1s; heal R1>R0; cut R1>R2")
    try driver.ask("b")
    #expect(driver.shows("active on some links"))
    let delayed = driver.model.world.networkFaults[0].links
    try driver.select("from R1 to R2")
    try driver.ask("\n")
    #expect(Set(driver.model.world.networkFaults.flatMap(\.links)) == Set(delayed))
    #expect(driver.faultsInForce.allSatisfy { $0.hasPrefix("delay") })
  }

  @Test(arguments: [
    ("crash R2", QuestionField.field(.replica), "backup R3", ["crash R3"]),
    ("delay R1<>R2 2s", .field(.peer), "R3", ["delay R1<>R3 2s"]),
    ("cut COMMIT *>R3", .field(.messages(.kind)), "PREPAREs", ["cut PREPARE *>R3"]),
    ("cut COMMIT *>R3", .field(.messages(.extent)), "for", []),
    (
      "misbehave R2 withhold COMMIT", .field(.parameter), "PREPAREs",
      ["misbehave R2 withhold PREPARE"]
    ),
  ])
  func `changing a field changes the fault`(
    fault: String, field: QuestionField, value: String, faults: [String]
  ) throws {
    var driver = try ScreenDriver("", fault)
    try driver.ask("b")
    driver.press(.up)
    try driver.choose(value, in: field)
    try driver.ask("\n")
    #expect(driver.model.tabTakesKeys && driver.faultsInForce == faults)
    try driver.ask("U")
    #expect(driver.faultsInForce == [fault])
  }

  @Test func `a repair has a moment too`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("cb")
    driver.press(.up)
    try driver.choose("R1 has sent the NEW-VIEW", in: .when)
    #expect(driver.plannedLines == "run until R1 sent NEW-VIEW v1; restart R0")
    try driver.ask("\n")
    driver.expectPhrases(["R0 restarts when R1 has sent the NEW-VIEW"])
  }
}
