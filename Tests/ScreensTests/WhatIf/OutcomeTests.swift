import Cells
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens

@Suite struct `The outcome` {
  @Test(arguments: [
    (
      "brepl\nO",
      [
        "alice resends the request", "the stored reply again, without a second execution",
        "no view change",
      ]
    ),
    ("blose new\nO", ["in view 2", "NEW-VIEWs from R1 are lost", "the timeout doubles to 4 s"]),
    (
      "bomi\nO",
      [
        "R0, R2 and R3 recompute the re-proposals (O) and reject the NEW-VIEW of R1",
        "Why view 2 keeps A",
      ]
    ),
    (
      "bsig\nO",
      [
        "Agreement is violated", "R3 accepts what R0 sends in the name of R1",
        "The rule `authentic` is disabled",
      ]
    ),
    (
      "bquo\nO",
      ["two quorums of 2 need not share a correct replica", "The quorums share only Byzantine R0"]
    ),
    ("b5\nO", ["5 replicas still tolerate f = 1, with quorums of 4"]),
    (
      "blose che\nO",
      ["CHECKPOINTs are lost", "the log is full at H = 10", "view changes do not help"]
    ),
    ("dO", ["after 0.87 s, with no view change", "without faults it would be as many, in 0.37 s"]),
  ])
  func `a lecturer's question is answered within 15 keys`(keys: String, answer: [String]) throws {
    var driver = try ScreenDriver("")
    #expect(keys.count <= 15)
    try driver.ask(keys)
    driver.expectPhrases(answer)
  }

