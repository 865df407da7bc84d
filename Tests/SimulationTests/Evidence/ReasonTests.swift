import Evidence
import Explanations
import Language
import PBFT
import Search
import SeedSupport
import Simulation
import Testing

/// Checks in random runs that the program can explain why each request is waiting, and that the
/// commands which the explanation suggests (its remedies) let the request complete.
@Suite struct `Explaining why requests wait in random runs` {
  static let parts = 4
  static let seedCount = 96

  @Test(arguments: 0..<parts)
  func `every pending request, and every phase not yet reached, has a stated cause`(part: Int) {
    var reasonCount = 0
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.seedCount) {
      var walk = RandomWalk(seed: seed)
      for _ in 0..<4 {
        walk.injectFaults(rounds: 30)
        reasonCount += checkAllReasons(walk.world, seed)
      }
    }
    #expect(reasonCount > 0 || Seeds.fromEnvironment != nil)
  }

  @Test func `with reconfiguration, the suggested commands unblock every waiting request`() {
    var stalledRuns = 0
    for seed in Seeds.part(0, of: 1, outOf: 60) {
      var world = FaultyCluster.reconfigured.world(seed: seed)
      _ = checkAllReasons(world, seed)
      let pendingRequests = world.clients.compactMap(\.outstanding).filter {
        !world.isFaulty($0.client)
      }
      if !pendingRequests.isEmpty { stalledRuns += 1 }
      let commands = applyRemedies(&world, untilAnswered: pendingRequests)
      if !isAnswered(pendingRequests, world) {
        fail(
          "\(pendingRequests) after \(commands.map(\.text)): \(world) \(world.progress().map(world.formatter.sentence))",
          seed)
      }
    }
    #expect(stalledRuns > 20 || Seeds.fromEnvironment != nil)
  }

  /// Checks the explanations of why each request is pending, and of why each replica has not
  /// reached a phase at a sequence number.
  ///
  /// Returns the number of explanations checked.
  private func checkAllReasons(_ world: World, _ seed: UInt64) -> Int {
    var reasonCount = 0
    let waiting = world.progress()
    let outstanding = world.clients.compactMap(\.outstanding)
    if waiting.map(\.request) != outstanding { fail("not every request has a reason", seed) }
    for entry in waiting {
      reasonCount += 1
      checkReason(entry.reason, "\(entry.request)", seed)
    }
    for replica in world.replicas {
      for n in replica.low.number...replica.high.number + 1 where n > 0 {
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
    if n <= replica.lastExecuted || n <= replica.low { return true }
    let phase = replica.phase(of: n)
    return switch milestone {
    case .prePrepared: phase >= .prePrepared
    case .prepared: phase >= .prepared
    case .committed: phase >= .committed
    default: false
    }
  }

  @Test(arguments: [ReplicationProtocol.vr, .paxos])
  func `in VR and Multi-Paxos, the suggested commands unblock every waiting request`(
    replicationProtocol: ReplicationProtocol
  ) {
    var stalledRuns = 0
    for seed in UInt64(1)...120 {
      var walk = CrashTolerantWalk(seed: seed, of: replicationProtocol)
      walk.injectFaults()
      var world = walk.world
      let pendingRequests = world.clients.compactMap(\.outstanding)
      let waiting = world.progress()
      if waiting.map(\.request) != pendingRequests { fail("not every request has a reason", seed) }
      for entry in waiting { checkReason(entry.reason, "\(entry.request)", seed) }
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
      stalledRuns += 1
      let commands = applyRemedies(&world, untilAnswered: pendingRequests)
      if !isAnswered(pendingRequests, world) {
        fail("\(pendingRequests) after \(commands): \(world) \(world.progress())", seed)
      }
    }
    #expect(stalledRuns > 40)
  }

  private func checkReason(_ reason: Reason, _ context: String, _ seed: UInt64) {
    if reason.remedies.isEmpty { fail("\(context): nothing can be done about \(reason)", seed) }
    let size = size(reason)
    if size > 300 { fail("\(context): a chain of \(size)", seed) }
  }

  private func size(_ reason: Reason) -> Int { 1 + reason.causes.map(size).reduce(0, +) }

  @Test(arguments: 0..<parts)
  func `the commands suggested for a waiting request let every correct client finish`(part: Int) {
    var stalledRuns = 0
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.seedCount) {
      var walk = RandomWalk(seed: seed)
      walk.injectFaults(rounds: 120)
      var world = walk.world
      // A faulty client's request may never be answered.
      let pendingRequests = world.clients.compactMap(\.outstanding).filter {
        !world.isFaulty($0.client)
      }
      guard !pendingRequests.isEmpty else { continue }
      stalledRuns += 1
      let commands = applyRemedies(&world, untilAnswered: pendingRequests)
      if !isAnswered(pendingRequests, world) {
        fail("\(pendingRequests) after \(commands): \(world) \(world.progress())", seed)
      }
    }
    #expect(stalledRuns > 0 || Seeds.fromEnvironment != nil)
  }

  /// Performs the commands that are suggested for unblocking the pending requests, advancing time
  /// between rounds.
  ///
  /// Returns the commands performed.
  ///
  /// The limit is twelve commands times the number of replicas.
  private func applyRemedies(_ world: inout World, untilAnswered pendingRequests: [Request])
    -> [Command]
  {
    var applied: [Command] = []
    var rounds = 0
    let maxCommands = 12 * world.cluster.replicaCount
    while applied.count < maxCommands, rounds < 60, !isAnswered(pendingRequests, world) {
      rounds += 1
      let countBefore = applied.count
      let remedies = world.progress().flatMap(\.reason.remedies)
      for (index, remedy) in remedies.enumerated()
      where applied.count < maxCommands && !remedies[..<index].contains(remedy) {
        switch remedy {
        // Skip the `honest` command, which repairs a Byzantine replica, because the cluster must
        // tolerate up to f such replicas. Time and timers are handled below.
        case .run, .honest, .fire: continue
        default: if (try? world.perform(remedy)) != nil { applied.append(remedy) }
        }
      }
      if applied.count == countBefore, rounds % 8 == 0 {
        // Waiting has not helped, so force a timer to fire.
        for case .fire(let owner, let name) in world.progress().flatMap(\.reason.remedies)
        where applied.count < maxCommands {
          if (try? world.perform(.fire(owner, name))) != nil {
            applied.append(.fire(owner, name))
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
    return applied
  }

  private func isAnswered(_ pendingRequests: [Request], _ world: World) -> Bool {
    pendingRequests.allSatisfy { world.clients[$0.client.index].outstanding != $0 }
  }
}
