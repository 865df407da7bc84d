import Cells
import Evidence
import Explanations
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `A sentence is a fact of its run` {
  private static let request = "request alice append x a; "

  private func driver(_ script: String, in settings: String = "", keys: String = "O") throws
    -> ScreenDriver
  {
    try ScreenDriver(playing: "world scheme=ideal \(settings); \(script)", keys: keys)
  }

  @Test(arguments: [
    (
      "", request + "misbehave R0 censor alice; request bob append x b",
      "alice gets a result for B after 3.54 s, in view 1. The primary R0 censors alice.", "keeps A"
    ),
    (
      "", request + "advance R2 committed 1; crash R0", "R0 crashes after sending its COMMITs.",
      "PRE-PREPAREs"
    ),
    (
      "seed=3", "load 300ms; lose *>* 10%; run 3s; crash R2; run 1s; restart R2 amnesia",
      "10% of messages are lost, and R2 is down from 3.00 s until 4.00 s", "y more"
    ),
    (
      "",
      request
        + "cut PRE-PREPARE *>R0; cut PRE-PREPARE *>R1; cut PRE-PREPARE *>R2; run 8s; crash R0",
      "alice is left waiting, even in view 6.", "remain in view 2"
    ),
    (
      "", request + "request alice append x b; run until R0 sent PRE-PREPARE n1; crash R0",
      "alice gets a result for A after 0.37 s, in view 0. The primary R0 crashes after sending its PRE-PREPAREs for A. alice's request B waits 3.58 s, for a change to view 1.",
      "before proposing"
    ),
    (
      "", "load 300ms; run 1s; crash R3; run 4s; restart R3; run 0.1s; crash R2",
      "R0, R1 and R2 are a quorum",
      "R0, R1 and R3 are"
    ),
    (
      "", "load 300ms; run 1s; crash R3; run 6s; restart R3; crash R2",
      "needs R3; R3 installs the state of checkpoint", "are resent"
    ),
    ("T=500ms", "load 300ms; run 2s; delay *>* 600ms", "and R3 takes over", "COMMIT arrives"),
    (
      "", "timeout R1 100ms; crash R3; cut alice>R0; request alice append x a",
      "Only R0 and R2 remain in view 0, short of a quorum of 3, so R2 times out",
      "longer than the timeout"
    ),
    (
      "tentative=on", "load 300ms; run 2s; cut COMMIT *>*", "The earlier seq 6 has to commit first",
      "y more"
    ),
    (
      "", "load 300ms; run 2s; cut PRE-PREPARE R0>R3; run 1s; crash R1", "and R1 crashes",
      "next primary"
    ),
    (
      "", "load 300ms; run 2s; misbehave R3 lie-to-clients; crash R2", "bob sends F", "alice needs"
    ),
    (
      "", request + "run until R2 committed 1; crash R0; crash R1; run 3s; restart R0",
      "alice gets a result after 0.37 s", "No request is waiting"
    ),
  ])
  func `in an outcome`(settings: String, script: String, right: String, wrong: String) throws {
    let driver = try driver(script, in: settings)
    #expect(driver.outcomeWords.contains(right), "\(driver.text)")
    #expect(!driver.text.containsWords(wrong), "\(driver.text)")
    #expect(driver.scene.focus.request == driver.model.shownOutcome?.outcome.subject?.name)
  }

  @Test func `a count has the name of what was counted`() throws {
    let driver = try driver("load 300ms; crash R1", in: "rotate=2s")
    driver.expectWholeOutcome(["3 more views fail by 35.51 s"])
    #expect(!driver.textWithWholeOutcome.containsWords("view changes follow"))
  }

  @Test func `without the commit phase, the new view forgets a request`() throws {
    var driver = try ScreenDriver.withRuleDemos()
    try driver.ask("bwhy do we need commit\nO")
    driver.expectPhrases(["View 1 forgets A: R3 prepared it", "had prepared A when R3 executed it"])
    #expect(!driver.shows("COMMITs that let"))
  }

  @Test func `a small screen leaves out whole sentences`() throws {
    var driver = try driver(Self.request + "crash R0; delay R1>* 3s")
    driver.resize(60, 20)
    #expect(driver.outcomeWords.hasSuffix("delayed by 3 s. y more"), "\(driver.outcomeWords)")
  }

  @Test func `a first relay is not called a repeat`() throws {
    let driver = try driver(
      "load 300ms; run 0.7s; delay R1>* 500ms; run 2.1s", in: "rotate=2s", keys: "O space")
    let stops = try #require(driver.model.presentation.answer).stops.map { $0.sentences[0] }
    let relay = try #require(
      stops.first { $0.contains("R0 relays alice's request to R1") }, "\(stops)")
    #expect(!relay.contains("again"))
  }

  @Test func `committed needs a prepared replica in every quorum`() throws {
    var driver = try driver(
      Self.request + "advance R2 prepared 1; advance R3 prepared 1", in: "n=6", keys: "")
    let answer = driver.plainAnswer("quorums 1")
    #expect(answer.contains(#/committed\(m, v, n\)\W+(is )?false/#), "\(answer)")
    let predicates = LogPredicates(SequenceNumber(1), at: ReplicaID(2), in: driver.model.world)
    let definition = PredicateFormatter(predicates, driver.scene.formatter).committed.definition
    #expect(definition.hasPrefix("needs 3 correct replicas (one in every quorum)"))
  }

  @Test func `the heading of the quorums names all that have prepared`() throws {
    try driver(Self.request + "advance all prepared 1; fire R2 view-change", keys: "Q")
      .expect("prepared in v0 at all")
  }

  @Test(arguments: [
    ("fire R2 view-change; deliver VIEW-CHANGE R2>R3", "1 of the 2 needed to join the view change"),
    (
      "fire R2 view-change; fire R3 view-change; deliver VIEW-CHANGE R2>R3",
      "2 of the 3 needed to start its timer"
    ),
    (
      "fire R2 view-change; fire R1 view-change; deliver VIEW-CHANGE R2>R1",
      "2 of the 3 needed to start view 1"
    ),
  ])
  func `a VIEW-CHANGE counts towards its recipient's next threshold`(script: String, phrase: String)
    throws
  {
    let driver = try driver(Self.request + script, keys: "")
    #expect(driver.model.commentary.lastEventTexts[0].contains(phrase))
  }

  @Test func `a replica that rejects a NEW-VIEW joins nobody`() throws {
    let driver = try driver(
      Self.request + "advance all prepared 1; misbehave R1 omit-in-new-view; end-view",
      in: "auth=macs", keys: "O space")
    let text = try #require(driver.model.presentation.answer).stops.map { $0.sentences[0] }.joined(
      separator: "\n")
    #expect(text.contains("R0, R2 and R3 ask for view 2"), "\(text)")
    #expect(text.contains("R1 joins the change to view 2"), "\(text)")
  }

  @Test func `the next primary is not called the primary of the view that it is still in`() throws {
    let formatter = try driver("crash R0", in: "protocol=vr", keys: "").scene.formatter
    let fact = Reason.Fact.primary(ReplicaID(1), View(1), .elsewhere(View(0), isActive: true))
    #expect(formatter.briefDescription(fact) == "R1, the primary of view 1, is in view 0")
  }

  @Test func `a wait gives its times as the screen does`() throws {
    var driver = try driver(Self.request + "cut R3<>*; run 10s; heal", keys: "")
    let answer = driver.plainAnswer("why R3 executed 1")
    #expect(answer.contains(#/\d\.\d\d s/#) && !answer.contains(#/\.\d{3}/#), "\(answer)")
  }
}
