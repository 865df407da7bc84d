internal import PBFT
internal import Simulation

/// Explains why a PBFT replica lacks PREPAREs, COMMITs or CHECKPOINTs.
extension WaitAnalyser {
  /// Explains each PREPARE or COMMIT that a replica is missing for sequence number `n`.
  mutating func whyTooFewVotes(
    _ kind: Message.Kind, _ n: SequenceNumber, _ replica: Replica
  ) -> Reason {
    guard let slot = replica.log[n], let prePrepare = slot.prePrepare else {
      return Reason(.notYet(replica.id, .prePrepared, n))
    }
    let isPrepare = kind == .prepare
    let settings = replica.settings
    let voteCount = isPrepare ? slot.matchingPrepareCount(in: settings) : slot.matchingCommitCount()
    let requiredCount =
      isPrepare ? settings.voteThresholds.prepares : settings.voteThresholds.quorum
    var causes: [Reason] = []
    for sender in settings.members.replicas where explainsMissingVotes && sender != replica.id {
      if isPrepare, sender == replica.primary { continue }
      if let digest = vote(of: sender, kind, in: slot)?.digest {
        if digest != prePrepare.digest {
          let trueVote: Message? = pbftReplica(sender).log[n].flatMap {
            vote(of: sender, kind, in: $0)?.message
          }
          causes.append(
            blockedByFault(of: sender, kind, for: n, trueVote, to: .replica(replica.id))
              ?? Reason(.votedOtherwise(sender, n)))
        }
        continue
      }
      causes.append(whyNoVote(kind, n, prePrepare.digest, of: pbftReplica(sender), at: replica))
    }
    let origins: [Reason] = causes.compactMap {
      if case .votedOtherwise(let id, _) = $0.fact {
        whyProposalsDiffer(n, replica, id)
      } else {
        nil
      }
    }
    return Reason(
      .votes(kind, n, at: replica.id, have: voteCount, need: requiredCount),
      origins.uniqued().filter { !causes.contains($0) } + causes)
  }

  /// Names the fault of the primary that has given two replicas different proposals for `n`.
  private func whyProposalsDiffer(_ n: SequenceNumber, _ replica: Replica, _ other: ReplicaID)
    -> Reason?
  {
    let primary: Replica = pbftReplica(replica.primary)
    if let plan = world.equivocation(of: primary.id),
      world.conflictingProposals(of: primary.id)?.sequence == n
    {
      return Reason(.misbehaves(primary.id, .equivocation(plan)), remedy: .honest(primary.id))
    }
    if world.hasAmnesia(primary.id) { return Reason(.lostDisk(primary.id)) }
    guard primary.id == replica.id, let slot = primary.log[n], let proposal = slot.prePrepare else {
      return nil
    }
    return whyDisconnected(.replica(primary.id), .replica(other))
      ?? blockedByFault(
        of: primary.id, .prePrepare, .prePrepare(proposal, slot.batch), to: .replica(other))
  }

  private func vote(
    of sender: ReplicaID, _ kind: Message.Kind, in slot: Slot
  ) -> (digest: Digest, message: Message)? {
    kind == .prepare
      ? slot.prepares.first { $0.replica == sender }.map { ($0.digest, .prepare($0)) }
      : slot.commits.first { $0.replica == sender }.map { ($0.digest, .commit($0)) }
  }

  mutating func whyNoVote(
    _ kind: Message.Kind, _ n: SequenceNumber, _ digest: Digest?, of sender: Replica,
    at replica: Replica
  ) -> Reason {
    // Until the sender has entered this view, its log holds the votes of an earlier view.
    let view: View = replica.enteredView
    let isInSameView = sender.view == view && sender.isActive
    let sentVote = isInSameView ? sender.log[n].flatMap { vote(of: sender.id, kind, in: $0) } : nil
    // If the sender has garbage-collected `n` (§4.3), its log cannot show whether it voted. Assume
    // that it did.
    let isDiscarded = n <= sender.lowWatermark && sender.view <= view
    let senderDigest: Digest? = isInSameView ? sender.log[n]?.prePrepare?.digest : nil
    let hasOtherProposal: Bool = senderDigest != nil && digest != nil && senderDigest != digest
    return whyMissing(
      kind, for: n, from: .replica(sender.id), to: .replica(replica.id),
      isSent: sentVote != nil && !hasOtherProposal || isDiscarded, sentVote?.message,
      where: { $0.sequence == n && $0.view == view && $0.digest == digest ?? $0.digest },
      unsent: { analyser in
        // A replica never returns to a view that it has left.
        if sender.view > view {
          return analyser.whyNoVote(kind, n, in: view, leftBy: sender, at: replica.id)
        }
        if !isInSameView { return analyser.whyInOtherView(sender, from: view) }
        if sender.isPrimary, let proposal = sender.log[n]?.prePrepare,
          let reason = analyser.blockedByFault(
            of: sender.id, .prePrepare, .prePrepare(proposal, sender.log[n]?.batch),
            to: .replica(replica.id)), hasOtherProposal
        {
          return reason
        }
        if hasOtherProposal { return Reason(.votedOtherwise(sender.id, n)) }
        let milestone: Milestone = kind == .prepare ? .prePrepared : .prepared
        let cause = analyser.whyNotReached(milestone, n, sender.id)
        return Reason(.notYet(sender.id, milestone, n), cause.map { [$0] } ?? [])
      })
  }

