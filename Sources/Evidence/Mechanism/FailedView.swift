package import PBFT
package import Simulation

/// The timeouts that end a view, and what the first of them has waited for.
package struct FailedView: Sendable {
  /// A client's resend that has started the timers.
  package struct Resend: Sendable {
    package let client: ClientID
    /// The time since it first sent the request.
    package let wait: Duration
  }

  /// Replicas whose timers expire at about the same time.
  package struct Group: Sendable {
    package let replicas: [ReplicaID]
    /// The last of those expiries.
    package let end: TraceEvent
  }

  package let view: View
  package let timer: TimerRun
  /// In the order of time; never empty.
  package let groups: [Group]
  /// Whether the first group consists of all the correct backups, and of more than one.
  package let areAllBackups: Bool
  /// The replicas that complete the next view's quorum without a timeout of their own (§4.5.2).
  package internal(set) var joiners: [ReplicaID] = []
  /// Set only if all the timers have started together.
  package internal(set) var resend: Resend?
  package internal(set) var obstacle: Obstacle?
  /// A repair that removes the obstacle only after the first group has left the view.
  package internal(set) var lateRepair: Command?
}

/// A delayed message that a view-change timer has not left enough time for.
package struct LateMessage: Hashable, Sendable {
  package let kind: Message.Kind
  package let sender: Principal
  package let recipient: ReplicaID
  package let arrival: Instant
  /// When the recipient's timer expires.
  package let expiry: Instant
}

extension MechanismBuilder {
  /// Returns the first few views that timers have ended within some steps.
  func failedViews(in steps: ClosedRange<Int>) -> [FailedView] {
    let timeouts: [(view: View, timer: TimerRun)] = timeline.timeouts.filter {
      steps.contains($0.timer.end.step)
    }
    return timeouts.grouped(by: \.view).prefix(3).compactMap { group in
      let next: QuorumOverlap.Quorum? = outcome.votes.viewStarts.first {
        $0.quorum.view >= group[0].view
      }?.quorum
      // A timeout that comes after the next view has started, or that it has not heard of, decides nothing.
      let timers: [TimerRun] = group.map(\.timer).filter { $0.end.step <= next?.step ?? .max }
      let heard: [TimerRun] = timers.filter { next?.members.contains($0.replica) ?? true }
      guard let first = (heard + timers).first else { return nil }
      var failed: FailedView = failedView(endedBy: timers.filter { $0.end.step >= first.end.step })
      if let next, next.view == group[0].view, timers.count < next.members.count,
        world.supports(.certificates)
      {
        let timedOut: [Principal] = [true, false].flatMap {
          outcome.report[.timeout(next.view, isForced: $0)]?.nodes ?? []
        }
        failed.joiners = next.members.filter {
          !timedOut.contains(.replica($0)) && !world.isFaulty($0)
        }
      }
      return failed
    }
  }

  private func failedView(endedBy timers: [TimerRun]) -> FailedView {
    let first: TimerRun = timers[0]
    let before: World = history.world(at: first.end.step - 1)
    let view: View = before.summary(of: first.replica).view
    var groups: [FailedView.Group] = []
    for timer in timers {
      var replicas: [ReplicaID] = [timer.replica]
      if let last = groups.last, timer.end.time <= last.end.time + before.configuration.shortestWait
      {
        replicas += groups.removeLast().replicas
      }
      groups.append(FailedView.Group(replicas: replicas.sorted(), end: timer.end))
    }
    let resend: FailedView.Resend? = resend(starting: first)
    let startAlike: Bool = groups.count == 1 && timers.allSatisfy { $0.timeout == first.timeout }
    let backups: [ReplicaID] = before.correctReplicas.filter {
      $0 != before.settings(of: view).primary(of: view)
    }
    return FailedView(
      view: view, timer: first, groups: groups,
      areAllBackups: backups.count > 1 && groups[0].replicas == backups,
      resend: startAlike ? resend : nil, obstacle: obstacle(before: first, in: before))
  }

