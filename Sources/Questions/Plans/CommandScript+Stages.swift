internal import Evidence
internal import PBFT
internal import Simulation

/// Runs to the stages that a set-up puts before its fault.
///
/// Each function returns false, and lets no time pass, if its stage does not come in a trial run.
extension CommandScript {
  mutating func runUntilProposal() -> Bool {
    let last = world.lastSequence
    // A new primary uses a number again if the old one has never sent its proposal.
    let lastHonest = world.lastHonestSequence
    return reach { $0.lastSequence > last || $0.lastHonestSequence > lastHonest }
  }

  /// Runs until all correct replicas have prepared the next request or, if some never do, until one has.
  ///
  /// A protocol without that phase uses its first one.
  mutating func runUntilVotes() -> Bool {
    let n = world.lastHonestSequence.next
    let phases = Milestone.all(in: world.settings.protocol)
    let phase: Milestone = phases.contains(.prepared) ? .prepared : phases[0]
    func voterCount(in world: World) -> Int {
      world.correctReplicas.count { world.hasReached(phase, n, at: $0) }
    }
    if reach({ voterCount(in: $0) == $0.correctReplicas.count }) { return true }
    return reach { voterCount(in: $0) > 0 }
  }

  /// Runs until no client waits or, if one always does, until the next result.
  mutating func runUntilResults() -> Bool {
    if finishRequests() { return true }
    let waiting = world.clients.flatMap(\.unansweredRequests)
    return reach { world in
      let stillWaiting = world.clients.flatMap(\.unansweredRequests)
      return !waiting.allSatisfy(stillWaiting.contains)
    }
  }

  /// Runs until a replica asks for a view after this one.
  mutating func runUntilViewChange(from view: View) -> Bool {
    reach { $0.highestViews.requested > view }
  }

  private mutating func reach(_ isReached: (World) -> Bool) -> Bool {
    run(until: isReached) != nil
  }
}
