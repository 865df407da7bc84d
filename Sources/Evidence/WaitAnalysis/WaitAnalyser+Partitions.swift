internal import PBFT
internal import Simulation

/// Links that leave too few together: as long as they are down, no timer leads anywhere.
extension WaitAnalyser {
  /// Whether nothing new can be committed, whoever leads, for want of links and not of replicas.
  private var isSplit: Bool {
    let needs = world.settings.needs
    let all = running.map(\.id)
    guard world.links.areFaulty, all.count >= needs.quorum else { return false }
    /// Bit i: a message of this kind from replica i gets through, or it is this replica's own.
    func heard(by own: ReplicaID, _ kind: Message.Kind) -> UInt16 {
      all.reduce(0) {
        $1 == own || isOpen(.replica($1), .replica(own), kind) ? $0 | bit($1) : $0
      }
    }
    return !all.contains { primary in
      let proposed = all.filter { heard(by: $0, .prePrepare) & bit(primary) != 0 }
      // Prepared: the PRE-PREPARE and 2f PREPAREs of backups (§4.2).
      let backups = mask(proposed) & ~bit(primary)
      let prepared = mask(
        proposed.filter {
          (heard(by: $0, .prepare) & backups).nonzeroBitCount >= needs.prepares
        })
      return all.contains {
        (heard(by: $0, .commit) & prepared).nonzeroBitCount >= needs.quorum
      }
    }
  }

  private func bit(_ replica: ReplicaID) -> UInt16 { 1 << UInt16(replica.index) }

  private func mask(_ replicas: [ReplicaID]) -> UInt16 { replicas.reduce(0) { $0 | bit($1) } }

  /// Whether messages of this kind get through, some of them at least.
  private func isOpen(_ from: Principal, _ to: Principal, _ kind: Message.Kind) -> Bool {
    let link = world.links.treatment(of: kind, on: Link(from, to))
    return !link.isCut && !link.isHeld && link.lossPercent < 100
  }

  /// Whether a client that asks again is heard by anybody.
  func isHeard(_ client: Principal) -> Bool {
    world.members.replicas.contains { isOpen(client, .replica($0), .request) }
  }

  /// The same chain with the links as its first cause, and without the timers, which do not help; nil where links are
  /// not what it comes to.
  func blamingLinks(_ reason: Reason) -> Reason? {
    if case .down = reason.fact { return nil }
    guard !isComing(reason), isSplit else { return nil }
    let rest = Self.withoutTimers(reason)
    return Reason(
      rest.fact, remedy: rest.remedy, [Reason(.split, remedy: .heal(nil))] + rest.causes)
  }

  private static func withoutTimers(_ reason: Reason) -> Reason {
    let causes = reason.causes.filter { if case .timer = $0.fact { false } else { true } }
    return Reason(reason.fact, remedy: reason.remedy, causes.map(withoutTimers))
  }
}
