internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says what a violation means for the service, without the invariant's name.
extension OutcomeFormatter {
  func clause(onEarlier violation: Violation) -> String {
    violation.invariant == .agreement
      ? "the fork remains: \(executions(violation, verb: "executed"))"
      : "the earlier violation remains"
  }

  func clause(on violation: Violation) -> String {
    (violation.invariant.severity == .lemma ? "no fork, but " : "") + verdict(on: violation)
  }

  private func verdict(on violation: Violation) -> String {
    let place: String = violation.sequence.label
    let witness: String = violation.witnesses.first?.replica.description ?? "a replica"
    let request: String = violation.witnesses.first?.digest.map(formatter.phrase) ?? "a request"
    let client: String = violation.request?.client.description ?? "a client"
    let result: String = violation.acceptedResult.map { ", \(quoted($0))" } ?? ""
    switch violation.invariant {
    case .agreement: return "the replicas fork: \(executions(violation, verb: "executes"))"
    case .clientAgrees where (causes?.faults ?? []).contains(where: \.onlyCountsAsFaulty):
      return "\(client) accepts a result that no correct replica has computed yet"
    case .clientAgrees, .linearizable: return "\(client) accepts a wrong result\(result)"
    case .preparedUnique: return "in one view, \(executions(violation, verb: "prepares"))"
    case .heldOnce:
      return "in one \(formatter.terms.view), \(executions(violation, verb: "accepts"))"
    case .committedSurvives:
      let holder: String =
        violation.hasCommittedWitness
        ? "\(witness) had committed" : "enough correct replicas had prepared to commit it"
      return "\(formatter.label(violation.view)) loses \(request) at \(place), which \(holder)"
    case .decidedSurvives:
      return "\(formatter.label(violation.view)) loses the request that was decided at \(place)"
    case .committedMeansPrepared:
      return
        "\(witness) commits \(request) at \(place), which too few correct replicas have prepared in \(formatter.label(violation.view))"
    case .decidedMeansHeld:
      return "\(witness) decides \(request) at \(place), which too few correct replicas hold"
    case .oneResult: return "correct replicas compute different results for \(client)'s request"
    case .exactlyOnce: return "\(witness) executes \(client)'s request twice"
    case .onlyRequested: return "\(witness) executes a request that \(client) never sent"
    case .checkpointsEqual:
      return "correct replicas have different states at checkpoint \(violation.sequence.number)"
    case .stableHeld:
      return
        "\(witness) treats checkpoint \(violation.sequence.number) as stable, which too few correct replicas hold"
    case .withinWindow:
      let window: String =
        violation.window.map { " (h = \($0.low.number), H = \($0.high.number))" } ?? ""
      return "\(witness) accepts \(place), outside its watermarks\(window)"
    case .restartConsistent:
      return "after a restart, \(formatter.contradictionDescription(violation))"
    }
  }

  /// Returns a clause such as "at seq 1, R2 executes A and R3 executes B".
  private func executions(_ violation: Violation, verb: String) -> String {
    let parts: [String] = violation.witnesses.sorted { $0.replica < $1.replica }.map {
      "\($0.replica) \(verb) \($0.digest.map(formatter.phrase) ?? "nothing")"
    }
    return "at \(violation.sequence.label), \(parts.joinedAsList())"
  }
}
