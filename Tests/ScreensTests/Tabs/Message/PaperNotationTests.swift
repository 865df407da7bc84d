import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Messages as the paper writes them` {
  /// Runs until a message of this kind is in flight, and opens the last on the Message tab.
  private func driver(_ settings: String = "", _ setUp: [String] = [], showing kind: String)
    throws -> ScreenDriver
  {
    var driver = try ScreenDriver(settings)
    for line in setUp + ["run until sent \(kind)"] {
      driver.command(line)
      try #require(driver.model.tabTakesKeys, "\(line): \(driver.text)")
    }
    let ids = driver.model.world.inFlight.filter { $0.message.kind.rawValue == kind }.map(\.id)
    driver.command("show message #\(try #require(ids.max()))")
    driver.dismissNotice()
    return driver
  }

  @Test func `a PRE-PREPARE has its tuple and the four conditions of section 4.2`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("right right down M")
    driver.expect("R3 would accept it now (section 4.2, rule one-pre-prepare):")
    driver.press(.up)
    driver.expect(
      "⟨⟨PRE-PREPARE, v=0, n=1, d=D(A)⟩, m=A⟩ signed by R0 to R2, arrived 0.12 s",
      """
      R2 accepts it (section 4.2, rule one-pre-prepare): \
      ✓ the signatures are valid, and d is the digest of m \
      ✓ R2 is in view 0 \
      ✓ R2 has accepted no other digest for view 0 and seq 1 \
      ✓ seq 1 is between the watermarks, h = 0 and H = 10 effects
      """)
    driver.withASCIIGlyphs.expect("<<PRE-PREPARE, v=0, n=1, d=D(A)>, m=A>", "+ R2 is in view 0")
  }

  private static let viewChange = ["run until prepared 1 at all correct", "end-view"]

  @Test(
    arguments: [
      ("", [], "REQUEST", "⟨REQUEST, o=append x a, t=1, c=alice⟩"),
      ("", [], "PREPARE", "⟨PREPARE, v=0, n=1, d=D(A), i=R2⟩"),
      ("", [], "COMMIT", "⟨COMMIT, v=0, n=1, D(m)=D(A), i=R3⟩"),
      ("", [], "REPLY", "⟨REPLY, v=0, t=1, c=alice, i=R"),
      ("K=1 L=2 W=1", [], "CHECKPOINT", "⟨CHECKPOINT, n=1, d="),
      (
        "", viewChange, "VIEW-CHANGE", "⟨VIEW-CHANGE, v+1=1, n=0, C={}, P={seq 1 v0 A}, i=R3⟩"
      ),
      ("", viewChange, "NEW-VIEW", "}, O={seq 1 A}⟩ signed by R1"),
      ("auth=macs", [], "PRE-PREPARE", "⟨PRE-PREPARE, v=0, n=1, D(m)=D(A)⟩ MACs from R0"),
      ("auth=macs", [], "COMMIT", "⟨COMMIT, v=0, n=1, i=R3⟩ for A"),
      (
        "auth=macs", viewChange, "VIEW-CHANGE",
        "⟩}, P={⟨1,D(A),0⟩}, Q={⟨1,D(A),0⟩}, i=R3⟩"
      ),
      ("auth=macs", viewChange, "NEW-VIEW", "}, X={checkpoint ⟨0,"),
      ("protocol=vr", [], "PREPARE", "Rule ("),
      ("protocol=paxos", [], "REQUEST", "REQUEST alice/1 append x a"),
    ] as [(String, [String], String, String)])
  func `each message of section 4 has its tuple, and other protocols have none`(
    settings: String, setUp: [String], kind: String, expected: String
  ) throws {
    let driver = try driver(settings, setUp, showing: kind)
    driver.expect(expected)
    #expect(driver.shows("⟨") != settings.hasPrefix("protocol"))
  }

  @Test(
    arguments: [
      (
        "", "forge R0>R1 PRE-PREPARE v0 n99 alice/1",
        """
        · the signatures are valid, and d is the digest of m (m not checked) ✓ R1 is in view 0 \
        · R1 has accepted no other digest for view 0 and seq 99 (not checked) \
        ✗ seq 99 is between the watermarks, h = 0 and H = 10
        """
      ),
      (
        "", "forge R0>R1 PREPARE v0 n1 bogus",
        "H = 10 ✗ rejected: R0 is the primary of view 0, and only backups send PREPAREs"
      ),
      (
        "without=within-watermarks", "forge R0>R1 COMMIT v0 n99 bogus",
        "· seq 99 is between the watermarks, h = 0 and H = 10 (rule within-watermarks is off)"
      ),
      ("", "misbehave R0 wrong-digest; step", "m=alice/1⟩"),
      (
        "", "forge R0>R1 PRE-PREPARE v0 n1 bogus",
        "(m is not attached; R1 votes only once it has m)"
      ),
      (
        "", "forge R0>R1 PREPARE v1 n1 bogus; deliver #2; forge R0>R1 PREPARE v1 n1 bogus",
        "✗ R1 is in view 1 the receiver has already buffered this message from R0"
      ),
      ("", "forge R0>R1 COMMIT v1 n1 bogus", "R1 would buffer it now"),
      ("", "crash R1; forge R0>R1 COMMIT v0 n1 bogus", "· R0's signature is valid (not checked)"),
    ])
  func `a condition that fails, is not checked or is switched off says so`(
    settings: String, commands: String, expected: String
  ) throws {
    var driver = try ScreenDriver(settings)
    for line in commands.split(separator: "; ") { driver.command(String(line)) }
    driver.model.showMessage(driver.model.world.copiesSent)
    driver.dismissNotice()
    driver.expect(expected)
  }

  @Test func `an old message keeps the watermarks and rules under which it was checked`() throws {
    var driver = try driver("K=1 L=2 W=1", showing: "PREPARE")
    for line in ["run 2s", "rule within-watermarks off"] { driver.command(line) }
    driver.expect("✓ seq 1 is between the watermarks, h = 0 and H = 2")
  }

  @Test(arguments: ["n=4", "n=16", "n=7 auth=macs"])
  func `a full VIEW-CHANGE and its conditions fit at 80x24`(settings: String) throws {
    let setUp = ["load 100ms", "run until executed 9 at any correct", "load off", "end-view"]
    let driver = try driver(settings, setUp, showing: "VIEW-CHANGE")
    driver.expect(
      "⟨VIEW-CHANGE, v+1=1,", "}, i=R", "⟩", "would accept it now", "VIEW-CHANGEs for view 1")
  }

  @Test func `acknowledgements of different VIEW-CHANGEs are not versions of one message`() throws {
    var driver = try ScreenDriver("n=7 auth=macs")
    for line in ["crash R0", "run until sent NEW-VIEW"] { driver.command(line) }
    let history = driver.model.history
    var ackIDsByStep: [[Int]] = []
    history.visit(1...history.step) { events in
      var ids: [Int] = []
      for case .send(let id, .viewChangeAck, _, _, _) in events.map(\.kind) { ids.append(id) }
      ackIDsByStep.append(ids)
    }
    let sentTogether = try #require(ackIDsByStep.first { $0.count > 1 })
    driver.model.showMessage(sentTogether[0])
    driver.dismissNotice()
    #expect(driver.shows("VIEW-CHANGE-ACK") && !driver.shows("versions"), "\(driver.text)")
  }

  @Test func `plain mode prints the tuple and the conditions`() throws {
    let lines = try ScreenDriver("", "step 2").plainTextOutput("message #3")
    #expect(lines.contains("<<PRE-PREPARE, v=0, n=1, d=D(A)>, m=A>"), "\(lines)")
    #expect(lines.contains(" + R2 is in view 0"))
  }
}
