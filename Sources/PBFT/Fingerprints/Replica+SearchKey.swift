/// Keys that let a state-space search recognise equal states reached by different message orders.
extension Replica {
  /// A 64-bit hash of all state that determines how the replica handles future events.
  ///
  /// For a timer, the key records only whether it is running. Received messages are hashed as sets,
  /// and a proof by what it proves rather than by which votes came first. A search computes the key
  /// after every step, so independent parts are summed, which lets the processor hash them in
  /// parallel.
  public var situation: UInt64 {
    var bits = Fingerprint()
    bits.combine(id, settings, view, enteredView)
    bits.combine(lastExecuted, lastAssigned, log.low, log.window)
    bits.combine(state, waiting, Int(epochState.aheadOfWindow))
    bits.combine(isActive, isBehind, !resendToken.isNil, !idleToken.isNil)
    // Progress since the resend timer was set resets the count of periods without progress.
    bits.combine(hasProgressed ? 0 : periodsInVain)
    switch viewChangeTimer?.purpose {
    case nil: bits.combine(0)
    case .newView: bits.combine(1)
    case .change: bits.combine(3)
    case .request(let request): bits.combine(2, request)
    }
    bits.combine(stable.sequence, stable.digest)
    if let undiscarded { bits.combine(undiscarded.sequence, undiscarded.digest) }
    if let transfer { bits.combine(transfer) }
    if let newView { bits.combine(newView.searchKeyBits) }
    if !epochProofs.isEmpty { bits.combine(epochProofs.count, successors) }
    if hasAskedForHelp { bits.combine(true, epochState.askedForProofs) }
    if !epochState.deferredProofs.isEmpty { bits.combine(epochState.deferredProofs) }
    if settings.usesMACs {
      bits.combine(macs, signer.authenticator, keyCounter)
      bits.combine(
        keys.value.token != nil, keys.value.counters, keys.value.stalledAt, keys.value.asked)
    }
    if settings.hasOptimisations { bits.combine(optimisationState.value) }
    var sum = bits.bits
    for place in log.slots.indices {
      sum &+= Slot.searchKeyBits(at: place, in: log.slots)
    }
    for own in ownCheckpoints {
      // The digest identifies the state, unless the rule that checks fetched state against its
      // digest is disabled.
      sum &+= Fingerprint.bits {
        $0.combine(own.sequence, own.digest, isOff(.dataDigest) ? own.snapshot : nil)
      }
    }
    for checkpoint in checkpoints { sum &+= Fingerprint.bits { $0.combine(1, checkpoint) } }
    for viewChange in viewChanges { sum &+= viewChange.searchKeyBits }
    for message in future { sum &+= message.situation }
    return sum
  }
}

extension Slot {
  /// Hashes a slot's proposal, votes and phase.
  ///
  /// The fields are read in place, because copying the slot would retain its arrays.
  @inline(__always)
  fileprivate static func searchKeyBits(at place: Int, in slots: [Slot]) -> UInt64 {
    var bits = Fingerprint()
    bits.combine(slots[place].sequence, slots[place].prePrepare)
    bits.combine(
      Int(slots[place].handledPhase.rawValue), slots[place].hasBatch, slots[place].isExecutedEarly)
    bits.combine(
      slots[place].prepareVotes.searchKeyBits, slots[place].commitVotes.searchKeyBits,
      slots[place].batches.searchKeyBits)
    if !slots[place].certificate.isNil, let certificate = slots[place].certificate {
      bits.combine(certificate.searchKeyBits)
    }
    return bits.bits
  }
}

extension VoteSet {
  /// An order-independent hash of the votes.
  @inline(__always)
  fileprivate var searchKeyBits: UInt64 {
    guard let only else {
      return reduce(0) { sum, vote in sum &+ Fingerprint.bits { $0.combine(vote) } }
    }
    // All votes agree, so hash their shared content and the set of senders.
    return Fingerprint.bits { $0.combine(only.view, only.digest, Int(senders)) }
  }
}

extension PreparedProof {
  /// A hash of the PRE-PREPARE and of the numbers of valid and total PREPAREs.
  fileprivate var searchKeyBits: UInt64 {
    let matching = prepares.count {
      $0.isOfAuthor && $0.view == view && $0.sequence == sequence && $0.digest == digest
    }
    return Fingerprint.bits { $0.combine(prePrepare, matching, prepares.count) }
  }
}

extension ViewChange {
  /// A hash of the requested view, the sender, and the checkpoint and certificates that the message
  /// proves.
  fileprivate var searchKeyBits: UInt64 {
    let matching = stable.checkpoints.count {
      $0.isOfAuthor && $0.sequence == stable.sequence && $0.digest == stable.digest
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
  /// A hash of the NEW-VIEW that ignores the order of V but not the order of O.
  fileprivate var searchKeyBits: UInt64 {
    let members = viewChanges.reduce(0) { $0 &+ $1.searchKeyBits }
    return Fingerprint.bits { $0.combine(view, replica, signature, members, prePrepares) }
  }
}

extension Message {
  /// A hash of the message that ignores the order in which its sender received the embedded votes.
  public var situation: UInt64 {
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
    let answers = replies.reduce(0) { sum, reply in
      sum &+ Fingerprint.bits { $0.combine(reply) }
    }
    return Fingerprint.bits {
      $0.combine(id, outstanding, answers, queue, lastTimestamp, view)
      if isReading { $0.combine(true) }
      // With digest replies, the client's response to a timeout or a digest depends on whether it
      // has retried.
      if settings.usesDigestReplies { $0.combine(retries > 0) }
      for other in others { $0.combine(other.request, other.replies) }
      if !epochs.isEmpty || wantedEpoch > 0 { $0.combine(epochs.count, wantedEpoch) }
    }
  }
}
