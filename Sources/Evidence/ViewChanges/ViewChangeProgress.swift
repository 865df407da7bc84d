package import PBFT
package import Simulation

/// The progress of one replica in the change to one view, including what it is waiting for.
package enum ViewChangeProgress: Hashable, Sendable {
  case crashed(since: Instant?)
  /// The replica is changing to a higher view, or is active in one.
  case inHigherView(View, isActive: Bool)
  case active(since: Instant?, leads: Bool)
  /// The replica is still in a lower view.
  ///
  /// `have` counts the VIEW-CHANGEs for higher views that it has received. It joins the view change
  /// when that count reaches `need`.
  case inLowerView(View, isActive: Bool, have: Int, need: VoteRequirement)
  /// The replica is the new primary, and is collecting the VIEW-CHANGEs for its NEW-VIEW.
  case collectingViewChanges(have: Int, need: VoteRequirement)
  /// The new primary has enough VIEW-CHANGEs but still lacks something else, such as their
  /// acknowledgements.
  ///
  /// This happens only with MACs.
  case cannotBuildNewView(NewViewObstacle)
  /// With MACs: the replica has the NEW-VIEW, but cannot verify some of the VIEW-CHANGEs in it.
  ///
  /// The value lists the senders of those VIEW-CHANGEs.
  case verifyingViewChanges([ReplicaID])
  /// The replica has too few VIEW-CHANGEs to start its timer for the NEW-VIEW.
  case waitsForViewChanges(have: Int, need: VoteRequirement)
  /// The replica is waiting for the NEW-VIEW.
  ///
  /// The value describes that message's delivery, or is nil if none was sent to the replica.
  case waitsForNewView(DeliveryRecord?)
}

extension ViewChangeRecord {
  /// Returns a replica's progress in this view change.
  package func progress(of id: ReplicaID, in world: World) -> ViewChangeProgress {
    guard let replica = world.pbftReplica(id) else { return .waitsForNewView(nil) }
    let settings = world.settings(of: view)
    if world.isCrashed(id) { return .crashed(since: crashTimes[id.index]) }
    if replica.view > view { return .inHigherView(replica.view, isActive: replica.isActive) }
    let sendersOfUnverifiedViewChanges: [ReplicaID] = replica.unconfirmedViewChanges(for: view).map(
      \.replica)
    if !sendersOfUnverifiedViewChanges.isEmpty {
      return .verifyingViewChanges(sendersOfUnverifiedViewChanges.sorted())
    }
    if replica.view < view {
      // With f + 1 VIEW-CHANGEs from others for higher views, a replica joins the smallest of those
      // views (§4.5.2).
      let laterViewChangeCount = replica.viewChanges.count {
        $0.replica != id && $0.view > replica.view
      }
      return .inLowerView(
        replica.view, isActive: replica.isActive, have: laterViewChangeCount,
        need: settings.voteRequirement(for: .join))
    }
    if replica.isActive {
      return .active(since: viewChangeCompletions[id.index]?.time, leads: replica.isPrimary)
    }
    if let obstacle = replica.newViewObstacle { return .cannotBuildNewView(obstacle) }
    if replica.isPrimary {
      return .collectingViewChanges(
        have: replica.viewChanges.count { $0.view == view },
        need: settings.voteRequirement(for: .newView))
    }
    // A backup starts its NEW-VIEW timer once it has 2f + 1 VIEW-CHANGEs for this or a higher view
    // (§4.5.2).
    let viewChangeCount = replica.viewChanges.count { $0.view >= view }
    // Prefer a NEW-VIEW that was really sent to this replica over one that a faulty primary created
    // but withheld.
    let deliveryRecords = newViews.filter { !$0.isWithheld }.map { $0.deliveryRecord(at: id) }
    let newViewDelivery =
      deliveryRecords.last { $0.status != .unsent }
      ?? newViews.map { $0.deliveryRecord(at: id) }.last { $0.status != .unsent }
    let requirement = settings.voteRequirement(for: .quorum)
    guard viewChangeCount >= requirement.effectiveCount || newViewDelivery != nil else {
      return .waitsForViewChanges(have: viewChangeCount, need: requirement)
    }
    return .waitsForNewView(newViewDelivery)
  }

