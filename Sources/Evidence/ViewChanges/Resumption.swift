package import PBFT
package import Simulation

/// How far the requests of a view change have come in the new view.
///
/// The replicas redo the three phases for each of them, even if they have executed it (§4.4).
package struct Resumption: Sendable {
  /// The request at each sequence number, with the phase that a quorum has reached.
  package private(set) var cells: [SequenceNumber: LogCell] = [:]
  /// The messages in flight that lead to the next phase; nil if none are needed, or none are left.
  package let nextMessages: MessageFilter?
  package let isComplete: Bool
  /// Whether any replica has prepared one of the requests in the new view.
  package let hasBegun: Bool

  /// Fails unless a backup is active in the view.
  ///
  /// Of the `sequences` that O lacks, those count that the new primary has since given a request.
  init?(of view: View, _ selection: Selection, sequences: [SequenceNumber], in world: World) {
    let replicas: [Replica] = world.pbftReplicas.filter {
      $0.view == view && $0.isActive && !world.isCrashed($0.id)
    }
    guard replicas.contains(where: { !$0.isPrimary }) else { return nil }
    var digests: [SequenceNumber: Digest] = [:]
    for n in sequences where n > selection.minS {
      digests[n] =
        selection.reproposals.first { $0.sequence == n }?.digest
        ?? replicas.lazy.compactMap { $0.log[n]?.prePrepare }.first { $0.view == view }?.digest
    }
    let numbers: [SequenceNumber] = digests.keys.sorted()
    let last: SequenceNumber = numbers.last ?? selection.minS
    let unfinished: [Replica] = replicas.filter { replica in
      replica.lastExecuted < last || numbers.contains { replica.milestone(of: $0) < .executed }
    }
    nextMessages = Self.filters(for: numbers, in: view).first { filter in
      !unfinished.isEmpty && world.hasMessageForRunningReplica(matching: filter)
    }
    let quorum: Int = world.settings(of: view).voteThresholds.quorum
    isComplete = nextMessages == nil && replicas.count { $0.lastExecuted >= last } >= quorum
    hasBegun = replicas.contains { replica in
      numbers.contains { replica.milestone(of: $0) >= .prepared }
    }
    for n in numbers {
      let phases: [Milestone] = replicas.map { replica in
        let phase: Milestone = replica.milestone(of: n)
        // With a rule disabled, a replica may commit a request where it has executed another.
        let other: Digest? = world.executedDigest(insteadOf: digests[n], at: n, by: replica.id)
        if other != nil { return min(phase, .committed) }
        return isComplete && n <= replica.lastExecuted ? .executed : phase
      }
      let phase: Milestone = phases.sorted(by: >)[min(quorum, phases.count) - 1]
      cells[n] = LogCell(state: .reached(phase), digest: digests[n])
    }
  }

  /// A replica first fetches a request or a checkpoint that it lacks, and then follows §4.2.
  private static func filters(for numbers: [SequenceNumber], in view: View) -> [MessageFilter] {
    let fetching: [MessageFilter] = [MessageFilter(.fetch), MessageFilter(.data)]
    guard let first = numbers.first, let last = numbers.last else { return fetching }
    return fetching
      + [.prePrepare, .prepare, .commit].map {
        MessageFilter($0, views: view...view, numbers: first...last)
      }
  }
}

extension Replica {
  /// Returns the phase in the current view, where an earlier execution counts only after a commit.
  fileprivate func milestone(of n: SequenceNumber) -> Milestone {
    let hasCommitted: Bool = n <= lowWatermark || phase(of: n) >= .committed
    guard hasCommitted else { return phase(of: n) >= .prepared ? .prepared : .prePrepared }
    return n <= lastExecuted ? .executed : .committed
  }
}

extension World {
  fileprivate func hasMessageForRunningReplica(matching filter: MessageFilter) -> Bool {
    let links: LinkPattern = LinkPattern(from: nil, to: nil, only: filter)
    return inFlightMessages(matching: links, for: .hold).contains { envelope in
      if case .replica(let id) = envelope.to { !isCrashed(id) } else { false }
    }
  }
}
