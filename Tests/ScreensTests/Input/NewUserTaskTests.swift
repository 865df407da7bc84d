import Cells
import Language
import PBFT
@testable import Screens
import Simulation
import Testing

/// Carries out common tasks with key presses, and checks what the screen shows.
@Suite struct `Tasks of a new user who knows the PBFT paper` {
  private func replica(_ driver: ScreenDriver, _ index: Int) -> Replica {
    driver.model.world.replicas[index]
  }

  /// Formats an instant as the screen does: in seconds with two decimals, such as `2.19`.
  private func formattedTime(_ instant: Instant) -> String {
    let hundredths = (instant.microseconds + 5_000) / 10_000
    return "\(hundredths / 100).\(hundredths % 100 < 10 ? "0" : "")\(hundredths % 100)"
  }

  private func timer(_ driver: ScreenDriver, of index: Int) -> PendingTimer? {
    driver.model.world.pendingTimers.first {
      $0.owner == .replica(ReplicaID(index)) && $0.name == .viewChange
    }
  }

  @Test func `stepping phase by phase takes a request through to execution at every replica`()
    throws
  {
    var driver = try ScreenDriver()
    #expect(driver.shows("space run") && driver.shows("→ step"))
    var pressCount = 0
    // Each press of the `]` key jumps to the next phase. The last press stops where the client
    // accepts the result.
    while !driver.shows("alice got"), pressCount < 20 {
      driver.press(.character("]"))
      pressCount += 1
    }
    #expect(driver.shows("alice got \"a\""), "\(pressCount) times ]:\n\(driver.text)")
    for index in 0..<4 { #expect(replica(driver, index).lastExecuted == SequenceNumber(1)) }
    #expect(driver.text.split(separator: "executed ✓").count == 5, "\(driver.text)")
    driver.press(.character("]"))
    #expect(
      driver.shows("there is no new phase before the cluster goes idle")
        && driver.words(of: "commentary").contains("send a request to continue"))
  }

