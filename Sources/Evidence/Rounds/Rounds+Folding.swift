internal import PBFT
package import Simulation

extension [Round] {
  /// Folds the least important rounds into the next ones, until at most `limit` are left.
  package func folded(to limit: Int, under configuration: Configuration) -> [Round] {
    var (counts, faultyKinds): ([Round.Kind: Int], Set<Round.Kind>) = ([:], [])
    var fates: Set<RoundSummary.Fate> = []
    var importances: [Int] = map { round in
      let isNewFault: Bool =
        round.networkFaults(under: configuration).count { fates.insert($0).inserted } > 0
        || round.showsMisbehaviour && faultyKinds.insert(round.kind).inserted
      let repeats: Int = counts[round.kind, default: 0]
      counts[round.kind] = repeats + 1
      return Swift.min(round.kind.importance, repeats > 1 ? 1 : .max) + (repeats == 0 ? 2 : 0)
        + (isNewFault ? 4 : 0)
    }
    var rounds: [Round] = self
    // Among equals, the shortest pair is folded, which spreads the stops over the run.
    func cost(_ index: Int) -> (Int, Int) {
      (importances[index], rounds[index].foldedCount + rounds[index + 1].foldedCount)
    }
    while rounds.count > limit,
      let index = rounds.indices.dropLast().min(by: { cost($0) < cost($1) })
    {
      importances.remove(at: index)
      let earlier: Round = rounds.remove(at: index)
      rounds[index] = rounds[index].folding(earlier)
    }
    return rounds
  }
}

extension Round.Kind {
  fileprivate var importance: Int {
    switch self {
    case .viewChange, .newView, .failedViews, .transfer, .epoch: 4
    case .command, .requestArrival: 2
    case .result, .resend, .checkpoint: 1
    case .proposal, .acceptance, .prepared, .execution, .viewChangeVote: 0
    }
  }
}

extension Round {
  fileprivate func networkFaults(under configuration: Configuration) -> [RoundSummary.Fate] {
    events.filter { $0.roundKind == kind }.flatMap(\.trace).compactMap {
      $0.networkFault(under: configuration)?.0
    }
  }

  fileprivate var showsMisbehaviour: Bool {
    events.contains { event in
      guard event.roundKind == kind else { return false }
      return event.kind == .rejection || event.kind == .withholding
        || event.sequence == opening.sequence && event.kind == opening.kind
          && event.digest != opening.digest
        || event.violatesInvariant
    }
  }
}
