import Cells
import Explanations
import GoldenSupport
import Language
import PBFT
import Simulation
import Testing

@testable import Evidence
@testable import Screens

extension ScreenDriver {
  /// Creates a driver at the end of the scenario `wait-<name>.pbft`, in which a replica or client
  /// is blocked.
  init(waitScenario name: String) throws {
    let file = "Tests/IntegrationTests/ScenarioFiles/wait-\(name).pbft"
    var scenario = try Scenario(parsing: Checkout.text(of: file))
    scenario.configuration.scheme = .ideal
    var history = History(scenario.configuration)
    for command in scenario.commands { try history.perform(command) }
    try self.init()
    model = Model(history: history)
    model.preferences.showsAnimations = false
    resize(80, 24)
  }
}

@Suite struct `Reasons for waiting with MACs and the optimisations` {
  @Test(arguments: [
    (
      "tentative-replies", "alice has 2 of 3 required replies",
      "can be rolled back, so its result needs 2f + 1"
    ),
    (
      "committed-replies", "alice has 2 of 3 required replies",
      "then needs only 2 committed replies"
    ),
    ("reply-quorum", "with replies=quorum, each result needs 2f + 1", "R3 has crashed"),
    (
      "mixed-views", "tentative replies from views 0 and 1",
      "R1's REPLY is lost, because link R1>alice"
    ),
    (
      "rolled-back", "R0 has rolled back its tentative execution of seq 1",
      "2 of 3 required VIEW-CHANGEs"
    ),
    (
      "result-missing", "but not the full result from R1",
      "alice asks all replicas for the full result"
    ),
    ("result-wrong", "the full result from R1 does not match them", "REQUEST from alice to R0"),
    (
      "read-disagrees", "R3 has replied with a different result",
      "the READ to R2 or its answer is lost"
    ),
    (
      "read-uncommitted", "until its tentative execution of seq 1 commits",
      "again as an ordered request"
    ),
    (
      "read-in-view-change", "R1 holds back its answer until it has executed seq 1",
      "until it has entered view 1"
    ),
    ("decided", "R3 has 0 of the 2 DECIDED messages", "R1's DECIDED would be lost"),
    (
      "unverified-request",
      "only the primary vouches for it; 1 PREPARE from another backup is needed",
      "invalid MAC for R1, R2 and R3"
    ),
    ("invalid-at-primary", "alice/1 has an invalid MAC for R0", "alice's retry timer"),
    ("old-key", "its MAC uses a key that R1 has replaced", "NEW-KEY from R1 to R0"),
    (
      "invalid-mac", "R3's PREPARE cannot count at R0, because its MAC is invalid",
      "R3 sends invalid MACs"
    ),
    ("unacknowledged", "0 of 1 required VIEW-CHANGE-ACK for R3's VIEW-CHANGE", "link R3>R2 is cut"),
    ("no-checkpoint", "cannot choose a checkpoint yet", "R0 has not started a view change"),
    (
      "undecided", "2 of 3 required replicas have no conflict with A (view 0)",
      "0 of 3 required replicas allow null"
    ),
    ("missing-body", "must fetch A before it can re-propose it", "FETCH from R1 to R2"),
    (
      "unconfirmed", "R2 cannot verify R3's VIEW-CHANGE in the NEW-VIEW",
      "R0's VIEW-CHANGE-ACK would be lost"
    ),
  ])
  func `the report on pending requests says what a stalled request is waiting for, and why`(
    _ scenarioName: String, _ expectedStatusText: String, _ expectedCauseText: String
  ) throws {
    let world = try ScreenDriver(waitScenario: scenarioName).model.world
    let text = world.formatter.answer(.pendingRequests, in: world).joined(separator: "\n")
    #expect(text.contains(expectedStatusText) && text.contains(expectedCauseText), "\(text)")
    #expect(world.waitingRequests().allSatisfy { !$0.reason.remedies.isEmpty })
  }

  /// Runs the commands in a cluster with MACs and the optimisations of §5.1, and returns the
  /// on-screen explanation of why a request is waiting.
  private func waitExplanation(_ commands: String..., replicas: Int = 4) throws -> String {
    var driver = try ScreenDriver(
      "n=\(replicas) auth=macs tentative=on reads=fast digest-replies=on")
    for line in commands { driver.command(line) }
    driver.press(.character("y"))
    return driver.windowWords
  }