  @Test func `the Why window explains why R3 has not prepared sequence number 2`() throws {
    var driver = try ScreenDriver()
    #expect(driver.shows("y why"))
    driver.press(.character("n"))
    driver.press(.character("]"), times: 2)
    #expect(replica(driver, 0).log[SequenceNumber(2)]?.prePrepare != nil)
    #expect(replica(driver, 3).log[SequenceNumber(2)]?.prePrepare == nil)
    // The user can ask about seq 2 even before the PRE-PREPARE for seq 2 reaches R3.
    driver.press(.character("3"), .character("y"), .down, .right)
    #expect(driver.shows("Why R3") && driver.shows("Why R3 has not prepared seq 2"))
    let prePrepareToR3 = try #require(
      driver.model.world.inFlight.first {
        guard case .prePrepare(let proposal, _) = $0.message else { return false }
        return proposal.sequence == SequenceNumber(2) && $0.to == .replica(ReplicaID(3))
      })
    #expect(
      driver.shows("PRE-PREPARE from R0 to R3 (#\(prePrepareToR3.id)) arrives"), "\(driver.text)")
    // Once R3 has the PRE-PREPARE, the explanation says how many PREPAREs R3 holds.
    driver.press(.escape)
    while replica(driver, 3).log[SequenceNumber(2)]?.prePrepare == nil { driver.press(.right) }
    driver.press(.character("y"), .down)
    let slot = try #require(replica(driver, 3).log[SequenceNumber(2)])
    let prepareCount = slot.matchingPrepareCount(in: replica(driver, 3).settings)
    #expect(prepareCount < 2 && driver.shows("Why R3 has not prepared seq 2"), "\(driver.text)")
    #expect(
      driver.shows("R3 has \(prepareCount) of 2 required PREPAREs for seq 2"), "\(driver.text)")
  }

  @Test func `after a primary crash, the View change tab shows the backups' timers`() throws {
    var driver = try ScreenDriver()
    driver.press(.step, times: 4)
    driver.press(.character("c"))
    #expect(driver.model.world.isCrashed(ReplicaID(0)))
    #expect(driver.shows("R0 crashed") && driver.text.containsWords("press c to restart it"))
    driver.press(.character("V"))
    for index in 1...3 {
      guard let timer = timer(driver, of: index) else { continue }
      #expect(
        driver.text.contains(try Regex("R\(index) (★ )?not yet .*times out in ■")), "\(driver.text)"
      )
      let line =
        "R\(index) is a backup in view 0; its timer for alice/1 is set for \(formattedTime(timer.due))"
      #expect(driver.viewChangeDetails.contains(line))
    }
    #expect((1...3).contains { timer(driver, of: $0) != nil })
  }

  @Test
  func `after a primary crash, "y" shows when the next view-change timeout is due`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.character("c"))
    // Step until alice has multicast the request and every backup has started its timer.
    while !(1...3).allSatisfy({ timer(driver, of: $0) != nil }) { driver.press(.right) }
    let earliestTimer = try #require(
      (1...3).compactMap { timer(driver, of: $0) }.min { $0.due < $1.due })
    driver.pressKeys("y")
    let line = driver.windowWords
    #expect(line.contains("primary R0 has crashed"), "\(line)")
    #expect(
      line.contains("times out") && line.contains("\(formattedTime(earliestTimer.due)) s"),
      "\(line)")
    #expect(!line.contains("…") && !line.contains("restart"), "\(line)")
    // The status line also fits when two requests are pending.
    driver.press(.escape, .character("n"), .right)
    let lineWithTwoRequests = try #require(
      driver.text.split(separator: "\n").first { $0.hasPrefix(" The primary R0 has crashed") },
      "\(driver.text)")
    #expect(
      driver.words(of: "clients").contains("bob") && !lineWithTwoRequests.contains("…"),
      "\(lineWithTwoRequests)")
  }

  @Test func `the View change tab shows what the new primary re-proposes and why`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("]"), times: 2)
    driver.press(.character("c"), .character("n"), .character("V"), .character(")"))
    let newView = try #require(replica(driver, 1).newView)
    #expect(newView.prePrepares.map(\.sequence) == [SequenceNumber(1)])
    #expect(
      newView.prePrepares[0].digest == replica(driver, 2).log[SequenceNumber(1)]?.prePrepare?.digest
    )
    let senderNames = newView.viewChanges.map { "\($0.replica)" }.sorted().joinedAsList()
    driver.expect(
      "NEW-VIEW (O) A",
      "A keeps seq 1: \(senderNames) report it as prepared")
    #expect(driver.shows("view 1  primary R1"))
  }

  @Test func `the fault menu can make R0 propose one request to R1 and R2, and another to R3`()
    throws
  {
    var driver = try ScreenDriver()
    #expect(driver.shows("b what if"))
    try driver.ask("bdeceive")
    #expect(driver.shows(": equivocate R0 alice/1>R1,R2 bob/1>R3; request bob"))
    driver.press(.enter)
    driver.press(.character("]"), times: 4)
    let acceptedDigests = (1...3).map { index in
      replica(driver, index).log[SequenceNumber(1)]?.prePrepare?.digest
    }
    #expect(acceptedDigests[0] != nil && acceptedDigests[0] == acceptedDigests[1])
    #expect(acceptedDigests[2] != nil && acceptedDigests[2] != acceptedDigests[0])
    #expect(driver.logGrid[1][1...].map(\.first) == ["A", "A", "B"])
    #expect(driver.shows("R0 ★ EQUIVOCATES"))
    try driver.ask("b")
    #expect(
      driver.text.containsWords("● [the primary R0] proposes one request to [R1 R2] and another"),
      "\(driver.text)")
  }

  @Test(arguments: [4, 7, 13])
  func `the fault menu can make the primary lie to one backup, with 4, 7 or 13 replicas`(
    _ replicas: Int
  )
    throws
  {
    var driver = try ScreenDriver(replicas: replicas)
    try driver.ask("bdeceive")
    driver.press(.enter)
    let latestBehaviour = driver.model.world.activeFaults(of: ReplicaID(0)).map(\.behaviour).last
    guard case .equivocation(let plan) = latestBehaviour else {
      Issue.record("\(driver.text)")
      return
    }
    #expect(plan.shares.map { "\($0.request)" } == ["alice/1", "bob/1"])
    let backups = (1..<replicas).map { ReplicaID($0) }
    #expect(plan.shares.map(\.replicas) == [backups.dropLast(), [backups[replicas - 2]]])
  }

  @Test
  func `if the user rewinds and drops a message, the original run is kept as a separate branch`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.step, times: 14)
    let originalEnd = driver.model.history.end
    driver.press(.stepBack, times: 10)
    #expect(driver.model.history.step == originalEnd - 10)
    driver.press(.down, .character("x"))
    #expect(driver.model.history.branches.count == 2)
    #expect(
      driver.text.containsWords("on a new branch, keeping the old one; press o to switch"),
      "\(driver.text)")
    driver.press(.character("o"))
    #expect(driver.model.history.branch == 0 && driver.model.history.step == originalEnd)
    #expect(driver.shows("branch 1 of 2"))
    driver.press(.character("T"))
    #expect(
      driver.shows("branched from main") || driver.shows("main") && driver.shows("message lost"))
  }

  @Test
  func `during a view change, the header says "next primary" until the new view starts`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.step, times: 5)
    driver.press(.character("c"), .character("n"))
    var headersSeen: [String] = []
    while headersSeen.last != "view 1  primary R1", driver.model.history.step < 300 {
      driver.press(.right)
      let world = driver.model.world
      let runningReplicas = (1...3).map { world.replicas[$0] }
      let isViewEntered = runningReplicas.contains { $0.view == View(1) && $0.isActive }
      let isViewRequested = runningReplicas.count { $0.view == View(1) } >= 2
      let expectedHeader =
        isViewEntered
        ? "view 1  primary R1"
        : isViewRequested ? "1  next primary R1" : "view 0  primary R0 crashed"
      #expect(
        driver.shows(expectedHeader),
        "step \(driver.model.history.step): \(expectedHeader)\n\(driver.text)")
      if headersSeen.last != expectedHeader { headersSeen.append(expectedHeader) }
    }
    #expect(
      headersSeen == ["view 0  primary R0 crashed", "1  next primary R1", "view 1  primary R1"])
  }

  @Test func `the Page Down and Page Up keys move forward and back through a lesson`() throws {
    let scenario = try Scenario(
      parsing: """
        title "A page"
        request alice append x a
        step 3
        stop "first"
        crash R0
        run 500ms
        stop "second"
        """)
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    driver.press(.right)
    #expect(driver.shows("press space for the lesson's next stop"), "\(driver.text)")
    // A presentation remote sends these keys.
    driver.press(.pageDown)
    #expect(driver.showsStop("1/2 first") && driver.model.history.step == 4, "\(driver.text)")
    driver.press(.pageDown)
    let end = driver.model.history.step
    #expect(driver.showsStop("2/2 second") && driver.model.world.isCrashed(ReplicaID(0)))
    driver.press(.pageUp)
    #expect(driver.showsStop("1/2 first") && driver.model.history.step == 4)
    driver.press(.pageDown, .escape)
    #expect(driver.model.history.step == end && driver.model.lesson != nil)
    driver.press(.function(5), .character("."))
    #expect(driver.model.history.end == end && driver.model.history.branches.count == 1)
  }

  @Test func `tab completion adds no space after "alice/1>", because a recipient must follow`()
    throws
  {
    var driver = try ScreenDriver()
    driver.type(":equivocate R0 al")
    driver.press(.tab)
    #expect(driver.model.prompt.text == "equivocate R0 alice/1>")
    driver.type("R")
    driver.press(.down, .down, .tab)
    #expect(driver.model.prompt.text == "equivocate R0 alice/1>R2 ")
  }
}
