internal import PBFT
internal import Simulation

/// Finds the stage of a running cluster, from its state and its recent major events.
struct RunStageFinder {
  struct Stage {
    let headline: RunClaim
    var details: [RunClaim] = []
    /// The step of the event that the headline reports, if it is news.
    var newsStep: Int?
  }

  private let world: World
  private let events: ArraySlice<MajorEvent>
  private let requests: RequestIndex
  private let focus: RequestFocus
  /// The wait of the request in focus.
  private let wait: Wait?
  private let news: (claim: RunClaim, event: MajorEvent)?

  init(
    _ world: World, _ log: MessageDiagramLog, _ diagnosis: Diagnosis, _ focus: RequestFocus,
    _ position: RunStatus.NewsPosition
  ) {
    self.world = world
    self.focus = focus
    events = log.majorEvents.prefix { $0.step <= log.step }
    requests = log.requests
    wait = diagnosis.waits.first { $0.goal == focus.request.map(WaitGoal.result) }
    news = RunNews(world: world, events: events).item(after: position)
  }

  var stageWithoutWait: Stage {
    if world.clusterView.isChanging, let stage = viewChange(to: world.clusterView.view) {
      return stage
    }
    if let stage = stageOfNews ?? stateFetch { return stage }
    return slowResults ?? Stage(headline: .inView(world.clusterView.view), details: steadyDetails)
  }

  func stage(ofWaitFor request: OpenRequest) -> Stage {
    let client: Client = world.clients[request.name.client.index]
    if let stage = awaitedView(since: request.sendStep).flatMap(viewChange) { return stage }
    // During a recovery, the missing votes change faster than a line about them could be read.
    let recovery: Stage? = isNewsOfRecovery(since: request.sendStep) ? stageOfNews : stateFetch
    if var stage = recovery {
      stage.details = [resolvedConflict ?? .waits(client.id, resendTime: nil)]
      return stage
    }
    let resendsToAll: Bool =
      !world.rulesOff.contains(.rebroadcast) && world.fault(of: client.id) == nil
    guard client.retryCount > 0 else {
      let timer: PendingTimer? = world.pendingTimers.first {
        $0.owner == .client(client.id) && $0.name == .retry
      }
      return slowResults
        ?? Stage(
          headline: cause ?? .overdue,
          details: [.waits(client.id, resendTime: resendsToAll ? timer?.due : nil)])
    }
    let owners: [Principal] = world.pendingTimers.filter { $0.name == .viewChange }.map(\.owner)
    let timed: [ReplicaID] = world.correctReplicas.filter { owners.contains(.replica($0)) }
    return Stage(
      headline: .resent(client.id, isToAll: resendsToAll),
      details: timed.isEmpty ? [] : [.timersRun(timed)])
  }

  /// An obstacle takes the bold line, so its cause and the stage move to the second.
  func details(of stage: Stage, behind obstacle: Obstacle) -> [RunClaim] {
    var reason: RunClaim? = cause
    // The wait itself leads only to the CHECKPOINTs that the primary lacks.
    let lostCheckpoints: [Command] = world.networkFaults.map(\.command).filter {
      $0.linkPattern?.filter.kind == .checkpoint
    }
    if case .fullLog = obstacle, !lostCheckpoints.isEmpty { reason = .linkFaults(lostCheckpoints) }
    var claims: [RunClaim] = ([stage.headline] + stage.details).filter {
      switch $0 {
      case .cause, .conflict, .overdue, .timersRun, .slowResults, .linkFaults, .waits(_, nil): false
      default: true
      }
    }
    // The votes on these take a while, and are not in the waiting request's diagram (§4.4).
    if case .viewStart(let id, let view) = stage.headline,
      let count = world.pbftReplica(id)?.newView?.prePrepares.count, count > 0
    {
      claims.append(.reproposals(in: view, count: count))
    }
    return [reason].compactMap(\.self) + claims
  }

  // MARK: Steady traffic

  private var stageOfNews: Stage? {
    guard let news else { return nil }
    return Stage(
      headline: news.claim,
      details: (resolvedConflict ?? slowResults?.headline).map { [$0] } ?? steadyDetails,
      newsStep: news.event.step)
  }

  private var steadyDetails: [RunClaim] {
    [lag ?? world.loadInterval.map(RunClaim.noneOverdue)].compactMap(\.self)
  }

  private var lag: RunClaim? {
    let front: SequenceNumber = world.lastExecutedByCluster
    let behind: [ReplicaID] = world.replicas(behind: front)
    guard let id = behind.min(by: { world.lastExecuted(of: $0) < world.lastExecuted(of: $1) })
    else { return nil }
    let log = ReplicaLog(id, in: world, executedByCluster: front, clusterView: world.clusterView)
    guard case .behind(let count) = log.status else { return nil }
    let diagnosis = Diagnosis(.goal(.phase(.executed, log.lastExecuted.next, at: id)), of: world)
    return .lag(
      id, count: count, diagnosis.waits.first?.withoutConflicts(otherThanAt: focus.sequence))
  }

  /// The latest result speaks for the present only while nothing has changed since its request.
  private var slowResults: Stage? {
    let finished: [RequestIndex.Entry] = requests.entries.filter { $0.resultStep <= world.step }
    guard world.loadInterval != nil, let last = finished.max(by: { $0.resultStep < $1.resultStep }),
      last.latency > world.configuration.longestNormalLatency.microseconds
    else { return nil }
    var hasResend: Bool = false
    for event in events.reversed().prefix(while: { $0.step > last.sendStep }) {
      switch event.action?.kind {
      case nil, .askForView, .enterView: return nil
      case .resendRequests: hasResend = true
      default: break
      }
    }
    let faults: [Command] = world.networkFaults.map(\.command)
    return Stage(
      headline: .slowResults(hasResend: hasResend),
      details: faults.isEmpty ? [] : [.linkFaults(faults)])
  }

