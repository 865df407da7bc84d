internal import Explanations
internal import PBFT
package import Simulation

/// The rules that release 0.1 reported as rejecting a duplicate or late message; later releases
/// report such a message as ignored.
private let legacyRejectingRules: RuleSet = [
  .checkpointNew, .dataWanted, .newViewCurrent, .onePrePrepare, .oneVote, .requestFresh,
  .requestNewest, .viewChangeCurrent, .viewChangeOnce, .withinWatermarks,
]

extension World {
  /// Returns whether an `expect` or `control` line with this condition passes.
  ///
  /// For scenarios written for release 0.1, `refused RULE` can also pass if the rule only ignored a
  /// duplicate or late message. `not refused RULE` is evaluated strictly, as scenarios written for
  /// release 0.2 require.
  package func meets(expectation condition: Condition) -> Bool {
    if holds(condition) { return true }
    guard settings.protocol == .pbft else { return false }
    switch condition {
    case .refused(_, .allCorrect):
      return !correctReplicas.isEmpty
        && correctReplicas.allSatisfy { meets(expectation: condition.applied(to: $0)) }
    case .refused(let rule, let scope):
      return legacyRejectingRules.contains(rule) && holds(.nothingNew(rule, scope))
    case .and(let left, let right): return meets(expectation: left) && meets(expectation: right)
    case .or(let left, let right): return meets(expectation: left) || meets(expectation: right)
    default: return false
    }
  }
}
