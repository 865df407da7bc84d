import Evidence
import PBFT
import Simulation

/// Looks up the events behind the claims that need more than a line.
extension OutcomeClaimJudge {
  // MARK: Requests

  func holds(_ course: RequestCourse) -> Bool {
    let proposals = facts.proposals(of: course.name)
    return facts.sending(of: course.name)?.time == course.sendTime
      && facts.latency(of: course.name) == course.answer?.cost.latency
      && (course.digest == nil || proposals.contains { $0.digest == course.digest })
  }

  func holds(_ manner: OutcomeClaim.Manner, of course: RequestCourse) -> Bool {
    switch manner {
    case .inView(let view):
      return facts.acceptance(of: course.name).map { facts.upTo($0.step).view } == view
    case .withoutViewChange(let isFurther):
      return !hasViewChanged && isFurther == (facts.view > View(0))
    case .slowerThan(let usual):
      let clean = replay(where: \.isWorkload)
      let names = world.loadInterval == nil ? [course.name] : clean.requests
      return names.map(clean.latency).contains(usual)
        && usual < facts.latency(of: course.name) ?? usual
    }
  }

  func faresWorse(_ name: RequestName) -> Bool {
    guard let own = subject.flatMap(facts.latency) else { return false }
    return facts.latency(of: name).map { $0 > own } ?? true
  }

  /// Gives some of the run's commands at their times, and runs to the end of the outcome.
  func replay(where isKept: (Command) -> Bool) -> TraceFacts {
    var other = World(world.configuration)
    var events: [TraceEvent] = []
    func run(to time: Instant) {
      events += (try? other.perform(.run(time.duration(since: other.now)))) ?? []
    }
    for event in facts.events {
      guard case .command(let command) = event.kind, isKept(command) else { continue }
      if event.time > other.now { run(to: event.time) }
      events += (try? other.perform(command)) ?? []
    }
    run(to: world.now + .seconds(1))
    return TraceFacts(events, facts.settings)
  }

  // MARK: Faults

  func holds(_ fault: RunFault) -> Bool {
    guard
      (fault.commandEvents + [fault.repair].compactMap(\.self)).allSatisfy(facts.events.contains)
    else { return false }
    guard case .crash(let id) = fault.command, let point = fault.crashPoint, let subject else {
      return true
    }
    let before = facts.upTo(fault.commandEvents[0].step)
    let proposal = before.proposals(of: subject).first
    switch point {
    case .beforeProposing: return proposal == nil
    case .afterSending(let sending):
      let last = before.sent.filter { $0.sender == .replica(id) }.map(\.message).last {
        if case .reply(let reply) = $0 {
          return RequestName(reply.client, reply.timestamp) == subject
        }
        if facts.settings.protocol.viewChangeKinds.contains($0.kind) { return true }
        return $0.kind != .checkpoint && $0.kind != .status && $0.digest == proposal?.digest
          && $0.sequence != nil && $0.sequence == proposal?.sequence
      }
      return last?.kind == sending.kind
    }
  }

  // MARK: Votes

  /// The votes must have reached a replica whose reply the client has used, before the result.
  func isQuorumOfSubject(_ members: [ReplicaID], at holder: ReplicaID) -> Bool {
    guard let subject, let result = facts.acceptance(of: subject),
      case .observed(_, .accepted(_, _, let repliers)) = result.kind, repliers.contains(holder),
      Set(members).count == world.cluster.quorum
    else { return false }
    let before = facts.upTo(result.step)
    let proposals = before.proposals(of: subject)
    let kinds: [Message.Kind] =
      facts.settings.executesTentatively ? [.prePrepare, .prepare, .commit] : [.commit]
    let voters = before.held(by: holder).filter { vote in
      kinds.contains(vote.kind)
        && proposals.contains { $0.sequence == vote.sequence && $0.digest == vote.digest }
    }.map(\.author)
    return members.allSatisfy { $0 == holder || voters.contains(.replica($0)) }
  }

  func holds(_ need: QuorumNeed) -> Bool {
    let voters = world.machines.filter { !need.absent.contains($0) }
    let areDown = !need.areAbsentDown || facts.crashed.isSuperset(of: need.absent)
    return switch need.needed {
    case .all: areDown && voters.count == need.quorum
    case .oneOf(let ids): areDown && voters.count - ids.count < need.quorum
    }
  }

  func isLate(_ copy: TracedMessage) -> Bool {
    let id = copy.event.kind.messageWithID?.id
    let sending = facts.sent.first { $0.event.kind.messageWithID?.id == id }?.event
    return facts.events.contains(copy.event)
      && sending.map { copy.event.time > $0.time + world.configuration.leastLatency } == true
  }

  // MARK: Views

