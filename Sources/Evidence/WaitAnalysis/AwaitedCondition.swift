internal import CrashTolerant
package import PBFT
package import Simulation

/// A condition that the cluster is waiting for, such as a quorum of votes; progress towards it can
/// be measured after each event.
package enum AwaitedCondition: Hashable, Sendable {
  /// A quorum of matching votes at a replica.
  ///
  /// The wait is abandoned if the replica leaves the given view, unless the votes are CHECKPOINTs.
  case votes(Message.Kind, SequenceNumber, View, at: ReplicaID)
  /// Enough matching DECIDED messages, in which other replicas report the sequence number as
  /// committed.
  case decidedMessages(SequenceNumber, at: ReplicaID)
  /// A sequence number reaching a stage, such as prepared or executed, at a replica.
  case stageReached(Milestone, SequenceNumber, at: ReplicaID)
  case proposal(SequenceNumber, View, at: ReplicaID)
  case request(RequestName, View, at: ReplicaID)
  /// Enough matching replies to a request.
  case replies(RequestName)
  /// The client's acceptance of a result.
  case result(RequestName)
  /// The expiry of a view-change timer.
  case timeout
  /// The expiry of a view-change timer while the primary is faulty.
  ///
  /// Unlike `timeout`, this condition reports progress whenever a backup accepts a PRE-PREPARE or
  /// NEW-VIEW from that primary.
  case timeoutUnderFaultyPrimary(ReplicaID, View)
  /// Enough VIEW-CHANGEs (PBFT), DO-VIEW-CHANGEs (VR) or PROMISEs (Multi-Paxos) at a replica.
  case viewChanges(View, at: ReplicaID, need: Int)
  /// VIEW-CHANGE-ACKs for the VIEW-CHANGE of one replica, or of any replica if `of` is nil.
  case acknowledgements(View, of: ReplicaID?, at: ReplicaID)
  /// The replica enters the view, by sending or accepting its NEW-VIEW.
  case newView(View, at: ReplicaID)
  case replicasInView(View, need: Int)

  /// The progress of a wait; `pending` carries a count, such as the votes received so far.
  enum Status: Equatable {
    case pending(Int)
    case done
    /// The replica has left the view in which it was waiting, or has stepped down as leader.
    case abandoned
  }

  /// The replica or client that is waiting; nil if events at several nodes can fulfil the
  /// condition.
  package var node: Principal? {
    switch self {
    case .votes(_, _, _, let id), .decidedMessages(_, let id), .stageReached(_, _, let id),
      .proposal(_, _, let id), .request(_, _, let id), .viewChanges(_, let id, _),
      .acknowledgements(_, _, let id), .newView(_, let id):
      .replica(id)
    case .replies(let name), .result(let name): .client(name.client)
    case .timeout, .timeoutUnderFaultyPrimary, .replicasInView: nil
    }
  }

  /// Returns the progress towards this condition just after the cluster has processed `event`.
  func status(in world: World, after event: PendingEvent?) -> Status {
    switch self {
    case .votes(.checkpoint, let n, _, let id): return world.checkpointWaitStatus(n, at: id)
    case .votes(let kind, let n, let view, let id):
      if world.lastExecuted(of: id) >= n { return .done }
      return world.isActive(id, in: view) ? world.voteWaitStatus(kind, n, at: id) : .abandoned
    case .decidedMessages(let n, let id):
      let decisions: [Decided] =
        world.pbftReplica(id)?.forwardedDecisions.filter { $0.sequence == n } ?? []
      let matchingCount: Int =
        decisions.map { decision in decisions.count { $0.digest == decision.digest } }.max() ?? 0
      return world.lastExecuted(of: id) >= n ? .done : .pending(matchingCount)
    case .stageReached(let milestone, let n, let id):
      return world.lastExecuted(of: id) >= n || world.hasReached(milestone, n, at: id)
        ? .done : .pending(0)
    case .proposal(let n, let view, let id):
      guard world.isActive(id, in: view) else { return .abandoned }
      let isProposed: Bool =
        world.pbftReplica(id).map { $0.log[n]?.prePrepare != nil }
        ?? (world.logRow(at: n, of: id) != nil)
      return isProposed || world.lastExecuted(of: id) >= n ? .done : .pending(0)
    case .request(let name, let view, let id):
      guard world.isActive(id, in: view) else { return .abandoned }
      return world.hasReceived(name, at: id, by: event) ? .done : .pending(0)
    case .replies(let name), .result(let name):
      let client: Client = world.clients[name.client.index]
      guard client.outstandingRequest?.timestamp == name.timestamp else { return .done }
      let matchingReplyCounts: [Int] = client.replies.map {
        client.replyGroup(of: $0, among: client.replies).replies.count
      }
      return .pending(self == .result(name) ? 0 : matchingReplyCounts.max() ?? 0)
    case .timeout: return world.hasTimedOut(by: event) ? .done : .pending(0)
    case .timeoutUnderFaultyPrimary(let primary, let view):
      return world.hasTimedOut(by: event)
        ? .done : .pending(world.backupActivityCount(under: primary, in: view))
    case .viewChanges(let view, let id, let requiredCount):
      let viewChangeCount: Int = world.viewChangeCount(for: view, at: id)
      return viewChangeCount >= requiredCount
        ? .done : world.status(entering: view, at: id, have: viewChangeCount)
    case .acknowledgements(let view, let viewChangeSender, let id):
      let acks: [ViewChangeAck] = world.pbftReplica(id)?.acknowledgements ?? []
      let ackCount: Int = acks.count {
        $0.view == view && $0.subject == viewChangeSender ?? $0.subject
      }
      return world.status(entering: view, at: id, have: ackCount)
    case .newView(let view, let id):
      let bufferedCount: Int =
        world.pbftReplica(id)?.unconfirmedNewViews.count { $0.view == view } ?? 0
      return world.status(entering: view, at: id, have: bufferedCount)
    case .replicasInView(let view, let requiredCount):
      let activeCount: Int = world.members.replicas.count {
        !world.isCrashed($0) && world.isActive($0, in: view)
      }
      return activeCount >= requiredCount ? .done : .pending(activeCount)
    }
  }
}

