/// State hashes that let a state-space search recognise equal states reached by different message
/// orders.
extension Replica {
  /// A 64-bit hash of all state that determines how the replica handles future events.
  ///
  /// A state-space search uses the hash to detect repeated states. For a timer, it records only
  /// whether the timer is running. It ignores the order in which messages arrived, and which votes
  /// make up a proof.
  ///
  /// The hash is computed after every step, so independent parts are summed, which lets the
  /// processor hash them in parallel.
  public var situation: UInt64 {
    var bits = Fingerprint()
    bits.combine(id, settings, view, enteredView)
    bits.combine(lastExecuted, lastAssigned, log.low, log.window)
    bits.combine(state, waiting, Int(epochState.sendersAboveWindow))
    bits.combine(isActive, isBehind, !resendToken.isNil, !idleToken.isNil)
    // The count of resend periods without progress is hashed as 0 if the replica has progressed
    // since it set the resend timer, because progress resets that count.
    bits.combine(hasProgressed ? 0 : periodsWithoutProgress)
    switch viewChangeTimer?.purpose {
    case nil: bits.combine(0)
    case .newView: bits.combine(1)
    case .change: bits.combine(3)
    case .request(let request): bits.combine(2, request)
    }
    bits.combine(stable.sequence, stable.digest)
    if let deferredStableProof {
      bits.combine(deferredStableProof.sequence, deferredStableProof.digest)
    }
    if let transfer { bits.combine(transfer) }
    if let newView { bits.combine(newView.searchKeyBits) }
    if !epochProofs.isEmpty { bits.combine(epochProofs.count, successorsWithState) }
    if hasRequestedCatchUp { bits.combine(true, epochState.askedForProofs) }
    if !epochState.deferredProofs.isEmpty { bits.combine(epochState.deferredProofs) }
    if settings.usesMACs {
      bits.combine(macs, signer.authenticator, keyCounter)
      bits.combine(
        keys.value.token != nil, keys.value.counters, keys.value.stalledAt,
        keys.value.pendingStatusReceivers)
    }
    if settings.hasOptimisations { bits.combine(optimisationState.value) }
    var sum = bits.bits
    for index in log.slots.indices {
      sum &+= Slot.searchKeyBits(at: index, in: log.slots)
    }
    for checkpoint in ownCheckpoints {
      // The digest identifies the state, unless the rule that checks fetched state against its
      // digest is disabled.
      sum &+= Fingerprint.bits {
        $0.combine(
          checkpoint.sequence, checkpoint.digest, isOff(.dataDigest) ? checkpoint.snapshot : nil)
      }
    }
    for checkpoint in checkpoints { sum &+= Fingerprint.bits { $0.combine(1, checkpoint) } }
    for viewChange in viewChanges { sum &+= viewChange.searchKeyBits }
    for message in bufferedMessages { sum &+= message.searchKey }
    return sum
  }
}

extension Slot {
  /// Hashes a slot's proposal, votes and phase.
  ///
  /// The fields are read in place, because copying the slot would retain its arrays.
  @inline(__always)
  fileprivate static func searchKeyBits(at index: Int, in slots: [Slot]) -> UInt64 {
    var bits = Fingerprint()
    bits.combine(slots[index].sequence, slots[index].prePrepare)
    bits.combine(
      Int(slots[index].handledPhase.rawValue), slots[index].hasBatch, slots[index].isExecutedEarly)
    bits.combine(
      slots[index].prepareVotes.searchKeyBits, slots[index].commitVotes.searchKeyBits,
      slots[index].batches.searchKeyBits)
    if !slots[index].certificate.isNil, let certificate = slots[index].certificate {
      bits.combine(certificate.searchKeyBits)
    }
    return bits.bits
  }
}

extension VoteSet {
  /// An order-independent hash of the votes.
  @inline(__always)
  fileprivate var searchKeyBits: UInt64 {
    guard let unanimousVote else {
      return reduce(0) { sum, vote in sum &+ Fingerprint.bits { $0.combine(vote) } }
    }
    // All votes agree, so hash their shared content and the set of senders.
    return Fingerprint.bits { $0.combine(unanimousVote.view, unanimousVote.digest, Int(senders)) }
  }
}

extension PreparedProof {
  /// A hash of the PRE-PREPARE and of the numbers of valid and total PREPAREs.
  fileprivate var searchKeyBits: UInt64 {
    let matching = prepares.count {
      $0.isFromClaimedSender && $0.view == view && $0.sequence == sequence && $0.digest == digest
    }
    return Fingerprint.bits { $0.combine(prePrepare, matching, prepares.count) }
  }
}

extension ViewChange {
  /// A hash of the requested view, the sender, and the checkpoint and certificates that the message
  /// proves.
  fileprivate var searchKeyBits: UInt64 {
    let matching = stable.checkpoints.count {
      $0.isFromClaimedSender && $0.sequence == stable.sequence && $0.digest == stable.digest
    }
    var bits = Fingerprint()
    bits.combine(view, replica, signature, stable.sequence, stable.digest)
    bits.combine(matching, stable.checkpoints.count, prepared.count)
    for proof in prepared { bits.combine(proof.searchKeyBits) }
    if case .claims = evidence { bits.combine(digest) }
    return bits.bits
  }
}

extension NewView {
  /// A hash of the NEW-VIEW that ignores the order of its VIEW-CHANGEs (V) but not the order of its
  /// PRE-PREPAREs (O).
  fileprivate var searchKeyBits: UInt64 {
    let viewChangesHash = viewChanges.reduce(0) { $0 &+ $1.searchKeyBits }
    return Fingerprint.bits { $0.combine(view, replica, signature, viewChangesHash, prePrepares) }
  }
}

extension Message {
  /// A hash of the message that ignores the order in which its sender received the embedded votes.
  public var searchKey: UInt64 {
    switch self {
    case .viewChange(let message): message.searchKeyBits
    case .newView(let message): message.searchKeyBits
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
      $0.combine(id, outstanding, repliesHash, queue, lastTimestamp, view)
      if isReading { $0.combine(true) }
      // With digest replies, the client's response to a timeout or a digest depends on whether it
      // has retried.
      if settings.usesDigestReplies { $0.combine(retries > 0) }
      for other in pipelined { $0.combine(other.request, other.replies) }
      if !epochs.isEmpty || requestedEpoch > 0 { $0.combine(epochs.count, requestedEpoch) }
    }
  }
}
