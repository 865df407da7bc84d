import Cells
import FileFormats
import GoldenSupport
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Tests that the simulator's features, such as rewinding and saved sessions, work with a
/// user-defined protocol.
@Suite struct `A custom protocol in the simulator` {
  private static let (alice, bob) = (ClientID(0), ClientID(1))

  private static func history(
    seed: UInt64 = 1, playedBy nodeType: any Node.Type = SequencerReplica<InOrder>.self
  ) -> History {
    History(Configuration(seed: seed, scheme: .ideal), playedBy: nodeType)
  }

  private static func sendRequests(_ history: inout History, _ text: String) throws {
    for client in [alice, bob] {
      try history.perform(.request(client, .append(key: "x", value: text)))
    }
  }

  /// Returns a run with lost messages and with crashes followed by restarts.
  ///
  /// The test protocol in `SequencerReplica` tolerates both kinds of fault.
  private static func runWithFaults(_ nodeType: any Node.Type, seed: UInt64) throws -> History {
    var history = history(seed: seed, playedBy: nodeType)
    try history.perform(.lose(LinkPattern(from: nil, to: nil), percent: 20))
    try sendRequests(&history, "a")
    try history.perform(.run(.milliseconds(80)))
    try history.perform(.crash(ReplicaID(2)))
    try sendRequests(&history, "b")
    try history.perform(.run(.seconds(3)))
    try history.perform(.crash(ReplicaID(0)))
    try sendRequests(&history, "c")
    try history.perform(.run(.seconds(3)))
    for replica in [0, 2] { try history.perform(.restart(ReplicaID(replica))) }
    try history.perform(.heal(nil))
    try history.perform(.run(.seconds(30)))
    // A replica that has missed a request notices the gap when the next one arrives.
    try sendRequests(&history, "d")
    try history.perform(.run(.seconds(30)))
    return history
  }

