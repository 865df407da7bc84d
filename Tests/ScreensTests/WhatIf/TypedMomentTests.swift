import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `A typed question can name a moment and a cluster size` {
  private let r0 = ReplicaID(0)
  private let r1 = ReplicaID(1)
  private let first = SequenceNumber(1)

  /// Types a question into the menu and into `what-if`, and checks that both do the same.
  private func ask(_ text: String, in settings: String = "") throws -> ScreenDriver {
    var driver = try ScreenDriver(settings)
    var plain = driver
    try driver.ask("b\(text)\n")
    try plain.perform(plain.model.handleLine("what-if " + text) { _ in })
    #expect(driver.model.tabTakesKeys && plain.model.world == driver.model.world)
    return driver
  }

  private func plan(_ text: String, in driver: ScreenDriver) -> MenuItem.Plan? {
    WhatIfWindow(about: driver.model.selection, in: driver.model, searching: text).plan
  }

  @Test func `R0 crashes in the step after R1 has prepared, and nothing else happens`() throws {
    let model = try ask("R0 crashes after R1 has prepared").model
    #expect(model.world.faultsInForce.map(\.command) == [.crash(r0)])
    #expect(model.world.hasReached(.prepared, first, at: r1))
    #expect(!model.history.world(at: model.history.step - 2).hasReached(.prepared, first, at: r1))
  }

  @Test func `the primary crashes when only one backup has prepared`() throws {
    let world = try ask("the primary crashes when only one backup has prepared").model.world
    let prepared = world.machines.filter { world.hasReached(.prepared, first, at: $0) }
    #expect(world.isCrashed(r0) && prepared == [ReplicaID(3)])
  }

  @Test func `a size and two crashes are both used`() throws {
    let driver = try ask("7 replicas, the primary and the next primary crash")
    #expect(driver.model.cluster.replicaCount == 7)
    #expect(driver.faultsInForce == ["crash R0", "crash R1"])
  }

  @Test(arguments: [("n=7", ""), ("", "With n=7, ")])
  func `the new primary crashes just after it has sent its NEW-VIEW`(settings: String, size: String)
    throws
  {
    var driver = try ask(
      size + "the primary crashes, then the new primary crashes after its new-view", in: settings)
    #expect(driver.model.cluster.replicaCount == 7)
    #expect(driver.faultsInForce == ["crash R0", "crash R1"])
    let newViews = driver.model.world.inFlight.filter { $0.message.kind == .newView }
    #expect(newViews.count == 6 && newViews.allSatisfy { $0.from == .replica(r1) })
    #expect(driver.plainAnswer("outcome").contains("alice gets a result"))
  }

  @Test(arguments: [
    ("R2 is slow", 0, "◄500 ms► slower", "delay R2>* 2s"),
    ("R3 is silent and R2 is slow", 1, "◄500 ms► slower", "silence R3; delay R2>* 2s"),
  ])
  func `a delay that the words leave open is a field`(
    text: String, clause: Int, shown: String, changed: String
  ) throws {
    var driver = try ScreenDriver("")
    try driver.ask("b" + text)
    try driver.focus(on: .field(.time, clause: clause))
    driver.expectPhrases([shown])
    try driver.ask("2\n")
    #expect(driver.commands.joined(separator: "; ") == changed)
  }

  @Test(arguments: [
    ("R3 crashes when R2 has pre-prepared", "run until R2 pre-prepared 1; crash R3"),
    ("when R2 has executed, it crashes", "run until R2 executed 1; crash R2"),
    ("after R1 commits the primary goes silent", "run until R1 committed 1; silence R0"),
    ("R2 crashes once it has sent its commit", "run until R2 sent COMMIT n1; crash R2"),
    ("R2 crashes as soon as R0 has proposed", "run until R0 sent PRE-PREPARE n1; crash R2"),
    ("R0 crashes when all have prepared", "run until prepared 1 at all correct; crash R0"),
    ("R0 crashes when only R1 has executed", "advance R1 executed 1; crash R0"),
    ("R0 crashes once alice has her result", "run until alice/1 accepted; crash R0"),
    (
      "R0 crashes when R1 has prepared B",
      "request alice append x 2; run until R1 prepared 2; crash R0"
    ),
    ("lose commits to R3 after R3 has prepared", "run until R3 prepared 1; cut COMMIT *>R3"),
    (
      "R2 is cut off for 2s when R1 has prepared",
      "run until R1 prepared 1; cut R2<>*; run 2s; heal R2<>*"
    ),
    (
      "R1 loses its disk after it has prepared",
      "run until R1 prepared 1; crash R1; restart R1 amnesia"
    ),
    (
      "R0 crashes and R3 is silent when the timers expire",
      "crash R0; run until R1 sent VIEW-CHANGE v1; silence R3"
    ),
    (
      "R0 crashes, then restarts when R1 has sent the NEW-VIEW",
      "crash R0; run until R1 sent NEW-VIEW v1; restart R0"
    ),
    (
      "R0 crashes, then R2 crashes after the view change",
      "crash R0; run until view 1 at all correct; crash R2"
    ),
    (
      "R0 crashes, then R2 crashes after R3 times out",
      "crash R0; run until R3 sent VIEW-CHANGE v1; crash R2"
    ),
    (
      "the new primary crashes after its NEW-VIEW",
      "cut COMMIT *>* v0; run until R1 sent NEW-VIEW v1; crash R1"
    ),
    (
      "R0 crashes after R1 has prepared, then R1 crashes after its new-view",
      "run until R1 prepared 1; crash R0; request alice append x 2; run until R1 sent NEW-VIEW v1; crash R1"
    ),
    (
      "R3 crashes when R1 has executed and R0 crashes when R1 has prepared",
      "run until R1 prepared 1; crash R0; run until R1 executed 1; crash R3"
    ),
    (
      "when R1 has prepared, R0 crashes and R2 is silent",
      "run until R1 prepared 1; crash R0; run until R1 prepared 1; silence R2"
    ),
    (
      "R2 is cut off for 100ms and R0 crashes when R1 has executed",
      "cut R2<>*; run 100ms; heal R2<>*; run until R1 executed 1; crash R0"
    ),
    (
      "R0 crashes, then R1 crashes when alice retransmits",
      "crash R0; run until alice sent REQUEST >= 2 and not alice/1 accepted; crash R1"
    ),
    ("R1 times out, then R2 times out", "fire R1 view-change; run 381ms; fire R2 view-change"),
    ("R5 crashes in a 7-node cluster", "set n=7; crash R5"),
    ("there are seven replicas and R6 is silent", "set n=7; silence R6"),
    ("with 4 replicas, R2 crashes", "crash R2"),
    ("R1 crashes at t=1s and R2 at t=2s", "run 1s; crash R1; run 1s; crash R2"),
    ("R1 is slow by 2s and R2 at 3s", "delay R1>* 2s; run 3s; delay R2>* 2s"),
    ("messages start getting lost after 1 s", "run 1s; lose *>* 33%; request alice append x 2"),
    ("R1 crashes while the network is slow", "crash R1; delay *>* 500ms"),
  ])
  func `it gives the commands for the moment`(text: String, lines: String) throws {
    let plan = try #require(plan(text, in: try ScreenDriver("")))
    #expect(plan.lines.joined(separator: "; ") == lines && plan.problem == nil)
  }

  @Test(arguments: [
    ("", "R2 crashes when R3 has sent the NEW-VIEW", "does not come in a trial run"),
    ("", "R1 crashes, then R0 crashes when R1 has prepared", "does not come in a trial run"),
    ("protocol=vr", "R0 crashes when R1 has prepared", "does not come in a trial run"),
    ("protocol=vr", "R0 crashes when R1 has prepared", "VR has no prepared phase"),
    ("protocol=paxos", "R0 crashes when R1 has sent the NEW-VIEW", "has no NEW-VIEW messages"),
    ("", "R2 crashes when R1 has logged", "PBFT has no logged phase"),
    ("protocol=vr", "R0 crashes when only R1 has logged", "cannot be arranged"),
    ("", "20 replicas, R0 crashes", "4 to 16"), ("", "7 replicas, R9 crashes", "no replica R9"),
  ])
  func `a moment that never comes, or a wrong size, is refused`(
    settings: String, text: String, reason: String
  ) throws {
    var driver = try ScreenDriver(settings)
    var plain = driver
    #expect(plain.plainAnswer("what-if " + text).contains(reason) && plain.model.history.end == 1)
    try driver.ask("b" + text)
    driver.expectPhrases([reason])
    #expect(driver.press(.enter) == .none && driver.model.history.end == 1)
  }

  @Test(arguments: [
    "R1 has prepared", "R1 receives the commit", "R1 has executed", "R1 waits", "R3 is fast",
    "R0 crashes and R1 prepares", "R0 crashes, R1 has prepared", "R0 crashes while R1 is preparing",
    "R0 crashes after R1 waits",
    "R0 dies, so only R1 gets the pre-prepare", "R2 dies halfway through sending its commit",
    "R0 crashes after R1 got the commit message", "R0 crashes and R1 sends a checkpoint",
  ])
  func `a clause without a fault never becomes one`(text: String) throws {
    var driver = try ScreenDriver("")
    #expect(driver.plainAnswer("what-if " + text).contains("nothing was applied"))
    #expect(driver.model.history.end == 1)
  }

  @Test(arguments: ["silence R0", "equivocate R0"])
  func `a proposal that a Byzantine primary has not sent takes no sequence number`(fault: String)
    throws
  {
    var driver = try ScreenDriver("", fault, "run 100ms")
    var withSetUp = driver
    try driver.ask("bR2 crashes after R1 has prepared")
    #expect(driver.plannedLines == "run until R1 prepared 1; crash R2")
    try withSetUp.ask("b2")
    for title in ["the primary propose a request", "the replicas vote for a request"] {
      try withSetUp.choose("let \(title) first", in: .setUp)
      #expect(withSetUp.menu?.plan?.problem == nil, "\(withSetUp.text)")
    }
  }

  @Test func `a later checkpoint does not stand in for a number that has none`() throws {
    let driver = try ScreenDriver("", "load 300ms")
    #expect(
      plan("R0 crashes when checkpoint 3 is stable", in: driver)?.problem?.contains("does not come")
        == true)
    #expect(
      plan("R0 crashes when checkpoint 5 is stable", in: driver)?.lines == [
        "run until stable 5 at any correct", "crash R0",
      ])
  }

  @Test(arguments: ["", "crash R0"])
  func `every moment that is offered can be typed`(fault: String) throws {
    var driver = try ScreenDriver("")
    if !fault.isEmpty { driver.command(fault) }
    let start = driver
    try driver.ask("b3")
    try driver.focus(on: .when)
    for _ in 1...11 {
      driver.press(.right)
      let words = try #require(driver.menu?.selectedItem?.moment?.words)
      #expect(
        plan("R3 crashes when " + words, in: start)?.lines == driver.menu?.plan?.lines, "\(words)")
    }
  }
}
