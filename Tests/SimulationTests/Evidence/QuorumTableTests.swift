import Evidence
import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@Suite struct `The quorum table` {
  @Test(arguments: 0..<4)
  func `every vote status and count in the quorum table matches the trace`(_ part: Int) throws {
    for seed in Seeds.part(part, of: 4, outOf: 24) {
      var storm = RandomQuorumRun(seed)
      for _ in 0..<30 {
        storm.injectFaults()
        if let complaint = storm.complaint {
          fail(complaint, seed)
          return
        }
      }
    }
  }

  @Test func `archived votes and message costs match the full trace on every branch`()
    throws
  {
    for seed in Seeds.part(0, of: 1, outOf: 6) {
      var storm = RandomQuorumRun(seed)
      var strays = EventArchive(of: .strayVotes)
      var spending = MessageCostTracker()
      for round in 0..<12 {
        storm.injectFaults()
        if round % 3 == 2 { storm.goBack() }
        strays.follow(storm.history)
        spending.follow(storm.history)
        let all = Array(storm.history.traceEvents(in: 1...max(storm.history.step, 1)).joined())
          .filter { $0.step <= storm.history.step }
        let world = storm.history.world
        for n in QuorumTable.numbers(in: world).prefix(12) {
          let plain = QuorumTable(n, in: world, strays: all)
          let kept = QuorumTable(n, in: world, strays: strays.past(of: storm.history))
          if plain != kept { fail("the table of \(n) differs", seed) }
        }
        check(spending, all, storm.history, seed)
      }
    }
  }

  /// Checks each request's tracked cost against a direct count of the messages sent.
  private func check(
    _ spending: MessageCostTracker, _ all: [TraceEvent], _ history: History, _ seed: UInt64
  ) {
    let sent = all.compactMap { traceEvent in
      if case .send(_, let message, _, _, _) = traceEvent.kind { message } else { nil }
    }
    var names: [RequestName] = []
    for message in sent {
      if case .request(let request) = message, !names.contains(RequestName(request)) {
        names.append(RequestName(request))
      }
    }
    for name in names {
      let digests = sent.compactMap { message -> Digest? in
        guard case .prePrepare(let prePrepare, let batch?) = message,
          batch.requests.contains(where: { RequestName($0) == name }),
          batch.digest == prePrepare.digest
        else { return nil }
        return prePrepare.digest
      }
      func votes(_ kind: Message.Kind) -> Int {
        sent.count { $0.kind == kind && $0.digest.map(digests.contains) ?? false }
      }
      let cost = spending.cost(of: name, upTo: history.step)
      let requests = sent.count {
        if case .request(let request) = $0 { RequestName(request) == name } else { false }
      }
      let replies = sent.count {
        if case .reply(let reply) = $0 {
          RequestName(reply.client, reply.timestamp) == name
        } else {
          false
        }
      }
      let counted = [cost.requests, cost.prePrepares, cost.prepares, cost.commits, cost.replies]
      let plain = [requests, votes(.prePrepare), votes(.prepare), votes(.commit), replies]
      if counted != plain { fail("\(name) cost \(plain), and it says \(counted)", seed) }
      if cost.total != plain.reduce(0, +) { fail("\(name): \(cost.total) in all", seed) }
    }
  }

  @Test(arguments: [4, 7, 13])
  func `a fault-free request costs the number of messages that the paper's protocol sends`(_ count: Int) throws {
    let cluster = try #require(Cluster(replicaCount: count))
    var testCluster = TestCluster(cluster: cluster)
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    try testCluster.run(200)
    var spending = MessageCostTracker()
    spending.follow(testCluster.history)
    let cost = spending.cost(of: request(alice), upTo: testCluster.history.step)
    #expect(cost == Cost(ofOneRequestIn: cluster))
    #expect(count != 4 || cost.total == 29)
  }

  @Test func `the quorum table shows the conflicting votes under an equivocating primary`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(
      .equivocate(
        r0,
        Equivocation(shares: [
          .init(request(alice), [r1, r2]), .init(request(bob), [r3]),
        ])))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(400)
    let table = QuorumTable(n1, in: testCluster.world, strays: testCluster.traceEvents)
    #expect(table.digests.count == 2)
    let (a, b) = (table.digests[0], table.digests[1])
    #expect(table.columns.map(\.accepted) == [a, a, a, b])
    func states(_ kind: VoteKind, _ sender: ReplicaID) -> [VoteStatus.State] {
      table.block(kind).rows.first { $0.sender == sender }?.statuses.map(\.state) ?? []
    }
    #expect(states(.prepare, r1).suffix(3) == [.counts(1), .counts(1), .otherDigest])
    #expect(states(.prepare, r3).suffix(3) == [.otherDigest, .otherDigest, .counts(1)])
    #expect(table.columns.map(\.prepares.have).suffix(3) == [2, 2, 1])
    #expect(table.replies.map(\.request) == [request(alice), request(bob)])
  }

  @Test func `below the low watermark the quorum table shows only the checkpoint certificate`() throws {
    var testCluster = TestCluster()
    for (round, client) in [alice, bob].enumerated() {
      try testCluster.request(client, "\(round)")
      try testCluster.run(until: .accepted(client))
    }
    try testCluster.run(1_000)
    let table = QuorumTable(n1, in: testCluster.world, strays: testCluster.traceEvents)
    #expect(table.isDiscarded && table.checkpoint == SequenceNumber(2))
    #expect(table.columns.allSatisfy { $0.isStable && $0.checkpoints.isReached })
    let counted = table.checkpoints.rows.flatMap(\.statuses).filter(\.state.isCounted)
    #expect(counted.count == 4 * 3)
  }
}

