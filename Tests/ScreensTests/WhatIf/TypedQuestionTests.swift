import Cells
import Evidence
import Language
import PBFT
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `A typed question only fills in the menu` {
  @Test(arguments: [
    (
      "the primary crashes after its pre-prepare reaches only one backup",
      "the primary sends its PRE-PREPARE to only R3 and crashes", "run 69ms; crash R0"
    ),
    ("delay R1 to R2 by 2", "the link from R1 to R2 is 2 s slower", "delay R1>R2 2s"),
    (
      "delay commits by 2", "delay COMMITs from anyone to anyone always by 2 s",
      "delay COMMIT *>* 2s"
    ),
    (
      "the primary sends A to R1 and B to R2 and R3",
      "the primary R0 proposes A to R1 and B to R2 R3", "equivocate R0 alice/1>R1 bob/1>R2,R3"
    ),
    (
      "checkpoints never become stable", "lose CHECKPOINTs from anyone to anyone always",
      "cut CHECKPOINT *>*"
    ),
    (
      "R2's link is slow", "delay messages from R2 to anyone and back always by 500 ms",
      "delay R2<>* 500ms"
    ),
  ])
  func `the row has the typed values, and Enter applies it at once`(
    text: String, row: String, commands: String
  ) throws {
    var driver = try ScreenDriver("")
    try driver.ask("b" + text)
    #expect(driver.sentence == row && driver.plannedLines?.contains(commands) == true)
    try driver.ask("\n")
    #expect(driver.model.tabTakesKeys && !driver.commands.isEmpty)
  }

  @Test func `two faults are two rows, each with its fields`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bR2 is slow then the primary crashes")
    let lines = driver.text.split(separator: "\n")
    let first = try #require(lines.firstIndex { $0.contains("the links from [backup R2] are") })
    #expect(lines[first + 1].contains("then [the primary R0] crashes"))
    try driver.choose("backup R1", in: .field(.replica, clause: 1))
    #expect(driver.plannedLines?.hasSuffix("crash R1") == true)
  }

  @Test(arguments: [
    ("the primary quietly crashes before sending commit", "quietly"),
    ("R1 restarts again", "again"),
    ("R1 does not equivocate", "not"), ("R1 crashes tomorrow", "tomorrow"),
    ("R1 restarts 40%", "40 %"),
    ("R1 crashes before breakfast", "before"), ("lose commits to R1 until noon", "until"),
    ("lose prepares or commits", "or"), ("lose commits once for 2s", "2 s"),
  ])
  func `a word that is not used is shown, and Enter asks first`(text: String, word: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask("b" + text)
    #expect(driver.shows("Not used: \"\(word)\""), "\(driver.text)")
    try driver.ask("\n")
    #expect(driver.commands.isEmpty && driver.shows("Did you mean"))
  }

  @Test func `no word of time, order, negation or amount is without meaning`() {
    let decisive = Terms.pivots.union(Terms.qualifiers).union(Terms.terms("now all once forever"))
    #expect(decisive.isDisjoint(with: Terms.meaningless.map(Terms.term)))
  }

  @Test func `the second replica is R1, after asking`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bthe second replica crashes\n")
    #expect(driver.commands.isEmpty && driver.shows("Did you mean \"backup R1 crashes\"?"))
    try driver.ask("\n")
    #expect(driver.commands == ["crash R1"])
  }

  @Test func `"break safety" lists entries that end in a violation`() throws {
    var start = try ScreenDriver.withRuleDemos()
    try start.ask("bbreak safety")
    let count = try #require(start.menu?.items.count)
    #expect(count >= 5)
    for index in 0..<count {
      var driver = start
      for _ in 0..<index { driver.press(.down) }
      let words = driver.sentence ?? ""
      try driver.ask(driver.menu?.needsConfirmation == true ? "\n\nO" : "\nO")
      #expect(!driver.model.world.violations.isEmpty, "\(words)")
    }
  }

  @Test(arguments: ["", "run until R1 prepared 1", "n=7"])
  func `only one replica has prepared, and the view changes`(start: String) throws {
    var driver = start == "n=7" ? try ScreenDriver(start) : try ScreenDriver("", start)
    #expect(!driver.plainAnswer("what-if only one replica has prepared").contains("nothing was"))
    let world = driver.model.world
    let prepared = world.machines.filter { world.hasReached(.prepared, world.lastSequence, at: $0) }
    #expect(prepared == [world.machines[world.machines.count - 1]] && world.clusterView.isChanging)
    #expect(driver.plainAnswer("outcome").contains("view 1"))
  }

  @Test(arguments: [
    ("Source: own classes; paper 4.2.", "no entry has these words"),
    (
      String(repeating: "the primary crashes badly and ", count: 12) + "then R1 recovers.",
      "the nearest entries"
    ),
    (String(repeating: "crash ", count: 100), "at most 500 characters"),
  ])
  func `a text that is no question gets no error of the prompt`(text: String, answer: String) throws
  {
    var driver = try ScreenDriver("")
    let printed = driver.plainAnswer("what-if " + text)
    #expect(printed.contains(answer) && driver.commands.isEmpty, "\(printed)")
  }

  @Test(arguments: ["", "latency=50ms"])
  func `a primary that crashes before sending its COMMIT sends none`(settings: String) throws {
    var driver = try ScreenDriver(settings)
    try driver.ask("bthe primary crashes before sending commit")
    #expect(driver.shows("When: [just before R0 sends its COMMIT for A]"))
    try driver.ask("\n")
    let sent = try Condition(parsing: "R0 sent COMMIT", in: Vocabulary())
    var before = driver.model.history.world(at: driver.model.history.step - 1)
    #expect(driver.model.world.isCrashed(ReplicaID(0)) && !driver.model.world.holds(sent))
    _ = try before.perform(.step)
    #expect(before.holds(sent))
  }

  @Test func `a moment before an event that has passed is refused`() throws {
    var driver = try ScreenDriver("", "run until R0 sent COMMIT")
    #expect(
      driver.plainAnswer("what-if R0 crashes before it sends its COMMIT").contains("has passed"))
    #expect(driver.model.world.faultCount == 0)
  }
}
