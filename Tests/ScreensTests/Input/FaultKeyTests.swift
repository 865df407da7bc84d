import Cells
import Evidence
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The keyboard shortcuts that inject crashes, delays and equivocation` {
  @Test
  func `the equivocation shortcut makes the primary assign one sequence number to two requests`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.type("e")
    #expect(driver.model.notice?.text == "equivocate R0; request bob append x 2")
    #expect(
      driver.model.history.recordedAction(after: 2)
        == .command(.request(ClientID(1), .append(key: "x", value: "2"))))
    driver.press(.right, times: 2)
    #expect(driver.shows("R0 equivocates: seq 1 is A for R1 and R2, B for R3."))
    driver.press(.right, times: 3)
    #expect(driver.logGrid[1][2...] == ["A−", "B−"])
    // An in-flight vote for the other request does not count towards the quorum.
    driver.type("1Q")
    #expect(
      driver.words(of: "page").contains("for A. Missing: R2 (in flight")
        && driver.words(of: "page").contains("R3 (voted for B)"))
  }

  @Test(arguments: ["", "n=7", "protocol=vr", "protocol=paxos"], [0, 1, 4, 9, 22, 200])
  func `the equivocation shortcut works whether it is pressed early or late in a run`(
    _ cluster: String, _ steps: Int
  )
    throws
  {
    var driver = try ScreenDriver(cluster)
    driver.press(.step, times: steps)
    driver.type("e")
    for _ in 0..<150
    where !driver.model.commentary.lastEventTexts[0].contains("R0 equivocates: seq") {
      driver.press(.right)
    }
    #expect(driver.shows("R0 equivocates: seq"))
  }

  @Test
  func `stepping forward pauses at each VIEW-CHANGE that tells its receiver something new`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.type("c")
    var visitedSteps = [driver.model.history.step]
    while !driver.model.world.hasChangedView, visitedSteps.count <= 20 {
      driver.press(.right)
      let skippedCount = driver.model.history.step - visitedSteps[visitedSteps.count - 1] - 1
      #expect(driver.words(of: "commentary").contains("(\(skippedCount) ") == (skippedCount > 0))
      visitedSteps.append(driver.model.history.step)
    }
    #expect(
      visitedSteps.count - 1 == 14 && driver.words(of: "commentary").contains("sends NEW-VIEW"))
    for traceEvent in driver.traceEvents {
      if case .receive(_, .viewChange, _, _, let result) = traceEvent.kind {
        #expect(visitedSteps.contains(traceEvent.step) == (result.verdict != .nothingNew))
      }
    }
    for step in visitedSteps.dropLast().reversed() {
      driver.press(.left)
      #expect(driver.model.history.step == step)
    }
  }

  @Test func `after a primary crash, playback reaches the new view within ten seconds`() throws {
    var driver = try ScreenDriver("")
    driver.type("c ")
    #expect((7...10).contains(driver.measurePlaybackSeconds { $0.model.world.hasChangedView }))
  }

  @Test func `the delay shortcut makes a message take several times as long to arrive`() throws {
    let secondsUntilDelivery = try ["Nl ", "Ndl "].map { keys in
      var driver = try ScreenDriver("")
      driver.type(keys)
      #expect(driver.shows("slow") == keys.contains("d"))
      return driver.measurePlaybackSeconds {
        $0.model.world.inFlight.contains { $0.message.kind == .prepare }
      }
    }
    #expect(secondsUntilDelivery[1] > 3 * secondsUntilDelivery[0])
  }

  @Test(arguments: ["", "N", "D"])
  func `when the primary equivocates, the screen explains why a prepared request cannot commit`(
    _ tab: String
  ) throws {
    var driver = try ScreenDriver("")
    driver.type(tab + "e")
    driver.press(.right, times: 14)
    driver.expect("A prepared", "R3 has another request")
  }

  @Test
  func `stepping forward does not skip the COMMIT that makes a Paxos leader give up leadership`()
    throws
  {
    var driver = try ScreenDriver(
      "protocol=paxos", "run 1s", "cut R1>R0", "cut R0>*", "fire R1 view-change", "run 300ms",
      "heal R1>R0")
    for _ in 0..<20 where !driver.shows("steps down") { driver.press(.right) }
    #expect(driver.shows("R0 receives COMMIT") && driver.shows("from R1 and steps down."))
  }

  @Test
  func `stepping forward does not skip past a user's note or a breakpoint`()
    throws
  {
    var driver = try ScreenDriver("", "crash R0", "step 13", "note \"here\"", "goto 7")
    driver.press(.right)
    #expect(driver.model.history.step == 15)
    driver.command("break time 2200ms")
    driver.press(.right)
    #expect(driver.shows("stopped at a breakpoint") && driver.model.history.step < 27)
    // The right arrow key skips routine events. An idle cluster produces those for ever, so the
    // skipping must have a limit.
    var idleClusterDriver = try ScreenDriver("protocol=paxos", "crash R0", "run 4s")
    idleClusterDriver.press(.right)
    #expect(
      idleClusterDriver.model.playback.skippedEventCount > 0
        && idleClusterDriver.model.world.now < Instant(microseconds: 30_000_000))
  }

  @Test(arguments: [
    ("step 1;cut R0<>R1;step 3", "Waiting for 2 PREPAREs for seq 1 at R0"),
    (
      "partition R0 R1 | R2 R3;step 2",
      "A partition separates R2 and R3 from R0 and R1. Waiting for 2 PREPAREs for seq 1 at R0; type :heal"
    ),
    (
      "equivocate R0;request bob append x 2;step 12",
      "R0 equivocates; R1 and R2 have another request at seq 1. Waiting for a timeout and a view change"
    ),
    ("crash R0;run 1500ms", "The primary R0 has crashed. Waiting for a timeout and a view change"),
    (
      "crash R0;crash R1;run 6s",
      "Only R2 and R3 are running, short of a quorum of 3. R0 and R1 have crashed. Waiting for 1 more VIEW-CHANGE at R2; type :restart R1"
    ),
    (
      "delay R0>R3 500ms;run 500ms",
      "R0's PRE-PREPARE to R3 is delayed. Waiting for R3 to execute seq 1"
    ),
  ])
  func `the status line names what the cluster is waiting for`(
    _ commands: String, _ expectedText: String
  )
    throws
  {
    var driver = try ScreenDriver("")
    for line in commands.split(separator: ";") { driver.command(String(line)) }
    let waitingText = driver.model.commentary.waitReasonTexts[0]
    #expect(waitingText == expectedText)
  }

  @Test func `key bindings from older settings files still work, without a warning`() throws {
    let preferences = DisplayPreferences(
      parsing: "key N step\nkey D back\nkey l request\nkey \"#\" crash\n")
    #expect(
      preferences.parseErrors.isEmpty
        && DisplayPreferences(parsing: "key h help\nkey l drop\n").parseErrors.isEmpty)
    var driver = try ScreenDriver("")
    driver.model.applyPreferences(preferences)
    driver.type("#NND")
    #expect(
      driver.model.tab == .cluster && driver.model.history.step == 3
        && driver.model.history.end == 4)
  }

  @Test(arguments: [
    ("equivocate R1", "R1 equivocates: in its PREPARE, seq 1 is A for R0 and R2, "),
    ("silence R0", "withholds PRE-PREPARE from R1, R2 and R3"),
    ("misbehave R0 beyond-window", "sends PRE-PREPARE (view 0, seq 11, A)"),
    ("misbehave R0 wrong-view", "sends PRE-PREPARE (view 1, seq 1, A)"),
    ("misbehave R0 wrong-digest", "wrong digest)"),
    ("misbehave R0 invent-request", "forged request)"),
    ("misbehave R0 censor alice", "seq 1, null)"), ("misbehave R0 slow 1s", "delayed until 1."),
    ("misbehave R1 repeat-votes 3", "to R0, R2 and R3 3 times"),
    ("misbehave R1 forge-sender R2", "in the name of R2"),
    ("misbehave R1 lie-to-clients", "sends REPLY \"LIE\" to alice"),
  ])
  func `the event description shows what a Byzantine replica actually sent`(
    _ command: String, _ expectedText: String
  ) throws {
    var driver = try ScreenDriver("", command)
    for _ in 0..<30 where !driver.words(of: "commentary").contains(expectedText) {
      driver.press(.right)
    }
    #expect(
      driver.words(of: "commentary").contains(expectedText)
        && !driver.model.commentary.lastEventTexts[0].contains("proposes"))
  }
}
