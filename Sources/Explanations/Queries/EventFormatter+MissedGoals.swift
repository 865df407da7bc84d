internal import Evidence
internal import Language
internal import PBFT
package import Simulation

/// Tells a student what happened instead of a goal.
extension EventFormatter {
  /// Explains why a goal does not hold; empty only if it holds.
  package func whatHappened(insteadOf goal: Condition, in world: World) -> [String] {
    guard !world.holds(goal) else { return [] }
    switch goal {
    case .and:
      let unmet: [Condition] = goal.conjuncts.filter { !world.holds($0) }
      return unmet.min { $0.explanationRank < $1.explanationRank }.map {
        whatHappened(insteadOf: $0, in: world)
      } ?? []
    case .or(let left, let right):
      // Explain the alternative that the student came closest to.
      let metCounts: [Int] = [left, right].map { $0.conjuncts.count(where: world.holds) }
      return whatHappened(insteadOf: metCounts[1] > metCounts[0] ? right : left, in: world)
    case .among(_, let inner): return whatHappened(insteadOf: inner, in: world)
    case .violated(let invariant): return [outcome(keeping: invariant, in: world)]
    case .time(let instant):
      return [
        clientOutcomes(in: world) + " before the clock reached \(instant.roundedSecondsText) s"
      ]
    case .not(.time(let instant)):
      return ["this had to happen before \(instant.roundedSecondsText) s"]
    case .crashed(let id): return ["\(id) is running"]
    case .not(.crashed(let id)): return ["\(id) is down"]
    case .not(.accepted): return [clientOutcomes(in: world)]
    case .not(.executed): return [executionOutcomes(in: world)]
    case .sent(let pattern, _, _):
      return ["\(pattern.text) was sent \(pluralised(world.copiesSent(like: pattern), "time"))"]
    case .not(.phase(let phase, let n, _, .replica(let id))):
      return ["\(id) has \(phase.name) \(n.label)"]
    case .contains(.o, _, _, _):
      return [
        outcomes(in: world) { id in
          guard let proposals = world.pbftReplica(id)?.newView?.prePrepares else {
            return "got no NEW-VIEW"
          }
          let texts: [String] = proposals.map { "\(name(of: $0.digest)) at \($0.sequence.label)" }
          return "had a NEW-VIEW that re-proposed "
            + (texts.isEmpty ? "nothing" : texts.joinedAsList())
        }
      ]
    case .measure(.view, _, _, _), .measure(.changing, _, _, _), .not(.view), .not(.changing):
      return [viewOutcomes(in: world)]
    case .view where world.waitingRequests().isEmpty: return [viewOutcomes(in: world)]
    default:
      let reasons: [String] = whyNot(goal, in: world)
      return reasons.isEmpty
        ? ["instead, " + executionOutcomes(in: world), clientOutcomes(in: world)] : reasons
    }
  }

  /// Describes what the student tried to break.
  private func outcome(keeping invariant: Invariant?, in world: World) -> String {
    switch invariant {
    case .clientAgrees, .linearizable:
      "no client accepted a wrong result: " + clientOutcomes(in: world)
    case .preparedUnique:
      "no two requests were prepared at one sequence number in one view: "
        + executionOutcomes(in: world)
    case .committedSurvives where !world.hasChangedView: "no new \(terms.view) has started"
    case .committedSurvives: "every new \(terms.view) kept the committed requests"
    default: "the correct replicas do not conflict: " + executionOutcomes(in: world)
    }
  }

  private func viewOutcomes(in world: World) -> String {
    outcomes(in: world) { id in
      let summary: ReplicaSummary = world.summary(of: id)
      return "\(summary.isActive ? "ended in" : "asked for") \(terms.view) \(summary.view.name)"
    }
  }

  private func executionOutcomes(in world: World) -> String {
    outcomes(in: world) { id in
      let last: SequenceNumber = world.lastExecuted(of: id)
      guard last > .zero else { return "executed nothing" }
      let values: [String] = world.state(of: id).store.entries.prefix(3).map {
        "\(quotedIfNeeded($0.key)) = \(quotedIfNeeded($0.value))"
      }
      return "executed up to \(last.label)"
        + (values.isEmpty ? "" : ", with " + values.joinedAsList())
    }
  }

  /// Names the correct replicas with each outcome, as in "R0 and R1 executed nothing".
  private func outcomes(in world: World, _ outcome: (ReplicaID) -> String) -> String {
    let replicas: [ReplicaID] = world.correctReplicas
    guard !replicas.isEmpty else { return "no correct replica is running" }
    return replicas.map(outcome).uniqued().map { text in
      replicas.filter { outcome($0) == text }.map(\.description).joinedAsList() + " " + text
    }.joined(separator: "; ")
  }

  package func clientOutcomes(in world: World) -> String {
    let texts: [String] = world.clients.compactMap { client in
      client.outstandingRequest != nil
        ? "\(client.id) had no result"
        : client.lastAcceptedReply.map { "\(client.id) accepted \(quoted($0.result))" }
    }
    return texts.isEmpty ? "no client sent a request" : texts.joinedAsList()
  }
}

extension Condition {
  /// The conditions that `and` joins, or else the condition itself.
  fileprivate var conjuncts: [Condition] {
    if case .and(let left, let right) = self { left.conjuncts + right.conjuncts } else { [self] }
  }

  /// Lower for the better explanation: a missed deadline is final, whereas waiting is always possible.
  fileprivate var explanationRank: Int {
    switch self {
    case .not(.time): 0
    case .time: 2
    default: 1
    }
  }
}
