import Evidence
import Explanations
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing
import TmuxSupport

/// Tests the scenarios in `ScenarioFiles/Combined` for properties that a scenario's `expect` lines
/// cannot express.
///
/// `RuleCoverageTests` checks the `expect` lines themselves.
@Suite struct `Scenarios that combine several features` {
  private static let folder = "Tests/IntegrationTests/ScenarioFiles/Combined"

  private func play(text: String) throws -> ScenarioPlayer {
    var scenario = try Scenario(parsing: text)
    scenario.configuration.scheme = .ideal
    var player = ScenarioPlayer(scenario)
    try player.play()
    return player
  }

  private func play(_ name: String) throws -> ScenarioPlayer {
    try play(text: RepositoryFiles.text(of: "\(Self.folder)/\(name).pbft"))
  }

  @Test(arguments: [
    (
      "why-epoch-not-heard", ["R4 does not yet know about epoch 1", "EPOCH from R0 to R4 is lost"],
      "primary of view 0"
    ),
    (
      "why-pending-hand-over",
      [
        "epoch 0 ends with the checkpoint at seq 2",
        "CHECKPOINT is lost; link R1>R0 loses 100% of such messages",
      ], "timer"
    ),
    (
      "why-replies-not-lost",
      ["alice has no proof of epoch 1", "EPOCH from R0 to alice is lost"], "'s REPLY is lost"
    ),
  ])
  func `the explanation of a stall names the lost message and suggests a working fix`(
    name: String, expectedTexts: [String], unexpectedText: String
  ) throws {
    var world = try play(name).history.world
    let waitingRequest = try #require(world.waitingRequests().first)
    let text = world.formatter.sentence(waitingRequest)
    #expect(
      expectedTexts.allSatisfy { text.contains($0) } && !text.contains(unexpectedText), "\(text)")
    let suggestedCommand = try #require(waitingRequest.reason.remedies.first)
    #expect(suggestedCommand.text.hasPrefix("heal"))
    _ = try world.perform(suggestedCommand)
    _ = try world.perform(
      .runUntil(.accepted(RequestName(waitingRequest.request), result: "a"), within: .seconds(60)))
  }

  @Test(arguments: [
    ("why-pending-hand-over", 1, 3, "type `heal`", "epoch 0 ends with the checkpoint at seq 2"),
    (
      "why-vr-recovering-primary", 0, 1, "type `fire R1 view-change`",
      "R0, the primary of view 0, is recovering"
    ),
  ])
  func `asking why a replica has not executed a request gives the cause and a suggested fix`(
    name: String, replica: Int, n: Int, remedy: String, cause: String
  ) throws {
    let world = try play(name).history.world
    let query = Query.replicaPhase(ReplicaID(replica), .executed, SequenceNumber(n))
    let lines = world.formatter.answer(
      query, in: world, from: Diagnosis(query.subject(in: world), of: world).completed)
    #expect(lines.last?.hasSuffix(remedy) == true && lines[1].contains(cause), "\(lines)")
  }

  @Test(arguments: [
    ("vr-wrong-wait", ["Waiting for a timeout", "R0 has crashed"], "resend"),
    ("paxos-wrong-wait", ["Waiting for 1 more PROMISE at R1"], "R0 has crashed"),
  ])
  func `the screen shows what a client is waiting for`(
    name: String, expectedTexts: [String], unexpectedText: String
  )
    throws
  {
    let screen = try Program.run("shot \(Self.folder)/\(name).pbft --size 200x30").output
    #expect(
      expectedTexts.allSatisfy { screen.contains($0) } && !screen.contains(unexpectedText),
      "\(screen)")
  }

  private func playFailoverScenario(_ protocolName: String, then extraLines: String = "") throws
    -> ScenarioPlayer
  {
    try play(
      text: "world protocol=\(protocolName)\ncrash R0\nrequest alice append x a\nrun 10s\n"
        + extraLines)
  }

  @Test func `a lesson on Viewstamped Replication can ask the user for a replica's view number`()
    throws
  {
    let player = try play("vr-answer")
    #expect(player.passed && player.questionSolutions.count == 1)
    #expect(
      try AnswerExpression.watchExpression(WatchExpression(ReplicaID(1), .view)).value(
        in: player.history.world) == .number(0)
    )
  }

  @Test(arguments: [
    ("pbft", "1", "primary", Message.Kind.commit, "3"), ("vr", "1", "primary", .prepareOk, "1"),
    ("paxos", "1.1", "leader", .accepted, "2"),
  ])
  func `a replica's view, role, state and vote counts can be queried in every protocol`(
    protocolName: String, view: String, role: String, voteKind: Message.Kind, voteCountText: String
  ) throws {
    let history = try playFailoverScenario(protocolName, then: "watch R1 view\n").history
    let (r1, n1) = (ReplicaID(1), SequenceNumber(1))
    let watchExpressions = [
      WatchExpression.Quantity.view, .status, .executed, .phase(n1), .value(key: "x"),
    ].map {
      AnswerExpression.watchExpression(WatchExpression(r1, $0))
    }
    let answers = try
      (watchExpressions + [
        .digest(r1, n1), .votes(r1, voteKind, n1), .missingVotes(r1, voteKind, n1),
      ]).map {
        try $0.value(in: history.world)
      }
    #expect(answers.map(\.text) == [view, role, "1", "executed", "a", "A", voteCountText, "0"])
    #expect(try AnswerValue(parsing: view, as: .number, in: Vocabulary()) == answers[0])
    var watchedValueHistory = WatchHistory(history.watchExpressions)
    watchedValueHistory.follow(history)
    #expect(watchedValueHistory.pastValues(of: 0, in: history).map(\.value.text) == [view, "0"])
  }

  @Test(arguments: ["R1 h", "R1 H", "R1 O", "R1 has COMMIT 1", "R2 lacks PREPARE-OK 1"])
  func `with Viewstamped Replication, a quiz question about a PBFT-only value is an error`(
    question: String
  ) throws {
    let player = try playFailoverScenario("vr", then: "ask \"q\"\nanswer \(question)\nreveal\n")
    #expect(player.outcomes.contains { $0.failure?.contains("VR") == true }, "\(player.outcomes)")
  }

  /// The simulator keeps snapshots for stepping back, and they share the storage of the replicas'
  /// logs.
  ///
  /// Copying the logs into each snapshot would exceed the memory limit.
  @Test(
    .enabled(if: HostSystem.isLinux, "needs Linux, where `ulimit -d` limits all allocations"),
    arguments: Sweep.sample(["vr", "paxos"]))
  func `a 100-minute simulation of a crash-fault-tolerant protocol fits in 250 MB of memory`(
    name: String
  ) throws {
    let scratch = try ScratchDirectory()
    let path = try scratch.file(
      "world protocol=\(name) scheme=ideal\nload 300ms\nrun 6000s\nback 1\nexpect executed 19000\n")
    let result = try Program.shell("(ulimit -d 250000; '\(Program.path)' run \(path))")
    #expect(result.status == 0, "\(result.output)")
  }
}
