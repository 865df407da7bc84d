import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `The menu never answers another question` {
  private func plan(_ text: String, in driver: ScreenDriver) -> MenuItem.Plan? {
    WhatIfWindow(about: driver.model.selection, in: driver.model, searching: text).plan
  }

  @Test(arguments: [
    ("R3 silent and R2 slow", "silence R3; delay R2>* 500ms"),
    ("R2 crashes, R3 is slow", "crash R2; delay R3>* 500ms"),
    ("one backup crashes and another is slow", "crash R3; delay R2>* 500ms"),
    ("slow R1 and slow R2", "delay R1>* 500ms; delay R2>* 500ms"),
    ("link between R1 and R2 is slow", "delay R1<>R2 500ms"), ("slow link", "delay R0<>R3 500ms"),
    ("R2 slow", "delay R2>* 500ms"), ("the primary is silent", "silence R0"),
    ("R1 can't hear R2", "cut R2>R1"), ("the primary cannot reach alice", "cut R0>alice"),
    ("Isolate R3 from everyone else.", "cut R3<>*"),
    ("R1 does not send commits", "misbehave R1 withhold COMMIT"),
    ("What happens if the prepares from R2 never arrive?", "cut PREPARE R2>*"),
    ("If one follower stops answering, do clients still get served?", "silence R3"),
    ("R0 crashes and the new-view message gets lost", "crash R0; cut NEW-VIEW *>* v1"),
    ("only R1 gets the commits", "cut COMMIT *>R0 v0; cut COMMIT *>R2 v0; cut COMMIT *>R3 v0"),
    ("crash all but the primary", "crash R1; crash R2; crash R3"),
    ("lose commits to r1 and r2", "cut COMMIT *>R1; cut COMMIT *>R2"),
    ("slow primary after 3s", "run 3s; delay R0>* 500ms"),
    ("crash r1 after 2s", "run 2s; crash R1"),
    ("R3 down, then R0 down 4 seconds later", "crash R3; run 4s; crash R0"),
    ("R2 is cut off for two seconds", "cut R2<>*; run 2s; heal R2<>*"),
    (
      "R1 goes down at 2s and comes back at 6s",
      "run 2s; crash R1; request alice append x 2; run 4s; restart R1"
    ),
    (
      "Split the cluster into R0,R1 and R2,R3 for five seconds",
      "partition R0 R1 | R2 R3; run 5s; heal"
    ),
    ("isolate R0 from the other replicas", "cut R0<>*"),
    ("R2 lies to alice and bob", "misbehave R2 lie-to-clients to alice,bob"),
    ("Kill the leader and drop all new-view messages", "crash R0; cut NEW-VIEW *>*"),
    ("pre-prepares are delayed 1500ms", "delay PRE-PREPARE *>* 1.5s"),
    ("primary crashes before pre-prepare", "crash R0"),
    ("replica 2 never gets the pre-prepares", "cut PRE-PREPARE *>R2"),
    ("half of the messages are lost", "lose *>* 50%"),
    ("R0 hangs. Who takes over?", "crash R0"),
    ("One of the followers dies, then what?", "crash R3"),
    ("With R3 already down, what if the primary goes quiet?", "crash R3; silence R0"),
    ("R2 and R3 are both lagging", "delay R2>* 500ms; delay R3>* 500ms"),
    ("R1 crashes, what if R2 is silent?", "crash R1; silence R2"),
    (
      "the leader crashes then the new leader crashes",
      "crash R0; run until R1 sent VIEW-CHANGE v1; crash R1"
    ),
  ])
  func `it reads a question in plain English`(text: String, commands: String) throws {
    let lines = plan(text, in: try ScreenDriver(""))?.lines.joined(separator: "; ")
    #expect(lines == commands)
  }

  @Test(arguments: [
    ("primary is very slow", "delay R0>* 5s"),
    ("R2 crashes and restarts", "crash R2; run 404ms; restart R2"),
    ("alice cannot reach the primary", "cut alice>R0; drop #1"),
    ("network splits and heals", "partition R0 R1 alice | R2 R3 bob; run 8s; heal"),
    ("messages reach R3 out of order", "delay PRE-PREPARE *>R3 300ms"),
    ("the new primary R1 is silent", "cut COMMIT *>* v0; run 2.188s; silence R1"),
  ])
  func `an entry that answers the question keeps its words`(text: String, commands: String) throws {
    let lines = plan(text, in: try ScreenDriver(""))?.lines.joined(separator: "; ")
    #expect(lines == commands)
  }

  @Test(arguments: [
    ("", "cut PREPARE *>*; cut COMMIT *>*"), ("protocol=vr", "cut PREPARE-OK *>*"),
    ("protocol=paxos", "cut ACCEPTED *>*"),
  ])
  func `"votes" means the votes of the cluster's protocol`(world: String, commands: String) throws {
    let lines = plan("votes never arrive", in: try ScreenDriver(world))?.lines
    #expect(lines?.joined(separator: "; ") == commands)
  }

  @Test func `after "then", the entry says when the second fault happens`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bR0 crashes then R1 crashes")
    driver.expect(
      "then [the primary R1] crashes", "comes after 3.59 s, once a request has its result")
    try driver.ask("\n")
    #expect(
      driver.commands == ["crash R0", "crash R1"]
        && driver.model.world.highestViews.entered == View(1))
  }

  @Test func `it finds traffic, undo, start over and the list of faults`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    try driver.ask("traffic\n")
    #expect(driver.model.isRunning && driver.commands == ["load 300ms"])
    try driver.ask("cbremove fault\n")
    #expect(driver.model.window is FaultListWindow)
    try driver.ask("␛bundo\n")
    #expect(driver.commands == ["load 300ms"] && driver.shows("undid \"the primary R0 crashes\""))
    try driver.ask("bstart over")
    #expect(driver.press(.enter) == .startOver)
  }

  @Test(arguments: [
    ("btwo byz\nO", "honest R0; honest R1"), ("1d2c", "heal; restart R2"),
    (":rule join off\n", "rule join on"),
  ])
  func `"repair" repairs what is broken`(keys: String, commands: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask(keys + "brepair")
    #expect(driver.menu?.plan?.lines.joined(separator: "; ") == commands)
  }

  @Test(arguments: [false, true])
  func `on an outcome, a fault happens after the question or during it`(isDuring: Bool) throws {
    var driver = try ScreenDriver("")
    try driver.ask("eO")
    let outcomeWorld = driver.model.world
    try driver.ask("bR2 crashes")
    if isDuring { driver.press(.right) }
    driver.expect("Start:", "\(isDuring ? "during" : "after") the last question")
    try driver.ask("\n")
    #expect(driver.model.world.now == (isDuring ? .start : outcomeWorld.now))
    #expect(driver.commands.last == "crash R2" && driver.commands.first == "equivocate R0")
    try driver.ask("OU")
    #expect(driver.model.history.world(at: outcomeWorld.step) == outcomeWorld)
    #expect(!driver.commands.contains("crash R2"))
  }

  @Test(arguments: ["lose request from bob once", "lose reply to bob once"])
  func `the client that the question names sends the request`(text: String) throws {
    var driver = try ScreenDriver("", "run 1s")
    #expect(!driver.plainAnswer("what-if " + text).contains("no effect"))
    #expect(driver.commands.filter { $0.hasPrefix("request") } == ["request bob append x 2"])
  }

  @Test(arguments: ["no commit", "quorum", "null requests", "hides prepared", "lose new"])
  func `logs that were set up by hand stay, unless the user chooses the set-up`(words: String)
    throws
  {
    var driver = try ScreenDriver.withRuleDemos()
    try driver.ask(#"\2ggb"# + words)
    let plan = try #require(driver.menu?.plan)
    #expect(plan.effect == .none && plan.commands.count == 1 && plan.question.remark == nil)
    try driver.click(on: "Set-up")
    #expect(driver.menu?.plan?.lines != plan.lines)
  }
}
