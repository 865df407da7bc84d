internal import Explanations
package import Language
internal import PBFT
package import Search
internal import Simulation

extension SearchLimits {
  /// Creates the limits from the options of a `search` command.
  package init(_ options: [SearchCommand.Option: Int]) {
    self.init(
      maxByzantine: options[.byzantine], maxMovesPerPlan: options[.moves],
      maxPlans: options[.plans],
      maxSeconds: options[.seconds], seed: options[.seed].map(UInt64.init))
  }
}

extension AttackSearch {
  /// Summarises the search for an attack in one sentence, without a full stop.
  ///
  /// If no attack was found, the sentence says only how much was tried, because an attack may still
  /// exist.
  package var summary: String {
    let planCountText: String =
      "\(planCount.withThousandsSeparators) \(noun("plan", for: planCount))"
    guard planCount > 0 else {
      return "this shard has no plans, because they are dealt out in batches of \(Self.batchSize)"
    }
    guard let attack else {
      let byzantineCountText: String = pluralised(
        limits.maxByzantineCount(in: start), "Byzantine replica")
      return "none among \(planCountText) reaches `\(goal.text)` "
        + "(at most \(pluralised(limits.maxMovesPerPlan, "move")) and \(byzantineCountText))"
    }
    return attack.attackerMoveCount == 0
      ? "`\(goal.text)` becomes true without any fault"
      : "found `\(goal.text)` in \(pluralised(attack.attackerMoveCount, "move")), after trying \(planCountText)"
  }
}

extension NeededFaultsSearch {
  /// A sentence that says how many of the injected faults are needed to make `condition` true; it
  /// has no full stop.
  package var summary: String {
    let (neededCount, totalCount): (Int, Int) = (faults.count(where: \.isNeeded), faults.count)
    guard totalCount > 0 else {
      return "`\(condition.text)` becomes true without any fault on this branch"
    }
    let verbPhrase: String =
      switch (neededCount, totalCount) {
      case (0, 1): "does not need the only fault"
      case (1, 1): "needs the only fault"
      case (2, 2): "needs both faults"
      case (totalCount, _): "needs all \(totalCount) faults"
      case (0, _): "needs none of the \(totalCount) faults"
      default: "needs \(neededCount) of the \(totalCount) faults"
      }
    return "`\(condition.text)` \(verbPhrase) on this branch"
  }

  /// The faults, one per line, under the headings "Needed" and "Not needed".
  package var faultListLines: [String] {
    [("Needed:", true), ("Not needed:", false)].flatMap { (heading: String, isNeeded: Bool) in
      let rows: [String] = faults.filter { $0.isNeeded == isNeeded }.map {
        "  step \($0.step): \($0.command.text)"
      }
      return rows.isEmpty ? [] : [heading] + rows
    }
  }
}