  /// Returns what last happened to a sender's VIEW-CHANGE for a replica; nil if it sent none.
  package func deliveryStatus(from sender: ReplicaID, to id: ReplicaID) -> DeliveryStatus? {
    let statuses: [DeliveryStatus] = viewChanges.filter { $0.sender == sender }.map {
      $0.deliveryRecord(at: id).status
    }
    return statuses.first { $0.arrivalTime != nil } ?? statuses.last { $0 != .unsent }
  }

  /// The primary of this view.
  func newPrimary(in world: World) -> Replica? {
    world.pbftReplica(world.settings(of: view).primary(of: view))
  }

  /// Returns the replicas that acknowledged `viewChange` to the new primary, excluding the
  /// VIEW-CHANGE's own sender.
  package func acknowledgers(of viewChange: ViewChange, in world: World) -> [ReplicaID] {
    if let replica = newPrimary(in: world),
      replica.view < view || (replica.view == view && !replica.isActive)
    {
      return replica.acknowledgers(of: viewChange)
    }
    return acknowledgements.filter {
      $0.digest == viewChange.digest && $0.replica != viewChange.replica
    }.map(\.replica).uniqued().sorted()
  }

  /// Returns how many VIEW-CHANGE-ACKs the new primary needs for another replica's VIEW-CHANGE.
  ///
  /// This is normally 2f - 1, or 0 if the rule that requires them is disabled.
  package func acknowledgementsNeeded(in world: World) -> Int {
    let newViewStep: Int = newViews.first?.step ?? world.step
    return rulesOff(at: newViewStep, in: world).contains(.viewChangeAck)
      ? 0 : max(0, world.settings(of: view).voteThresholds.quorum - 2)
  }

  /// Returns the VIEW-CHANGEs (the paper's set V) from which the new primary would build its
  /// NEW-VIEW now.
  package func viewChangesForNewView(in world: World) -> [ViewChange] {
    let settings: Settings = world.settings(of: view)
    let candidates: [ViewChange] = viewChangesHeldByPrimary(in: world)
    let fromPrimary = candidates.filter { $0.replica == settings.primary(of: view) }.prefix(1)
    let fromBackups = candidates.filter { $0.replica != settings.primary(of: view) }
    if settings.usesMACs {
      let requiredAckCount: Int = acknowledgementsNeeded(in: world)
      return Array(fromPrimary)
        + fromBackups.filter { acknowledgers(of: $0, in: world).count >= requiredAckCount }
    }
    // The NEW-VIEW uses the primary's own VIEW-CHANGE and the first ones to arrive from backups,
    // normally 2f + 1 in total (§4.4).
    return Array(fromPrimary)
      + fromBackups.prefix(max(settings.voteThresholds.newView - fromPrimary.count, 0))
  }

  /// Returns the VIEW-CHANGEs that the new primary has collected for this view, including its own.
  ///
  /// If the primary has since crashed or moved to a higher view, they are taken from the record of
  /// delivered messages.
  package func viewChangesHeldByPrimary(in world: World) -> [ViewChange] {
    guard let replica = newPrimary(in: world) else { return [] }
    let primary: ReplicaID = replica.id
    var result: [ViewChange]
    if replica.view <= view, !world.isCrashed(primary) {
      result = replica.viewChanges.filter { $0.view == view }
    } else {
      result =
        viewChanges.filter { $0.deliveryOutcomes[primary.index].isReceivedAndAccepted }
        .sorted {
          $0.deliveryOutcomes[primary.index].step < $1.deliveryOutcomes[primary.index].step
        }
        .map(\.content)
      if viewChangeStarts[primary.index] != nil {
        result += viewChanges.filter { $0.deliveryOutcomes[primary.index].status == .own }.map(
          \.content)
      }
    }
    return result
  }

  /// Whether a rejected NEW-VIEW has left replica `id` alone in this view.
  ///
  /// This means that no other replica has entered the view, at least one rejected the NEW-VIEW, and
  /// no NEW-VIEW is still in flight to them.
  package func isAloneInView(_ id: ReplicaID, in world: World) -> Bool {
    let otherReplicas = world.settings(of: view).members.replicas.filter { $0 != id }
    let deliveryCategories = otherReplicas.flatMap { other in
      newViews.map { $0.deliveryRecord(at: other).status.category }
    }
    return otherReplicas.allSatisfy { viewChangeCompletions[$0.index] == nil }
      && deliveryCategories.contains(.rejected)
      && !deliveryCategories.contains(.inFlight)
  }
}
