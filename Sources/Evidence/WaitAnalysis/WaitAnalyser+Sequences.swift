internal import PBFT
internal import Simulation

/// Explains why a sequence number has not reached a milestone (phase) at a PBFT replica.
extension WaitAnalyser {
  /// Explains which of the three phases is holding up sequence number `n`; nil if the milestone is
  /// reached.
  mutating func whyNotByVotes(
    _ milestone: Milestone, _ n: SequenceNumber, _ id: ReplicaID
  ) -> Reason? {
    let own = replica(id)
    if n <= own.lastExecuted || n <= own.low { return nil }
    let phase = own.phase(of: n)
    if milestone == .prePrepared && phase >= .prePrepared { return nil }
    if milestone == .prepared && phase >= .prepared { return nil }
    if milestone == .committed && phase >= .committed { return nil }
    // Do not repeat an explanation that appears earlier in the chain.
    guard asked.insert(.milestone(milestone, n, id)).inserted else {
      return Reason(.notYet(id, milestone, n))
    }
    if world.isCrashed(id) { return down(id) }
    // With reconfiguration (not in the paper), `n` may belong to an epoch before this replica
    // joined or after it left.
    let members = world.settings(at: n).members
    // A replica that joined in a later epoch catches up with `n` by state transfer.
    guard
      members.contains(id) || (members.epoch < world.members.epoch && world.members.contains(id))
    else {
      return Reason(
        .decidedByOthers(id, n, epoch: members.epoch, members.replicas), remedy: joining(id))
    }
    if members.epoch > world.members.epoch, members.epoch > own.view.epoch {
      return whyEpochHasNotEnded(at: members.since, seenFrom: id)
    }
    // In-flight votes from the replica's own epoch may still commit the sequence number.
    let canComplete: Bool =
      own.isMember && members.epoch == own.view.epoch
      && inFlight.contains {
        $0.to == .replica(id) && $0.message.sequence == n && $0.message.view == own.view
      }
    if !canComplete, let reason = whyInEarlierEpoch(own) { return reason }
    guard own.isMember else {
      return Reason(.hasLeft(id, epoch: own.view.epoch), remedy: joining(id))
    }
    // A silent replica cannot ask for missing messages; other Byzantine replicas catch up like
    // correct ones.
    if let misbehaviour = world.misbehaviour(of: id)?.order, misbehaviour == .silence,
      !own.isActive || phase == .empty
    {
      return Reason(.misbehaves(id, misbehaviour), remedy: .honest(id))
    }
    if let transfer = own.transfer, milestone == .executed || n <= transfer.sequence {
      return transferring(own)
    }
    if phase == .committed {
      // A committed sequence number waits until every lower one has been executed (§4.2).
      let lower = own.lastExecuted.next
      return Reason(
        .waitsForLower(id, n, lower: lower), whyNot(.executed, lower, id).map { [$0] } ?? [])
    }
    if let reason = whyBehind(n, own) { return reason }
    // New commits can happen only in the view in which a quorum is active.
    let working = workingView.flatMap { $0 > own.view && $0.epoch == own.view.epoch ? $0 : nil }
    guard own.isActive, working == nil else {
      let elsewhere = whyElsewhere(own, from: working)
      // A view change alone cannot help if there is no request to order.
      return isWanted(n)
        ? elsewhere
        : Reason(
          elsewhere.fact, remedy: elsewhere.remedy, [whyNothingRequested] + elsewhere.causes)
    }
    switch phase {
    case .empty: return whyNotPrePrepared(n, own)
    case .prePrepared: return votes(.prepare, n, own)
    default: return votes(.commit, n, own)
    }
  }

  /// Returns the request that would add a replica to the cluster; nil if it is a member or no
  /// change can be requested yet.
  private func joining(_ id: ReplicaID) -> Command? {
    guard world.pendingMembers == nil, !world.members.contains(id),
      let administrator = world.administrator, world.clients[administrator.index].outstanding == nil
    else { return nil }
    return .request(administrator, .members(world.change(of: id)))
  }

  // MARK: The PRE-PREPARE

