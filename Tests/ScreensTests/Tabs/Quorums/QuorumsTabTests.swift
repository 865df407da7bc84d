import Cells
import Evidence
import Explanations
import PBFT
import SeedSupport
@testable import Screens
import Simulation
import Testing

/// Tests the Quorums tab, which shows the votes that each replica holds for a sequence number.
@Suite struct QuorumsTabTests {
  /// Simulation states in which the Quorums tab is tested.
  ///
  /// The raw values appear in the names of golden files.
  enum Fixture: String, CaseIterable {
    /// Each case describes what has happened so far.
    ///
    /// - `fresh`: the first request has just started.
    /// - `equivocation`: the primary has sent conflicting proposals.
    /// - `lost`: some votes were lost.
    /// - `refused`: forged votes were rejected.
    /// - `left`: R1 has left view 0.
    /// - `entered`: the cluster has entered view 1.
    case fresh, equivocation, lost, refused, left, entered

    func driver() throws -> ScreenDriver {
      var driver = try ScreenDriver()
      switch self {
      case .fresh: driver.press(.step, times: 6)
      case .equivocation:
        driver = try ScreenDriver(lesson: Demo.equivocation.lesson)
        driver.press(.character(" "), times: 3)
      case .lost:
        driver.command("cut R0>R1")
        driver.command("run 150ms")
        driver.command("drop PREPARE R2>R3")
        driver.command("cut R1>*")
        driver.command("run 300ms")
      case .refused:
        driver.command("run 90ms")
        driver.command("misbehave R3 by-hand")
        driver.command("forge R3>R2 PREPARE v0 n1 bogus")
        driver.command("forge R3>R1 as R2 PREPARE v0 n1 alice/1")
        driver.command("run 300ms")
      case .left, .entered:
        driver.command("run 400ms")
        driver.command("crash R0")
        driver.command("request bob append x b")
        driver.command("run until R1 changing 1")
        if self == .entered { driver.command("run until bob/1 accepted") }
      }
      driver.press(.character("Q"), .character("2"))
      return driver
    }
  }

  @Test(arguments: Fixture.allCases)
  func `every vote and vote count on the screen matches the underlying QuorumTable`(
    _ fixture: Fixture
  ) throws {
    for (columns, rows) in [(160, 45), (160, 60), (300, 100)] {
      try expectVotesMatchTable(try fixture.driver(), columns, rows)
    }
  }

