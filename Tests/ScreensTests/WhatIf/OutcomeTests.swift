import Cells
import Evidence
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
        "alice resends the request", "the stored result, without a second execution",
        "instead of 0.37 s",
      ]
    ),
    (
      "blose new\nO",
      ["in view 2", "NEW-VIEWs of view 1 from R1 are lost", "Views 0 and 1 end in timeouts"]
    ),
    (
      "bomi\nO",
      [
        "R0, R2 and R3 recompute the re-proposals and reject the NEW-VIEW of R1",
        "Why view 2 keeps A",
      ]
    ),
    (
      "bsig\nO",
      [
        "The replicas fork", "votes with forged senders count",
        "Without the rule \"Valid signature\"",
      ]
    ),
    (
      "bquo\nO",
      ["two quorums of 2 need not share a correct one", "The quorums share only Byzantine R0"]
    ),
    ("b5\nO", ["5 replicas still tolerate f = 1, with quorums of 4"]),
    (
      "blose che\nO",
      ["CHECKPOINTs are lost", "every log is full at H = 10", "even in view 7"]
    ),
    ("dO", ["after 0.87 s instead of 0.37 s", "waits for R0's PRE-PREPARE"]),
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
        "The primary R0 crashes before proposing A. alice resends after 1 s, the backups time out 2 s later, and R1 takes over",
      ]
    ),
    ("", "3cO", ["R3 is down. R0, R1 and R2 are a quorum"]),
    (
      "", "2c3cO",
      ["for 60 s", "Only R0 and R1 are running, short of a quorum of 3", "`restart R2`"]
    ),
    ("", "3fO", ["R3 is left behind", "The others join only after 2"]),
    (
      "", "blose new once\nO",
      ["in view 1", "the missing messages are resent"]
    ),
    (
      "", "bhides\nO",
      [
        "The set-up forces a view change", "although R3 hides its certificate",
        "keeps A",
      ]
    ),
    (
      "", "OcO",
      [
        "no request was waiting, so a client has sent one",
        "bob sends B at 0.38 s and gets a result",
      ]
    ),
    ("", "c)OO", ["in view 1", "The primary R0 crashes"]),
    ("", "a:run 3s\ncO", ["bob sends J at 3.00 s", "in view 1"]),
    ("", "a:run 2s\ncO", ["in view 1"]),
    ("", "c:run 500ms\ncO", ["R0 is down until 0.50 s"]),
    ("", ":cut R3<>*\n:cut bob>*\nnO", ["REQUESTs from bob are lost"]),
    (
      "", ":cut R3<>*\n:cut COMMIT *>* v0\nO",
      ["in view 1. COMMITs of view 0 are lost.", "It leaves R3 behind"]
    ),
    ("T=50ms", ":delay R0>R3 10ms\nO", ["the request takes longer than the timeout"]),
    (
      "", "O:corrupt R1\n:corrupt R2\nO",
      ["R1 and R2 have corrupted states", "There is no guarantee"]
    ),
    ("", ":delay R0>alice 90s\n:delay REPLY *>* 90s\nO", ["alice gets a result after 90"]),
    ("", "eO", ["R0 proposes A to R1 and R2 but B to R3, and falls silent"]),
    ("", "bsplits heal\nO", ["A partition separates", "once the links heal"]),
    ("", "cOnO", ["and gets a result after 1.40 s", "bob still takes R0 for the primary"]),
    (
      "", "btwi vo\nO",
      ["R3 repeats its votes. R0, R1 and R2 ignore the repeated", "41 messages"]
    ),
    (
      "", "bfav\nO",
      ["bob's at seq 1 and alice's at seq 2"]
    ),
    (
      "", "bclient can reach only one replica\nO",
      ["is executed, but alice has 1 of the 2 matching replies needed"]
    ),
    ("", "bold prim\nO", ["R0 catches up by 8.15 s"]),
    (
      "", "bthe new primary is silent\nO",
      ["the next primary R1 is silent"]
    ),
    ("", "bsuspect\nO", ["R1 joins in"]),
    ("n=7", "3c0cO", ["R3 is down", "It makes little or no difference"]),
    ("", "bnew pr cr\nO", ["in view 2", "the next primary R1 crashes"]),
    (
      "", "bnetw down\nO",
      ["REQUESTs from alice are lost until 8.00 s", "At 15.23 s, alice resends"]
    ),
    ("", "bdeaf\nO", ["in view 1", "R0 is left behind"]),
    (
      "", ":cut R0<>R1\nO",
      ["R0, R2 and R3 are a quorum", "R1 catches up by 2.41 s"]
    ),
    ("", "bselec\nO", ["R0 withholds PRE-PREPAREs from R3. R0, R1 and R2 are a quorum"]),
    ("", "cOnOO", ["and gets a result after 1.40 s"]),
    (
      "", "bignor\nO",
      ["censors alice", "alice gets a result for B"]
    ),
    ("", "bignor\nO\n", ["bob accepts a result", "alice accepts a result"]),
    (
      "", "bsplit\nblose prepare once\nO",
      ["waiting. A partition separates", "No side has a quorum of 3", "It makes no difference"]
    ),
    ("", "bhold commit once\nO", ["held back until 0.26 s"]),
    (
      "", "bdelay commit\nOy",
      ["29 messages are sent while the request waits, and as many without faults"]
    ),
    ("", ":misbehave bob mute\nl3cO", ["R3 crashes at 0.07 s. R0, R1 and R2 are a quorum"]),
    (
      "n=10", "bquo\nO",
      ["(R5 has A, R8 has B)", "Why R5 and R8 disagree", "only Byzantine R0 and R1"]
    ),
    ("", "nO", ["chooses the order for all replicas"]),
    ("", "breplay\nO", ["without a second execution", "R2 ignores the repeated COMMIT"]),
    ("", "3dO", ["R0, R1 and R2 are a quorum"]),
    ("", "bthe client sends its request to a backup\nO", ["R3 forwards the request to R0"]),
    ("", "bread\nO", ["answer the read directly"]), ("", "bbatch\nO", ["at seq 2 and"]),
    ("", "bjoins\nO", ["adopt the new membership"]),
    ("T=100ms", "O", ["request takes longer than the timeout"]),
    (
      "n=7", ":silence R0\n:cut R1<>*\nO",
      [
        "in view 2. The primary R0 is silent, and R1 is cut off.",
        "Views 0 and 1 end in timeouts",
      ]
    ),
    ("n=7", "c1cO", ["in view 2", "The next primary R1 is down"]),
    (
      "", ":delay REPLY *>* 9s\n:cut COMMIT *>R2 v0\n:cut COMMIT *>R3 v0\nO",
      ["to R2 and R3 are lost. A keeps seq 1", "It lengthens the wait"]
    ),
    (
      "", ":hold every COMMIT *>R3\n:cut COMMIT *>R0\nO",
      ["view 4. COMMITs to R3 are held back, and COMMITs to R0 are lost."]
    ),
    (
      "protocol=vr", ":delay REPLY *>* 9s\n:cut COMMIT *>* v0\nO",
      ["from R0 are lost. R1 times out"]
    ),
    (
      "", ":delay *>* 3s\n:misbehave R0 withhold COMMIT\nO",
      ["in view 3. Messages are delayed by 3 s.", "withholds COMMITs", "It makes little"]
    ),
    ("", "blose prep\nO", ["In view 6, R0 has 1 of the 2 PREPAREs needed"]),
    ("protocol=paxos", "dfO", ["2 delays add up: ACCEPT, REPLY"]),
    (
      "spare=1", ":request admin members 0: +R4\ncO",
      ["R1 takes over", "4 replicas adopt the new membership"]
    ),
    (
      "n=16", "e1e2e3e4e5eO",
      ["each of 5 replicas colludes with R0", "6 Byzantine replicas are more than f = 5"]
    ),
    ("protocol=vr", "cO", ["in view 1", "R1 takes over"]),
    ("protocol=vr", "eO", ["VR tolerates only crashes"]),
    ("protocol=paxos", "cO", ["in ballot 1.1", "The leader R0 crashes"]),
    ("protocol=paxos heartbeat=500ms", "2cO", ["with no election"]),
  ])
  func `it states the result and its reasons`(settings: String, keys: String, answer: [String])
    throws
  {
    var driver = try ScreenDriver(settings)
    try driver.ask(keys)
    driver.expectWholeOutcome(answer)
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
      driver.model.history.step == 2 && driver.model.tabTakesKeys && driver.model.history.end > 40
    )
  }

  @Test func `the mouse reaches the outcome, a turning point and the question`() throws {
    var driver = try ScreenDriver("", "crash R0")
    driver.resize(120, 24)
    for text in ["O outcome", "gets a result", "view 1 starts", "view 1 starts"] {
      try driver.click(on: text)
    }
    #expect(
      driver.model.world.summaries.filter { $0.isActive && $0.view == View(1) }.map(\.id) == [
        driver.model.replica
      ])
    let step = driver.model.history.step
    for text in ["O outcome", "gets a result", "back to the question", "back to the question"] {
      try driver.click(on: text)
    }
    #expect(driver.model.history.step == step)
  }

  @Test func `a second why answers with the rule of execution before that of the last event`()
    throws
  {
    var driver = try ScreenDriver("")
    try driver.ask("cOyy")
    #expect(driver.text.contains(#/(?s)Rule execute-in-order.*Last event:/#), "\(driver.text)")
  }

  @Test func `an outcome ends although a load starts further on`() throws {
    var driver = try ScreenDriver("", "cut *>R3", "step 3", "load 100ms", "step 20", "goto 3")
    driver.type("O")
    driver.expect("result")
    #expect(driver.model.shownOutcome?.outcome.ending == .settled)
  }

  @Test func `a wrong result is not ticked`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bsame wrong\nO")
    driver.press(.escape)
    driver.expectPhrases(["alice got \"LIE\" !"])
  }

  @Test func `the remedy leads to the next outcome`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("2c3cO\n\n")
    driver.expectPhrases(["alice gets a result", "once R2 restarts"])
  }

  @Test(arguments: ["cOU", "cOyU", "bsig\nOU", "bsig\nU", "2cO\nU", "cOnOUU"])
  func `U takes the whole question back`(keys: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    #expect(driver.model.world.faultCount == 0 && driver.model.history.branches.count > 1)
    try driver.ask("O")
    driver.expectPhrases(["alice gets a result after 0.37 s", "4 replicas tolerate f = 1"])
  }

  @Test func `U takes one question back after another`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bonly exec\nO3cOU")
    #expect(
      !driver.model.world.isCrashed(ReplicaID(3)) && !driver.model.world.networkFaults.isEmpty)
    try driver.ask("U")
    #expect(driver.model.world.networkFaults.isEmpty && driver.model.tabTakesKeys)
  }

  @Test(arguments: ["b7\n", "b7\nO", "btimeout 5s\nO", "b7\ncOU", "b7\nbnext check\nOU"])
  func `U leaves the cluster that a question has started, after any later question`(keys: String)
    throws
  {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    #expect(driver.model.world.configuration != (try ScreenDriver("")).model.world.configuration)
    #expect(driver.press(.character("U")) == .returnToEarlierSession)
  }

  @Test(arguments: [("b7\n", "press U to return"), ("b7\nO", "U undo")])
  func `a new cluster and its outcome name the key that leaves it`(keys: String, hint: String)
    throws
  {
    var driver = try ScreenDriver("")
    try driver.ask(keys)
    driver.expect(hint)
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

  @Test func `the tour does not ask for a run that an outcome has already made`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("Ib\nO␛")
    driver.expectPhrases(["4/5 Press U to undo"])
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
    driver.expectPhrases(["alice is left waiting"])
    var closed = driver
    closed.press(.escape)
    closed.expect("1 command left")
    #expect(!driver.shows("heal"))
    try driver.ask("\n")
    #expect(driver.shows("Turning points") && !driver.windowWords.contains("heal"))
    try driver.ask("bheal\nO")
    #expect(driver.model.hasSolvedTask)
  }

  @Test func `a user's own binding of the key wins`() throws {
    var driver = try ScreenDriver("")
    driver.model.preferences.keys.bind(.character("O"), to: "step")
    try driver.ask("b\n")
    driver.expectPhrases(["type :outcome"])
    try driver.ask("O")
    #expect(driver.model.history.step == 3 && driver.model.tabTakesKeys)
  }

  @Test func `plain mode asks and answers in words`() throws {
    var driver = try ScreenDriver("")
    let answer = driver.plainAnswer("what-if quorum", "outcome")
    #expect(answer.hasPrefix("Outcome: The replicas fork"))
    #expect(answer.contains("COMMITs that let R3 execute B: R0 and R3."))
    #expect(answer.contains("The protocol requires 3 in each."))
    #expect(answer.hasSuffix("goto 4  # back to the question"))
    #expect(driver.plainAnswer("where").contains("1 tolerated: no guarantee with a disabled rule"))
  }
}
