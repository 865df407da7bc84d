/// State hashes that let a state-space search recognise equal states reached by different message
/// orders.
extension Replica {
  /// A hash of the replica's state, which a state-space search uses to detect repeated states.
  ///
  /// The hash covers what determines how the replica handles future events. It ignores when timers
  /// expire, the order in which votes arrived, and which votes make up a proof.
  public var situation: UInt64 {
    var fingerprint = Fingerprint()
    fingerprint.combine(id, settings, view, enteredView)
    fingerprint.combine(lastExecuted, lastAssigned, log.lowWatermark, log.windowSize)
    fingerprint.combine(state, waitingRequests, Int(epochState.votersAboveHighWatermark))
    fingerprint.combine(isActive, isBehind, !resendTimerToken.isNil, !idleTimerToken.isNil)
    // After progress, `resendTimeoutsWithoutProgress` is about to be reset, so hash it as 0.
    fingerprint.combine(hasProgressed ? 0 : resendTimeoutsWithoutProgress)
    switch viewChangeTimer?.purpose {
    case nil: fingerprint.combine(0)
    case .newView: fingerprint.combine(1)
    case .change: fingerprint.combine(3)
    case .checkpoint: fingerprint.combine(4)
    case .request(let request): fingerprint.combine(2, request)
    }
    fingerprint.combine(stableProof.sequence, stableProof.digest)
    if let proofAwaitingGarbageCollection {
      fingerprint.combine(
        proofAwaitingGarbageCollection.sequence, proofAwaitingGarbageCollection.digest)
    }
    if !arrivalState.isEmpty { fingerprint.combine(arrivals) }
    if !rotation.isEmpty {
      fingerprint.combine(rotation.value.earlierReplies, rotation.value.timerToken != nil)
    }
    if let transfer { fingerprint.combine(transfer) }
    if let newView { fingerprint.combine(newView.searchStateHash) }
    if !epochProofs.isEmpty { fingerprint.combine(epochProofs.count, newMembersWithState) }
    if hasRequestedCatchUp { fingerprint.combine(true, epochState.replicasAskedForProofs) }
    if !epochState.pendingMembershipProofs.isEmpty {
      fingerprint.combine(epochState.pendingMembershipProofs)
    }
    if settings.usesMACs {
      fingerprint.combine(macState, signer.authenticator, keyCounter)
      fingerprint.combine(
        keyRefreshState.value.timerToken != nil, keyRefreshState.value.newKeyCounters,
        keyRefreshState.value.lastExecutedAtKeyRefresh,
        keyRefreshState.value.pendingStatusRecipients)
      let answered: ReplicaSet = keyRefreshState.value.repeatedNewKeysAnswered
      if answered.mask != 0 { fingerprint.combine(answered) }
    }
    if settings.hasOptimisations { fingerprint.combine(optimisationState.value) }
    // The search hashes the state after every step, so speed matters. Summing independent hashes
    // lets the processor compute them in parallel.
    var combinedHash = fingerprint.bits
    for index in log.slots.indices {
      combinedHash &+= Slot.searchStateHash(at: index, in: log.slots)
    }
    for checkpoint in ownCheckpoints {
      // If state transfers are not verified, a snapshot may not match its digest. In that case,
      // hash the snapshot as well.
      combinedHash &+= Fingerprint.bits {
        $0.combine(
          checkpoint.sequence, checkpoint.digest, isOff(.dataDigest) ? checkpoint.snapshot : nil)
      }
    }
    for checkpoint in checkpoints {
      combinedHash &+= Fingerprint.bits { $0.combine(1, checkpoint) }
    }
    for viewChange in viewChanges { combinedHash &+= viewChange.searchStateHash }
    for message in bufferedMessages { combinedHash &+= message.searchKey }
    return combinedHash
  }
}

