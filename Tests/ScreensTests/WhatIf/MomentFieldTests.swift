import Cells
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `The field When` {
  @Test func `without a fault, it offers the phases of the request and a checkpoint, in order`()
    throws
  {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    #expect(
      try driver.values(of: .when) == [
        "now", "R0 has proposed A", "R1 has pre-prepared A", "R1 has prepared A",
        "only R1 has prepared A (arranged)", "just before R0 sends its COMMIT for A",
        "all have prepared A", "just before R0 executes A", "R1 has committed A",
        "R1 has executed A", "only R1 has executed A (arranged)", "alice has a result",
        "checkpoint 5 is stable", "1 s has passed",
      ])
  }

  @Test(arguments: [
    ("", "crash R0", "R1 has sent the NEW-VIEW"),
    ("", "crash R0", "the backups have sent their VIEW-CHANGEs"),
    ("protocol=vr", "crash R0", "R1 has sent the START-VIEW"),
    ("protocol=paxos", "crash R0", "R1 has sent its PREPARE"),
    ("n=7", "crash R0; crash R1", "R2 has sent the NEW-VIEW"),
    ("", "cut R0<>*", "the backups have sent their VIEW-CHANGEs"),
    ("", "run 1s; crash R0", "R1 has sent the NEW-VIEW"),
    ("", "cut REPLY *>alice", "alice has resent the request"),
    ("", "cut REPLY *>alice; run 500ms", "R1 has prepared B"),
    ("", "run until R1 prepared 1", "R1 has prepared B"),
  ])
  func `it offers what the faults so far lead to`(
    settings: String, commands: String, moment: String
  ) throws {
    var driver = try ScreenDriver(settings, commands)
    try driver.ask("bnetwork splits")
    let values = try driver.values(of: .when)
    #expect(values.contains(moment) && values.count <= 15, "\(values)")
  }

  @Test func `it does not offer a moment that never comes`() throws {
    var driver = try ScreenDriver("", "crash R2; crash R3")
    try driver.ask("b0")
    let values = try driver.values(of: .when)
    #expect(values.contains("R1 has pre-prepared A"))
    #expect(
      !values.contains { $0.contains(#/ prepared|executed|result|stable|NEW-VIEW/#) }, "\(values)")
  }

  @Test func `a digit chooses the replica of the moment, unless that never reaches it`() throws {
    var driver = try ScreenDriver("", "crash R3")
    try driver.ask("b0")
    try driver.choose("R1 has prepared A", in: .when)
    try driver.ask("2")
    #expect(driver.plannedLines == "run until R2 prepared 1; crash R0")
    try driver.ask("3")
    #expect(
      driver.plannedLines == "run until R2 prepared 1; crash R0" && driver.shows("does not come"))
  }

  @Test func `it says which messages have left before the fault begins`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    try driver.choose("R1 has committed A", in: .when)
    #expect(driver.shows("The fault begins just after R1 has sent REPLY."))
  }

  @Test func `it explains the requests and the replica of a stable checkpoint`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    try driver.choose("checkpoint 5 is stable", in: .when)
    #expect(driver.shows("A client first sends more requests."))
    #expect(driver.shows("at the first replica.") && !driver.shows("about R1"), "\(driver.text)")
  }

  @Test func `a line keeps its own explanation until the field is used`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("btwo replicas crash, one more than f")
    #expect(
      driver.menu?.fields.contains(.item(.when)) == true && !driver.shows("among the moments"))
    try driver.focus(on: .when)
    #expect(driver.shows("among the moments"))
  }

  @Test func `digits change the length of a wait`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    try driver.choose("1 s has passed", in: .when)
    try driver.ask("2.5")
    #expect(driver.plannedLines == "run 2.5s; crash R0")
  }

  @Test func `a moment and a set-up that is a moment replace each other`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    try driver.choose("let the primary propose a request first", in: .setUp)
    try driver.choose("R1 has prepared A", in: .when)
    #expect(driver.plannedLines == "run until R1 prepared 1; crash R0")
    try driver.choose("let a request finish first", in: .setUp)
    #expect(driver.plannedLines == "run 367ms; crash R0" && driver.shows("When: [now]"))
  }

  @Test func `a second fault joins the first in one question, which can be saved`() throws {
    var driver = try ScreenDriver("n=7")
    let start = driver.model.world
    try driver.ask("b\nb1")
    try driver.choose("R1 has sent the NEW-VIEW", in: .when)
    #expect(driver.sentence == "the primary R1 crashes")
    try driver.ask("\nO")
    let words = "the primary R0 crashes; the primary R1 crashes when R1 has sent the NEW-VIEW"
    #expect(driver.model.currentQuestion?.words == words && driver.shows("alice gets a result"))
    let scenario = Scenario(configuration: start.configuration, lines: [])
    let saved = SessionWriter.fileContents(scenario, driver.model.history, program: "0.8")
    #expect(try SessionReader.read(saved).history.latestQuestion == driver.model.currentQuestion)
    try driver.ask("U")
    #expect(driver.commands.isEmpty && driver.model.world.inFlight == start.inFlight)
  }

  @Test func `the commands suit the role that the replica has at the moment`() throws {
    var driver = try ScreenDriver("", "crash R0")
    try driver.ask("b1")
    try driver.select("equivocates")
    try driver.choose("R1 has sent the NEW-VIEW", in: .when)
    #expect(driver.sentence == "the primary R1 proposes one request to R0 R2 and another to R3")
    #expect(driver.menu?.plan?.commands.contains(where: \.isWorkload) == true)
  }

  @Test func `on an outcome, the moments of the last question can be chosen`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("cOb2")
    driver.press(.backTab, .right)
    try driver.choose("R1 has sent the NEW-VIEW", in: .when)
    try driver.ask("\n")
    #expect(driver.commands == ["crash R0", "crash R2"])
    #expect(driver.model.world.inFlight.contains { $0.message.kind == .newView })
  }
}
