public import PBFT

extension Instant: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(microseconds) }
}

extension Envelope: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(id, message, from, to, sent, due, isHeldByLinkFault, toTwin)
    // The hashes in sessions saved by release 0.1 omit `fromTwin`, and must still match.
    if fromTwin, !fingerprint.usesLegacyHashing { fingerprint.combine(1) }
  }
}

extension PendingTimer: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(owner, name, due, token, isTwin)
  }
}

extension PendingEvent: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    switch self {
    case .delivery(let envelope): fingerprint.combine(0, envelope)
    case .alarm(let timer): fingerprint.combine(1, timer)
    case .load(let instant): fingerprint.combine(2, instant)
    }
  }
}

extension LinkState: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(delay, isCut, isHeld, lossPercent)
    // Jitter and duplication are hashed only when set, so that the hashes in older saved sessions
    // stay valid.
    if jitter > .seconds(0) || duplicatePercent > 0 {
      fingerprint.combine(jitter, duplicatePercent)
    }
  }
}

extension Links: Fingerprintable {
  package func combine(into fingerprint: inout Fingerprint) {
    let linkStates = hasFaults ? statesExcludingSecondCopies : []
    let hasFaultyLink = linkStates.contains(where: \.isFaulty)
    fingerprint.combine(replicaCount, clientCount, hasFaultyLink)
    // Fault-free links are all identical, so their states need not be hashed.
    if hasFaultyLink { fingerprint.combine(linkStates) }
    guard hasFaults else { return }
    for (linkIndex, state) in secondCopyLinkOverrides { fingerprint.combine(linkIndex, state) }
    for fault in faults where fault.filter != .everything {
      fingerprint.combine(
        fault.effect.kindID, fault.effect.magnitude, fault.filter, fault.affectedLinks)
    }
  }
}

extension RandomStreams: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(latency, loss, timerJitter)
    for (index, stream) in [jitter, duplication, prepareMessageDelays, clockSkew].enumerated()
    where stream.hasBeenUsed {
      fingerprint.combine(index, stream.source)
    }
  }
}

extension MessageFilter: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(kind?.rawValue, views?.lowerBound, views?.upperBound)
    fingerprint.combine(sequences?.lowerBound, sequences?.upperBound)
  }
}

extension Twin: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    if let replica { fingerprint.combine(replica) }
    if let nonPBFTNode { fingerprint.combine(nonPBFTNode) }
    fingerprint.combine(peersOfOriginalOnly, peersOfTwinOnly)
  }
}
