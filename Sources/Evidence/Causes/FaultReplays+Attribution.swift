internal import PBFT
internal import Simulation

/// Chooses the replays that an attribution needs.
extension FaultReplays {
  private static let otherSeeds: [UInt64] = [1, 2, 3]

  /// What other seeds show about a sufficient set.
  private struct Confirmation {
    let isConfirmed: Bool
    let neededOnlyForTiming: [FaultID]
  }

  /// Fills in the attribution part by part, so that the limit leaves what has been established.
  ///
  /// It stays nil if a replay that it depends on is undecided.
  mutating func attribute(into attribution: inout FaultAttribution?) throws(Interruption) {
    let actual: RunResult = actual

    let named: FaultAttribution.SufficientSet = try closestSufficientSet()
    var resultsWithoutEach: [RunResult] = []
    for fault in named.faults {
      resultsWithoutEach.append(try result(with: named.faults.without([fault])))
    }
    let isNeedUnknown: Bool = resultsWithoutEach.contains {
      $0.ending == .undecided && $0.hasViewChanged == actual.hasViewChanged
    }
    if isNeedUnknown, actual.ending != .undecided { return }
    let decisive: FaultAttribution.SufficientSet = try minimise(
      named.faults, keeping: actual.hasSameMainResult)
    var found: FaultAttribution = FaultAttribution(
      named: named, decisive: decisive, resultsWithoutEach: resultsWithoutEach,
      withoutFaults: try result(with: []))
    defer { attribution = found }
    assert(decisive.faults.allSatisfy(named.faults.contains))
    let confirmation: Confirmation = try confirm(decisive.faults)
    found.decisive.isConfirmed = confirmation.isConfirmed
    found.neededOnlyForTiming = confirmation.neededOnlyForTiming
    if case .violated = actual.ending {
      for fault in decisive.faults where faults[fault].byzantineReplica != nil {
        let other: RunResult = try result(with: decisive.faults, passive: found.passive + [fault])
        if actual.resembles(other) { found.passive.append(fault) }
      }
    }
    found.alternatives = try alternatives(to: decisive.faults)
    try addInfluences(to: &found)
  }

  /// Tests the faults that the kind of result does not need.
  private mutating func addInfluences(to found: inout FaultAttribution) throws(Interruption) {
    var kept: [FaultID] = faults.ids
    let others: [FaultID] = latestFirst(kept.without(found.named.faults))
    // A fault can lose its effect once another has been left out.
    for fault in others + others where kept.contains(fault) {
      let without: RunResult = try result(with: kept.without([fault]))
      guard actual.effect(comparedWith: without) == .nothing else { continue }
      if try mattersWithOtherLosses(fault, among: kept) { continue }
      kept.removeAll { $0 == fault }
      found.influences.append(.init(fault: fault, effect: .nothing, resultWithout: without))
    }
    for fault in others.sorted() where kept.contains(fault) {
      found.influences.append(try influence(of: fault, among: kept))
    }
  }

  /// Under random loss, two runs can take equally long by chance.
  private mutating func mattersWithOtherLosses(_ fault: FaultID, among kept: [FaultID])
    throws(Interruption) -> Bool
  {
    guard actual.ending == .settled, faults[fault].hasActed,
      let loss = kept.first(where: { faults[$0].losesAtRandom })
    else { return false }
    for seed in Self.otherSeeds {
      let reseeding: Reseeding = Reseeding(seed: seed, fault: min(fault, loss))
      let without: RunResult = try result(with: kept.without([fault]), reseeding)
      if try result(with: kept, reseeding).effect(comparedWith: without) != .nothing { return true }
    }
    return false
  }

  /// Of several sufficient sets, prefers one whose run resembles the actual one.
  private mutating func closestSufficientSet() throws(Interruption)
    -> FaultAttribution.SufficientSet
  {
    let first: FaultAttribution.SufficientSet = try minimise(
      faults.ids, keeping: actual.isSameKind)
    for fault in first.faults where !actual.resembles(first.result) {
      let rest: [FaultID] = faults.ids.without([fault])
      guard try actual.isSameKind(as: result(with: rest)) else { continue }
      let other: FaultAttribution.SufficientSet = try minimise(rest, keeping: actual.isSameKind)
      if actual.resembles(other.result) { return other }
    }
    return first
  }

  /// Orders faults for removal: of two that would each do, the one noticed first brought the result about.
  private func latestFirst(_ ids: [FaultID]) -> [FaultID] {
    ids.sorted {
      (faults[$0].firstNoticeableStep ?? .max, $0) > (faults[$1].firstNoticeableStep ?? .max, $1)
    }
  }

