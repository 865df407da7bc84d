internal import PBFT
internal import Simulation

/// Numbers that others have discarded: they come with the state of a checkpoint (§4.3).
extension WaitAnalyser {
  /// Why a replica has no state yet that covers n; nil where the number can still come by its votes.
  mutating func whyBehind(_ n: SequenceNumber, _ own: Replica) -> Reason? {
    let holders = running.filter { $0.id != own.id && !world.isFaulty($0.id) && $0.low >= n }
    let isComing = inFlight.contains {
      $0.to == .replica(own.id) && $0.message.sequence == n
        && [.prePrepare, .prepare, .commit].contains($0.message.kind)
    }
    guard let holder = holders.max(by: { $0.low < $1.low }), !isComing else { return nil }
    if world.rulesOff.contains(.stateTransfer) {
      // As long as a quorum still holds the number, its votes are enough.
      let those = running.count { $0.low < n }
      return those >= world.settings.needs.quorum
        ? nil
        : Reason(
          .outdated(own.id, n, checkpoint: holder.low, at: holder.id, isKnown: true),
          [off(.stateTransfer)])
    }
    let known = own.fetchable.map { $0 >= n } ?? false
    return Reason(
      .outdated(own.id, n, checkpoint: holder.low, at: holder.id, isKnown: known),
      known ? [earliestHelp(for: own)] : whyUnheard(of: n, own, holders))
  }

  /// Where the CHECKPOINTs are that tell a replica how far the others are, or the STATUS that asks for them.
  private func whyUnheard(
    of n: SequenceNumber, _ own: Replica, _ holders: [Replica]
  ) -> [Reason] {
    let me = Principal.replica(own.id)
    let coming = inFlight.first {
      $0.due != nil
        && ($0.to == me && $0.message.kind == .checkpoint && $0.message.sequence ?? .zero >= n
          || $0.from == me && $0.message.kind == .status)
    }
    if let coming { return [travelling(coming)] }
    let faults = holders.compactMap { holder in
      fault(.status, me, .replica(holder.id)) ?? fault(.checkpoint, .replica(holder.id), me)
    }
    return faults + [earliestHelp(for: own)]
  }
}
