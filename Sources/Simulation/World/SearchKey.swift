internal import PBFT

/// A 64-bit hash of a simulation's state that does not depend on how or when the state was reached.
///
/// Unlike ``World/stateHash``, the key omits message IDs, times and random state, and treats the
/// messages in flight as a set. So two delivery orders that lead to the same state have the same
/// key. States with equal keys have the same possible futures, apart from timing, so a search need
/// visit only one of them.
public struct SearchKey: Hashable, Sendable {
  public let bits: UInt64
}

extension World {
  /// Returns a hash of the current state by which a search recognises states that it has already
  /// visited.
  ///
  /// Partial results are cached and shared with copies, so after a step only what has changed is
  /// recomputed.
  public mutating func searchKey() -> SearchKey {
    var fingerprint = Fingerprint()
    for index in replicas.indices { fingerprint.combine(replicas.participantStateHash(at: index)) }
    if usesOtherProtocol { fingerprint.combine(nodes) }
    for index in clients.indices { fingerprint.combine(clients.participantStateHash(at: index)) }
    fingerprint.combine(eventQueue.inFlightMessagesHash())
    fingerprint.combine(
      load?.interval, load.map { $0.nextRequestIndex % configuration.clientCount })
    combineFaults(into: &fingerprint)
    return SearchKey(bits: fingerprint.bits)
  }

  /// Adds the crashes, link faults, Byzantine faults and violations to the hash of the state.
  private func combineFaults(into fingerprint: inout Fingerprint) {
    for index in crashedFlags.indices where crashedFlags[index] {
      // Only a crashed replica's disk is hashed, because a running replica holds the same data in
      // memory.
      fingerprint.combine(index, disks[index])
    }
    fingerprint.combine(
      links.hasFaults, hasTwins, Int(byzantineMask),
      Int(invariantChecker.serviceChecker.faultyMask),
      invariantChecker.serviceChecker.faultyClientMask)
    if links.hasFaults { fingerprint.combine(links) }
    if hasTwins {
      for case let twin? in twins {
        let twinBits = twin.replica?.situation ?? Fingerprint.bits { $0.combine(twin.anyNode) }
        fingerprint.combine(twinBits, twin.firstGroup, twin.secondGroup)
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
  /// A hash of the message, its link and whether it is held.
  ///
  /// It is part of the ``SearchKey``, by which a search recognises states that it has already
  /// visited.
  var searchKeyBits: UInt64 {
    Fingerprint.bits {
      $0.combine(message.searchKey, from, to)
      if isHeld || toTwin || fromTwin { $0.combine(isHeld, heldByLink, toTwin, fromTwin) }
    }
  }
}
