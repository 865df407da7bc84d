/// The cluster's membership, which is part of the replicated state and changes by agreement (not in
/// the paper).
extension Replica {
  /// Whether the replica belongs to the current membership; false if it has not joined the cluster
  /// yet or has been removed.
  public var isMember: Bool { @inline(__always) get { settings.members.contains(id) } }

  /// The next membership, if a reconfiguration request has been executed but has not taken effect
  /// yet.
  public var pendingMembers: Membership? {
    state.memberships.last.flatMap { $0.epoch > view.epoch ? $0 : nil }
  }

  /// Whether the replica knows of no reconfiguration.
  @inline(__always)
  var hasInitialMembership: Bool { state.memberships.isEmpty && epochProofs.isEmpty }

  /// Returns the membership that is responsible for agreeing on sequence number n.
  @inline(__always)
  public func members(at n: SequenceNumber) -> Membership {
    hasInitialMembership ? settings.members : lookUpMembers(at: n)
  }

  private func lookUpMembers(at n: SequenceNumber) -> Membership {
    membershipHistory.last { n > $0.since } ?? settings.initialMembers
  }

  /// Returns the membership of a view's epoch, or the current membership if that epoch is unknown.
  func members(of view: View) -> Membership {
    if view.epoch == self.view.epoch { return settings.members }
    let history = membershipHistory
    return view.epoch == 0
      ? settings.initialMembers
      : history.indices.contains(view.epoch - 1) ? history[view.epoch - 1] : settings.members
  }

  /// The membership after each reconfiguration that this replica knows of, oldest first.
  ///
  /// The replica knows of a reconfiguration if it has executed the request or holds an `EpochProof`
  /// for it.
  var membershipHistory: [Membership] {
    let longestHistory: [Membership] =
      state.memberships.count >= epochProofs.count ? state.memberships : epochProofs.map(\.members)
    guard longestHistory.count < view.epoch else { return longestHistory }
    // Both `epochProofs` and `state.memberships` are incomplete, so merge them. This can happen
    // when the user disables reconfiguration rules, because an epoch can then begin without an
    // `EpochProof`.
    let knownMemberships: [Membership] = epochProofs.map(\.members) + state.memberships
    return (1...view.epoch).map { epoch in
      knownMemberships.first { $0.epoch == epoch } ?? settings.members
    }
  }

  /// Returns the vote thresholds of the membership that is responsible for sequence number n.
  @inline(__always)
  func thresholds(at n: SequenceNumber) -> Thresholds {
    hasInitialMembership
      ? voteThresholds : Thresholds(lookUpMembers(at: n).cluster, without: settings.rulesOff)
  }

  /// Recomputes who the current members are, and the sequence number at which their epoch ends.
  ///
  /// If the members have changed, the votes in the log are recounted.
  mutating func updateMembership() {
    epochEnd =
      isOff(.oldVotesVoid) ? SequenceNumber(.max) : pendingMembers?.since ?? SequenceNumber(.max)
    if epochEnd.number < .max {
      // Discard CHECKPOINTs beyond the epoch's last sequence number, because the current members'
      // votes do not count there.
      checkpoints.removeAll { [epochEnd] in $0.sequence > epochEnd }
    }
    let members = view.epoch == 0 ? settings.initialMembers : membershipHistory[view.epoch - 1]
    guard members != settings.members else { return }
    settings.members = members
    for index in log.slots.indices { log.slots[index].recountVotes(in: settings) }
  }

  /// Executes a reconfiguration request, with the same outcome at every correct replica.
  ///
  /// Returns the reply text: the sequence number after which the new epoch begins, or the reason
  /// for rejection.
  mutating func executeReconfiguration(
    _ change: MembershipChange, by client: ClientID, at n: SequenceNumber, _ effects: inout [Effect]
  ) -> String {
    let members = state.memberships.last ?? settings.initialMembers
    if let (result, reason) = rejection(of: change, by: client, at: n, members) {
      reportDetail(result, &effects)
      return "refused: \(reason)"
    }
    // The new membership takes effect after the first checkpoint at or above n (unless that rule is
    // disabled), so all replicas switch at the same point. The checkpoint lies within the
    // watermarks, because the log size is a multiple of the checkpoint interval.
    let interval = settings.checkpointInterval
    let nextCheckpoint = SequenceNumber((n.number + interval - 1) / interval * interval)
    let nextMembers = members.applying(
      change, since: isOff(.changeAtCheckpoint) ? n : nextCheckpoint)
    state.memberships.append(nextMembers)
    updateMembership()
    reportDetail(.changeScheduled(after: nextMembers.since, interval: interval), &effects)
    reportDetail(.epochKeyKept(in: view), &effects)
    if isPrimary {
      reportDetail(
        nextMembers.since == n
          ? .noNullRequestsNeeded(end: n) : .primaryHasNoTimer(untilEpochEnd: nextMembers.since),
        &effects)
    }
    return "epoch \(nextMembers.epoch) after n = \(nextMembers.since.number)"
  }

  /// Returns the rule that a membership change breaks and an error message for the client; nil if
  /// the change is allowed.
  private func rejection(
    of change: MembershipChange, by client: ClientID, at n: SequenceNumber, _ members: Membership
  ) -> (RuleResult, String)? {
    let inapplicable: RuleResult = .inapplicableChange(change, to: members)
    if !client.isAdministrator {
      return (.notAdministrator(client), "only admin may change the members")
    }
    if members.since >= n {
      return (.otherChangePending(until: members.since), "epoch \(members.epoch) is pending")
    }
    if change.epoch != members.epoch {
      return (
        inapplicable,
        "it is made for epoch \(change.epoch), and this is epoch \(members.epoch)"
      )
    }
    for replica in change.joining {
      if members.contains(replica) {
        return (inapplicable, "\(replica) is a member already")
      }
      if replica.index >= settings.machineCount {
        return (inapplicable, "there is no \(replica)")
      }
    }
    if let nonMember = change.leaving.first(where: { !members.contains($0) }) {
      return (inapplicable, "\(nonMember) is no member")
    }
    let newMemberCount = members.cluster.replicaCount + change.joining.count - change.leaving.count
    guard newMemberCount >= (isOff(.leastMembers) ? 1 : 4) else {
      return (
        .tooFewMembers(have: newMemberCount, need: 4),
        "\(newMemberCount) members would tolerate no fault"
      )
    }
    return nil
  }
}