  private mutating func whyNotPrePrepared(_ n: SequenceNumber, _ own: Replica) -> Reason {
    if n > own.high {
      return Reason(.windowFull(own.id, n, high: own.high), whyNotStable(own))
    }
    if let slot = own.log[n], slot.prePrepare != nil { return unknownRequests(slot, at: own) }
    if let reason = whyUnverified(n, own) { return reason }
    let primary = replica(own.primary)
    if primary.id == own.id { return whyNothingProposed(n, primary) }
    let proposal = primary.view == own.view ? primary.log[n]?.prePrepare : nil
    let message = proposal.map { Message.prePrepare($0, primary.log[n]?.batch) }
    let reason = missing(
      .prePrepare, from: .replica(primary.id), to: .replica(own.id), isSent: proposal != nil,
      message, where: { $0.sequence == n && $0.view == own.view },
      unsent: { explainer in
        primary.view == own.view && primary.isActive
          ? explainer.whyNothingProposed(n, primary)
          : explainer.whyInEarlierEpoch(primary)
            ?? Reason(
              .elsewhere(primary.id, primary.view, isActive: primary.isActive),
              [explainer.repair(.replica(own.id), .replica(primary.id))])
      })
    // A view-change timer will detect a crashed or Byzantine primary.
    switch reason.fact {
    case .down, .misbehaves:
      return Reason(
        reason.fact, remedy: reason.remedy,
        reason.causes + (earliestSuspicion.map { [$0] } ?? []))
    default: return reason
    }
  }

  /// Explains why the primary has not assigned sequence number `n` to any request.
  private mutating func whyNothingProposed(_ n: SequenceNumber, _ primary: Replica) -> Reason {
    if n <= primary.low {
      return Reason(
        .waitsForLower(primary.id, n, lower: primary.low), [earliestHelp(for: primary)])
    }
    var causes: [Reason] = []
    if n > primary.lastExecuted + world.settings.assignAhead {
      if let reason = whyNot(.executed, primary.lastExecuted.next, primary.id) {
        causes.append(
          Reason(
            .flowControl(
              primary.id, n, executed: primary.lastExecuted, assignAhead: world.settings.assignAhead
            ),
            [reason]))
      }
    } else if n > primary.high {
      causes = whyNotStable(primary)
    }
    if causes.isEmpty, primary.transfer != nil { causes = [transferring(primary)] }
    if causes.isEmpty, let coming = request(missedBy: primary) {
      causes = fates(of: coming, at: primary.id)
    }
    return Reason(
      .notProposed(primary.id, primary.view, n), causes.isEmpty ? [whyNothingRequested] : causes)
  }

  var whyNothingRequested: Reason {
    // A client that waits for an answer sends no other request before it (§4.1).
    let free = world.clients.first { $0.outstanding == nil }?.id
    let answered = world.clients.first?.outstanding.map {
      Command.runUntil(.accepted(RequestName($0), result: nil), within: nil)
    }
    return Reason(
      .nothingRequested,
      remedy: free.map { .request($0, .append(key: "x", value: "1")) } ?? answered)
  }

  /// Whether any client is waiting for a reply, or `n` has already been assigned.
  private func isWanted(_ n: SequenceNumber) -> Bool {
    world.clients.contains { $0.outstanding != nil }
      || world.pbftReplicas.contains { n <= $0.lastExecuted || $0.log[n]?.prePrepare != nil }
  }

  /// A request that a client waits for, and that has not reached the primary.
  private func request(missedBy primary: Replica) -> Request? {
    world.clients.lazy.filter { !$0.isReading }.compactMap(\.outstanding).first { request in
      primary.state.replies[request.client]?.timestamp ?? Timestamp(0) < request.timestamp
        && !primary.waiting.contains { isSame($0.request, request) }
    }
  }

  /// Returns the reason for the replica's resend timer, or for a Byzantine fault that may block its
  /// STATUS or FETCH.
  func earliestHelp(for own: Replica) -> Reason {
    // A Byzantine replica may never send its STATUS or FETCH.
    if let misbehaviour = behaviour(of: own.id, affecting: .status, .fetch) {
      return Reason(.misbehaves(own.id, misbehaviour), remedy: .honest(own.id))
    }
    return timer(.replica(own.id), .resend)
      ?? Reason(
        .noTimer(.replica(own.id), .resend, .unaware), remedy: .fire(.replica(own.id), .resend))
  }

  /// Explains the wait of a replica that knows only a PRE-PREPARE's digest and is fetching its
  /// requests (§4.4).
  mutating func unknownRequests(_ slot: Slot, at own: Replica) -> Reason {
    Reason(.requestsUnknown(own.id, slot.sequence), [whereIsBatch(slot.sequence, for: own)])
  }

