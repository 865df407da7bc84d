internal import Explanations
internal import PBFT
package import Simulation

/// The rules whose verdict on a duplicate or late message was "rejected" in release 0.1, but is
/// "ignored" in later releases.
private let legacyRejectingRules: RuleSet = [
  .checkpointNew, .dataWanted, .newViewCurrent, .onePrePrepare, .oneVote, .requestFresh,
  .requestNewest, .viewChangeCurrent, .viewChangeOnce, .withinWatermarks,
]

extension World {
  /// Returns whether a scenario's assertion (an `expect` or `control` line) with this condition
  /// passes.
  ///
  /// For compatibility with release 0.1, `refused RULE` can also pass if the rule merely ignored a
  /// duplicate or late message. For compatibility with release 0.2, `not refused RULE` counts only
  /// real rejections.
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
