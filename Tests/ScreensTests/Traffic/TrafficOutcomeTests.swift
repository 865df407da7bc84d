import Cells
import Explanations
import Language
import PBFT
import Simulation
import Testing

@testable import Evidence
@testable import Screens

@Suite struct TrafficOutcomeTests {
  private func outcome(after script: String, settings: String = "") throws -> ScreenDriver {
    try ScreenDriver(playing: "world scheme=ideal \(settings); \(script)", keys: "O")
  }

  private func caption(_ driver: ScreenDriver) -> String {
    driver.model.shownOutcome?.sentences.joined(separator: " ") ?? ""
  }

  @Test(arguments: [
    ("", "run 1s; cut CHECKPOINT *>*", "every log is full at H = 10", "affects no message"),
    ("", "delay R0>R2 1500ms", "R2 stays behind while the traffic runs", "catches up"),
    ("", "run 1s; delay CHECKPOINT *>* 3s", "waits for R3's CHECKPOINT", "does not delay"),
    ("", "run 1s; cut NEW-VIEW *>*", "affects no message", "only until"),
    ("rotate=2s", "run 1s; cut NEW-VIEW *>*", "left waiting", "affects no message"),
    (
      "rotate=2s", "run 1s; crash R3", "A regular view change makes R3 the primary",
      "no view change"
    ),
    ("rotate=2s", "run 1s; cut *>R3", "makes R3 the primary", "abandoned"),
    ("rotate=1000s", "run 1s; cut NEW-VIEW *>*", "has met no message yet", "affects no message"),
  ])
  func `an outcome looks as far as its fault needs`(
    settings: String, script: String, stated: String, absent: String
  ) throws {
    let text = caption(try outcome(after: "load 300ms; " + script, settings: settings))
    #expect(text.contains(stated))
    #expect(!text.contains(absent))
  }

  @Test(arguments: ["crash R0", "load off; request bob append x b; crash R0"])
  func `healthy traffic before the fault is not replayed`(fault: String) throws {
    let driver = try outcome(after: "load 300ms; run 60s; " + fault)
    #expect(try #require(driver.model.shownOutcome).outcome.firstReplayedStep > 4_000)
    #expect(caption(driver).contains("The primary R0 crashes"))
  }

