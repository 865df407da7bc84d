internal import PBFT
internal import Simulation

/// Picks the recent event that the text of a running cluster reports.
struct RunNews {
  /// An older event is no longer news.
  private static let maxAge: Duration = .seconds(1)

  let world: World
  let events: ArraySlice<MajorEvent>

  /// Returns the next event that has not been shown, or else the one that is on the screen.
  func item(after position: RunStatus.NewsPosition) -> (claim: RunClaim, event: MajorEvent)? {
    let firstStep: Int = position.isShown ? position.step : position.step + 1
    let recent: [(claim: RunClaim, event: MajorEvent)] = events.reversed()
      .prefix { $0.step >= firstStep && world.now <= $0.time + Self.maxAge }.reversed()
      .compactMap { event in claim(of: event).map { ($0, event) } }
    let unseen: [(claim: RunClaim, event: MajorEvent)] = recent.filter {
      $0.event.step > position.step
    }
    // A fault or a new view makes whatever came before it old.
    let urgent: (claim: RunClaim, event: MajorEvent)? = unseen.last {
      switch $0.claim {
      case .command, .viewStart: true
      default: false
      }
    }
    return urgent ?? unseen.first ?? recent.last
  }

  private func claim(of event: MajorEvent) -> RunClaim? {
    guard case .action(let action) = event else {
      return if case .command(let events) = event { .command(events) } else { nil }
    }
    guard let id = action.replica else { return nil }
    switch action.kind {
    case .enterView(let view) where view == world.clusterView.enteredView:
      return id == primary(of: view) ? .viewStart(id, view) : lateEntry(action, of: id, into: view)
    case .installState(let n): return .stateTransfer(id, n)
    case .stabilise: return checkpoint(action, at: id).map(RunClaim.checkpoint)
    case .decline: return firstRejection(action, at: id)
    default: return nil
    }
  }

  private func primary(of view: View) -> ReplicaID { world.settings(of: view).primary(of: view) }

  /// A replica that has not asked for a view has missed its start, unless that was only a moment ago.
  private func lateEntry(_ entry: NodeAction, of id: ReplicaID, into view: View) -> RunClaim? {
    let earlier: [NodeAction] = events.compactMap(\.action).filter { $0.step < entry.step }
    let start: Instant = earlier.first { $0.kind == entry.kind }?.time ?? .start
    guard entry.time > start + world.configuration.shortestWait, !world.isFaulty(id) else {
      return nil
    }
    let isFirstView: Bool = view.numberInEpoch == 0 || world.settings.protocol.hasBallots
    let wasPrimary: Bool =
      !isFirstView && id == primary(of: View(view.numberInEpoch - 1, in: view.epoch))
    return .lateEntry(id, view, wasPrimary: wasPrimary)
  }

  /// Only the first false message of a faulty sender is news.
  private func firstRejection(_ action: NodeAction, at id: ReplicaID) -> RunClaim? {
    guard case .receive(_, let message, let sender, _, let result) = action.source.kind,
      world.isFaultySender(sender)
    else { return nil }
    let first: NodeAction? = events.lazy.compactMap(\.action).first {
      guard case .receive(_, _, sender, .replica(let id), _) = $0.source.kind else { return false }
      return !world.isFaulty(id)
    }
    return first == action ? .rejection(id, message.kind, from: sender, result.rule) : nil
  }

  /// A checkpoint is news once a quorum has made it stable, and until a replica has a later one.
  private func checkpoint(_ action: NodeAction, at id: ReplicaID) -> RunClaim.Checkpoint? {
    guard case .observed(_, .stable(let proof, let low, let high)) = action.source.kind,
      world.pbftReplicas.allSatisfy({ $0.lowWatermark <= low })
    else { return nil }
    let alike: [MajorEvent] = events.filter { $0.action?.kind == action.kind }
    let haveAllDiscarded: Bool = world.correctReplicas.compactMap(world.pbftReplica).allSatisfy {
      $0.lowWatermark >= low
    }
    // It is held back while its last CHECKPOINTs may be in flight, so that its sentence need not change.
    guard alike.dropFirst(world.cluster.quorum - 1).first?.step == action.step,
      haveAllDiscarded || world.now > action.time + world.configuration.mostLatency
    else { return nil }
    return RunClaim.Checkpoint(
      sequence: proof.sequence, watermarks: low...high,
      discarded: discardedSequences(at: id, upTo: low),
      discarders: haveAllDiscarded
        ? nil : world.pbftReplicas.filter { $0.lowWatermark >= low }.map(\.id))
  }

  /// A stable checkpoint discards the log up to the new low watermark (§4.3).
  private func discardedSequences(at id: ReplicaID, upTo low: SequenceNumber) -> ClosedRange<
    SequenceNumber
  >? {
    guard low > .zero, !world.rulesOff.contains(.garbageCollection) else { return nil }
    let interval = world.settings.checkpointInterval
    var previous = SequenceNumber((low.number - 1) / interval * interval)
    for case .observed(.replica(id), .stable(_, let earlier, _))? in events.map(
      \.action?.source.kind)
    where earlier < low {
      previous = earlier
    }
    return previous.next...low
  }
}
