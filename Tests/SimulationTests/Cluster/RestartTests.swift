import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@Suite struct `Restarting from disk` {
  @Test func `all four replicas can restart at once, recover their state and continue`() throws {
    var testCluster = TestCluster()
    for text in ["a", "b", "c"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .accepted(alice, 3))
    try testCluster.request(bob, "d")
    try testCluster.run(until: .phase(.prepared, SequenceNumber(4), nil, .replica(r2)))
    let replicasBeforeCrash = testCluster.world.replicas
    for replica in [r0, r1, r2, r3] { try testCluster.perform(.crash(replica)) }
    try testCluster.run(200)
    for replica in [r0, r1, r2, r3] { try testCluster.perform(.restart(replica)) }

    for (original, restored) in zip(replicasBeforeCrash, testCluster.world.replicas) {
      #expect(original.state == restored.state && original.lastExecuted == restored.lastExecuted)
      #expect(
        original.lowWatermark == restored.lowWatermark
          && original.stableProof == restored.stableProof)
      #expect(original.view == restored.view && original.isActive == restored.isActive)
      #expect(original.ownCheckpoints == restored.ownCheckpoints)
      for slot in original.log.slots {
        let restoredSlot = try #require(restored.log[slot.sequence])
        #expect(restoredSlot.prePrepare == slot.prePrepare)
        let phasesBeforeAndAfter = (
          slot.phase(in: testCluster.world.settings),
          restoredSlot.phase(in: testCluster.world.settings)
        )
        // A pre-prepared or prepared request keeps its phase across a restart. COMMITs that did not
        // yet form a quorum may be lost, and are requested again.
        #expect(
          phasesBeforeAndAfter.1 >= min(phasesBeforeAndAfter.0, .prepared)
            && restoredSlot.batch == slot.batch)
        #expect(
          restoredSlot.prepares.contains { $0.replica == original.id }
            == slot.prepares.contains { $0.replica == original.id })
        #expect(
          restoredSlot.commits.contains { $0.replica == original.id }
            == slot.commits.contains { $0.replica == original.id })
      }
    }
    try testCluster.run(until: .and(.accepted(bob), .executed(4)))
    #expect(testCluster.world.violations.isEmpty)
    #expect(testCluster.world.replicas.allSatisfy { $0.state.store["x"] == "abcd" })
  }

  @Test func `a backup restarted during a view change keeps its view and resends VIEW-CHANGE`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.isolate(r3)
    try testCluster.forceTimeout(at: r3)
    try testCluster.perform(.crash(r3))
    try testCluster.perform(.restart(r3))
    #expect(testCluster.replica(r3).view == View(1) && !testCluster.replica(r3).isActive)
    #expect(testCluster.sentCount(of: .viewChange, by: r3) == 6)
    try testCluster.heal()
    try testCluster.forceTimeout(at: r2)
    try testCluster.run(until: .view(View(1), .allCorrect))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `each disk write precedes the message that depends on it`() throws {
    var testCluster = TestCluster()
    for text in ["a", "b"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .executed(2))
    for backup in [r1, r2, r3] { try testCluster.forceTimeout(at: backup) }
    try testCluster.run(until: .view(View(1), .allCorrect))
    try testCluster.request(bob, "c")
    try testCluster.run(until: .executed(3))

    var disks = [r0, r1, r2, r3].map { _ in StableStorage() }
    var checkedMessageCount = 0
    for traceEvent in testCluster.traceEvents {
      if case .write(let replica, let record) = traceEvent.kind {
        disks[replica.index].write(record)
      }
      guard case .send(_, let message, .replica(let sender), _, _) = traceEvent.kind,
        message.author == .replica(sender)
      else { continue }
      let disk = disks[sender.index]
      checkedMessageCount += 1
      switch message {
      case .prePrepare(let prePrepare, let batch):
        #expect(disk[prePrepare.sequence]?.acceptedPrePrepare == prePrepare)
        #expect(batch.map { disk[prePrepare.sequence]?.batches.contains($0) == true } ?? true)
      case .prepare(let prepare):
        #expect(disk[prepare.sequence]?.acceptedPrePrepare?.digest == prepare.digest)
        #expect(disk[prepare.sequence]?.acceptedPrePrepare?.view == prepare.view)
      case .commit(let commit):
        #expect(disk[commit.sequence]?.preparedProof?.digest == commit.digest)
        #expect(disk[commit.sequence]?.preparedProof?.view == commit.view)
      case .viewChange(let viewChange): #expect(disk.viewChange == viewChange && !disk.isActive)
      case .newView(let newView): #expect(disk.newView == newView && disk.isActive)
      case .checkpoint(let checkpoint):
        #expect(disk.checkpoints.contains { $0.message == checkpoint })
      case .reply(let reply):
        let isInCheckpoint = disk.checkpoints.contains {
          ($0.snapshot.replies[reply.client]?.timestamp ?? Timestamp(0)) >= reply.timestamp
        }
        let isInLog = disk.entries.contains {
          $0.committedBatch?.batch.requests.contains {
            $0.client == reply.client && $0.timestamp == reply.timestamp
          } ?? false
        }
        #expect(isInCheckpoint || isInLog)
      default: checkedMessageCount -= 1
      }
    }
    #expect(checkedMessageCount > 100)
    for replica in [r0, r1, r2, r3] {
      #expect(disks[replica.index] == testCluster.world.disk(of: replica))
      // A stable checkpoint discards older entries from the disk as well as from the log.
      #expect(
        disks[replica.index].entries.allSatisfy {
          $0.sequence > testCluster.replica(replica).lowWatermark
        })
    }
  }

  @Test func `if disks are not simulated, a restarted replica resumes with its in-memory state`()
    throws
  {
    var world = World(Configuration(scheme: .ideal), observing: .invariants)
    _ = try world.perform(.request(alice, .append(key: "x", value: "a")))
    _ = try world.perform(.run(.seconds(1)))
    _ = try world.perform(.crash(r1))
    _ = try world.perform(.restart(r1))
    #expect(world.disk(of: r1) == StableStorage())
    #expect(world.replicas[1].lastExecuted == n1)
  }

  @Test
  func `a replica that has moved to the next view does not prepare a late-arriving request`()
    throws
  {
    // In view 1, R2 votes for a batch of which it knows only the digest. The batch itself arrives
    // after R2 has moved to view 2.
    let scenario = """
      world n=4 K=2 L=2 W=2 T=5s client-timeout=3s seed=520097 clients=3 latency=20ms..100ms
      crash R0
      restart R0
      fire R2 view-change
      request bob append x 1
      run 381ms
      fire R0 view-change
      run 175ms
      fire R2 view-change
      fire R3 view-change
      run 174ms
      expect R2 view 2
      crash R2
      restart R2
      fire R2 view-change
      expect not violated
      """
    var player = ScenarioPlayer(try Scenario(parsing: scenario))
    try player.play()
    #expect(player.passed)
    #expect(player.outcomes.count == 2)
  }

  // MARK: Crashes at random moments

  @Test
  func `a replica that is restarted at random times never contradicts its earlier votes`() {
    var restartCount = 0
    var repeatedVoteCount = 0
    for seed in Seeds.sweep(1...200) {
      var randomRun = RandomRestartRun(seed: seed)
      randomRun.run(rounds: 160)
      restartCount += randomRun.restartCount
      repeatedVoteCount += randomRun.repeatedVoteCount
      if let problem = randomRun.problem { fail(problem, seed) }
      if !randomRun.world.violations.isEmpty {
        fail("violated \(randomRun.world.violations)", seed)
      }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(restartCount > Sweep.threshold(800) && repeatedVoteCount > Sweep.threshold(8_000))
  }
}

