internal import PBFT
internal import Simulation

/// Finds the stage of a running cluster, from its state and its recent major events.
struct RunStageFinder {
  let world: World
  let events: ArraySlice<MajorEvent>

  var stageWithoutWait: RunStatus.Stage {
    if world.clusterView.isChanging, let stage = viewChange(to: world.clusterView.view) {
      return stage
    }
    if let stateFetch { return stateFetch }
    guard let latest = freshRecovery ?? events.last(where: isOfNote) else { return .serving }
    guard case .stableCheckpoint(let id, _, let watermarks) = latest.kind else {
      return .after(latest)
    }
    return .checkpoint(latest, discarded: discardedSequences(at: id, upTo: watermarks.lowerBound))
  }

  func stage(ofWaitFor request: OpenRequest) -> RunStatus.Stage {
    let client = world.clients[request.name.client.index]
    let duringWait = events.drop { $0.step < request.sendStep }
    if let stage = awaitedView(among: duringWait).flatMap(viewChange) ?? stateFetch { return stage }
    if let freshRecovery, freshRecovery.step > request.sendStep { return .after(freshRecovery) }
    guard client.retryCount > 0 else { return .beforeResend(client.id) }
    let owners = world.pendingTimers.filter { $0.name == .viewChange }.map(\.owner)
    return .resent(
      client.id, timers: world.correctReplicas.filter { owners.contains(.replica($0)) })
  }

  // MARK: Views

  /// A replica that left its view alone before a wait began is no part of that wait.
  private func awaitedView(among events: ArraySlice<MajorEvent>) -> View? {
    let cluster = world.clusterView
    if cluster.isChanging { return cluster.view }
    for case .viewRequest(let id, let view, _) in events.reversed().map(\.kind)
    where view > cluster.view && cluster.replicasAhead.contains(id) {
      return view
    }
    return nil
  }

  private func viewChange(to view: View) -> RunStatus.Stage? {
    let waiting = world.correctReplicas.filter {
      world.viewStatus(of: $0) == ViewStatus(view, isActive: false)
    }
    guard !waiting.isEmpty else { return nil }
    var requests: [(id: ReplicaID, trigger: MajorEvent.Trigger)] = []
    for case .viewRequest(let id, view, let trigger) in events.lazy.map(\.kind)
    where waiting.contains(id) {
      requests.append((id, trigger))
    }
    let trigger = requests.first?.trigger ?? .otherReplicas
    let askers =
      trigger == .otherReplicas ? waiting : requests.filter { $0.trigger == trigger }.map(\.id)
    let formerPrimary = primary(of: View(max(view.numberInEpoch - 1, 0), in: view.epoch))
    let backups = world.members.replicas.filter { $0 != formerPrimary }
    let next = primary(of: view)
    let collector = world.correctReplicas.contains(next) ? world.pbftReplica(next) : nil
    return .viewChange(
      RunStatus.ViewChange(
        view: view, askers: askers,
        joiners: requests.filter { $0.trigger == .otherReplicas }.map(\.id), trigger: trigger,
        areAllBackups: askers.sorted() == backups,
        voteCount: collector?.viewChanges.count { $0.view == view }))
  }

  private func primary(of view: View) -> ReplicaID { world.settings(of: view).primary(of: view) }

  // MARK: Other events

  private var stateFetch: RunStatus.Stage? {
    for id in world.correctReplicas {
      if let transfer = world.pbftReplica(id)?.transfer {
        return .fetchingState(id, transfer.sequence)
      }
    }
    return nil
  }

  /// A new view or a state transfer, for as long as it takes to serve a request after it.
  private var freshRecovery: MajorEvent? {
    let latency = world.configuration.longestNormalLatency
    return events.reversed().prefix { world.now <= $0.time + latency }.first(where: isRecovery)
  }

  private func isRecovery(_ event: MajorEvent) -> Bool {
    switch event.kind {
    case .viewEntry(let id, let view):
      id == primary(of: view) && view == world.clusterView.enteredView
    case .stateTransfer: true
    default: false
    }
  }

  private func isOfNote(_ event: MajorEvent) -> Bool {
    switch event.kind {
    case .command: true
    case .viewRequest: false
    case .viewEntry, .stateTransfer: isRecovery(event)
    case .stableCheckpoint(_, let n, let watermarks):
      event.step == stepAtWhichQuorumHasCheckpoint(n)
        && !mayStillReachOthers(event, discardingUpTo: watermarks.lowerBound)
    case .rejection(_, _, let sender, _):
      world.isFaultySender(sender) && event.step == stepOfFirstRejection(from: sender)
    }
  }

  /// A checkpoint is held back while its last CHECKPOINTs may be in flight, so that its sentence need not change.
  private func mayStillReachOthers(_ event: MajorEvent, discardingUpTo n: SequenceNumber) -> Bool {
    world.now <= event.time + world.configuration.mostLatency && !world.haveAllDiscarded(upTo: n)
  }

  private func stepAtWhichQuorumHasCheckpoint(_ n: SequenceNumber) -> Int? {
    let alike = events.filter {
      if case .stableCheckpoint(_, n, _) = $0.kind { true } else { false }
    }
    return alike.dropFirst(world.cluster.quorum - 1).first?.step
  }

  private func stepOfFirstRejection(from sender: Principal) -> Int? {
    events.first {
      if case .rejection(let id, _, sender, _) = $0.kind { !world.isFaulty(id) } else { false }
    }?.step
  }

  /// A stable checkpoint discards the log up to the new low watermark (§4.3).
  private func discardedSequences(at id: ReplicaID, upTo low: SequenceNumber) -> ClosedRange<
    SequenceNumber
  >? {
    guard low > .zero, !world.rulesOff.contains(.garbageCollection) else { return nil }
    let interval = world.settings.checkpointInterval
    var previous = SequenceNumber((low.number - 1) / interval * interval)
    for case .stableCheckpoint(id, _, let earlier) in events.lazy.map(\.kind)
    where earlier.lowerBound < low {
      previous = earlier.lowerBound
    }
    return previous.next...low
  }
}
