import Cells
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `The What if menu` {
  @Test(arguments: [
    ("2b", "crash R2"), ("b3", "crash R3"), ("bbackup dies", "crash R3"), ("bcrash r2", "crash R2"),
    ("2bleader crash", "crash R0"),
    ("blose comm to r3", "cut COMMIT *>R3"), ("b2delay prepare", "delay PREPARE R2>* 500ms"),
    ("bhold commits from r1", "hold every COMMIT R1>*"),
    ("blose commits to all but r3", "cut COMMIT *>R0 v0; cut COMMIT *>R1 v0; cut COMMIT *>R2 v0"),
    ("blose replies to bob always", "cut REPLY *>bob"), ("blose req", "drop each REQUEST *>*"),
    ("jb", "drop each REQUEST alice>R0"), ("bfalse result", "misbehave R0 lie-to-clients"),
    ("bWhat if there are seven nodes?", "set n=7"),
    ("baccepts single reply", "rule reply-quorum off"),
    ("bf+1 quorum", "rule quorum off; equivocate R0 votes; request bob append x 2"),
    ("cblose new", "cut NEW-VIEW *>* v1"), ("b3 rep", "rule cluster-size off"), ("b10", "set n=10"),
    ("b16", "set n=16"),
    ("blose 20%", "lose *>* 20%"), ("blose commit 5%", "lose COMMIT *>* 5%"),
    ("bdelay commit 2s", "delay COMMIT *>* 2s"),
    ("blose pre-p to r3", "cut PRE-PREPARE *>R3"), ("br2 misses commit", "cut COMMIT *>R2"),
    ("blose pre-p from r1", "cut PRE-PREPARE R1>*"),
    ("bduplicate reply 50%", "duplicate REPLY *>* 50%"), ("btwo cr", "crash R2; crash R3"),
    ("btoo short", "set T=100ms"), ("bran 20%", "lose *>* 20%"), ("blose prep", "cut PREPARE *>*"),
    ("btimeout 5s", "set T=5s; crash R0"), ("binterval 2", "set K=2; request alice append x 2"),
    ("bprimary deceives backup", "equivocate R0 alice/1>R1,R2 bob/1>R3; request bob append x 2"),
    ("cbreboo", "restart R0"),
    ("blie3", "misbehave R3 lie-to-clients"), ("bdeman", "misbehave R3 ask-for-view v5"),
    ("2blose commit", "cut COMMIT R2>*"), ("2blose pre-p", "cut PRE-PREPARE *>R2"),
  ])
  func `the search and the selection choose the commands`(keys: String, commands: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    #expect(driver.menu?.plan?.lines.joined(separator: "; ") == commands)
    driver.expectPhrases([commands])
  }

  @Test(arguments: ["lose messages from r1 once", "falls behind", "splits heal"])
  func `a temporary fault leaves an earlier one in force`(words: String) throws {
    var driver = try ScreenDriver("", "cut R1>R3")
    let faults = driver.model.world.networkFaults
    try driver.ask("b\(words)\n")
    #expect(driver.model.tabTakesKeys && driver.model.world.networkFaults == faults)
  }

  @Test func `the arrows choose the set-up of a crash`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("b1")
    driver.press(.backTab, .left, .left, .enter)
    #expect(driver.model.world.highestViews == (View(1), View(0)))
    #expect(driver.model.world.isCrashed(ReplicaID(1)))
  }

  @Test func `it says when no item matches every word`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bcrash")
    #expect(!driver.shows("nearest entries"))
    try driver.ask(" zebra")
    #expect(driver.shows("nearest entries"))
  }

  @Test func `it starts with seven entries and groups that open, which all fit the screen`() throws
  {
    var driver = try ScreenDriver("")
    try driver.ask("b")
    let closed = try #require(driver.menu?.items)
    #expect(closed.count == 7 + MenuItem.Group.allCases.count)
    driver.expectPhrases(["the cluster has [7] replicas"] + MenuItem.Group.allCases.map(\.rawValue))
    driver.press(.end, .left, .enter, .pageDown)
    driver.expectPhrases(["the timeout does not double"])
    driver.press(.pageUp, .enter)
    #expect(driver.menu?.items == closed)
    for _ in 1...2 { try driver.click(on: "+ Clients") }
    driver.expectPhrases(["- Clients", "client [bob] sends nothing"])
  }

  @Test func `rows that differ only in a value are one row with a field`() throws {
    var driver = try ScreenDriver("")
    let rows = WhatIfWindow(about: driver.model.selection, in: driver.model, opening: [.settings])
      .items
    #expect(rows.count { $0.name == "seed" } == 1 && rows.count { $0.isSetting } < 35)
    try driver.ask("b")
    try driver.select("the cluster has")
    #expect(try driver.values(of: .field(.setting)) == ["7", "10", "13", "16", "5", "6"])
    try driver.ask("12")
    #expect(driver.plannedLines == "set n=12")
  }

  @Test(arguments: ["checkpoint", "reply", "vouch"])
  func `entries for features that are off rank last`(word: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask("b" + word)
    let listing = try #require(driver.menu?.listing)
    let matches = listing.items.indices.filter { !listing.isGuess(at: $0) }.map {
      listing.items[$0]
    }
    let rest = matches.drop { $0.prominence != .featureOff }
    #expect(!rest.isEmpty && rest.allSatisfy { $0.prominence == .featureOff })
  }

  @Test func `a digit changes the replica and keeps the line`() throws {
    var driver = try ScreenDriver("")
    driver.press(.character("b"), .down, .down, .down, .down, .down, .character("2"), .enter)
    #expect(driver.commands == ["silence R2"])
  }

  @Test func `the arrows and Tab change the fields of the general entry`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("blose commit")
    driver.press(.left, .backTab, .backTab, .right, .backTab, .right, .right, .enter)
    #expect(driver.commands == ["lose COMMIT R1>R0 33%"] && driver.model.tabTakesKeys)
  }

  @Test func `clicks change a field, decline the set-up and apply`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("blose new")
    for text in ["[anyone]", "Set-up", "cut NEW-VIEW"] { try driver.click(on: text) }
    #expect(driver.commands == ["cut NEW-VIEW R0>* v1"])
  }

  @Test func `an unavailable item says why, and an active one is marked`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("cb\n")
    driver.expectPhrases(["● [the primary R0] crashes", "unavailable:"])
    #expect(driver.commands == ["crash R0"] && driver.model.notice?.isError == true)
  }

  @Test func `a command can be edited at the prompt`() throws {
    var driver = try ScreenDriver("")
    driver.press(.character("1"), .character("b"), .character(":"))
    #expect(driver.shows(": crash R1_"))
  }

  @Test func `it finds lessons and the demos of rules`() throws {
    var driver = try ScreenDriver("")
    driver.model.scenarioLibrary.demos = [
      DemoFile(
        name: "8-the-client", path: "8.pbft", title: "Pigeonholes", lessonStopCount: 1,
        kind: .lesson),
      DemoFile(name: "committed", path: "c.pbft", title: "", lessonStopCount: 1, kind: .rule),
    ]
    try driver.ask("bpigeon")
    #expect(driver.shows("lesson 8"))
    #expect(driver.press(.enter) == .open("8.pbft"))
    driver.press(.escape)
    try driver.ask("bno commit")
    #expect(
      driver.press(.enter)
        == .askInNewSession(
          .demo(
            path: "c.pbft",
            PlannedQuestion(parts: [QuestionPart("there is no commit phase", .clause)]))))
    driver.press(.right, .enter)
    #expect(driver.commands == ["rule committed off"])
  }

  @Test(arguments: [
    ("", ""), ("", "c)"), ("protocol=vr", ""), ("protocol=paxos", "O"),
    ("auth=macs clients=1", "2"), ("spare=1", "4"), ("", "c1c2c3c"),
  ])
  func `every item gives the commands that it shows, or says why it cannot`(
    settings: String, keys: String
  ) throws {
    var driver = try ScreenDriver(settings)
    try driver.ask(keys + "b")
    let before = driver.model.history.step
    for item in MenuCatalogue(
      .init(replica: driver.model.replica), in: driver.model.questionContext
    ).items
    where !item.isSpecialised {
      let plan = item.plan(in: driver.model.questionContext)
      guard plan.problem == nil, item.actsOnCluster, plan.effect == .none else { continue }
      var model = driver.model
      try model.give(.question(plan.question))
      #expect(model.tabTakesKeys && model.history.step > before, "\(item.title)")
      #expect(
        try plan.lines.map { try Command(parsing: $0, in: Vocabulary(model.world.configuration)) }
          == plan.commands)
    }
  }

  @Test func `an exercise gets no set-up, and no command that it forbids`() throws {
    var driver = try ScreenDriver.exercise()
    var forbidden = driver
    try forbidden.ask("bcrash\n")
    #expect(!forbidden.model.world.isCrashed(ReplicaID(0)) && forbidden.shows("unavailable"))
    try driver.ask("blose che")
    #expect(driver.menu?.plan?.lines == ["cut CHECKPOINT *>*"])
  }

  @Test(arguments: ["", "N"]) func `a client is selected like a replica`(tab: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask(tab)
    driver.press(.backTab)
    try driver.ask("ndf")
    #expect(driver.commands == ["request bob append x 2", "delay bob>* 500ms", "fire bob retry"])
    try driver.ask("blose repl always")
    #expect(driver.menu?.plan?.lines == ["cut REPLY *>bob"])
    driver.press(.escape, .character("c"))
    #expect(driver.shows("bob is selected, not a replica"))
    driver = try ScreenDriver("")
    try driver.ask("O" + tab)
    if tab.isEmpty { driver.press(.escape) }
    try driver.click(on: tab.isEmpty ? "alice got" : "alice")
    #expect(driver.model.selection == .client(ClientID(0)))
  }
}