  private func resend(starting timer: TimerRun) -> FailedView.Resend? {
    guard let client = timer.client else { return nil }
    let earlier: [TraceEvent] = timeline.requests.filter {
      $0.key.client == client && $0.value.time <= timer.start
    }.map(\.value)
    guard let sent = earlier.max(by: { $0.step < $1.step }) else { return nil }
    let resend: TraceEvent? = timeline.clientResends.last {
      $0.kind.participant == .client(client) && $0.step > sent.step
        && $0.time <= timer.start
    }
    guard let resend, timer.start <= resend.time + world.configuration.mostLatency else {
      return nil
    }
    return FailedView.Resend(client: client, wait: resend.time.duration(since: sent.time))
  }

  private func obstacle(before timer: TimerRun, in before: World) -> Obstacle? {
    if let obstacle = Obstacle(toWholeClusterIn: before) ?? Obstacle(leftViewIn: before) {
      return obstacle
    }
    if let late = lateMessage(for: timer, in: before) { return .lateMessage(late) }
    let name: ReplicationProtocol = world.settings.protocol
    let hasLeaderCrashed: Bool = faults[decisiveFaults].contains {
      $0.isInForce && $0.crashPoint == .afterSending(name.proposalKind)
    }
    let isUndecided: Bool = before.machines.allSatisfy {
      before.lastExecuted(of: $0) <= before.lastExecuted(of: timer.replica)
    }
    if name.toleratesOnlyCrashes, hasLeaderCrashed, isUndecided,
      before.summary(of: timer.replica).isActive
    {
      return .nobodyCountsVotes
    }
    guard let wait = Diagnosis(ofTimeoutIn: before).waits.first else { return nil }
    guard wait.isUnderWay else {
      return Obstacle(gapAt: timer.replica, in: before) ?? Obstacle(wait, in: before)
    }
    // After a fault, a request can be under way at a timeout that is long enough by itself.
    let isShort: Bool = decisiveFaults.isEmpty || timer.timeout < world.settings.viewChangeTimeout
    return isShort ? .shortTimeout(timer.timeout) : nil
  }

  /// Finds the delayed message that the replica needs next, or else a proposal that has only just arrived.
  private func lateMessage(for timer: TimerRun, in before: World) -> LateMessage? {
    let replica: ReplicaSummary = before.summary(of: timer.replica)
    let name: ReplicationProtocol = before.settings.protocol
    let n: SequenceNumber = replica.lastExecuted.next
    func isAwaited(_ message: Message, at recipient: Principal) -> Bool {
      recipient == .replica(replica.id) && message.view == replica.view
        && (!replica.isActive || message.sequence == n)
    }
    func late(_ message: Message, _ sender: Principal, _ arrival: Instant) -> LateMessage {
      LateMessage(
        kind: message.kind, sender: sender, recipient: replica.id, arrival: arrival,
        expiry: timer.end.time)
    }
    guard faults[matteringFaults].contains(where: { $0[.delayed] != nil }) else { return nil }
    for copy in timeline.lateArrivals
    where isAwaited(copy.message, at: copy.to) && copy.message.kind == name.proposalKind {
      let isRecent: Bool = timer.end.time <= copy.event.time + before.configuration.shortestWait
      if copy.event.step < timer.end.step, isRecent {
        return late(copy.message, copy.from, copy.event.time)
      }
      break
    }
    let kind: Message.Kind? = before.nextKindNeeded(by: replica)
    return before.inFlight.filter {
      $0.message.kind == kind && isAwaited($0.message, at: $0.to)
        && delayedMessageIDs.contains($0.id)
    }.compactMap { envelope in envelope.due.map { late(envelope.message, envelope.from, $0) } }
      .min { $0.arrival < $1.arrival }
  }
}

extension World {
  fileprivate func nextKindNeeded(by replica: ReplicaSummary) -> Message.Kind? {
    let n: SequenceNumber = replica.lastExecuted.next
    guard replica.isActive else { return settings.protocol.viewChangeKinds.last }
    if digest(at: n, of: replica.id) == nil { return settings.protocol.proposalKind }
    return supports(.certificates) && !hasReached(.prepared, n, at: replica.id) ? .prepare : .commit
  }
}
