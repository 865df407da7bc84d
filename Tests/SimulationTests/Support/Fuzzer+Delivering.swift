import PBFT
@testable import Simulation

extension Fuzzer {
  /// Delivers one fuzzed message to `victim`, and returns whether the recipient processed it.
  ///
  /// If `victim` is nil, the recipient is chosen at random from the clients and the non-Byzantine
  /// replicas.
  @discardableResult
  mutating func deliver(to victim: ReplicaID? = nil, in world: inout World) -> Bool {
    let recipient: Principal
    let message: Message
    if let victim {
      recipient = .replica(victim)
      message = self.message()
    } else if randomSource.chance(percent: 10) {
      let client = randomSource.randomElement(of: world.clients).id
      recipient = .client(client)
      message = randomSource.chance(percent: 80) ? .reply(reply(to: client)) : self.message()
    } else {
      recipient = .replica(
        randomSource.randomElement(of: world.cluster.replicas.filter { !world.isFaulty($0) }))
      message = self.message()
    }
    return deliver(message, to: recipient, in: &world)
  }

  /// Delivers `message` as if the replica `sender` had sent it, and returns whether the recipient
  /// processed it.
  @discardableResult
  func deliver(_ message: Message, to: Principal, in world: inout World) -> Bool {
    var traceEvents: [TraceEvent] = []
    world.deliver(
      Envelope(
        message: message, id: 0, sent: world.now, due: world.now, from: .replica(sender), to: to,
        isHeldByLinkFault: false), &traceEvents)
    return traceEvents.contains { if case .receive = $0.kind { true } else { false } }
  }
}

extension World {
  /// Picks a victim replica, restarts it if necessary, and silences every other replica that is not
  /// already faulty.
  ///
  /// Returns the victim.
  mutating func silenceAllButOne(seed: UInt64) throws -> ReplicaID {
    let victim = cluster.replicas[Int(seed) % cluster.replicaCount]
    if isCrashed(victim) { _ = try perform(.restart(victim)) }
    for replica in cluster.replicas where replica != victim && !isFaulty(replica) {
      if isCrashed(replica) { _ = try perform(.restart(replica)) }
      _ = try perform(.silence(replica))
    }
    return victim
  }
  /// Sends fuzzed messages from random replicas to `victim`, occasionally firing its timers.
  ///
  /// Returns the number of messages that the victim processed.
  mutating func fuzz(
    _ victim: ReplicaID, rounds: Int, messagesPerRound messageCount: Int,
    _ randomSource: inout RandomSource
  ) throws -> Int {
    var processedCount = 0
    for _ in 0..<rounds {
      // Rebuild the fuzzer each round, so that it draws on the current state of the simulation.
      var fuzzer = Fuzzer(self, as: randomSource.randomElement(of: cluster.replicas), randomSource)
      for _ in 0..<messageCount where fuzzer.deliver(to: victim, in: &self) { processedCount += 1 }
      randomSource = fuzzer.randomSource
      for name in [TimerName.viewChange, .resend] where randomSource.chance(percent: 10) {
        _ = try perform(.fire(.replica(victim), name))
      }
      for _ in 0..<4 { _ = try? perform(.step) }
    }
    return processedCount
  }
}
