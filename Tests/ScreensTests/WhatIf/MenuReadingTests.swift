import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `The menu puts what was typed into the fields` {
  @Test(arguments: [
    ("delay commit 0.5s", "delay COMMIT *>* 500ms"), ("delay comm 0.5s", "delay COMMIT *>* 500ms"),
    ("delay commit 3 seconds", "delay COMMIT *>* 3s"),
    ("del comm 3 seconds", "delay COMMIT *>* 3s"), ("delay prepare 1.5s", "delay PREPARE *>* 1.5s"),
    ("R1 and R2 crash", "crash R1; crash R2"), ("replicas 1 and 2 crash", "crash R1; crash R2"),
    ("crash all but r1", "crash R0; crash R2; crash R3"), ("crash 2", "crash R2"),
    ("What if replica2 crashes?", "crash R2"), ("8 replicas", "set n=8"), ("f=2", "set n=7"),
    ("12", "set n=12"),
    ("timeout 3s", "set T=3s; crash R0"), ("n=7, K=2", "set n=7 K=2; request alice append x 2"),
    ("lose pre-p to r1", "cut PRE-PREPARE *>R1"), ("lose to 1", "cut *>R1"),
    ("lose comm from 2 to the primary", "cut COMMIT R2>R0"), ("delay R1<>R2 1s", "delay R1<>R2 1s"),
    ("lose comm for 2s", "cut COMMIT *>*; run 2s; heal COMMIT *>*"),
    ("lose commits in view 0", "cut COMMIT *>* v0"), ("lose 1/4 of commits", "lose COMMIT *>* 25%"),
    ("link r1 r2 brea", "cut R1<>R2"), ("one-vote", "rule one-vote off"),
    ("back-off", "rule back-off off"), ("lose new", "cut NEW-VIEW *>* v1; crash R0"),
    ("quor", "rule quorum off; equivocate R0 votes; request bob append x 2"),
  ])
  func `what was typed is used`(text: String, lines: String) throws {
    var driver = try ScreenDriver("")
    var plain = driver
    try driver.ask("b" + text)
    #expect(driver.menu?.plan?.lines.joined(separator: "; ") == lines)
    #expect(plain.model.handleLine("what-if " + text) { _ in } == driver.press(.enter))
    #expect(plain.model.world == driver.model.world)
  }

  @Test(arguments: [
    ("lose commit 12.5%", "does not use \"12.5\""), ("lose commit 150%", "not a valid share"),
    ("R7 crashes", "there is no replica R7"), ("r25 cra", "there is no replica R25"),
    ("lose comm to 9", "does not use \"9\""), ("delay commit 1,5s", "does not use \"1,5s\""),
    ("delay commit -2s", "does not use \"-2s\""), ("n=3", "PBFT needs 4 to 16"),
    ("100 replicas", "4 to 16"), ("nobody verifies r2", "the nearest entries"),
    ("lose commits from all but r2", "nearest"), ("drop 2 commits", "the nearest entries"),
    ("delay comm 1s 2s", "does not use \"2 s\""), ("2 crash", "no entry is clearly meant"),
    ("delay commits for 2s", "no entry is clearly meant"),
  ])
  func `a number or a replica that cannot be used is never ignored silently`(
    text: String, reason: String
  ) throws {
    var driver = try ScreenDriver("")
    var plain = driver
    let answer = plain.plainAnswer("what-if " + text)
    #expect(answer.contains(reason) && plain.model.history.end == 1)
    try driver.ask("b" + text)
    #expect(driver.press(.enter) == .none && driver.model.history.end == 1)
    #expect(driver.model.notice?.isError == true || driver.shows("Did you mean"))
  }

  @Test(arguments: ["crash zebra", "r2"])
  func `what-if only lists entries that do not account for the text`(text: String) throws {
    var driver = try ScreenDriver("")
    let answer = driver.plainAnswer("what-if " + text)
    #expect(answer.contains("crashes\n") && answer.contains("nothing was applied"))
    #expect(driver.model.history.end == 1)
  }

  @Test(arguments: [
    ("ebhon", "honest R0"), ("busurp\nbhon", "honest R3"), ("bimpat\nbhon", "honest bob"),
    ("2c0brest", "restart R2"), ("dbhea", "heal"),
  ])
  func `the repair of a fault comes first`(keys: String, command: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    #expect(driver.menu?.plan?.lines == [command])
  }
}
