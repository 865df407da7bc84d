internal import PBFT
internal import Simulation

/// Detects when link faults leave no quorum of replicas able to communicate.
///
/// No timeout can restore progress in that situation.
extension WaitAnalyser {
  /// Whether link faults would stop every new request from committing, whichever replica is the
  /// primary.
  ///
  /// The value is false if too few replicas are running to form a quorum anyway.
  private var isPartitioned: Bool {
    let quorumSizes = world.settings.voteThresholds
    let runningIDs = runningMembers.map(\.id)
    guard world.links.hasFaults, runningIDs.count >= quorumSizes.quorum else { return false }
    /// Returns a bit mask of the running replicas whose messages of `kind` reach `receiver`.
    ///
    /// The mask includes `receiver` itself.
    func senderMask(reaching receiver: ReplicaID, _ kind: Message.Kind) -> UInt16 {
      runningIDs.reduce(0) {
        $1 == receiver || canDeliver(.replica($1), .replica(receiver), kind) ? $0 | bit($1) : $0
      }
    }
    return !runningIDs.contains { primary in
      let prePreparedReplicas = runningIDs.filter {
        senderMask(reaching: $0, .prePrepare) & bit(primary) != 0
      }
      // A replica prepares with the PRE-PREPARE and 2f PREPAREs from backups (§4.2).
      let backupMask = mask(prePreparedReplicas) & ~bit(primary)
      let preparedMask = mask(
        prePreparedReplicas.filter {
          (senderMask(reaching: $0, .prepare) & backupMask).nonzeroBitCount >= quorumSizes.prepares
        })
      return runningIDs.contains {
        (senderMask(reaching: $0, .commit) & preparedMask).nonzeroBitCount >= quorumSizes.quorum
      }
    }
  }

  private func bit(_ replica: ReplicaID) -> UInt16 { 1 << UInt16(replica.index) }

  private func mask(_ replicas: [ReplicaID]) -> UInt16 { replicas.reduce(0) { $0 | bit($1) } }

  /// Whether at least some messages of `kind` get through the link.
  private func canDeliver(_ from: Principal, _ to: Principal, _ kind: Message.Kind) -> Bool {
    let linkFaults = world.links.faultEffects(for: kind, on: Link(from, to))
    return !linkFaults.isCut && !linkFaults.isHeld && linkFaults.lossPercent < 100
  }

  /// Whether a client's retransmitted request can reach any member.
  func canReachAnyMember(_ client: Principal) -> Bool {
    world.members.replicas.contains { canDeliver(client, .replica($0), .request) }
  }

  /// Returns a copy of `reason` that names a network partition as its first cause.
  ///
  /// The copy omits running timers, because no timeout can overcome a partition.
  ///
  /// Returns nil in these cases:
  /// - The network is not partitioned.
  /// - `reason` reports a crashed replica.
  /// - `reason` refers to a message that is still in flight.
  func addingPartitionCause(_ reason: Reason) -> Reason? {
    if case .down = reason.fact { return nil }
    guard !hasMessageInFlight(reason), isPartitioned else { return nil }
    let reasonWithoutTimers = Self.withoutTimers(reason)
    return Reason(
      reasonWithoutTimers.fact, remedy: reasonWithoutTimers.remedy,
      [Reason(.split, remedy: .heal(nil))] + reasonWithoutTimers.causes)
  }

  private static func withoutTimers(_ reason: Reason) -> Reason {
    let causes = reason.causes.filter { if case .timer = $0.fact { false } else { true } }
    return Reason(reason.fact, remedy: reason.remedy, causes.map(withoutTimers))
  }
}
