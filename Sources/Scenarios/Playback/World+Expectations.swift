internal import Explanations
internal import PBFT
package import Simulation

/// The rules whose verdict on a repeated or late message was `refused` in release 0.1.
private let formerlyRefusing: RuleSet = [
  .checkpointNew, .dataWanted, .newViewCurrent, .onePrePrepare, .oneVote, .requestFresh,
  .requestNewest, .viewChangeCurrent, .viewChangeOnce, .withinWatermarks,
]

extension World {
  /// Whether the `expect` or `control` line with this condition passes.
  ///
  /// An expected `refused` also accepts `nothing new`, as scenarios written for 0.1 require. A
  /// negated one keeps its strict meaning, as scenarios written for 0.2 require.
  package func meets(expectation condition: Condition) -> Bool {
    if holds(condition) { return true }
    guard settings.protocol == .pbft else { return false }
    switch condition {
    case .refused(_, .allCorrect):
      return !correct.isEmpty
        && correct.allSatisfy { meets(expectation: condition.applied(to: $0)) }
    case .refused(let rule, let scope):
      return formerlyRefusing.contains(rule) && holds(.nothingNew(rule, scope))
    case .and(let left, let right): return meets(expectation: left) && meets(expectation: right)
    case .or(let left, let right): return meets(expectation: left) || meets(expectation: right)
    default: return false
    }
  }
}
