internal import PBFT
internal import Simulation

/// Chooses the replays that an attribution needs.
extension FaultReplays {
  private static let otherSeeds: [UInt64] = [1, 2, 3]

  /// Fills in the attribution part by part, so that the limit leaves what has been established.
  ///
  /// It stays nil if a replay that it depends on is undecided.
  mutating func attribute(into attribution: inout FaultAttribution?) throws(Interruption) {
    let (actual, all): (RunResult, [Int]) = (actual, Array(faults.indices))
    let named: FaultAttribution.SufficientSet = try closestSufficientSet()
    var resultsWithoutEach: [RunResult] = []
    for fault in named.faults {
      resultsWithoutEach.append(try result(with: named.faults.filter { $0 != fault }))
    }
    guard
      actual.ending == .undecided
        || !resultsWithoutEach.contains(where: {
          $0.ending == .undecided && $0.hasViewChanged == actual.hasViewChanged
        })
    else { return }
    let decisive: FaultAttribution.SufficientSet = try minimise(
      named.faults, keeping: actual.hasSameMainResult)
    var found: FaultAttribution = FaultAttribution(
      named: named, decisive: decisive, resultsWithoutEach: resultsWithoutEach,
      withoutFaults: try result(with: []))
    defer { attribution = found }
    (found.decisive.isConfirmed, found.neededOnlyForTiming) = try confirm(decisive.faults)
    if case .violated = actual.ending {
      for fault in decisive.faults where faults[fault].byzantineReplica != nil {
        let other: RunResult = try result(with: decisive.faults, passive: found.passive + [fault])
        if actual.resembles(other) { found.passive.append(fault) }
      }
    }
    found.alternatives = try alternatives(to: decisive.faults)
    var kept: [Int] = all
    let others: [Int] = latestFirst(all.filter { !named.faults.contains($0) })
    // A fault can lose its effect once another has been left out.
    for fault in others + others where kept.contains(fault) {
      let without: RunResult = try result(with: kept.filter { $0 != fault })
      guard actual.effect(comparedWith: without) == .nothing else { continue }
      kept.removeAll { $0 == fault }
      found.influences.append(.init(fault: fault, effect: .nothing, resultWithout: without))
    }
    for fault in others.sorted() where kept.contains(fault) {
      found.influences.append(try influence(of: fault, among: kept))
    }
    try markSubstitutes(in: &found.influences, among: kept)
  }

  /// Finds the faults that have no effect only because another has the same.
  private mutating func markSubstitutes(
    in influences: inout [FaultAttribution.Influence], among kept: [Int]
  ) throws(Interruption) {
    let effective: [Int] = influences.filter { $0.effect != .nothing && $0.effect != .unclear }.map(
      \.fault)
    for (index, spare) in influences.enumerated()
    where spare.effect == .nothing && faults[spare.fault].firstActStep != nil {
      for other in effective where influences[index].effect == .nothing {
        let swapped: [Int] = kept.filter { $0 != other } + [spare.fault]
        guard try actual.effect(comparedWith: result(with: swapped)) == .nothing,
          try influence(of: spare.fault, among: swapped).effect != .unclear
        else { continue }
        influences[index].effect = .sameAs(other)
      }
    }
  }

  /// Of several sufficient sets, prefers one whose run resembles the actual one.
  private mutating func closestSufficientSet() throws(Interruption)
    -> FaultAttribution.SufficientSet
  {
    let first: FaultAttribution.SufficientSet = try minimise(
      Array(faults.indices), keeping: actual.isSameKind)
    for fault in first.faults where !actual.resembles(first.result) {
      let rest: [Int] = faults.indices.filter { $0 != fault }
      guard try actual.isSameKind(as: result(with: rest)) else { continue }
      let other: FaultAttribution.SufficientSet = try minimise(rest, keeping: actual.isSameKind)
      if actual.resembles(other.result) { return other }
    }
    return first
  }

  /// Orders faults for removal: of two that would each do, the one noticed first brought the result about.
  private func latestFirst(_ indices: [Int]) -> [Int] {
    indices.sorted {
      (faults[$0].firstNoticeableStep ?? .max, $0) > (faults[$1].firstNoticeableStep ?? .max, $1)
    }
  }

  private mutating func minimise(_ indices: [Int], keeping isAlike: (RunResult) -> Bool)
    throws(Interruption) -> FaultAttribution.SufficientSet
  {
    var minimiser: DeltaDebugger<Int> = DeltaDebugger(
      try isAlike(result(with: [])) ? [] : latestFirst(indices))
    while let candidate = minimiser.candidate {
      if try isAlike(result(with: candidate)) {
        minimiser.accept(candidate)
      } else {
        minimiser.reject()
      }
    }
    let kept: [Int] = minimiser.shortestPassingList.sorted()
    return FaultAttribution.SufficientSet(faults: kept, result: try result(with: kept))
  }

  /// Finds sets that lack one of the decisive faults, among the faults that have acted.
  private mutating func alternatives(to decisive: [Int]) throws(Interruption) -> [FaultAttribution
    .SufficientSet]
  {
    var sets: [FaultAttribution.SufficientSet] = []
    for fault in decisive {
      var rest: [Int] = faults.indices.filter { index in
        decisive.contains(index)
          ? index != fault
          : faults[index].firstActStep != nil && !sets.contains { $0.faults.contains(index) }
      }
      while !rest.allSatisfy(decisive.contains), try actual.hasSameMainResult(result(with: rest)) {
        var set: FaultAttribution.SufficientSet = try minimise(
          rest, keeping: actual.hasSameMainResult)
        guard !set.faults.allSatisfy(decisive.contains) else { break }
        let (isConfirmed, neededOnlyForTiming): (Bool, [Int]) = try confirm(set.faults)
        set.isConfirmed = isConfirmed
        if neededOnlyForTiming.isEmpty { sets.append(set) }
        rest.removeAll { set.faults.contains($0) && !decisive.contains($0) }
      }
    }
    return sets
  }

  /// Leaving a fault out shifts all later random numbers, which alone can change a result.
  private mutating func confirm(_ set: [Int]) throws(Interruption) -> (
    isConfirmed: Bool, neededOnlyForTiming: [Int]
  ) {
    guard let first = set.first else { return (true, []) }
    var counts: [Int] = []
    for kept in [set] + set.map({ fault in set.filter { $0 != fault } }) {
      var count: Int = 0
      for seed in Self.otherSeeds
      where try actual.hasSameMainResult(result(with: kept, Reseeding(seed: seed, fault: first))) {
        count += 1
      }
      counts.append(count)
    }
    return (
      counts[0] == Self.otherSeeds.count && counts.dropFirst().allSatisfy { $0 == 0 },
      zip(set, counts.dropFirst()).filter { $1 > 0 && $1 >= counts[0] }.map(\.0)
    )
  }

  private mutating func influence(of fault: Int, among kept: [Int]) throws(Interruption)
    -> FaultAttribution.Influence
  {
    let rest: [Int] = kept.filter { $0 != fault }
    let without: RunResult = try result(with: rest)
    let effect: FaultEffect = actual.effect(comparedWith: without)
    var (matchCount, occursWithout): (Int, Bool) = (0, false)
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
    let hasRandomLoss: Bool = rest.contains {
      if case .lose = faults[$0].command { true } else { false }
    }
    let isChance: Bool =
      !isConfirmed
      && (hasRandomLoss || isSmall || occursWithout || matchCount == 0 && !stopsMessages)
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
