internal import Evidence
internal import Language
internal import PBFT
package import Simulation

/// Explains why a condition about the cluster is not true.
extension EventFormatter {
  /// Explains why a condition is false, in the format of the `why` command: one reason per line,
  /// with causes indented.
  ///
  /// The result is empty if the condition holds or no reason is known.
  package func whyNot(_ condition: Condition, in world: World) -> [String] {
    if world.protocol == nil || world.holds(condition) { return [] }
    switch condition {
    case .and(let left, let right): return whyNot(world.holds(left) ? right : left, in: world)
    case .or(let left, _): return whyNot(left, in: world)
    case .among(_, let inner): return whyNot(inner, in: world)
    case .not(let inner): return whyTrue(inner, in: world)
    case .phase(let phase, let n, let expectedDigest, let scope):
      let targetPhase = Milestone.allCases.first { $0.name == phase.name }
      return whyNotReached(targetPhase, n, scope, condition, expectedDigest, in: world)
    case .executed(let n, let expectedDigest, let scope):
      return whyNotReached(.executed, n, scope, condition, expectedDigest, in: world)
    case .tentative(let n, _, let scope), .rolledBack(let n, _, let scope):
      guard world.settings.executesTentatively else {
        return ["replicas execute tentatively only in a cluster with `tentative=on`"]
      }
      guard n > .zero, let replica = replicaToExplain(condition, scope, in: world) else {
        return []
      }
      return ["at \(replica): " + sentence(world.progress(of: n, at: replica))]
    case .accepted(let requestName, _): return answer(.client(requestName.client), in: world)
    case .view(let view, let scope), .changing(let view, let scope):
      guard let replica = replicaToExplain(condition, scope, in: world),
        let status = world.viewStatus(of: replica)
      else { return [] }
      let viewStatusText =
        "\(status.isActive ? "is in" : "is changing to") \(terms.view) \(status.view.name)"
      let reasonLines =
        status.view < view ? world.waitingRequests().first.map { lines($0.reason) } ?? [] : []
      let colon: String = reasonLines.isEmpty ? "" : ":"
      return ["\(replica) \(viewStatusText)\(colon)"] + reasonLines.map { "  " + $0 }
    case .stable(_, let scope):
      guard let replica = replicaToExplain(condition, scope, in: world),
        let replicaState = world.pbftReplica(replica)
      else {
        return []
      }
      let nextCheckpoint = world.nextCheckpointTally(at: replicaState)
      let checkpointNote = nextCheckpoint.map {
        "; it has \($0.tally.have) of \($0.tally.need) required CHECKPOINTs for "
          + "\($0.sequence.label)"
      }
      return [
        "\(replica)'s last stable checkpoint is at \(replicaState.lowWatermark.label)\(checkpointNote ?? "")"
      ]
    case .value(let key, _, let scope):
      guard let replica = replicaToExplain(condition, scope, in: world) else { return [] }
      let value = world.state(of: replica).store[key]
      return [
        "\(replica) has \(value.map { "\(key) = \(quotedIfNeeded($0))" } ?? "no value for \(key)")"
      ]
    case .refused(let rule, let scope):
      let alternativeConditions: [Condition] = [.nothingNew(rule, scope), .notYet(rule, scope)]
      return alternativeConditions.filter(world.holds).map {
        "the rule gave a verdict other than `refused`; write `\($0.text)` instead"
      }
    case .measure, .notYet, .nothingNew, .acceptedRule, .sent, .contains, .disk, .crashed, .faulty,
      .timer,
      .violated, .idle, .time:
      return []
    }
  }

  /// Explains why sequence number `n` has not reached the given phase at a replica in `scope`.
  ///
  /// If the phase was reached with a request other than the expected one, the result names that
  /// request.
  private func whyNotReached(
    _ milestone: Milestone?, _ n: SequenceNumber, _ scope: Scope, _ condition: Condition,
    _ expectedDigest: DigestName?, in world: World
  ) -> [String] {
    guard let milestone, n > .zero, let replica = replicaToExplain(condition, scope, in: world)
    else {
      return []
    }
    if expectedDigest != nil, world.hasReached(milestone, n, at: replica) {
      return world.digest(at: n, of: replica).map {
        ["\(replica) has \(self.name(of: $0)) at \(n.label)"]
      } ?? []
    }
    return answer(.replicaPhase(replica, milestone, n), in: world)
  }

