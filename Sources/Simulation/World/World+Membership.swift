public import PBFT

/// The past, current and pending members of the cluster (membership changes are not in the paper).
extension World {
  /// Whether the cluster runs PBFT with reconfiguration enabled.
  var canChangeMembers: Bool {
    @inline(__always) get { settings.isReconfigurable && !usesNonPBFTProtocol }
  }

  /// The next membership, if a correct member has executed a change that has not yet taken effect;
  /// PBFT only.
  public var pendingMembers: Membership? {
    guard canChangeMembers else { return nil }
    let epoch = members.epoch
    return correctReplicas.lazy.compactMap { replicas[$0.index].pendingMembers }
      .first { $0.epoch > epoch }
  }

  /// Returns the settings with the cluster membership that applies in `view`.
  ///
  /// Protocols other than PBFT always get the current settings.
  public func settings(of view: View) -> Settings {
    view.epoch == members.epoch
      ? settings : settings(for: invariantChecker.membershipHistory.members(of: view))
  }

  /// Returns the settings with the cluster membership that applies at sequence number `n`.
  ///
  /// Only the membership changes executed so far are taken into account. Protocols other than PBFT
  /// always get the current settings.
  public func settings(at n: SequenceNumber) -> Settings {
    settings(for: invariantChecker.membershipHistory.members(at: n))
  }

  private func settings(for members: Membership) -> Settings {
    guard canChangeMembers else { return settings }
    var settings = settings
    settings.adopt(members)
    return settings
  }

  /// The past memberships that still have a lagging member; PBFT only.
  ///
  /// A lagging member is a correct, running replica that has not yet moved on to a later
  /// membership. Byzantine replicas of the old membership can still mislead it.
  public var unfinishedEpochs: [Membership] {
    guard members.epoch > 0, !usesNonPBFTProtocol else { return [] }
    return invariantChecker.membershipHistory.epochs.prefix(members.epoch).filter { membership in
      membership.replicas.contains {
        !isCrashed($0) && !isFaulty($0) && replicas[$0.index].view.epoch <= membership.epoch
      }
    }
  }

  /// The size that the cluster had before each reconfiguration, oldest first.
  public var earlierClusters: [Cluster] {
    !settings.isReconfigurable
      ? [] : invariantChecker.membershipHistory.epochs.dropLast().map(\.cluster)
  }

  /// Whether a replica is a member, or a removed member that is still transferring its state to the
  /// new members.
  public func takesPart(_ replica: ReplicaID) -> Bool {
    members.contains(replica) || allReplicas.isHandingOverState(replica)
  }

  /// Whether a replica was a member at `step`.
  ///
  /// For steps since the last reconfiguration, this is the same as ``takesPart(_:)``, which also
  /// counts removed members that are still transferring their state.
  public func tookPart(_ replica: ReplicaID, atStep step: Int) -> Bool {
    guard settings.isReconfigurable else { return true }
    let membersAtStep = invariantChecker.membershipHistory.members(atStep: step)
    return membersAtStep.epoch == members.epoch
      ? takesPart(replica) : membersAtStep.contains(replica)
  }

  /// The client that may request membership changes, or nil if the membership is fixed.
  public var administrator: ClientID? { clients.last { $0.id.isAdministrator }?.id }

  /// Returns the change that removes `replica` if it is a member, and otherwise adds it.
  public func membershipChange(toggling replica: ReplicaID) -> MembershipChange {
    let isMember = members.contains(replica)
    return MembershipChange(
      for: members.epoch, joining: isMember ? [] : [replica], leaving: isMember ? [replica] : [])
  }
}
