import Cells
import Evidence
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Tests of the tabs with MACs, tentative execution, fast reads and digest replies.
@Suite struct OptimisationScreenTests {
  private func screenText(
    afterTyping keys: String, _ driver: ScreenDriver, _ columns: Int = 80, _ rows: Int = 24
  )
    -> String
  {
    var driver = driver
    driver.resize(columns, rows)
    driver.type(keys)
    return driver.render(columns, rows).text
  }

  private func messageTabText(_ id: Int, _ driver: ScreenDriver) -> String {
    var driver = driver
    driver.model.showMessage(id)
    driver.resize(120, 70)
    return driver.render(120, 70).text
  }

  private func newestMessageID(_ kind: Message.Kind, _ driver: ScreenDriver, to: Int) throws -> Int
  {
    try #require(
      driver.model.world.inFlight.last {
        $0.message.kind == kind && $0.to == .replica(ReplicaID(to))
      }
    ).id
  }

  @Test
  func `the screen follows a request through tentative execution, rollback and final execution`()
    throws
  {
    var driver = try ScreenDriver("tentative=on reads=fast", "cut COMMIT *>*", "run 500ms")
    driver.command("request bob get x")
    driver.command("run 200ms")
    for text in [
      screenText(afterTyping: "", driver), screenText(afterTyping: "", driver, 120, 36),
      driver.state(ofReplica: 1),
      screenText(afterTyping: "+", driver),
    ] {
      #expect(text.containsWords("A tentative"), "\(text)")
    }
    #expect(driver.facts(ofReplica: 1).contains("1 read waiting"))
    #expect(
      driver.plainTextOutput("state R1").contains {
        $0.containsWords("waiting read bob/1 get x (rule read-committed)")
      }
    )
    #expect(
      driver.plainTextOutput("replicas").contains("at R1: seq 1 A tentative (1 of 3 COMMITs)"))
    #expect(screenText(afterTyping: "Q", driver).containsWords("READ bob/1 0/3 · waiting"))
    #expect(driver.plainTextOutput("R1 tentative 1 A and not R1 rolled back 1")[0].hasPrefix("yes"))
    #expect(driver.plainTextOutput("R1 tentative 2 or R1 tentative 1 null")[0].hasPrefix("no"))
    driver.command("run until R1 rolled-back 1 A")
    driver.model.cursor.sequence = SequenceNumber(1)
    for text in [
      screenText(afterTyping: "", driver), screenText(afterTyping: "", driver, 120, 36),
      driver.state(ofReplica: 1),
      screenText(afterTyping: "+", driver),
    ] {
      #expect(
        text.containsWords("A rolled back") || text.containsWords("rolled back seq 1 A in view 0"),
        "\(text)")
    }
    #expect(screenText(afterTyping: "L", driver, 120, 36).contains("R1 rolls back seq 1 A"))
    driver.command("heal")
    driver.command("run until executed 1")
    #expect(
      driver.logGrid[1] == ["A✓", "A✓", "A✓", "A✓"] && !driver.text.containsWords("A rolled back"))
    #expect(driver.plainTextOutput("R1 rolled-back 1") == ["yes: R1 rolled-back 1"])
  }

  @Test
  func `the screen explains how a replica that missed the PRE-PREPARE executed the request`()
    throws
  {
    let driver = try ScreenDriver("auth=macs", "cut PRE-PREPARE R0>R3", "run 3s")
    #expect(
      driver.facts(ofReplica: 3).contains("via DECIDED")
        && driver.state(ofReplica: 3).contains("via DECIDED"))
    #expect(screenText(afterTyping: "D", driver).containsWords("commit reply 0.9s decided"))
    #expect(
      screenText(afterTyping: "3Q", driver).containsWords(
        "R3 has executed seq 1 after f + 1 matching DECIDED"))
  }

  @Test(arguments: ["ideal", "ed25519"])
  func `the screen shows that a backup cannot verify a request whose client MAC is invalid`(
    _ scheme: String
  ) throws {
    var driver = try ScreenDriver("")
    let settings = "auth=macs scheme=\(scheme)"
    driver.model = Model(
      history: History(try Configuration(parsing: settings, base: Configuration())))
    for line in [
      "misbehave alice bad-mac to R2", "request alice put x a",
      "delay PREPARE *>R2 300ms", "run 300ms",
    ] { driver.command(line) }
    #expect(
      driver.text.containsWords("A unverified")
        && screenText(afterTyping: "2Q", driver).containsWords("cannot verify the client's MAC"))
    driver.command("run 600ms")
    let text = messageTabText(3, driver)
    for words in [
      "The MAC for R2 shows that the message is from R0", "R3 key 0 valid", "R2 key 0 invalid",
      "REQUEST alice/1 has no valid MAC for R2", "R2 buffers the message at", "R2 accepts it at",
    ] { #expect(text.containsWords(words), "\(words): \(text)") }
    #expect(text.contains(#/valid +[0-9a-f]{16}/#) == (scheme == "ed25519"))
    #expect(!text.contains("signature"), "\(text)")
  }

  @Test
  func `the Message tab marks each MAC as valid, invalid or made with an expired session key`()
    throws
  {
    var driver = try ScreenDriver(
      "auth=macs", "misbehave R0 bad-mac to R3", "step 1", "fire R1 key-refresh")
    let messageIDs = try (
      newestMessageID(.prePrepare, driver, to: 1), newestMessageID(.newKey, driver, to: 0)
    )
    #expect(messageTabText(messageIDs.1, driver).containsWords("is signed with R1's key"))
    for hasArrived in [false, true] {
      if hasArrived { driver.command("run 200ms") }
      let text = messageTabText(messageIDs.0, driver)
      for words in ["old key 0", "key 0 valid", "key 0 invalid", "Rule key-current rejects"] {
        #expect(text.containsWords(words), "\(words): \(text)")
      }
    }
  }

  @Test func `when MACs replace signatures, the details of a NEW-VIEW do not mention a signature`()
    throws
  {
    let driver = try ScreenDriver(
      "auth=macs", "cut COMMIT *>*", "misbehave R3 bad-mac to R2", "cut VIEW-CHANGE R0>R1",
      "run until sent NEW-VIEW")
    let (textWithBadMAC, textWithValidMAC) = try (
      messageTabText(newestMessageID(.newView, driver, to: 2), driver),
      messageTabText(newestMessageID(.newView, driver, to: 0), driver)
    )
    #expect(
      textWithBadMAC.containsWords("VIEW-CHANGE of R3 has no valid MAC for R2"), "\(textWithBadMAC)"
    )
    #expect(
      textWithValidMAC.containsWords("has a valid MAC for R0")
        && !textWithValidMAC.contains("signature"), "\(textWithValidMAC)")
  }

  @Test func `tentative replies from different views are not counted together`() throws {
    let driver = try ScreenDriver(
      "tentative=on", "cut COMMIT *>*", "cut REPLY R2>alice", "cut REPLY R3>alice",
      "run until R1 changing 1", "heal REPLY R2>alice", "heal REPLY R3>alice", "cut REPLY R0>alice",
      "cut REPLY R1>alice", "run until R2 view 1", "run 400ms")
    let text = screenText(afterTyping: "Q", driver, 120, 36)
    #expect(
      text.containsWords("REPLY alice/1 2/3") && text.contains("○ \"a\" tentative v1"), "\(text)")
  }

  @Test func `the diagram shows that tentative execution and read-only requests take fewer phases`()
    throws
  {
    var driver = try ScreenDriver("tentative=on digest-replies=on reads=fast", "run 1s")
    driver.type("D")
    try expectGolden(driver.render(80, 24), "diagram-tentative-80x24")
    #expect(
      driver.plainTextOutput("diagram").contains("REPLY from R0: tentative digest to alice arrived")
    )
    driver.command("request alice get x")
    driver.command("run 1s")
    #expect(
      driver.words(of: "page").hasPrefix("read reply alice") && driver.shows("2 message delays"))
    for line in ["cut READ alice>R1", "cut READ alice>R2", "request alice get x", "run 2s"] {
      driver.command(line)
    }
    let text = screenText(afterTyping: "", driver, 120, 36)
    #expect(
      text.containsWords("read reply 0.9s resend pre-prepare prepare commit & reply"), "\(text)")
    #expect(text.contains("after a failed read") && text.contains("6 message delays"))
  }

  @Test(arguments: [
    ("auth=macs", "2 of 2 replies needed (f + 1)"),
    ("replies=quorum", "3 of 3 replies needed (2f + 1)"),
    ("tentative=on", "3 of 3 replies needed (2f + 1 in one view)"),
    ("digest-replies=on", "2 of 2 replies needed (f + 1), but only digests"),
  ])
  func `the Quorums tab shows whether a client needs f + 1 or 2f + 1 replies`(
    _ settings: String, _ expectedText: String
  ) throws {
    let driver = try ScreenDriver(settings, "cut R1>alice", "run 900ms")
    #expect(
      screenText(afterTyping: "Q", driver, 120, 36).containsWords("alice/1 has " + expectedText))
    #expect(
      screenText(afterTyping: "Q", driver).contains("✓ digest") == settings.hasPrefix("digest"))
  }

  private static let allOptimisations = "auth=macs tentative=on reads=fast digest-replies=on"

  @Test(arguments: [
    ("misbehave R0 bad-mac to R3,alice", "✗ A bad MAC"), ("fire R3 key-refresh", "✗ A old key"),
  ])
  func `the Quorums tab shows why a vote failed MAC authentication`(
    _ fault: String, _ cell: String
  ) throws {
    let text = screenText(
      afterTyping: "3Q",
      try ScreenDriver(Self.allOptimisations, "step 1", "cut NEW-KEY R3>R0", fault, "run 300ms"))
    #expect(text.contains(cell) && !text.contains("A authentic"), "\(text)")
  }

  @Test func `the Quorums tab says that a replica has rolled back a request and left its view`()
    throws
  {
    let driver = try ScreenDriver(
      Self.allOptimisations, "cut COMMIT *>* v0", "run until alice/1 accepted",
      "fire R0 view-change")
    let text = screenText(afterTyping: "Q", driver)
    #expect(
      text.containsWords(
        "R0 has rolled back seq 1 and is changing to view 1"),
      "\(text)")
  }

  @Test(arguments: [4, 7])
  func `the screen shows when a client has received only digests and no full result`(_ n: Int)
    throws
  {
    let driver = try ScreenDriver("n=\(n) " + Self.allOptimisations, "crash R1", "run 450ms")
    driver.expect("alice has digests")
    let text = screenText(afterTyping: "Q", driver)
    #expect(text.contains(#/alice/1 \d digests/#) && text.contains("✓ dig"), "\(text)")
  }

  @Test func `the sequence diagram shows that a reply is tentative and carries only a digest`()
    throws
  {
    let text = screenText(
      afterTyping: "L", try ScreenDriver(Self.allOptimisations, "run until alice/1 accepted"))
    #expect(text.contains("REPLY tentative digest") && !text.contains("RE tent"), "\(text)")
  }

  @Test func `a link that blocks only one message type is labelled with that type`() throws {
    var driver = try ScreenDriver("", "cut COMMIT *>* v0", "rule join-weak off")
    #expect((0..<4).allSatisfy { driver.facts(ofReplica: $0).contains("cut COMMIT v0 to all") })
    driver.command("cut R0>R1")
    #expect(
      driver.render(160, 45).text.contains("v0 COMMITs cut, R0 to R1 cut")
        && (0..<4).count { driver.facts(ofReplica: $0).contains("cut COMMIT v0 to all") } == 2)
  }

  @Test func `every tab fits an 80x24 screen after replica faults and a reconfiguration`()
    throws
  {
    var driver = try ScreenDriver(
      "spare=1 K=4 L=8 " + Self.allOptimisations, "twin R3", "run 400ms", "crash R2",
      "request admin members 0: +R4", "run 200ms", "restart R2", "request bob get x", "run 2s",
      "request alice put x b", "run 200ms")
    #expect(driver.shows("e1") || driver.shows("epoch 1"), "\(driver.text)")
    for tab in Tab.allCases {
      driver.press(.character(tab.shortcutKey))
      #expect(driver.model.tab == tab)
      expectValidLayout(driver.model, Size(columns: 80, rows: 24), "\(tab)")
    }
    #expect(
      !screenText(afterTyping: "Q", driver).containsWords("bob/1 has")
        && !screenText(afterTyping: "Q", driver).containsWords("alice/2 has"))
    // Bob's read ran before R4 joined, when a quorum was three of four replicas.
    #expect(
      driver.plainTextOutput("quorums 5").contains {
        $0.containsWords("bob/1 has 3 of 3 replies needed (2f + 1)")
      })
  }

  @Test func `the legend and the message filter omit the message types of disabled features`()
    throws
  {
    func areOptionalMessageTypesListed(_ settings: String) throws -> [Bool] {
      let driver = try ScreenDriver(settings)
      let legendDescriptions = LegendDrawing(scene: driver.scene).legend.flatMap(\.lines).map(
        \.meaning)
      return Message.Kind.optionalPBFTKinds.map { kind in
        let isListed = driver.model.ladderTabFilterOptions.contains(.kind(.message(kind)))
        #expect(isListed == legendDescriptions.contains { $0.hasPrefix(kind.rawValue + ":") })
        return isListed
      }
    }
    #expect(try areOptionalMessageTypesListed("") == [false, false, false, false])
    #expect(try areOptionalMessageTypesListed("reads=fast") == [true, false, false, true])
    #expect(try areOptionalMessageTypesListed("auth=macs") == [false, true, true, true])
  }

  @Test(arguments: Sweep.sample([4, 16]))
  func `the tabs fit the screen without overlaps when all protocol optimisations are on`(_ n: Int)
    throws
  {
    var driver = try ScreenDriver(
      "n=\(n) auth=macs tentative=on reads=fast digest-replies=on", "cut COMMIT *>*", "run 400ms",
      "request bob get x", "run 100ms")
    for line in ["fire R1 key-refresh", "fire R1 view-change"] {
      driver.command(line)
      for size in [Size(columns: 80, rows: 24), Size(columns: 120, rows: 36)] {
        for keys in ["C", "Cz", "N", "D", "L", "Q", "M"] where n == 4 || line.hasSuffix("change") {
          var tabDriver = driver
          tabDriver.resize(size.columns, size.rows)
          tabDriver.type(keys)
          expectValidLayout(tabDriver.model, size, keys)
        }
      }
    }
    #expect(driver.text.containsWords("rolled back"))
  }
}
