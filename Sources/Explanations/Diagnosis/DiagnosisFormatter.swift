package import Evidence
internal import Language
internal import PBFT
package import Simulation

/// Puts a diagnosis into words, without drawing conclusions of its own.
///
/// This is a class so that unoptimised closures do not copy the simulation.
package final class DiagnosisFormatter {
  let diagnosis: Diagnosis
  let world: World
  let formatter: EventFormatter

  package init(_ diagnosis: Diagnosis, in world: World, _ formatter: EventFormatter) {
    (self.diagnosis, self.world, self.formatter) = (diagnosis, world, formatter)
  }

  /// Alternative texts for the waiting line, the fullest first; empty if nothing is awaited.
  ///
  /// Every text starts with the cause, if there is one. None says when the next message or timeout
  /// is due, so that a lecturer can ask the class what will happen.
  package var waitingLineTexts: [String] { waitingLineSentences.map { $0.joined(separator: " ") } }

  /// The same texts as `waitingLineTexts`, each divided where a second row should start.
  package var waitingLineSentences: [[String]] {
    guard let wait = diagnosis.waits.first else {
      return world.clients.compactMap(\.outstandingRequest).prefix(1).map {
        ["Waiting for a reply to \($0.client)"]
      }
    }
    let causes: [String] = causeTexts(of: wait).map { String(world.asSentence($0).dropLast()) }
    if case .view(let view, _) = wait.goal, view > diagnosis.clusterView.view,
      let cause = causes.first
    {
      return [["\(cause);", "the cluster is in \(formatter.label(diagnosis.clusterView.view))"]]
        + causes.map { [$0] }
    }
    let awaited: [String] = awaitedPhrases(of: wait)
    let advice: String =
      wait.remedy.isEmpty || formatter.isForAudience
      ? "" : "; type " + wait.remedy.map { ":\($0.text)" }.joined(separator: ", then ")
    guard !causes.isEmpty else {
      let others: [String] = diagnosis.waits.dropFirst().map { awaitedPhrases(of: $0)[0] }.filter {
        wait.isUnderWay && $0 != awaited[0]
      }
      return
        (others.map { "\(awaited[0]). Also for \($0)" } + awaited.map { $0 + advice } + awaited).map
      { ["Waiting for \($0)"] }
    }
    // The first two wordings name every cause.
    func sentences(endingIn suffix: String) -> [[String]] {
      causes.prefix(2).flatMap { cause in
        awaited.map { ["\(cause).", "Waiting for \($0)\(suffix)"] }
      }
    }
    return sentences(endingIn: advice) + causes.prefix(2).map { [$0 + advice] }
      + sentences(endingIn: "") + causes.map { [$0] }
  }

  /// Returns the texts of the waiting line for a run, in which it names only the request in focus.
  package func waitingLineSentences(about focus: RequestFocus) -> [[String]] {
    guard let wait = diagnosis.waits.first else { return waitingLineSentences }
    let ownPart = wait.withoutConflicts(otherThanAt: focus.sequence)
    let awaited: String
    switch wait.goal {
    case .result(let name) where name != focus.request: awaited = "the result of another request"
    case .result where (wait.awaitedSequence ?? focus.sequence) < focus.sequence:
      awaited = "an earlier sequence number"
    case .result(let name)
    where (wait.awaitedSequence ?? focus.sequence) > focus.sequence || ownPart.causes != wait.causes:
      awaited = "a reply to \(name.client)"
    case .phase(_, let n, let id) where n != focus.sequence: awaited = "\(id) to catch up"
    case .stableCheckpoint(let n, let id): awaited = "checkpoint \(n.number) to be stable at \(id)"
    default: return waitingLineSentences
    }
    let sentence = "Waiting for \(awaited)"
    return causeTexts(of: ownPart).map { [world.asSentence($0), sentence] } + [[sentence]]
  }

  /// Answers in a few sentences why the wait is not over, and says what happens next.
  package func answer(for wait: Wait) -> String {
    answerClauses(of: wait).map(world.asSentence).joined(separator: " ")
  }

  private func answerClauses(of wait: Wait) -> [String] {
    var clauses: [String] = Array(causeTexts(of: wait).prefix(1))
    if !wait.causes.contains(where: { $0.fact == wait.missing.fact }) {
      clauses.append(formatter.sentence(Reason(wait.missing.fact)))
    }
    if wait.missing.causes.contains(where: { $0.fact == .nothingRequested }) {
      clauses.insert(formatter.sentence(Reason(.nothingRequested)), at: 0)
    }
    return clauses + twinClauses(of: wait) + supplierClauses(of: wait) + forecastClauses(of: wait)
  }

  /// Returns the chain of reasons, followed by what the look-ahead found.
  package func lines(for wait: Wait) -> [String] {
    let disabledRules: [Reason] = wait.causes.filter { $0.fact.topic == .ruleOff }
    return formatter.lines(Reason(wait.reason.fact, wait.reason.causes + disabledRules))
      + twinClauses(of: wait)
      + supplierClauses(of: wait) + forecastClauses(of: wait) + adviceClauses(of: wait)
  }

  /// One paragraph with the answer and the remedy for each wait, and then the network's faults.
  package var report: String {
    let waitTexts: [String] = diagnosis.waits.map { wait in
      let name: String =
        if case .result(let name) = wait.goal { "\(name)" } else { subject(of: wait) }
      return "\(name): "
        + EventFormatter.joinedAsSentences(answerClauses(of: wait) + adviceClauses(of: wait))
    }
    let client: Client? = world.clients.first { $0.outstandingRequest != nil }
    let idleText: String =
      client.map { "a reply to \($0.id)" } ?? "no client is waiting for a result"
    return EventFormatter.joinedAsSentences(
      (waitTexts.isEmpty ? [idleText] : waitTexts) + NetworkSummary(world).faultDescriptions)
  }

  /// Returns a clause such as `R1 has not prepared seq 1`.
  package func subject(of wait: Wait) -> String {
    switch wait.goal {
    case .result(let name): "\(name) is waiting"
    case .phase(let phase, let n, let id): "\(id) has not \(phase.name) \(n.label)"
    case .view(let view, let id?): "\(id) has not entered \(formatter.label(view))"
    case .view(let view, nil): "no correct replica has entered \(formatter.label(view))"
    case .stableCheckpoint(let n, let id): "checkpoint \(n.number) is not stable at \(id)"
    }
  }

  /// Mentions the second copy of a Byzantine replica if it is further with the request than the first.
  func twinClauses(of wait: Wait) -> [String] {
    guard case .result(let name) = wait.goal,
      let request = world.clients[name.client.index].waiting(for: name.timestamp)?
        .outstandingRequest
    else { return [] }
    return world.twinProgress(with: request).map(formatter.sentence)
  }

  private func adviceClauses(of wait: Wait) -> [String] {
    wait.remedy.isEmpty
      ? []
      : ["to end the wait, type " + wait.remedy.map { "`\($0.text)`" }.joined(separator: ", then ")]
  }

  private func supplierClauses(of wait: Wait) -> [String] {
    var scope: String = ""
    if case .ends(let ending) = wait.forecast, ending.timeout != nil,
      case .votes(let kind, _, _, _, _) = wait.missing.fact, kind != .checkpoint
    {
      scope = " in this \(formatter.terms.view)"
    }
    return Supplier.Precondition.allCases.compactMap { precondition in
      let replicas: [ReplicaID] = wait.suppliers.filter { $0.precondition == precondition }.map(
        \.replica)
      let crashed: [ReplicaID] = world.machines.filter(world.isCrashed)
      let suffix: String =
        switch precondition {
        case .none: ""
        case .restarts:
          " after a restart" + (crashed == replicas ? "" : " of \(crashed.joinedAsList())")
        case .repairs:
          " once all faults are repaired"
        case .repairsAndRules: " once all faults are repaired and all rules enabled"
        }
      return replicas.isEmpty
        ? nil : "\(replicas.joinedAsList()) can still supply one\(scope)\(suffix)"
    }
  }

  private func forecastClauses(of wait: Wait) -> [String] {
    // A client's wait goes on after the missing votes have arrived, so its end is named.
    let phrases: (ends: String, neverEnds: String, lasts: String) =
      if case .result(let name) = wait.goal {
        (
          "\(name.client) gets a result", "\(name.client) gets no result",
          "\(name.client) has no result"
        )
      } else {
        ("this wait ends", "this wait does not end", "this wait is not over")
      }
    switch wait.forecast {
    case nil: return []
    case .stalls(nil, _): return ["if you do nothing, \(phrases.neverEnds)"]
    case .stalls(let time?, _):
      return [
        "if you do nothing, \(phrases.lasts) by \((time.microseconds - 1) / 1_000_000) s"
      ]
    case .ends(let ending):
      let end: String = "\(phrases.ends) at \(ending.time.roundedSecondsText) s"
      if let timeout = ending.timeout {
        return [
          "if you do nothing, \(timeout.replica) times out at \(timeout.time.roundedSecondsText) s, and \(end) in \(formatter.label(ending.view))"
        ]
      }
      if case .result = wait.goal, ending.view > diagnosis.clusterView.view {
        return ["if you do nothing, \(end) in \(formatter.label(ending.view))"]
      }
      if case .result(let name) = wait.goal, let time = ending.retryTime {
        return [
          "if you do nothing, \(name.client) resends the request at \(time.roundedSecondsText) s and gets a result at \(ending.time.roundedSecondsText) s"
        ]
      }
      return ["if you do nothing, \(end)"]
    }
  }
}
