package import PBFT
package import Simulation

/// The same commands under a cluster's settings and under their defaults.
package struct SettingComparison: Sendable {
  /// One of the two runs, which lasts until the cluster is at rest or has stalled.
  package struct Run: Sendable {
    package private(set) var resultCount: Int = 0
    package private(set) var firstResultTime: Instant = .start
    package private(set) var lastResultTime: Instant = .start
    package private(set) var messageCount: Int = 0
    /// The different messages that carry a digital signature; a multicast is signed once.
    package private(set) var signedMessages: Set<Message> = []
    /// The replies that carry only a digest of the result (§5.1).
    package private(set) var digestReplyCount: Int = 0
    package private(set) var stableCheckpoints: Set<SequenceNumber> = []
    fileprivate var repetition: RepeatedRun

    package var world: World { repetition.world }
    package var rejectedCommandCount: Int { repetition.rejectedCount }

    /// Takes one step, and returns false if the run is over.
    fileprivate mutating func step(endingIn period: ClosedRange<Instant>) -> Bool {
      if repetition.remaining.isEmpty, let due = world.nextEvent?.due {
        let stall: Instant = max(lastResultTime, period.lowerBound) + OutcomeTrial.stallTime
        let isOver: Bool = world.isAtRest && !world.awaitsRegularViewChange
        if due > (isOver ? period.lowerBound : max(stall, period.upperBound)) {
          return false
        }
      }
      guard let events = repetition.step() else { return false }
      for event in events {
        switch event.kind {
        case .send(_, let message, _, _, _):
          messageCount += 1
          if world.settings.protocol.signsMessages, message.authenticator.isEmpty {
            signedMessages.insert(message)
          }
          if case .reply(let reply) = message, reply.isDigest { digestReplyCount += 1 }
        case .observed(_, .accepted):
          if resultCount == 0 { firstResultTime = event.time }
          resultCount = resultCount + 1
          lastResultTime = event.time
        case .observed(_, .stable(_, let n, _)): stableCheckpoints.insert(n)
        default: break
        }
      }
      return true
    }
  }

  package private(set) var actual: Run
  package private(set) var withDefaults: Run
  /// From the end of the question to the end of its outcome.
  private let period: ClosedRange<Instant>

  init(
    _ commands: [RepeatedRun.TimedCommand], from start: World, defaults: Configuration,
    endingIn period: ClosedRange<Instant>
  ) {
    actual = Run(repetition: RepeatedRun(commands, from: start))
    withDefaults = Run(repetition: RepeatedRun(commands, from: World(defaults)))
    self.period = period
  }

  /// Runs at most this many events, and returns whether both runs are over.
  mutating func advance(events: Int) -> Bool {
    (0..<events).contains { _ in
      !actual.step(endingIn: period) && !withDefaults.step(endingIn: period)
    }
  }
}
