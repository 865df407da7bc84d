internal import PBFT
internal import Simulation

/// Finds what a run that settles leaves behind, and what becomes of later traffic.
extension SummaryBuilder {
  /// The gravest comes first.
  var aftermath: [OutcomeClaim] {
    guard outcome.ending == .settled else { return [] }
    let lagging: [ReplicaID] = causes.result.laggingReplicas
    let changes: [RunFinding.Kind] = [.membersChanged, .rolledBack]
    let claims: [OutcomeClaim?] =
      [obstacleAtEnd, laterView] + lastingLags + [stateTransfer]
      + [lagging.isEmpty ? nil : .leftBehind(lagging), catchUp]
      + changes.map { outcome.report[$0].map(OutcomeClaim.finding) }
    return claims.compactMap(\.self)
  }

  /// What qualifies the outcome, without being part of its result.
  var remarks: [OutcomeClaim] {
    guard outcome.ending == .settled else { return [] }
    var claims: [OutcomeClaim?] = [excess(among: world.members.replicas), slowerLaterRequest]
    if let later = outcome.laterTraffic {
      if later.failedViewCount > 0 {
        claims.append(.laterViewsFail(count: later.failedViewCount, until: later.end))
      }
      if later.isCutShort { claims.append(.limitedHorizon(later.end)) }
    }
    return claims.compactMap(\.self)
  }

  /// Nil unless a later request waits half as long again as the subject, and longer than chance explains.
  var slowerLaterRequest: OutcomeClaim? {
    guard let latency = outcome.laterTraffic?.longestLatency,
      let own = outcome.subject?.answer?.cost.latency.microseconds
    else { return nil }
    let margin: Int = max(own / 2, world.configuration.shortestWait.microseconds)
    return latency.microseconds > own + margin ? .laterRequestIsSlower(latency) : nil
  }

  private var obstacleAtEnd: OutcomeClaim? {
    Obstacle(tooFewRunningIn: world).map { .obstacle($0, step: world.step, nil) }
  }

  private var laterView: OutcomeClaim? {
    if world.clusterView.isChanging { return .unfinishedViewChange(world.clusterView.view) }
    guard let view = outcome.subject?.view, let last = outcome.progress.viewStarts.last?.view else {
      return nil
    }
    guard last > view else { return nil }
    let hasFailure: Bool = outcome.progress.viewStartsAfterFailure.contains { $0.view > view }
    return .laterView(last, isRegular: !hasFailure)
  }

  private var lastingLags: [OutcomeClaim?] {
    guard let lags = outcome.laterTraffic?.lags, !faults.isEmpty else { return [] }
    return [LaterTraffic.Lag.throughout, .atTimes].map { lag in
      let ids: [ReplicaID] = world.correctReplicas.filter {
        lags[$0] == lag && !causes.result.laggingReplicas.contains($0)
      }
      return ids.isEmpty ? nil : .keepLagging(ids, isThroughout: lag == .throughout)
    }
  }

  private var stateTransfer: OutcomeClaim? {
    guard let transfer = outcome.report[.stateFetched] else { return nil }
    // A replica that falls behind again has not caught up.
    guard transfer.nodes.count == 1, [nil, .atFirst].contains(laterLag(of: transfer.nodes[0])),
      case .observed(let node, .transferred(let n, _)) = transfer.first.kind
    else { return .finding(transfer) }
    return .stateTransfer(node, checkpoint: n, at: transfer.first.time)
  }

  private var catchUp: OutcomeClaim? {
    let fetchers: [Principal] = outcome.report[.stateFetched]?.nodes ?? []
    let events: [TraceEvent] = causes.catchUps.filter { event in
      event.kind.participant.map { laterLag(of: $0) == nil && !fetchers.contains($0) } ?? false
    }
    return events.last.map { .catchUp(events.compactMap(\.kind.participant), by: $0.time) }
  }

  private func laterLag(of node: Principal) -> LaterTraffic.Lag? {
    if case .replica(let id) = node { outcome.laterTraffic?.lags[id] } else { nil }
  }
}
