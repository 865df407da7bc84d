package import PBFT

/// Follows the results, views and violations of a run, in the same way for the run and its replays.
package struct RunProgress: Sendable {
  package var requests: RequestTimes
  /// The highest sequence number at which a correct replica has executed a followed request.
  package private(set) var lastSequence: SequenceNumber
  /// The followed requests that a correct replica has executed, each with its sequence number.
  package private(set) var executed: [RequestName: SequenceNumber] = [:]
  /// The highest view that a correct replica had entered when the period began, and has entered now.
  package private(set) var firstView, view: View
  /// The views that view changes have started since the period began.
  package private(set) var viewStarts: [(view: View, event: TraceEvent)] = []
  /// The steps in which a correct replica first asked for each higher view, started or not.
  package private(set) var viewRequests: [(view: View, step: Int)] = []
  /// Includes those from before the period, because it can begin during one.
  package var regularChanges: RegularViewChanges = RegularViewChanges()
  /// The step of the latest command, result or execution of a followed request.
  package private(set) var lastAdvance: (step: Int, time: Instant)
  /// The first of the violations with the highest severity.
  package private(set) var violation: Violation?
  /// The step of that violation; zero if it was there at the start.
  package private(set) var violationStep: Int = 0

  /// Follows the requests that are sent from `start` to `end`, and the views from `start` on.
  package init(of world: World, from start: Instant, to end: Instant? = nil) {
    requests = RequestTimes(within: start...max(start, end ?? Instant(microseconds: .max)))
    lastSequence = world.correctReplicas.map(world.lastExecuted).max() ?? .zero
    view = world.clusterView.enteredView ?? View(0)
    (firstView, lastAdvance) = (view, (world.step, world.now))
    violation = world.violations.min { $0.invariant.severity > $1.invariant.severity }
  }

  /// The views of the period, started or not, that regular view changes have led to.
  package var regularViews: [View] { regularChanges.views.filter { $0 > firstView && $0 <= view } }

  /// The views that have started because the one before had failed.
  package var viewStartsAfterFailure: [(view: View, event: TraceEvent)] {
    viewStarts.filter { !regularChanges.leadTo($0.view) }
  }

  /// The period's first view that no regular view change has ended.
  package var firstViewThatMayFail: View {
    var candidate: View = firstView
    while regularChanges.leadTo(candidate.next) { candidate = candidate.next }
    return candidate
  }

  /// Adds the events of the step that led to `world`.
  package mutating func add(_ events: [TraceEvent], in world: World) {
    for event in events {
      requests.add(event)
      switch event.kind {
      case .command: lastAdvance = (event.step, event.time)
      case .violation(let new)
      where violation.map({ new.invariant.severity > $0.invariant.severity }) ?? true:
        (violation, violationStep) = (new, event.step)
      case .observed(.client(let id), .accepted(let timestamp, _, _))
      where requests.follows(RequestName(id, timestamp)):
        lastAdvance = (event.step, event.time)
      case .observed(.replica(let id), .view(let entered, true, _)) where entered > view:
        // A Paxos acceptor adopts a ballot before its owner has won the election.
        guard
          world.settings.protocol.hasBallots
            ? world.settings.primary(of: entered) == id : !world.isFaulty(id)
        else { break }
        view = entered
        if event.time < requests.period.lowerBound {
          firstView = view
        } else {
          viewStarts.append((view, event))
        }
      case .observed(.replica(let id), .view(let next, false, _)):
        if let action = NodeAction(event, in: events) { regularChanges.add(action, in: world) }
        if !world.isFaulty(id), next > viewRequests.last?.view ?? view {
          viewRequests.append((next, event.step))
        }
      case .observed(.replica(let id), let observation) where !world.isFaulty(id):
        add(observation, event)
      default: break
      }
    }
  }

  private mutating func add(_ observation: Observation, _ event: TraceEvent) {
    switch observation {
    case .executed(let n, _, let request, _, false):
      // A faulty client can have one request executed again and again.
      let name: RequestName = RequestName(request)
      guard requests.follows(name), executed[name] == nil else { return }
      (executed[name], lastSequence) = (n, max(lastSequence, n))
    case .executedBatch(let n, _) where n <= lastSequence: lastAdvance = (event.step, event.time)
    case .epoch(let members): view = max(view, View(0, in: members.epoch))
    default: break
    }
  }

  /// Runs and follows the events that are due by `end`, and appends them to `trace` if that is set.
  ///
  /// With `stopsAtPossibleEnd`, the goal is a violation or any step after which the run may have settled.
  package mutating func follow(
    _ world: inout World, dueBy end: Instant, maxEvents: Int, stopsAtPossibleEnd: Bool,
    trace: inout [TraceEvent]?
  ) -> World.StopReason {
    var (events, eventsLeft): ([TraceEvent], Int) = ([], maxEvents)
    while let due = world.nextDueTime, due <= end {
      guard eventsLeft > 0 else { return .reachedEventLimit }
      eventsLeft -= 1
      events.removeAll(keepingCapacity: true)
      _ = world.processNextEvent(&events)
      add(events, in: world)
      trace? += events
      guard stopsAtPossibleEnd else { continue }
      if violationStep == world.step
        || requests.isComplete && world.replicas(behind: lastSequence).isEmpty
          && (world.load != nil || !world.hasImminentMessage)
      {
        return .reachedGoal
      }
    }
    return .noEventDue
  }
}

extension World {
  /// Returns the running, correct replicas that have not executed `sequence`.
  package func replicas(behind sequence: SequenceNumber) -> [ReplicaID] {
    members.replicas.filter { lastExecuted(of: $0) < sequence && !countsAsFaulty($0) }
  }
}

extension Invariant {
  package enum Severity: Comparable, Sendable {
    /// A step of the safety proof fails, which clients need never notice.
    case lemma
    /// The service behaves wrongly.
    case service
    /// Correct replicas execute different requests.
    case fork
  }

  package var severity: Severity {
    self == .agreement ? .fork : isProtocolIndependent ? .service : .lemma
  }
}