/// A run with random requests, message losses, view changes and crashes, which checks that no
/// replica contradicts its earlier votes.
private struct RandomRestartRun {
  /// Identifies a replica's PRE-PREPARE, PREPARE or COMMIT by kind, view and sequence number.
  private struct VoteKey: Hashable {
    let kind: Message.Kind
    let replica: ReplicaID
    let view: View
    let sequence: SequenceNumber
  }

  private(set) var world: World
  private(set) var restartCount = 0
  /// The number of messages in which a restarted replica sent a vote that it had already sent to
  /// some recipient.
  private(set) var repeatedVoteCount = 0
  private(set) var problem: String?
  private var randomSource: RandomSource
  private var votedDigests: [VoteKey: Digest] = [:]
  private var highestViews: [ReplicaID: View] = [:]
  private var restartedReplicas: Set<ReplicaID> = []

  init(seed: UInt64) {
    randomSource = RandomSource(seed &+ 77)
    let checkpointInterval = randomSource.randomElement(of: [1, 2, 3])
    world = World(
      Configuration(
        settings: Settings(
          checkpointInterval: checkpointInterval, logSize: 2 * checkpointInterval, assignAhead: 2,
          batchSize: randomSource.randomElement(of: [1, 2])),
        seed: seed, clientCount: 3, leastLatency: .milliseconds(1), scheme: .ideal))
  }

