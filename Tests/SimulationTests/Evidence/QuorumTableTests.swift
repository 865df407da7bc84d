import Evidence
import PBFT
import SeedSupport
import Simulation
import Testing

@Suite struct `The table of votes towards each quorum` {
  @Test
  func `in random runs, the quorum table agrees with the replicas' logs and the messages sent`()
    throws
  {
    for seed in Seeds.sweep(1...24) {
      var fuzzer = QuorumTableFuzzer(seed)
      for _ in 0..<30 {
        fuzzer.injectFaults()
        if let problem = fuzzer.firstMismatch {
          fail(problem, seed)
          return
        }
      }
    }
  }

  @Test
  func `incrementally built vote tables and message counts match those from the full trace`()
    throws
  {
    for seed in Seeds.sweep(1...6) {
      var fuzzer = QuorumTableFuzzer(seed)
      var cachedVoteEvents = EventArchive(of: .strayVotes)
      var costTracker = MessageCostTracker()
      for round in 0..<12 {
        fuzzer.injectFaults()
        if round % 3 == 2 { fuzzer.branchFromRandomStep() }
        cachedVoteEvents.follow(fuzzer.history)
        costTracker.follow(fuzzer.history)
        let allEvents = Array(
          fuzzer.history.traceEvents(in: 1...max(fuzzer.history.step, 1)).joined()
        )
        .filter { $0.step <= fuzzer.history.step }
        let world = fuzzer.history.world
        for n in QuorumTable.sequenceNumbers(in: world).prefix(12) {
          let tableFromFullTrace = QuorumTable(n, in: world, strays: allEvents)
          let tableFromCachedEvents = QuorumTable(
            n, in: world, strays: cachedVoteEvents.pastEvents(of: fuzzer.history))
          if tableFromFullTrace != tableFromCachedEvents { fail("the table of \(n) differs", seed) }
        }
        checkMessageCounts(costTracker, allEvents, fuzzer.history, seed)
      }
    }
  }

  /// Checks the tracker's message counts for each request against a direct count of the send
  /// events.
  private func checkMessageCounts(
    _ costTracker: MessageCostTracker, _ allEvents: [TraceEvent], _ history: History, _ seed: UInt64
  ) {
    let sentMessages = allEvents.compactMap { traceEvent in
      if case .send(_, let message, _, _, _) = traceEvent.kind { message } else { nil }
    }
    var requestNames: [RequestName] = []
    for message in sentMessages {
      if case .request(let request) = message, !requestNames.contains(RequestName(request)) {
        requestNames.append(RequestName(request))
      }
    }
    for name in requestNames {
      let digests = sentMessages.compactMap { message -> Digest? in
        guard case .prePrepare(let prePrepare, let batch?) = message,
          batch.requests.contains(where: { RequestName($0) == name }),
          batch.digest == prePrepare.digest
        else { return nil }
        return prePrepare.digest
      }
      func voteCount(_ kind: Message.Kind) -> Int {
        sentMessages.count { $0.kind == kind && $0.digest.map(digests.contains) ?? false }
      }
      let messageCost = costTracker.cost(of: name, upTo: history.step)
      let requestCount = sentMessages.count {
        if case .request(let request) = $0 { RequestName(request) == name } else { false }
      }
      let replyCount = sentMessages.count {
        if case .reply(let reply) = $0 {
          RequestName(reply.client, reply.timestamp) == name
        } else {
          false
        }
      }
      let trackedCounts = [
        messageCost.requests, messageCost.prePrepares, messageCost.prepares, messageCost.commits,
        messageCost.replies,
      ]
      let expectedCounts = [
        requestCount, voteCount(.prePrepare), voteCount(.prepare), voteCount(.commit), replyCount,
      ]
      if trackedCounts != expectedCounts {
        fail("\(name) cost \(expectedCounts), and it says \(trackedCounts)", seed)
      }
      if messageCost.total != expectedCounts.reduce(0, +) {
        fail("\(name): \(messageCost.total) in all", seed)
      }
    }
  }

  @Test(arguments: [4, 7, 13])
  func `without faults, a request takes as many messages as the paper's protocol specifies`(
    _ replicaCount: Int
  ) throws {
    let cluster = try #require(Cluster(replicaCount: replicaCount))
    var testCluster = TestCluster(cluster: cluster)
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    try testCluster.run(200)
    var costTracker = MessageCostTracker()
    costTracker.follow(testCluster.history)
    let messageCost = costTracker.cost(of: requestName(alice), upTo: testCluster.history.step)
    #expect(messageCost == Cost(ofOneRequestIn: cluster))
    #expect(replicaCount != 4 || messageCost.total == 29)
  }

