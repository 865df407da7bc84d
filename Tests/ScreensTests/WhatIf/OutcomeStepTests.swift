import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `An outcome says how the faults have acted` {
  /// Gives commands after alice's request, or types keys if the script starts with `b`, and asks for the outcome.
  private func outcome(_ script: String, in settings: String = "") throws -> ScreenDriver {
    var driver = settings.isEmpty ? try ScreenDriver.withRuleDemos() : try ScreenDriver(settings)
    if script.hasPrefix("b") {
      try driver.ask(script + "\n")
    } else {
      var history = driver.model.history
      for line in script.split(separator: "; ") {
        try history.perform(
          Command(parsing: String(line), in: Vocabulary(history.world.configuration)))
      }
      driver.model.open(history, nil)
    }
    driver.type("O")
    driver.model.notice = nil
    return driver
  }

  private func rounds(_ script: String, in settings: String = "") throws -> String {
    var driver = try outcome(script, in: settings)
    driver.type(" ")
    let stops = try #require(driver.model.presentation.answer).stops
    return stops.dropFirst(2).map { _ in
      driver.type(" ")
      return driver.words(of: "lesson").replacing("▌ ", with: "")
    }.joined(separator: "\n")
  }

  @Test(arguments: [
    (
      "crash R0; delay R1>* 3s",
      "With R0 down, every quorum of 3 needs R1; views 0, 1 and 2 end in timeouts, the timeout grows to 8 s"
    ),
    ("crash R3; lose *>* 20%", "With R3 down, every quorum of 3 needs all the others;"),
    (
      "run until R1 prepared 1; crash R0",
      "R0 crashes after sending its PRE-PREPAREs. R1, R2 and R3 are a quorum of 3."
    ),
    (
      "advance R2 prepared 2; crash R0; end-view",
      "B keeps seq 2: R2 reports it as prepared, so it could have committed."
    ),
    ("advance R0 prepared 1; crash R0; end-view", "A is proposed again at seq 1."),
    (
      "crash R0; run 1.5s; restart R0",
      "At 2.11 s, R3 relays alice's request to R0."
    ),
    (
      "crash R3; cut R0<>R1",
      "R0 and R1 cannot hear each other. With R3 down, every quorum of 3 needs R0 and R1."
    ),
    ("crash R3; delay R2>* 500ms", "With R3 down, every quorum of 3 needs R2."),
    ("delay R0>* 3s", "R1 times out at 3.14 s, before R0's PRE-PREPARE arrives at 3.17 s;"),
    ("delay R0>* 2500ms", "which reaches R3 at 2.66 s."),
    (
      "partition R0 R1 alice | R2 R3; run 5s; heal",
      "once the links heal, R1 takes over with 3 VIEW-CHANGEs."
    ),
    (
      "btwo byz\nObR0 and R1 honest",
      "The fork remains: at seq 1, R2 executed A and R3 executed B. Repairing R0 and R1 does not undo that."
    ),
    (
      "bno watermarks",
      "backups accept any sequence number; the primary R0 makes up one PRE-PREPARE."
    ),
    (
      "run until prepared 1; crash R1; crash R2; crash R3; run 1s; restart R1; restart R2; restart R3",
      "R1, R2 and R3 restart"
    ),
    ("run 1s; delay R0>* 1s; request bob append x b", "bob sends B at 1.00 s"),
    ("timeout R3 100ms; delay *>R3 500ms", "R3 times out alone, and then takes no part in view 0."),
    ("crash R0; lose *>* 10%", "10% of messages are lost"),
    (
      "crash R2; crash R3; run 4s; restart R2",
      "short of a quorum of 3; once R2 restarts, R1 takes over"
    ),
    ("bmacs", "make 33 signatures instead of 0"),
    (
      "b16",
      "13 signatures instead of 49 and send 29 messages instead of 497."
    ),
    (
      "bhides",
      "The set-up forces a view change, and R3 hides prepared certificates. A keeps seq 1: R1 and R2 report it as prepared, although R3 hides its certificate."
    ),
  ])
  func `the caption has the fact that decides`(script: String, phrase: String) throws {
    let caption = try outcome(script).outcomeWords
    #expect(
      caption.contains(phrase) && !caption.contains(#/`|\b[OV]\b|difference|y more/#), "\(caption)")
  }

  @Test func `a state transfer during the wait is behind y`() throws {
    let script =
      "cut R1<>*; run 1s; request bob put y 2; run 1s; heal; crash R0; request alice append x b"
    try outcome(script, in: "K=2 L=4").expectWholeOutcome([
      "R1 installs the state of checkpoint 2"
    ])
  }

  @Test func `a full log has its owner`() throws {
    let request = "request alice append x b"
    let script =
      "cut CHECKPOINT *>R3; \(request); \(request); \(request); run 3s; crash R0; \(request)"
    try outcome(script, in: "K=2 L=4").expectPhrases(["R3's log is full at H = 4"])
  }

  @Test
  func `a lost request is blamed on the omitted certificates, and its witness has committed it`()
    throws
  {
    let driver = try outcome(
      "rule proofs-in-view-change off; advance R3 executed 1; crash R0; end-view")
    let omission = "R1 and R3 prepared it, but their VIEW-CHANGEs omit the certificate"
    driver.expectPhrases(["view 1 loses A at seq 1, which R3 had committed.", omission])
    driver.expectWholeOutcome(["R3 had committed A, and the NEW-VIEW has nothing"])
    #expect(!driver.textWithWholeOutcome.contains(#/fire R|drop each|R0 prepared/#))
    #expect(driver.model.world.violations[0].witnesses[0].replica == ReplicaID(3))
    #expect(driver.viewChangeDetails.containsWords(omission))
  }

  @Test(arguments: [
    (
      "advance R2 prepared 2; crash R0; end-view", "cannot rule out that B has committed",
      "was executed"
    ),
    (
      "advance R0 prepared 1; crash R0; end-view",
      "Had A committed, a correct replica in this quorum would have reported it.", "new request"
    ),
    ("crash R3; lose *>* 20%", "Whether that matters depends on timing.", "no difference"),
    ("crash R0; delay R1>* 3s", "It leads to 2 further view changes", "a further"),
    (
      "fire R3 view-change",
      "R3 catches up by itself if alice sends 4 more requests, which take the others to checkpoint 5. The command `fire R0 view-change`",
      "end the wait"
    ),
  ])
  func `the picture and the details argue correctly`(script: String, right: String, wrong: String)
    throws
  {
    let text = try outcome(script).textWithWholeOutcome
    #expect(text.containsWords(right) && !text.containsWords(wrong), "\(text)")
  }

  @Test func `a fault that makes no difference, an alternative and the remedy are behind y`() throws
  {
    let driver = try outcome("crash R2; crash R3; cut R0<>R1; duplicate *>alice 50%")
    #expect(!driver.outcomeWords.contains(#/duplicate|would also|restart/#))
    driver.expectWholeOutcome(["duplicate", "would also", "restart"])
  }

  @Test(arguments: [
    ("crash R0; delay R1>* 3s", ["R1 rejects R2's NEW-VIEW, having given up view 2"]),
    (
      "request bob append x b; equivocate R0; equivocate R1 with R0",
      [
        "R0 and R1 send COMMITs for A to R2 and for B to R3",
        "R1 sends PREPAREs for A to R2 and for B to R3",
      ]
    ),
    ("crash R0; run 1.5s; restart R0", ["R3 relays alice's request to R0;"]),
    (
      "bfalls behind",
      [
        "R3 holds 3 CHECKPOINTs, so it sends a FETCH", "gets DATA from R2, checks its digest",
        "20 rounds later",
      ]
    ),
    (
      "crash R3; delay R2>* 500ms",
      ["R2 holds the proposal and 2 PREPAREs (2f), so", "R0 and R1 have prepared A (2 PREPAREs)"]
    ),
  ])
  func `the rounds skip nothing that mattered`(script: String, phrases: [String]) throws {
    let text = try rounds(script)
    for phrase in phrases { #expect(text.contains(phrase), "\(phrase)\n\(text)") }
  }

  @Test(arguments: [
    ("n=5", "crash R3", "4 COMMITs, so", "2f"), ("", "rule quorum off", "2 COMMITs, so", "2f"),
    ("protocol=paxos", "crash R2", "a majority", "f + 1"),
    (
      "", "misbehave R2 lie-to-clients; misbehave R3 lie-to-clients", "2 matching replies",
      "correct"
    ),
  ])
  func `a round claims no formula or guarantee that does not hold`(
    settings: String, script: String, right: String, wrong: String
  ) throws {
    let text = try rounds(script, in: settings)
    #expect(text.contains(right) && !text.contains(wrong), "\(text)")
  }

  @Test func `an answer that begins before the causes are known ends with them`() throws {
    var driver = try ScreenDriver("", "crash R0")
    driver.model.workQueue.runsWorkInSlices = true
    driver.type("O")
    driver.finishPendingWork()
    driver.press(.pageDown, times: 10)
    while driver.model.tickInterval != nil { _ = driver.model.update(.tick) }
    driver.expectPhrases(["10/10", "crashes before proposing A"])
  }
}