extension Slot {
  /// Hashes a slot's proposal, votes and phase.
  ///
  /// The fields are read in place, because copying the slot would retain its arrays.
  @inline(__always)
  fileprivate static func searchStateHash(at index: Int, in slots: [Slot]) -> UInt64 {
    var fingerprint = Fingerprint()
    fingerprint.combine(slots[index].sequence, slots[index].prePrepare)
    fingerprint.combine(
      Int(slots[index].handledPhase.rawValue), slots[index].hasBatch, slots[index].isExecutedEarly)
    fingerprint.combine(
      slots[index].prepareVotes.searchStateHash, slots[index].commitVotes.searchStateHash,
      slots[index].batches.orderIndependentHash)
    if !slots[index].certificate.isNil, let certificate = slots[index].certificate {
      fingerprint.combine(certificate.searchStateHash)
    }
    return fingerprint.bits
  }
}

extension VoteSet {
  /// An order-independent hash of the votes.
  @inline(__always)
  fileprivate var searchStateHash: UInt64 {
    guard let unanimousVote else {
      return reduce(0) { sum, vote in sum &+ Fingerprint.bits { $0.combine(vote) } }
    }
    // All votes agree, so hash their shared content and the set of senders.
    return Fingerprint.bits {
      $0.combine(unanimousVote.view, unanimousVote.digest, Int(senderMask))
    }
  }
}

extension PreparedProof {
  /// A hash of the prepared certificate that ignores which replicas sent its PREPAREs.
  fileprivate var searchStateHash: UInt64 {
    let validPrepareCount = prepares.count {
      $0.isFromClaimedSender && $0.view == view && $0.sequence == sequence && $0.digest == digest
    }
    return Fingerprint.bits { $0.combine(prePrepare, validPrepareCount, prepares.count) }
  }
}

extension ViewChange {
  /// A hash of the VIEW-CHANGE's view, sender, stable checkpoint and prepared certificates.
  fileprivate var searchStateHash: UInt64 {
    let validCheckpointCount = stableProof.checkpoints.count {
      $0.isFromClaimedSender && $0.sequence == stableProof.sequence
        && $0.digest == stableProof.digest
    }
    var fingerprint = Fingerprint()
    fingerprint.combine(view, replica, signature, stableProof.sequence, stableProof.digest)
    fingerprint.combine(validCheckpointCount, stableProof.checkpoints.count, prepared.count)
    for proof in prepared { fingerprint.combine(proof.searchStateHash) }
    if case .claims = evidence { fingerprint.combine(digest) }
    return fingerprint.bits
  }
}

extension NewView {
  /// A hash of the NEW-VIEW that ignores the order of its VIEW-CHANGEs (V) but not the order of its
  /// PRE-PREPAREs (O).
  fileprivate var searchStateHash: UInt64 {
    let viewChangesHash = viewChanges.reduce(0) { $0 &+ $1.searchStateHash }
    return Fingerprint.bits { $0.combine(view, replica, signature, viewChangesHash, prePrepares) }
  }
}

extension Message {
  /// A hash of the message, which a state-space search uses to detect repeated states.
  ///
  /// For a VIEW-CHANGE or NEW-VIEW, the hash ignores the order of the embedded votes.
  public var searchKey: UInt64 {
    switch self {
    case .viewChange(let message): message.searchStateHash
    case .newView(let message): message.searchStateHash
    default: Fingerprint.bits { $0.combine(self) }
    }
  }
}

extension Client {
  /// A hash of the client's outstanding requests, replies and queued operations, for detecting
  /// repeated states in a search.
  public var situation: UInt64 {
    let repliesHash = replies.reduce(0) { sum, reply in
      sum &+ Fingerprint.bits { $0.combine(reply) }
    }
    return Fingerprint.bits {
      $0.combine(id, outstandingRequest, repliesHash, queue, lastTimestamp, view)
      if isReading { $0.combine(true) }
      // When replicas reply with digests (§5.1), the client's behaviour depends on whether it has
      // retried, so hash that too.
      if settings.usesDigestReplies { $0.combine(retryCount > 0) }
      for pipelinedRequest in pipelinedRequests {
        $0.combine(pipelinedRequest.request, pipelinedRequest.replies)
      }
      if !memberships.isEmpty || requestedEpoch > 0 {
        $0.combine(memberships.count, requestedEpoch)
      }
    }
  }
}
