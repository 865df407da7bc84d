import PBFT
import SeedSupport
import Simulation
import Testing

@Suite struct `Disabled protocol rules, and null requests from an idle primary` {
  private func world(_ settings: Settings, seed: UInt64 = 1) -> World {
    World(Configuration(settings: settings, seed: seed, clientCount: 3, scheme: .ideal))
  }

  /// Each protocol paired with each of its rules that is enabled by default and can be disabled.
  private static let protocolRulePairs = ReplicationProtocol.allCases.flatMap {
    replicationProtocol in
    Rule.allCases.filter {
      $0.reasonCannotBeDisabled(in: replicationProtocol) == nil
        && !Settings(of: replicationProtocol).rulesOff.contains($0)
    }.map { (replicationProtocol, $0) }
  }

  private static func settings(of replicationProtocol: ReplicationProtocol) -> Settings {
    replicationProtocol == .pbft
      ? Settings(checkpointInterval: 2, logSize: 4, assignAhead: 4, batchSize: 2)
      : Settings(of: replicationProtocol)
  }

  @Test(arguments: protocolRulePairs)
  func `the simulation keeps running when a protocol rule is turned off and on again`(
    replicationProtocol: ReplicationProtocol, rule: Rule
  ) throws {
    // Some rules are off by default in VR and Multi-Paxos, which do not sign messages.
    let defaultRulesOff = Settings(of: replicationProtocol).rulesOff
    var expectedRulesOff = defaultRulesOff
    expectedRulesOff.insert(rule)
    for seed in Seeds.sweep(1...3) {
      var world = world(Self.settings(of: replicationProtocol), seed: seed)
      _ = try world.perform(.load(every: .milliseconds(100)))
      _ = try world.perform(.rule(rule, isOn: false))
      #expect(world.rulesOff == expectedRulesOff)
      _ = try world.perform(.lose(LinkPattern(from: nil, to: nil), percent: 5))
      _ = try world.perform(.run(.seconds(3)))
      _ = try world.perform(.crash(ReplicaID(0)))
      _ = try world.perform(.run(.seconds(6)))
      _ = try world.perform(.restart(ReplicaID(0)))
      _ = try world.perform(.silence(ReplicaID(1)))
      _ = try world.perform(.run(.seconds(4)))
      _ = try world.perform(.heal(nil))
      _ = try world.perform(.rule(rule, isOn: true))
      #expect(world.rulesOff == defaultRulesOff)
      let messageCountsBefore = (world.copiesSent, world.coverage[.authentic].accepted)
      _ = try world.perform(.run(.seconds(4)))
      #expect(world.copiesSent > messageCountsBefore.0, "seed \(seed)")
      if replicationProtocol == .pbft {
        #expect(world.coverage[.authentic].accepted > messageCountsBefore.1, "seed \(seed)")
      }
    }
  }

  @Test
  func `disabling a protocol rule fails if the rule is mandatory or already disabled`()
    throws
  {
    var world = world(Settings())
    #expect(throws: CommandError.self) { try world.perform(.rule(.knownSender, isOn: false)) }
    #expect(throws: CommandError.self) { try world.perform(.rule(.join, isOn: true)) }
    _ = try world.perform(.rule(.join, isOn: false))
    #expect(throws: CommandError.self) { try world.perform(.rule(.join, isOn: false)) }
  }

  @Test func `logs grow while garbage collection is off, and shrink once it is back on`() throws {
    var world = world(
      Settings(checkpointInterval: 2, logSize: 4, assignAhead: 4, rulesOff: [.garbageCollection]))
    _ = try world.perform(.load(every: .milliseconds(300)))
    _ = try world.perform(.run(.seconds(30)))
    for replica in world.replicas {
      #expect(replica.lowWatermark == .zero)
      #expect(replica.lastExecuted.number > 50)
      #expect(replica.log.slots.count >= replica.lastExecuted.number)
    }
    _ = try world.perform(.rule(.garbageCollection, isOn: true))
    _ = try world.perform(.run(.seconds(10)))
    for replica in world.replicas {
      #expect(replica.lowWatermark.number > 60)
      #expect(replica.log.slots.count <= 8)
    }
  }

