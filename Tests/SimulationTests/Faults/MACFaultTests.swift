import Language
import PBFT
import Scenarios
import Simulation
import Testing

@Suite struct `Faults with MACs, tentative execution and fast reads` {
  private static let optimisations = "tentative=on reads=fast digest-replies=on"

  /// Plays a scenario, checks its `expect` lines, and returns all messages sent.
  ///
  /// If `isSafe` is true, every invariant must hold. Otherwise, at least one must be violated.
  @discardableResult
  private func play(_ settings: String, _ lines: String, isSafe: Bool = true) throws -> [Message] {
    let text = "world latency=60ms scheme=ideal \(settings)\n\(lines)"
    var player = ScenarioPlayer(try Scenario(parsing: text.replacing("; ", with: "\n")))
    var sentMessages: [Message] = []
    try player.play { _, events in
      for event in events {
        if case .send(_, let message, _, _, _) = event.kind { sentMessages.append(message) }
      }
    }
    for outcome in player.outcomes { #expect(outcome.passed, "\(outcome.text) in \(text)") }
    #expect(player.history.world.violations.isEmpty == isSafe, "\(text)")
    return sentMessages
  }

  private func world(_ settings: String) throws -> World {
    World(try Scenario(parsing: "world \(settings)\nstep").configuration)
  }

  @Test(arguments: ["auth=macs", "auth=macs requests=signed \(optimisations)", optimisations])
  func `writes and reads complete with one Byzantine replica, whichever kind of fault it has`(
    settings: String
  ) throws {
    let world = try world(settings)
    for kind in FaultKind.all(under: world.settings) {
      let fault = kind.suggestion(for: kind.role == .primary ? r0 : r1, in: world).text
      try play(
        "K=2 L=4 \(settings)",
        """
        \(fault); request alice append x a; run until alice/1 accepted a within 60s
        fire R0 view-change; fire R1 view-change; fire R2 view-change; fire R3 view-change
        request bob append x b; run until bob/1 accepted ab within 60s
        request alice get x; run until alice/2 accepted ab within 60s
        """)
    }
  }

  @Test(arguments: [
    "only-to R2", "mute", "slow 3s", "old-timestamps", "two-operations", "huge-timestamp",
    "impatient", "unsigned", "bad-mac to R1", "write-as-read",
  ])
  func `a faulty client's read-only request does not block other clients`(fault: String)
    throws
  {
    let setupCommands = "misbehave alice \(fault); request alice get y"
    let readCount = try play("auth=macs \(Self.optimisations)", setupCommands).count {
      $0.kind == .read
    }
    #expect(readCount == (fault == "mute" ? 0 : fault == "only-to R2" ? 1 : 4))
    try play(
      "auth=macs \(Self.optimisations)",
      "\(setupCommands); request alice put y 1; run 2s; request bob put x b; run until bob/1 accepted within 9s"
    )
  }

  @Test func `a write operation sent as a read-only request is rejected`() throws {
    try play(
      "reads=fast",
      """
      misbehave alice write-as-read; request alice put x 1; run 5s
      expect refused only-reads and not holds x 1 at any correct and sent REQUEST = 0
      """)
  }

  @Test(arguments: ["ideal", "ed25519"])
  func `a multicast with a corrupted MAC for one replica is still authentic for the others`(
    scheme: String
  ) throws {
    var world = try world("auth=macs scheme=\(scheme) latency=60ms")
    let target = FaultTarget(to: [.replica(r2), .client(alice)])
    _ = try world.perform(.misbehave(r0, FaultSpecification(.badMAC, target: target)))
    _ = try world.perform(.request(alice, .put(key: "x", value: "1")))
    _ = try world.perform(.run(.milliseconds(60)))
    #expect(world.inFlight.count == 3)
    for envelope in world.inFlight {
      #expect([r1, r2, r3].map(envelope.message.isAuthentic) == [true, false, true])
    }
    _ = try world.perform(.run(.milliseconds(180)))
    let replies = world.inFlight.filter { $0.message.kind == .reply }
    #expect(replies.filter { !$0.message.isFromClaimedSender }.map(\.from) == [.replica(r0)])
  }

  @Test(arguments: [false, true])
  func `it takes f + 1 replicas lying in their VIEW-CHANGEs to violate safety`(
    hasAccomplice: Bool
  ) throws {
    try play(
      "auth=macs",
      """
      cut COMMIT *>R0 v0; cut COMMIT *>R1 v0; cut COMMIT *>R2 v0; request alice append x a; run 240ms
      cut R3<>*; request bob append x b; fire bob retry; run 60ms
      misbehave R1 invent-prepared; misbehave R0 \(hasAccomplice ? "invent-pre-prepared" : "by-hand")
      fire R0 view-change; fire R0 view-change; fire R2 view-change; fire R2 view-change
      run 1s
      expect \(hasAccomplice ? "R2 executed 1 bob/1" : "R2 changing 2 and R2 P 1 A")
      """, isSafe: !hasAccomplice)
  }

  @Test(arguments: [
    (
      "ask-for-view v3", "accepted claims-in-window and not refused claims-in-window at any correct"
    ),
    (
      "invent-checkpoint",
      "accepted claims-in-window and not refused claims-in-window at any correct"
    ),
    ("invent-view-changes", "not view = 1 at any correct"),
    ("omit-in-new-view", "refused new-view-computed"),
    ("thin-new-view few", "refused new-view-quorum"),
    ("thin-new-view twice", "refused new-view-quorum"),
    ("thin-new-view other", "refused new-view-quorum"),
    ("two-new-views", "view = 1"), ("two-faced", "view = 1"),
    ("private-view-change", "view = 1 and sent VIEW-CHANGE R1>* = 0"),
    ("forge-sender R2", "refused authentic and view = 1"),
  ])
  func `with MACs, correct replicas withstand a new primary that cheats in the view change`(
    fault: String, expectedCondition: String
  ) throws {
    try play(
      "auth=macs",
      """
      request alice append x a; run 300ms; misbehave R1 \(fault); fire R0 view-change
      fire R2 view-change; run 1s; expect \(expectedCondition)
      """)
  }

  @Test func `the alter command can change an entry of the prepared set P in a VIEW-CHANGE`() throws
  {
    try play(
      "auth=macs",
      """
      request alice append x a; run 300ms; misbehave R3 by-hand; fire R3 view-change
      alter VIEW-CHANGE R3>R1 P 1 n 99; alter VIEW-CHANGE R3>R2 P 1 drop; run 60ms
      expect R1 refused claims-in-window and R2 accepted claims-in-window
      """)
  }

  @Test(arguments: ["misbehave R1 wrong-votes to R3", "forge R1>R3 DECIDED n1 null"])
  func `a lagging replica does not believe a single peer that lies about what has committed`(
    fault: String
  ) throws {
    let sentMessages = try play(
      "auth=macs",
      """
      cut R0>R3; request alice append x a; run 300ms; \(fault); run 1500ms
      expect not R3 executed 1; heal; run 2s; expect R3 executed 1 A
      """)
    #expect(sentMessages.contains { $0.kind == .decided && $0.digest == Batch.null.digest })
  }

  @Test func `a lying replica changes the result in its replies but keeps their format`() throws {
    let sentMessages = try play(
      Self.optimisations,
      """
      misbehave R3 lie-to-clients; request alice append x a; request alice get x; run 1s
      expect alice/1 accepted a and alice/2 accepted a
      """)
    var kinds: [Reply.Kind] = []
    for case .reply(let reply) in sentMessages where reply.replica == r3 {
      #expect(reply.isDigest && reply.result == Reply.digest(of: "LIE"))
      kinds.append(reply.kind)
    }
    #expect(kinds == [.tentative, .read])
  }

  @Test
  func `a truthful reply from a Byzantine replica counts towards a read's quorum`()
    throws
  {
    try play(
      "reads=fast",
      """
      request alice append x a; run 1s; silence R3; cut R2>alice; request alice get x; run 60ms
      forge R3>alice REPLY v0 alice/2 a; run 60ms; expect alice/2 accepted a
      """)
  }

  @Test func `with MACs, seven replicas tolerate two Byzantine replicas, including the primary`()
    throws
  {
    try play(
      "n=7 auth=macs key-refresh=1s \(Self.optimisations)",
      """
      twin R0 R1 R2 alice | R3 R4 R5 bob; misbehave R1 invent-prepared; misbehave R1 bad-mac to R2,R3
      request alice add x 1; request bob add x 1
      run until alice/1 accepted and bob/1 accepted within 60s
      request alice get x; run until alice/2 accepted 2 within 60s
      """)
  }

  @Test(arguments: [
    ("", "misbehave R0 bad-mac", "needs MACs"), ("", "misbehave R0 invent-prepared", "needs MACs"),
    ("", "misbehave alice bad-mac to R1", "needs MACs"),
    ("protocol=vr", "misbehave R0 private-view-change", "not available"),
    ("auth=macs", "misbehave R0 invent-proofs", "no certificates"),
    (
      "auth=macs requests=signed", "misbehave alice bad-mac to backups",
      "for all replicas or for none"
    ),
    ("auth=macs", "misbehave alice write-as-read", "needs READ"),
    ("", "forge R0>R1 DECIDED n1 null", "no DECIDED"),
    ("auth=macs", "forge R0>R1 DECIDED n1 bogus", "none are known"),
    ("auth=macs", "forge R0>R1 NEW-KEY v0", "cannot be forged"),
    ("auth=macs", "forge R0>R1 VIEW-CHANGE v1 stable n5 bogus from R1", "no CHECKPOINTs"),
  ])
  func `a fault that is incompatible with the settings is rejected with a reason`(
    settings: String, command: String, reason: String
  ) throws {
    let scenario = try Scenario(parsing: "world seed=1 \(settings)\n\(command)")
    let error = World(scenario.configuration).validationError(for: scenario.commands[0])
    #expect("\(try #require(error))".contains(reason))
  }
}