  /// Chooses the replica to use when explaining why the condition is false, or returns nil if there
  /// is none.
  ///
  /// If `scope` names no particular replica, chooses a non-faulty replica at which the condition is
  /// false.
  private func replicaToExplain(_ condition: Condition, _ scope: Scope, in world: World)
    -> ReplicaID?
  {
    if case .replica(let replica) = scope {
      return replica.index < world.machines.count ? replica : nil
    }
    return world.correctReplicas.first { !world.holds(condition.scoped(to: $0)) }
  }

  /// Explains why a condition is true; empty if no reason is known.
  private func whyTrue(_ condition: Condition, in world: World) -> [String] {
    switch condition {
    case .violated(let invariant):
      return world.violations(of: invariant).first.map { [sentence($0)] } ?? []
    case .phase(let phase, let n, _, .replica(let replica)) where n > .zero:
      guard let targetPhase = Milestone.allCases.first(where: { $0.name == phase.name }),
        world.hasReached(targetPhase, n, at: replica)
      else { return [] }
      return answer(.replicaPhase(replica, targetPhase, n), in: world)
    case .executed(let n, _, .replica(let replica)) where n > .zero:
      return answer(.replicaPhase(replica, .executed, n), in: world)
    case .and(let left, _): return whyTrue(left, in: world)
    case .or(let left, let right): return whyTrue(world.holds(left) ? left : right, in: world)
    default: return []
    }
  }
}

/// Explanations of why a condition can no longer become true.
extension EventFormatter {
  /// Explains why a condition can no longer become true; nil if no such reason is found.
  ///
  /// A replica's view, last executed sequence number and low watermark never decrease (§4.2, §4.3,
  /// §4.4), except after a restart with an empty disk.
  package func whyNoLongerPossible(_ condition: Condition, in world: World) -> String? {
    if !world.supports(.inspection) || world.holds(condition) { return nil }
    switch condition {
    case .and(let left, let right):
      return whyNoLongerPossible(left, in: world) ?? whyNoLongerPossible(right, in: world)
    case .or(let left, let right):
      guard whyNoLongerPossible(right, in: world) != nil else { return nil }
      return whyNoLongerPossible(left, in: world)
    case .measure(let quantity, let relation, let targetValue, let scope) where relation != .atLeast:
      return blockingReason(scope, in: world) { summary in
        let (currentValue, targetText) =
          switch quantity {
          case .executed: (summary.lastExecuted.number, "seq \(targetValue)")
          case .view, .changing: (summary.view.number, "view \(View(targetValue).name)")
          case .stable:
            (summary.watermarks?.lowerBound.number ?? 0, "the checkpoint at seq \(targetValue)")
          }
        return currentValue > targetValue
          ? "\(summary.id) is already past \(targetText) and will not go back" : nil
      }
    case .not(.violated):
      return "an invariant has already been violated"
    default: return nil
    }
  }

  /// Explains why a condition can never hold in `scope`; nil if no reason is found.
  ///
  /// The closure `reason` answers the same question for a single replica.
  private func blockingReason(
    _ scope: Scope, in world: World, _ reason: (ReplicaSummary) -> String?
  ) -> String? {
    switch scope {
    case .replica(let id): return reason(world.summary(of: id))
    case .allCorrect:
      return world.correctReplicas.compactMap { reason(world.summary(of: $0)) }.first
    case .anyCorrect:
      let reasons = world.correctReplicas.map { reason(world.summary(of: $0)) }
      // Any one correct replica could satisfy the condition, so every correct replica must be ruled
      // out.
      return reasons.contains(nil) ? nil : reasons.first ?? nil
    }
  }

  /// Returns one line that tells a learner why a condition is false, naming only the first cause.
  ///
  /// The line is empty if no reason is known.
  package func briefReason(whyNot condition: Condition, in world: World) -> String {
    whyNot(condition, in: world).prefix(2).map(\.trimmed).joined(
      separator: " ")
  }
}
