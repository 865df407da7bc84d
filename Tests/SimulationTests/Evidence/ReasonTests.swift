import Evidence
import Explanations
import Language
import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

/// Checks in random runs that the program explains why each request is waiting.
///
/// Also checks that the commands suggested in the explanation let the request complete.
@Suite struct `Explaining why requests wait in random runs` {
  static let seedCount: UInt64 = 96

  @Test
  func `the program explains why a request is pending and why a replica has not reached a phase`() {
    var reasonCount = 0
    for seed in Seeds.sweep(1...Self.seedCount) {
      var randomRun = RandomWalk(seed: seed)
      for _ in 0..<4 {
        randomRun.injectFaults(rounds: 30)
        reasonCount += checkAllReasons(randomRun.world, seed)
      }
    }
    #expect(reasonCount > 0 || Seeds.fromEnvironment != nil)
  }

  @Test func `in a reconfigured cluster, the commands suggested for a stalled request unblock it`()
  {
    var stalledRunCount = 0
    for seed in Seeds.sweep(1...60) {
      var world = FaultyClusterKind.reconfigurablePBFT.world(seed: seed)
      _ = checkAllReasons(world, seed)
      let pendingRequests = world.clients.compactMap(\.outstandingRequest).filter {
        !world.isFaulty($0.client)
      }
      if !pendingRequests.isEmpty { stalledRunCount += 1 }
      let commands = performSuggestedCommands(&world, untilAnswered: pendingRequests)
      if !isAnswered(pendingRequests, world) {
        fail(
          "\(pendingRequests) after \(commands.map(\.text)): \(world) \(world.waitingRequests().map(world.formatter.sentence))",
          seed)
      }
    }
    #expect(stalledRunCount > Sweep.threshold(20) || Seeds.fromEnvironment != nil)
  }

  /// Checks the explanations of why each request is pending, and of why each replica has not
  /// reached a phase at a sequence number.
  ///
  /// Returns the number of explanations checked.
  private func checkAllReasons(_ world: World, _ seed: UInt64) -> Int {
    var reasonCount = 0
    let waitingRequests = world.waitingRequests()
    let outstandingRequests = world.clients.flatMap(\.unansweredRequests)
    if waitingRequests.map(\.request) != outstandingRequests {
      fail("not every request has a reason", seed)
    }
    for entry in waitingRequests {
      reasonCount += 1
      checkReason(entry.reason, "\(entry.request)", seed)
    }
    for replica in world.replicas {
      for n in replica.lowWatermark.number...replica.highWatermark.number + 1 where n > 0 {
        for milestone in Milestone.all(in: .pbft) {
          let n = SequenceNumber(n)
          let reason = world.whyNot(milestone, n, at: replica.id)
          let isReached = hasReached(milestone, n, replica)
          if (reason == nil) != isReached {
            fail("\(replica.id) \(milestone) \(n): there \(isReached), \(reason as Any)", seed)
          }
          guard let reason else { continue }
          reasonCount += 1
          checkReason(reason, "\(replica.id) \(milestone) \(n)", seed)
        }
      }
    }
    return reasonCount
  }

  private func hasReached(
    _ milestone: Milestone, _ n: SequenceNumber, _ replica: Replica
  ) -> Bool {
    if n <= replica.lastExecuted || n <= replica.lowWatermark { return true }
    let phase = replica.phase(of: n)
    return switch milestone {
    case .prePrepared: phase >= .prePrepared
    case .prepared: phase >= .prepared
    case .committed: phase >= .committed
    default: false
    }
  }

  @Test(arguments: [ReplicationProtocol.vr, .paxos])
  func `in VR and Multi-Paxos, the commands suggested for a stalled request unblock it`(
    replicationProtocol: ReplicationProtocol
  ) {
    var stalledRunCount = 0
    for seed in Seeds.sweep(1...120) {
      var randomRun = CrashTolerantWalk(seed: seed, of: replicationProtocol)
      randomRun.injectFaults()
      var world = randomRun.world
      let pendingRequests = world.clients.compactMap(\.outstandingRequest)
      let waitingRequests = world.waitingRequests()
      if waitingRequests.map(\.request) != pendingRequests {
        fail("not every request has a reason", seed)
      }
      for entry in waitingRequests { checkReason(entry.reason, "\(entry.request)", seed) }
      for replica in world.machines {
        for n in world.queryableSequences(at: replica).map({ SequenceNumber($0) }) {
          for milestone in Milestone.all(in: replicationProtocol) {
            let reason = world.whyNot(milestone, n, at: replica)
            if (reason == nil) != world.hasReached(milestone, n, at: replica) {
              fail("\(replica) \(milestone) \(n): \(reason as Any)", seed)
            }
            if let reason { checkReason(reason, "\(replica) \(milestone) \(n)", seed) }
          }
        }
      }
      guard !pendingRequests.isEmpty else { continue }
      stalledRunCount += 1
      let commands = performSuggestedCommands(&world, untilAnswered: pendingRequests)
      if !isAnswered(pendingRequests, world) {
        fail("\(pendingRequests) after \(commands): \(world) \(world.waitingRequests())", seed)
      }
    }
    #expect(stalledRunCount > Sweep.threshold(40) || Seeds.fromEnvironment != nil)
  }