/// A random run in which messages are lost, duplicated, held and forged.
struct RandomQuorumRun {
  private(set) var history: History
  private var randomSource: RandomSource
  private var plain: ReferenceVoteTable

  init(_ seed: UInt64) {
    randomSource = RandomSource(seed)
    let cluster = randomSource.chance(25) ? Cluster(replicaCount: 7) ?? .four : .four
    let interval = randomSource.one(of: [2, 3, 5])
    let settings = Settings(
      cluster: cluster, checkpointInterval: interval, logSize: interval * 2,
      assignAhead: min(4, interval * 2), batchSize: randomSource.one(of: [1, 1, 3]),
      viewChangeTimeout: .milliseconds(randomSource.one(of: [400, 2_000])))
    history = History(
      Configuration(
        settings: settings, seed: seed, clientCount: 2, leastLatency: .milliseconds(10),
        mostLatency: .milliseconds(randomSource.one(of: [60, 200])), scheme: .ideal))
    plain = ReferenceVoteTable(history.world)
    let liar = ReplicaID(randomSource.below(cluster.replicaCount))
    let kinds: [FaultKind] = [
      .secondProposal, .wrongVotes, .repeatVotes, .withhold, .twoFaced, .wrongCheckpoints,
      .lieToClients, .usurp, .forgeSender, .wrongDigest,
    ]
    switch randomSource.below(4) {
    case 0: attempt(.misbehave(liar, FaultSpecification(randomSource.one(of: kinds))))
    case 1: attempt(.equivocate(liar, Equivocation()))
    case 2: attempt(.silence(liar))
    default: break
    }
  }

  private mutating func attempt(_ command: Command) {
    if let traceEvents = try? history.perform(command) { plain.take(traceEvents) }
  }

  /// Injects a random fault and advances time.
  mutating func injectFaults() {
    let world = history.world
    let client = randomSource.one(of: world.clients).id
    let replica = ReplicaID(randomSource.below(world.replicas.count))
    let copies = world.inFlight
    if randomSource.chance(50) {
      attempt(.request(client, .append(key: "x", value: "\(randomSource.below(100))")))
    }
    if !copies.isEmpty {
      let copy = MessageReference.number(randomSource.one(of: copies).id)
      switch randomSource.below(8) {
      case 0, 1: attempt(.drop(copy))
      case 2: attempt(.duplicate(copy))
      case 3: attempt(.hold(copy))
      case 4: attempt(.release(copy))
      case 5: attempt(.alter(copy, .corrupt))
      default: break
      }
    }
    switch randomSource.below(30) {
    case 0: attempt(.cut(LinkPattern(from: .replica(replica), to: nil)))
    case 1, 2, 3: attempt(.heal(nil))
    case 4: attempt(.lose(LinkPattern(from: nil, to: .replica(replica)), percent: 30))
    case 5: attempt(.crash(replica))
    case 6: attempt(.restart(replica))
    case 7: attempt(.fire(.replica(replica), .viewChange))
    default: break
    }
    for _ in 0..<randomSource.number(1...25) { attempt(.step) }
  }

  /// Seeks back to a random step and starts a new branch there.
  mutating func goBack() {
    history.seek(randomSource.number(0...history.step))
    attempt(.request(ClientID(0), .append(key: "x", value: "b\(randomSource.below(1_000))")))
  }

  /// A description of the first error in the current quorum tables, or nil if they are correct.
  var complaint: String? {
    let world = history.world
    let all = Array(history.traceEvents(in: 1...max(history.step, 1)).joined())
    for n in QuorumTable.numbers(in: world) {
      let table = QuorumTable(n, in: world, strays: all)
      for column in table.columns {
        if let complaint = complaint(table, column) {
          return "\(n) at \(column.replica): \(complaint)"
        }
      }
    }
    return nil
  }

  private func complaint(_ table: QuorumTable, _ column: QuorumColumn) -> String? {
    let own = history.world.replicas[column.replica.index]
    let slot = own.log[table.sequence]
    let blocks = [table.proposals, table.prepares, table.commits]
    // The table's counts must equal those that the replica uses for `prepared` and
    // `committed-local` (§4.2).
    func counted(_ block: QuorumBlock) -> Int {
      block.rows.reduce(0) { sum, row in
        if case .counts(let count) = row.statuses[own.id.index].state { sum + count } else { sum }
      }
    }
    let prepares = slot?.matchingPrepares(in: history.world.settings) ?? 0
    if counted(table.prepares) != prepares || column.prepares.have != prepares {
      return "\(counted(table.prepares)) PREPAREs lit of \(prepares)"
    }
    let commits = slot?.matchingCommits() ?? 0
    if counted(table.commits) != commits || column.commits.have != commits {
      return "\(counted(table.commits)) COMMITs lit of \(commits)"
    }
    if !column.isDiscarded, column.prepares.isReached, column.hasRequests,
      own.phase(of: table.sequence) < .prepared
    {
      return "reaches 2f, and is not prepared"
    }
    // Skip faulty replicas: their logs hold the votes that the honest code produced, not the votes
    // actually sent.
    guard plain.isPlain(own.id), !history.world.isFaulty(own.id) else { return nil }
    for block in blocks {
      for sender in history.world.cluster.replicas {
        guard let row = block.rows.first(where: { $0.sender == sender }) else { continue }
        let voteStatus = row.statuses[own.id.index]
        if let complaint = plain.complaint(about: voteStatus, table.sequence, at: own.id) {
          return "\(block.voteKind.message.rawValue) of \(sender): \(complaint)"
        }
      }
    }
    return nil
  }
}
