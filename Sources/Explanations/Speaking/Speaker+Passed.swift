internal import Language
internal import PBFT
package import Simulation

/// Why a condition does not become true by itself.
extension EventFormatter {
  /// What has gone past it, in a sentence; nil where it may still come true by itself.
  ///
  /// Views, last executed numbers and h never go back (§4.2, §4.3, §4.4), but by a restart with an empty disk.
  package func whyPassed(_ condition: Condition, in world: World) -> String? {
    if !world.supports(.inspection) || world.holds(condition) { return nil }
    switch condition {
    case .and(let one, let other):
      return whyPassed(one, in: world) ?? whyPassed(other, in: world)
    case .or(let one, let other):
      guard whyPassed(other, in: world) != nil else { return nil }
      return whyPassed(one, in: world)
    case .measure(let measure, let relation, let wanted, let scope) where relation != .atLeast:
      return passed(scope, in: world) { own in
        let (now, place) =
          switch measure {
          case .executed: (own.lastExecuted.number, "seq \(wanted)")
          case .view, .changing: (own.view.number, "view \(View(wanted).name)")
          case .stable: (own.watermarks?.lowerBound.number ?? 0, "the checkpoint at seq \(wanted)")
          }
        return now > wanted ? "\(own.id) is already past \(place) and will not go back" : nil
      }
    case .not(.violated):
      return "an invariant has already been violated"
    default: return nil
    }
  }

  /// What is so at the one replica that is meant, or at those of all correct ones that it takes.
  private func passed(
    _ scope: Scope, in world: World, _ reason: (ReplicaSummary) -> String?
  ) -> String? {
    switch scope {
    case .replica(let id): return reason(world.summary(of: id))
    case .allCorrect:
      return world.correct.compactMap { reason(world.summary(of: $0)) }.first
    case .anyCorrect:
      let reasons = world.correct.map { reason(world.summary(of: $0)) }
      return reasons.contains(nil) ? nil : reasons.first ?? nil
    }
  }

  /// What is missing and its first cause on one line, for learners; empty where nobody knows.
  package func briefly(whyNot condition: Condition, in world: World) -> String {
    whyNot(condition, in: world).withoutRemedies.prefix(2).map(\.trimmed).joined(separator: " ")
  }
}

extension [String] {
  /// Reasons without the commands that would help: those are left to the learner to find.
  package var withoutRemedies: [String] {
    map { $0.replacing(#/ \((try |start with )?`[^`]*`\)/#, with: "") }
  }
}