  /// Says that the sender has left the view, and what stopped its vote or its PRE-PREPARE before that.
  private func whyNoVote(
    _ kind: Message.Kind, _ n: SequenceNumber, in view: View, leftBy sender: Replica,
    at id: ReplicaID
  ) -> Reason {
    func failure(_ kind: Message.Kind, _ from: ReplicaID, _ to: ReplicaID) -> Reason.Fact? {
      let message: ExpectedMessage = ExpectedMessage(
        kind, from: .replica(from), to: .replica(to), view: view, sequence: n)
      guard hasFailed(message) else { return nil }
      let linkFault: Reason? = blockedByLinkFault(kind, message.from, message.to, for: n)
      return linkFault?.isLossOnLink == true ? linkFault?.fact : absence(of: message)
    }
    let departure: Reason.Fact = .elsewhere(sender.id, sender.view, isActive: sender.isActive)
    if let vote = failure(kind, sender.id, id) { return Reason(vote, [Reason(departure)]) }
    guard sender.enteredView == view, n > sender.lowWatermark, sender.log[n]?.prePrepare == nil,
      let proposal = failure(.prePrepare, world.settings(of: view).primary(of: view), sender.id)
    else { return Reason(departure) }
    return Reason(departure, [Reason(proposal)])
  }

  /// Explains why the replica has no newer stable checkpoint, and so cannot advance its low
  /// watermark (§4.3).
  ///
  /// Any checkpoint will do that makes room for `sequence`; without it, the latest is explained. The
  /// result is empty if this has already been explained.
  mutating func whyNotStable(_ replica: Replica, forRoomAt sequence: SequenceNumber? = nil)
    -> [Reason]
  {
    guard answeredInquiries.insert(.whyCheckpointNotStable(replica.id)).inserted else { return [] }
    let interval = world.settings.checkpointInterval
    let unstable: [Replica.OwnCheckpoint] = replica.ownCheckpoints.filter {
      $0.sequence > replica.lowWatermark
    }
    let arriving: Replica.OwnCheckpoint? = sequence.flatMap { n in
      unstable.first {
        $0.sequence + world.settings.logWindow >= n && hasQuorumInFlight(for: $0, at: replica)
      }
    }
    guard let ownCheckpoint = arriving ?? unstable.last
    else {
      let n = SequenceNumber((replica.lowWatermark.number / interval + 1) * interval)
      let reason = whyNotReached(.executed, replica.lastExecuted.next, replica.id)
      return [Reason(.notYet(replica.id, .executed, n), reason.map { [$0] } ?? [])]
    }
    if ownCheckpoint.sequence <= replica.lastStableCheckpoint {
      return [blockedByDisabledRule(.garbageCollection)]
    }
    let receivedCheckpoints = replica.checkpoints.filter { $0.sequence == ownCheckpoint.sequence }
    let matchingCount = receivedCheckpoints.count { $0.digest == ownCheckpoint.digest }
    var causes: [Reason] = receivedCheckpoints.filter { $0.digest != ownCheckpoint.digest }
      .map {
        blockedByFault(of: $0.replica, .checkpoint, for: $0.sequence, to: .replica(replica.id))
          ?? Reason(.otherCheckpoint($0.replica, $0.sequence))
      }
    for sender in replica.members(at: ownCheckpoint.sequence).replicas.map(pbftReplica)
    where sender.id != replica.id
      && !receivedCheckpoints.contains(where: { $0.replica == sender.id })
    {
      causes.append(whyNoCheckpoint(ownCheckpoint.sequence, of: sender, at: replica))
    }
    return [
      Reason(
        .votes(
          .checkpoint, ownCheckpoint.sequence, at: replica.id, have: matchingCount,
          need: world.settings(at: ownCheckpoint.sequence).voteThresholds.stableCheckpoint),
        causes)
    ]
  }

  private func hasQuorumInFlight(for checkpoint: Replica.OwnCheckpoint, at replica: Replica) -> Bool
  {
    var votes: [Checkpoint] = replica.checkpoints
    for envelope in inFlight where envelope.to == .replica(replica.id) && envelope.due != nil {
      if case .checkpoint(let vote) = envelope.message { votes.append(vote) }
    }
    let voters: [ReplicaID] = votes.filter {
      $0.sequence == checkpoint.sequence && $0.digest == checkpoint.digest
    }.map(\.replica)
    return Set(voters).count >= replica.settings.voteThresholds.stableCheckpoint
  }

  mutating func whyNoCheckpoint(_ n: SequenceNumber, of sender: Replica, at replica: Replica)
    -> Reason
  {
    whyMissing(
      .checkpoint, for: n, from: .replica(sender.id), to: .replica(replica.id),
      isSent: sender.lastExecuted >= n,
      where: { $0.sequence == n },
      unsent: { analyser in
        let nextToExecute = sender.lastExecuted.next
        let reason = analyser.whyNotReached(.executed, nextToExecute, sender.id)
        return Reason(.notYet(sender.id, .executed, nextToExecute), reason.map { [$0] } ?? [])
      })
  }
}
