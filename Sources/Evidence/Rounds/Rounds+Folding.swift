internal import PBFT
package import Simulation

extension [Round] {
  /// Folds the least important rounds into the next ones, until at most `limit` are left.
  ///
  /// If any have to be folded, consecutive rounds of ordinary requests all become one.
  package func folded(to limit: Int, under configuration: Configuration) -> [Round] {
    guard count > limit else { return self }
    var rounds: [Round] = []
    var importances: [Int] = []
    for (round, importance) in zip(self, self.importances(under: configuration)) {
      if importance == 0, importances.last == 0 {
        rounds.append(round.folding(rounds.removeLast()))
      } else {
        rounds.append(round)
        importances.append(importance)
      }
    }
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

  /// Rates each round; zero stands for one that only repeats what an earlier request has shown.
  private func importances(under configuration: Configuration) -> [Int] {
    var counts: [Round.Kind: Int] = [:]
    var kindsInView: Set<Round.Kind> = []
    var faultyKinds: Set<Round.Kind> = []
    var fates: Set<RoundSummary.Fate> = []
    var hasSeenConflict = false
    return map { round in
      if round.kind == .newView { kindsInView = [] }
      let hasNewFate: Bool =
        round.networkFaults(under: configuration).count { fates.insert($0).inserted } > 0
      let hasNewTurn: Bool =
        (round.showsMisbehaviour || round.needsResend) && faultyKinds.insert(round.kind).inserted
      let isFirstConflict: Bool = round.hasConflictingProposals && !hasSeenConflict
      hasSeenConflict = hasSeenConflict || isFirstConflict
      let isNewFault: Bool = hasNewFate || hasNewTurn || isFirstConflict
      let isFirstInView: Bool = kindsInView.insert(round.kind).inserted
      let repeats: Int = counts[round.kind, default: 0]
      counts[round.kind] = repeats + 1
      if round.isOrdinary, !isFirstInView, !isNewFault { return 0 }
      let base: Int = repeats > 1 ? Swift.min(round.kind.importance, 1) : round.kind.importance
      return 1 + base + (repeats == 0 ? 2 : 0) + (isNewFault ? 4 : 0) + (isFirstConflict ? 4 : 0)
    }
  }
}

extension Round.Kind {
  fileprivate var importance: Int {
    switch self {
    case .viewChange, .newView, .failedViews, .fetch, .transfer, .epoch: 4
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

  /// Whether it is a phase of a request that has not had to wait.
  fileprivate var isOrdinary: Bool {
    opening.kind == .request
      || wait == nil && [.proposal, .acceptance, .prepared, .execution, .result].contains(kind)
  }

  fileprivate var needsResend: Bool { events.contains { $0.kind == .retransmission } }

  fileprivate var hasConflictingProposals: Bool {
    let proposals = events.filter { $0.kind == .proposal }
    return proposals.contains { one in
      proposals.contains {
        $0.view == one.view && $0.sequence == one.sequence && $0.digest != one.digest
      }
    }
  }

  fileprivate var showsMisbehaviour: Bool {
    events.contains { event in
      if event.kind == .unusualMessage { return true }
      guard event.roundKind == kind else { return false }
      return event.kind == .rejection || event.kind == .withholding
        || event.sequence == opening.sequence && event.kind == opening.kind
          && event.digest != opening.digest
        || event.violatesInvariant
    }
  }
}
