import Language
import PBFT
import Simulation
import Testing

/// A simulation that tests drive with commands written as text, as in a scenario file.
struct ScenarioHarness {
  private(set) var history: History
  private(set) var traceEvents: [TraceEvent] = []

  init(_ settings: String = "latency=60ms scheme=ideal", _ lines: String = "") throws {
    history = History(try Configuration(parsing: settings, base: Configuration()))
    try play(lines)
  }

  var world: World { history.world }
  var vocabulary: Vocabulary { Vocabulary(world.configuration) }

  mutating func play(_ lines: String) throws {
    for line in lines.split(separator: "\n") where line.contains(where: { $0 != " " }) {
      traceEvents += try history.perform(Command(parsing: String(line), in: vocabulary))
    }
  }

  func holds(_ condition: String) throws -> Bool {
    let condition = try Condition(parsing: condition, in: vocabulary)
    try world.validate(condition)
    return world.holds(condition)
  }

  /// The active network faults, as the commands that created them.
  var networkFaultCommands: [String] { world.networkFaults.map(\.command.text) }

  /// The messages lost on cut or lossy links, in the form `COMMIT R1>R2 n1`.
  var lostMessages: [String] {
    traceEvents.compactMap { traceEvent in
      guard case .drop(_, let message, let from, let to, let dropReason) = traceEvent.kind,
        dropReason == .cut || dropReason == .lossy
      else { return nil }
      return "\(message.kind.rawValue) \(from)>\(to)"
        + (message.sequence.map { " \($0)" } ?? "")
    }
  }
}

