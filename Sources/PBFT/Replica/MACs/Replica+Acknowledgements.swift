/// Handles VIEW-CHANGE-ACKs (TOCS 2002, §4.5).
///
/// A VIEW-CHANGE that has MACs instead of a signature cannot prove its sender to a third party, so
/// other replicas confirm the sender with these acknowledgements.
extension Replica {
  /// Sends a VIEW-CHANGE-ACK for an accepted VIEW-CHANGE to the new primary, if the primary needs
  /// one.
  ///
  /// If the requested view is more than one view ahead, the acknowledgement is postponed.
  mutating func acknowledge(_ viewChange: ViewChange, _ effects: inout [Effect]) {
    keepAcknowledgedViewChange(of: viewChange.replica)
    let h: SequenceNumber = viewChange.lowWatermark
    reportDetail(.claimsWellFormed(low: h, high: h + settings.logSize), &effects)
    let newPrimary: ReplicaID = settings.primary(of: viewChange.view)
    // Postpone the acknowledgement if the VIEW-CHANGE is more than one view ahead. This replica may
    // still discard that VIEW-CHANGE, and could then not resend the acknowledgement to other
    // backups.
    if newPrimary != id,
      isUpcomingView(viewChange.view) || settings.emulates(.forgettingAcknowledgements)
    {
      acknowledge(viewChange, to: newPrimary, &effects)
    }
  }

  /// Returns whether `otherView` is the next view, or the target of a view change in progress.
  ///
  /// To limit memory use, the replica keeps superseded VIEW-CHANGEs only for these two views.
  /// Returns false when emulating an older release, which keeps none.
  private func isUpcomingView(_ otherView: View) -> Bool {
    canEnter(otherView) && otherView <= view.next
      && !settings.emulates(.forgettingAcknowledgements)
  }

  /// Keeps a copy of the sender's stored VIEW-CHANGE, which a newer one is about to replace.
  ///
  /// The copy is kept only if it is for a view that this replica may soon enter.
  private mutating func keepAcknowledgedViewChange(of sender: ReplicaID) {
    guard let storedViewChange = viewChanges.first(where: { $0.replica == sender }),
      isUpcomingView(storedViewChange.view),
      !macState.replacedViewChanges.contains(where: {
        $0.replica == sender && $0.view == storedViewChange.view
      })
    else { return }
    macState.replacedViewChanges.append(storedViewChange)
  }

  /// Sends the postponed VIEW-CHANGE-ACKs that are due now that this replica has moved to a higher
  /// view.
  ///
  /// An acknowledgement is postponed while its view is too far ahead. This method also drops
  /// superseded VIEW-CHANGEs that are no longer needed.
  mutating func updateAcknowledgements(after previousView: View, _ effects: inout [Effect]) {
    macState.replacedViewChanges = macState.replacedViewChanges.filter { isUpcomingView($0.view) }
    for storedViewChange in viewChanges
    where storedViewChange.replica != id && storedViewChange.view > previousView.next
      && isUpcomingView(storedViewChange.view)
    {
      let newPrimary: ReplicaID = settings.primary(of: storedViewChange.view)
      if newPrimary != id { acknowledge(storedViewChange, to: newPrimary, &effects) }
    }
  }

  /// The VIEW-CHANGEs that this replica has verified itself: the latest from each sender, plus
  /// earlier ones that may still be needed.
  package var verifiedViewChanges: [ViewChange] { macState.replacedViewChanges + viewChanges }

  private func acknowledge(
    _ viewChange: ViewChange, to receiver: ReplicaID, _ effects: inout [Effect]
  ) {
    // The new primary's own VIEW-CHANGE needs no acknowledgement, because the primary vouches for
    // it by sending the NEW-VIEW.
    guard isOn(.viewChangeAck), viewChange.replica != receiver,
      viewChange.replica != settings.primary(of: viewChange.view)
    else { return }
    let ack: ViewChangeAck = ViewChangeAck(
      view: viewChange.view, subject: viewChange.replica, digest: viewChange.digest, replica: id,
      by: signer.usingSingleMAC(for: receiver))
    effects.append(.send(.viewChangeAck(ack), to: .replica(receiver)))
  }

