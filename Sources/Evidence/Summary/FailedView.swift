package import PBFT
internal import Simulation

/// The timeouts that end a view, and what the first of them has waited for.
struct FailedView: Sendable {
  /// A client's resend that has started the timers.
  struct Resend: Sendable {
    let client: ClientID
    /// The time since it first sent the request.
    let wait: Duration
  }

  let view: View
  /// The replicas whose timers expire before the next view starts.
  let replicas: [ReplicaID]
  /// Whether those are all the backups, and more than one.
  let areAllBackups: Bool
  /// The timeout of the first timer.
  let timeout: Duration
  let lastExpiry: Instant
  /// Set only if all the timers have started together.
  let resend: Resend?
  /// The step before the first expiry, after which the obstacle is there.
  let step: Int
  let obstacle: Obstacle?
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

extension SummaryBuilder {
  /// Returns the views in which timers have expired within some steps.
  func endedViews(in steps: ClosedRange<Int>) -> [View] {
    timeline.timeouts.filter { steps.contains($0.end.step) }.map(\.view).uniqued().sorted()
  }

  func failedView(_ view: View, before lastStep: Int) -> FailedView? {
    let next: QuorumOverlap.Quorum? = outcome.votes.viewStarts.first { $0.quorum.view > view }?
      .quorum
    // A timeout that comes after the next view has started, or that it has not heard of, decides nothing.
    let all: [TimerRun] = timeline.timeouts.filter {
      $0.view == view && $0.end.step <= min(next?.step ?? .max, lastStep)
    }
    // A timeout that the user has shortened says nothing about why the other timers expire.
    let usual: [TimerRun] = all.filter { $0.timeout >= world.settings.viewChangeTimeout }
    let timers: [TimerRun] = usual.isEmpty ? all : usual
    let heard: TimerRun? = timers.first { next?.members.contains($0.replica) ?? true }
    guard let first = heard ?? timers.first, let last = timers.last else { return nil }
    let before: World = history.world(at: first.end.step - 1)
    let replicas: [ReplicaID] = timers.filter { $0.end.step >= first.end.step }.map(\.replica)
      .uniqued().sorted()
    let backups: [ReplicaID] = before.members.replicas.filter {
      $0 != before.settings(of: view).primary(of: view)
    }
    let startAlike: Bool =
      last.end.time <= first.end.time + before.configuration.shortestWait
      && timers.allSatisfy { $0.timeout == first.timeout }
    return FailedView(
      view: view, replicas: replicas, areAllBackups: backups.count > 1 && replicas == backups,
      timeout: first.timeout, lastExpiry: last.end.time,
      resend: startAlike ? resend(starting: first) : nil, step: before.step,
      obstacle: obstacle(before: first, in: before))
  }

  private func resend(starting timer: TimerRun) -> FailedView.Resend? {
    guard let client = timer.client else { return nil }
    let earlier: [TraceEvent] = outcome.report.requestLog.sendings.filter {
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
      guard case .afterSending(let sending)? = $0.crashPoint else { return false }
      return $0.isInForce && sending.kind == name.proposalKind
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
