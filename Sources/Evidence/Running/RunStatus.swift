package import PBFT
package import Simulation

/// What is happening to a running cluster, as facts that last long enough to be read.
///
/// It depends only on the step, and not on how the user got there.
package struct RunStatus: Sendable {
  /// The replicas that have asked for a view which has not started.
  package struct ViewChange: Sendable {
    package let view: View
    /// Those with the same trigger as the first.
    package let askers: [ReplicaID]
    /// Those that have asked only because others did (§4.5.2).
    package let joiners: [ReplicaID]
    package let trigger: MajorEvent.Trigger
    package let areAllBackups: Bool
    /// The VIEW-CHANGEs at the next primary; nil in VR and Multi-Paxos, or if that replica is faulty.
    package let voteCount: Int?
  }

  package enum Stage: Sendable {
    /// No request is overdue, and nothing of note has happened lately.
    case serving
    /// The latest event of note; while a request is overdue, only a new view or a state transfer.
    case after(MajorEvent)
    case checkpoint(MajorEvent, discarded: ClosedRange<SequenceNumber>?)
    /// A request is overdue, and its client has not resent it yet.
    case beforeResend(ClientID)
    /// The client has resent the request, and these replicas run their view-change timers (§4.4).
    case resent(ClientID, timers: [ReplicaID])
    case viewChange(ViewChange)
    case fetchingState(ReplicaID, SequenceNumber)
  }

  /// A correct replica that lacks requests which the cluster has executed.
  package struct Lag: Sendable {
    package let replica: ReplicaID
    package let count: Int
    package let wait: Wait?
  }

  /// The request that has waited longest, if something holds it up or it takes longer than usual.
  package let overdueRequest: RequestName?
  package let stage: Stage
  /// What keeps the whole cluster from serving that request.
  package let obstacle: Obstacle?
  /// Found only while no request is overdue.
  package let lag: Lag?

  /// `wait` is that of the request which has waited longest.
  package init(of world: World, _ log: MessageDiagramLog, wait: Wait?) {
    let finder = RunStageFinder(
      world: world, events: log.majorEvents.prefix { $0.step <= log.step })
    guard let open = world.oldestOpenRequest, world.isOverdue(open, wait) else {
      overdueRequest = nil
      stage = finder.stageWithoutWait
      obstacle = nil
      lag = world.greatestLag
      return
    }
    overdueRequest = open.name
    stage = finder.stage(ofWaitFor: open)
    obstacle = Obstacle(toWholeClusterIn: world) ?? world.shortageOfVoters
    lag = nil
  }
}

extension World {
  /// Whether a client has resent a request for which it still waits.
  package var hasResentRequest: Bool {
    clients.contains { $0.outstandingRequest != nil && $0.retryCount > 0 }
  }

  /// Returns whether the low watermark of every running, correct member has reached `n` (§4.3).
  package func haveAllDiscarded(upTo n: SequenceNumber) -> Bool {
    correctReplicas.compactMap(pbftReplica).allSatisfy { $0.lowWatermark >= n }
  }

  fileprivate func isOverdue(_ request: OpenRequest, _ wait: Wait?) -> Bool {
    let isHeldUp = wait.map { !$0.causes.isEmpty } ?? false
    return isHeldUp || hasResentRequest
      || now > request.sendTime + configuration.longestNormalLatency
  }

  /// Finds that crashed and Byzantine replicas together leave too few votes.
  fileprivate var shortageOfVoters: Obstacle? {
    let voters = members.replicas.filter {
      !isCrashed($0) && fault(of: $0, blocking: .commit, to: nil) == nil
    }
    let quorum = settings.voteThresholds.quorum
    return voters.count < quorum ? .tooFewVoters(voters, quorum: quorum) : nil
  }

  fileprivate var greatestLag: RunStatus.Lag? {
    let front = lastExecutedByCluster
    guard let id = replicas(behind: front).min(by: { lastExecuted(of: $0) < lastExecuted(of: $1) })
    else { return nil }
    let log = ReplicaLog(id, in: self, executedByCluster: front, clusterView: clusterView)
    guard case .behind(let count) = log.status else { return nil }
    let diagnosis = Diagnosis(.goal(.phase(.executed, log.lastExecuted.next, at: id)), of: self)
    return RunStatus.Lag(replica: id, count: count, wait: diagnosis.waits.first)
  }
}