  /// A stalled cluster may have moved on, and a clause about an earlier view must then say so.
  func agreesWithHeader(_ obstacle: Obstacle, at step: Int, _ view: View?) -> Bool {
    guard subject.flatMap(facts.acceptance) == nil else { return true }
    switch obstacle {
    case .tooFewInView(_, let left, _), .primaryHasLeft(_, let left): return left >= facts.view
    default: return view != nil || facts.upTo(step).view == facts.view
    }
  }

  func holds(_ expiry: OutcomeClaim.Expiry, of ids: [ReplicaID], leaving view: View) -> Bool {
    let timeouts = ids.compactMap { id in
      facts.viewRequests.first { $0.replica == id && $0.view > view && $0.timer == .viewChange }
    }
    guard timeouts.count == ids.count else { return false }
    switch expiry {
    case .by(let time): return timeouts.map(\.event.time).max() == time
    case .afterResend(let timeout):
      let resends = subject.map { facts.resends(of: $0.client) } ?? []
      // Timers run up to 5% longer than their timeout.
      let slack = Duration(
        microseconds: timeout.microseconds / 20 + 3 * world.configuration.mostLatency.microseconds)
      return timeouts.allSatisfy { expiry in
        resends.contains {
          ($0.time + timeout...$0.time + timeout + slack).contains(expiry.event.time)
        }
      }
    }
  }

  func isLongestTimeout(_ timeout: Duration) -> Bool {
    let lengths = facts.events.compactMap { event -> Int? in
      guard case .timerSet(let node, .viewChange, let due) = event.kind,
        !facts.byzantine.contains(node)
      else { return nil }
      return due.microseconds - event.time.microseconds
    }
    return (timeout.microseconds...timeout.microseconds * 105 / 100).contains(lengths.max() ?? 0)
  }

  private func newViews(of view: View) -> [NewView] {
    facts.events.compactMap {
      if case .observed(_, .view(view, true, let entry)) = $0.kind { entry?.newView } else { nil }
    }
  }

  func voteCounts(starting view: View) -> [Int] { newViews(of: view).map(\.viewChanges.count) }

  func holds(_ fate: RequestFate, in view: View) -> Bool {
    newViews(of: view).contains { newView in
      let reporters = newView.viewChanges.filter {
        $0.preparedDigests.contains { $0.sequence == fate.sequence && $0.digest == fate.digest }
      }.map(\.replica)
      let isKept = newView.prePrepares.contains {
        $0.sequence == fate.sequence && $0.digest == fate.digest
      }
      return reporters.sorted() == fate.reporters && isKept == (fate.decision == .kept)
    }
  }

  // MARK: Lag and later traffic

  func lag(of id: ReplicaID, at time: Instant) -> Int {
    let past = TraceFacts(facts.events.filter { $0.time <= time }, facts.settings)
    let correct = world.machines.filter { !facts.byzantine.contains(.replica($0)) }
    return (correct.map(past.lastExecuted).max()?.number ?? 0) - past.lastExecuted(by: id).number
  }

  /// Returns the run with the traffic that follows the outcome.
  private func continued(until end: Instant) -> TraceFacts {
    var later = world
    let events = (try? later.perform(.run(end.duration(since: world.now)))) ?? []
    return TraceFacts(facts.events + events, facts.settings)
  }

  var laterLatencies: [Duration] {
    var sendTimes: [RequestName: Instant] = [:]
    return continued(until: world.now + .seconds(90)).events.compactMap { event in
      switch event.kind {
      case .observed(_, .requested(let request)): sendTimes[RequestName(request)] = event.time
      case .observed(.client(let id), .accepted(let timestamp, _, _)) where event.time > world.now:
        return sendTimes[RequestName(id, timestamp)].map(event.time.duration)
      default: break
      }
      return nil
    }
  }

  /// Looks for a sequence number that a replica executes well after the first, or never.
  func fallsBehindLater(_ id: ReplicaID) -> Bool {
    var first: [SequenceNumber: Instant] = [:]
    var own: [SequenceNumber: Instant] = [:]
    let end = world.now + .seconds(30)
    for event in continued(until: end).events where event.time > world.now {
      guard case .observed(let node, .executedBatch(let n, _)) = event.kind else { continue }
      first[n] = first[n] ?? event.time
      if node == .replica(id) { own[n] = event.time }
    }
    return first.contains { own[$0.key] ?? end > $0.value + world.configuration.shortestWait }
  }

  /// A view has failed if too few rotation timers have asked for the next one to make the others join.
  func failedViewCount(until end: Instant) -> Int {
    let later = continued(until: end)
    let requests = later.viewRequests
    return later.viewStarts.count { start in
      let timers = requests.filter { $0.view == start.view }.map(\.timer)
      let isRegular =
        timers.count { $0 == .rotate } >= world.cluster.weakQuorum
        || timers.contains(.rotate) && !timers.contains(.viewChange)
      return start.event.time > world.now && !isRegular
    }
  }
}
