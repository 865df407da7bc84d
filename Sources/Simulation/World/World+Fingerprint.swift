public import PBFT

extension World {
  /// A hash of the current state, including everything that determines future steps.
  ///
  /// Two simulations with equal hashes continue identically, however each reached its state. The
  /// hash therefore leaves out the step count and records of the past: rule statistics, the letters
  /// that label requests, old requests and results, and the invariant checker's history other than
  /// violations.
  public var stateHash: StateHash {
    var fingerprint = Fingerprint()
    combine(into: &fingerprint)
    return StateHash(bits: fingerprint.bits)
  }

  /// The state hash as release 0.1 computed it.
  package var firstReleaseStateHash: StateHash {
    var fingerprint: Fingerprint = Fingerprint()
    fingerprint.usesLegacyLayout = true
    combine(into: &fingerprint)
    return StateHash(bits: fingerprint.bits)
  }

  private func combine(into fingerprint: inout Fingerprint) {
    // The signature scheme is left out because it does not change the content of any message.
    fingerprint.combine(configuration.settings, configuration.seed, configuration.clientCount)
    fingerprint.combine(configuration.leastLatency, configuration.mostLatency)
    if configuration.voteWait > .seconds(0) { fingerprint.combine(configuration.voteWait) }
    if !clockSkews.isEmpty { fingerprint.combine(clockSkews) }
    if configuration.timerSpread != 5 { fingerprint.combine(configuration.timerSpread) }
    fingerprint.combine(Int(records.rawValue), settings, now)
    fingerprint.combine(replicas, twins, crashedFlags, disks)
    fingerprint.combine(clients, load?.interval, load?.nextRequestIndex)
    fingerprint.combine(links, randomStreams, eventQueue, lastMessageID, recentDeliveries)
    if usesOtherProtocol { fingerprint.combine(nodes) }
    fingerprint.combine(Int(byzantineMask), activeFaults, clientFaults)
    fingerprint.combine(
      Int(invariantChecker.serviceChecker.faultyMask),
      invariantChecker.serviceChecker.faultyClientMask,
      invariantChecker.serviceChecker.violations)
  }
}

extension Violation: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    // Hash view 0 for a violation that is not tied to a view. This keeps the hashes in session
    // files of format 1 valid.
    fingerprint.combine(
      invariant.name, sequence, isLabelledWithDetectionView ? View(0) : view, witnesses)
    fingerprint.combine(request, acceptedResult, window?.low, window?.high)
    if let contradictingMessageKind, !fingerprint.usesLegacyLayout {
      fingerprint.combine(contradictingMessageKind.rawValue)
    }
    if let operation { fingerprint.combine(operation, predecessor?.request) }
  }
}

extension Violation.Witness: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(replica, digest, result, sequence)
    if isTentative { fingerprint.combine(isTentative) }
  }
}