  @Test(arguments: [
    (
      "", "cO",
      [
        "after 3.59 s, in view 1",
        "The primary R0 has crashed, so R1, R2 and R3 time out; R1 takes over.",
      ]
    ),
    ("", "3cO", ["R3 has crashed, but R0, R1 and R2 are a quorum"]),
    ("", "2c3cO", ["for 60 s", "Only R0 and R1 are running, and a quorum is 3", "`restart R2`"]),
    ("", "3fO", ["R3 asks for a new view, but the others join only after 2", "R3 is left behind"]),
    ("", "blose new once\nO", ["in view 1", "lost NEW-VIEWs are sent again"]),
    ("", "bhides\nO", ["COMMITs are lost, so", "although R3 hides prepared certificates"]),
    (
      "", "OcO",
      [
        "no request was waiting, so a client has sent one", "bob gets a result",
        "Why view 1 keeps A",
      ]
    ),
    ("", "c)OO", ["in view 1", "The primary R0 has crashed"]),
    ("", "a:run 3s\ncO", ["current requests", "in view 1"]), ("", "a:run 2s\ncO", ["in view 1"]),
    ("", "c:run 500ms\ncO", ["R0 misses messages while down"]),
    ("", ":cut R3<>*\n:cut bob>*\nnO", ["REQUESTs from bob are lost"]),
    ("", ":cut R3<>*\n:cut COMMIT *>* v0\nO", ["and COMMITs are lost, so"]),
    ("T=50ms", ":delay R0>R3 10ms\nO", ["the request takes longer than the timeout"]),
    ("", "O:corrupt R1\n:corrupt R2\nO", ["state of R1 is corrupted", "state of R2 is corrupted"]),
    ("", ":delay R0>alice 90s\n:delay REPLY *>* 90s\nO", ["alice gets a result after 90"]),
    ("", "eO", ["R0 proposes conflicting requests and then falls silent"]),
    ("", "bsplits heal\nO", ["A partition separates", "the links are healed"]),
    ("", "cOnO", ["bob gets a result after 1", "with no view change"]),
    ("", "btwi vo\nO", ["R3 repeats its votes, but each sender's vote counts only once"]),
    (
      "", "bfav\nO",
      ["bob's at seq 1 and alice's at seq 2", "while the slowest waits; without faults"]
    ),
    ("", "breach one\nO", ["is executed, but the client gets too few matching replies"]),
    ("", "bold prim\nO", ["R0 learns of view 1 and catches up"]),
    (
      "", "bnew silent\nO",
      ["COMMITs are lost, so R2 and R3 time out; R1 is silent"]
    ),
    ("", "bsuspect\nO", ["they are f + 1, so others join them"]),
    ("n=7", "3c0cO", ["R1 takes over, although R3 has crashed"]),
    ("", "bnew pr cr\nO", ["in view 2", "the next primary R1 has crashed"]),
    ("", "bnetw down\nO", ["REQUESTs from alice are lost, but alice resends"]),
    ("", "bdeaf\nO", ["in view 1", "R0 is left behind"]),
    (
      "", ":cut R0<>R1\nO",
      ["but enough messages get through, and later", "22 messages are sent meanwhile"]
    ),
    ("", "bselec\nO", ["R0 withholds PRE-PREPAREs, but enough messages get through"]),
    ("", "cOnOO", ["bob gets a result after 1"]),
    (
      "", "bignor\nO",
      ["censors alice", "although bob has been served at seq 2", "keeps A at seq 2"]
    ),
    ("", "bignor\nO\n", ["bob accepts a result", "alice accepts a result"]),
    ("", "bsplit\nblose prepare once\nO", ["(neither side has a quorum of 3); R1 has 2 of 3"]),
    ("", "bhold commit once\nO", ["the hold ends in time"]),
    (
      "", "bdelay commit\nO", ["29 messages are sent meanwhile; without faults it would be as many"]
    ),
    ("", ":misbehave bob mute\nl3cO", ["R3 has crashed, but"]),
    (
      "n=10", "bquo\nO",
      ["(R5 has A, R8 has B)", "Why R5 and R8 disagree", "only Byzantine R0 and R1"]
    ),
    ("", "nO", ["chooses the order for all replicas"]),
    ("", "breplay\nO", ["without a second execution", "a repeated vote counts only once"]),
    ("", "3dO", ["the others are a quorum without R3"]),
    ("", "bclient sends backup\nO", ["R3 forwards the request to the primary"]),
    ("", "bread\nO", ["answer the read directly"]), ("", "bbatch\nO", ["at seq 2 and"]),
    ("", "bjoins\nO", ["adopt the new membership"]),
    ("T=100ms", "O", ["The request takes longer than the timeout"]),
    (
      "n=7", ":silence R0\n:cut R1<>*\nO",
      ["is silent, so 5 replicas time out; a partition separates R1"]
    ),
    ("n=7", "c1cO", ["in view 2", "the next primary R1 has crashed"]),
    (
      "", ":delay REPLY *>* 9s\n:cut COMMIT *>R2 v0\n:cut COMMIT *>R3 v0\nO",
      ["COMMITs are lost, so R2 and R3 time out"]
    ),
    (
      "", ":hold every COMMIT *>R3\n:cut COMMIT *>R0\nO",
      ["view 4. COMMITs to R0 are lost and COMMITs to R3 are held back, so R0 and R3 time out; the"]
    ),
    (
      "protocol=vr", ":delay REPLY *>* 9s\n:cut COMMIT *>* v0\nO",
      ["COMMITs from R0 are lost, so R1 and R2 time out"]
    ),
    (
      "", ":delay *>* 3s\n:misbehave R0 withhold COMMIT\nO",
      ["time out; NEW-VIEWs are delayed"]
    ),
    ("", "blose prep\nO", ["before the first timeout, R0 has 0 of 2 required PREPAREs"]),
    ("protocol=paxos", "dfO", ["are delayed, but alice resends the request"]),
    (
      "spare=1", ":request admin members 0: +R4\ncO",
      ["R1 takes over; 4 replicas adopt the new membership"]
    ),
    ("n=16", "e1e2e3e4e5eO", ["R1 colludes with R0, like 4 others; that makes 6"]),
    ("protocol=vr", "cO", ["in view 1", "R1 takes over"]),
    ("protocol=vr", "eO", ["VR tolerates only crashes"]),
    ("protocol=paxos", "cO", ["in ballot 1.1", "The leader R0 has crashed"]),
    ("protocol=paxos heartbeat=500ms", "2cO", ["with no election"]),
  ])
  func `it states the result and its reasons`(settings: String, keys: String, answer: [String])
    throws
  {
    var driver = try ScreenDriver(settings)
    try driver.ask(keys)
    driver.expectPhrases(answer)
  }

