internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
package import Search
internal import Simulation

extension MissAnalysis {
  /// Says what the plans have reached, what the goal needs, and what came closest.
  package var lines: [String] {
    let nearest: String? = nearestMiss.map {
      "The nearest miss is `\($0.goal.text)`, "
        + ($0.attackerMoveCount == 0
          ? "without any fault." : "in \(pluralised($0.attackerMoveCount, "move")).")
    }
    return [progressText, violationsText, guaranteeText, limitText, nearest].compactMap(\.self)
  }

  private var progressText: String {
    let coverage: SearchCoverage = search.coverage
    return
      "The plans got as far as \(search.start.formatter.label(coverage.highestView)), and executed "
      + (coverage.highestExecuted == .zero
        ? "nothing." : "up to \(coverage.highestExecuted.label).")
  }

  private var violationsText: String {
    let counts: [String] = Invariant.allCases.compactMap { invariant in
      search.coverage.violationCounts[invariant].map {
        "\(invariant.name) (\(pluralised($0, "plan")))"
      }
    }
    return counts.isEmpty
      ? "No plan violated an invariant." : "They violated \(counts.joinedAsList())."
  }

  /// Says so if the goal is a violation that the protocol rules out within the search's limits.
  private var guaranteeText: String? {
    let world: World = search.start
    let tolerated: Int = world.cluster.byzantineFaultsTolerated
    guard case .violated = search.goal, world.settings.rulesDisabledByUser.isEmpty,
      world.violations.isEmpty,
      search.limits.maxByzantineCount(in: world) <= tolerated,
      world.guarantee.status != .noGuarantee
    else { return nil }
    return "This is expected: every rule is enabled, and \(world.protocolName) tolerates "
      + (tolerated == 0 ? "crashes" : pluralised(tolerated, "Byzantine replica"))
      + ". The goal needs a disabled rule or more Byzantine replicas."
  }

  private var limitText: String? {
    sufficientLimit.map {
      "With `--\($0.option.name) \($0.option.value)`, the search reaches the goal."
    }
  }
}

extension MissAnalysis.RaisedLimit {
  /// The option of `search` that sets this limit.
  fileprivate var option: (name: SearchCommand.Option, value: Int) {
    switch self {
    case .moves(let count): (.moves, count)
    case .byzantine(let count): (.byzantine, count)
    }
  }
}
