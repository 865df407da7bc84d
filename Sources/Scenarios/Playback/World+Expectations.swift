internal import Explanations
internal import PBFT
package import Simulation

/// The rules for which ignoring a duplicate or late message also satisfies `expect refused RULE`.
///
/// Scenarios written for release 0.1 rely on this.
private let rulesWhereIgnoredCountsAsRefused: RuleSet = [
  .checkpointNew, .dataWanted, .newViewCurrent, .onePrePrepare, .oneVote, .requestFresh,
  .requestNewest, .viewChangeCurrent, .viewChangeOnce, .withinWatermarks,
]

extension World {
  /// Returns whether a scenario's assertion of this condition passes.
  ///
  /// An assertion passes if its condition holds. For some PBFT rules, `refused RULE` also passes if
  /// the rule only ignored a message, as scenarios from release 0.1 expect. This exception does not
  /// apply inside `not`, as scenarios from release 0.2 expect.
  package func meets(expectation condition: Condition) -> Bool {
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
    default: return false
    }
  }
}
