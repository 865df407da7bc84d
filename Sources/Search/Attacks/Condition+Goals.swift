internal import PBFT
package import Simulation

/// What the attack search reads from its goal.
extension Condition {
  /// The parts of the condition that contain no `and`, `or`, `not` or `in`.
  package var atoms: [Condition] {
    switch self {
    case .and(let left, let right), .or(let left, let right): left.atoms + right.atoms
    case .not(let inner), .among(_, let inner): inner.atoms
    default: [self]
    }
  }

  /// Whether the condition depends on the results that clients accept.
  package var concernsClients: Bool {
    atoms.contains {
      switch $0 {
      case .accepted, .violated(.clientAgrees), .violated(.linearizable): true
      default: false
      }
    }
  }

  /// The result that the condition wants a client to accept, if it names one.
  var acceptedResult: String? {
    for case .accepted(_, let result?) in atoms { return result }
    return nil
  }

  /// The latest time that the condition names, or else the start of the run.
  var latestTime: Instant {
    atoms.compactMap { if case .time(let instant) = $0 { instant } else { nil } }.max() ?? .start
  }

  /// Returns conditions that come close to this one, with the closest first.
  func lesserGoals(from start: StartingState) -> [Condition] {
    let world: World = start.runAfterSetup.world
    let distances: [Int] = (1...50).reversed()
    let sequences: [SequenceNumber] = distances.map { start.targetSequenceNumbers[0] + ($0 - 1) }
    switch self {
    case .and(let left, let right):
      let (lefts, rights): ([Condition], [Condition]) = (
        left.lesserGoals(from: start), right.lesserGoals(from: start)
      )
      return lefts.map { .and($0, right) } + rights.map { .and(left, $0) }
        + [left, right].filter { $0 != .time($0.latestTime) }
    case .or(let left, let right):
      return left.lesserGoals(from: start) + right.lesserGoals(from: start)
    case .view(let view, let scope), .changing(let view, let scope):
      return distances.map(start.view).filter { $0 < view }.map { .view($0, scope) }
    case .executed(let n, _, let scope), .phase(_, let n, _, let scope):
      return sequences.filter { $0 <= n }.map { .executed($0, nil, scope) }
    case .stable(let n, let scope): return sequences.filter { $0 < n }.map { .stable($0, scope) }
    case .accepted(let request, .some): return [.accepted(request, result: nil)]
    case .violated:
      let violations: [Condition] = Invariant.allCases.sorted {
        $0.nearMissScore > $1.nearMissScore
      }.map(Condition.violated)
      // Even a correct protocol replaces a request that has not been decided.
      let n: SequenceNumber = start.targetSequenceNumbers[start.competingRequests[0].isSent ? 0 : 1]
      let names: [DigestName] = start.competingRequests.map { .requests([$0.name]) }
      return violations
        + world.settings.protocol.phases.dropLast().suffix(1).map {
          .and(.phase($0, n, names[0], .anyCorrect), .executed(n, names[1], .anyCorrect))
        }
    default: return []
    }
  }
}

extension Invariant {
  /// How promising a plan is that violates this invariant.
  ///
  /// Agreement and the invariants on which it directly depends score 2, and the others score 1.
  var nearMissScore: Int {
    switch self {
    case .agreement, .preparedUnique, .committedSurvives, .heldOnce, .decidedSurvives: 2
    default: 1
    }
  }
}
