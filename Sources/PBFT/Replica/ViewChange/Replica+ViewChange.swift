/// Leaving a view: sending and receiving VIEW-CHANGEs (§4.4), and joining a view change (§4.5.2).
extension Replica {
  /// Leaves the current view, and multicasts ⟨VIEW-CHANGE, v, n, C, P, i⟩ (§4.4).
  mutating func startViewChange(to v: View, _ effects: inout [Effect]) {
    assert(v >= view, "a view change never goes back")
    let previousView: View = view
    leaveView(for: v, &effects)
    effects.appendObservation(.view(v, active: false, nil))
    if settings.usesMACs {
      sendViewChangeWithClaims(after: previousView, &effects)
    } else {
      // `leaveView` normally saves prepared certificates only if the replica was active. Save them
      // here too, because a batch that arrived during an earlier, unfinished view change may have
      // completed a certificate.
      log.savePreparedCertificates(in: settings)
      let preparedProofs: [PreparedProof] = preparedCertificates(&effects)
      multicast(
        ViewChange(view: v, stable: stableProof, prepared: preparedProofs, replica: id, by: signer),
        &effects)
    }
    advanceViewChange(&effects)
  }

  /// Returns the VIEW-CHANGE that this replica would send if it left for view v now (§4.4).
  package func prospectiveViewChange(for v: View) -> ViewChange? {
    guard v > view else { return nil }
    var copy: Replica = self
    var effects: [Effect] = []
    copy.startViewChange(to: v, &effects)
    for case .broadcast(.viewChange(let viewChange)) in effects { return viewChange }
    return nil
  }

  /// Stops working in the current view and sets the view to v, without becoming active in v yet.
  ///
  /// Every change of view, other than by reconfiguration or restart, starts with this call.
  mutating func leaveView(for v: View, _ effects: inout [Effect]) {
    if settings.hasOptimisations { discardTentativeWork(&effects) }
    if satisfies(.active, isActive) { log.savePreparedCertificates(in: settings) }
    view = v
    isActive = false
    stopViewChangeTimer(&effects)
  }

  /// Returns the VIEW-CHANGE's set P: this replica's prepared certificates for the sequence numbers
  /// between its watermarks (§4.4).
  ///
  /// The set is empty if the rule `proofs-in-view-change` is disabled.
  func preparedCertificates(_ effects: inout [Effect]) -> [PreparedProof] {
    guard isOn(.proofsInViewChange) else { return [] }
    let certificates: [PreparedProof] = log.slots.compactMap(\.certificate).filter {
      $0.sequence > lowWatermark && isInWindow($0.sequence, above: lowWatermark)
    }
    reportDetail(.certificatesSent(certificates.count, above: lowWatermark, for: view), &effects)
    return certificates
  }

  mutating func multicast(_ viewChange: ViewChange, _ effects: inout [Effect]) {
    store(viewChange)
    writeToDisk(.durableView, .viewChange(viewChange), &effects)
    effects.append(.broadcast(.viewChange(viewChange)))
  }

  /// Handles ⟨VIEW-CHANGE, v, n, C, P, i⟩, in which replica i asks to move to view v (§4.4).
  mutating func receive(_ viewChange: ViewChange, _ effects: inout [Effect]) -> RuleResult {
    let (v, i) = (viewChange.view, viewChange.replica)
    assert(v.epoch == view.epoch)
    guard satisfies(.viewChangeCurrent, canEnter(v)) else {
      return .staleViewChange(v, ownView: view, isRedundant: v <= enteredView)
    }
    // Keep only one VIEW-CHANGE per sender: the one for the highest view.
    if isOn(.viewChangeOnce), let earlierViewChange = viewChanges.first(where: { $0.replica == i }),
      earlierViewChange.view >= v
    {
      return .viewChangeAlreadyLogged(
        from: i, v, loggedView: earlierViewChange.view,
        isRedundant: earlierViewChange.view > v || earlierViewChange == viewChange)
    }
    // The checkpoint proof C and the prepared certificates P must be valid.
    if let result = rejection(of: viewChange) { return result }
    if settings.usesMACs { acknowledge(viewChange, &effects) }
    store(viewChange)
    let viewChangeCount: Int = viewChanges.count { $0.view == v }
    joinViewChangeIfNeeded(&effects)
    advanceViewChange(&effects)
    startViewChangeTimerIfNeeded(&effects)
    return .viewChangeCounted(v, have: viewChangeCount, need: voteThresholds.quorum)
  }

  /// Whether v is later than the replica's view, or is the view that the replica is changing to.
  @inline(__always)
  func canEnter(_ v: View) -> Bool { v > view || (v == view && !isActive) }

  private mutating func store(_ viewChange: ViewChange) {
    viewChanges.removeAll { $0.replica == viewChange.replica }
    viewChanges.append(viewChange)
  }

  /// If f + 1 other replicas ask for higher views, starts a view change to the lowest of those
  /// views (§4.5.2).
  private mutating func joinViewChangeIfNeeded(_ effects: inout [Effect]) {
    let higherViews: [View] = viewChanges.filter { $0.replica != id && $0.view > view }.map(\.view)
    guard isOn(.join), let lowestView = higherViews.min() else { return }
    effects.report(
      .joiningViewChange(
        lowestView, ownView: view, have: higherViews.count, need: voteThresholds.joinViewChange))
    if higherViews.count >= voteThresholds.joinViewChange {
      startViewChange(to: lowestView, &effects)
    }
  }

  /// Once 2f + 1 VIEW-CHANGEs have arrived, starts the timer (§4.5.2) and, at the new primary,
  /// sends the NEW-VIEW (§4.4).
  private mutating func advanceViewChange(_ effects: inout [Effect]) {
    guard !isActive else { return }
    startNewViewTimerIfNeeded(&effects)
    sendNewView(&effects)
  }
}