extension World {
  fileprivate func isActive(_ id: ReplicaID, in view: View) -> Bool {
    viewStatus(of: id) == ViewStatus(view, isActive: true)
  }

  fileprivate func status(entering view: View, at id: ReplicaID, have: Int)
    -> AwaitedCondition.Status
  {
    if isActive(id, in: view) { return .done }
    return viewStatus(of: id)?.view ?? view > view ? .abandoned : .pending(have)
  }

  fileprivate func voteWaitStatus(_ kind: Message.Kind, _ n: SequenceNumber, at id: ReplicaID)
    -> AwaitedCondition.Status
  {
    guard let replica = pbftReplica(id) else {
      // Checking the ballot is not enough: a Multi-Paxos leader that steps down keeps its ballot,
      // but stops counting votes.
      guard isLeading(id) else { return .abandoned }
      let firstUnreachedPhase: NodeSummary.Cell? = logRow(at: n, of: id)?.cells.first {
        $0 != .reached
      }
      return if case .tally(let voteCount, _)? = firstUnreachedPhase { .pending(voteCount) } else {
        .done
      }
    }
    guard replica.phase(of: n) < (kind == .prepare ? .prepared : .committed) else { return .done }
    let slot: Slot? = replica.log[n]
    return .pending(
      (kind == .prepare
        ? slot?.matchingPrepareCount(in: replica.settings) : slot?.matchingCommitCount())
        ?? 0)
  }

  fileprivate func checkpointWaitStatus(_ n: SequenceNumber, at id: ReplicaID)
    -> AwaitedCondition.Status
  {
    guard let replica = pbftReplica(id), replica.lowWatermark < n else { return .done }
    let digest: Digest? = replica.ownCheckpoints.first { $0.sequence == n }?.digest
    return .pending(replica.checkpoints.count { $0.sequence == n && $0.digest == digest })
  }

  fileprivate func viewChangeCount(for view: View, at id: ReplicaID) -> Int {
    guard let replica = pbftReplica(id) else {
      guard viewStatus(of: id)?.view == view else { return 0 }
      return viewstampedReplica(id)?.doViewChanges.count ?? paxosReplica(id)?.promises.count ?? 0
    }
    // The primary needs VIEW-CHANGEs for exactly this view; a backup also counts those for higher
    // views (§4.5.2).
    let isPrimary: Bool = id == settings(of: view).primary(of: view)
    return replica.viewChanges.count { isPrimary ? $0.view == view : $0.view >= view }
  }

  fileprivate func hasReceived(_ name: RequestName, at id: ReplicaID, by event: PendingEvent?)
    -> Bool
  {
    if let replica = pbftReplica(id) {
      return replica.waitingRequests.contains { RequestName($0.request) == name }
        || replica.state.replies[name.client]?.hasExecuted(name.timestamp) == true
    }
    guard case .delivery(let envelope)? = event, case .request(let request) = envelope.message
    else {
      return false
    }
    return RequestName(request) == name && !isCrashed(id)
  }

  fileprivate func hasTimedOut(by event: PendingEvent?) -> Bool {
    guard case .alarm(let timer)? = event, timer.name == .viewChange, !timer.isTwin,
      case .replica(let id) = timer.owner
    else { return false }
    return viewStatus(of: id)?.isActive == false
  }

  /// Returns a number that grows whenever a backup enters the primary's view or accepts one of its
  /// proposals.
  fileprivate func backupActivityCount(under primary: ReplicaID, in view: View) -> Int {
    members.replicas.filter { $0 != primary && isActive($0, in: view) }.compactMap(pbftReplica)
      .reduce(0) {
        sum, replica in
        sum + 1 + replica.lowWatermark.number + replica.log.slots.count { $0.prePrepare != nil }
      }
  }
}
