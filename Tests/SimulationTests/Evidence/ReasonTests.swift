import Evidence
import Explanations
import Language
import PBFT
import Search
import SeedSupport
import Simulation
import Testing

/// Checks in random runs that every wait has an explanation, that the explanation suggests a
/// remedy, and that the remedies end the wait.
@Suite struct `Wait explanations in random runs` {
  static let parts = 4
  static let count = 96

  @Test(arguments: 0..<parts)
  func `every pending request and every unreached phase has an explanation`(part: Int) {
    var asked = 0
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.count) {
      var storm = RandomWalk(seed: seed)
      for _ in 0..<4 {
        storm.injectFaults(rounds: 30)
        asked += examine(storm.world, seed)
      }
    }
    #expect(asked > 0 || Seeds.chosen != nil)
  }

  @Test func `under reconfiguration, every wait has an explanation whose remedies end it`() {
    var helped = 0
    for seed in Seeds.part(0, of: 1, outOf: 60) {
      var world = FaultyCluster.reconfigured.world(seed: seed)
      _ = examine(world, seed)
      let wanted = world.clients.compactMap(\.outstanding).filter { !world.isFaulty($0.client) }
      if !wanted.isEmpty { helped += 1 }
      let commands = follow(&world, until: wanted)
      if !isAnswered(wanted, world) {
        fail(
          "\(wanted) after \(commands.map(\.text)): \(world) \(world.progress().map(world.formatter.sentence))",
          seed)
      }
    }
    #expect(helped > 20 || Seeds.chosen != nil)
  }

  /// Checks the explanation of every pending request, and of every unreached phase of every slot at
  /// every replica.
  ///
  /// Returns the number of explanations checked.
  private func examine(_ world: World, _ seed: UInt64) -> Int {
    var asked = 0
    let waiting = world.progress()
    let outstanding = world.clients.compactMap(\.outstanding)
    if waiting.map(\.request) != outstanding { fail("not every request has a reason", seed) }
    for one in waiting {
      asked += 1
      judge(one.reason, "\(one.request)", seed)
    }
    for replica in world.replicas {
      for n in replica.low.number...replica.high.number + 1 where n > 0 {
        for milestone in Milestone.all(in: .pbft) {
          let n = SequenceNumber(n)
          let reason = world.whyNot(milestone, n, at: replica.id)
          let isThere = hasReached(milestone, n, replica)
          if (reason == nil) != isThere {
            fail("\(replica.id) \(milestone) \(n): there \(isThere), \(reason as Any)", seed)
          }
          guard let reason else { continue }
          asked += 1
          judge(reason, "\(replica.id) \(milestone) \(n)", seed)
        }
      }
    }
    return asked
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
  func `in VR and Multi-Paxos, every wait has an explanation whose remedies end it`(
    known: ReplicationProtocol
  ) {
    var helped = 0
    for seed in UInt64(1)...120 {
      var storm = CrashTolerantWalk(seed: seed, of: known)
      storm.injectFaults()
      var world = storm.world
      let wanted = world.clients.compactMap(\.outstanding)
      let waiting = world.progress()
      if waiting.map(\.request) != wanted { fail("not every request has a reason", seed) }
      for one in waiting { judge(one.reason, "\(one.request)", seed) }
      for replica in world.machines {
        for n in world.askedNumbers(at: replica).map({ SequenceNumber($0) }) {
          for milestone in Milestone.all(in: known) {
            let reason = world.whyNot(milestone, n, at: replica)
            if (reason == nil) != world.hasReached(milestone, n, at: replica) {
              fail("\(replica) \(milestone) \(n): \(reason as Any)", seed)
            }
            if let reason { judge(reason, "\(replica) \(milestone) \(n)", seed) }
          }
        }
      }
      guard !wanted.isEmpty else { continue }
      helped += 1
      let commands = follow(&world, until: wanted)
      if !isAnswered(wanted, world) {
        fail("\(wanted) after \(commands): \(world) \(world.progress())", seed)
      }
    }
    #expect(helped > 40)
  }

  private func judge(_ reason: Reason, _ what: String, _ seed: UInt64) {
    if reason.remedies.isEmpty { fail("\(what): nothing can be done about \(reason)", seed) }
    let size = size(reason)
    if size > 300 { fail("\(what): a chain of \(size)", seed) }
  }

  private func size(_ reason: Reason) -> Int { 1 + reason.causes.map(size).reduce(0, +) }

  @Test(arguments: 0..<parts)
  func `applying the suggested remedies completes every correct client's request`(part: Int) {
    var helped = 0
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.count) {
      var storm = RandomWalk(seed: seed)
      storm.injectFaults(rounds: 120)
      var world = storm.world
      // A faulty client's request may never be answered.
      let wanted = world.clients.compactMap(\.outstanding).filter { !world.isFaulty($0.client) }
      guard !wanted.isEmpty else { continue }
      helped += 1
      let commands = follow(&world, until: wanted)
      if !isAnswered(wanted, world) {
        fail("\(wanted) after \(commands): \(world) \(world.progress())", seed)
      }
    }
    #expect(helped > 0 || Seeds.chosen != nil)
  }

  /// Applies the suggested remedies, advancing time in between, and returns the commands applied.
  ///
  /// The limit is twelve commands times the number of replicas.
  private func follow(_ world: inout World, until wanted: [Request]) -> [Command] {
    var done: [Command] = []
    var rounds = 0
    let most = 12 * world.cluster.replicaCount
    while done.count < most, rounds < 60, !isAnswered(wanted, world) {
      rounds += 1
      let before = done.count
      let remedies = world.progress().flatMap(\.reason.remedies)
      for (index, remedy) in remedies.enumerated()
      where done.count < most && !remedies[..<index].contains(remedy) {
        switch remedy {
        // Byzantine replicas stay Byzantine, because the cluster must tolerate up to f of them.
        case .run, .honest, .fire: continue
        default: if (try? world.perform(remedy)) != nil { done.append(remedy) }
        }
      }
      if done.count == before, rounds % 8 == 0 {
        // Waiting has not helped, so force a timer to fire.
        for case .fire(let owner, let name) in world.progress().flatMap(\.reason.remedies)
        where done.count < most {
          if (try? world.perform(.fire(owner, name))) != nil {
            done.append(.fire(owner, name))
            break
          }
        }
      }
      _ = try? world.perform(.run(.seconds(5)))
    }
    // Allow plenty of time, because clients back off after many retries.
    for _ in 0..<10 where !isAnswered(wanted, world) {
      _ = try? world.perform(.run(.seconds(400)))
    }
    return done
  }

  private func isAnswered(_ wanted: [Request], _ world: World) -> Bool {
    wanted.allSatisfy { world.clients[$0.client.index].outstanding != $0 }
  }
}
