internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// States the most important fact: a fork, another violation, a stall, or the result and its delay.
extension OutcomeFormatter {
  var verdict: String {
    guard let earlier = outcome.earlierViolation else { return result }
    guard earlier.invariant == .agreement else { return "the earlier violation remains; \(result)" }
    let fork: String = "the fork remains: \(executions(earlier, verb: "executed"))"
    if case .repairsAfterFork? = causes?.mechanism.entries.first?.fact { return fork }
    return EventFormatter.joinedAsSentences([fork, result])
  }

  /// How the run ends, as a clause.
  package var result: String {
    let waiting: [Principal] = report.requests.waiting.map { .client($0.client) }
    let served: [Principal] = report.requests.answered.map { .client($0.name.client) }
    let count: Int = served.count
    let start: String = count == 0 ? "" : "after \(pluralised(count, "result")) "
    switch outcome.ending {
    case .violated(let violation):
      return (violation.invariant.severity == .lemma ? "no fork, but " : "")
        + verdict(on: violation)
    case .stalled
    where outcome.earlierViolation == nil && count > 0 && !served.contains(where: waiting.contains):
      return
        "safe: \(served.with("are")) served, but \(waiting.with("are")) left waiting"
    case .stalled:
      return (outcome.earlierViolation == nil ? "safe, but " : "")
        + "\(start)\(waiting.with("are")) left waiting"
    case .undecided(let duration):
      return
        "undecided: \(start)\(waiting.with("wait")) for \(duration.microseconds / 1_000_000) s without progress"
    case .settled: return settledResult
    }
  }

  private var settledResult: String {
    let view: String = formatter.label(outcome.progress.view)
    let starts: [(view: View, event: TraceEvent)] = outcome.progress.viewStarts
    guard let last = report.requests.answered.last else {
      return
        "no request is waiting, and the cluster \(starts.isEmpty ? "stays in" : "moves to") \(view)"
    }
    if starts.isEmpty, !world.clusterView.isChanging {
      if let usual = latencyIfDelayed { return "\(results) instead of \(seconds(usual))" }
      let hasChangedBefore: Bool =
        world.viewChangeCount(from: View(0), to: outcome.progress.firstView) > 0
      return "\(results), with no \(hasChangedBefore ? "further " : "")\(viewChangeNoun)"
    }
    let laterViews: [View] = starts.filter { $0.event.step > last.acceptance.step }.map(\.view)
    guard !laterViews.isEmpty else {
      return "\(results), in \(view)"
    }
    let earlier: View =
      starts.last { $0.event.step < last.acceptance.step }?.view ?? outcome.progress.firstView
    // Regular view changes have a sentence of their own.
    let areRegular: Bool = laterViews.allSatisfy(outcome.progress.regularChanges.leadTo)
    let sequel: String = areRegular ? "" : ", and the cluster then moves to \(view)"
    return "\(results), in \(formatter.label(earlier))" + sequel
  }

  /// The slowest request's latency without faults, if the faults have lengthened it.
  private var latencyIfDelayed: Duration? {
    guard let causes, causes.isDelayed, let usual = causes.costWithoutFaults?.latency,
      let actual = causes.result.slowest?.latency, usual < actual
    else { return nil }
    return usual
  }

  private var results: String {
    let clients: [Principal] = report.requests.answered.map { .client($0.name.client) }
    let time: String = seconds(report.requests.slowest?.cost.latency ?? .seconds(0))
    guard clients.count > 1 else { return "\(clients.names) gets a result after \(time)" }
    let isLoaded: Bool = world.loadInterval != nil
    let answers: [RequestTimes.Answer] = report.requests.answered.sorted {
      $0.cost.latency < $1.cost.latency
    }
    let gap: Int = answers[1].cost.latency.microseconds - answers[0].cost.latency.microseconds
    let isOneMuchSlower: Bool = gap > world.configuration.shortestWait.doubled(1).microseconds
    if clients.count == 2, clients[0] != clients[1], !isLoaded, isOneMuchSlower {
      return
        "\(answers[0].name.client) gets a result after \(seconds(answers[0].cost.latency)), and \(answers[1].name.client) after \(time)"
    }
    if Set(clients).count == clients.count, !isLoaded {
      return "\(clients.names) get their results within \(time)"
    }
    if outcome.followsLaterRequests {
      return "the next \(clients.count) requests finish, each within \(time)"
    }
    return
      "\(clients.count == 2 ? "both" : "all \(clients.count)") \(isLoaded ? "current " : "")requests finish, each within \(time)"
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
