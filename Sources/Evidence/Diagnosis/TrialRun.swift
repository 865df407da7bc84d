internal import PBFT
internal import Simulation

/// A copy of the simulation that runs towards a target, a few events at a time.
///
/// A wait is followed for 60 s after the last event already scheduled, or for 8 times the longest
/// timeout or delay if that is more. View changes can extend this.
struct TrialRun: Sendable {
  enum Target: Hashable, Sendable {
    case goal(WaitGoal)
    /// One of the requests gets its result; `triedViews` view changes have not helped so far.
    case anyResult([RequestName], triedViews: Int)
    case allResults([RequestName])
    /// Each of the missing votes arrives, or their recipient moves to a later view.
    case votes(MissingVotes)
    case time(Instant)

    /// The nodes whose events can reach the target; nil if any can.
    fileprivate var nodes: [Principal]? {
      switch self {
      case .goal(let goal): goal.node.map { [$0] }
      case .anyResult(let names, _), .allResults(let names):
        names.map { .client($0.client) }.uniqued()
      case .votes, .time: nil
      }
    }
  }

  struct Result: Sendable {
    enum Ending: Sendable {
      case reachedTarget
      /// No event is left.
      case idle
      /// The time that the timeouts and delays call for has passed.
      case outOfTime
      /// The event limit came first, or a command was rejected.
      case undecided
    }

    var ending: Ending = .undecided
    /// Whether the event limit ended the run while later view changes could still have helped.
    var hasReachedLimit: Bool = false
    var time: Instant
    var view: View = View(0)
    var timeouts: [Forecast.Timeout] = []
    var retryTime: Instant?
    /// Whether a timer has expired or a delayed message has arrived.
    var hasWaited: Bool = false
    var voters: [ReplicaID] = []
  }

  private var world: World
  private let target: Target
  private var result: Result
  private let longestDelay: Duration
  /// The time before which the run decides nothing.
  private var minimumEnd: Instant
  private var end: Instant
  private var eventsLeft: Int

  init(
    from start: World, after commands: [Command] = [], healing linkFaults: [Command] = [],
    towards target: Target
  ) {
    var world: World = start.unobservedCopy
    for fault in linkFaults { world.healLinkFault(fault) }
    let areAccepted: Bool = commands.allSatisfy { (try? world.perform($0)) != nil }
    let replicaCount: Int = world.cluster.replicaCount
    (self.world, self.target, result) = (world, target, Result(time: world.now))
    eventsLeft = areAccepted ? 20_000 + 250 * replicaCount * replicaCount : 0
    longestDelay = world.longestLinkDelay
    let longestWait: Duration = max(
      longestDelay, world.settings.viewChangeTimeout, world.settings.clientTimeout)
    let lastDue: Instant =
      (world.inFlight.compactMap(\.due) + world.pendingTimers.map(\.due)).max() ?? world.now
    minimumEnd =
      switch target {
      case .goal, .anyResult, .allResults: lastDue + max(.seconds(60), longestWait.doubled(3))
      case .votes: world.now + longestWait.doubled(2)
      case .time(let time): time
      }
    end = minimumEnd
  }

  /// Runs at most `budget` events and subtracts them; returns nil if the run is unfinished.
  mutating func advance(budget: inout Int) -> Result? {
    if hasReachedTarget { return finish(.reachedTarget) }
    let nodes: [Principal]? = target.nodes
    while budget > 0 {
      // Most events need no inspection, and the simulator's own loop is much faster.
      if result.hasWaited, let nodes {
        let count: Int = world.processEvents(
          notAt: nodes, dueBy: end, maxEvents: min(budget, eventsLeft))
        (budget, eventsLeft, result.time) = (budget - count, eventsLeft - count, world.now)
      }
      guard eventsLeft > 0 else {
        result.hasReachedLimit = true
        return finish(result.time < minimumEnd ? .undecided : .outOfTime)
      }
      guard let event = world.nextEvent, let due = event.due else { return finish(.idle) }
      guard due <= end else {
        result.time = end
        return finish(.outOfTime)
      }
      (budget, eventsLeft, result.time) = (budget - 1, eventsLeft - 1, max(due, result.time))
      process(event, waitingAt: nodes?.first)
      if nodes?.contains(where: { $0 == event.node }) ?? true, hasReachedTarget {
        return finish(.reachedTarget)
      }
    }
    return nil
  }

  private var hasReachedTarget: Bool {
    switch target {
    case .goal(let goal): goal.isMet(in: world)
    case .anyResult(let names, _): names.contains { world.hasResult($0) }
    case .allResults(let names): names.allSatisfy { world.hasResult($0) }
    case .votes(let votes):
      result.voters.count == votes.senders.count || votes.areObsolete(in: world)
    case .time: false
    }
  }

  private mutating func process(_ event: PendingEvent, waitingAt node: Principal?) {
    switch event {
    case .delivery(let envelope):
      if !result.hasWaited { result.hasWaited = world.configuration.isDelayed(envelope) }
      if case .votes(let votes) = target, let voter = votes.voter(of: envelope, in: world),
        !result.voters.contains(voter)
      {
        result.voters.append(voter)
      }
    case .alarm(let timer):
      result.hasWaited = true
      if timer.name == .retry, timer.owner == node {
        result.retryTime = result.retryTime ?? result.time
      }
      if timer.name == .viewChange, case .replica(let id) = timer.owner {
        return processTimeout(of: id)
      }
    case .load: result.hasWaited = true
    }
    world.processOneEvent()
  }

  private mutating func processTimeout(of id: ReplicaID) {
    let view: View = world.summary(of: id).view
    let previousTimeout: Duration = world.currentTimeout(of: id)
    world.processOneEvent()
    let nextView: View = world.summary(of: id).view
    guard nextView > view else { return }
    result.timeouts.append(
      Forecast.Timeout(replica: id, view: view, nextView: nextView, time: result.time))
    // View changes can help until every replica has had its turn as primary, and the timeout has
    // outgrown the delays (§4.5.2).
    let timeout: Duration = world.currentTimeout(of: id)
    var viewCount: Int = Set(result.timeouts.map(\.view)).count
    switch target {
    case .votes, .time: return
    case .anyResult(_, let triedViews): viewCount += triedViews
    case .goal, .allResults: break
    }
    let nextEnd: Instant = result.time + timeout.doubled(2)
    if timeout > previousTimeout, timeout < longestDelay.doubled(3) {
      (end, minimumEnd) = (max(end, nextEnd), max(minimumEnd, nextEnd))
    } else if viewCount <= world.cluster.replicaCount {
      end = max(end, nextEnd)
    }
  }

  private mutating func finish(_ ending: Result.Ending) -> Result {
    (result.ending, result.view) = (ending, world.clusterView.view)
    return result
  }
}

extension PendingEvent {
  fileprivate var node: Principal? {
    switch self {
    case .delivery(let envelope): envelope.to
    case .alarm(let timer): timer.owner
    case .load: nil
    }
  }
}

extension World {
  fileprivate func hasResult(_ name: RequestName) -> Bool {
    let client: Client = clients[name.client.index]
    return client.outstandingRequest == nil || client.hasResult(for: name.timestamp)
  }

  fileprivate var longestLinkDelay: Duration {
    networkFaults.reduce(configuration.mostLatency) { longest, fault in
      switch fault.command {
      case .delay(_, let duration), .jitter(_, let duration), .timeout(_, let duration):
        max(longest, duration)
      default: longest
      }
    }
  }
}