  /// Returns the reason for the in-flight DATA or FETCH of a missing batch, or else for the
  /// replica's next attempt.
  func whereIsBatch(_ n: SequenceNumber, for own: Replica) -> Reason {
    let to = Principal.replica(own.id)
    let answer = inFlight.first {
      $0.to == to && $0.message.kind == .data && $0.message.sequence == n
    }
    let questions: [Envelope] = inFlight.filter { $0.from == to && $0.message.kind == .fetch }
    let question: Envelope? =
      questions.first { copy in running.contains { copy.to == .replica($0.id) } } ?? questions.first
    return (answer ?? question).map(travelling) ?? earliestHelp(for: own)
  }

  // MARK: Votes

  /// Explains each PREPARE or COMMIT that a replica is missing for sequence number `n`.
  private mutating func votes(
    _ kind: Message.Kind, _ n: SequenceNumber, _ own: Replica
  ) -> Reason {
    guard let slot = own.log[n], let accepted = slot.prePrepare else {
      return Reason(.notYet(own.id, .prePrepared, n))
    }
    let isPrepare = kind == .prepare
    let settings = own.settings
    let have = isPrepare ? slot.matchingPrepares(in: settings) : slot.matchingCommits()
    let need = isPrepare ? settings.needs.prepares : settings.needs.quorum
    var causes: [Reason] = []
    for sender in settings.members.replicas where sender != own.id {
      if isPrepare, sender == own.primary { continue }
      if let digest = vote(of: sender, kind, in: slot)?.digest {
        if digest != accepted.digest { causes.append(Reason(.votedOtherwise(sender, n))) }
        continue
      }
      causes.append(whyNoVote(kind, n, accepted, of: replica(sender), at: own))
    }
    return Reason(.votes(kind, n, at: own.id, have: have, need: need), causes)
  }

  private func vote(
    of sender: ReplicaID, _ kind: Message.Kind, in slot: Slot
  ) -> (digest: Digest, message: Message)? {
    kind == .prepare
      ? slot.prepares.first { $0.replica == sender }.map { ($0.digest, .prepare($0)) }
      : slot.commits.first { $0.replica == sender }.map { ($0.digest, .commit($0)) }
  }

  mutating func whyNoVote(
    _ kind: Message.Kind, _ n: SequenceNumber, _ accepted: PrePrepare, of sender: Replica,
    at own: Replica
  ) -> Reason {
    // Until the sender has entered this view, its log holds the votes of an earlier view.
    let isThere = sender.view == own.view && sender.isActive
    let given = isThere ? sender.log[n].flatMap { vote(of: sender.id, kind, in: $0) } : nil
    // At or below its low watermark, the sender has already voted and discarded the vote (§4.3).
    let isDiscarded = n <= sender.low
    return missing(
      kind, from: .replica(sender.id), to: .replica(own.id),
      isSent: given?.digest == accepted.digest || isDiscarded, given?.message,
      where: { $0.sequence == n && $0.view == own.view },
      unsent: { explainer in
        if given != nil
          || (isThere
            && sender.log[n]?.prePrepare.map(\.digest) ?? accepted.digest != accepted.digest)
        {
          return Reason(.votedOtherwise(sender.id, n))
        }
        if !isThere {
          return explainer.whyElsewhere(sender)
        }
        let milestone: Milestone = kind == .prepare ? .prePrepared : .prepared
        let why = explainer.whyNot(milestone, n, sender.id)
        return Reason(.notYet(sender.id, milestone, n), why.map { [$0] } ?? [])
      })
  }

  // MARK: Checkpoints and state