@Suite struct `Network faults filtered by message type, view and sequence number` {
  @Test func `dropping the COMMITs for one recipient and sequence range affects no other messages`()
    throws
  {
    var harness = try ScenarioHarness()
    try harness.play(
      """
      lose COMMIT *>R2 n1..2
      request alice append x a
      request alice append x b
      request alice append x c
      run until R0 executed 3
      """)
    #expect(
      Set(harness.lostMessages)
        == ["R0", "R1", "R3"].reduce(into: []) { lost, sender in
          for n in 1...2 { lost.insert("COMMIT \(sender)>R2 n\(n)") }
        })
    #expect(harness.world.faultCount == 0 && harness.world.correctReplicas.count == 4)
    #expect(harness.networkFaultCommands == ["lose COMMIT *>R2 n1..2 100%"])
    #expect(try !harness.holds("R2 committed 1") && harness.holds("R2 prepared 1"))
    try harness.play("heal\nrequest bob get x\nrun until executed 4 within 60s")
    #expect(harness.networkFaultCommands == [] && harness.world.violations.isEmpty)
  }

  @Test func `delaying one replica's PREPAREs does not delay any other message`() throws {
    var harness = try ScenarioHarness("latency=60ms scheme=ideal", "delay PREPARE R1>* 300ms")
    try harness.play("request alice append x a\nrun 5s")
    var delayedCount = 0
    for traceEvent in harness.traceEvents {
      guard case .send(_, let message, let from, _, let arrivalTime) = traceEvent.kind,
        let arrivalTime
      else {
        continue
      }
      let isLate = message.kind == .prepare && from == .replica(ReplicaID(1))
      if isLate { delayedCount += 1 }
      #expect(
        arrivalTime.microseconds - traceEvent.time.microseconds == (isLate ? 360_000 : 60_000))
    }
    // R1 sends one PREPARE to each of the three other replicas.
    #expect(delayedCount == 3)
  }

  @Test func `removing a fault that holds back COMMITs releases those COMMITs`()
    throws
  {
    var harness = try ScenarioHarness(
      "latency=60ms scheme=ideal",
      "hold every COMMIT *>*\nhold R1>R2\nrequest alice append x a\nrun 500ms")
    let heldMessages = harness.world.inFlight.filter(\.isHeld)
    #expect(heldMessages.count { $0.message.kind == .commit } == 12)
    #expect(try harness.holds("prepared 1") && !harness.holds("committed 1 at any correct"))
    try harness.play("heal COMMIT *>*")
    // The separate `hold R1>R2` applies to all message types, so the COMMIT from R1 to R2 is still
    // held.
    let stillHeldMessages = harness.world.inFlight.filter(\.isHeld)
    #expect(stillHeldMessages.contains { $0.message.kind == .commit })
    #expect(
      stillHeldMessages.allSatisfy {
        $0.from == .replica(ReplicaID(1)) && $0.to == .replica(ReplicaID(2))
      })
    #expect(harness.networkFaultCommands == ["hold R1>R2"])
    try harness.play("heal R1>R2\nrun until executed 1 within 1s")
    #expect(harness.world.inFlight.allSatisfy { !$0.isHeld })
  }

  @Test func `adding jitter to one link does not change the latency of messages on other links`()
    throws
  {
    let lines = "request alice append x a\nrequest bob append x b\nrun 3s"
    let baselineRun = try ScenarioHarness("scheme=ideal seed=5", lines)
    let jitteredRun = try ScenarioHarness("scheme=ideal seed=5", "jitter R3>alice 40ms\n" + lines)
    func latencies(_ harness: ScenarioHarness) -> [Int: Int] {
      var latenciesByID: [Int: Int] = [:]
      for traceEvent in harness.traceEvents {
        if case .send(let id, _, _, _, let arrivalTime?) = traceEvent.kind {
          latenciesByID[id] = arrivalTime.microseconds - traceEvent.time.microseconds
        }
      }
      return latenciesByID
    }
    var delayedCount = 0
    let (baselineLatencies, jitteredLatencies) = (latencies(baselineRun), latencies(jitteredRun))
    #expect(baselineLatencies.keys.sorted() == jitteredLatencies.keys.sorted())
    for (id, latency) in baselineLatencies {
      let extraLatency = (jitteredLatencies[id] ?? 0) - latency
      #expect((0...40_000).contains(extraLatency))
      if extraLatency > 0 { delayedCount += 1 }
    }
    #expect((1...2).contains(delayedCount))
  }

  @Test func `a link duplicates the given percentage of messages, and no invariant is violated`()
    throws
  {
    var harness = try ScenarioHarness(
      "scheme=ideal seed=3", "duplicate 50% *>*\nload 100ms\nrun 5s\nload off\nrun 2s")
    let duplicateCount = harness.traceEvents.count {
      if case .duplicate = $0.kind { true } else { false }
    }
    let sentCount = harness.traceEvents.count { if case .send = $0.kind { true } else { false } }
    #expect(abs(Double(duplicateCount) / Double(sentCount) - 0.5) < 0.05)
    #expect(
      harness.world.violations.isEmpty
        && harness.world.replicas.allSatisfy { $0.lastExecuted.number > 20 })
    try harness.play("duplicate *>* 0%")
    #expect(harness.networkFaultCommands == [])
  }

  @Test func `a replica keeps its custom view-change timeout until the "heal" command resets it`()
    throws
  {
    var harness = try ScenarioHarness(
      "latency=60ms scheme=ideal T=2s",
      "timeout R2 300ms\ncut R0>*\nrequest alice append x a\nrun 60ms\nfire alice retry\nrun 400ms")
    #expect(harness.networkFaultCommands == ["cut R0>*", "timeout R2 300ms"])
    #expect(try harness.holds("R2 changing 1 and not R1 changing 1 and not R3 changing 1"))
    // R2 keeps its custom timeout after a crash, and after a protocol rule is switched off and on.
    try harness.play("crash R2\nrule join off\nrule join on\nrestart R2")
    #expect(harness.world.replicas[2].settings.viewChangeTimeout == .milliseconds(300))
    try harness.play("heal")
    #expect(harness.networkFaultCommands == [])
    #expect(harness.world.replicas.allSatisfy { $0.settings == harness.world.settings })
    #expect(throws: CommandError.self) { try harness.play("timeout R2 1ms") }
  }

  /// Compares the delays that the network applies with delays recomputed from the list of commands.
  @Test func `if several delay commands apply to a message, the most recent one wins`() throws {
    var randomSource = SplitMix64(41)
    func pick<Value>(_ values: [Value]) -> Value {
      values[Int.random(in: values.indices, using: &randomSource)]
    }
    for _ in 0..<60 {
      var world = World(
        Configuration(leastLatency: .milliseconds(1), mostLatency: .milliseconds(1)))
      var delayCommands: [(text: String, pattern: LinkPattern, delay: Int)] = []
      for _ in 0..<6 {
        let linkText = pick(["R0>*", "*>R1", "R0>R1", "R0<>R2", "*>*"])
        let kindFilterText = pick(["", "REQUEST ", "PRE-PREPARE "])
        let sequenceFilterText = pick(["", " n1", " n1..2"])
        let delayMilliseconds = pick([0, 5, 10, 20])
        let text = "delay \(kindFilterText)\(linkText)\(sequenceFilterText) \(delayMilliseconds)ms"
        let command = try Command(parsing: text, in: Vocabulary())
        guard case .delay(let pattern, _) = command else { continue }
        _ = try world.perform(command)
        delayCommands.append((text, pattern, delayMilliseconds))
      }
      _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
      let traceEvents = try world.perform(.run(.milliseconds(25)))
      for traceEvent in traceEvents {
        guard case .send(_, let message, let from, let to, let arrivalTime?) = traceEvent.kind
        else {
          continue
        }
        let link = Link(from, to)
        let matchingIndices = delayCommands.indices.filter {
          delayCommands[$0].pattern.matches(link)
            && delayCommands[$0].pattern.filter.matches(message)
        }
        // A delay command without a message filter overrides earlier commands that have one.
        let lastUnfilteredIndex = matchingIndices.last {
          delayCommands[$0].pattern.filter == .everything
        }
        let overridingDelayIndex = matchingIndices.last {
          delayCommands[$0].pattern.filter != .everything && $0 > lastUnfilteredIndex ?? -1
        }
        let expectedDelay =
          (overridingDelayIndex ?? lastUnfilteredIndex).map { delayCommands[$0].delay } ?? 0
        #expect(
          arrivalTime.microseconds - traceEvent.time.microseconds == 1_000 * (1 + expectedDelay),
          "\(message.kind.rawValue) \(from)>\(to): \(delayCommands.map(\.text))")
      }
    }
  }

  @Test
  func `the list of active network faults gives each fault's command and affected links`()
    throws
  {
    var harness = try ScenarioHarness()
    try harness.play(
      """
      partition R0 R1 | R2 R3
      lose R0>R1 10%
      lose COMMIT R0>* 50%
      lose R0>R1 20%
      delay R1>R0 100ms
      """)
    #expect(
      harness.networkFaultCommands == [
        "partition R0 R1 | R2 R3", "lose COMMIT R0>* 50%", "lose R0>R1 20%", "delay R1>R0 100ms",
      ])
    #expect(harness.world.networkFaults[0].links.count == 8)
    try harness.play("heal R0<>R2\nheal R0<>R3\ndelay R1>R0 0s")
    #expect(
      harness.networkFaultCommands == [
        "partition R0 R1 | R2 R3", "lose COMMIT R0>* 50%", "lose R0>R1 20%",
      ])
    #expect(
      harness.world.networkFaults[0].links
        == [(1, 2), (1, 3), (2, 1), (3, 1)].map {
          Link(.replica(ReplicaID($0.0)), .replica(ReplicaID($0.1)))
        })
    try harness.play("heal")
    #expect(harness.world.networkFaults.isEmpty)
  }

  @Test
  func `if the "partition" command omits a client, that client can still reach every replica`()
    throws
  {
    var harness = try ScenarioHarness(
      "n=7 clients=3 scheme=ideal", "partition R0 R1 bob | R2 R3 bob carol | R4 R5")
    let cutLinks = Set(harness.world.linkFaults.map { "\($0.from)>\($0.to)" })
    for replica in 0..<7 {
      #expect(!cutLinks.contains("alice>R\(replica)") && !cutLinks.contains("R\(replica)>alice"))
      #expect(cutLinks.contains("bob>R\(replica)") == [4, 5].contains(replica))
      #expect(cutLinks.contains("carol>R\(replica)") == ![2, 3].contains(replica))
    }
    // R6 is not listed, so it joins the first group.
    #expect(!cutLinks.contains("R6>R0") && cutLinks.contains("R6>R2") && cutLinks.contains("R6>R4"))
    try harness.play("request alice append x a\nrun 100ms")
    #expect(try harness.holds("R0 pre-prepared 1"))
  }
}