  @Test(arguments: Seeds.sweep(1...50))
  func `the custom test protocol survives message loss and restarts without a violation`(
    seed: UInt64
  ) throws {
    let world = try Self.runWithFaults(SequencerReplica<InOrder>.self, seed: seed).world
    #expect(world.violations.isEmpty, "seed \(seed)")
    for replica in world.cluster.replicas {
      #expect(world.lastExecuted(of: replica) == SequenceNumber(8), "seed \(seed): \(replica)")
      #expect(world.state(of: replica) == world.state(of: ReplicaID(0)), "seed \(seed)")
    }
    #expect(
      world.clients.allSatisfy { $0.lastAcceptedReply?.timestamp == Timestamp(4) }, "seed \(seed)")
  }

  @Test func `the invariant checker catches replicas that execute requests out of order`() throws {
    let violatedInvariants = try (1...50).flatMap { seed in
      try Self.runWithFaults(SequencerReplica<OutOfOrder>.self, seed: seed).world.violations.map(
        \.invariant)
    }
    #expect(Set(violatedInvariants).isSuperset(of: [.agreement, .oneResult]))
  }

  @Test func `a custom protocol supports rewinding, branching and saved sessions`() throws {
    var history = try Self.runWithFaults(SequencerReplica<InOrder>.self, seed: 7)
    let hashes = [10, 40, history.end].map {
      history.stateHash(at: Moment(branch: 0, step: $0))
    }
    #expect(Set(hashes).count == 3)
    try history.perform(.back(30))
    try history.perform(.crash(ReplicaID(3)))
    try history.perform(.run(.seconds(1)))
    #expect(history.branches.count == 2)

    let scenario = Scenario(configuration: history.world.configuration, lines: [])
    let text = SessionWriter.fileContents(scenario, history, program: "test")
    let session = try SessionReader.read(text, playedBy: SequencerReplica<InOrder>.self)
    #expect(session.history.world == history.world)
    #expect(
      [10, 40].map { session.history.stateHash(at: Moment(branch: 0, step: $0)) }
        == hashes.dropLast())
    // Replayed under PBFT, the same session fails its hash checks.
    #expect(try session.report.matchesSavedRun && !SessionReader.read(text).report.matchesSavedRun)
  }

  @Test func `PBFT-only commands are rejected with an error that names the custom protocol`() throws
  {
    var world = Self.history().world
    let pbftOnlyCommands: [Command] = [
      .silence(ReplicaID(1)), .rule(.join, isOn: false), .twin(ReplicaID(1), []),
      .runUntil(.view(View(1), .allCorrect), within: nil),
    ]
    for command in pbftOnlyCommands {
      let error = #expect(throws: CommandError.self) { try world.perform(command) }
      #expect(error?.reason.contains("telling") == true)
    }
  }

  @Test func `the output for a custom protocol mentions no PBFT-only guarantee or invariant`()
    throws
  {
    var history = Self.history()
    try history.perform(.crash(ReplicaID(0)))
    var model = Model(history: history, lesson: nil)
    var output: [String] = []
    for line in ["where", "R1 view 0", "tab quorums", "branches", "invariants"] {
      _ = model.handleLine(line) { output.append($0) }
    }
    let text = output.joined(separator: "\n")
    #expect(text.contains("1 faulty (R0 has crashed)"))
    #expect(text.contains("no leader") && text.contains("runs telling"))
    #expect(text.contains("exactly-once, "))
    #expect(!text.contains("guarantee") && !text.contains("prepared-unique"))
  }

  @Test func `selecting the Quorums tab draws no PBFT vote table for a custom protocol`() throws {
    var history = Self.history()
    try history.perform(.request(Self.alice, .append(key: "x", value: "a")))
    try history.perform(.run(.milliseconds(170)))
    var model = Model(history: history, lesson: nil)
    model.show(TabSelection.quorums(nil))
    let screen = draw(model, Size(columns: 100, rows: 28)).text
    #expect(screen.contains("REQUEST") && !screen.contains("Votes for"), "\(screen)")
  }

  @Test func `a custom protocol's trace and screen match their golden files`() throws {
    var history = Self.history()
    var traceEvents: [TraceEvent] = []
    let request = Command.request(Self.alice, .append(key: "x", value: "a"))
    try history.perform(request) { traceEvents += $0 }
    try history.perform(.run(.milliseconds(170))) { traceEvents += $0 }
    let trace = traceEvents.map(Trace.line).joined(separator: "\n") + "\n"
    try expectGolden(trace, at: "Tests/IntegrationTests/CustomProtocol/Golden/telling.jsonl")

    let model = Model(history: history, lesson: nil)
    let screen = draw(model, Size(columns: 100, rows: 28)).text + "\n"
    try expectGolden(screen, at: "Tests/IntegrationTests/CustomProtocol/Golden/telling.txt")
  }
}

@Suite struct `Random input with protocols other than PBFT` {
  /// Returns a model whose protocol depends on the seed.
  ///
  /// The model runs the custom test protocol, Viewstamped Replication, Multi-Paxos, or a
  /// side-by-side comparison of protocols.
  private static func model(_ seed: UInt64) throws -> Model {
    switch seed % 4 {
    case 0:
      let configuration = Configuration(scheme: .ideal)
      return Model(
        history: History(configuration, playedBy: SequencerReplica<InOrder>.self), lesson: nil)
    case 1, 2:
      let settings = Settings(of: seed % 4 == 1 ? .vr : .paxos)
      return Model(
        history: History(Configuration(settings: settings, scheme: .ideal)), lesson: nil)
    default:
      let source =
        "beside vr pbft paxos\nworld f=1 scheme=ideal\nrequest alice append x a\nstop\nrun 9s"
      let lesson = try Lesson(Scenario(parsing: source))
      return Model(history: History(lesson.scenario.configuration), lesson: lesson)
    }
  }