  /// Resends a backup's VIEW-CHANGE-ACKs for its current view, so that `receiver` can enter that
  /// view.
  ///
  /// A primary sends nothing.
  func resendAcknowledgements(to receiver: ReplicaID, _ effects: inout [Effect]) {
    guard !isPrimary else { return }
    let viewChangesToAcknowledge: [ViewChange] =
      isActive
      ? newView?.viewChanges ?? []
      : verifiedViewChanges.filter { $0.view == view && $0.replica != id }
    for viewChange in viewChangesToAcknowledge { acknowledge(viewChange, to: receiver, &effects) }
  }

  mutating func receive(_ ack: ViewChangeAck, _ effects: inout [Effect]) -> RuleResult {
    guard ack.view.epoch == view.epoch else {
      return .epochMismatch(ack.view, ownView: view)
    }
    guard settings.usesMACs, settings.members.contains(ack.subject) else {
      return .acknowledgementNotCounted(ack, isRedundant: false)
    }
    guard canEnter(ack.view), store(ack) else {
      return .acknowledgementNotCounted(ack, isRedundant: true)
    }
    let ackCount: Int = acknowledgers(of: ack.subject, ack.view, ack.digest).count
    let requiredAckCount: Int =
      settings.primary(of: ack.view) == id ? acknowledgementsNeeded : voteThresholds.weakQuorum - 1
    sendNewView(&effects)
    return .acknowledgementCounted(ack, have: ackCount, need: requiredAckCount)
  }

  /// Stores an acknowledgement unless it is a duplicate or obsolete, and returns whether it was
  /// stored.
  private mutating func store(_ ack: ViewChangeAck) -> Bool {
    let involvesSameReplicas: (ViewChangeAck) -> Bool = {
      $0.replica == ack.replica && $0.subject == ack.subject
    }
    let storedAcks: [ViewChangeAck] = acknowledgements.filter(involvesSameReplicas)
    let latestView: View = storedAcks.map(\.view).reduce(ack.view, max)
    // A newer acknowledgement replaces an older one, unless this replica may soon enter the older
    // one's view.
    let shouldKeep: (ViewChangeAck) -> Bool = { [self] in
      $0.view == latestView || needsAcknowledgements(for: $0.view)
    }
    guard shouldKeep(ack), !storedAcks.contains(where: { $0.view == ack.view }) else {
      return false
    }
    macState.acknowledgements =
      acknowledgements.filter { !involvesSameReplicas($0) || shouldKeep($0) } + [ack]
    return true
  }

  private func needsAcknowledgements(for otherView: View) -> Bool {
    isUpcomingView(otherView)
      || (unconfirmedNewViews.contains { $0.view == otherView }
        && !settings.emulates(.forgettingAcknowledgements))
  }

  /// The number of acknowledgements that a VIEW-CHANGE needs: normally *2f − 1*, or 0 if the
  /// acknowledgement rule is disabled.
  ///
  /// Together with the VIEW-CHANGE's sender and the new primary, the acknowledging replicas form a
  /// quorum.
  public var acknowledgementsNeeded: Int {
    isOff(.viewChangeAck) ? 0 : max(0, voteThresholds.quorum - 2)
  }

  /// Returns the replicas whose acknowledgements of `viewChange` this replica has stored.
  ///
  /// The sender of `viewChange` and the new primary are excluded.
  public func acknowledgers(of viewChange: ViewChange) -> [ReplicaID] {
    acknowledgers(of: viewChange.replica, viewChange.view, viewChange.digest)
  }

  private func acknowledgers(of viewChangeSender: ReplicaID, _ view: View, _ digest: Digest)
    -> [ReplicaID]
  {
    acknowledgements.filter {
      $0.subject == viewChangeSender && $0.view == view && $0.digest == digest
    }
    .map(\.replica).filter { $0 != viewChangeSender && $0 != settings.primary(of: view) }.sorted()
  }

