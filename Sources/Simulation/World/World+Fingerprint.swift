public import PBFT

extension World {
  /// What all that is there, and all that decides what can happen from now on, comes to.
  ///
  /// In two worlds with equal hashes replicas, clients and links go on equally, whatever way has led there. So
  /// the number of steps does not count, nor what is only remembered of the past: how often which rule has
  /// decided, which letter stands for which digest, what was asked for and accepted long ago, and what
  /// invariants are judged by, before they are violated.
  public var stateHash: StateHash {
    var fingerprint = Fingerprint()
    combine(into: &fingerprint)
    return StateHash(bits: fingerprint.bits)
  }

  /// The state hash as release 0.1 computed it.
  package var firstReleaseStateHash: StateHash {
    var fingerprint: Fingerprint = Fingerprint()
    fingerprint.usesFirstLayout = true
    combine(into: &fingerprint)
    return StateHash(bits: fingerprint.bits)
  }

  private func combine(into fingerprint: inout Fingerprint) {
    // How messages are signed changes nothing that anybody says.
    fingerprint.combine(configuration.settings, configuration.seed, configuration.clientCount)
    fingerprint.combine(configuration.leastLatency, configuration.mostLatency)
    if configuration.voteWait > .seconds(0) { fingerprint.combine(configuration.voteWait) }
    if !skews.isEmpty { fingerprint.combine(skews) }
    if configuration.timerSpread != 5 { fingerprint.combine(configuration.timerSpread) }
    fingerprint.combine(Int(records.rawValue), settings, now)
    fingerprint.combine(replicas, twins, crashed, disks)
    fingerprint.combine(clients, load?.interval, load?.next)
    fingerprint.combine(links, randomStreams, eventQueue, lastMessageID, recentDeliveries)
    if usesOtherProtocol { fingerprint.combine(nodes) }
    fingerprint.combine(Int(byzantineMask), activeFaults, clientFaults)
    fingerprint.combine(
      Int(invariantChecker.service.faulty), invariantChecker.service.faultyClients,
      invariantChecker.service.violations)
  }
}

extension Violation: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    // Sessions of format 1 were hashed with view 0 for these violations.
    fingerprint.combine(invariant.name, sequence, takesViewOfDetection ? View(0) : view, witnesses)
    fingerprint.combine(request, accepted, window?.low, window?.high)
    if let statement, !fingerprint.usesFirstLayout { fingerprint.combine(statement.rawValue) }
    if let operation { fingerprint.combine(operation, predecessor?.request) }
  }
}

extension Violation.Witness: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(replica, digest, result, sequence)
    if isTentative { fingerprint.combine(isTentative) }
  }
}