  private func expectVotesMatchTable(_ driver: ScreenDriver, _ columns: Int, _ rows: Int) throws {
    let table = driver.quorumTable
    let screen = driver.render(columns, rows)
    let parsedTab = try #require(ParsedQuorumsTab(screen), "\(screen.text)")
    var checkedCellCount = 0
    for kind in [VoteKind.prePrepare, .prepare, .commit] {
      for row in table.votes(ofKind: kind).rows {
        for voteStatus in row.statuses.enumerated() {
          let cellText = parsedTab.cell(kind.messageKind, row.sender, voteStatus.offset)
          let context =
            "\(kind.messageKind.rawValue) of \(row.sender) at R\(voteStatus.offset): \(voteStatus.element.state)"
          #expect(
            cellText?.hasPrefix(Self.glyph(voteStatus.element)) == true,
            "\(context): \(cellText ?? "-")")
          if let digest = voteStatus.element.digest, let cellText {
            let requestLabel = EventFormatter(labelledDigests: driver.model.world.requestLabels)
              .name(
                of: digest)
            #expect(cellText.contains(" \(requestLabel)"), "\(context): \(cellText)")
          }
          checkedCellCount += 1
        }
      }
      for (index, column) in table.columns.enumerated() where kind != .prePrepare {
        let tally = kind == .prepare ? column.prepares : column.commits
        let slot = driver.model.world.replicas[index].log[table.sequence]
        let votesInLog =
          kind == .prepare
          ? slot?.matchingPrepareCount(in: driver.model.world.settings) ?? 0
          : slot?.matchingCommitCount() ?? 0
        #expect(tally.have == votesInLog)
        let cellText = parsedTab.tally(kind.messageKind, index)
        #expect(
          cellText?.hasPrefix("\(min(votesInLog, tally.need)) of \(tally.need)") == true,
          "\(kind): \(cellText ?? "-")")
      }
    }
    #expect(checkedCellCount >= 4 * 8)
  }

  private static func glyph(_ voteStatus: VoteStatus) -> String {
    switch voteStatus.state {
    case .counts: voteStatus.arrivedAfterQuorum ? "+" : "✓"
    case .otherDigest, .early, .later, .withoutRequests: "○"
    case .copy(.onItsWay): "►"
    case .copy(.held): "■"
    case .copy(.lost(let loss)): loss == .withheld ? "◇" : "⊘"
    case .copy(.judged(let result)): result.verdict == .refused ? "✗" : "+"
    case .copy(.unsent), .copy(.own), .copy(.gone), .copy(.unknown): "?"
    case .absent: "·"
    case .discarded, .unexpected: ""
    }
  }

  @Test(arguments: [Fixture.equivocation, .refused, .left])
  func `the Quorums tab matches its golden files`(_ fixture: Fixture) throws {
    var driver = try fixture.driver()
    for (columns, rows) in [(64, 20), (80, 24), (100, 28)] {
      try expectGolden(
        driver.render(columns, rows), "quorums-\(fixture.rawValue)-\(columns)x\(rows)")
    }
    driver.press(.character("i"))
    let asciiScreen = driver.render(80, 24)
    #expect(asciiScreen.isASCII)
    try expectGolden(asciiScreen, "quorums-\(fixture.rawValue)-80x24-ascii")
  }

  @Test(arguments: [7, 13])
  func `in a large cluster, the Quorums tab keeps the selected replica visible`(
    _ replicaCount: Int
  )
    throws
  {
    var driver = try ScreenDriver(replicas: replicaCount)
    driver.command("run 120ms")
    driver.press(.character("Q"))
    for index in 0..<min(replicaCount, 10) {
      driver.press(.character(Character(String(index))))
      for (columns, rows) in ScreenRenderingTests.sizes + [(60, 18)] {
        let text = driver.render(columns, rows).text
        #expect(text.contains("[R\(index)]"), "R\(index) of \(replicaCount) at \(columns)x\(rows)")
        #expect(text.contains(" now   R\(index) needs "))
        let requiredPrepareCount: Int = driver.model.world.settings.voteThresholds.prepares
        #expect(
          text.contains(
            try Regex(
              "PREPARE 2f(=\(requiredPrepareCount) | +[0-9]+(/| of )\(requiredPrepareCount) )")),
          "\(text)")
      }
    }
    try expectGolden(driver.render(80, 24), "quorums-\(replicaCount)-80x24")
    if replicaCount > 10 { driver.press(.tab, times: 2) }
    try expectGolden(driver.render(64, 20), "quorums-\(replicaCount)-64x20")
  }

  @Test(arguments: [4, 7, 13]) func `the Quorums tab draws at any screen size without trapping`(
    _ replicaCount: Int
  ) throws {
    var driver = try ScreenDriver(replicas: replicaCount)
    driver.press(.character("Q"))
    var drivers = [driver]
    driver.command("run 150ms")
    driver.press(.character("/"), times: 7)
    drivers.append(driver)
    driver.command("run 1s")
    for letter in "bcdef" {
      driver.command("request alice append x \(letter)")
      driver.command("run 1s")
    }
    drivers.append(driver)
    driver.press(.up, times: 6)
    drivers.append(driver)
    // Larger clusters have more votes to draw, so fewer sizes are tried.
    let (columnStride, rowStride) = replicaCount > 7 ? (19, 9) : (11, 5)
    for columns in Sweep.sample(
      stride(from: 0, through: 130, by: columnStride), offset: replicaCount)
    {
      for rows in stride(from: 0, through: 50, by: rowStride) {
        for driver in drivers {
          #expect(driver.render(columns, rows).size == Size(columns: columns, rows: rows))
        }
      }
    }
    _ = driver.render(300, 100)
  }

  // MARK: Missing votes

  @Test func `the Quorums tab lists each missing vote with its reason`() throws {
    var driver = try Fixture.equivocation.driver()
    driver.press(.character("3"))
    #expect(
      driver.quorumStatusContains("R3 needs 1 more PREPARE for B. Missing: R1 R2 (voted for A)"))
    driver = try Fixture.lost.driver()
    driver.press(.character("1"))
    #expect(driver.quorumStatusContains("R1 needs the view 0 PRE-PREPARE from R0 (lost, link cut)"))
    driver.press(.character("3"))
    #expect(driver.quorumStatusContains("R2 (lost, dropped)"))
    #expect(driver.quorumStatusContains("R1 (no PRE-PREPARE yet)"))
    driver = try ScreenDriver()
    driver.command("run 80ms")
    driver.press(.character("Q"), .character("1"))
    while driver.model.world.replicas[1].phase(of: SequenceNumber(1)) == .empty {
      driver.press(.right)
    }
    try #require(
      driver.model.world.inFlight.contains {
        $0.to == .replica(ReplicaID(1)) && $0.message.kind == .prepare
      }, "\(driver.text)")
    #expect(
      driver.quorumStatusContains("(in flight)"))
    driver.command("crash R2")
    driver.command("run 300ms")
    #expect(
      driver.quorumStatusContains("R2 (crashed)")
        || driver.quorumStatusContains("R1 has executed seq 1"))
  }

  @Test
  func `for a garbage-collected sequence number, the Quorums tab shows the stable checkpoint`()
    throws
  {
    var driver = try ScreenDriver()
    for letter in "bcdef" {
      driver.command("run 1s")
      driver.command("request alice append x \(letter)")
    }
    driver.command("run 2s")
    driver.press(.character("Q"), .character("1"), .up, .up, .up)
    #expect(driver.model.shownSequence == SequenceNumber(5))
    #expect(driver.shows("seq 5   discarded by every replica") && driver.shows("CHECKPOINT 5 2f+1"))
    #expect(driver.shows("3 of 3 stable"))
    #expect(
      driver.quorumStatusContains(
        "R1 has discarded its messages for seq 5, because checkpoint 5 is stable"))
    driver.press(.enter, .enter)
    #expect(driver.model.notice?.isError == true && driver.model.tabTakesKeys)
    try expectGolden(driver.render(80, 24), "quorums-discarded-80x24")
  }

  // MARK: Message cost

  @Test func `the message count shown for a request equals the count in the trace`() throws {
    var driver = try ScreenDriver()
    driver.command("run 1s")
    driver.press(.character("Q"))
    let sentCount = driver.traceEvents.count {
      if case .send(_, let message, _, _, _) = $0.kind {
        message.kind != .checkpoint
      } else {
        false
      }
    }
    #expect(sentCount == 29)
    #expect(driver.shows("cost  alice/1 used 29 messages (1+3+9+12+4 by phase)"))
    driver.press(.stepBack, times: 40)
    #expect(driver.shows("cost  in the normal case, a request costs 29 messages"))
    driver.press(.end, .character("k"))
    #expect(driver.render(120, 60).text.contains("Messages per request"))
    #expect(
      driver.render(120, 60).text.contains(
        "alice/1        29 (1 REQUEST, 3 PRE-PREPARE, 9 PREPARE, 12 COMMIT, 4 REPLY)"))
  }

  // MARK: Changes

  @Test func `the Quorums tab marks the cells that the last step changed`() throws {
    var driver = try ScreenDriver()
    driver.command("run 60ms")
    driver.press(.character("Q"))
    var checkedStepCount = 0
    for _ in 0..<20 {
      driver.press(.right)
      let lastStepEvents = driver.model.history.recentEvents.last ?? []
      let didDeliverVote = lastStepEvents.contains {
        if case .receive(_, let message, _, .replica, _) = $0.kind {
          message.kind == .prepare || message.kind == .commit
        } else {
          false
        }
      }
      guard didDeliverVote else { continue }
      let screen = driver.render(160, 45)
      #expect(!screen.changeMarks(in: Region(x: 0, y: 2, columns: 160, rows: 20)).isEmpty)
      checkedStepCount += 1
    }
    #expect(checkedStepCount > 3)
  }
}

extension ScreenDriver {
  /// The trace events of the current branch, from step 1 to the current step.
  var traceEvents: [TraceEvent] {
    Array(model.history.traceEvents(in: 1...max(model.history.step, 1)).joined())
      .filter { $0.step <= model.history.step }
  }

  /// The quorum table for the displayed sequence number, built from the trace up to the current
  /// step.
  var quorumTable: QuorumTable {
    QuorumTable(model.shownSequence, in: model.world, strays: traceEvents)
  }

  /// Returns whether the focused replica's status line in the Quorums tab contains `words`.
  ///
  /// The screen is rendered wide enough that the line is not truncated.
  func quorumStatusContains(_ words: String) -> Bool {
    let rows = render(200, 60).text.split(separator: "\n").map(String.init)
    let line = rows.first { $0.hasPrefix(" now   ") } ?? ""
    return line.contains(words)
  }
}