  private mutating func minimise(_ ids: [FaultID], keeping isAlike: (RunResult) -> Bool)
    throws(Interruption) -> FaultAttribution.SufficientSet
  {
    var minimiser: DeltaDebugger<FaultID> = DeltaDebugger(
      try isAlike(result(with: [])) ? [] : latestFirst(ids))
    while let candidate = minimiser.candidate {
      if try isAlike(result(with: candidate)) {
        minimiser.accept(candidate)
      } else {
        minimiser.reject()
      }
    }
    let kept: [FaultID] = minimiser.shortestPassingList.sorted()
    return FaultAttribution.SufficientSet(faults: kept, result: try result(with: kept))
  }

  /// Finds sets that lack one of the decisive faults, among the faults that have acted.
  private mutating func alternatives(to decisive: [FaultID]) throws(Interruption)
    -> [FaultAttribution
    .SufficientSet]
  {
    var sets: [FaultAttribution.SufficientSet] = []
    for fault in decisive {
      let unused: [FaultID] = faults.ids(where: \.hasActed).without(
        decisive + sets.flatMap(\.faults))
      var rest: [FaultID] = (decisive.without([fault]) + unused).sorted()
      while !rest.allSatisfy(decisive.contains), try actual.hasSameMainResult(result(with: rest)) {
        var set: FaultAttribution.SufficientSet = try minimise(
          rest, keeping: actual.hasSameMainResult)
        guard !set.faults.allSatisfy(decisive.contains) else { break }
        let confirmation: Confirmation = try confirm(set.faults)
        set.isConfirmed = confirmation.isConfirmed
        if confirmation.neededOnlyForTiming.isEmpty { sets.append(set) }
        rest.removeAll { set.faults.contains($0) && !decisive.contains($0) }
      }
    }
    return sets
  }

  /// Leaving a fault out shifts all later random numbers, which alone can change a result.
  private mutating func confirm(_ set: [FaultID]) throws(Interruption) -> Confirmation {
    guard let first = set.first else {
      return Confirmation(isConfirmed: true, neededOnlyForTiming: [])
    }
    let countWithAll: Int = try countSeedsWithSameResult(set, reseedingAt: first)
    var isEachNeeded: Bool = true
    var neededOnlyForTiming: [FaultID] = []
    for fault in set {
      let count: Int = try countSeedsWithSameResult(set.without([fault]), reseedingAt: first)
      guard count > 0 else { continue }
      isEachNeeded = false
      if count >= countWithAll { neededOnlyForTiming.append(fault) }
    }
    let isEnough: Bool = countWithAll == Self.otherSeeds.count
    return Confirmation(
      isConfirmed: isEnough && isEachNeeded, neededOnlyForTiming: neededOnlyForTiming)
  }

  private mutating func countSeedsWithSameResult(_ kept: [FaultID], reseedingAt fault: FaultID)
    throws(Interruption) -> Int
  {
    var count: Int = 0
    for seed in Self.otherSeeds {
      let other: RunResult = try result(with: kept, Reseeding(seed: seed, fault: fault))
      if actual.hasSameMainResult(other) { count += 1 }
    }
    return count
  }

  private mutating func influence(of fault: FaultID, among kept: [FaultID]) throws(Interruption)
    -> FaultAttribution.Influence
  {
    let rest: [FaultID] = kept.without([fault])
    let without: RunResult = try result(with: rest)
    let effect: FaultEffect = actual.effect(comparedWith: without)
    if effect == .nothing, try mattersWithOtherLosses(fault, among: kept) {
      return .init(fault: fault, effect: .unclear, resultWithout: without, isConfirmed: false)
    }
    var matchCount: Int = 0
    var occursWithout: Bool = false
    // The difference may be the sum of small ones, some from faults that have been left out already.
    let isSmall: Bool = try result(with: kept).effect(comparedWith: without) == .nothing
    for seed in Self.otherSeeds {
      let reseeding: Reseeding = Reseeding(seed: seed, fault: fault)
      let other: RunResult = try result(with: rest, reseeding)
      let seen: FaultEffect = try result(with: kept, reseeding).effect(comparedWith: other)
      if seen == effect || effect == .delay && seen == .furtherViewChange { matchCount += 1 }
      occursWithout = occursWithout || actual.effect(comparedWith: other) == .nothing
    }
    let isConfirmed: Bool = matchCount == Self.otherSeeds.count
    // A fault that is aimed at one moment can miss its messages under every other seed.
    let stopsMessages: Bool = faults[fault].acts.contains {
      ![.added, .repeated].contains($0.label)
    }
    let hasRandomLoss: Bool = faults[rest].contains(where: \.losesAtRandom)
    let neverRecurs: Bool = matchCount == 0 && !stopsMessages
    let isChance: Bool = !isConfirmed && (hasRandomLoss || isSmall || occursWithout || neverRecurs)
    return .init(
      fault: fault, effect: isChance && effect != .nothing ? .unclear : effect,
      resultWithout: without,
      isConfirmed: isConfirmed)
  }
}

extension RunResult {
  /// The main result is the stall or the violation, or else whether the view changes.
  fileprivate func hasSameMainResult(_ other: RunResult) -> Bool {
    ending == .settled ? isSameKind(as: other) : ending == other.ending
  }
}