  mutating func run(rounds: Int) {
    for _ in 0..<rounds where problem == nil {
      performAndCheck(.run(.milliseconds(randomSource.integer(in: 0...60))))
      let replica = randomSource.randomElement(of: world.cluster.replicas)
      switch randomSource.integerBelow(20) {
      case 0..<6:
        let client = randomSource.randomElement(of: world.clients).id
        if world.clients[client.index].queue.isEmpty {
          performAndCheck(.request(client, .append(key: "x", value: "\(client.index)")))
        }
      case 6..<9:
        if let message = world.inFlight.first { performAndCheck(.drop(.number(message.id))) }
      case 9..<10: performAndCheck(.fire(.replica(replica), .viewChange))
      case 10..<11:
        performAndCheck(.lose(LinkPattern(from: .replica(replica), to: nil), percent: 40))
      case 11..<12: performAndCheck(.heal(nil))
      case 12..<13: performAndCheck(.run(.milliseconds(randomSource.integer(in: 100...2_500))))
      case 13..<18: performAndCheck(.crash(replica))
      default: for member in world.cluster.replicas { performAndCheck(.restart(member)) }
      }
    }
  }

  private mutating func performAndCheck(_ command: Command) {
    let replicasBefore = world.replicas
    guard let traceEvents = try? world.perform(command) else { return }
    if case .restart(let replica) = command {
      restartCount += 1
      restartedReplicas.insert(replica)
      let (original, restored) = (replicasBefore[replica.index], world.replicas[replica.index])
      if original.view != restored.view || original.lastExecuted != restored.lastExecuted
        || original.state != restored.state
        || original.lowWatermark != restored.lowWatermark
        || original.ownCheckpoints != restored.ownCheckpoints
        || original.isActive != restored.isActive
      {
        problem = "\(replica) restarts as another: \(world)"
      }
    }
    for traceEvent in traceEvents {
      guard case .send(_, let message, .replica(let sender), _, _) = traceEvent.kind,
        message.author == .replica(sender)
      else { continue }
      checkConsistency(message, from: sender)
    }
  }

  private mutating func checkConsistency(_ message: Message, from sender: ReplicaID) {
    switch message {
    case .prePrepare(let prePrepare, _):
      recordVote(message, sender, prePrepare.view, prePrepare.sequence, prePrepare.digest)
    case .prepare(let prepare):
      recordVote(message, sender, prepare.view, prepare.sequence, prepare.digest)
    case .commit(let commit):
      recordVote(message, sender, commit.view, commit.sequence, commit.digest)
    case .viewChange(let viewChange):
      recordView(of: sender, as: viewChange.view)
      for (key, digest) in votedDigests
      where key.kind == .commit && key.replica == sender && key.view < viewChange.view
        && key.sequence > viewChange.stableProof.sequence
      {
        guard let proof = viewChange.prepared.first(where: { $0.sequence == key.sequence }),
          proof.view > key.view || (proof.view == key.view && proof.digest == digest)
        else {
          problem = "\(sender) asks for \(viewChange.view) and has forgotten its COMMIT \(key)"
          return
        }
      }
    default: break
    }
  }

  private mutating func recordVote(
    _ message: Message, _ sender: ReplicaID, _ view: View, _ n: SequenceNumber, _ digest: Digest
  ) {
    recordView(of: sender, as: view)
    let key = VoteKey(kind: message.kind, replica: sender, view: view, sequence: n)
    if let earlierDigest = votedDigests[key] {
      if restartedReplicas.contains(sender) { repeatedVoteCount += 1 }
      if earlierDigest != digest { problem = "\(sender) says two things: \(key)" }
    }
    votedDigests[key] = digest
  }

  private mutating func recordView(of sender: ReplicaID, as view: View) {
    if view < highestViews[sender] ?? View(0) { problem = "\(sender) goes back to \(view)" }
    highestViews[sender] = max(view, highestViews[sender] ?? View(0))
  }
}
