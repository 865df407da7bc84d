package import PBFT
package import Simulation

/// The same commands under a cluster's settings and under their defaults.
package struct SettingComparison: Sendable {
  /// One of the two runs.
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
    private var replay: ResultReplay
    private var isOver: Bool = false

    package var world: World { replay.world }
    package var rejectedCommandCount: Int { replay.skippedCommandCount }

    fileprivate init(_ entries: [RecordedRun.Entry], from start: World, earliestEnd: Instant) {
      var start: World = start
      start.useSignatureScheme(.ideal)
      var commands: PartialReplay = PartialReplay(entries, leavingOut: [], from: start)
      commands.progress = RunProgress(of: start, from: start.now)
      commands.trace = []
      let limits: ResultReplay.Limits = ResultReplay.Limits(
        rule: EndRule(earliestEnd: earliestEnd), ignoresViolations: true,
        endingWithoutProgress: .stalled)
      replay = ResultReplay(commands, limits)
    }

    /// Takes about this many steps, and returns whether the run is over.
    fileprivate mutating func advance(steps: Int) -> Bool {
      guard !isOver else { return true }
      isOver = replay.advance(steps: steps) != nil
      count(replay.trace ?? [])
      replay.trace?.removeAll()
      return isOver
    }

    private mutating func count(_ events: [TraceEvent]) {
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
    }
  }

  package private(set) var actual: Run
  package private(set) var withDefaults: Run

  init(
    _ entries: [RecordedRun.Entry], from start: World, defaults: Configuration, earliestEnd: Instant
  ) {
    actual = Run(entries, from: start, earliestEnd: earliestEnd)
    withDefaults = Run(entries, from: World(defaults), earliestEnd: earliestEnd)
  }

  /// Runs about this many events, and returns whether both runs are over.
  mutating func advance(events: Int) -> Bool {
    actual.advance(steps: events) && withDefaults.advance(steps: events)
  }
}
