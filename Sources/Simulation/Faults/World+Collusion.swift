package import PBFT

/// Byzantine replicas that coordinate their equivocation, as the paper's adversary may (§2).
extension World {
  /// Returns the plan that the replica follows to send conflicting messages; nil if the replica
  /// does not equivocate.
  package func equivocation(of replica: ReplicaID) -> Equivocation? {
    for fault in activeFaults[replica.index] {
      if case .equivocation(let plan) = fault.behaviour { return plan }
    }
    return nil
  }

  /// Returns the digest for which a colluding backup has voted at `n`, by the recipient's index.
  package func conflictingVotes(of replica: ReplicaID, at n: SequenceNumber) -> [Digest?] {
    activeFaults[replica.index].compactMap { ($0.adversary as? Accomplice)?.proposals }
      .first { $0.sequence == n && $0.view == viewStatus(of: replica)?.view }?.digests ?? []
  }

  /// Returns the running replicas that collude with `primary`.
  func accomplices(of primary: ReplicaID) -> [ReplicaID] {
    guard byzantineMask.nonzeroBitCount > 1 else { return [] }
    return machines.filter { !isCrashed($0) && equivocation(of: $0)?.colludingPrimary == primary }
  }

  /// Lets a Byzantine replica send unsolicited messages, such as conflicting proposals.
  ///
  /// Colluding replicas act together: the equivocating primary sends first, and then each colluding
  /// backup that has not crashed. If the primary has crashed, each backup acts alone.
  mutating func sendAdversaryMessages(of replica: ReplicaID, _ traceEvents: inout [TraceEvent]) {
    let primary: ReplicaID = equivocation(of: replica)?.colludingPrimary ?? replica
    guard equivocation(of: primary) != nil, !isCrashed(primary) else {
      return sendUnsolicitedMessages(of: replica, &traceEvents)
    }
    let accomplices: [ReplicaID] = accomplices(of: primary)
    updateAdversaries(Equivocator.self, of: primary) { $0.accomplices = accomplices }
    guard !accomplices.isEmpty else { return sendUnsolicitedMessages(of: replica, &traceEvents) }
    sendUnsolicitedMessages(of: primary, &traceEvents)
    let proposals: Equivocator.SentProposals? =
      activeFaults[primary.index].lazy.compactMap { ($0.adversary as? Equivocator)?.sentProposals }
      .first
    for accomplice in accomplices {
      if let proposals {
        updateAdversaries(Accomplice.self, of: accomplice) { $0.recordProposals(proposals) }
      }
      sendUnsolicitedMessages(of: accomplice, &traceEvents)
    }
  }

  private mutating func updateAdversaries<Kind: Adversary>(
    _ kind: Kind.Type, of replica: ReplicaID, _ change: (inout Kind) -> Void
  ) {
    for index in activeFaults[replica.index].indices {
      guard var adversary = activeFaults[replica.index][index].adversary as? Kind else { continue }
      change(&adversary)
      activeFaults[replica.index][index].adversary = adversary
    }
  }

  /// Checks that `replica` can collude with `partner`.
  ///
  /// The cluster must run PBFT. The partner must be a different replica that already equivocates
  /// and is not itself another replica's accomplice.
  func checkCollusion(of replica: ReplicaID, with partner: ReplicaID) throws(CommandError) {
    try check(.replica(partner))
    guard supports(.certificates) else {
      throw CommandError(
        pbftOnlyMessage, help: "one equivocating leader is enough: `equivocate \(partner) votes`")
    }
    guard partner != replica else {
      throw CommandError(
        "\(replica) cannot collude with itself", help: "name the equivocating primary")
    }
    guard let plan = equivocation(of: partner), plan.colludingPrimary == nil else {
      throw CommandError(
        "\(partner) has no equivocation of its own to support",
        help: "run `equivocate \(partner)` first")
    }
  }
}
