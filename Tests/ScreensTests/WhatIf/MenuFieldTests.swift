import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `The fields of a fault` {
  @Test func `one chosen link is 2 s slower after nine keys, and 1 s after four more`() throws {
    var driver = try ScreenDriver("")
    let two = Key.character("2")
    driver.press(.character("b"), .down, .down, .character("1"), .tab, two, .tab, two, .enter)
    #expect(driver.faultsInForce == ["delay R1<>R2 2s"])
    driver.press(.character("b"), .up)
    driver.expectPhrases(["● the link [between] [R1] and [R2] is ◄2 s► slower"])
    driver.press(.character("1"), .enter)
    #expect(driver.faultsInForce == ["delay R1<>R2 1s"])
    #expect(driver.commands == ["delay R1<>R2 2s", "delay R1<>R2 1s"])
  }

  @Test func `a lie to clients has no replica among its recipients`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bfalse result")
    #expect(try driver.values(of: .field(.target)) == ["clients", "alice", "bob"])
  }

  @Test(arguments: [
    ("2", "2s"), ("2s", "2s"), ("0.5", "500ms"), ("300", "300ms"), ("20 s", "20s"), ("5ms", "5ms"),
    ("1.25", "1.25s"),
  ])
  func `digits in a field for a delay are a time, with or without a unit`(
    typed: String, time: String
  ) throws {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    try driver.select("the link between")
    try driver.focus(on: .field(.time))
    try driver.ask(typed)
    #expect(driver.plannedLines == "delay R0<>R3 \(time)" && driver.menu?.filter.isEmpty == true)
  }

  @Test func `Backspace takes a digit back, and a value that cannot be used changes nothing`()
    throws
  {
    var driver = try ScreenDriver("")
    try driver.ask("blose commit 5%")
    try driver.focus(on: .field(.messages(.percent)))
    try driver.ask("25")
    driver.press(.backspace)
    #expect(driver.plannedLines == "lose COMMIT *>* 2%")
    try driver.ask("00")
    #expect(
      driver.plannedLines == "lose COMMIT *>* 5%" && driver.shows("200% is not a valid share"))
    driver.press(.backspace)
    try driver.focus(on: .field(.messages(.sender)))
    try driver.ask("7")
    #expect(driver.plannedLines == "lose COMMIT *>* 20%" && driver.shows("there is no replica R7"))
  }

  @Test func `two digits name a replica of a large cluster`() throws {
    var driver = try ScreenDriver("n=13")
    try driver.ask("b")
    try driver.focus(on: .field(.replica))
    try driver.ask("12")
    #expect(driver.plannedLines == "crash R12")
  }

  @Test func `the two ends of a link change places instead of meeting`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    try driver.select("the link between")
    try driver.focus(on: .field(.peer))
    try driver.ask("0")
    #expect(driver.plannedLines == "delay R3<>R0 500ms")
  }

  @Test(arguments: [
    ("withhold", QuestionField.field(.parameter), "COMMITs", "misbehave R0 withhold COMMIT to R3"),
    ("withhold", .field(.target), "R1", "misbehave R0 withhold PRE-PREPARE to R1"),
    ("withhold", .field(.replica), "backup R2", "misbehave R2 withhold COMMIT"),
    ("false result", .field(.target), "bob", "misbehave R0 lie-to-clients to bob"),
    ("censor", .field(.parameter), "bob", "misbehave R0 censor bob; request bob append x 2"),
    ("jitter", .field(.time), "1 s", "jitter *>* 1s"),
    ("split", .field(.groups), "R0 R2 alice | R1 R3 bob", "partition R0 R2 alice | R1 R3 bob"),
    ("delay commit", .field(.messages(.delay)), "2 s", "delay COMMIT *>* 2s"),
    ("impatient", .field(.client), "alice", "misbehave alice impatient; request alice append x 2"),
    ("silence", .period, "3 s", "silence R0; run 3s; honest R0"),
    ("crash", .period, "500 ms", "crash R0; run 500ms; restart R0"),
    ("no commit", .when, "R1 has prepared A", "run until R1 prepared 1; rule committed off"),
  ])
  func `a field changes the commands`(
    search: String, field: QuestionField, value: String, lines: String
  ) throws {
    var driver = try ScreenDriver.withRuleDemos()
    try driver.ask("b" + search)
    try driver.choose(value, in: field)
    #expect(driver.plannedLines == lines)
  }

  @Test(arguments: ["slower", "breaks"])
  func `a digit outside a field chooses the first end of a link`(verb: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    try driver.select("Network")
    driver.press(.enter)
    try driver.select(verb)
    try driver.ask("2")
    #expect(driver.sentence?.hasPrefix("the link between R2 and") == true)
  }

  @Test func `a set-up does not claim to crash a primary that is down`() throws {
    var driver = try ScreenDriver("", "run 1s", "crash R0")
    try driver.ask("bomit")
    #expect(driver.menu?.plan?.setUp == "send a request, so that the crashed primary is replaced")
  }

  @Test func `a digit moves a replica to the other side of a partition`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bsplit")
    try driver.focus(on: .field(.groups))
    try driver.ask("2")
    #expect(driver.plannedLines == "partition R0 R1 R2 alice | R3 bob")
    try driver.ask("3")
    #expect(driver.shows("R3 is the only replica on its side"))
  }

  @Test func `every entry that names a node or a time has a field for it`() throws {
    let model = try ScreenDriver("").model
    let items = MenuCatalogue(.init(replica: ReplicaID(2)), in: model.questionContext).items
    let faults = items.filter { $0.actsOnCluster && !$0.hasOwnMoment && $0.group != .rules }
    let fixed = faults.map { $0.sentence(in: model.world) }.filter { sentence in
      sentence.pieces.contains { $0.field == nil && $0.text.contains(#/R\d|alice|bob|\d m?s\b/#) }
    }
    // This entry is about the primary, whichever replica that is.
    #expect(fixed.map(\.text) == ["the primary R0 is cut off, and comes back later"])
  }

  @Test func `the general line says when it spares the messages in flight`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    try driver.select("lose ")
    try driver.choose("alice", in: .field(.messages(.sender)))
    #expect(driver.plannedLines == "cut alice>*" && driver.shows("Those in flight"))
    try driver.choose("REQUESTs", in: .field(.messages(.kind)))
    #expect(driver.plannedLines?.contains("drop") == true && !driver.shows("Those in flight"))
  }

  @Test func `a colon edits all the commands`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    try driver.choose("R1 has prepared A", in: .when)
    try driver.ask(":")
    #expect(driver.shows(": run until R1 prepared 1; crash R0_"))
    try driver.ask("\n")
    #expect(driver.model.world.isCrashed(ReplicaID(0)) && driver.model.world.now > .start)
  }

  @Test func `a line keeps its values while another is selected`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    try driver.choose("R1 has prepared A", in: .when)
    driver.press(.down, .up)
    driver.expectPhrases(["When: [R1 has prepared A]", ": run until R1 prepared 1; crash R0"])
  }

  @Test func `an exercise offers neither a moment nor a period`() throws {
    var driver = try ScreenDriver.exercise()
    try driver.ask("bcrash")
    #expect(driver.menu?.fields == [.item(.field(.replica))])
  }
}