  // MARK: Waits

  /// Leaves out the causes that would name another sequence number than the one in focus.
  private var cause: RunClaim? {
    guard let own = wait?.withoutConflicts(otherThanAt: focus.sequence) else { return nil }
    if let conflict = conflict(upTo: world.clusterView.view), conflict.sequence == focus.sequence,
      conflict.view == world.clusterView.view
    {
      return .conflict(conflict)
    }
    return own.causes.isEmpty && own.furtherFaults.isEmpty ? nil : .cause(own)
  }

  /// Returns the last conflict in the latest view with a proposal, up to a given one.
  private func conflict(upTo lastView: View) -> RunClaim.Conflict? {
    let past: [RequestIndex.Assignment] = requests.assignments.filter {
      $0.step <= world.step && $0.view <= lastView
    }
    guard let view = past.map(\.view).max(), world.isFaulty(primary(of: view)) else { return nil }
    return past.filter { $0.view == view }.grouped(by: \.sequence).last { $0.count > 1 }.map {
      RunClaim.Conflict(
        primary: primary(of: view), view: view, sequence: $0[0].sequence, digests: $0.map(\.digest))
    }
  }

  private var stateFetch: Stage? {
    for id in world.correctReplicas {
      guard let transfer = world.pbftReplica(id)?.transfer else { continue }
      return Stage(headline: .fetchingState(id, transfer.sequence))
    }
    return nil
  }

  /// A new view or a state transfer explains a wait for as long as it takes to serve a request after it.
  private func isNewsOfRecovery(since step: Int) -> Bool {
    guard let news, news.event.step > step,
      world.now <= news.event.time + world.configuration.longestNormalLatency
    else { return false }
    return switch news.claim {
    case .viewStart, .lateEntry, .stateTransfer: true
    default: false
    }
  }

  // MARK: Views

  private func primary(of view: View) -> ReplicaID { world.settings(of: view).primary(of: view) }

  private func view(before view: View) -> View {
    View(max(view.numberInEpoch - 1, 0), in: view.epoch)
  }

  /// A replica that left its view alone before a wait began is no part of that wait.
  private func awaitedView(since step: Int) -> View? {
    let cluster: ClusterView = world.clusterView
    if cluster.isChanging { return cluster.view }
    for action in events.reversed().prefix(while: { $0.step >= step }).compactMap(\.action) {
      guard case .askForView(let view, _) = action.kind, view > cluster.view else { continue }
      if action.replica.map(cluster.replicasAhead.contains) == true { return view }
    }
    return nil
  }

  private func viewChange(to view: View) -> Stage? {
    let waiting: [ReplicaID] = world.correctReplicas.filter {
      world.viewStatus(of: $0) == ViewStatus(view, isActive: false)
    }
    guard !waiting.isEmpty else { return nil }
    let asked: [(id: ReplicaID, cause: ViewChangeCause)] = events.compactMap(\.action).compactMap {
      guard case .askForView(view, let cause) = $0.kind, let id = $0.replica else { return nil }
      // A replica that has moved on since still counts, or the number that timed out would fall.
      return world.correctReplicas.contains(id) ? (id, cause) : nil
    }
    let first: ViewChangeCause = asked.first?.cause ?? .joinedOtherReplicas
    let askers: [ReplicaID] =
      first == .joinedOtherReplicas
      ? waiting : asked.filter { $0.cause == first }.map(\.id).uniqued()
    let backups: [ReplicaID] = world.members.replicas.filter {
      $0 != primary(of: self.view(before: view))
    }
    let change: RunClaim.ViewChange = RunClaim.ViewChange(
      view: view, askers: askers, cause: first, areAllBackups: askers.sorted() == backups,
      joiners: asked.filter { $0.cause == .joinedOtherReplicas }.map(\.id).uniqued())
    let reason: RunClaim? = first == .timeout ? unresolvedConflict(before: view) ?? cause : nil
    return Stage(
      headline: .viewChange(change), details: [reason, votes(for: view)].compactMap(\.self))
  }

  private func unresolvedConflict(before view: View) -> RunClaim? {
    guard let conflict = conflict(upTo: view), conflict.view.next == view,
      world.replicas(behind: conflict.sequence).count == world.correctReplicas.count
    else { return nil }
    return .unresolvedConflict(conflict)
  }

  /// Nil in VR and Multi-Paxos, or if the next primary is faulty.
  private func votes(for view: View) -> RunClaim? {
    let id: ReplicaID = primary(of: view)
    guard world.correctReplicas.contains(id), let replica = world.pbftReplica(id) else {
      return nil
    }
    let count: Int = replica.viewChanges.count { $0.view == view }
    let needed: Int = world.settings(of: view).voteRequirement(for: .newView).effectiveCount
    return count < needed ? .votes(at: id, for: view, count: count, needed: needed) : nil
  }

  /// Which of the conflicting requests the NEW-VIEW in the news re-proposes (§4.4).
  private var resolvedConflict: RunClaim? {
    guard case .viewStart(_, let view)? = news?.claim,
      let selection = news?.event.action?.source.ownViewEntry?.selection,
      let conflict = conflict(upTo: self.view(before: view)), conflict.view.next == view,
      conflict.sequence > selection.minS
    else { return nil }
    let chosen: Digest? = selection.rows.first { $0.sequence == conflict.sequence }?.digest
    return .resolvedConflict(conflict, in: view, kept: conflict.digests.first { $0 == chosen })
  }
}
