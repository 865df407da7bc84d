internal import PBFT
internal import Simulation

/// A situation that a ``TimelyWalk`` starts with, in which messages reach one replica too early.
///
/// Independent random choices seldom produce these situations.
enum TimelyFocus: CaseIterable {
  /// A quorum runs ahead of the slow replica, whose votes another replica needs.
  case watermarks
  /// The slow replica enters a view late.
  case view
  /// A former primary passes a request to one backup only.
  case request
  /// The slow replica enters an epoch late.
  case epoch
  /// The slow replica changes its keys while messages are in flight or buffered.
  case keys
  /// The primary executes late, so a client's next request is ahead of its window.
  case clientWindow

  static func available(changingMembers: Bool, mixed: Bool) -> [TimelyFocus] {
    mixed ? allCases : changingMembers ? [.epoch] : [.watermarks, .view, .request]
  }

  /// The faults that the situation needs; nil if any will do.
  var faults: TimelySetup.Faults? {
    switch self {
    case .watermarks: .omissions
    case .view, .request, .epoch, .keys: .noProposals
    case .clientWindow: nil
    }
  }

  var hasFaultyPrimary: Bool { self == .view || self == .request }

  /// Enables the settings that the situation needs.
  func adjust(_ configuration: inout Configuration, _ random: inout RandomSource) {
    // With a small log, a few requests are enough to get far ahead.
    let interval: Int = random.randomElement(of: [1, 2, 2, 3])
    configuration.settings.checkpointInterval = interval
    configuration.settings.logSize = interval * random.randomElement(of: [1, 1, 2])
    configuration.settings.assignAhead = interval
    configuration.clientCount = 2
    configuration.settings.idleInterval = nil
    configuration.settings.spare = self == .epoch ? random.integer(in: 1...4) : 0
    switch self {
    case .watermarks: configuration.settings.cluster = Cluster(replicaCount: 7) ?? .four
    case .request: configuration.settings.clientTimeout = .seconds(3)
    case .view, .epoch: break
    case .keys:
      configuration.settings.usesMACs = true
      // A second refresh would make the replicas resend what the first one lost.
      configuration.settings.keyRefresh = .seconds(600)
    case .clientWindow:
      configuration.settings.maxOutstanding = 2
      configuration.settings.hasFastReads = false
    }
  }
}

extension TimelyWalk {
  /// Brings about the situation.
  mutating func start(with focus: TimelyFocus) {
    let slowReplica: Principal = .replica(setup.slowReplica)
    switch focus {
    case .watermarks:
      delay(oneOf: [.prePrepare, .checkpoint, .checkpoint], to: slowReplica)
      withhold(.everything, from: .replica(random.randomElement(of: walk.replicas)))
      withhold(MessageFilter(.data), from: nil)
    case .view:
      delay(oneOf: [.newView], to: slowReplica)
      delay(oneOf: [.checkpoint, .checkpoint, .commit], to: slowReplica)
    case .request:
      submitRequest(of: ClientID(0))
      walk.attempt(.run(.seconds(8)))
      walk.attempt(.silence(setup.faultyReplicas[0]))
      passOnRequest(by: setup.faultyReplicas[0], to: slowReplica)
      return waitForTimers()
    case .epoch:
      let isMember: Bool = walk.world.members.contains(setup.slowReplica)
      delay(oneOf: isMember ? [.prePrepare, .commit, .checkpoint] : [.epoch], to: slowReplica)
      reconfigure()
    case .keys:
      delay(oneOf: [.commit, .checkpoint], to: slowReplica)
      if random.chance(percent: 50) { delay(oneOf: [.newKey], to: nil) }
      submitRequest(of: ClientID(0))
      waitUntilShortlyBeforeKeyRefresh()
    case .clientWindow:
      delay(oneOf: [.commit], to: .replica(walk.world.settings.primary(of: View(0))))
    }
    for _ in 0..<random.integer(in: 1...4 * walk.world.settings.logSize + 1) {
      submitRequest(of: ClientID(0))
    }
  }

  private mutating func delay(oneOf kinds: [Message.Kind], to receiver: Principal?) {
    let messages: MessageFilter = MessageFilter(random.randomElement(of: kinds))
    walk.attempt(
      .delay(
        LinkPattern(from: nil, to: receiver, only: messages),
        by: Duration(microseconds: longestDelay)))
  }

  private mutating func waitUntilShortlyBeforeKeyRefresh() {
    walk.attempt(.run(Duration(microseconds: 2 * setup.maxDelay.microseconds)))
    guard
      let timer = walk.world.pendingTimers.first(where: {
        $0.owner == .replica(setup.slowReplica) && $0.name == .keyRefresh
      })
    else { return }
    let remaining: Int = timer.due.microseconds - walk.world.now.microseconds
    walk.attempt(
      .run(Duration(microseconds: remaining - random.integerBelow(2 * setup.maxDelay.microseconds)))
    )
  }
}