  /// Explains why the replica's next checkpoint is not stable, so that h cannot advance (§4.3).
  mutating func whyNotStable(_ own: Replica) -> [Reason] {
    guard asked.insert(.checkpoint(own.id)).inserted else { return [] }
    let interval = world.settings.checkpointInterval
    guard let taken = own.ownCheckpoints.last(where: { $0.sequence > own.low }) else {
      let n = SequenceNumber((own.low.number / interval + 1) * interval)
      let reason = whyNot(.executed, own.lastExecuted.next, own.id)
      return [Reason(.notYet(own.id, .executed, n), reason.map { [$0] } ?? [])]
    }
    let held = own.checkpoints.filter { $0.sequence == taken.sequence }
    let have = held.count { $0.digest == taken.digest }
    var causes: [Reason] = []
    for sender in own.members(at: taken.sequence).replicas.map(replica)
    where sender.id != own.id && !held.contains(where: { $0.replica == sender.id }) {
      causes.append(
        missing(
          .checkpoint, from: .replica(sender.id), to: .replica(own.id),
          isSent: sender.lastExecuted >= taken.sequence,
          where: { $0.sequence == taken.sequence },
          unsent: { explainer in
            let next = sender.lastExecuted.next
            let reason = explainer.whyNot(.executed, next, sender.id)
            return Reason(.notYet(sender.id, .executed, next), reason.map { [$0] } ?? [])
          }))
    }
    return [
      Reason(
        .votes(
          .checkpoint, taken.sequence, at: own.id, have: have,
          need: world.settings(at: taken.sequence).needs.stable),
        causes)
    ]
  }

  /// Explains what a replica's state transfer is waiting for, such as its FETCH or the DATA in
  /// response.
  mutating func transferring(_ own: Replica) -> Reason {
    guard let transfer = own.transfer else { return Reason(.notYet(own.id, .executed, own.low)) }
    let (source, to) = (Principal.replica(transfer.source), Principal.replica(own.id))
    let answer = inFlight.first {
      $0.to == to && $0.message.kind == .data && $0.message.sequence == transfer.sequence
    }
    let asked: [Principal] = transfer.asked(under: own.settings).map(Principal.replica)
    let question = inFlight.first {
      $0.from == to && asked.contains($0.to) && $0.message.kind == .fetch
    }
    let again = earliestHelp(for: own)
    let causes: [Reason]
    if let copy = answer ?? question {
      causes = [travelling(copy)]
    } else if world.isCrashed(transfer.source) {
      causes = [down(transfer.source), again]
    } else if let misbehaviour = behaviour(of: transfer.source, affecting: .data, to: to) {
      causes = [
        Reason(.misbehaves(transfer.source, misbehaviour), remedy: .honest(transfer.source)), again,
      ]
    } else if let fault = fault(.fetch, to, source) ?? fault(.data, source, to) {
      causes = [fault, again]
    } else {
      causes = [again]
    }
    return Reason(
      .transfer(
        own.id, transfer.sequence, source: transfer.source, attempt: transfer.attempt + 1), causes)
  }
}

/// Explains waits for sequence numbers that other replicas have discarded, which require a state
/// transfer (§4.3).
extension WaitAnalyser {
  /// Explains why a replica lacks a checkpoint state that covers `n`; nil if votes can still commit
  /// `n` there.
  mutating func whyBehind(_ n: SequenceNumber, _ own: Replica) -> Reason? {
    let holders = running.filter { $0.id != own.id && !world.isFaulty($0.id) && $0.low >= n }
    let isComing = inFlight.contains {
      $0.to == .replica(own.id) && $0.message.sequence == n
        && [.prePrepare, .prepare, .commit].contains($0.message.kind)
    }
    guard let holder = holders.max(by: { $0.low < $1.low }), !isComing else { return nil }
    if world.rulesOff.contains(.stateTransfer) {
      // As long as a quorum has not discarded `n`, their votes are enough.
      let those = running.count { $0.low < n }
      return those >= world.settings.needs.quorum
        ? nil
        : Reason(
          .outdated(own.id, n, checkpoint: holder.low, at: holder.id, isKnown: true),
          [off(.stateTransfer)])
    }
    let known = own.fetchable.map { $0 >= n } ?? false
    return Reason(
      .outdated(own.id, n, checkpoint: holder.low, at: holder.id, isKnown: known),
      known ? [earliestHelp(for: own)] : whyUnheard(of: n, own, holders))
  }

  /// Explains why a replica has not received the CHECKPOINTs that would show it to be behind.
  private func whyUnheard(
    of n: SequenceNumber, _ own: Replica, _ holders: [Replica]
  ) -> [Reason] {
    let me = Principal.replica(own.id)
    let coming = inFlight.first {
      $0.due != nil
        && ($0.to == me && $0.message.kind == .checkpoint && $0.message.sequence ?? .zero >= n
          || $0.from == me && $0.message.kind == .status)
    }
    if let coming { return [travelling(coming)] }
    let faults = holders.compactMap { holder in
      fault(.status, me, .replica(holder.id)) ?? fault(.checkpoint, .replica(holder.id), me)
    }
    return faults + [earliestHelp(for: own)]
  }
}