  private func checkReason(_ reason: Reason, _ context: String, _ seed: UInt64) {
    if reason.remedies.isEmpty { fail("\(context): nothing can be done about \(reason)", seed) }
    let treeSize = reasonTreeSize(of: reason)
    if treeSize > 300 { fail("\(context): a chain of \(treeSize)", seed) }
  }

  private func reasonTreeSize(of reason: Reason) -> Int {
    1 + reason.causes.map(reasonTreeSize).reduce(0, +)
  }

  @Test
  func `running the commands that the program suggests unblocks a non-faulty client's request`() {
    var stalledRunCount = 0
    for seed in Seeds.sweep(1...Self.seedCount) {
      var randomRun = RandomWalk(seed: seed)
      randomRun.injectFaults(rounds: 120)
      var world = randomRun.world
      // A faulty client's request may never be answered.
      let pendingRequests = world.clients.compactMap(\.outstandingRequest).filter {
        !world.isFaulty($0.client)
      }
      guard !pendingRequests.isEmpty else { continue }
      stalledRunCount += 1
      let commands = performSuggestedCommands(&world, untilAnswered: pendingRequests)
      if !isAnswered(pendingRequests, world) {
        fail("\(pendingRequests) after \(commands): \(world) \(world.waitingRequests())", seed)
      }
    }
    #expect(stalledRunCount > 0 || Seeds.fromEnvironment != nil)
  }

  /// Performs the commands suggested for unblocking the pending requests, and returns the commands
  /// performed.
  ///
  /// Simulated time advances between rounds of commands. In a cluster of n replicas, at most 12n
  /// commands are performed.
  private func performSuggestedCommands(
    _ world: inout World, untilAnswered pendingRequests: [Request]
  )
    -> [Command]
  {
    var appliedCommands: [Command] = []
    var roundCount = 0
    let maxCommands = 12 * world.cluster.replicaCount
    while appliedCommands.count < maxCommands, roundCount < 60, !isAnswered(pendingRequests, world)
    {
      roundCount += 1
      let previousCommandCount = appliedCommands.count
      let suggestedCommands = world.waitingRequests().flatMap(\.reason.remedies)
      for (index, remedy) in suggestedCommands.enumerated()
      where appliedCommands.count < maxCommands && !suggestedCommands[..<index].contains(remedy) {
        switch remedy {
        // Skip `honest`, which repairs a Byzantine replica: the cluster must make progress with up
        // to f replicas still faulty. Skip `run` and `fire`, because time and timers are handled
        // below.
        case .run, .honest, .fire: continue
        default: if (try? world.perform(remedy)) != nil { appliedCommands.append(remedy) }
        }
      }
      if appliedCommands.count == previousCommandCount, roundCount % 8 == 0 {
        // Waiting has not helped, so force a timer to fire.
        for case .fire(let timerOwner, let timerName) in world.waitingRequests().flatMap(
          \.reason.remedies)
        where appliedCommands.count < maxCommands {
          if (try? world.perform(.fire(timerOwner, timerName))) != nil {
            appliedCommands.append(.fire(timerOwner, timerName))
            break
          }
        }
      }
      _ = try? world.perform(.run(.seconds(5)))
    }
    // Allow plenty of time, because clients back off after many retries.
    for _ in 0..<10 where !isAnswered(pendingRequests, world) {
      _ = try? world.perform(.run(.seconds(400)))
    }
    return appliedCommands
  }

  private func isAnswered(_ pendingRequests: [Request], _ world: World) -> Bool {
    pendingRequests.allSatisfy { world.clients[$0.client.index].outstandingRequest != $0 }
  }
}