  @Test func `a later request's result does not mark an earlier request as accepted`() throws {
    var settings = Settings()
    settings.maxOutstanding = 2
    var history = History(Configuration(settings: settings, scheme: .ideal))
    let commands: [Command] = [
      .cut(LinkPattern(from: nil, to: .client(alice))), .request(alice, .put(key: "x", value: "1")),
      .run(.milliseconds(450)), .heal(nil), .request(alice, .put(key: "x", value: "2")),
      .run(.milliseconds(500)),
    ]
    for command in commands { _ = try history.perform(command) }
    let rows = [1, 2].flatMap {
      QuorumTable(SequenceNumber($0), in: history.world, strays: []).replies
    }
    #expect(rows.map(\.isAccepted) == [false, true])
  }

  @Test func `the quorum table shows the conflicting votes under an equivocating primary`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(
      .equivocate(
        r0,
        Equivocation(shares: [
          .init(requestName(alice), [r1, r2]), .init(requestName(bob), [r3]),
        ])))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(400)
    let table = QuorumTable(n1, in: testCluster.world, strays: testCluster.traceEvents)
    #expect(table.digests.count == 2)
    let (digestA, digestB) = (table.digests[0], table.digests[1])
    #expect(table.columns.map(\.acceptedDigest) == [digestA, digestA, digestA, digestB])
    func states(_ kind: VoteKind, _ sender: ReplicaID) -> [VoteStatus.State] {
      table.votes(ofKind: kind).rows.first { $0.sender == sender }?.statuses.map(\.state) ?? []
    }
    #expect(states(.prepare, r1).suffix(3) == [.counts(1), .counts(1), .otherDigest])
    #expect(states(.prepare, r3).suffix(3) == [.otherDigest, .otherDigest, .counts(1)])
    #expect(table.columns.map(\.prepares.have).suffix(3) == [2, 2, 1])
    #expect(table.replies.map(\.request) == [requestName(alice), requestName(bob)])
  }

  @Test func `once a log entry is discarded, the quorum table shows the checkpoint that covers it`()
    throws
  {
    var testCluster = TestCluster()
    for (round, client) in [alice, bob].enumerated() {
      try testCluster.request(client, "\(round)")
      try testCluster.run(until: .accepted(client))
    }
    try testCluster.run(1_000)
    let table = QuorumTable(n1, in: testCluster.world, strays: testCluster.traceEvents)
    #expect(table.isDiscarded && table.checkpoint == SequenceNumber(2))
    #expect(table.columns.allSatisfy { $0.isStable && $0.checkpoints.isReached })
    let countedVotes = table.checkpoints.rows.flatMap(\.statuses).filter(\.state.isCounted)
    #expect(countedVotes.count == 4 * 3)
  }
}

/// Runs a simulation with random faults, such as lost messages and crashes, and checks the
/// resulting quorum tables.
struct QuorumTableFuzzer {
  private(set) var history: History
  private var randomSource: RandomSource
  private var referenceTable: ReferenceVoteTable

  init(_ seed: UInt64) {
    randomSource = RandomSource(seed)
    let cluster = randomSource.chance(percent: 25) ? Cluster(replicaCount: 7) ?? .four : .four
    let checkpointInterval = randomSource.randomElement(of: [2, 3, 5])
    let settings = Settings(
      cluster: cluster, checkpointInterval: checkpointInterval, logSize: checkpointInterval * 2,
      assignAhead: min(4, checkpointInterval * 2),
      batchSize: randomSource.randomElement(of: [1, 1, 3]),
      viewChangeTimeout: .milliseconds(randomSource.randomElement(of: [400, 2_000])))
    history = History(
      Configuration(
        settings: settings, seed: seed, clientCount: 2, leastLatency: .milliseconds(10),
        mostLatency: .milliseconds(randomSource.randomElement(of: [60, 200])), scheme: .ideal))
    referenceTable = ReferenceVoteTable(history.world)
    let byzantineReplica = ReplicaID(randomSource.integerBelow(cluster.replicaCount))
    let kinds: [FaultKind] = [
      .secondProposal, .wrongVotes, .repeatVotes, .withhold, .twoFaced, .wrongCheckpoints,
      .lieToClients, .usurp, .forgeSender, .wrongDigest,
    ]
    switch randomSource.integerBelow(4) {
    case 0:
      performIfValid(
        .misbehave(byzantineReplica, FaultSpecification(randomSource.randomElement(of: kinds))))
    case 1: performIfValid(.equivocate(byzantineReplica, Equivocation()))
    case 2: performIfValid(.silence(byzantineReplica))
    default: break
    }
  }