  @Test(arguments: ["cO", "brepl\nO", "cOyO"]) func `the left arrow returns to the question`(
    keys: String
  )
    throws
  {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    driver.press(.left)
    #expect(
      driver.model.history.step == 2 && driver.model.overlay == nil && driver.model.history.end > 40
    )
  }

  @Test func `the mouse reaches the outcome, a turning point and the question`() throws {
    var driver = try ScreenDriver("", "crash R0")
    for text in ["O outcome", "takes over", "view 1 starts", "view 1 starts"] {
      try driver.click(on: text)
    }
    #expect(
      driver.model.world.summaries.filter { $0.isActive && $0.view == View(1) }.map(\.id) == [
        driver.model.replica
      ])
    let step = driver.model.history.step
    for text in ["O outcome", "takes over", "back to the question", "back to the question"] {
      try driver.click(on: text)
    }
    #expect(driver.model.history.step == step)
  }

  @Test func `why answers with the rule of execution before that of the last event`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("cOy")
    #expect(driver.text.contains(#/(?s)Rule execute-in-order.*Last event:/#), "\(driver.text)")
  }

  @Test func `a wrong result is not ticked`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bsame wrong\nO")
    driver.press(.escape)
    driver.expectPhrases(["alice got the result \"LIE\" ✗"])
  }

  @Test func `the remedy leads to the next outcome`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("2c3cO\n\n")
    driver.expectPhrases(["alice gets a result", "R2 restarts and catches up"])
  }

  @Test(arguments: ["cOU", "cOyU", "bsig\nOU", "bsig\nU", "2cO\nU", "cOnOU"])
  func `U takes the whole question back`(keys: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    #expect(driver.model.world.faultCount == 0 && driver.model.history.branches.count == 2)
    try driver.ask("O")
    driver.expectPhrases(["alice gets a result after 0.37 s", "4 replicas tolerate f = 1"])
  }

  @Test func `U takes one question back after another`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bonly exec\nO3cOU")
    #expect(
      !driver.model.world.isCrashed(ReplicaID(3)) && !driver.model.world.networkFaults.isEmpty)
    try driver.ask("U")
    #expect(driver.model.world.networkFaults.isEmpty && driver.model.overlay == nil)
  }

  @Test(arguments: ["b7\n", "b7\nO", "btimeout 5s\nO", "b7\ncOU", "b7\nbnext check\nOU"])
  func `U leaves the cluster that a question has started, after any later question`(keys: String)
    throws
  {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    #expect(driver.model.world.configuration != (try ScreenDriver("")).model.world.configuration)
    #expect(driver.shows("U take back") && driver.press(.character("U")) == .returnToEarlierSession)
  }

  @Test(arguments: ["b7\nc", "b7\ncO", "b7\nbnext check\n", "btimeout 5s\nO3cO"])
  func `U first takes back what was asked in a new cluster`(keys: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    #expect(driver.press(.character("U")) == .none)
  }

  @Test(arguments: ["what-if lose new", "crash R0"])
  func `plain mode takes a question back`(question: String) throws {
    var driver = try ScreenDriver("")
    _ = driver.plainAnswer(question, "outcome", "take-back")
    #expect(driver.plainAnswer("outcome").contains("4 replicas tolerate f = 1"))
  }

  @Test func `the tour does not ask for an outcome that is already shown`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("Ib\nO")
    driver.expectPhrases(["4/5 The outcome says"])
  }

  @Test func `a jump that finds nothing says what happens instead, and stays put`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("d)")
    driver.expectPhrases(["there is no new view", "instead: alice gets a result after 0.87 s"])
    #expect(driver.model.history.end == 2)
  }

  @Test func `long work shows progress, and Esc leaves the run as it was`() throws {
    var driver = try ScreenDriver("", "crash R2", "crash R3")
    driver.model.workQueue.runsWorkInSlices = true
    driver.type("O")
    driver.runPendingWork(milliseconds: 1)
    driver.expectPhrases(["looking for the outcome", "Esc stops"])
    driver.press(.escape)
    #expect(!driver.model.isWorking && driver.model.history.end == 3)
  }

  @Test func `an unsolved exercise gets no remedy, and no command is counted`() throws {
    var driver = try ScreenDriver.exercise()
    try driver.ask("O")
    driver.expectPhrases(["alice is left waiting", "0 of 1 commands"])
    #expect(!driver.shows("heal"))
    try driver.ask("\n")
    #expect(driver.shows("Turning points") && !driver.shows("heal"))
    try driver.ask("bheal\nO")
    #expect(driver.model.hasSolvedTask)
  }

  @Test func `a user's own binding of the key wins`() throws {
    var driver = try ScreenDriver("")
    driver.model.preferences.keys.bind(.character("O"), to: "step")
    try driver.ask("b\n")
    driver.expectPhrases(["type :outcome"])
    try driver.ask("O")
    #expect(driver.model.history.step == 3 && driver.model.overlay == nil)
  }

  @Test func `plain mode asks and answers in words`() throws {
    var driver = try ScreenDriver("")
    let answer = driver.plainAnswer("what-if quorum", "outcome")
    #expect(answer.hasPrefix("Outcome: Agreement is violated"))
    #expect(answer.contains("COMMITs that let R3 execute B: R0 and R3."))
    #expect(answer.contains("The protocol requires 3 in each."))
    #expect(answer.hasSuffix("goto 4  # back to the question"))
    #expect(driver.plainAnswer("where").contains("1 tolerated: no guarantee with a disabled rule"))
  }
}