  /// The VIEW-CHANGEs that the new primary may use: its own, followed by those that enough replicas
  /// have acknowledged (the set *S* of TOCS 2002).
  public var acknowledgedViewChanges: [ViewChange] {
    let currentViewChanges: [ViewChange] = viewChanges.filter { $0.view == view }
    return currentViewChanges.filter { $0.replica == id }
      + currentViewChanges.filter {
        $0.replica != id && acknowledgers(of: $0).count >= acknowledgementsNeeded
      }
  }

  /// Returns the VIEW-CHANGEs in a NEW-VIEW that this replica cannot yet authenticate.
  ///
  /// The result is empty if the user has disabled this check.
  public func unconfirmedViewChanges(in newView: NewView) -> [ViewChange] {
    isOff(.ownWords) ? [] : newView.viewChanges.filter { !canAuthenticate($0, in: newView) }
  }

  private func canAuthenticate(_ viewChange: ViewChange, in newView: NewView) -> Bool {
    if viewChange.replica == newView.replica { return true }
    // A replica can verify its own VIEW-CHANGE, because it holds the key for each MAC in that
    // message.
    if viewChange.replica == id, viewChange.isFromClaimedSender { return true }
    if verifiedViewChanges.contains(where: { $0.digest == viewChange.digest }) { return true }
    if viewChange.isAuthentic(for: id),
      viewChange.signature.authenticator.keyNumber(for: id).map(isCurrent) ?? true
    {
      return true
    }
    let isConfirmedByAuthor: Bool = acknowledgements.contains {
      $0.replica == viewChange.replica && $0.subject == viewChange.replica
        && $0.digest == viewChange.digest
    }
    // The NEW-VIEW counts as one confirmation, from the new primary. Among f + 1 confirmations, at
    // least one comes from a correct replica.
    return isConfirmedByAuthor
      || acknowledgers(of: viewChange).count + 1 >= voteThresholds.weakQuorum
  }

  /// Buffers a NEW-VIEW if this replica cannot yet authenticate all the VIEW-CHANGEs in it.
  ///
  /// Returns nil if the NEW-VIEW was not buffered.
  mutating func bufferUnlessAuthenticated(_ newView: NewView, _ effects: inout [Effect])
    -> RuleResult?
  {
    let unconfirmedMessages: [ViewChange] = unconfirmedViewChanges(in: newView)
    let viewChangeCount: Int = newView.viewChanges.count
    guard let firstUnconfirmed = unconfirmedMessages.first else {
      if isOn(.ownWords) {
        reportDetail(.viewChangesConfirmed(viewChangeCount, for: newView.view), &effects)
      }
      return nil
    }
    // Process the primary's own VIEW-CHANGE now, because the primary will not resend it. This
    // replica may need that message to join the view change or to start the view-change timer.
    if let primaryViewChange = newView.viewChanges.first(where: { $0.replica == newView.replica }) {
      _ = receive(primaryViewChange, &effects)
    }
    // Broadcast a STATUS (a retransmission request), which makes the other replicas send their
    // VIEW-CHANGE-ACKs.
    if !unconfirmedNewViews.contains(where: { $0.view == newView.view }) {
      effects.append(.broadcast(.status(statusMessage)))
    }
    macState.unconfirmedNewViews.removeAll { $0.replica == newView.replica }
    macState.unconfirmedNewViews.append(newView)
    return .viewChangeUnconfirmed(
      from: firstUnconfirmed.replica, for: newView.view,
      have: viewChangeCount - unconfirmedMessages.count, need: viewChangeCount)
  }

  /// Processes each buffered NEW-VIEW whose VIEW-CHANGEs have all been authenticated, and drops
  /// NEW-VIEWs for past views.
  mutating func retryUnconfirmedNewViews(_ effects: inout [Effect]) {
    for newView in unconfirmedNewViews
    where !canEnter(newView.view) || unconfirmedViewChanges(in: newView).isEmpty {
      macState.unconfirmedNewViews.removeAll { $0 == newView }
      guard canEnter(newView.view) else { continue }
      processDeferred(.newView(newView), &effects) { replica, effects in
        replica.receive(newView, &effects)
      }
    }
  }
}