  @Test(arguments: Seeds.sweep(1...4))
  func `with garbage collection off, the configured log size does not affect the run`(
    seed: UInt64
  ) throws {
    func run(_ logSize: Int) throws -> [TraceEvent] {
      var world = world(
        Settings(
          checkpointInterval: 2, logSize: logSize, assignAhead: 2, rulesOff: [.garbageCollection]),
        seed: seed)
      var traceEvents = try world.perform(.load(every: .milliseconds(200)))
      traceEvents += try world.perform(.run(.seconds(8)))
      traceEvents += try world.perform(.crash(ReplicaID(0)))
      traceEvents += try world.perform(.run(.seconds(8)))
      return traceEvents
    }
    /// Summarises sent messages, executions and view changes as text.
    ///
    /// The results of rule checks are omitted, because they include the high watermark, which
    /// depends on the log size.
    func summaries(of traceEvents: [TraceEvent]) -> [String] {
      traceEvents.compactMap { traceEvent in
        switch traceEvent.kind {
        case .send(_, let message, let from, let to, let arrivalTime):
          "\(traceEvent.step) \(message.kind) \(from) \(to) \(arrivalTime?.microseconds ?? 0)"
        case .observed(.replica(let replica), .executed(let n, _, let request, let result, _)):
          "\(traceEvent.step) \(replica) \(n) \(request) \(result)"
        case .observed(.replica(let replica), .view(let view, let isActive, _)):
          "\(traceEvent.step) \(replica) \(view) \(isActive)"
        default: nil
        }
      }
    }
    let summariesWithLargeLog = try summaries(of: run(4_000))
    #expect(summariesWithLargeLog.count > 1_000)
    #expect(try summaries(of: run(2)) == summariesWithLargeLog, "seed \(seed)")
  }

  @Test
  func `with the watermark check off, the number of PRE-PREPAREs in a NEW-VIEW is still capped`()
    throws
  {
    var world = world(Settings(rulesOff: [.withinWatermarks]))
    _ = try world.perform(
      .request(ClientID(0), .append(key: "x", value: "a")))
    _ = try world.perform(.run(.milliseconds(20)))
    let request = DigestName.requests([RequestName(ClientID(0), Timestamp(1))])
    for backup in 1...3 {
      _ = try world.perform(
        .forge(
          Forgery(
            from: ReplicaID(0), to: .replica(ReplicaID(backup)),
            content: .prePrepare(View(0), SequenceNumber(1_000_000), request))))
    }
    _ = try world.perform(.silence(ReplicaID(0)))
    let traceEvents = try world.perform(.run(.milliseconds(2_500)))
    let reproposalTables = traceEvents.compactMap { traceEvent -> Selection? in
      if case .observed(_, .view(_, true, let viewEntry)) = traceEvent.kind {
        viewEntry?.selection
      } else {
        nil
      }
    }
    let reproposalTable = try #require(reproposalTables.first)
    #expect(reproposalTable.maxS.number == 1_000_000)
    #expect(reproposalTable.rows.count == Selection.maxRows)
    #expect(reproposalTable.omittedRowCount == 1_000_000 - Selection.maxRows)
  }

  @Test func `when clients go idle, the primary's null requests keep the low watermark advancing`()
    throws
  {
    var world = world(
      Settings(checkpointInterval: 2, logSize: 4, assignAhead: 4, idleInterval: .seconds(1)))
    _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    _ = try world.perform(.run(.seconds(10)))
    for replica in world.replicas {
      #expect(replica.lowWatermark.number >= 6)
      #expect(replica.state.store["x"] == "a")
    }
    #expect(world.coverage[.idleNull].accepted > 0)
  }

  @Test(arguments: [PrimaryRotation.inTurn, .permuted(seed: 3)])
  func `the primary's null requests advance the low watermark without any client request`(
    primaries: PrimaryRotation
  ) throws {
    var world = world(
      Settings(
        checkpointInterval: 2, logSize: 4, assignAhead: 4, primaries: primaries,
        idleInterval: .seconds(1)))
    _ = try world.perform(.run(.seconds(10)))
    for replica in world.replicas { #expect(replica.lowWatermark.number >= 4) }
    #expect(world.violations.isEmpty)
  }
}