  private mutating func performIfValid(_ command: Command) {
    if let traceEvents = try? history.perform(command) { referenceTable.record(traceEvents) }
  }

  /// Performs a few random commands (a request, faults or repairs), and then runs up to 25
  /// simulation steps.
  mutating func injectFaults() {
    let world = history.world
    let client = randomSource.randomElement(of: world.clients).id
    let replica = ReplicaID(randomSource.integerBelow(world.replicas.count))
    let inFlightMessages = world.inFlight
    if randomSource.chance(percent: 50) {
      performIfValid(
        .request(client, .append(key: "x", value: "\(randomSource.integerBelow(100))")))
    }
    if !inFlightMessages.isEmpty {
      let message = MessageReference.number(randomSource.randomElement(of: inFlightMessages).id)
      switch randomSource.integerBelow(8) {
      case 0, 1: performIfValid(.drop(message))
      case 2: performIfValid(.duplicate(message))
      case 3: performIfValid(.hold(message))
      case 4: performIfValid(.release(message))
      case 5: performIfValid(.alter(message, .corrupt))
      default: break
      }
    }
    switch randomSource.integerBelow(30) {
    case 0: performIfValid(.cut(LinkPattern(from: .replica(replica), to: nil)))
    case 1, 2, 3: performIfValid(.heal(nil))
    case 4: performIfValid(.lose(LinkPattern(from: nil, to: .replica(replica)), percent: 30))
    case 5: performIfValid(.crash(replica))
    case 6: performIfValid(.restart(replica))
    case 7: performIfValid(.fire(.replica(replica), .viewChange))
    default: break
    }
    for _ in 0..<randomSource.integer(in: 1...25) { performIfValid(.step) }
  }

  /// Seeks to a random step and submits a request there, which starts a new branch if that step is
  /// in the past.
  mutating func branchFromRandomStep() {
    history.seek(randomSource.integer(in: 0...history.step))
    performIfValid(
      .request(ClientID(0), .append(key: "x", value: "b\(randomSource.integerBelow(1_000))")))
  }

  /// A description of the first error in the current quorum tables, or nil if they are correct.
  var firstMismatch: String? {
    let world = history.world
    let allEvents = Array(history.traceEvents(in: 1...max(history.step, 1)).joined())
    for n in QuorumTable.sequenceNumbers(in: world) {
      let table = QuorumTable(n, in: world, strays: allEvents)
      for column in table.columns {
        if let problem = describeMismatch(table, column) {
          return "\(n) at \(column.replica): \(problem)"
        }
      }
    }
    return nil
  }

  private func describeMismatch(_ table: QuorumTable, _ column: QuorumColumn) -> String? {
    let replica = history.world.replicas[column.replica.index]
    let slot = replica.log[table.sequence]
    let votesByPhase = [table.proposals, table.prepares, table.commits]
    // The table's counts must equal those that the replica uses for `prepared` and
    // `committed-local` (§4.2).
    func countedVotes(_ block: QuorumBlock) -> Int {
      block.rows.reduce(0) { sum, row in
        if case .counts(let count) = row.statuses[replica.id.index].state {
          sum + count
        } else {
          sum
        }
      }
    }
    let prepareCount = slot?.matchingPrepareCount(in: history.world.settings) ?? 0
    if countedVotes(table.prepares) != prepareCount || column.prepares.have != prepareCount {
      return "\(countedVotes(table.prepares)) PREPAREs lit of \(prepareCount)"
    }
    let commitCount = slot?.matchingCommitCount() ?? 0
    if countedVotes(table.commits) != commitCount || column.commits.have != commitCount {
      return "\(countedVotes(table.commits)) COMMITs lit of \(commitCount)"
    }
    if !column.isDiscarded, column.prepares.isReached, column.hasRequests,
      replica.phase(of: table.sequence) < .prepared
    {
      return "reaches 2f, and is not prepared"
    }
    // Skip restarted replicas, which the reference table does not model, and faulty replicas. A
    // faulty replica's log holds the votes that it would have sent if it were correct, not the
    // votes that it really sent.
    guard referenceTable.knowsVotes(at: replica.id), !history.world.isFaulty(replica.id) else {
      return nil
    }
    for block in votesByPhase {
      for sender in history.world.cluster.replicas {
        guard let row = block.rows.first(where: { $0.sender == sender }) else { continue }
        let voteStatus = row.statuses[replica.id.index]
        if let problem = referenceTable.discrepancy(
          with: voteStatus, table.sequence, at: replica.id)
        {
          return "\(block.voteKind.messageKind.rawValue) of \(sender): \(problem)"
        }
      }
    }
    return nil
  }
}
