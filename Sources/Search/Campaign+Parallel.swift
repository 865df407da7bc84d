internal import Dispatch

/// Walks side by side, on as many processors as there are.
extension Campaign {
  /// Walks from this seed on until something goes wrong, or until it is told to end.
  ///
  /// So many walks go on at once, and what comes of them is put together in the order of their seeds: the same worlds
  /// and the same failure, the one with the lowest seed, as if each had waited for the one before. It is asked before
  /// each walk and now and then during it, by one job at a time.
  package mutating func search(
    from first: UInt64, jobs: Int, until isOver: @escaping (Campaign) -> Bool = { _ in false }
  ) {
    let order = SeedOrder(first, self, isOver)
    let kind = Campaign(
      of: `protocol`, rulesOff: rulesOff, changingMembers: changesMembers, mixed: isMixed)
    DispatchQueue.concurrentPerform(iterations: jobs) { _ in
      while let seed = order.begin() {
        order.end(Self.outcome(of: seed, like: kind) { order.isNeedless(seed) })
      }
    }
    self = order.campaign
  }
}

/// Walks that end in any order, taken into a campaign in that of their seeds.
///
/// Safe to be used by several jobs: all that is read or changed is behind one door.
private final class SeedOrder: @unchecked Sendable {
  private let door = DispatchQueue(label: "seeds")
  private var walked: Campaign
  private let isOver: (Campaign) -> Bool
  /// The seed of the walk that begins next; nil after the last there is.
  private var next: UInt64?
  /// The seed of the walk that is taken in next.
  private var due: UInt64
  /// The walks that have ended before one with a lower seed.
  private var early: [UInt64: WalkOutcome] = [:]
  /// The lowest seed so far of a walk in which something went wrong.
  private var lowestFailure: UInt64?

  init(_ first: UInt64, _ campaign: Campaign, _ isOver: @escaping (Campaign) -> Bool) {
    (next, due) = (first, first)
    walked = campaign
    self.isOver = isOver
  }

  var campaign: Campaign { door.sync { walked } }

  /// The seed of a walk that begins now, or nil when there is to be none.
  func begin() -> UInt64? {
    door.sync {
      guard let seed = next, lowestFailure == nil, !isOver(walked) else { return nil }
      next = seed < .max ? seed + 1 : nil
      return seed
    }
  }

  /// Whether nobody will ask what comes of a walk: its time is up, or one with a lower seed has failed.
  func isNeedless(_ seed: UInt64) -> Bool {
    door.sync { isAfterFailure(seed) || isOver(walked) }
  }

  private func isAfterFailure(_ seed: UInt64) -> Bool { lowestFailure.map { $0 < seed } ?? false }

  func end(_ outcome: WalkOutcome) {
    door.sync {
      if !outcome.isFine { lowestFailure = min(outcome.seed, lowestFailure ?? .max) }
      early[outcome.seed] = outcome
      while !isAfterFailure(due), let outcome = early.removeValue(forKey: due) {
        walked.take(outcome)
        due &+= 1
      }
    }
  }
}
