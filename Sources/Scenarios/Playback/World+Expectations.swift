internal import Explanations
internal import PBFT
package import Simulation

/// The rules for which a scenario's `expect refused RULE` line passes even if the message was
/// merely ignored as a duplicate or as late.
///
/// Scenarios written for release 0.1 rely on this.
private let rulesWhereIgnoredCountsAsRefused: RuleSet = [
  .checkpointNew, .dataWanted, .newViewCurrent, .onePrePrepare, .oneVote, .requestFresh,
  .requestNewest, .viewChangeCurrent, .viewChangeOnce, .withinWatermarks,
]

extension World {
  /// Returns whether a scenario's `expect` line with this condition passes.
  ///
  /// It passes if the condition holds. For some PBFT rules, `expect refused RULE` also passes if
  /// the message was ignored rather than rejected. Scenarios written for release 0.1 rely on this.
  ///
  /// - Throws: `CommandError` if the condition can never hold in this cluster.
  package func check(expectation condition: Condition) throws(CommandError) -> Bool {
    try validate(condition)
    return meets(expectation: condition)
  }

  private func meets(expectation condition: Condition) -> Bool {
    if holds(condition) { return true }
    guard settings.protocol == .pbft else { return false }
    switch condition {
    case .refused(_, .allCorrect):
      return !correctReplicas.isEmpty
        && correctReplicas.allSatisfy { meets(expectation: condition.scoped(to: $0)) }
    case .refused(let rule, let scope):
      return rulesWhereIgnoredCountsAsRefused.contains(rule) && holds(.nothingNew(rule, scope))
    case .and(let left, let right): return meets(expectation: left) && meets(expectation: right)
    case .or(let left, let right): return meets(expectation: left) || meets(expectation: right)
    // Inside `not`, an ignored message never counts as refused. Scenarios written for release 0.2
    // rely on this.
    default: return false
    }
  }
}