  @Test(arguments: Seeds.sweep(1...60))
  func `the screen still draws after random key presses, clicks and commands`(seed: UInt64) throws {
    var random = SplitMix64(seed)
    func randomInt(below bound: Int) -> Int { Int(random.next() % UInt64(bound)) }
    var model = try Self.model(seed)
    let sizes = [(80, 24), (120, 36), (50, 17), (200, 60)]
    let keys = KeyTable.table.filter { $0.action != .quit }.flatMap(\.keys)
    let commandLines = [
      "why", "replicas", "state R1", "log R1", "quorums 1", "view-change", "where", "messages",
      "tab ladder", "R1 prepared 1", "watch R1 view", "crash R1", "step 5", "branches", "rules",
      "expect R1 view 1", "R1 view 1", "tab quorums", "fire R0 view-change", "invariants",
      "request alice append x b", "run 3s", "cut R0>*", "heal", "why R1 executed 1", "beside",
      "misbehave R2 false-votes", "twin R0 R1 | R2", "in vr crash R0", "back 3", "message #2",
    ]
    for _ in 0..<Sweep.count(300, atLeast: 100) {
      let (columns, rows) = sizes[randomInt(below: sizes.count)]
      let size = Size(columns: columns, rows: rows)
      _ = model.update(.resize(size))
      switch randomInt(below: 10) {
      case 0:
        let position = Position(x: randomInt(below: columns), y: randomInt(below: rows))
        _ = model.update(
          .mouse(MouseEvent(randomInt(below: 2) == 0 ? .left : .wheelUp, at: position)))
      case 1: _ = model.handleLine(commandLines[randomInt(below: commandLines.count)]) { _ in }
      default: _ = model.update(.key(keys[randomInt(below: keys.count)]))
      }
      #expect(draw(model, size).size == size, "seed \(seed)")
    }
  }
}

/// A PBFT replica wrapped as a node of a custom protocol.
private struct WrappedReplica: Node {
  static let protocolName = "PBFT in disguise"

  private var replica: Replica

  init(
    restoring disk: StableStorage, as id: ReplicaID, settings: Settings, signer: Signer,
    telling reporting: ReportingOptions
  ) {
    replica = Replica(
      restoring: disk, as: id, settings: settings, signer: signer, telling: reporting)
  }

  mutating func receive(
    _ message: Message, over link: Principal, into effects: inout [Effect]
  ) -> RuleResult { replica.receive(message, over: link, into: &effects) }

  mutating func step(_ event: Event, into effects: inout [Effect]) {
    replica.step(event, into: &effects)
  }

  /// Replaces the signer that authenticates the replica's messages.
  mutating func use(_ signer: Signer) { replica.use(signer) }

  var settings: Settings { replica.settings }

  mutating func use(_ settings: Settings, into effects: inout [Effect]) {
    replica.use(settings, into: &effects)
  }

  /// The sequence number of the last executed batch.
  var executed: SequenceNumber { replica.lastExecuted }
  var state: Snapshot { replica.state }
  /// The replica's view, and whether it is active in that view.
  var stand: ViewStatus? { ViewStatus(replica.view, isActive: replica.isActive) }

  /// A summary of this replica for display on the screen.
  var portrait: NodeSummary {
    NodeSummary(
      leads: replica.isPrimary, role: "", columns: [], numbers: [])
  }

  func combine(into fingerprint: inout Fingerprint) { replica.combine(into: &fingerprint) }
}

@Suite struct `The Node interface for custom protocols` {
  @Test func `PBFT wrapped as a custom node produces the same trace as built-in PBFT`() throws {
    func trace(playedBy nodeType: (any Node.Type)?) throws -> [String] {
      var history = History(Configuration(seed: 5, scheme: .ideal), playedBy: nodeType)
      var lines: [String] = []
      for command: Command in [
        .request(ClientID(0), .append(key: "x", value: "a")), .run(.milliseconds(130)),
        .crash(ReplicaID(0)), .request(ClientID(1), .append(key: "x", value: "b")),
        .run(.seconds(8)), .restart(ReplicaID(0)), .run(.seconds(8)),
      ] {
        try history.perform(command) { lines += $0.map(Trace.line) }
      }
      return lines
    }
    let builtInTrace = try trace(playedBy: nil)
    #expect(builtInTrace.count > 500)
    #expect(try trace(playedBy: WrappedReplica.self) == builtInTrace)
  }
}
