import Cells
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `The menu reads a question as the prompt does` {
  @Test(arguments: [
    ("delay commit 0.5s", "delay COMMIT *>* 500ms"), ("delay comm 0.5s", "delay COMMIT *>* 500ms"),
    ("delay commit 3 seconds", "delay COMMIT *>* 3s"),
    ("del comm 3 seconds", "delay COMMIT *>* 3s"),
    ("delay prepare 1.5s", "delay PREPARE *>* 1.5s"), ("0.5s delay", "delay *>* 500ms"),
    ("R1 and R2 crash", "crash R1; crash R2"), ("1 and 2 crash", "crash R1; crash R2"),
    ("What if replica2 crashes?", "crash R2"), ("8 replicas", "world n=8 scheme=ideal"),
    ("8", "set n=8"), ("12", "set n=12"), ("7", "set n=7"), ("timeout 3s", "set T=3s; crash R0"),
    ("lose pre- to r1", "cut PRE-PREPARE *>R1"), ("lose to 1", "cut *>R1"),
    ("lose comm from 2 to the prim", "cut COMMIT R2>R0"),
    ("cut R1>R2; crash R3", "cut R1>R2; crash R3"),
    ("lose comm for 2s", "cut COMMIT *>*; run 2s; heal COMMIT *>*"),
    ("lose commits in view 0", "cut COMMIT *>* v0"),
    ("link r1 r2 brea", "cut R2<>R1"), ("one-vote", "rule one-vote off"),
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
    ("lose commit 12.5%", "12.5 is not"), ("lose commit 150%", "not a valid percentage"),
    ("R7 crashes", "there is no replica R7"), ("r25 cra", "there is no replica R25"),
    ("lose comm to 9", "there is no replica R9"), ("delay commit 1,5s", "no comma"),
    ("delay commit -2s", "no sign"), ("n=3", "PBFT needs 4 to 16"), ("100", "4 to 16"),
    ("20", "4 to 16"), ("cut R0>*; load 1s; run 999s", "too many events"),
    ("3 replicas crash", "the nearest entries"),
    ("r1 and r2 sile", "the nearest entries"), ("nobody verifies r2", "the nearest entries"),
    ("lose 1/3 of commits", "no slash"), ("crash all but r1", "nearest"),
    ("lose commits from all but r2", "nearest"),
    ("lose commits in view 2", "nearest"),
    ("drop 2 commits", "could be a count"), ("delay comm 1s 2s", "the nearest entries"),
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

  @Test(arguments: Seeds.sweep(1...4))
  func `the first entry gives the commands of any wording that the prompt accepts`(seed: UInt64)
    throws
  {
    var wordings = Wordings(random: SplitMix64(seed))
    var start = try ScreenDriver(["", "n=7", "protocol=vr", ""][Int(seed % 4)])
    try start.ask(seed % 4 == 3 ? ":step 8\n2c" : "")
    var acceptedCount = 0
    for _ in 0..<100 {
      let text = wordings.expand("LINE")
      var prompt = start
      prompt.model.openPrompt(text)
      let effect = prompt.press(.enter)
      let commands = prompt.model.history.recordedCommands(
        after: start.model.history.step, upTo: prompt.model.history.step
      ).map(\.command)
      guard effect != .none || !commands.isEmpty else { continue }
      acceptedCount += 1
      var menu = start
      // A search after every key is slow, so only some wordings are typed key by key.
      let typedCount = acceptedCount % 10 == 0 ? text.count : 0
      menu.type("b" + text.prefix(typedCount))
      let window =
        typedCount > 0
        ? menu.menu : WhatIfWindow(about: start.model.selection, in: start.model, searching: text)
      var item = try #require(window?.items.first, "\(text)")
      item.acceptsSetUp = false
      let plan = item.plan(in: start.model.questionContext)
      var opened = UpdateEffect.none
      if case .askInNewSession(.cluster(let cluster, _)) = plan.effect {
        opened = .startCluster(cluster)
      }
      if plan.problem != nil || plan.commands != commands || opened != effect
        || window?.listing.isExact != true
      {
        fail("\(text) gives \(plan.lines)", seed)
      }
    }
    #expect(acceptedCount >= 50)
  }
}

/// Generates wordings of faults and clusters from a small grammar.
private struct Wordings {
  var random: SplitMix64

  private static let grammar = [
    "LINE": "FAULT/FAULT/FAULT/FAULT/FAULT/CLUSTER/please FAULT/1. FAULT/FAULT ; FAULT",
    "FAULT": """
    crash NODES/kill NODES/NODES crash/take NODE down/reboot NODE/mute NODES/NODE equivocates/\
    isolate NODE/wipe NODE/NODE wrong digest/NODE withholds KIND/NODE times out/timeout NODE TIME/\
    delay KIND TIME/delay KIND LINK by TIME/slow down NODE by TIME/TIME delay LINK/jitter LINK TIME/\
    lose KIND SHARE/lose SHARE LINK/drop all KIND LINK/lose LINK/cut LINK/hold KIND/lose KIND/\
    duplicate KIND SHARE/partition R0 | R1 R2/disable join/without quorum/change view/mute bob/heal
    """,
    "CLUSTER":
      "SIZE replicas/n = SIZE/set batch to SIZE/set timeout TIME/use paxos/world SIZE/clients SIZE",
    "NODES": "NODE/NODE/NODE and NODE/r1, r2/the backups",
    "NODE": "R0/r1/2/1/replica 2/node1/the primary/leader/a backup",
    "LINK": "to NODE/from NODE/from NODE to NODE/between NODE and NODE/R0>R1/R2<>*/0-1/to alice",
    "KIND": "commit/commits/PREPARE/prepares/pre-prepare/replies/request/view-change/checkpoints",
    "TIME": "0.5s/1.5 s/3 seconds/250ms/12 ms/a second/1m",
    "SHARE": "5%/12 percent/100%/half/0.25",
    "SIZE": "4/5/8/10/13",
  ]

  mutating func expand(_ word: String) -> String {
    guard let choice = Self.grammar[word]?.split(separator: "/").randomElement(using: &random)
    else {
      return word
    }
    return choice.split(separator: " ").map { expand(String($0)) }.joined(separator: " ")
  }
}
