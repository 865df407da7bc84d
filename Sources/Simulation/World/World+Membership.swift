public import PBFT

/// Who decides, who did, and who will (added here).
extension World {
  /// Whether the settings allow reconfiguration and the replicas implement it.
  var canChangeMembers: Bool {
    @inline(__always) get { settings.isReconfigurable && !usesOtherProtocol }
  }

  /// Those who are to follow them: a correct member has executed the change, and it has not taken effect.
  public var pendingMembers: Membership? {
    guard canChangeMembers else { return nil }
    let epoch = members.epoch
    return correct.lazy.compactMap { replicas[$0.index].pendingMembers }
      .first { $0.epoch > epoch }
  }

  /// The settings as they were, or are, for the members of a view's epoch.
  public func settings(of view: View) -> Settings {
    view.epoch == members.epoch
      ? settings : settings(for: invariantChecker.history.members(of: view))
  }

  /// The settings for the members who decide on a number, as far as a change is known that has been executed.
  public func settings(at n: SequenceNumber) -> Settings {
    settings(for: invariantChecker.history.members(at: n))
  }

  private func settings(for members: Membership) -> Settings {
    guard canChangeMembers else { return settings }
    var settings = settings
    settings.adopt(members)
    return settings
  }

  /// Earlier epochs in which a correct replica still is: who misbehaves among their members may yet mislead it.
  public var unfinishedEpochs: [Membership] {
    guard members.epoch > 0, !usesOtherProtocol else { return [] }
    return invariantChecker.history.epochs.prefix(members.epoch).filter { earlier in
      earlier.replicas.contains {
        !isCrashed($0) && !isFaulty($0) && replicas[$0.index].view.epoch <= earlier.epoch
      }
    }
  }

  /// How many members there were in earlier epochs.
  public var earlierClusters: [Cluster] {
    !settings.isReconfigurable ? [] : invariantChecker.history.epochs.dropLast().map(\.cluster)
  }

  /// Whether a machine is a member, or was one and still serves those who follow.
  public func takesPart(_ replica: ReplicaID) -> Bool {
    members.contains(replica) || allReplicas.servesSuccessors(replica)
  }

  /// The same at an earlier step.
  public func tookPart(_ replica: ReplicaID, atStep step: Int) -> Bool {
    guard settings.isReconfigurable else { return true }
    let then = invariantChecker.history.members(atStep: step)
    return then.epoch == members.epoch ? takesPart(replica) : then.contains(replica)
  }

  /// The client who may ask for other members; nil where they never change.
  public var administrator: ClientID? { clients.last { $0.id.isAdministrator }?.id }

  /// The change that brings a machine in, or takes a member out.
  public func change(of replica: ReplicaID) -> MembershipChange {
    let isMember = members.contains(replica)
    return MembershipChange(
      for: members.epoch, joining: isMember ? [] : [replica], leaving: isMember ? [replica] : [])
  }
}