  @Test func `the diagram is that of the explained request`() throws {
    var driver = try outcome(
      after: "load 300ms; run 1.37s; partition R0 R1 | R2 R3; run 3.3s; heal")
    driver.type("/")
    driver.expect("bob sends D at 1.20 s", "D executed", "new-view")
    #expect(
      DiagramDrawing(scene: driver.scene).shownDiagram.depictedPart
        == .wholeRequest(ClientID(1), Timestamp(2)))
  }

  @Test func `the lanes are labelled for the request of the diagram`() throws {
    let driver = try ScreenDriver(
      playing: "load 300ms; run 1.2s; delay R0>R2 1500ms; run until R1 executed 10")
    driver.expect("Seq 10 in view 0", "J executed")
    #expect(!driver.shows("F executed"))
  }

  @Test func `a fold keeps the resend and the timeouts that start the view`() throws {
    let driver = try outcome(
      after: "request alice append x a; crash R0; run until R1 changing 1; restart R0")
    let arrows = ClusterDrawing(scene: driver.scene).fittedDiagram(
      in: Region(x: 0, y: 0, columns: 80, rows: 11)
    ).0.arrows
    let askers = arrows.filter { $0.message.kind == .viewChange }.map { "\($0.from)" }
    #expect(Set(askers) == ["R1", "R2", "R3"], "\(driver.text)")
    let resends = arrows.filter { $0.message.kind == .request && $0.followsTimeout }
    #expect(Set(resends.map(\.sendTime.roundedSecondsText)) == ["1.03"], "\(driver.text)")
  }

  @Test func `a fold keeps a view change by hand before a state transfer`() throws {
    var driver = try ScreenDriver("")
    let prepareAtR2 = #"\ 2 g g"#
    let endViewAndShowOutcomeOnClusterTab = "% O C"
    driver.pressKeys(prepareAtR2)
    driver.pressKeys(endViewAndShowOutcomeOnClusterTab)
    let headings = driver.lines(of: "diagram")[0]
    #expect(headings.contains("view-ch") && headings.contains("new-view"))
  }

  @Test func `the votes of a replica that crashes later are credited`() throws {
    let driver = try outcome(after: "request alice append x a; run until R1 prepared 1; crash R3")
    driver.expectPhrases([
      "R3 crashes after sending its COMMITs. The votes already sent still count"
    ])
  }

  @Test func `a replica that is cut off is cut off from all`() throws {
    let driver = try outcome(after: "request alice append x a; cut R0<>R1; cut R0<>R2; cut R0<>R3")
    driver.expect("R0 is cut off from R1, R2 and R3")
  }

  @Test func `a fixed timeout below the latency is decided early`() throws {
    let driver = try outcome(
      after: "request alice append x a", settings: "T=50ms latency=60ms without=back-off")
    driver.expectPhrases(["alice is left waiting", "Each view ends before its messages arrive"])
    #expect(driver.model.history.step < 10_000)
  }

  @Test func `an answer has a stop for the equivocation`() throws {
    var driver = try outcome(after: "load 300ms; run 1s; equivocate R0")
    driver.pressKeys("space")
    let stops = try #require(driver.model.presentation.answer).stops.map { $0.sentences[0] }
    #expect(stops.contains { $0.contains("R0 proposes conflicting requests at seq 4") })
  }

  @Test(arguments: [(1, "equivocate R1", "R3"), (3, "equivocate R3 against R2", "R2")])
  func `any backup sends conflicting votes`(backup: Int, command: String, deceived: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("\(backup) e O")
    #expect(driver.commands.last == command)
    driver.expect("R\(backup) sends wrong votes to \(deceived)")
    #expect(
      try outcome(after: "request alice append x a; " + command).model.world.stateHash
        == driver.model.world.stateHash)
  }

  @Test(arguments: ["vr", "paxos"])
  func `only PBFT lets a backup name the replica to deceive`(name: String) throws {
    let world = try ScreenDriver("protocol=\(name)").model.world
    let command = Command.equivocate(ReplicaID(1), Equivocation(against: ReplicaID(2)))
    let error = try #require(world.validationError(for: command))
    #expect(error.reason == world.pbftOnlyMessage)
    #expect(error.help == "omit `against R2`")
  }

  @Test func `the bare command still deceives only the upper half`() throws {
    try outcome(after: "request alice append x a; equivocate R3").expect("affects no message")
  }

  @Test func `a replica with another proposal waits for a checkpoint`() throws {
    var driver = try ScreenDriver(
      "", "equivocate R0 votes", "request bob append x b", "run until R3 pre-prepared 1",
      "honest R0", "run 10s")
    var lines: [String] = []
    var plain = driver.model
    _ = plain.handleLine("why R3 executed 1") { lines.append($0) }
    let answer = lines.joined()
    #expect(answer.contains("R3 holds B at seq 1, where others have executed A"))
    #expect(answer.contains("once the others reach checkpoint 5") && !answer.contains("fire"))
    for _ in driver.model.world.lastSequence.number..<5 {
      driver.command("request alice append x c")
    }
    driver.command("run 20s")
    #expect(driver.model.world.lastExecuted(of: ReplicaID(3)).number == 5)
  }

  @Test func `a fetched request does not start the rotation timer`() throws {
    let world = try ScreenDriver(
      playing:
        "world scheme=ideal rotate=2s idle=500ms; crash R3; request alice append x a; run 10s; restart R3; run 30s"
    ).model.world
    #expect(world.summaries.allSatisfy { $0.view == View(1) && $0.isActive })
  }
}