  @Test(arguments: [
    ("invent-prepared", false), ("invent-pre-prepared", false), ("private-view-change", false),
    ("invent-view-changes", false), ("bad-mac to R1", false), ("bad-mac to R0", true),
  ])
  func `the explanation of a missing COMMIT does not blame an unrelated Byzantine fault`(
    _ fault: String, _ isBlamed: Bool
  ) throws {
    let text = try waitExplanation(
      "cut COMMIT *>* v0", "run until alice/1 accepted", "misbehave R3 \(fault)",
      "request bob get x", "run 200ms")
    #expect(text.containsWords("Why R0 has not committed seq 1"), "\(text)")
    #expect(text.containsWords("R3 sends invalid MACs") == isBlamed, "\(text)")
    #expect(text.containsWords("R3's COMMIT is lost"), "\(text)")
  }

  @Test
  func `the screen explains a client's wait when the selected replica has no work pending`()
    throws
  {
    let textForWrite = try waitExplanation("crash R1", "run 500ms")
    #expect(
      textForWrite.containsWords("Why alice/1 is waiting"), "\(textForWrite)")
    #expect(textForWrite.containsWords("but not the full result from R1"), "\(textForWrite)")
    let textForRead = try waitExplanation("run 500ms", "request bob get x")
    #expect(textForRead.containsWords("Why bob/1 is waiting"), "\(textForRead)")
    #expect(try waitExplanation("run 500ms").containsWords("No client has sent another request"))
  }

  @Test(arguments: [
    ("backups", "only the primary vouches for it; 2 PREPAREs from other backups are needed"),
    ("R1,R2,R3,R4,R5", "only the primary and 1 backup vouch for it; 1 more PREPARE from another"),
  ])
  func `if a request has a bad MAC, the explanation says how many more PREPAREs are needed`(
    _ badMACRecipients: String, _ expectedText: String
  ) throws {
    let world = try ScreenDriver(
      "n=7 auth=macs", "run 500ms", "misbehave bob bad-mac to \(badMACRecipients)",
      "request bob put x b",
      "run 300ms"
    ).model.world
    let reason = try #require(world.whyNot(.prePrepared, SequenceNumber(2), at: ReplicaID(1)))
    #expect(
      world.formatter.sentence(reason).contains(expectedText), "\(world.formatter.sentence(reason))"
    )
  }

  @Test
  func `a forwarded message is rejected with the reason that a MAC counts only from its author`()
    throws
  {
    let world = try ScreenDriver(waitScenario: "old-key").model.world
    let envelope = try #require(world.inFlight.first { $0.to == .replica(ReplicaID(2)) })
    let analyser = WaitAnalyser(world)
    #expect(analyser.whyMACRejected(envelope.message, from: envelope.from, to: envelope.to) == nil)
    let reason = try #require(
      analyser.whyMACRejected(envelope.message, from: .replica(ReplicaID(1)), to: envelope.to))
    #expect(
      world.formatter.sentence(reason).contains(
        "R1 forwards it, and a MAC counts only from its author"))
  }

  @Test func `event descriptions cover tentative execution, reads, rollback and MAC key changes`()
    throws
  {
    let configuration = try Configuration(
      parsing: "auth=macs tentative=on reads=fast latency=60ms scheme=ideal", base: Configuration())
    var world = World(configuration)
    var sentences: [String] = []
    for line in [
      "request alice put x a", "request bob get x", "", "cut COMMIT *>*", "request alice put x b",
      "",
      "fire R1 view-change", "fire R2 key-refresh",
    ] {
      // An empty string means: step until no message is in flight.
      repeat {
        let command = try Command(
          parsing: line.isEmpty ? "step" : line, in: Vocabulary(configuration))
        let events = try world.perform(command)
        sentences += Narrator(world).sentences(events).prefix(1)
      } while line.isEmpty && !world.inFlight.isEmpty
    }
    for words in [
      "tentatively executes seq 1 and sends", "commits its tentative execution of seq 1",
      "alice receives tentative REPLY from", "answers bob's read with",
      "R1 times out, rolls back seq 2, requests view 1",
      "R2 replaces its MAC keys and sends NEW-KEY",
    ] {
      #expect(sentences.contains { $0.contains(words) }, "\(words): \(sentences.suffix(2))")
    }
  }
}
