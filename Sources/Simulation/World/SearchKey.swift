internal import PBFT

/// A 64-bit hash of a simulation's state that does not depend on how or when the state was reached.
///
/// Unlike ``World/stateHash``, the key omits message IDs, times, random state and the order of the
/// messages in flight. So two delivery orders that lead to the same state have the same key.
/// Barring hash collisions, states with equal keys have the same possible futures, apart from
/// timing, so a search need visit only one of them.
public struct SearchKey: Hashable, Sendable {
  public let bits: UInt64
}

extension World {
  /// Returns a hash of the current state by which a search recognises states that it has already
  /// visited.
  ///
  /// The hashes of PBFT replicas, clients and messages are cached and shared with copies of the
  /// simulation, so they are recomputed only after a change.
  public mutating func searchKey() -> SearchKey {
    var fingerprint = Fingerprint()
    for index in replicas.indices { fingerprint.combine(replicas.participantStateHash(at: index)) }
    if usesNonPBFTProtocol { fingerprint.combine(nodes) }
    for index in clients.indices { fingerprint.combine(clients.participantStateHash(at: index)) }
    fingerprint.combine(eventQueue.inFlightMessagesHash())
    fingerprint.combine(
      load?.interval, load.map { $0.nextRequestIndex % configuration.clientCount })
    hashFaults(into: &fingerprint)
    return SearchKey(bits: fingerprint.bits)
  }

  /// Adds the crashes, link faults, Byzantine faults and violations to the hash of the state.
  private func hashFaults(into fingerprint: inout Fingerprint) {
    for index in crashedFlags.indices where crashedFlags[index] {
      // The disks of running replicas are skipped, because those replicas hold the same data in
      // memory, which is already hashed.
      fingerprint.combine(index, disks[index])
    }
    fingerprint.combine(
      links.hasFaults, hasTwins, Int(byzantineMask),
      Int(invariantChecker.serviceChecker.faultyMask),
      invariantChecker.serviceChecker.faultyClientMask)
    if links.hasFaults { fingerprint.combine(links) }
    if hasTwins {
      // A twin is a second copy of a Byzantine replica that runs under the same identity.
      for case let twin? in twins {
        let twinHash =
          twin.replica?.situation ?? Fingerprint.bits { $0.combine(twin.nonPBFTNode) }
        fingerprint.combine(
          twinHash, twin.peersOfOriginalOnly, twin.peersOfTwinOnly)
      }
    }
    if byzantineMask != 0 { fingerprint.combine(activeFaults) }
    if invariantChecker.serviceChecker.faultyClientMask != 0 { fingerprint.combine(clientFaults) }
    if !invariantChecker.serviceChecker.violations.isEmpty {
      fingerprint.combine(invariantChecker.serviceChecker.violations)
    }
  }
}

extension Envelope {
  /// A hash of the message, its sender, its recipient and whether its delivery is suspended.
  ///
  /// It is part of the ``SearchKey``, by which a search recognises states that it has already
  /// visited.
  var hashForSearch: UInt64 {
    Fingerprint.bits {
      $0.combine(message.searchKey, from, to)
      if isHeld || toTwin || fromTwin { $0.combine(isHeld, isHeldByLinkFault, toTwin, fromTwin) }
    }
  }
}
