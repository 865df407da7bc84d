package import PBFT
package import Simulation

extension Condition {
  /// Returns this condition applied to `replica`.
  ///
  /// For example, `R1 prepared 1` scoped to R2 is `R2 prepared 1`. Conditions on accepted results,
  /// violations, idleness or the time are unchanged.
  package func scoped(to replica: ReplicaID) -> Condition {
    let scope = Scope.replica(replica)
    return switch self {
    case .phase(let phase, let n, let digest, _): .phase(phase, n, digest, scope)
    case .tentative(let n, let digest, _): .tentative(n, digest, scope)
    case .rolledBack(let n, let digest, _): .rolledBack(n, digest, scope)
    case .executed(let n, let digest, _): .executed(n, digest, scope)
    case .view(let view, _): .view(view, scope)
    case .changing(let view, _): .changing(view, scope)
    case .stable(let n, _): .stable(n, scope)
    case .value(let key, let value, _): .value(key: key, value, scope)
    case .crashed: .crashed(replica)
    case .faulty: .faulty(replica)
    case .measure(let measure, let relation, let number, _):
      .measure(measure, relation, number, scope)
    case .refused(let rule, _): .refused(rule, scope)
    case .notYet(let rule, _): .notYet(rule, scope)
    case .nothingNew(let rule, _): .nothingNew(rule, scope)
    case .acceptedRule(let rule, _): .acceptedRule(rule, scope)
    case .contains(let set, let entry, let digest, _): .contains(set, entry, digest, scope)
    case .sent(let pattern, let relation, let number):
      .sent(
        LinkPattern(from: .replica(replica), to: pattern.to, only: pattern.filter), relation, number
      )
    case .timer(_, let name): .timer(.replica(replica), name)
    case .disk(let inner): .disk(inner.scoped(to: replica))
    case .accepted, .violated, .idle, .time: self
    case .not(let inner): .not(inner.scoped(to: replica))
    case .among(let protocols, let inner): .among(protocols, inner.scoped(to: replica))
    case .and(let left, let right): .and(left.scoped(to: replica), right.scoped(to: replica))
    case .or(let left, let right): .or(left.scoped(to: replica), right.scoped(to: replica))
    }
  }
}
