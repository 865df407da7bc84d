package import PBFT
package import Simulation

/// Decides when a run is over, for an outcome, its replays and a comparison of settings alike.
struct EndRule: Sendable {
  enum End: Equatable {
    /// The requests have their results, and the replicas have nothing left to do.
    case atRest
    /// The requests have their results, and whatever is left to do makes no progress.
    case answered
    /// A request has made no progress for this long; nil if no event is left.
    case stalled(for: Duration?)
  }

  /// No run counts as stalled before this time.
  var earliestEnd: Instant
  /// How long a run may go on without progress once every request has its result; nil for `stallTime`.
  var timeAfterResults: Duration?

  /// Returns the time at which the run ends, unless it makes progress before.
  func deadline(after progress: RunProgress, in world: World) -> Instant {
    let shorterTime: Duration? = progress.requests.isComplete ? timeAfterResults : nil
    let time: Duration = min(shorterTime ?? world.stallTime, world.stallTime)
    return max(progress.lastAdvance.time + time, earliestEnd)
  }

  /// Returns nil if the run goes on.
  func end(of progress: RunProgress, in world: World, isAnswered: Bool) -> End? {
    if isAnswered, world.hasSettled(upTo: progress.lastSequence) { return .atRest }
    guard let due = world.nextEvent?.due else { return isAnswered ? .answered : .stalled(for: nil) }
    let deadline: Instant = deadline(after: progress, in: world)
    guard due > deadline else { return nil }
    return isAnswered
      ? .answered : .stalled(for: deadline.duration(since: progress.lastAdvance.time))
  }
}

extension World {
  /// Whether no client waits, no message is about to arrive, and no view change is under way.
  package var isAtRest: Bool {
    !hasImminentMessage && clients.allSatisfy { $0.outstandingRequest == nil }
      && !clusterView.isChanging
  }

  var awaitsRegularViewChange: Bool {
    settings.rotationInterval != nil && pendingTimers.contains { $0.name == .rotate }
  }

  /// The longest timeout, if none grows (§4.5.2) and each expires before any message can arrive.
  ///
  /// Every view then fails like the one before, so that looking further ahead shows nothing new.
  var timeoutShorterThanAnyMessage: Duration? {
    guard rulesOff.contains(.backOff), supports(.certificates),
      let longest = members.replicas.map(currentTimeout).max(), longest < configuration.leastLatency
    else { return nil }
    return longest
  }

  /// The least time without progress after which a run counts as stalled.
  var stallTime: Duration {
    guard let timeout = timeoutShorterThanAnyMessage else { return OutcomeTrial.stallTime }
    // That leaves time for dozens of views, and for the client's resends.
    return max(timeout.doubled(6), settings.clientTimeout.doubled(2), .seconds(1))
  }

  /// Returns whether the correct replicas have executed `sequence`, and have nothing left to do.
  fileprivate func hasSettled(upTo sequence: SequenceNumber) -> Bool {
    let isLoaded: Bool = loadInterval != nil
    guard replicas(behind: sequence).isEmpty, isLoaded || !hasImminentMessage else { return false }
    return isLoaded
      || isAtRest && !awaitsRegularViewChange && replicaGoal(in: clusterView) == nil
        && inFlight.allSatisfy(\.isHeld)
        && (settings.idleInterval != nil || !pendingTimers.contains { $0.name == .viewChange })
  }

  /// The requests that clients have sent or queued, and that have no result yet.
  var pendingRequests: [RequestName] {
    clients.flatMap { client in
      client.unansweredRequests.map { RequestName($0) }
        + client.queue.indices.map {
          RequestName(client.id, Timestamp(client.lastTimestamp.number + $0 + 1))
        }
    }
  }
}

extension TrialRun {
  /// Creates the look-ahead that decides whether a run without progress has stalled.
  init(pastStallOf progress: RunProgress, in world: World) {
    let views: [View] = progress.viewStarts.filter { $0.event.step > progress.lastAdvance.step }
      .map(\.view)
    let startedCount =
      views.first.map { 1 + world.viewChangeCount(from: $0, to: progress.view) } ?? 0
    // A view can also be abandoned before it starts. The last one that was asked for may yet succeed.
    let asked = progress.viewRequests.filter { $0.step > progress.lastAdvance.step }.dropLast()
    let abandonedCount = world.settings.protocol.hasBallots ? 0 : asked.count
    self.init(
      from: world,
      towards: .anyResult(progress.requests.waiting, triedViews: max(startedCount, abandonedCount)))
  }
}

extension World {
  /// Counts the views after `first` up to `last`, or in Multi-Paxos the rounds.
  package func viewChangeCount(from first: View, to last: View) -> Int {
    if settings.protocol.hasBallots { return last.epoch - first.epoch }
    return last.numberInEpoch - (first.epoch == last.epoch ? first.numberInEpoch : 0)
  }
}
